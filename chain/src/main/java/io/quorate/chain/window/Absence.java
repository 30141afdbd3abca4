package io.quorate.chain.window;

import io.quorate.crypto.merkle.SparseMerkleProof;
import io.quorate.crypto.merkle.SparseMerkleSet;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.TransactionId;
import java.util.ArrayList;
import java.util.List;

/** The answer to a request to prove that a transaction was not executed. */
public sealed interface Absence {
    /**
     * The transaction was not executed and never will be.
     *
     * @param gaps one proof of absence for each set of ids that {@link Periods#roots} returns for the expiry, in order
     */
    record Proven(List<SparseMerkleProof> gaps) implements Absence {
        public Proven {
            gaps = List.copyOf(gaps);
        }
    }

    /**
     * The transaction may still be executed, or the period of its expiry is not closed yet. The period closes with the
     * first block after {@link Periods#LENGTH}.
     */
    record TooEarly() implements Absence {}

    /** The ids of that time are no longer kept. */
    record TooLate() implements Absence {}

    /** The transaction was executed. */
    record Executed() implements Absence {}

    /**
     * Answers for a transaction. Reads the ids of all transactions of an hour, which takes seconds on a busy chain.
     *
     * @param expiry the expiry of the transaction
     */
    static Absence of(ReadableState state, TransactionId id, BlockTime expiry) {
        Periods periods = Periods.of(state);
        if (periods.isEarly(expiry)) {
            return new TooEarly();
        }
        if (periods.isLate(expiry)) {
            return new TooLate();
        }
        List<SparseMerkleProof> gaps = new ArrayList<>();
        for (int index : periods.indexes(expiry)) {
            Periods.Period period = periods.closed().get(index);
            SparseMerkleProof gap = new SparseMerkleSet(
                            TransactionWindow.ids(state, periods.firstLeaf(index), period.next()))
                    .prove(id.hash());
            if (!gap.excludes(period.root(), id.hash())) {
                return new Executed();
            }
            gaps.add(gap);
        }
        return new Proven(gaps);
    }
}
