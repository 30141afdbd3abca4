package io.quorate.node.log;

import io.quorate.chain.ModuleErrors;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the unexpected exceptions of modules: for each method of a module at most one in ten seconds. Thread-safe. */
public final class ModuleErrorLog implements ModuleErrors {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.module");

    private final LogRateLimit repeats;

    public ModuleErrorLog(LongSupplier nanoTime) {
        this.repeats = new LogRateLimit(1, Duration.ofSeconds(10), nanoTime);
    }

    @Override
    public void onException(String module, String method, Throwable exception) {
        if (repeats.tryLog(module + "." + method)) {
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
