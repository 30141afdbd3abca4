package io.quorate.node.rpc.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.JsonStyle;
import io.quorate.network.http.SocketPeer;
import io.quorate.network.transport.Clocks;
import io.quorate.node.rpc.FakeNode;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.rpc.access.Rights;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import java.lang.ref.WeakReference;
import java.time.InstantSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SubscriberTest {
    private final Feed feed = new Feed(
            new FakeNode(),
            RpcConfig.Subscriptions.DEFAULT,
            () -> 0,
            new Rate(Resource.SUBSCRIPTION_TIME.limit(), new Clocks(InstantSource.system(), () -> 0, () -> 0)));
    private final Subscriber subscriber = feed.connect(new IdlePeer(), ResourceScope.LOCAL, Rights.DEVELOPER, 1 << 20);

    private static final class IdlePeer implements SocketPeer {
        @Override
        public boolean send(byte[] text) {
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

    @AfterEach
    void close() {
        feed.close();
    }

    @Test
    void aSubscriptionBeginsWithTheAnswerToItsOwnMessage() {
        Subscriber.Message slow = message();
        Subscriber.Message quick = message();
        Subscription ofSlow = subscribe(slow);
        Subscription ofQuick = subscribe(quick);

        quick.answered();
        assertThat(subscriber.has(ofQuick)).isTrue();
        assertThat(subscriber.has(ofSlow)).isFalse();
        slow.answered();
        assertThat(subscriber.has(ofSlow)).isTrue();
    }

    /** Thousands of batches may wait, and each can begin and end 99 subscriptions. That took 230 MB. */
    @Test
    void queuedMessageDoesNotRetainAnEndedSubscription() {
        Subscriber.Message waiting = message();
        WeakReference<Subscription> ended = new WeakReference<>(subscribe(waiting));
        assertThat(subscriber.remove("1").isPresent()).isTrue();

        System.gc();

        assertThat(ended.get()).isNull();
        waiting.answered();
    }

    private Subscriber.Message message() {
        return subscriber.message(new Capacity(Limit.NONE).open(ResourceScope.LOCAL, 0), JsonStyle.FULL);
    }

    private Subscription subscribe(Subscriber.Message message) {
        return message.add(new Topic.Blocks(), 1, feed.reserve(subscriber).orElseThrow())
                .orElseThrow();
    }
}
