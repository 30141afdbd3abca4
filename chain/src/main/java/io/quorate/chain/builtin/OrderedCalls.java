package io.quorate.chain.builtin;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.StateReader;
import io.quorate.protocol.types.BlockTime;
import java.util.Optional;
import java.util.function.BiPredicate;

/** A built-in module with calls that must execute in their order, although they travel in different transactions (ledger.md, Series). */
public interface OrderedCalls {
    /**
     * The place of a call that is alone in its transaction; empty if it has none. It is asked often, so it must be cheap. It never throws.
     *
     * @param call not checked, and perhaps malformed
     * @param member the sender's
     */
    Optional<Place> place(ByteString call, String member);

    /**
     * A place in a series.
     *
     * @param series its name, which no series of another member has
     * @param previous the number that the series must have reached
     * @param last the number to which the call brings it
     * @param isEarly whether a block of some time may not hold the call yet. It reads only proven entries
     */
    record Place(String series, long previous, long last, BiPredicate<StateReader, BlockTime> isEarly) {}
}
