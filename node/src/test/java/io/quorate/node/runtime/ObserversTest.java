package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.rpc.LogCapture;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Height;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ObserversTest {
    private final List<String> calls = new ArrayList<>();

    private Observer named(String name) {
        return (Observer) Proxy.newProxyInstance(
                Observer.class.getClassLoader(), new Class<?>[] {Observer.class}, (proxy, method, arguments) -> {
                    calls.add(name + " " + method.getName());
                    return null;
                });
    }

    @Test
    void everyEventIsForwardedToAllObservers() throws ReflectiveOperationException {
        Observers both = new Observers(List.of(named("first")), List.of(named("second")));
        List<String> expected = new ArrayList<>();

        for (Method method : Observer.class.getMethods()) {
            var unused = method.invoke(both, new Object[method.getParameterCount()]);
            expected.addAll(List.of("first " + method.getName(), "second " + method.getName()));
        }

        assertThat(calls).isEqualTo(expected).hasSizeGreaterThan(20);
    }

    @Test
    void anObserverThatThrowsStopsNeitherTheReplicaNorTheOthers() {
        Observer broken = new Observer() {
            @Override
            public void halted(Height height) {
                throw new IndexOutOfBoundsException(99);
            }
        };
        Observers both = new Observers(List.of(broken, named("second")), List.of());

        try (LogCapture log = new LogCapture("quorate.node")) {
            both.halted(Height.ZERO);
            both.halted(Height.ZERO);

            assertThat(log.lines()).hasSize(1);
        }
        assertThat(calls).containsExactly("second halted", "second halted");
    }
}
