package io.quorate.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.LogCapture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ModuleErrorLogTest {
    private long nanos = Long.MAX_VALUE - 1;

    @Test
    void eachMethodOfAModuleIsLoggedOnceInTenSeconds() {
        ModuleErrorLog log = new ModuleErrorLog(() -> nanos);
        Exception bug = new IllegalStateException();
        try (LogCapture captured = new LogCapture("quorate.module")) {
            log.onException("first", "execute", bug);
            log.onException("first", "query", bug);
            log.onException("second", "execute", bug);
            nanos += TimeUnit.SECONDS.toNanos(10) - 1;
            log.onException("first", "execute", bug);
            assertThat(captured.lines()).hasSize(3);

            nanos++;
            log.onException("first", "execute", bug);
            assertThat(captured.lines()).hasSize(4).last().asString().contains("module first", "in execute");
        }
    }
}
