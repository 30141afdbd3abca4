package io.quorate.apps.abci.runtime;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.core.AdapterStatus;
import io.quorate.apps.abci.core.PoolContents;
import io.quorate.apps.abci.core.TxAdmission;
import io.quorate.apps.abci.proto.AbciProto.AbciRequest;
import io.quorate.apps.abci.proto.AbciProto.AbciResponse;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.EntryRecord;
import java.util.concurrent.CompletableFuture;

/**
 * A running adapter, as its RPC server sees it. Thread-safe, and no method blocks. Futures complete, and listeners run,
 * on a thread of the adapter, so their work must move to another. The caller bounds the number of pending calls.
 */
public interface AdapterService {
    /** The current status. It includes a block before the listeners hear of that. */
    AdapterStatus status();

    /**
     * Has a transaction checked. Transactions enter the pool in the order of these calls.
     *
     * @param execute false to have it only checked
     */
    CompletableFuture<TxAdmission> submit(ByteString tx, boolean execute);

    /** The pool, with up to this many of its transactions, and up to 2 MiB of them. */
    CompletableFuture<PoolContents> pool(int limit);

    /**
     * Sends Info or Query to the application. The future fails with an {@link java.io.IOException}, whose message is
     * meant for users, if the status has a refusal, too many queries are unanswered, or the application is lost.
     */
    CompletableFuture<AbciResponse> query(AbciRequest request);

    /** Adds a listener for the rest of the adapter's life. */
    void listen(Listener listener);

    /** Hears what the adapter does. */
    interface Listener {
        /** The application has committed a block. While the status has a refusal, this may be a replay. */
        default void committed(AbciBlock block) {}

        /** An entry has been dealt with. */
        default void followed(EntryRecord entry) {}

        /** Transactions that had passed their check have left the pool without being executed. */
        default void dropped(int count, String reason) {}

        /** The codes of the findings have changed. Once there is a refusal, the pool is empty. */
        default void changed(AdapterStatus status) {}
    }
}
