package io.quorate.node.log;

import io.quorate.chain.ModuleErrors;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the unexpected exceptions of modules: for each method of a module at most one in ten seconds. Thread-safe. */
public final class ModuleErrorLog implements ModuleErrors {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.module");
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final LongSupplier nanoTime;

    /** Bounded by the number of modules and methods. */
    private final Map<String, Long> lastLogged = new HashMap<>();

    public ModuleErrorLog(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    @Override
    public synchronized void onException(String module, String method, Throwable exception) {
        long now = nanoTime.getAsLong();
        Long last = lastLogged.get(module + "." + method);
        if (last == null || now - last >= INTERVAL.toNanos()) {
            lastLogged.put(module + "." + method, now);
            if (exception instanceof VirtualMachineError) {
                LOG.error(
                        "module {} threw an error of the JVM in {}; that call has no result",
                        module,
                        method,
                        exception);
            } else {
                LOG.warn("module {} threw an exception in {}; only that call fails", module, method, exception);
            }
        }
    }
}
