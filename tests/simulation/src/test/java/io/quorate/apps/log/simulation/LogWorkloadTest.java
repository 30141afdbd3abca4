package io.quorate.apps.log.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.application.Applications;
import io.quorate.chain.module.Operation;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.proto.LogV3Proto;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.ReadableState;
import io.quorate.simulator.Simulation;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The writers reach the results that {@link LogHistoryCheck} predicts. */
@Tag("simulation")
@Tag("full")
class LogWorkloadTest {
    private static final ModuleSetup SETUP = ModuleSetup.of(Applications.modules(), List.of(new LogSimulation()));

    private final List<String> missing = new ArrayList<>(List.of(
            "own appended",
            "own repeated",
            "own conflict",
            "own unmet",
            "own trimmed { count",
            "own NO_SUCH_LOG",
            "shared appended",
            "shared repeated",
            "shared conflict",
            "shared unmet",
            "shared trimmed { count",
            "shared trimmed { oldest",
            "shared STATE_QUOTA_EXCEEDED"));

    private final RunObserver outcomes = new RunObserver() {
        @Override
        public void committed(Commit commit, ReadableState state) {
            for (int at = 0; at < commit.results().size(); at++) {
                List<byte[]> operations = commit.block().transactions().get(at).operations();
                if (!operations.isEmpty() && Operation.isFor(LogModule.NAME, operations.get(0))) {
                    LogV3Proto.Call call = (LogV3Proto.Call)
                            SETUP.builtIn().operation(operations.get(0)).call();
                    String log = call.hasAppend()
                            ? call.getAppend().getLog()
                            : call.getTrim().getLog();
                    String outcome = (LogNames.isShared(log) ? "shared " : "own ")
                            + LogHistoryCheck.outcome(commit.results().get(at));
                    missing.removeIf(outcome::startsWith);
                }
            }
        }
    };

    @Test
    void aRunReachesEveryOutcome() {
        Scenario scenario = new Scenario(
                1,
                Collections.nCopies(4, 1L),
                List.of(),
                Conditions.healthy(Delays.LAN),
                List.of(new LogSimulation.Logs(0, 60)),
                new ChainSettings(100, 60, 100_000),
                new ClientLoad(false, 0),
                120);

        assertThat(Simulation.run(scenario, List.of(outcomes), SETUP).violation())
                .isEmpty();
        assertThat(missing).isEmpty();
    }
}
