package io.quorate.api.receipt;

import com.google.protobuf.Empty;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.module.Table;
import io.quorate.chain.store.TableKeys;
import io.quorate.chain.window.Periods;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.decisions.queries.DecisionQueries;
import io.quorate.modules.approvals.ApprovalEntries;
import io.quorate.modules.decisions.QuorumTables;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.receipt.EntryNames;
import io.quorate.protocol.receipt.EntryNames.Reference;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Receipt;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Maps the kinds and names of entries in receipts to state keys. A kind is {@code module/table}, or one of the constants. */
public final class ReceiptEntries implements EntryNames {
    /** A decision, by its topic. */
    public static final String DECISION = "decision";

    /** A value of the key-value store, by its key. */
    public static final String KEY = "key";

    /** A part of a decision: its listed electors, by the decision's number. */
    public static final String ELECTORS = "electors";

    /** A part of a decision: a vote or commitment, by the decision's number, a slash and the instance. */
    public static final String BALLOT = "ballot";

    /** The recently executed transactions. There is one entry of this kind; its name is empty. */
    public static final String EXECUTED = "executed";

    @Override
    public Optional<StateKey> key(String kind, String name) {
        try {
            return switch (kind) {
                case DECISION -> Optional.of(DecisionQueries.decisionKey(name));
                case KEY -> Optional.of(DecisionQueries.valueKey(name));
                case ELECTORS -> TableKeys.find(QuorumTables.ELECTORATES, name);
                case BALLOT -> TableKeys.find(QuorumTables.BALLOTS, name);
                case EXECUTED -> name.isEmpty() ? Optional.of(ChainQueries.executedKey()) : Optional.empty();
                default -> ofTable(kind.split("/", -1), name);
            };
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // too long for a key, or malformed Unicode
        }
    }

    @Override
    public Optional<List<Hash>> executed(String kind, byte[] value, BlockTime expiry) {
        try {
            return kind.equals(EXECUTED) ? Periods.fromBytes(value).roots(expiry) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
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

    /**
     * The claim of an entry of a state, or of its absence, with all its parts.
     *
     * @throws IllegalArgumentException if no entry can have this kind and name
     */
    public Receipt.Entry claim(String kind, String name, StateSnapshot state) {

        List<Receipt.Entry> entries = new ArrayList<>();
        Deque<Reference> due = new ArrayDeque<>(List.of(new Reference(kind, name)));
        while (!due.isEmpty()) {
            Reference next = due.remove();
            StateKey key = key(next.kind(), next.name())
                    .orElseThrow(() -> new IllegalArgumentException("too long or malformed"));
            Optional<byte[]> value = state.get(key);
            entries.add(new Receipt.Entry(next.kind(), next.name(), value, state.prove(key)));
            value.ifPresent(bytes -> due.addAll(references(next, bytes)));
        }
        return entries.get(0).withParts(entries.subList(1, entries.size()));
    }

    /** The key follows from the names alone, so a verifier needs neither a module's jar nor its schema. */
    private static Optional<StateKey> ofTable(String[] kind, String name) {
        return kind.length == 2
                ? TableKeys.find(Table.of(kind[0], kind[1], Empty.getDefaultInstance()), name)
                : Optional.empty();
    }

    /**
     * The claim of a policy's request or amendment, or without a name of its history.
     *
     * @throws IllegalArgumentException if the entries do not fit into a receipt
     */
    public static Receipt.Entries ofPolicy(StateSnapshot state, Hash pin, Optional<String> name, boolean amendment) {
        return ProvingReader.claim(
                state,
                tables -> name.ifPresentOrElse(
                        given -> ApprovalEntries.readAttempts(tables, pin, given, amendment),
                        () -> ApprovalEntries.readHistory(tables, pin)));
    }
}
