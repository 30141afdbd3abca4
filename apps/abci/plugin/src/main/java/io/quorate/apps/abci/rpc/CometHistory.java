package io.quorate.apps.abci.rpc;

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
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** The methods that read the store. Each is given the committed height, and shows nothing above it. Thread-safe. */
final class CometHistory {
    private static final int MAX_SUMMARIES = 20;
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
        CopyState earliest = store.blockWithoutTxs(chain.initialHeight())
                .map(AbciBlock::getAfter)
                .filter(first -> first.getHeight() <= status.state().getHeight())
                .orElse(CopyState.getDefaultInstance());
        return chain.status(earliest, status.state(), status.notReady().isPresent());
    }

    JsonNode block(CometCall call, long committed) {
        return chain.block(withTxs(height(call, committed)));
    }

    /** As in CometBFT, an unknown hash is no error. */
    JsonNode blockByHash(CometCall call, long committed) {
        return store.blockWithoutTxs(call.base64("hash"), committed)
                .map(found -> chain.block(withTxs(found.getAfter().getHeight())))
                .orElseGet(CometChainJson::noBlock);
    }

    JsonNode header(CometCall call, long committed) {
        AbciBlock block = store.blockWithoutTxs(height(call, committed)).orElseThrow(CometHistory::rewound);
        return Json.object().set("header", chain.header(block));
    }

    /** CometBFT encodes this hash in hexadecimal, but that of {@code block_by_hash} in base64. */
    JsonNode headerByHash(CometCall call, long committed) {
        Optional<JsonNode> header =
                store.blockWithoutTxs(call.hex("hash"), committed).map(chain::header);
        return Json.object().set("header", header.orElse(NullNode.instance));
    }

    /** The newest blocks of a range, in descending order. A limit of 0 is none. */
    JsonNode blockchain(CometCall call, long committed) {
        long from = call.number("minHeight", 0);
        long to = call.number("maxHeight", 0);
        if (from < 0 || to < 0) {
            throw CometException.failed("heights must be non-negative");
        }
        long newest = to == 0 ? committed : Math.min(to, committed);
        long oldest = Math.max(Math.max(from, chain.initialHeight()), newest - MAX_SUMMARIES + 1);
        if (oldest > newest) {
            throw CometException.failed("min height " + oldest + " can't be greater than max height " + newest);
        }
        ObjectNode json = Json.object().put("last_height", Long.toString(committed));
        ArrayNode summaries = json.putArray("block_metas");
        for (long height = newest; height >= oldest; height--) {
            summaries.add(chain.summary(withTxs(height)));
        }
        return json;
    }

    private AbciBlock withTxs(long height) {
        return store.blockWithoutTxResults(height).orElseThrow(CometHistory::rewound);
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
        int size = call.pageSize("per_page");
        long page = call.number("page", 1);
        long skip = (Math.max(1, Math.min(page, Integer.MAX_VALUE)) - 1) * size;
        CometQuery.Heights heights = query.heights().orElse(CometQuery.Heights.ALL);
        long last = Math.min(committed, heights.last());
        TxSearch search =
                new TxSearch(query.terms(), heights.first(), last, order.equals("desc"), skip, size, MAX_INDEX_READS);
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
                        + " reads of the index: add a rarer attribute, or a narrower range of tx.height"));
    }

    private static JsonNode found(ExecutedTx executed) {
        return AbciJson.executed(executed, "tx_result").put("hash", AbciJson.hex(BatchFormat.txHash(executed.tx())));
    }
}
