package io.quorate.simulator.cluster;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.evidence.Offence;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.ResponseFilter;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.memory.Killed;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.memory.MemoryDisk;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.HeuristicFilter;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.replica.ReplicaConfig;
import io.quorate.protocol.replica.ReplicaPorts;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import io.quorate.simulator.byzantine.Adversaries;
import io.quorate.simulator.byzantine.Adversary;
import io.quorate.simulator.byzantine.AdversaryContext;
import io.quorate.simulator.byzantine.ByzantineBehavior;
import io.quorate.simulator.byzantine.StaleEvidenceSender;
import io.quorate.simulator.check.CheckedNode;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.JustificationCheck;
import io.quorate.simulator.check.Penalties;
import io.quorate.simulator.check.ResendCheck;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.plan.Rule;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.time.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Runs the steps of a node's replica. It notes what each step is given, so that the checks know what it must do. */
final class CheckedSteps {
    private static final int TICKS_BETWEEN_CHECKS = 4;

    private final World world;
    private final SimulatedNode node;
    private final Connections connections;
    private final ResendCheck resendCheck;
    private final ExpectedEvidence expectedEvidence;
    private final ReplicaObserver replicaObserver;

    private int ticks;
    private long syncMicros;


    CheckedSteps(World world, SimulatedNode node, Connections connections, ResendCheck resendCheck, ExpectedEvidence expectedEvidence, ReplicaObserver replicaObserver) {
        this.world = world;
        this.node = node;
        this.connections = connections;
        this.resendCheck = resendCheck;
        this.expectedEvidence = expectedEvidence;
        this.replicaObserver = replicaObserver;
    }

    void setSyncTime(long micros) {
        syncMicros = micros;
    }

    /** Runs one step of its replica, with the inputs that its inbox gives. */
    void runStep(Replica running, Replica.InputSource inbox) {
        List<Vote> expectedVotes = new ArrayList<>();
        List<Timer> timers = new ArrayList<>();
        List<PeerId> newPeers = new ArrayList<>();
        checkedStep(
                running,
                replicaInputs -> inbox.drainTo(input -> {
                    if (input instanceof Input.Received received) {
                        if (node.isFromTwin(received.message())) {
                            return;
                        }
                        node.answers().handled(world.machine(received.from()).number(), received.message());
                        expectedVotes.addAll(expectedEvidence.expectedVotes(
                                world.machine(received.from()), received.message(), running));
                    } else if (input instanceof Input.Fired fired) {
                        timers.add(fired.timer());
                    } else if (input instanceof Input.Connected connected) {
                        newPeers.add(connected.peer());
                    }
                    replicaInputs.accept(input);
                }));
        // A node that stopped during the step has forgotten the votes.
        if (node.runs(running)) {
            expectedEvidence.received(expectedVotes);
            newPeers.forEach(peer -> connections.knownToReplica(world.machine(peer)));
            if (node.isHonest() && timers.stream().anyMatch(Timer.Tick.class::isInstance)) {
                onTick(running);
            }
        }
    }

    private void checkedStep(Replica running, Replica.InputSource given) {
        Epoch before = running.epochSets().latest();
        resendCheck.step();
        running.step(node.clock().at(world.queue().now()), fed -> {
            given.drainTo(fed);
            if (syncMicros > 0) {
                connections.waitUntil(world.queue().now() + syncMicros);
            }
        });
        replicaObserver.reportCertificates();
        replicaObserver.checkGossip();
        boolean begun = running.epochSets().latest().isAfter(before);
        if (node.isHonest()) {
            world.checker().stepped(node.validator());
        }
        if (node.isHonest() && begun) {
            // After a move to another disk, the journal may have votes of epochs that the node has yet to reach.
            checkVotesSentAgain(running);
            node.keys().restartIfReplaced();
        }
    }

    void checkVotesSentAgain(Replica running) {
        resendCheck.checkVotes(node.validator(), running.snapshot().finalizedRound());
    }

    private void onTick(Replica running) {
        if (world.hasMotions()) {
            world.checker().checkRules(node.validator(), running.snapshot());
        }
        if (!node.lacksUpgrade() && world.scenario().standIns().isEmpty() && !world.blocksReplicaOf(node)) {
            resendCheck.onTick(node.validator(), running, world.queue().now());
        }
        world.report(observer -> observer.ticked(world.queue().now(), node.number(), running));
        if (ticks++ % TICKS_BETWEEN_CHECKS == 0) {
            world.checker().bounded(node.validator(), running.snapshot(), running.live(), World.MEMPOOL);
        }
    }
}
