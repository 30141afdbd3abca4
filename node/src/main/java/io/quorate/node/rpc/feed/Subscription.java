package io.quorate.node.rpc.feed;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.network.limits.Lease;
import io.quorate.node.rpc.RpcJson;
import java.util.List;
import java.util.stream.IntStream;

/** A topic and the height of the next block to send. Once active, it is used by the feed's thread only. */
final class Subscription {
    /** The JSON-RPC method name of the notifications. */
    static final String METHOD = "subscription";

    private final String id;
    private final Topic topic;
    private final Lease slot;
    private long next;
    private int sent;

    Subscription(String id, Topic topic, long from, Lease slot) {
        this.id = id;
        this.topic = topic;
        this.next = from;
        this.slot = slot;
    }

    String id() {
        return id;
    }

    /** Its slot in the pool of all subscriptions. */
    Lease slot() {
        return slot;
    }

    long next() {
        return next;
    }

    /** The notifications of the next block that were not sent yet. */
    Iterable<byte[]> remaining(FinalBlock block) {
        List<ObjectNode> events = topic.of(block);
        return () -> IntStream.range(Math.min(sent, events.size()), events.size())
                .mapToObj(index -> notification(next, index, events.get(index)))
                .iterator();
    }

    /** Records that one more notification of the next block was sent. */
    void notificationSent() {
        sent++;
    }

    /** Moves on to the block above, after all notifications of the next block were sent. */
    void blockSent() {
        next++;
        sent = 0;
    }

    private byte[] notification(long height, int index, ObjectNode event) {
        ObjectNode notification = Json.object().put("jsonrpc", "2.0").put("method", METHOD);
        ObjectNode params = notification
                .putObject("params")
                .put("subscription", id)
                .put("topic", topic.label())
                .put("height", height)
                .put("index", index);
        params.set("event", event);
        return RpcJson.write(notification);
    }
}
