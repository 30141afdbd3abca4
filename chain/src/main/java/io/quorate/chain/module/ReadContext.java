package io.quorate.chain.module;

import com.google.protobuf.Message;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;
import java.util.Optional;

/** The state and the block that a module reads: the block being executed or, in a query, the latest final one. */
public interface ReadContext extends StateReader {
    Height height();

    /** The block time: a module's only clock. It never decreases. */
    BlockTime time();

    ChainId chain();

    /** The chain whose state this one inherited by {@code quorate restart}, if any. */
    Optional<ChainId> previousChain();

    /**
     * The module's settings from genesis. Costs no work.
     *
     * @throws ClassCastException if the schema has another type
     */
    <S extends Message> S settings(Class<S> type);

    /** The units of work that are left. Reading a small entry costs about 2,000, and writing one about 15,000. */
    long workLeft();
}
