package io.quorate.node.daemon;

import java.lang.reflect.Proxy;
import org.slf4j.LoggerFactory;

/**
 * Handles process signals. Uses {@code sun.misc.Signal} by reflection, because Java has no public API for signals and a
 * trimmed runtime may lack that class. Without the class, a signal keeps its default effect.
 */
public final class Signals {

    private Signals() {}

    /**
     * Runs an action for each signal with this name.
     *
     * @param action runs on a thread of its own
     * @return false if the action will not run: Java does not handle HUP, INT or TERM if the process ignores that
     *     signal
     */
    public static boolean on(String name, Runnable action) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object proxied = Proxy.newProxyInstance(
                    handler.getClassLoader(), new Class<?>[] {handler}, (proxy, method, given) -> {
                        if (method.getName().equals("handle")) {
                            action.run();
                            return null;
                        }
                        throw new UnsupportedOperationException(method.getName());
                    });
            Object before = signal.getMethod("handle", signal, handler)
                    .invoke(null, signal.getConstructor(String.class).newInstance(name), proxied);
            return !handler.getField("SIG_IGN").get(null).equals(before);
        } catch (ReflectiveOperationException e) {
            // No static logger: logging is slow to initialize, and a signal may arrive meanwhile.
            LoggerFactory.getLogger("quorate.node").debug("signal {} can't be handled: {}", name, e.toString());
            return false;
        }
    }
}
