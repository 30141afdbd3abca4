package io.quorate.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.storage.StoredSamples;
import io.quorate.storage.files.CrashingDevice;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates a crash before each disk operation in turn, and checks that all synced entries survive. */
@Tag("full")
class JournalCrashTest {
    /** Executes random steps on a journal and tracks the contents that are valid after a crash. */
    private static final class Run {
        final CrashingJournal disks = new CrashingJournal();
        final Random random;
        List<Entry> durable = List.of();
        List<Entry> inProgress = List.of();

        Run(long seed) {
            random = new Random(seed);
        }

        void go(int steps) {
            FileSigningJournal journal = disks.open();
            for (int i = 0; i < steps; i++) {
                if (journal.isFull() || random.nextInt(15) == 0) {
                    List<Entry> live = StoredSamples.entries(random, random.nextInt(20));
                    inProgress = live;
                    journal.replace(live);
                } else {
                    List<Entry> more = StoredSamples.entries(random, 1 + random.nextInt(8));
                    more.forEach(journal::append);
                    inProgress = new ArrayList<>(durable);
                    inProgress.addAll(more);
                    journal.sync();
                }
                durable = List.copyOf(inProgress);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void syncedEntriesSurviveAPowerLossBeforeAnyOperation(long seed) {
        crashEverywhere(seed, true);
    }

    @ParameterizedTest
    @ValueSource(longs = {5, 6})
    void syncedEntriesSurviveAKillBeforeAnyOperation(long seed) {
        crashEverywhere(seed, false);
    }

    private static void crashEverywhere(long seed, boolean powerLoss) {
        int crashes = 0;
        for (int operation = 1; crashAt(seed, operation, powerLoss); operation++) {
            crashes++;
        }
        assertThat(crashes).isGreaterThan(100);
    }

    private static boolean crashAt(long seed, int operation, boolean powerLoss) {
        String why = "seed " + seed + ", stopped before operation " + operation;
        Run run = new Run(seed);
        run.disks.device.stopBefore(operation);
        boolean crashed = false;
        try {
            run.go(60);
        } catch (CrashingDevice.Crash e) {
            crashed = true;
        }
        Random chance = new Random(seed * 31 + operation);
        restart(run, chance, powerLoss);
        List<Entry> found = run.disks.recover();
        if (!found.equals(run.inProgress)) {
            assertThat(found).as(why).isEqualTo(run.durable);
        }
        // the node acts on recovered entries, so they must survive another crash
        restart(run, chance, true);
        assertThat(run.disks.recover()).as(why).isEqualTo(found);

        run.durable = found;
        run.go(3);
        restart(run, chance, true);
        assertThat(run.disks.recover()).as(why).isEqualTo(run.durable);
        return crashed;
    }

    private static void restart(Run run, Random chance, boolean powerLoss) {
        run.disks.device.restart();
        if (powerLoss) {
            run.disks.files.losePower(chance::nextInt);
            run.disks.root.losePower(chance::nextInt);
        }
    }
}
