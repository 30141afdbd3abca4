package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.codec.SnapshotContent.Reply;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.sync.SyncStatus;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Message.SnapshotMessage;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.scenario.ServerBehavior;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Snapshot sync among pruning nodes. Every invariant must hold, and the restored validator must vote again. */
@Tag("simulation")
@Tag("full")
class SnapshotFaultsTest implements RunObserver {
    private static final int NODE = 3;
    private static final Fault PRUNING = new Fault.Pruning(0, 8, 5, List.of(), false);
    private static final Fault OUTAGE = new Fault.Crash(500, NODE, 0, true, 3_000);
    private static final Fault JOIN = new Fault.SnapshotJoin(1_500, NODE, 100);

    private final List<SyncStatus> statuses = new ArrayList<>();
    private final List<String> stops = new ArrayList<>();
    private final Set<Integer> penalized = new TreeSet<>();
    private final Set<BlockId> proposedSinceStop = new LinkedHashSet<>();
    private boolean ledFinalBlock;
    private boolean linked;

    @Override
    public void syncing(long now, int machine, SyncStatus status) {
        if (machine == NODE) {
            statuses.add(status);
        }
    }

    @Override
    public void stopped(long now, int machine, String why) {
        if (machine == NODE) {
            stops.add(why);
            proposedSinceStop.clear();
            ledFinalBlock = false;
        }
    }

    @Override
    public void penalized(long now, int machine, int peer, PeerFault fault) {
        penalized.add(peer);
    }

    @Override
    public void sent(long now, int from, int to, Message message, long arrives) {
        if (from == NODE && message instanceof Message.ProposalMessage proposal) {
            proposedSinceStop.add(proposal.proposal().block().id());
        }
        linked |= message instanceof SnapshotMessage snapshot
                && Ingress.snapshot(new PeerId("any"), snapshot) instanceof Input.Received
                && SnapshotContent.decode(snapshot.content()) instanceof Reply reply
                && !reply.link().isEmpty();
    }

    @Override
    public void finalized(long now, int machine, Round round, Block block) {
        ledFinalBlock |= proposedSinceStop.contains(block.id());
    }

    private void run(long millis, List<ByzantineValidator> byzantine, Fault... faults) {
        Scenario scenario = new Scenario(
                11,
                Collections.nCopies(4, 1L),
                byzantine,
                Conditions.healthy(new Delays(Delays.Kind.UNIFORM, 10_000, 20_000)),
                List.of(faults),
                new ChainSettings(100, 50, 1_000),
                new ClientLoad(false, 10, true),
                1,
                millis,
                0,
                false);

        assertThat(Simulation.run(scenario, this).violation()).isEmpty();
    }

    private void assertRestoredAndVoting() {
        assertThat(statuses).hasAtLeastOneElementOfType(SyncStatus.Restored.class);
        assertThat(ledFinalBlock).isTrue();
    }

    private static List<ByzantineValidator> byzantine(int node) {
        return List.of(new ByzantineValidator(node, List.of(BehaviorKind.HALF)));
    }

    @Test
    void aValidatorThatIsLeftBehindRestoresItself() {
        run(6_000, List.of(), PRUNING, OUTAGE);

        assertRestoredAndVoting();
        assertThat(statuses).doesNotHaveAnyElementsOfTypes(SyncStatus.Blocked.class);
    }

    @Test
    void itVerifiesFromItsOwnLastBlockAcrossChangesOfTheValidatorSet() {
        run(
                9_000,
                List.of(),
                PRUNING,
                new Fault.Crash(500, NODE, 0, true, 7_000),
                new Fault.Rotation(600, 0),
                new Fault.Rotation(2_000, 1));

        assertThat(statuses)
                .hasAtLeastOneElementOfType(SyncStatus.Restored.class)
                .doesNotHaveAnyElementsOfTypes(SyncStatus.Blocked.class);
        assertThat(linked).isTrue();
    }

    @Test
    void anArchiveNodeWaitsForItsOperator() {
        run(7_000, List.of(), new Fault.Pruning(0, 8, 5, List.of(NODE), false), OUTAGE);

        assertRestoredAndVoting();
        assertThat(stops).contains("is restarted with --discard-history");
    }

    @Test
    void beyondTheEvidenceWindowAChangedSetNeedsATrustedBlock() {
        run(
                7_000,
                List.of(),
                PRUNING,
                OUTAGE,
                new Fault.Rotation(600, 0),
                new Fault.ClockJump(3_000, NODE, Evidence.WINDOW.toMillis()),
                new Fault.ClockJump(5_400, NODE, -Evidence.WINDOW.toMillis()));

        assertThat(statuses).hasAtLeastOneElementOfType(SyncStatus.Restored.class);
        assertThat(stops).containsOnlyOnce("is restarted with --trusted");
    }

    @ParameterizedTest
    @EnumSource
    void oneFaultyServerDoesNotStopAJoin(ServerBehavior behavior) {
        run(4_000, byzantine(0), PRUNING, new Fault.SnapshotServerFault(0, 0, behavior), JOIN);

        assertRestoredAndVoting();
        if (EnumSet.of(ServerBehavior.CORRUPT_ENTRY, ServerBehavior.TRUNCATE, ServerBehavior.FORGE_OFFER)
                .contains(behavior)) {
            assertThat(penalized).containsExactly(0);
        }
    }

    @Test
    void aJoinFromSlowServersFindsTheBlocksAfterItsSnapshot() {
        run(
                8_000,
                List.of(),
                PRUNING,
                JOIN,
                new Fault.SnapshotServerFault(0, 0, ServerBehavior.SLOW),
                new Fault.SnapshotServerFault(0, 1, ServerBehavior.SLOW),
                new Fault.SnapshotServerFault(0, 2, ServerBehavior.SLOW));

        assertThat(statuses).filteredOn(SyncStatus.Restored.class::isInstance).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"3, false", "20, true", "61, false", "90, true"})
    void aKillInTheMiddleOfADownloadLosesNothing(int calls, boolean powerLoss) {
        run(7_000, List.of(), PRUNING, OUTAGE, new Fault.SyncCrash(0, NODE, calls, powerLoss, 100));

        assertRestoredAndVoting();
        assertThat(statuses)
                .filteredOn(SyncStatus.Downloading.class::isInstance)
                .hasSize(2);
    }
}
