package io.quorate.simulator.cluster;

import io.quorate.protocol.consensus.GuardedApplication;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.PeerRateLimiter;
import io.quorate.protocol.mempool.TransactionFilter;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Vote;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The inbound path of one node: messages are rate-limited, then verified as in the daemon. Messages of the next epoch
 * wait until that begins.
 */
final class MessageIntake {
    private final World world;
    private final SimulatedNode node;
    private final Connections connections;
    private final ExpectedEvidence expectedEvidence;
    private final StepInputs inputs;
    private final VerificationCheck verification;
    private PeerRateLimiter rateLimiter;
    private Optional<Ingress> ingress = Optional.empty();

    MessageIntake(
            World world,
            SimulatedNode node,
            Connections connections,
            ExpectedEvidence expectedEvidence,
            StepInputs inputs) {
        this.world = world;
        this.node = node;
        this.connections = connections;
        this.expectedEvidence = expectedEvidence;
        this.inputs = inputs;
        this.verification = new VerificationCheck(node.number());
        this.rateLimiter = newRateLimiter(false);
    }

    private PeerRateLimiter newRateLimiter(boolean restarted) {
        return new PeerRateLimiter(connections, () -> 1_000 * world.queue().now(), node::finalizedRound, restarted);
    }

    /** The node starts. Returns its network, which observes the requests that it sends. */
    Network start(boolean restarted) {
        rateLimiter = newRateLimiter(restarted);
        return rateLimiter;
    }

    /** The node's replica has started. */
    void open(Replica started) {
        verification.clear();
        TransactionFilter filter = new TransactionFilter(new GuardedApplication(world.application()), node.history());
        ingress = Optional.of(new Ingress(world.verifier(), node.key()::equals, started)
                .checking(world.genesis().access(), filter::admits));
    }

    /** A message arrives. */
    void receive(SimulatedNode from, Message message) {
        if (message instanceof Message.SnapshotMessage snapshot) {
            if (node.isOnline() && rateLimiter.admit(from.id(), message)) {
                node.sync().ifPresent(sync -> sync.step(Ingress.snapshot(from.id(), snapshot)));
            }
        } else if (node.isRunning() && rateLimiter.admit(from.id(), message)) {
            check(from, filter(from, message));
        }
    }

    /** As in the daemon, a peer outside the validator set is untrusted. */
    private Message filter(SimulatedNode from, Message message) {
        if (!(message instanceof Message.TransactionsMessage batch)) {
            return message;
        }
        EpochSets sets = node.replica().orElseThrow().epochSets();
        if (sets.get(sets.latest()).flatMap(set -> set.indexOf(from.key())).isPresent()) {
            return message;
        }
        TransactionFilter filter = new TransactionFilter(world.application(), node.history());
        BlockTime now = node.clock().at(world.queue().now());
        return new Message.TransactionsMessage(
                batch.round(),
                batch.transactions().stream()
                        .filter(transaction -> !filter.dropsUntrusted(transaction, now, false))
                        .toList());
    }

    /** Checks the messages again that waited for the epoch that has begun. */
    void epochBegan() {
        ingress.ifPresent(current -> current.releaseHeld((from, message) -> check(world.machine(from), message)));
    }

    private void check(SimulatedNode from, Message message) {
        if (!node.isRunning() || (node.isTwin() && isOfOwnKey(message))) {
            return;
        }
        Replica running = node.replica().orElseThrow();
        node.byzantineBehavior().ifPresent(behavior -> behavior.received(message));
        connections.received(from, message);
        Supplier<Optional<Input>> verify = () -> ingress.flatMap(current -> current.receive(from.id(), message));
        Optional<Input> input =
                world.costs().map(model -> model.checking(node, verify)).orElseGet(verify);
        if (input.isPresent() && input.get() instanceof Input.Received received) {
            verification.check(received, running);
            inputs.add(new StepInputs.Arrival(from, received));
            return;
        }
        List<Vote> expectedVotes = expectedEvidence.expectedVotes(from, message, running);
        input.ifPresent(node::step);
        if (!(message instanceof Message.ProposalMessage) && node.runs(running)) {
            expectedEvidence.received(expectedVotes);
        }
    }

    /** Whether a message is from its twin. A Byzantine validator ignores its twin's votes. */
    private boolean isOfOwnKey(Message message) {
        return message.carriedVote().filter(node::isOwn).isPresent()
                || (message instanceof Message.HistoryRequest request
                        && request.query().validator().equals(node.key()));
    }

    /** The connection to a peer ended. */
    void forget(SimulatedNode peer) {
        ingress.ifPresent(current -> current.forget(peer.id()));
        rateLimiter.forget(peer.id());
    }

    /** The node stopped. */
    void clear() {
        ingress = Optional.empty();
    }
}
