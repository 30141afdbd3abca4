package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.JsonStyle;
import io.quorate.network.http.SocketPeer;
import io.quorate.network.transport.Clocks;
import io.quorate.network.transport.Origin;
import io.quorate.node.metrics.RpcMetrics;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.feed.Feed;
import io.quorate.node.rpc.feed.Subscriber;
import io.quorate.node.rpc.feed.SubscriptionMethods;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FeedTest {
    private static final int BLOCKS = 1_000;
    private static final int BLOCKS_PER_TURN = 64;

    /** A budget whose clock never counts any work. */
    private static final Rate UNLIMITED =
            new Rate(Resource.SUBSCRIPTION_TIME.limit(), new Clocks(InstantSource.system(), System::nanoTime, () -> 0));

    /** Accepts every notification, but blocks until the test lets the first event through. Ignores progress. */
    private static final class Peer implements SocketPeer {
        private final CountDownLatch started = new CountDownLatch(1);
        private final CountDownLatch unblocked = new CountDownLatch(1);
        private final AtomicInteger accepted = new AtomicInteger();
        private final Runnable onEach;

        Peer(Runnable onEach) {
            this.onEach = onEach;
        }

        @Override
        public boolean send(byte[] text) {
            if (new String(text, StandardCharsets.UTF_8).contains("\"method\":\"progress\"")) {
                return true;
            }
            started.countDown();
            try {
                assertThat(unblocked.await(1, TimeUnit.MINUTES)).isTrue();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            accepted.incrementAndGet();
            onEach.run();
            return true;
        }

        @Override
        public long queued() {
            return 0;
        }

        @Override
        public void done(int bytes) {}

        @Override
        public void close(int status, String reason) {}
    }

    private static FakeNode node(int blocks) {
        FakeNode node = new FakeNode();
        for (int i = 0; i < blocks; i++) {
            node.seal(List.of(), List.of());
        }
        return node;
    }

    private static void subscribe(JsonRpc rpc, Subscriber subscriber, long from) {
        subscribe(rpc, subscriber, "blocks", from);
    }

    private static void subscribe(JsonRpc rpc, Subscriber subscriber, String topic, long from) {
        Subscriber.Message message =
                subscriber.message(new Capacity(Limit.NONE).open(ResourceScope.LOCAL, 0), JsonStyle.FULL);
        String call =
                "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"subscribe\",\"params\":[\"" + topic + "\"," + from + "]}";
        byte[] answer = rpc.answer(call.getBytes(StandardCharsets.UTF_8), message)
                .join()
                .orElseThrow();
        assertThat(new String(answer, StandardCharsets.UTF_8)).contains("\"result\"");
        message.answered();
    }

    @Test
    void aSubscriberThatCatchesUpDoesNotDelayOthers() throws InterruptedException {
        try (Feed feed = new Feed(node(BLOCKS), RpcConfig.Subscriptions.DEFAULT, System::nanoTime, UNLIMITED)) {
            JsonRpc rpc = new JsonRpc(
                    RpcMetrics.NONE,
                    RpcFunctions.of(new SubscriptionMethods(feed, List.of(), List.of()))
                            .toList(),
                    new Permissions(name -> name, InstantSource.system()),
                    1,
                    MethodsFixture.AT_ONCE);
            Peer lags = new Peer(() -> {});
            AtomicInteger before = new AtomicInteger();
            CountDownLatch notified = new CountDownLatch(1);
            Peer lives = new Peer(() -> {
                before.set(lags.accepted.get());
                notified.countDown();
            });
            Subscriber behind = feed.connect(lags, ResourceScope.LOCAL, Rights.DEVELOPER, 1 << 20);
            Subscriber live = feed.connect(lives, ResourceScope.LOCAL, Rights.DEVELOPER, 1 << 20);
            lives.unblocked.countDown();

            // The feed's thread is blocked in its first turn with one subscription. The others are added meanwhile.
            subscribe(rpc, behind, 1);
            assertThat(lags.started.await(1, TimeUnit.MINUTES)).isTrue();
            for (int i = 1; i < RpcConfig.Subscriptions.DEFAULT.perConnection(); i++) {
                subscribe(rpc, behind, 1);
            }
            subscribe(rpc, live, BLOCKS);
            lags.unblocked.countDown();

            assertThat(notified.await(1, TimeUnit.MINUTES)).isTrue();
            // The rest of that turn and at most one more, however many subscriptions there are.
            assertThat(before.get()).isLessThanOrEqualTo(2 * BLOCKS_PER_TURN);
        }
    }

    @Test
    void everySubscriptionGetsAllBlocks() throws InterruptedException {
        int subscriptions = 5;
        int blocks = 2 * BLOCKS_PER_TURN;
        CountDownLatch all = new CountDownLatch(subscriptions * blocks);
        try (Feed feed = new Feed(node(blocks), RpcConfig.Subscriptions.DEFAULT, System::nanoTime, UNLIMITED)) {
            JsonRpc rpc = new JsonRpc(
                    RpcMetrics.NONE,
                    RpcFunctions.of(new SubscriptionMethods(feed, List.of(), List.of()))
                            .toList(),
                    new Permissions(name -> name, InstantSource.system()),
                    1,
                    MethodsFixture.AT_ONCE);
            Peer peer = new Peer(all::countDown);
            peer.unblocked.countDown();
            Subscriber subscriber = feed.connect(peer, ResourceScope.LOCAL, Rights.DEVELOPER, 1 << 20);

            for (int i = 0; i < subscriptions; i++) {
                subscribe(rpc, subscriber, 1);
            }

            assertThat(all.await(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    /** node-limits.md, HTTP: even a filter that matches nothing makes the node read the whole chain. */
    @Test
    void aSubscriberOverItsBudgetGetsOnlyNewBlocks() throws InterruptedException {
        AtomicLong nanos = new AtomicLong();
        AtomicLong cpuNanos = new AtomicLong();
        Rate budget = new Rate(
                Resource.SUBSCRIPTION_TIME.limit(), new Clocks(InstantSource.system(), nanos::get, cpuNanos::get));
        FakeNode node = node(BLOCKS);
        AtomicInteger reads = new AtomicInteger();
        CountDownLatch aTurn = new CountDownLatch(BLOCKS_PER_TURN);
        CountDownLatch more = new CountDownLatch(2 * BLOCKS_PER_TURN);
        node.onRead(() -> {
            cpuNanos.addAndGet(Duration.ofMillis(20).toNanos());
            reads.incrementAndGet();
            aTurn.countDown();
            more.countDown();
        });
        try (Feed feed = new Feed(node, RpcConfig.Subscriptions.DEFAULT, nanos::get, budget)) {
            JsonRpc rpc = new JsonRpc(
                    RpcMetrics.NONE,
                    RpcFunctions.of(new SubscriptionMethods(feed, List.of(), List.of()))
                            .toList(),
                    new Permissions(name -> name, InstantSource.system()),
                    1,
                    MethodsFixture.AT_ONCE);
            CountDownLatch notified = new CountDownLatch(1);
            Peer peer = new Peer(notified::countDown);
            peer.unblocked.countDown();
            Subscriber subscriber = feed.connect(peer, ResourceScope.LOCAL, Rights.DEVELOPER, 1 << 20);

            subscribe(rpc, subscriber, "evidence", 1);
            assertThat(aTurn.await(1, TimeUnit.MINUTES)).isTrue();
            subscribe(rpc, subscriber, "blocks", BLOCKS);
            assertThat(notified.await(1, TimeUnit.MINUTES)).isTrue();
            assertThat(reads.get()).isEqualTo(BLOCKS_PER_TURN + 1);

            nanos.addAndGet(Duration.ofSeconds(30).toNanos());
            assertThat(more.await(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    @Test
    void subscriberFarOverItsBudgetWaitsEvenForTheNewestBlock() throws InterruptedException {
        AtomicLong nanos = new AtomicLong();
        Rate budget =
                new Rate(Resource.SUBSCRIPTION_TIME.limit(), new Clocks(InstantSource.system(), nanos::get, () -> 0));
        ResourceScope eve = Origin.named("eve").publicScope();
        budget.charge(eve, Duration.ofSeconds(2).toNanos());
        try (Feed feed = new Feed(node(1), RpcConfig.Subscriptions.DEFAULT, nanos::get, budget)) {
            JsonRpc rpc = new JsonRpc(
                    RpcMetrics.NONE,
                    RpcFunctions.of(new SubscriptionMethods(feed, List.of(), List.of()))
                            .toList(),
                    new Permissions(name -> name, InstantSource.system()),
                    1,
                    MethodsFixture.AT_ONCE);
            Peer indebted = new Peer(() -> {});
            indebted.unblocked.countDown();
            subscribe(rpc, feed.connect(indebted, eve, Rights.DEVELOPER, 1 << 20), 1);
            for (int turn = 0; turn < 3; turn++) {
                Peer other = new Peer(() -> {});
                other.unblocked.countDown();
                subscribe(rpc, feed.connect(other, ResourceScope.LOCAL, Rights.DEVELOPER, 1 << 20), 1);
                assertThat(other.started.await(1, TimeUnit.MINUTES)).isTrue();
            }
            assertThat(indebted.accepted).hasValue(0);

            nanos.addAndGet(Duration.ofSeconds(10).toNanos());
            assertThat(indebted.started.await(1, TimeUnit.MINUTES)).isTrue();
        }
    }
}
