package io.quorate.simulator.cluster;

import io.quorate.protocol.consensus.GuardedApplication;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.ResponseFilter;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.mempool.TransactionFilter;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.Vote;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The inbound path of one node: unrequested responses are dropped, and the rest is verified as in the daemon. Messages of the next epoch
 * wait until that begins.
 */
final class MessageIntake {
    private final World world;
    private final SimulatedNode node;
    private final Connections connections;
    private final ExpectedEvidence expectedEvidence;
    private final StepInputs inputs;
    private final VerificationCheck verification;
    private ResponseFilter responses;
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
        this.responses = new ResponseFilter(connections);
    }

    /** The node starts. Returns its network, which observes the requests that it sends. */
    Network start() {
        responses = new ResponseFilter(connections);
        return responses;
    }

    /** The node's replica has started. */
    void open(Replica started) {
        verification.clear();
        ingress = Optional.of(new Ingress(world.verifier(), node.key()::equals, started, filter()));
    }

    private TransactionFilter filter() {
        return new TransactionFilter(new GuardedApplication(world.application()), node.history());
    }

    /** A client submits a transaction with a valid signature. As in the daemon, it is checked before the replica gets it. */
    void submit(Verified<Transaction> verified) {
        if (!node.isRunning()) {
            return;
        }
        Transaction transaction = verified.value();
        TransactionFilter filter = filter();
        Optional<Rejection> rejection = filter.checkInclusion(
                        transaction, node.clock().at(world.queue().now()))
                .or(() -> filter.checkAdmission(transaction));
        if (rejection.isPresent()) {
            world.clients().answered(node, transaction.id(), rejection);
        } else {
            node.step(new Input.Submitted(List.of(verified)));
        }
    }

    /** A message arrives. */
    void receive(SimulatedNode from, Message message) {
        if (message instanceof Message.SnapshotMessage snapshot) {
            if (node.isOnline() && responses.admit(from.id(), message)) {
                node.sync().ifPresent(sync -> sync.step(Ingress.snapshot(from.id(), snapshot)));
            }
        } else if (node.isRunning() && responses.admit(from.id(), message)) {
            check(from, message);
        }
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
    }

    /** The node stopped. */
    void clear() {
        ingress = Optional.empty();
    }
}
