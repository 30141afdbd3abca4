package io.quorate.node.rpc.feed;

import io.quorate.api.json.Json;
import io.quorate.node.rpc.RpcJson;
import io.quorate.protocol.limits.Lease;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/** A topic and the height of the next block to send. Once active, it is used by the feed's thread only. */
final class Subscription {
    /** The JSON-RPC method name of the notifications. */
    static final String METHOD = "subscription";

    /** The JSON-RPC method name of the notifications that say how far a subscription has come. */
    static final String PROGRESS_METHOD = "progress";

    /** Clients take a longer silence for a dead connection. */
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

    /** A busy chain can prune a block within the interval, so progress is also reported after this many blocks. */
    private static final long PROGRESS_BLOCKS = 100;

    /** What the subscriber was last told, and when by the feed's clock. */
    private record Reported(long next, boolean stale, long nanos) {}

    private final String id;
    private final FeedSource source;
    private final Lease slot;
    private long next;

    /** How many notifications of the next block were sent or, for rows, how many in all. */
    private long sent;

    private Reported reported;

    Subscription(String id, FeedSource source, long from, Lease slot, long nanos) {
        this.id = id;
        this.source = source;
        this.next = from;
        this.slot = slot;
        // A subscriber assumes that the node is not stale, so a stale node reports progress in the first turn.
        this.reported = new Reported(from, false, nanos);
    }

    String id() {
        return id;
    }

    /** Its slot in the pool of all subscriptions. */
    Lease slot() {
        return slot;
    }

    FeedSource source() {
        return source;
    }

    long sent() {
        return sent;
    }

    /** Records that the rows of all blocks below this one were sent. */
    void rowsSentBelow(long height) {
        next = height;
    }

    long next() {
        return next;
    }

    /** The notifications of the next block that were not sent yet. */
    Iterable<byte[]> remaining(List<ObjectNode> events) {
        return () -> IntStream.range((int) Math.min(sent, events.size()), events.size())
                .mapToObj(index -> notification(next, index, events.get(index)))
                .iterator();
    }

    /** Records that one more notification was sent. */
    void notificationSent() {
        sent++;
    }

    /** Moves on to the block above, after all notifications of the next block were sent. */
    void blockSent() {
        next++;
        sent = 0;
    }

    /** Whether the subscriber should be told its progress now (rpc.md, Subscriptions). */
    boolean isProgressDue(boolean stale, long nanos) {
        return stale != reported.stale()
                || next - reported.next() >= PROGRESS_BLOCKS
                || nanos - reported.nanos() >= PROGRESS_INTERVAL.toNanos();
    }

    /** The notification that all events below the next block were sent, by a node with this durable height. */
    byte[] progress(long height, boolean stale) {
        ObjectNode notification = Json.object().put("jsonrpc", "2.0").put("method", PROGRESS_METHOD);
        notification
                .putObject("params")
                .put("subscription", id)
                .put("nextHeight", next)
                .put("height", height)
                .put("stale", stale);
        return RpcJson.write(notification);
    }

    /** Records that {@link #progress} was sent. */
    void progressSent(boolean stale, long nanos) {
        reported = new Reported(next, stale, nanos);
    }

    byte[] notification(long height, long index, ObjectNode event) {
        ObjectNode notification = Json.object().put("jsonrpc", "2.0").put("method", METHOD);
        ObjectNode params = notification
                .putObject("params")
                .put("subscription", id)
                .put("topic", source.label())
                .put("height", height)
                .put("index", index);
        params.set("event", event);
        return RpcJson.write(notification);
    }
}
