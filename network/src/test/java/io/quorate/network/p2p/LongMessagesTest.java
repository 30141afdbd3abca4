package io.quorate.network.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.p2p.connection.MessageCodec;
import io.quorate.network.transport.Clocks;
import io.quorate.protocol.codec.WireCodec;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
import io.quorate.protocol.types.Round;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** network.md, Scheduling. The first long message that is decoded takes until the test lets it end. */
class LongMessagesTest {
    private static final Message LONG = new Message.VoteRequest(Round.of(1, 1));
    private static final Message SHORT = new Message.VoteRequest(Round.of(1, 2));

    private final CompletableFuture<Boolean> begun = new CompletableFuture<>();
    private final CompletableFuture<Boolean> mayEnd = new CompletableFuture<Boolean>().orTimeout(2, TimeUnit.MINUTES);

    private final MessageCodec codec = new MessageCodec() {
        @Override
        public byte[] encode(Message message) {
            byte[] bytes = WireCodec.encode(message);
            return message.equals(LONG) ? Arrays.copyOf(bytes, DecoderPool.MAX_INLINE_BYTES + 1) : bytes;
        }

        @Override
        public Message decode(byte[] bytes) {
            if (bytes.length <= DecoderPool.MAX_INLINE_BYTES) {
                return SHORT;
            }
            if (begun.complete(true) && !mayEnd.join()) {
                throw new IllegalArgumentException("malformed");
            }
            return LONG;
        }

        @Override
        public int maxBytes(MessageKind kind) {
            return Integer.MAX_VALUE;
        }
    };

    @Test
    void aMemberWithManyConnectionsOccupiesOneThread() throws Exception {
        try (DecoderPool pool = new DecoderPool(codec, new LimitTree(Clocks.system()), 2)) {
            byte[] bytes = codec.encode(LONG);
            var first = pool.decode(ResourceScope.validatorOf("mallory").connection("1"), bytes);
            begun.get(1, TimeUnit.MINUTES);
            var second = pool.decode(ResourceScope.nodesOf("mallory").connection("2"), bytes);

            for (int i = 0; i < 10; i++) {
                assertThat(pool.decode(ResourceScope.validatorOf("bob").connection("3"), bytes)
                                .get(1, TimeUnit.MINUTES))
                        .contains(LONG);
            }
            assertThat(second).isNotDone();

            mayEnd.complete(true);
            assertThat(first.get(1, TimeUnit.MINUTES)).contains(LONG);
            assertThat(second.get(1, TimeUnit.MINUTES)).contains(LONG);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLongMessageHoldsUpOnlyItsOwnConnection(boolean wellFormed) throws Exception {
        try (TestPeer node = TestPeer.start(1, codec, Function.identity());
                TestPeer slow = TestPeer.start(2, codec, config -> config.withBootnodes(List.of(node.address())));
                TestPeer other = TestPeer.start(3, codec, config -> config.withBootnodes(List.of(node.address())))) {
            slow.awaitConnected(node);
            other.awaitConnected(node);
            slow.network().send(node.id(), LONG);
            slow.network().send(node.id(), SHORT);
            begun.get(1, TimeUnit.MINUTES);

            other.network().send(node.id(), SHORT);
            node.await(
                    TestPeer.Event.Received.class, received -> received.peer().equals(other.id()));
            mayEnd.complete(wellFormed);

            if (wellFormed) {
                node.await(TestPeer.Event.Received.class, new TestPeer.Event.Received(slow.id(), SHORT)::equals);
                assertThat(node.events())
                        .containsSubsequence(
                                new TestPeer.Event.Received(slow.id(), LONG),
                                new TestPeer.Event.Received(slow.id(), SHORT));
            } else {
                node.await(
                        TestPeer.Event.Disconnected.class, ended -> ended.peer().equals(slow.id()));
            }
        }
    }
}
