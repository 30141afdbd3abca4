package io.quorate.apps.abci.core;

import io.quorate.apps.abci.proto.AbciProto.AbciRequest;
import io.quorate.apps.abci.proto.AbciProto.AbciResponse;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.EntryRecord;
import java.util.function.Consumer;

/**
 * What an adapter asks of its surroundings while it is connected to the application. No method blocks or calls back
 * directly. Each callback is a later step on the adapter's thread, and none runs after {@link Adapter#lost}.
 */
public interface AdapterEffects {
    /**
     * Calls the application. The responses of one connection arrive in order, and match their requests. Anything else
     * ends the connection, so a failure can never be taken for a rejection.
     */
    void call(AbciConnection connection, AbciRequest request, Consumer<AbciResponse> then);

    AttestedLog log();

    void after(long millis, Runnable then);

    /** Milliseconds since 1970. They are only a hint to the application in PrepareProposal. */
    long wallMillis();

    /** Milliseconds on a clock that is never set. */
    long steadyMillis();

    /** A number that other adapters, and other runs of this one, are unlikely to get. */
    long random();

    /** Reports that the application has committed a block. A block is reported again if it is replayed. */
    void committed(AbciBlock block);

    /** Reports what became of an entry. */
    void followed(EntryRecord entry);

    /** Reports that transactions which had passed CheckTx have left the pool without being executed. */
    void dropped(int count, String reason);
}
