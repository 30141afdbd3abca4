package io.quorate.apps.log.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.application.Applications;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.log.LogTables;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.sync.SyncStatus;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Round;
import io.quorate.simulator.Simulation;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.scenario.ServerBehavior;
import io.quorate.simulator.scheme.MemberKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link ProducerCheck} holds, and all batches of an honest member arrive, whatever leaders, disks and snapshots do. */
@Tag("simulation")
@Tag("full")
class BatchWorkloadTest implements RunObserver {
    private static final ModuleSetup SETUP = ModuleSetup.of(Applications.modules(), List.of(new LogSimulation()));
    private static final int BATCHES = 20;

    private final List<String> refusals = new ArrayList<>();
    private long newest;
    private boolean hasRestored;

    @Override
    public void committed(Commit commit, ReadableState state) {
        newest = Math.max(
                newest,
                LogTables.head(new TableReader(state), MemberKeys.nameOf(0) + "/" + BatchWriter.LOG)
                        .getNewest());
    }

    @Override
    public void invalid(long now, int machine, Round round, Block block, String reason) {
        refusals.add(reason);
    }

    @Override
    public void syncing(long now, int machine, SyncStatus status) {
        hasRestored = true;
    }

    private void run(List<ByzantineValidator> byzantine, Fault... faults) {
        Scenario scenario = new Scenario(
                1,
                Collections.nCopies(4, 1L),
                byzantine,
                Conditions.healthy(new Delays(Delays.Kind.UNIFORM, 10_000, 20_000)),
                Stream.concat(Stream.of(new LogSimulation.Batches(0, BATCHES)), Stream.of(faults))
                        .toList(),
                new ChainSettings(100, 50, 1_000),
                new ClientLoad(false, 0),
                1,
                9_000,
                0,
                false);

        assertThat(Simulation.run(scenario, List.of(this), SETUP).violation()).isEmpty();
        assertThat(newest).isEqualTo(7 * BATCHES);
    }

    @Test
    void aLeaderThatReordersBatchesLosesItsView() {
        run(
                List.of(new ByzantineValidator(2, List.of())),
                new Fault.Move("change own proposal with unexecuted-body reversed"));

        assertThat(refusals).anyMatch(reason -> reason.contains("comes before one that it must follow"));
    }

    @Test
    void aLeaderThatDropsBatchesOnlyDelaysThem() {
        run(List.of(new ByzantineValidator(2, List.of())), new Fault.Move("change own proposal with body halved"));
    }

    @Test
    void killsAndAPowerCutLoseAndRepeatNothing() {
        run(
                List.of(),
                new Fault.Crash(400, 0, 2, false, 300, OptionalInt.empty()),
                new Fault.Crash(900, 1, 1, true, 300, OptionalInt.empty()),
                new Fault.PowerCut(1_500, 200));
    }

    @ParameterizedTest
    @EnumSource(names = {"CORRUPT_ENTRY", "OMIT_ENTRY"})
    void aValidatorJoinsFromASnapshotWithEntries(ServerBehavior liar) {
        run(
                List.of(),
                new Fault.Pruning(0, 8, 5, List.of(), false),
                new Fault.SnapshotServerFault(0, 1, liar),
                new Fault.SnapshotJoin(1_500, 3, 100));

        assertThat(hasRestored).isTrue();
    }
}
