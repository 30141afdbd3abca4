package io.quorate.simulator.cluster;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import java.util.Map;
import java.util.TreeMap;

/** Checks that one process of a node verifies no transactions that a cheap check would have refused. */
final class VerificationCheck {
    private static final int BODIES_PER_ROUND = 2;

    private final int node;
    private final Map<String, Integer> bodies = new TreeMap<>();

    VerificationCheck(int node) {
        this.node = node;
    }

    /** Call this before the replica takes the input. */
    void check(Input.Received input, Replica replica) {
        if (input.content() instanceof Input.Content.NewTransactions batch) {
            require(
                    batch.transactions().stream()
                            .noneMatch(transaction ->
                                    replica.time().isAfter(transaction.value().expiry())),
                    "an expired transaction");
        } else if (input.content() instanceof Input.Content.NewProposal
                && input.message() instanceof Message.ProposalMessage message
                && !message.proposal().block().transactions().isEmpty()) {
            Round round = message.proposal().round();
            ValidatorIndex proposer = message.proposal().vote().validator();
            String slot = "validator " + proposer + " in round " + round;
            boolean proven = message.entry()
                    .filter(entry -> entry.view().next().equals(round.view()))
                    .isPresent();
            require(replica.leader(round).map(proposer::equals).orElse(proven), "a body of " + slot);
            require(bodies.merge(slot, 1, Integer::sum) <= BODIES_PER_ROUND, "too many bodies of " + slot);
        }
    }

    private void require(boolean holds, String verified) {
        if (!holds) {
            throw new Violation(Invariant.CHEAP_CHECKS_FIRST, "node " + node + " verified " + verified);
        }
    }

    /** A new process begins. */
    void clear() {
        bodies.clear();
    }
}
