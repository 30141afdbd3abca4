package io.quorate.apps.abci.rpc;

import io.quorate.network.http.SocketPeer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The subscriptions of one WebSocket. Each gets all its events once and in order, until an error ends it. Thread-safe;
 * only workers take the lock.
 */
final class CometSubscriber {
    static final int MAX_SUBSCRIPTIONS = 10;
    static final int MAX_LAG_BLOCKS = 1_000;

    /** Sending pauses while this much is unread, and lets other callers have a turn after this much. */
    static final int WINDOW_BYTES = 512 << 10;

    private static final class EventCursor {
        private final JsonNode id;
        private final String text;
        private final CometQuery query;
        private final CometFeed.Stretch stretch;

        /** Whether the client has been sent the answer to its call, which must precede the events. */
        private volatile boolean confirmed;

        private long height;
        private int event;

        EventCursor(JsonNode id, String text, CometFeed.Stretch stretch) {
            this.id = id;
            this.text = text;
            this.query = CometQuery.parse(text);
            this.stretch = stretch;
            this.height = stretch.height() + 1;
        }
    }

    private final CometFeed feed;
    private final SocketPeer peer;
    private final Executor worker;
    private final List<EventCursor> cursors = new CopyOnWriteArrayList<>();

    /** The wakes that no turn has dealt with. While there are any, exactly one turn is queued or running. */
    private final AtomicLong wakes = new AtomicLong();

    CometSubscriber(CometFeed feed, SocketPeer peer, Executor worker) {
        this.feed = feed;
        this.peer = peer;
        this.worker = worker;
    }

    /** Subscribes or unsubscribes. */
    synchronized void change(CometCall call) {
        String text = call.text("query");
        if (call.method() == CometMethod.UNSUBSCRIBE_ALL) {
            cursors.clear();
        } else if (call.method() == CometMethod.UNSUBSCRIBE) {
            if (!cursors.removeIf(cursor -> cursor.text.equals(text))) {
                throw CometException.failed("subscription not found");
            }
        } else if (cursors.stream().anyMatch(cursor -> cursor.text.equals(text))) {
            throw CometException.failed("already subscribed"); // Go's client retries after any other text
        } else if (cursors.size() == MAX_SUBSCRIPTIONS) {
            throw CometException.failed("a connection may have " + MAX_SUBSCRIPTIONS + " subscriptions: end one first");
        } else {
            cursors.add(new EventCursor(call.id(), text, feed.stretch()));
        }
    }

    /** Reports that all calls so far have been answered. */
    void confirm() {
        cursors.forEach(cursor -> cursor.confirmed = true);
        wake();
    }

    void wake() {
        if (!cursors.isEmpty() && peer.queued() < WINDOW_BYTES && wakes.getAndIncrement() == 0) {
            worker.execute(this::turn);
        }
    }

    private void turn() {
        long seen = wakes.get();
        if (advance() || wakes.addAndGet(-seen) > 0) {
            worker.execute(this::turn);
        }
    }

    /** Serves the subscription that is furthest behind, and returns whether more may be due. */
    private synchronized boolean advance() {
        List<EventCursor> inOrder = cursors.stream()
                .filter(cursor -> cursor.confirmed)
                .sorted(Comparator.comparingLong(cursor -> cursor.height))
                .toList();
        for (EventCursor cursor : inOrder) {
            try {
                long lag = cursor.stretch.height() - cursor.height;
                if (lag >= MAX_LAG_BLOCKS) {
                    throw CometException.failed("it is more than " + MAX_LAG_BLOCKS + " blocks behind");
                }
                if (lag >= 0) {
                    return peer.queued() < WINDOW_BYTES && send(cursor);
                }
            } catch (RuntimeException e) {
                cancel(cursor, CometException.of(e));
            }
        }
        return false;
    }

    /** Sends the events of at most one block. Returns false if the connection is closed. */
    private boolean send(EventCursor cursor) {
        CometEvents events = feed.events(cursor.height);
        for (int sent = 0; sent < WINDOW_BYTES && cursor.event < events.count(); cursor.event++) {
            Optional<ObjectNode> event = events.matching(cursor.event, cursor.query);
            if (event.isPresent()) {
                byte[] message =
                        CometWire.result(cursor.id, event.get().put("query", cursor.text), CometWire.MAX_ANSWER_BYTES);
                if (!peer.send(message)) {
                    return false;
                }
                sent += message.length;
            }
        }
        if (cursor.event == events.count()) {
            cursor.height++;
            cursor.event = 0;
        }
        return true;
    }

    private void cancel(EventCursor cursor, CometException reason) {
        cursors.remove(cursor);
        String text = "subscription was canceled after height " + (cursor.height - 1) + " (reason: "
                + reason.getMessage() + ")";
        peer.send(CometWire.error(cursor.id, new CometException(CometException.Kind.CANCELED, text)));
    }
}
