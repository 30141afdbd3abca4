package io.quorate.apps.decisions.client;

import io.quorate.api.application.EntryKinds;
import io.quorate.api.text.Quoted;
import io.quorate.chain.store.TableKeys;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.QuorumTables;
import io.quorate.modules.decisions.queries.DecisionQueries.DecisionView;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.receipt.EntryNames.Reference;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.BlockTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The entries of a decision in receipts. See receipts.md. */
public final class DecisionEntries implements EntryKinds {
    /** A decision, by its topic. */
    public static final String DECISION = "decision";

    /** A part of a decision: its listed electors, by the decision's number. */
    public static final String ELECTORS = "electors";

    /** A part of a decision: a vote or commitment, by the decision's number, a slash and the instance. */
    public static final String BALLOT = "ballot";

    @Override
    public Optional<StateKey> key(String kind, String name) {
        return switch (kind) {
            case DECISION -> TableKeys.find(QuorumTables.DECISIONS, name);
            case ELECTORS -> TableKeys.find(QuorumTables.ELECTORATES, name);
            case BALLOT -> TableKeys.find(QuorumTables.BALLOTS, name);
            default -> Optional.empty();
        };
    }

    /**
     * A decision refers to its electors and its latest ballot, and each ballot to the one before.
     */
    @Override
    public List<Reference> references(Reference entry, byte[] value) {
        try {
            return switch (entry.kind()) {
                case DECISION -> partsOf(QuorumTables.DECISIONS.decode(value));
                case BALLOT -> partsOf(entry.name().split("/", 2)[0], QuorumTables.BALLOTS.decode(value));
                default -> List.of();
            };
        } catch (IllegalArgumentException e) {
            return List.of(); // a format of another version, which no reader here can take for a decision
        }
    }

    private static List<Reference> partsOf(QuorumProto.Decision decision) {
        if (decision.getPruned()) {
            return List.of();
        }
        String number = Long.toUnsignedString(decision.getNumber());
        List<Reference> parts = new ArrayList<>();
        if (decision.getRules().hasElectorateHash()) {
            parts.add(new Reference(ELECTORS, number));
        }
        addBallot(parts, number, decision.getLastVoter());
        return parts;
    }

    private static List<Reference> partsOf(String number, QuorumProto.Ballot ballot) {
        List<Reference> parts = new ArrayList<>();
        addBallot(parts, number, ballot.getPreviousVoter());
        return parts;
    }

    private static void addBallot(List<Reference> parts, String number, String voter) {
        if (!voter.isEmpty()) {
            parts.add(new Reference(BALLOT, number + "/" + voter));
        }
    }

    @Override
    public void addFields(String kind, byte[] value, BlockTime time, ObjectNode out) {
        if (kind.equals(DECISION)) {
            Decision decision = Decision.fromBytes(value);
            out.put("status", decision.status(time).name()).put("voteCount", decision.voteCount());
            decision.result(time).ifPresent(result -> out.put("result", result));
        }
    }

    @Override
    public Optional<String> describe(Outcome.Proven proven) {
        return ProvenDecision.of(proven).map(DecisionEntries::outcome);
    }

    /** Beside a result it counts only the votes for that result, so that opposing votes do not read as support. */
    private static String outcome(DecisionView decision) {
        String is = "is " + decision.status();
        String votes = decision.voteCount() + (decision.voteCount() == 1 ? " vote" : " votes");
        if (decision.result().isEmpty()) {
            return is + " with " + votes;
        }
        String result = decision.result().get();
        if (decision.pruned()) {
            return is + ": " + Quoted.of(result) + " after " + votes;
        }
        long support = decision.votes().stream()
                .filter(vote -> vote.value().equals(result))
                .count();
        return is + ": " + Quoted.of(result) + " with " + (support == decision.voteCount() ? "" : support + " of ")
                + votes;
    }
}
