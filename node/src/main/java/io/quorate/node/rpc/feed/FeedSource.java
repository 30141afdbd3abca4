package io.quorate.node.rpc.feed;

/** Where the notifications of a subscription come from: blocks, or rows of the state. */
sealed interface FeedSource permits Topic, FeedSource.OfRows {
    /** The topic's name in the RPC. */
    String label();

    record OfRows(String label, RowTopic.Rows rows) implements FeedSource {}
}
