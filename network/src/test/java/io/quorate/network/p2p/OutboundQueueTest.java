package io.quorate.network.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.quorate.network.p2p.OutboundQueue.Offer;
import io.quorate.network.p2p.connection.Frame;
import io.quorate.network.p2p.connection.FrameKind;
import io.quorate.network.p2p.connection.MessageCodec;
import io.quorate.network.p2p.connection.PartialMessages;
import io.quorate.network.p2p.connection.Priority;
import io.quorate.network.p2p.connection.Reassembly;
import io.quorate.network.transport.Origin;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.MessageKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OutboundQueueTest {
    private static final int LANE_BYTES = 200_000;

    private static final long PUBLIC_BYTES = 32 << 20;
    private static final ResourceScope VALIDATOR = ResourceScope.validatorOf("bob");
    private static final ResourceScope PUBLIC = Origin.UNKNOWN.publicScope();

    private final Capacity budget = new Capacity(Resource.SEND_QUEUE.limit());
    private final OutboundQueue queue = new OutboundQueue(
            new NetworkConfig.Limits(1, 1, 1, LANE_BYTES, LANE_BYTES, LANE_BYTES, 100, 1), budget, () -> VALIDATOR);

    @Test
    void aVoteWaitsForOneChunkAtMost() {
        queue.offer(MessageKind.BLOCK_RESPONSE, message(MessageKind.BLOCK_RESPONSE, 100_000));
        assertThat(next()).contains("BLOCK_RESPONSE BEGIN");
        queue.offer(MessageKind.PROPOSAL, message(MessageKind.PROPOSAL, 40_000));
        queue.offer(MessageKind.VOTE, message(MessageKind.VOTE, 200));
        assertThat(List.of(next(), next(), next(), next(), next()))
                .containsExactly(
                        Optional.of("VOTE MESSAGE"),
                        Optional.of("PROPOSAL BEGIN"),
                        Optional.of("PROPOSAL MORE"),
                        Optional.of("BLOCK_RESPONSE MORE"),
                        Optional.of("BLOCK_RESPONSE MORE"));
        next();
        assertThat(next()).isEmpty();
        assertThat(queue.isEmpty()).isTrue();
        assertThat(queue.bytes()).isZero();
    }

    @Test
    void votesOverTheByteLimitOverflow() {
        byte[] vote = message(MessageKind.VOTE, LANE_BYTES / 2);
        assertThat(queue.offer(MessageKind.VOTE, vote)).isEqualTo(Offer.QUEUED);
        assertThat(queue.offer(MessageKind.CERTIFICATE, vote)).isEqualTo(Offer.QUEUED);
        assertThat(queue.offer(MessageKind.VOTE, vote)).isEqualTo(Offer.OVERFLOW);
    }

    @Test
    void votesOverTheCountLimitOverflow() {
        byte[] vote = message(MessageKind.VOTE, 10);
        for (int i = 0; i < 100; i++) {
            assertThat(queue.offer(MessageKind.VOTE, vote)).isEqualTo(Offer.QUEUED);
        }
        assertThat(queue.offer(MessageKind.VOTE, vote)).isEqualTo(Offer.OVERFLOW);
        next();
        assertThat(queue.offer(MessageKind.VOTE, vote)).isEqualTo(Offer.QUEUED);
    }

    @Test
    void fullLanesDropNewBulkAndOldProposals() {
        for (MessageKind kind : List.of(MessageKind.BLOCK_RESPONSE, MessageKind.PROPOSAL)) {
            for (int number = 1; number <= 3; number++) {
                byte[] message = message(kind, 90_000);
                message[1] = (byte) number;
                queue.offer(kind, message);
            }
        }
        assertThat(queue.dropped()).isEqualTo(2);
        assertThat(queue.bytes()).isEqualTo(4 * 90_000);
        List<Integer> proposals = new ArrayList<>();
        List<Integer> bulk = new ArrayList<>();
        Optional<OutboundQueue.Outgoing> out = queue.next(UnpooledByteBufAllocator.DEFAULT);
        while (out.isPresent()) {
            ByteBuf frame = out.get().frame();
            if (frame.getByte(Integer.BYTES) == FrameKind.BEGIN.code()) {
                int number = frame.getByte(Frame.HEADER_BYTES + 1 + Integer.BYTES + 1);
                (out.get().kind() == MessageKind.PROPOSAL ? proposals : bulk).add(number);
            }
            frame.release();
            out = queue.next(UnpooledByteBufAllocator.DEFAULT);
        }
        assertThat(proposals).containsExactly(2, 3);
        assertThat(bulk).containsExactly(1, 2);
    }

    @Test
    void fewProposalsWaitForAnUntrustedPeer() {
        OutboundQueue untrusted = new OutboundQueue(NetworkConfig.Limits.defaults(), budget, () -> PUBLIC);
        for (int sent = 0; sent < 50; sent++) {
            assertThat(untrusted.offer(MessageKind.PROPOSAL, message(MessageKind.PROPOSAL, 500_000)))
                    .isEqualTo(Offer.QUEUED);
        }
        assertThat(untrusted.bytes()).isLessThanOrEqualTo(OutboundQueue.PUBLIC_LANE_BYTES);
    }

    @Test
    void publicPeersThatDoNotReadHoldABoundedAmountAndStarveNobody() {
        NetworkConfig.Limits usual = NetworkConfig.Limits.defaults();
        Capacity shared = new Capacity(Resource.SEND_QUEUE.limit());
        byte[] block = message(MessageKind.BLOCK_RESPONSE, 500_000);
        List<OutboundQueue> untrustedPeers = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            OutboundQueue untrusted = new OutboundQueue(usual, shared, () -> PUBLIC);
            untrustedPeers.add(untrusted);
            for (int sent = 0; sent < 50; sent++) {
                untrusted.offer(MessageKind.BLOCK_RESPONSE, block);
            }
            assertThat(untrusted.bytes()).isLessThanOrEqualTo(OutboundQueue.PUBLIC_LANE_BYTES);
        }
        assertThat(shared.used()).isPositive().isLessThanOrEqualTo(PUBLIC_BYTES);

        assertThat(untrustedPeers.stream().mapToLong(OutboundQueue::bytes).sum())
                .isLessThanOrEqualTo(PUBLIC_BYTES + 50L * block.length);

        OutboundQueue follower = new OutboundQueue(usual, shared, () -> PUBLIC);
        assertThat(follower.offer(MessageKind.BLOCK_RESPONSE, block)).isEqualTo(Offer.QUEUED);
        assertThat(follower.offer(MessageKind.BLOCK_RESPONSE, block)).isEqualTo(Offer.DROPPED);

        OutboundQueue validator = new OutboundQueue(usual, shared, () -> VALIDATOR);
        for (int sent = 0; sent < 20; sent++) {
            assertThat(validator.offer(MessageKind.BLOCK_RESPONSE, block)).isEqualTo(Offer.QUEUED);
        }

        untrustedPeers.forEach(OutboundQueue::close);
        untrustedPeers.forEach(untrusted -> untrusted.offer(MessageKind.BLOCK_RESPONSE, block));
        assertThat(shared.used()).isEqualTo(validator.bytes() - block.length);
    }

    @Test
    void allNodesOfAMemberShareOneBudgetAndLeaveItsValidatorItsProposals() {
        NetworkConfig.Limits usual = NetworkConfig.Limits.defaults();
        byte[] proposal = message(MessageKind.PROPOSAL, 500_000);
        for (int i = 0; i < 16; i++) {
            ResourceScope scope = ResourceScope.nodesOf("bob").connection("" + i);
            OutboundQueue node = new OutboundQueue(usual, budget, () -> scope);
            IntStream.range(0, 40).forEach(sent -> node.offer(MessageKind.PROPOSAL, proposal));
        }
        OutboundQueue validator = new OutboundQueue(usual, budget, () -> VALIDATOR);

        IntStream.range(0, 40).forEach(sent -> validator.offer(MessageKind.PROPOSAL, proposal));

        assertThat(budget.used()).isPositive().isLessThanOrEqualTo(16 << 20);
        assertThat(validator.dropped()).isZero();
    }

    @Test
    void aMemberCannotPinOneLargeMessageWithEachOfItsConnections() {
        long pinned = 0;
        for (int i = 0; i < 32; i++) {
            ResourceScope scope = ResourceScope.nodesOf("mallory").connection("" + i);
            OutboundQueue node = new OutboundQueue(NetworkConfig.Limits.defaults(), budget, () -> scope);
            node.offer(MessageKind.PROPOSAL, message(MessageKind.PROPOSAL, 2 << 20));
            node.offer(MessageKind.BLOCK_RESPONSE, message(MessageKind.BLOCK_RESPONSE, 2 << 20));
            pinned += node.bytes();
        }

        assertThat(pinned).isPositive().isLessThanOrEqualTo(16 << 20);
    }

    @Test
    void membersThatDoNotReadCannotKeepTheLargestBlockFromAnotherMember() {
        byte[] block = message(MessageKind.BLOCK_RESPONSE, Limits.MAX_BODY_BYTES);
        for (int member = 0; member < 10; member++) {
            OutboundQueue unread = queueOf(ResourceScope.nodesOf("mallory " + member));
            IntStream.range(0, 3).forEach(sent -> unread.offer(MessageKind.BLOCK_RESPONSE, block));
        }

        for (ResourceScope honest : List.of(VALIDATOR, ResourceScope.nodesOf("charlie"))) {
            OutboundQueue read = queueOf(honest);
            assertThat(read.offer(MessageKind.BLOCK_RESPONSE, block)).isEqualTo(Offer.QUEUED);
            assertThat(queueOf(honest.connection("another")).offer(MessageKind.BLOCK_RESPONSE, block))
                    .as("a member gets one block at a time")
                    .isEqualTo(Offer.DROPPED);
            read.moveTo((kind, bytes) -> {});
            assertThat(read.offer(MessageKind.BLOCK_RESPONSE, block)).isEqualTo(Offer.QUEUED);
        }
    }

    private OutboundQueue queueOf(ResourceScope scope) {
        return new OutboundQueue(NetworkConfig.Limits.defaults(), budget, () -> scope);
    }

    @Test
    void theVotesAndProposalsForAllUntrustedPeersShareOneBudget() {
        Capacity shared = new Capacity(Resource.SEND_QUEUE.limit());
        byte[] proposal = message(MessageKind.PROPOSAL, 500_000);
        byte[] certificate = message(MessageKind.CERTIFICATE, 10_000);
        List<OutboundQueue> untrustedPeers = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            OutboundQueue untrusted = new OutboundQueue(NetworkConfig.Limits.defaults(), shared, () -> PUBLIC);
            untrustedPeers.add(untrusted);
            for (int sent = 0; sent < 200; sent++) {
                untrusted.offer(MessageKind.PROPOSAL, proposal);
                untrusted.offer(MessageKind.CERTIFICATE, certificate);
            }
        }
        assertThat(untrustedPeers.stream().mapToLong(OutboundQueue::bytes).sum())
                .isLessThanOrEqualTo(PUBLIC_BYTES + 50 * 2 * OutboundQueue.FREE_BYTES);

        OutboundQueue follower = new OutboundQueue(NetworkConfig.Limits.defaults(), shared, () -> PUBLIC);
        assertThat(follower.offer(MessageKind.PROPOSAL, message(MessageKind.PROPOSAL, 1 << 20)))
                .isEqualTo(Offer.QUEUED);
        for (int sent = 0; sent < 50; sent++) {
            assertThat(follower.offer(MessageKind.CERTIFICATE, certificate)).isEqualTo(Offer.QUEUED);
        }

        untrustedPeers.forEach(OutboundQueue::close);
        untrustedPeers.forEach(untrusted -> untrusted.offer(MessageKind.PROPOSAL, proposal));
        assertThat(shared.used()).isZero();
    }

    @Test
    void sentAndMovedMessagesReleaseTheBudget() {
        queue.offer(MessageKind.BLOCK_RESPONSE, message(MessageKind.BLOCK_RESPONSE, 90_000));
        queue.offer(MessageKind.BLOCK_RESPONSE, message(MessageKind.BLOCK_RESPONSE, 90_000));
        for (int chunk = 0; chunk < 4; chunk++) {
            next();
        }
        assertThat(budget.used()).isEqualTo(90_000);

        queue.moveTo((kind, bytes) -> {});

        assertThat(budget.used()).isZero();
    }

    @Test
    void aMessageOverTheLimitIsAcceptedAlone() {
        byte[] huge = message(MessageKind.PROPOSAL, 2 * LANE_BYTES);
        assertThat(queue.offer(MessageKind.PROPOSAL, huge)).isEqualTo(Offer.QUEUED);
        assertThat(queue.offer(MessageKind.PROPOSAL, huge)).isEqualTo(Offer.QUEUED);
        assertThat(queue.dropped()).isEqualTo(1);
        assertThat(queue.bytes()).isEqualTo(2L * LANE_BYTES);
    }

    @Test
    void reassemblyRestoresChunkedMessages() {
        long seed = 7;
        Random random = new Random(seed);
        PartialMessages partial = new PartialMessages(new Capacity(Resource.PARTIAL_MESSAGES.limit()), () -> 0);
        Reassembly reassembly =
                new Reassembly(MessageCodec.within(Limits.WIDEST), Priority.BULK, partial, () -> PUBLIC, task -> {});
        for (int round = 0; round < 200; round++) {
            byte[] message = new byte[1 + random.nextInt(150_000)];
            random.nextBytes(message);
            message[0] = (byte) MessageKind.BLOCK_RESPONSE.firstByte();
            queue.offer(MessageKind.BLOCK_RESPONSE, message);
            Optional<byte[]> whole = Optional.empty();
            while (whole.isEmpty()) {
                ByteBuf frame = queue.next(UnpooledByteBufAllocator.DEFAULT)
                        .orElseThrow()
                        .frame();
                int length = frame.readInt();
                assertThat(frame.readableBytes()).isEqualTo(length);
                FrameKind kind = FrameKind.ofCode(frame.readByte());
                assertThat((int) frame.readByte()).isEqualTo(Priority.BULK.code());
                whole = kind == FrameKind.BEGIN ? reassembly.begin(frame) : reassembly.more(frame);
                frame.release();
            }
            assertThat(whole.get()).as("seed %d round %d", seed, round).isEqualTo(message);
        }
        assertThat(partial.bytes()).isZero();
    }

    private Optional<String> next() {
        return queue.next(UnpooledByteBufAllocator.DEFAULT).map(out -> {
            FrameKind kind = FrameKind.ofCode(out.frame().getByte(Integer.BYTES));
            out.frame().release();
            return out.kind() + " " + kind;
        });
    }

    private static byte[] message(MessageKind kind, int bytes) {
        byte[] message = new byte[bytes];
        Arrays.fill(message, (byte) 1);
        message[0] = (byte) kind.firstByte();
        return message;
    }
}
