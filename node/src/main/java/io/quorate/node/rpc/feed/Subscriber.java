package io.quorate.node.rpc.feed;

import io.quorate.api.json.JsonStyle;
import io.quorate.network.http.SocketPeer;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.access.Rights;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.ResourceScope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A WebSocket connection and its subscriptions. Thread-safe. */
public final class Subscriber {
    private final SocketPeer peer;
    private final ResourceScope from;
    private final Rights rights;
    private final int maxResponseBytes;
    private final Feed feed;
    /** Subscriptions whose {@code subscribe} response is not sent yet. Notifications must come after it. */
    private final Map<Subscription, Message> waiting = new LinkedHashMap<>();

    private final List<Subscription> active = new ArrayList<>();
    private long lastId;
    private boolean closed;
    /** When the queue became full, by the feed's clock. Used by the feed's thread only. */
    private Optional<Long> fullSinceNanos = Optional.empty();

    Subscriber(SocketPeer peer, ResourceScope from, Rights rights, int maxResponseBytes, Feed feed) {
        this.peer = peer;
        this.from = from;
        this.rights = rights;
        this.maxResponseBytes = maxResponseBytes;
        this.feed = feed;
    }

    /**
     * Creates the caller of one received message.
     *
     * @param share memory budget of the response
     */
    public Message message(Lease share, JsonStyle style) {
        return new Message(share, style);
    }

    /**
     * The caller of one message's calls. It may wait for a minute, so it keeps no subscription that has ended.
     * Thread-safe.
     */
    public final class Message implements Caller {
        private final Lease share;
        private final JsonStyle style;

        private Message(Lease share, JsonStyle style) {
            this.share = share;
            this.style = style;
        }

        @Override
        public JsonStyle style() {
            return style;
        }

        @Override
        public ResourceScope from() {
            return from;
        }

        @Override
        public Rights rights() {
            return rights.current();
        }

        @Override
        public int maxResponseBytes() {
            return maxResponseBytes;
        }

        @Override
        public boolean tryReserve(int bytes) {
            return share.tryReserve(bytes);
        }

        Subscriber subscriber() {
            return Subscriber.this;
        }

        /** Adds a subscription; empty if the connection has too many or is closed. */
        Optional<Subscription> add(FeedSource topic, long from, Lease slot) {
            return Subscriber.this.add(this, topic, from, slot);
        }

        /** The response to the message was queued: its new subscriptions become active. */
        public void answered() {
            share.close();
            synchronized (Subscriber.this) {
                if (!waiting.containsValue(this)) {
                    return;
                }
                waiting.forEach((subscription, message) -> {
                    if (message == this) {
                        active.add(subscription);
                    }
                });
                waiting.values().removeIf(message -> message == this);
            }
            feed.wake();
        }
    }

    /** Ends all subscriptions of a closed connection. */
    public void close() {
        synchronized (this) {
            closed = true;
            Stream.concat(waiting.keySet().stream(), active.stream())
                    .forEach(each -> each.slot().close());
            waiting.clear();
            active.clear();
        }
        feed.remove(this);
    }

    ResourceScope from() {
        return from;
    }

    Rights rights() {
        return rights.current();
    }

    SocketPeer peer() {
        return peer;
    }

    private synchronized Optional<Subscription> add(Message by, FeedSource topic, long from, Lease slot) {
        if (closed || waiting.size() + active.size() >= feed.limits().perConnection()) {
            return Optional.empty();
        }
        Subscription added = new Subscription(Long.toString(++lastId), topic, from, slot, feed.nanos());
        waiting.put(added, by);
        return Optional.of(added);
    }

    /** Removes the subscription with this id, if there is one. */
    synchronized Optional<Subscription> remove(String id) {
        Optional<Subscription> removed = Stream.concat(waiting.keySet().stream(), active.stream())
                .filter(each -> each.id().equals(id))
                .findFirst();
        removed.ifPresent(each -> {
            waiting.remove(each);
            active.remove(each);
        });
        return removed;
    }

    synchronized boolean isClosed() {
        return closed;
    }

    /** The active subscriptions in round-robin order, so that none starves when turns are short. */
    synchronized List<Subscription> rotated() {
        Collections.rotate(active, -1);
        return List.copyOf(active);
    }

    synchronized List<Subscription> active() {
        return List.copyOf(active);
    }

    synchronized boolean has(Subscription subscription) {
        return active.contains(subscription);
    }

    /** How long the queue has been full, by the feed's clock. Called by the feed's thread only. */
    long fullFor(boolean full, long nanos) {
        if (!full) {
            fullSinceNanos = Optional.empty();
            return 0;
        }
        long since = fullSinceNanos.orElse(nanos);
        fullSinceNanos = Optional.of(since);
        return nanos - since;
    }
}
