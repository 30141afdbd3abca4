package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Repeats one run, and kills one node before and after each of its disk and network calls. The run includes a journal
 * compaction and changes of epochs, and the node must always recover. From a depth of 195 on, every call is tried.
 */
@Tag("simulation")
@Tag("full")
@Tag("sweep")
class CrashSweepTest {
    private static final int STRIDE = SampleSize.stride(389);
    private static final long VIEWS = 40;
    private static final int NODE = 1;
    private static final long ALL_UP_MILLIS = 21;

    /** Off in most tests: a checkpoint syncs the store, so that a power loss has less to take. */
    private boolean checkpoints;

    @Test
    void aNodeThatWritesCheckpointsSurvivesAKillOrAPowerFailureAtAnyCall() {
        checkpoints = true;
        sweep(false, 1L, 1L, 1L, 1L);
        sweep(true, 1L, 4L, 1L);
        sweepRestart(true, 1L, 4L, 1L);
    }

    @Test
    void aNodeSurvivesAKillAtAnyCall() {
        sweep(false, 1L, 1L, 1L, 1L);
    }

    @Test
    void aNodeSurvivesAPowerFailureAtAnyCall() {
        sweep(true, 1L, 1L, 1L, 1L);
    }

    @Test
    void aNodeNeededForAQuorumSurvivesAPowerFailureAtAnyCall() {
        sweep(true, 1L, 4L, 1L);
    }

    /** No other node has votes from which it could learn what it had decided. */
    @Test
    void aNodeThatIsAQuorumAloneSurvivesAKillAtAnyCall() {
        sweep(false, 1L, 7L, 1L);
        sweep(true, 1L, 7L, 1L);
    }

    /**
     * A restart makes disk calls too: it commits the blocks that the journal restores, and syncs and compacts the
     * journal.
     */
    @Test
    void aNodeSurvivesAKillAtAnyCallOfItsRestart() {
        sweepRestart(false, 1L, 1L, 1L, 1L);
    }

    @Test
    void aNodeSurvivesAPowerFailureAtAnyCallOfItsRestart() {
        sweepRestart(true, 1L, 4L, 1L);
    }

    private void sweepRestart(boolean power, Long... powers) {
        int interruptedStarts = 0;
        int point = 0;
        for (boolean killed = true; killed; point += STRIDE) {
            Starts starts = new Starts();
            // Once the second kill comes after the restart, all calls of that restart have been tried.
            for (int call = 0; killed && starts.interrupted == call; call++) {
                Fault.Crash once = new Fault.Crash(ALL_UP_MILLIS, NODE, point, power, 120);
                RunResult runResult = Simulation.run(scenario(once.andAgain(call), List.of(powers)), starts);
                assertThat(runResult.violation())
                        .as("killed at call %s, and at call %s of the restart", point, call)
                        .isEmpty();
                assertThat(runResult.height()).isGreaterThan(20);
                killed = runResult.crashes() > 0;
            }
            interruptedStarts += starts.interrupted;
        }
        assertThat(interruptedStarts).isGreaterThan(point / STRIDE);
    }

    /** Counts the interrupted starts of the node. */
    private static final class Starts implements RunObserver {
        private int interrupted;
        private boolean starting;

        @Override
        public void stopped(long now, int machine, String why) {
            interrupted += machine == NODE && starting ? 1 : 0;
            starting = machine == NODE || starting;
        }

        @Override
        public void started(long now, int machine) {
            starting = machine != NODE && starting;
        }
    }

    private void sweep(boolean power, Long... powers) {
        int point = 0;
        int kills = 0;
        // A point after the last call kills no node. Then all calls have been tried.
        for (boolean killed = true; killed; point += STRIDE) {
            Fault.Crash crash = new Fault.Crash(ALL_UP_MILLIS, NODE, point, power, 120);
            RunResult runResult = Simulation.run(scenario(crash, List.of(powers)));
            assertThat(runResult.violation()).as("killed at call %s", point).isEmpty();
            assertThat(runResult.height()).as("killed at call %s", point).isGreaterThan(20);
            killed = runResult.crashes() > 0;
            kills += killed ? 1 : 0;
        }
        assertThat(kills).isGreaterThan(500 / STRIDE);
    }

    private Scenario scenario(Fault.Crash crash, List<Long> powers) {
        return new Scenario(
                5,
                powers,
                List.of(),
                Conditions.healthy(Delays.LAN),
                checkpoints ? List.of(new Fault.Checkpoints(0, 3), crash) : List.of(crash),
                new ChainSettings(100, 60, 700),
                new ClientLoad(false, 20),
                VIEWS);
    }
}
