package io.quorate.protocol.ingress;

import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Proposal;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides, without checking a signature, how much of a proposal is verified. The leader's vote costs one signature
 * check, but the body of its block may cost thousands, and a validator can sign any number of proposals. Thread-safe.
 *
 * <p>Skipping a body is always safe. The vote still counts and still proves an equivocation, and a replica that needs
 * the block fetches it.
 */
final class ProposalFilter {
    /**
     * This many bodies are verified for each <i>slot</i>, which is a round and a proposer. If the leader equivocates,
     * its second block may be the one that is notarized. Each further thread that verifies at the same moment can add
     * one.
     */
    static final int BODIES_PER_ROUND = 2;

    /** While this many slots are in use, no body beyond the next view is verified. */
    private static final int MAX_SLOTS = 1_024;

    enum Decision {
        VERIFY_ALL,
        SKIP_BODY,
        /** No honest node sends or relays such a proposal. */
        WRONG_LEADER
    }

    private record Slot(Round round, ValidatorIndex proposer) {
        static Slot of(Proposal proposal) {
            return new Slot(proposal.round(), proposal.vote().validator());
        }
    }

    private final Ingress.Knowledge replica;
    private final TreeMap<Slot, Integer> bodies =
            new TreeMap<>(Comparator.comparing(Slot::round).thenComparing(Slot::proposer));

    ProposalFilter(Ingress.Knowledge replica) {
        this.replica = replica;
    }

    // consensus.md, Windows: a body is verified only if the replica can use it soon, and only twice in a round.
    synchronized Decision decide(Message.ProposalMessage message) {
        Slot slot = Slot.of(message.proposal());
        Optional<ValidatorIndex> leader = replica.leader(slot.round());
        if (leader.isPresent() && !leader.get().equals(slot.proposer())) {
            return Decision.WRONG_LEADER;
        }
        if (message.proposal().block().transactions().isEmpty()) {
            return Decision.VERIFY_ALL;
        }
        while (!bodies.isEmpty() && isBelowWindow(bodies.firstKey().round())) {
            bodies.pollFirstEntry();
        }
        // Only the current and the next view are due. A leader could otherwise send bodies for all its views in the
        // window at once, and honest proposals would wait behind them.
        Round current = replica.round();
        boolean due = leader.isPresent()
                && !slot.round().view().isAfter(current.view().next());
        boolean usable = due || (movesWindow(message) && bodies.size() < MAX_SLOTS);
        return usable && bodies.getOrDefault(slot, 0) < BODIES_PER_ROUND ? Decision.VERIFY_ALL : Decision.SKIP_BODY;
    }

    private boolean isBelowWindow(Round round) {
        return replica.round().isAfter(round) && replica.leader(round).isEmpty();
    }

    /**
     * Returns whether the proposal's certificate, which is verified first, lets a lagging replica enter the proposal's
     * view.
     */
    private boolean movesWindow(Message.ProposalMessage message) {
        Round round = message.proposal().round();
        return round.isAfter(replica.round())
                && message.entry()
                        .filter(entry -> entry.round().epoch().equals(round.epoch())
                                && entry.view().number() == round.view().number() - 1)
                        .isPresent();
    }

    /** Counts a body once its proposal is authentic, so that forgeries cannot use up an honest leader's slot. */
    synchronized void verified(Proposal proposal) {
        if (!proposal.block().transactions().isEmpty()) {
            bodies.merge(Slot.of(proposal), 1, Integer::sum);
        }
    }
}
