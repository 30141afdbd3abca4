package io.quorate.network.p2p.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.network.transport.Origin;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.MessageKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** network.md, Defence: incomplete messages use little memory, and only for a limited time. */
class PartialMessagesTest {
    private static final long LIMIT = 20L << 20;

    private static final int LONG = 4 << 20;

    private final AtomicLong nanos = new AtomicLong();
    /** Tasks queued for the event loop. */
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    private final PartialMessages partial =
            new PartialMessages(new Capacity(Resource.PARTIAL_MESSAGES.limit()), nanos::get);

    private int peers;

    @Test
    void unfinishedMessagesOfThePublicDisplaceOnlyEachOtherTheOldestFirst() {
        Reassembly validator = reassembly(false);
        fill(validator, LONG - Frame.CHUNK_BYTES);
        List<Reassembly> untrustedPeers = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            untrustedPeers.add(reassembly(true));
            fill(untrustedPeers.get(i), LONG - Frame.CHUNK_BYTES);
            assertThat(partial.bytes()).isLessThanOrEqualTo(LIMIT);
        }

        assertThat(finish(validator))
                .hasValueSatisfying(whole -> assertThat(whole).hasSize(LONG));
        assertThat(finish(untrustedPeers.get(19))).isPresent();
        assertThat(finish(untrustedPeers.get(0))).isEmpty();
        fill(untrustedPeers.get(0), LONG - Frame.CHUNK_BYTES);
        assertThat(finish(untrustedPeers.get(0)))
                .as("the next message of the same peer")
                .isPresent();
    }

    /** network.md, Memory: the room of 24 MiB holds six messages of this length. */
    @ParameterizedTest
    @CsvSource({"5, true", "6, false"})
    void aMessageIsSafeFromOtherMembersOnlyWhileItFitsIntoAnEqualShare(int others, boolean arrives) {
        Reassembly honest = reassembly(false);
        fill(honest, LONG - Frame.CHUNK_BYTES);
        for (int message = 0; message < 3 * others; message++) {
            partial.begin(ResourceScope.nodesOf("mallory " + message % others), dropped -> {})
                    .resized(LONG - 1);
        }
        runTasks();

        assertThat(finish(honest).isPresent()).isEqualTo(arrives);
    }

    @Test
    void anIncompleteMessageIsDroppedAfterTheTimeout() {
        Reassembly slow = reassembly(false);
        fill(slow, Frame.CHUNK_BYTES);
        nanos.addAndGet(PartialMessages.TIMEOUT.toNanos());
        partial.expire();
        assertThat(partial.bytes()).isPositive();

        nanos.addAndGet(1);
        partial.expire();
        runTasks();

        assertThat(partial.bytes()).isZero();
        fillFrom(slow, Frame.CHUNK_BYTES, LONG - Frame.CHUNK_BYTES);
        assertThat(finish(slow)).isEmpty();
    }

    @Test
    void aClosedConnectionReleasesItsMemory() {
        Reassembly gone = reassembly(true);
        fill(gone, 10 * Frame.CHUNK_BYTES);
        gone.close();
        assertThat(partial.bytes()).isZero();
    }

    private Reassembly reassembly(boolean untrusted) {
        ResourceScope scope =
                untrusted ? Origin.UNKNOWN.publicScope().connection("" + peers++) : ResourceScope.validatorOf("bob");
        return new Reassembly(MessageCodec.within(Limits.WIDEST), Priority.BULK, partial, () -> scope, tasks::add);
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private void fill(Reassembly reassembly, int upTo) {
        ByteBuf first = Unpooled.buffer().writeInt(LONG).writeByte(MessageKind.BLOCK_RESPONSE.firstByte());
        assertThat(reassembly.begin(first.writeZero(Frame.CHUNK_BYTES - 1))).isEmpty();
        fillFrom(reassembly, Frame.CHUNK_BYTES, upTo);
    }

    private void fillFrom(Reassembly reassembly, int from, int upTo) {
        for (int filled = from; filled < upTo; filled += Frame.CHUNK_BYTES) {
            assertThat(reassembly.more(Unpooled.buffer().writeZero(Frame.CHUNK_BYTES)))
                    .isEmpty();
            runTasks();
        }
    }

    private static Optional<byte[]> finish(Reassembly reassembly) {
        return reassembly.more(Unpooled.buffer().writeZero(Frame.CHUNK_BYTES));
    }
}
