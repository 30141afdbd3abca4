package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** client-rules.md. */
class ReportedHeightsTest {
    private long now;
    private final ReportedHeights heights = new ReportedHeights(() -> now);

    @Test
    void aFalseHeightExpiresAndTheLaterTrueOneRemains() {
        heights.add(Long.MAX_VALUE);
        now += ReportedHeights.LIFETIME.toNanos();
        heights.add(7);
        assertThat(heights.needed()).isEqualTo(Long.MAX_VALUE);

        now++;
        assertThat(heights.needed()).isEqualTo(7);

        now += ReportedHeights.LIFETIME.toNanos();
        assertThat(heights.needed()).isZero();
        assertThat(heights.greatest()).isEqualTo(7);
    }

    @Test
    void aCorrectionKeepsAWriteThatEndedAfterItsReadBegan() {
        heights.add(Long.MAX_VALUE);
        long began = ++now;
        now++;
        heights.add(12);

        heights.correct(10, began);

        assertThat(heights.needed()).isEqualTo(12);
    }
}
