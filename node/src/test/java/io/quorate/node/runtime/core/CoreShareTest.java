package io.quorate.node.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.transport.Clocks;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class CoreShareTest {
    private long nanos;
    private long cpuNanos;
    private int shedding = 1;

    private Duration timeForTenSecondsOfWork(boolean validator) {
        Clocks clocks = new Clocks(InstantSource.system(), () -> nanos, () -> cpuNanos);
        CoreShare share = new CoreShare(5, () -> validator, () -> shedding, clocks, sleep -> nanos += sleep);
        for (int i = 0; i < 10_000; i++) {
            share.run(() -> {
                nanos += 1_000_000;
                cpuNanos += 1_000_000;
            });
        }
        return Duration.ofNanos(nanos);
    }

    @Test
    void aValidatorGivesUntrustedPeersATenthOfACore() {
        assertThat(timeForTenSecondsOfWork(true)).isBetween(Duration.ofSeconds(98), Duration.ofSeconds(100));
    }

    @Test
    void anotherNodeGivesThemAllTheTimeTheyNeed() {
        assertThat(timeForTenSecondsOfWork(false)).hasSeconds(10);
    }

    @Test
    void theShareShrinksWhileTheNodeShedsLoad() {
        shedding = 8;
        assertThat(timeForTenSecondsOfWork(true)).isBetween(Duration.ofSeconds(798), Duration.ofSeconds(800));
    }
}
