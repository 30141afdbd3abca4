package io.quorate.apps.abci.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.quorate.api.json.Json;
import io.quorate.apps.abci.core.AdapterStatus;
import io.quorate.apps.abci.core.BatchFormat;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.CopyState;
import io.quorate.apps.abci.store.ExecutedTx;
import io.quorate.apps.abci.store.RocksAdapterStore;
import io.quorate.apps.abci.store.TxPosition;
import io.quorate.apps.abci.store.TxSearch;
import io.quorate.crypto.hash.Hash;
import java.util.List;

/** The methods that read the store. Each is given the committed height, and shows nothing above it. Thread-safe. */
final class CometHistory {
    private static final int DEFAULT_PAGE = 30;
    private static final int MAX_PAGE = 100;
    private static final int MAX_INDEX_READS = 20_000;

    private final RocksAdapterStore store;
    private final CometChainJson chain;

    CometHistory(RocksAdapterStore store, CometChainJson chain) {
        this.store = store;
        this.chain = chain;
    }

    /** Blocks up to the committed height vanish only if the application restarts with older data. */
    static CometException rewound() {
        return CometException.unavailable("the application has restarted at an earlier height: retry later");
    }

    JsonNode status(AdapterStatus status) {
        CopyState earliest = store.stateAfter(chain.initialHeight())
                .filter(first -> first.getHeight() <= status.state().getHeight())
                .orElse(CopyState.getDefaultInstance());
        return chain.status(earliest, status.state(), status.notReady().isPresent());
    }

    JsonNode block(CometCall call, long committed) {
        return chain.block(store.blockWithoutTxResults(height(call, committed)).orElseThrow(CometHistory::rewound));
    }

    JsonNode blockResults(CometCall call, long committed) {
        long height = height(call, committed);
        AbciBlock block = store.block(height).orElseThrow(CometHistory::rewound);
        return AbciJson.finalized(block.getResults(), "txs_results", "finalize_block_events")
                .put("height", Long.toString(height));
    }

    /** Clients recognise these errors by their texts. */
    private long height(CometCall call, long committed) {
        long height = call.number("height", Math.max(committed, chain.initialHeight()));
        if (height > committed) {
            throw CometException.failed(
                    "height " + height + " must be less than or equal to the current blockchain height " + committed);
        }
        if (height < chain.initialHeight()) {
            throw CometException.failed(
                    "height " + height + " is not available, lowest height is " + chain.initialHeight());
        }
        return height;
    }

    /** It has no proof. To ask for one is no error, because the Cosmos SDK always does. */
    JsonNode tx(CometCall call, long committed) {
        ByteString hash = call.base64("hash");
        if (hash.size() != Hash.SIZE) {
            throw CometException.invalid("hash must have 32 bytes: base64 in JSON, or hexadecimal after 0x in a URI");
        }
        return found(store.tx(Hash.of(hash.toByteArray()), committed)
                .orElseThrow(() -> CometException.failed("tx (" + AbciJson.hex(hash) + ") not found")));
    }

    JsonNode search(CometCall call, long committed) {
        CometQuery query = CometQuery.parse(call.text("query"));
        String order = call.text("order_by");
        if (!List.of("", "asc", "desc").contains(order)) {
            throw CometException.invalid("order_by must be asc or desc");
        }
        long wanted = call.number("per_page", 0);
        int size = wanted < 1 ? DEFAULT_PAGE : (int) Math.min(wanted, MAX_PAGE);
        long page = call.number("page", 1);
        long skip = (Math.max(1, Math.min(page, Integer.MAX_VALUE)) - 1) * size;
        long last = Math.min(committed, query.height().orElse(committed));
        TxSearch search = new TxSearch(
                query.terms(), query.height().orElse(1L), last, order.equals("desc"), skip, size, MAX_INDEX_READS);
        TxSearch.Matches matches = matches(query, search);
        long pages = Math.max(1, (matches.total() + size - 1) / size);
        if (page < 1 || page > pages) {
            throw CometException.failed("page should be within [1, " + pages + "] range, given " + page);
        }
        JsonNode txs =
                CometWire.lazyArray(matches.page(), at -> found(store.tx(at).orElseThrow(CometHistory::rewound)));
        return Json.object().put("total_count", Long.toString(matches.total())).set("txs", txs);
    }

    private TxSearch.Matches matches(CometQuery query, TxSearch search) {
        if (!query.wants(CometQuery.TX)) {
            throw CometException.invalid("tx_search finds only transactions: leave out tm.event");
        }
        if (query.hash().isPresent()) {
            Hash hash = query.hash().orElseThrow();
            List<TxPosition> found = store.tx(hash, search.maxHeight()).stream()
                    .filter(tx -> query.matches(hash, tx))
                    .map(ExecutedTx::position)
                    .toList();
            return new TxSearch.Matches(found, found.size());
        }
        return store.search(search)
                .orElseThrow(() -> CometException.failed("the search needs more than " + MAX_INDEX_READS
                        + " reads of the index: add a rarer attribute, or tx.height"));
    }

    private static JsonNode found(ExecutedTx executed) {
        return AbciJson.executed(executed, "tx_result").put("hash", AbciJson.hex(BatchFormat.txHash(executed.tx())));
    }
}
