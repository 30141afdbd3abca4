package io.quorate.apps.abci.rpc;

import io.quorate.api.text.QuotedName;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The methods that are served, with their parameters in the order of a positional call. */
enum CometMethod {
    HEALTH(""),
    STATUS(""),
    NET_INFO(""),
    GENESIS(""),
    ABCI_INFO(""),
    ABCI_QUERY("path data height prove"),
    CHECK_TX("tx"),
    BROADCAST_TX_ASYNC("tx"),
    BROADCAST_TX_SYNC("tx"),
    BROADCAST_TX_COMMIT("tx"),
    UNCONFIRMED_TXS("limit"),
    NUM_UNCONFIRMED_TXS(""),
    TX("hash prove"),
    TX_SEARCH("query prove page per_page order_by"),
    BLOCK("height"),
    BLOCK_BY_HASH("hash"),
    BLOCK_RESULTS("height"),
    BLOCKCHAIN("minHeight maxHeight"),
    HEADER("height"),
    HEADER_BY_HASH("hash"),
    SUBSCRIBE("query"),
    UNSUBSCRIBE("query"),
    UNSUBSCRIBE_ALL("");

    private final String label = name().toLowerCase(Locale.ROOT);
    private final String parameters;

    CometMethod(String parameters) {
        this.parameters = parameters;
    }

    int position(String parameter) {
        return List.of(parameters.split(" ", -1)).indexOf(parameter);
    }

    static CometMethod named(String name) {
        for (CometMethod method : values()) {
            if (method.label.equals(name)) {
                return method;
            }
        }
        throw new CometException(
                CometException.Kind.METHOD, QuotedName.shown(name) + " is not served: " + whyNot(name));
    }

    static String listing() {
        return Stream.of(values()).map(method -> method.label).collect(Collectors.joining(", "));
    }

    private static String whyNot(String name) {
        return switch (name) {
            case "commit", "validators" ->
                "Quorate's validators sign no CometBFT blocks, so light clients and IBC cannot work";
            case "consensus_state", "dump_consensus_state", "broadcast_evidence" ->
                "consensus runs in the Quorate node, which has its own RPC";
            case "dial_seeds", "dial_peers" -> "the adapter has no peers; its Quorate node has them";
            case "unconfirmed_tx" -> "the pool is shown only as a list; call unconfirmed_txs";
            case "unsafe_flush_mempool" -> "users may not empty the pool; restarting the adapter does that";
            case "block_search" -> "blocks are indexed only by height and hash; call blockchain";
            case "consensus_params" -> "they do not govern Quorate's consensus; genesis and block_results show them";
            case "genesis_chunked" ->
                "the genesis is shown only as a whole; call genesis, or ask a member for the file";
            default -> "the methods are " + listing();
        };
    }
}
