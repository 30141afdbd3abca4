package io.quorate.simulator.check;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import java.util.Map;
import java.util.TreeMap;

/** Checks that one process of a node verifies no transactions that a cheap check would have refused. */
public final class VerificationCheck {
    private static final int BODIES_PER_ROUND = 2;

    private final int node;
    private final Map<String, Integer> bodies = new TreeMap<>();

    private final Replica replica;

    /** The earliest time that the replica has had since the oldest waiting message arrived. Its clock may jump back. */
    private BlockTime earliest = BlockTime.EPOCH;

    public VerificationCheck(int node, Replica replica) {
        this.node = node;
        this.replica = replica;
    }

    /** Records that all messages so far have reached the replica. */
    public void nothingWaits() {
        earliest = replica.time();
    }

    /** Call this before the replica takes the input. */
    public void check(Input next) {
        if (earliest.isAfter(replica.time())) {
            earliest = replica.time();
        }
        if (!(next instanceof Input.Received input)) {
            return;
        }
        switch (input.content()) {
            case Input.Content.NewTransactions batch ->
                require(
                        batch.transactions().stream()
                                .noneMatch(transaction ->
                                        earliest.isAfter(transaction.value().expiry())),
                        "an expired transaction");
            case Input.Content.NewProposal _
            when input.message() instanceof Message.ProposalMessage message
                    && !message.proposal().block().transactions().isEmpty() -> {
                Round round = message.proposal().round();
                ValidatorIndex proposer = message.proposal().vote().validator();
                String slot = "validator " + proposer + " in round " + round;
                boolean proven = message.entry()
                        .filter(entry -> entry.view().next().equals(round.view()))
                        .isPresent();
                // The replica may have left the round behind while the proposal waited.
                boolean past = replica.round().isAfter(round);
                require(replica.leader(round).map(proposer::equals).orElse(proven || past), "a body of " + slot);
                require(bodies.merge(slot, 1, Integer::sum) <= BODIES_PER_ROUND, "too many bodies of " + slot);
            }
            case Input.Content.NewBlock _
            when input.message() instanceof Message.BlockResponse response ->
                require(
                        !response.block()
                                .header()
                                .epoch()
                                .isAfter(replica.epochSets().latest()),
                        "a block of an epoch whose limits it does not know");
            default -> {}
        }
    }

    private void require(boolean holds, String verified) {
        if (!holds) {
            throw new Violation(Invariant.CHEAP_CHECKS_FIRST, "node " + node + " verified " + verified);
        }
    }
}
