package io.quorate.simulator.explore;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulator.SampleSize;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs one validator on two nodes with the same key, and partitions the network differently in each of four views.
 * Honest validators must never disagree or stop for good. A build tries a random sample, or all
 * combinations if its depth asks for as many. {@code -Dtwins.from=N -Dtwins.to=M} then selects a range of them.
 */
@Tag("simulation")
@Tag("full")
@Tag("sweep")
class TwinsTest {
    private static final int SAMPLE = SampleSize.of(40);

    /** The placements that remain if only the first of each mirrored pair is counted. */
    private static final int COMBINATIONS = 139_264;

    /** The duplicated validator, and four bits for the partition of each of four views. */
    private static final int PLACEMENTS = 4 << 16;

    private static final int FROM = Integer.getInteger("twins.from", 0);
    private static final int TO = Integer.getInteger("twins.to", PLACEMENTS);
    private static final int PROGRESS_INTERVAL = 10_000;

    private final List<String> failures = new ArrayList<>();
    private long played;

    @Test
    void noCombinationOfTwinsAndPartitionsBreaksAnInvariant() {
        if (SAMPLE >= COMBINATIONS) {
            playAll();
        } else {
            SeededRandom seededRandom = SeededRandom.of(4, "twins");
            for (int i = 0; i < SAMPLE; i++) {
                play(
                        seededRandom.below(4),
                        seededRandom.below(Twins.PARTITIONS),
                        seededRandom.below(Twins.PARTITIONS),
                        seededRandom.below(Twins.PARTITIONS),
                        seededRandom.below(Twins.PARTITIONS));
            }
        }
        System.out.println(played + " placements of twins played");
        assertThat(failures).isEmpty();
    }

    private void playAll() {
        for (int placement = FROM; placement < TO; placement++) {
            int duplicated = placement >> 16;
            int[] partitions = {placement & 15, placement >> 4 & 15, placement >> 8 & 15, placement >> 12 & 15};
            if (isFirstOfItsPair(duplicated, partitions)) {
                play(duplicated, partitions);
            }
            if (placement % PROGRESS_INTERVAL == PROGRESS_INTERVAL - 1) {
                System.out.println(
                        "twins: " + played + " placements played up to number " + placement + ", harmful " + failures);
            }
        }
    }

    /** Swapping the two nodes with one key makes no difference, so only one of such a pair of combinations is run. */
    private static boolean isFirstOfItsPair(int duplicated, int... partitions) {
        for (int partition : partitions) {
            int other = partition >> duplicated & 1;
            if (other == 1) {
                // The two nodes are on different sides. In the mirrored partition the other nodes have changed sides
                // between them.
                int mirrored = (~partition & 15) | (1 << duplicated);
                if (mirrored != partition) {
                    return partition < mirrored;
                }
            }
        }
        return true;
    }

    private void play(int duplicated, int... partitions) {
        played++;
        try {
            Twins.play(duplicated, partitions);
        } catch (Violation | IllegalStateException e) {
            failures.add("validator " + duplicated + " twice, partitions "
                    + List.of(partitions[0], partitions[1], partitions[2], partitions[3]) + ": " + e.getMessage());
        }
    }
}
