package io.quorate.simulator.cluster;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Vote;
import io.quorate.simulator.check.ResendCheck;
import java.util.ArrayList;
import java.util.List;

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

    CheckedSteps(
            World world,
            SimulatedNode node,
            Connections connections,
            ResendCheck resendCheck,
            ExpectedEvidence expectedEvidence,
            ReplicaObserver replicaObserver) {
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
                    switch (input) {
                        case Input.Received received -> {
                            if (node.isFromTwin(received.message())) {
                                return;
                            }
                            node.answers()
                                    .handled(world.machine(received.from()).number(), received.message());
                            expectedVotes.addAll(expectedEvidence.expectedVotes(
                                    world.machine(received.from()), received.message(), running));
                        }
                        case Input.Fired fired -> timers.add(fired.timer());
                        case Input.Connected connected -> newPeers.add(connected.peer());
                        default -> {}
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
