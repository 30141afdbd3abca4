package io.quorate.node.rpc.feed;

import io.quorate.chain.ModuleSchemas;
import io.quorate.network.http.SocketPeer;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.runtime.NodeService;
import io.quorate.node.runtime.clients.BlockCache;
import io.quorate.node.runtime.clients.FinalBlock;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;
import io.quorate.storage.ClosedStoreException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends notifications of final blocks to subscribers. One thread serves all connections in turn, with at most {@link
 * #BLOCKS_PER_TURN} blocks per connection and turn, so that a subscriber that catches up does not delay the others. A
 * client that has exceeded its {@link Rate} gets only the newest blocks until its debt is paid off. Every subscription
 * is also told its progress, and whether this node is stale. Thread-safe.
 */
public final class Feed implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Feed.class);
    private static final int BLOCKS_PER_TURN = 64;

    /** Time limit of a turn: a block with large results is slow to read, and a turn is charged only when it ends. */
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final int POLICY_VIOLATION = 1008;
    private static final int GOING_AWAY = 1001;
    private static final int INTERNAL_ERROR = 1011;
    private static final int TRY_AGAIN_LATER = 1013;
    private static final long CHECK_MILLIS = 500;

    /** Even the newest blocks cost time for each subscription. A client that has to wait this long gets none. */
    private static final long SUSPEND_THRESHOLD_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final NodeService node;
    private final RpcConfig.Subscriptions limits;
    private final LongSupplier nanos;
    private final Rate budget;
    private final ScheduledThreadPoolExecutor thread;
    private final AtomicBoolean turnPending = new AtomicBoolean();
    private final AtomicBoolean checkPending = new AtomicBoolean();
    private final Capacity slots;
    private final Set<Subscriber> subscribers = ConcurrentHashMap.newKeySet();

    /**
     * Creates the feed of a node's final blocks.
     *
     * @param nanos monotonic clock for the timeout of slow subscribers and the interval of progress notifications
     * @param budget budget for notifications only, so that they do not delay the subscribers' calls
     */
    public Feed(NodeService node, RpcConfig.Subscriptions limits, LongSupplier nanos, Rate budget) {
        this.node = node;
        this.limits = limits;
        this.nanos = nanos;
        this.budget = budget;
        this.slots = node.limits().capacity(Resource.SUBSCRIPTIONS, Limit.ofCallers(limits.total()));
        this.thread = new ScheduledThreadPoolExecutor(1, task -> {
            Thread worker = new Thread(task, "rpc-feed");
            worker.setDaemon(true);
            return worker;
        });
    }

    /** Starts to send notifications when blocks become final. */
    public void start() {
        node.onFinal(() -> !subscribers.isEmpty(), this::wake);
    }

    /** Runs a turn regularly while there are subscribers, since neither one that does not read nor a node that
     * becomes stale causes an event. */
    private void scheduleCheck() {
        schedule(checkPending, CHECK_MILLIS, () -> {
            try {
                turn();
            } finally {
                scheduleCheck();
            }
        });
    }

    /** Schedules a task unless it is pending already or there are no subscribers. */
    private void schedule(AtomicBoolean pending, long millis, Runnable task) {
        if (!subscribers.isEmpty() && pending.compareAndSet(false, true)) {
            try {
                var _ = thread.schedule(
                        () -> {
                            pending.set(false);
                            task.run();
                        },
                        millis,
                        TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException e) {
                LOG.debug("task dropped: the feed is closed");
            }
        }
    }

    /**
     * Adds a connection that may subscribe.
     *
     * @param from the scope that is charged for the work
     * @param rights why the client may not run unsafe methods; empty if it may
     * @param maxResponseBytes maximum length of a response
     */
    public Subscriber connect(SocketPeer peer, ResourceScope from, Rights rights, int maxResponseBytes) {
        return new Subscriber(peer, from, rights, maxResponseBytes, this);
    }

    /** Schedules a turn, since there may be something to send. Returns at once. */
    public void wake() {
        schedule(turnPending, 0, this::turn);
    }

    RpcConfig.Subscriptions limits() {
        return limits;
    }

    Height oldest() {
        return node.blocks().oldest();
    }

    Height oldestKept() {
        return node.oldestKept();
    }

    Height durable() {
        return node.durable();
    }

    long nanos() {
        return nanos.getAsLong();
    }

    /** Whether the newest block that subscribers can get is too old (consistency.md, Reads). */
    private boolean isStale() {
        try {
            return node.blocks().header(node.durable()).map(node::isOutdated).orElse(true);
        } catch (StorageException e) {
            // The node's health reports the damage. For subscribers it matters only that another node is better.
            return true;
        }
    }

    /** Reserves a slot for one more subscription; empty if there is none for this client. */
    Optional<Lease> reserve(Subscriber subscriber) {
        Optional<Lease> slot = slots.reserve(
                subscriber.from(),
                1,
                () -> subscriber
                        .peer()
                        .close(
                                TRY_AGAIN_LATER,
                                "subscription limit reached: evicted as the client with the most subscriptions"));
        slot.ifPresent(reserved -> {
            subscribers.add(subscriber);
            scheduleCheck();
        });
        return slot;
    }

    /** Releases a slot. */
    void release(Subscriber subscriber, Lease slot) {
        slot.close();
        if (subscriber.isClosed()) {
            subscribers.remove(subscriber); // a late reserve() has added it again
        }
    }

    /** Stops notifications to a closed connection. */
    void remove(Subscriber subscriber) {
        subscribers.remove(subscriber);
    }

    private void turn() {
        AtomicBoolean more = new AtomicBoolean();
        boolean stale = isStale();
        for (Subscriber subscriber : subscribers) {
            try {
                budget.run(subscriber.from(), () -> {
                    if (serve(subscriber)) {
                        more.set(true);
                    }
                    reportProgress(subscriber, stale);
                });
            } catch (StorageException | ClosedStoreException e) {
                subscriber
                        .peer()
                        .close(
                                INTERNAL_ERROR,
                                "this node cannot read the next block from its disk: subscribe at another node");
            } catch (RuntimeException e) {
                LOG.error("cannot notify a subscriber", e);
                subscriber.peer().close(INTERNAL_ERROR, "internal error");
            }
        }
        if (more.get()) {
            wake();
        }
    }

    /** Serves one turn of a connection. True if there is more to send now. */
    private boolean serve(Subscriber subscriber) {
        long durable = node.durable().number();
        // A client over its budget gets only the newest blocks. The regular turns resume the rest later.
        long wait = budget.waitNanos(subscriber.from());
        long from = wait == 0 ? 0 : durable + 1 - (wait < SUSPEND_THRESHOLD_NANOS ? BlockCache.MAX_BLOCKS : 0);
        int blocks = 0;
        long begin = nanos.getAsLong();
        for (Subscription subscription : subscriber.rotated()) {
            while (subscription.next() >= from && subscription.next() <= durable) {
                if (isFull(subscriber)) {
                    return false;
                }
                if (blocks == BLOCKS_PER_TURN || (blocks > 0 && nanos.getAsLong() - begin > TURN_NANOS)) {
                    return true;
                }
                boolean sent = subscription.source() instanceof FeedSource.OfRows source
                        ? sendRow(subscriber, subscription, source.rows(), durable)
                        : sendBlock(subscriber, subscription, (Topic) subscription.source());
                if (!sent) {
                    return false;
                }
                blocks++;
            }
        }
        isFull(subscriber);
        return false;
    }

    /** A client over its budget gets these too, since it would otherwise take the connection for dead. */
    private void reportProgress(Subscriber subscriber, boolean stale) {
        long now = nanos.getAsLong();
        for (Subscription subscription : subscriber.active()) {
            if (subscription.isProgressDue(stale, now)
                    && offer(
                            subscriber,
                            subscription,
                            subscription.progress(durable().number(), stale))) {
                subscription.progressSent(stale, now);
            }
        }
    }

    /** Sends one notification. False if the queue is full or the subscription has ended. */
    private boolean offer(Subscriber subscriber, Subscription subscription, byte[] notification) {
        // Nothing may follow the response to an unsubscribe call.
        return !isFull(subscriber)
                && subscriber.has(subscription)
                && subscriber.peer().send(notification);
    }

    /** Sends all notifications of the next block. False if the queue is full; the rest is sent in a later turn. */
    private boolean sendBlock(Subscriber subscriber, Subscription subscription, Topic topic) {
        if (subscriber.rights().isLimitedToLogs()) {
            subscriber.peer().close(POLICY_VIOLATION, "the token has lost the scope read: ask the node's operator");
            return false;
        }
        Optional<FinalBlock> block = block(subscription.next());
        if (block.isEmpty()) {
            subscriber.peer().close(POLICY_VIOLATION, "blocks were pruned: resubscribe from height " + oldestKept());
            return false;
        }
        for (byte[] notification : subscription.remaining(topic.of(block.get()))) {
            if (!offer(subscriber, subscription, notification)) {
                return false;
            }
            subscription.notificationSent();
        }
        subscription.blockSent();
        return true;
    }

    /**
     * Sends the next row, if its block is durable. In a turn, a row counts as a block. False if it was not accepted.
     */
    private boolean sendRow(Subscriber subscriber, Subscription subscription, RowTopic.Rows rows, long durable) {
        long index = rows.first() + subscription.sent();
        Optional<RowTopic.Row> row;
        try {
            row = rows.read(node.blocks(), index);
        } catch (RpcException deleted) {
            subscriber.peer().close(POLICY_VIOLATION, deleted.error().message());
            return false;
        }
        if (row.isEmpty() || isAwaitingSync(row.get().height(), durable)) {
            subscription.rowsSentBelow(durable + 1);
            return true;
        }
        long height = row.get().height().number();
        if (!offer(
                subscriber,
                subscription,
                subscription.notification(height, index, row.get().event()))) {
            return false;
        }
        subscription.notificationSent();
        if (height <= durable) {
            subscription.rowsSentBelow(height);
        }
        return true;
    }

    /** A height above that of the state belongs to the chain before a restart, whose rows are durable. */
    private boolean isAwaitingSync(Height height, long durable) {
        if (height.number() <= durable) {
            return false;
        }
        try (StateSnapshot state = node.blocks().snapshot()) {
            return !height.isAfter(state.height());
        }
    }

    /** Whether the connection's queue is full. Closes the connection if that has lasted for the whole timeout. */
    private boolean isFull(Subscriber subscriber) {
        boolean full = subscriber.peer().queued() >= limits.highWaterBytes();
        long stalled = subscriber.fullFor(full, nanos.getAsLong());
        if (stalled > limits.timeout().toNanos()) {
            // node-limits.md, HTTP: slow subscribers are disconnected
            subscriber.peer().close(POLICY_VIOLATION, "subscriber too slow: resubscribe from the last height received");
        }
        return full;
    }

    /** Reads a block; empty if it was pruned, even during the read. */
    private Optional<FinalBlock> block(long height) {
        Optional<FinalBlock> read = node.blockCache().read(new Height(height));
        if (height < node.blocks().oldest().number()) {
            return Optional.empty();
        }
        return Optional.of(read.orElseThrow(() -> new IllegalStateException("no block at the final height " + height)));
    }

    /** Closes all subscribers' connections and stops the thread. */
    @Override
    public void close() {
        List.copyOf(subscribers).forEach(each -> each.peer().close(GOING_AWAY, "the node is stopping"));
        thread.shutdownNow();
    }

    ModuleSchemas schemas() {
        return node.chain().schemas();
    }

    ChainId chain() {
        return node.genesis().chain();
    }
}
