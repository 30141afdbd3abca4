package io.quorate.protocol.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.Samples;
import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.gossip.RecordingNetwork;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.WorkClocks;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** network.md, Defence: only requested responses are processed, and neither a rate nor a late response is a fault. */
class ResponseFilterTest {
    private static final PeerId BOB = new PeerId("12D3bob");
    private static final PeerId CHARLIE = new PeerId("12D3charlie");
    private static final Message SMALL = new Message.VoteRequest(Round.of(1, 1));

    private final RecordingNetwork network = new RecordingNetwork();
    private final ResponseFilter filter = new ResponseFilter(
            network, new PeerLimits(new LimitTree(WorkClocks.of(() -> 0)), ResponseFilterTest::scope));

    private static ResourceScope scope(PeerId peer) {
        String member = peer.equals(BOB) || peer.equals(CHARLIE) ? peer.text() : "mallory";
        return ResourceScope.validatorOf(member).connection(peer.text());
    }

    private int accepted(PeerId peer, int messages, Message message) {
        int accepted = 0;
        for (int i = 0; i < messages; i++) {
            accepted += filter.admit(peer, message) ? 1 : 0;
        }
        return accepted;
    }

    private static Message.BlockResponse block(long height) {
        Samples samples = new Samples(height);
        return new Message.BlockResponse(
                samples.block(new Height(height), samples.blockId(), samples.transactions(3)), Optional.empty());
    }

    /** How many of the blocks of these heights are accepted, each once. */
    private int acceptedBlocks(PeerId peer, int from, int to) {
        int accepted = 0;
        for (int height = from; height <= to; height++) {
            accepted += accepted(peer, 1, block(height));
        }
        return accepted;
    }

    @Test
    void requestedBlocksAreAcceptedHoweverLateTheyCome() {
        filter.send(BOB, new Message.BlockRequest(block(70).block().id()));
        filter.send(BOB, new Message.RangeRequest(new Height(1), 64));
        // The same range is requested from a second peer; the first may still answer.
        filter.send(CHARLIE, new Message.RangeRequest(new Height(1), 64));

        assertThat(acceptedBlocks(CHARLIE, 1, 64)).isEqualTo(64);
        assertThat(acceptedBlocks(BOB, 1, 64)).isEqualTo(64);
        assertThat(accepted(BOB, 1, new Message.BlockResponse(block(70).block(), Optional.empty(), true)))
                .isEqualTo(1);
        assertThat(network.penalized).isEmpty();
        assertThat(network.sent).hasSize(3);

        assertThat(filter.admit(BOB, block(1))).isFalse();
        assertThat(network.penalized).isEmpty();
    }

    /** Otherwise a peer that claims to be ahead could keep the verifiers busy with made-up blocks. */
    @Test
    void blocksThatAnswerNoRecentRequestAreNotVerified() {
        filter.send(BOB, new Message.RangeRequest(new Height(1), 64));
        assertThat(acceptedBlocks(BOB, 65, 100)).isZero();
        assertThat(acceptedBlocks(BOB, 0, 0)).isZero();
        assertThat(accepted(BOB, 10, block(1))).isEqualTo(1);
        assertThat(network.penalized).as("they may answer an older request").isEmpty();
    }

    @Test
    void aPeerMaySendNoMoreBytesThanARangeHas() {
        Samples samples = new Samples(1);
        Message.BlockResponse[] large = new Message.BlockResponse[64];
        for (int height = 0; height < large.length; height++) {
            List<Transaction> transactions = samples.transactions(400);
            large[height] = new Message.BlockResponse(
                    samples.block(new Height(height), samples.blockId(), transactions), Optional.empty());
        }
        filter.send(BOB, new Message.RangeRequest(Height.ZERO, 64));
        long bytes = 0;
        for (Message.BlockResponse response : large) {
            int size = response.block().header().bodySize();
            assertThat(filter.admit(BOB, response)).isEqualTo(bytes < Message.RangeRequest.MAX_BYTES);
            bytes += size;
        }
        assertThat(bytes).isGreaterThan(2 * Message.RangeRequest.MAX_BYTES);
    }

    @Test
    void untrustedPeersThatComeAndGoDoNotMakeALateAnswerUnrequested() {
        filter.send(BOB, new Message.RangeRequest(new Height(1), 8));
        for (int i = 0; i < 2_000; i++) {
            filter.admit(new PeerId("peer" + i), SMALL);
        }

        assertThat(acceptedBlocks(BOB, 1, 8)).isEqualTo(8);
        assertThat(network.penalized).isEmpty();
    }

    @Test
    void eachSnapshotRequestAdmitsOneReply() {
        Message request = new Message.SnapshotMessage(
                SnapshotContent.encode(new SnapshotContent.Request(Height.ZERO, new byte[1], new byte[2])));
        Message reply = new Message.SnapshotMessage(SnapshotContent.encode(new SnapshotContent.None(Height.ZERO)));
        filter.send(BOB, request);

        assertThat(accepted(CHARLIE, 2, request)).isEqualTo(2);
        assertThat(accepted(BOB, 2, reply)).isEqualTo(1);
        assertThat(network.penalized).isEmpty();
    }

    @Test
    void aFloodOfUnrequestedBlocksIsDroppedAndIsNoFault() {
        assertThat(accepted(BOB, 100_000, block(1))).isZero();
        assertThat(accepted(BOB, 100_000, SMALL)).isEqualTo(100_000);
        assertThat(network.penalized).isEmpty();
    }

    @Test
    void aMemberThatKeepsChangingItsNodeKeyDisplacesOnlyTheRequestsToItself() {
        filter.send(BOB, new Message.RangeRequest(new Height(1), 8));
        for (int i = 0; i < 2_000; i++) {
            filter.send(new PeerId("peer" + i), new Message.RangeRequest(new Height(1), 8));
        }

        assertThat(acceptedBlocks(BOB, 1, 8)).isEqualTo(8);
        assertThat(acceptedBlocks(new PeerId("peer0"), 1, 8)).isZero();
        assertThat(acceptedBlocks(new PeerId("peer1999"), 1, 8)).isEqualTo(8);
    }

    /** The body of an answer by id is verified at once, so a block of a range must not pass as one. */
    @Test
    void aRangeRequestAdmitsNoAnswerById() {
        filter.send(BOB, new Message.RangeRequest(new Height(1), 64));

        assertThat(filter.admit(BOB, new Message.BlockResponse(block(1).block(), Optional.empty(), true)))
                .isFalse();
    }
}
