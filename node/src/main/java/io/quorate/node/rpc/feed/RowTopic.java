package io.quorate.node.rpc.feed;

import io.quorate.api.json.JsonForm;
import io.quorate.api.json.Parameter;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcException;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.types.Height;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * A topic of {@code subscribe} that an application adds: numbered rows of the state, from a number on. Unlike events,
 * they outlast the pruning of blocks.
 *
 * @param module the module that writes the rows, and emits no events. It is also the topic's name
 * @param type a record of optional parameters, each with a {@code Doc}, which only this topic takes
 */
public record RowTopic<P extends Record>(String module, Class<P> type, Selector<P> selector) {
    /** Finds the rows of a new subscription. Thread-safe. */
    public interface Selector<P> {
        /** Returns the rows that the parameters name, or throws the error for the subscriber. It must check the rights of a token that is limited to logs. */
        Rows select(P parameters, Caller caller) throws RpcException;
    }

    /** The rows of one subscription, which have consecutive numbers and never change. */
    public interface Rows {
        /** The number of the first row to send. */
        long first();

        /**
         * Reads a row from the newest state; empty if it has not been written yet. Only one thread calls it.
         *
         * @throws RpcException if it was deleted, or the subscriber may not read it. The message closes the connection, and has at most 120 bytes
         */
        Optional<Row> read(BlockStore blocks, long index) throws RpcException;
    }

    /** A row as subscribers get it, and the block that wrote it. */
    public record Row(Height height, ObjectNode event) {}

    List<Parameter> parameters() {
        return JsonForm.of(type).members();
    }

    Rows select(Arguments call) throws RpcException {
        return selector.select(type.cast(JsonForm.of(type).reader().apply(call.values())), call.caller());
    }
}
