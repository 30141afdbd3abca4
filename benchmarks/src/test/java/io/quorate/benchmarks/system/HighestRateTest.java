package io.quorate.benchmarks.system;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HighestRateTest {
    @Test
    void searchConvergesOnTheHighestRateFromBelowAndAbove() {
        for (double first : new double[] {500, 4_900, 20_000}) {
            HighestRate search = new HighestRate(first, 1.4);
            double best = 0;
            for (int i = 0; i < 12 && !search.hasConverged(); i++) {
                boolean holds = search.next() <= 5_000;
                best = holds ? search.next() : best;
                search.record(holds);
            }
            assertThat(best).isBetween(5_000 / 1.08, 5_000.0);
        }
    }

    @Test
    void searchLowersTheRateUntilOneIsSustained() {
        HighestRate search = new HighestRate(1_400, 1.4);
        search.record(false);
        search.record(false);

        assertThat(search.next()).isBetween(713.0, 715.0);
        assertThat(search.hasConverged()).isFalse();
    }
}
