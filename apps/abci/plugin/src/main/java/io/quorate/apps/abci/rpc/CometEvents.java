package io.quorate.apps.abci.rpc;

import io.quorate.api.json.Json;
import io.quorate.apps.abci.core.BatchFormat;
import io.quorate.apps.abci.proto.AbciProto.AbciEvent;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.store.EventTerm;
import io.quorate.apps.abci.store.ExecutedTx;
import io.quorate.crypto.hash.Hash;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The events of one block, by number: NewBlock, NewBlockHeader, and a Tx for each transaction. Thread-safe. */
final class CometEvents {
    private static final int FIRST_TX = 2;

    private final AbciBlock block;
    private final CometChainJson chain;

    /** Computed by the first subscriber that needs them, not on the adapter's thread. */
    private volatile List<Hash> hashes = List.of();

    CometEvents(AbciBlock block, CometChainJson chain) {
        this.block = block;
        this.chain = chain;
    }

    int count() {
        return FIRST_TX + block.getTxsCount();
    }

    /** An event, if the query matches it. */
    Optional<ObjectNode> matching(int number, CometQuery query) {
        List<AbciEvent> ofBlock = block.getResults().getEventsList();
        if (number == 0 && query.wants(CometQuery.BLOCK) && query.matches(ofBlock)) {
            JsonNode results = AbciJson.finalized(block.getResults(), "tx_results", "events");
            return Optional.of(
                    event(CometQuery.BLOCK, chain.block(block).set("result_finalize_block", results), ofBlock));
        }
        if (number == 1 && query.wants(CometQuery.HEADER) && query.matches(List.of())) {
            return Optional.of(event(CometQuery.HEADER, Json.object().set("header", chain.header(block)), List.of()));
        }
        return number >= FIRST_TX && query.wants(CometQuery.TX) ? tx(number - FIRST_TX, query) : Optional.empty();
    }

    private Optional<ObjectNode> tx(int index, CometQuery query) {
        if (hashes.isEmpty()) {
            hashes = block.getTxsList().stream().map(BatchFormat::txHash).toList();
        }
        ExecutedTx tx = ExecutedTx.of(block, index);
        if (!query.matches(hashes.get(index), tx)) {
            return Optional.empty();
        }
        JsonNode value = Json.object().set("TxResult", AbciJson.executed(tx, "result"));
        ObjectNode event = event(CometQuery.TX, value, tx.result().getEventsList());
        ObjectNode attributes = event.withObjectProperty("events");
        attributes.putArray("tx.hash").add(AbciJson.hex(hashes.get(index)));
        attributes.putArray("tx.height").add(Long.toString(tx.position().height()));
        return Optional.of(event);
    }

    private static ObjectNode event(String type, JsonNode value, List<AbciEvent> events) {
        ObjectNode json = Json.object();
        json.putObject("data").put("type", "tendermint/event/" + type).set("value", value);
        ObjectNode attributes = json.putObject("events");
        for (EventTerm term : EventTerm.in(events, false)) {
            attributes
                    .withArrayProperty(term.key().toStringUtf8())
                    .add(term.value().toStringUtf8());
        }
        attributes.putArray("tm.event").add(type);
        return json;
    }
}
