package io.quorate.protocol.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.Samples;
import io.quorate.protocol.consensus.BlockMemory;
import io.quorate.protocol.fetch.MissingBlock;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A peer's claimed height only decides what it is asked for, and a peer that makes no progress is replaced:
 * network.md, Catch-up.
 */
class CatchUpTest {
    private static final PeerId A = new PeerId("a");
    private static final PeerId B = new PeerId("b");
    private static final List<PublicKey> KEYS = IntStream.range(1, 5)
            .mapToObj(i -> PublicKey.of(new byte[] {(byte) i}))
            .toList();
    private static final ValidatorSet SET = ValidatorSet.of(
            KEYS.stream().map(key -> new Validator(key, new VotingPower(1))).toList());

    private static final BlockLimits LIMITS = new BlockLimits(1 << 20, 5_000);

    private final Peers peers = new Peers();
    private final PeerLimits limits =
            TestParties.limits(peer -> peers.validator(peer, SET).map(index -> "member " + index));
    private final RecordingNetwork network = new RecordingNetwork();
    private final Samples samples = new Samples(1);
    /** The chain that is final at the peers. This node has it up to {@code finalHere}. */
    private final List<Block> chain =
            new ArrayList<>(List.of(samples.block(Height.ZERO, samples.blockId(), List.of())));

    private long finalHere;
    private final CatchUp catchUp = catchUp(Optional.empty());

    private CatchUp catchUp(Optional<Height> haltHeight) {
        BlockStore store = (BlockStore) Proxy.newProxyInstance(
                BlockStore.class.getClassLoader(), new Class<?>[] {BlockStore.class}, (proxy, method, arguments) -> {
                    assertThat(method.getName()).isEqualTo("header");
                    long height = ((Height) arguments[0]).number();
                    return height > finalHere
                            ? Optional.empty()
                            : Optional.of(block(height).header());
                });
        return new CatchUp(peers, limits, network, store, haltHeight, BlockMemory.FULL.downloads());
    }

    @BeforeEach
    void twoPeersAreConnected() {
        peers.connected(A, Optional.empty());
        peers.connected(B, Optional.empty());
    }

    @Test
    void aNodeThatIsNotBehindRequestsNothing() {
        claims(A, 11);

        tick(10);

        assertThat(network.sent).isEmpty();
        assertThat(catchUp.target(new Height(10), SET)).isEmpty();
    }

    @Test
    void aNodeThatIsRebuildingABlockRequestsARangeOnlyIfItIsFarBehind() {
        claims(A, 18);
        catchUp.onTick(new Height(10), SET, LIMITS, true);
        assertThat(network.sent).isEmpty();

        claims(A, 19);
        catchUp.onTick(new Height(10), SET, LIMITS, true);
        assertThat(network.sent).hasSize(1);
    }

    @Test
    void onlyPeersThatAreAheadAreAsked() {
        claims(B, 100);

        tick(10);

        assertThat(network.sent)
                .containsExactly(new RecordingNetwork.Sent(B, new Message.RangeRequest(new Height(11), 64)));
    }

    @Test
    void thePartiesThatWereAskedForTheNextBlockAreReportedUntilItArrives() {
        PeerId member = new PeerId("c");
        peers.connected(member, Optional.of(KEYS.get(0)));
        claims(A, 100);
        claims(member, 100);

        IntStream.range(0, 6).forEach(any -> tick(10));
        assertThat(catchUp.missingBlock())
                .contains(new MissingBlock(Optional.empty(), List.of("member 0", "the public")));

        tick(11);
        assertThat(catchUp.missingBlock().orElseThrow().asked()).hasSize(1);
        tick(100);
        assertThat(catchUp.missingBlock()).isEmpty();
    }

    @Test
    void fewBlocksAreRequestedIfTheirCertificatesAreLong() {
        ValidatorSet set = ValidatorSet.of(IntStream.range(0, 100)
                .mapToObj(i ->
                        new Validator(PublicKey.of(Arrays.copyOf(new byte[] {(byte) i}, 1_952)), new VotingPower(1)))
                .toList());
        claims(A, 100);
        catchUp.onTick(Height.ZERO, set, LIMITS, false);
        IntStream.rangeClosed(1, 3).forEach(height -> deliver(height, 0));

        assertThat(network.messages())
                .containsExactlyElementsOf(IntStream.of(1, 4, 7, 10, 13)
                        .mapToObj(from -> new Message.RangeRequest(new Height(from), 3))
                        .toList());
    }

    /** Claims cost nothing, so only blocks that turned out final support them. */
    @Test
    void anUntrustedPeersHeightIsNoTargetUntilItsBlocksBecomeFinal() {
        claims(A, 1_000);
        tick(0);
        assertThat(catchUp.target(Height.ZERO, SET)).isEmpty();

        deliver(1, 0);
        assertThat(catchUp.target(Height.ZERO, SET)).isEmpty();
        assertThat(verified(catchUp, block(1).id()::equals)).isPresent();

        assertThat(catchUp.target(new Height(1), SET)).contains(new Height(64));
        assertThat(catchUp.credibleTarget(new Height(1), SET)).isEmpty();
        for (int i = 0; i < 10; i++) {
            tick(1);
        }
        assertThat(catchUp.target(new Height(1), SET)).isEmpty();
    }

    @Test
    void aServedBlockWaitsUntilItIsKnownToBeFinal() {
        claims(A, 1_000);
        tick(0);
        deliver(1, 0);
        deliver(2, 0);

        assertThat(verified(catchUp, samples.blockId()::equals)).isEmpty();
        assertThat(verified(catchUp, block(2).id()::equals)).contains(block(2));
        assertThat(verified(catchUp, block(2).id()::equals)).isEmpty();
    }

    @Test
    void peersThatServeUnlinkedBlocksArePenalized() {
        claims(A, 1_000);
        tick(0);
        Block unlinked = samples.block(new Height(1), samples.blockId(), List.of());
        deliver(unlinked, 0);
        assertThat(network.penalized).containsExactly(A);
        assertThat(catchUp.expects(A, block(1))).isFalse();

        claims(B, 1_000);
        for (int i = 0; i < 10 && !catchUp.expects(B, block(1)); i++) {
            tick(0);
        }
        deliver(3, 0);
        Block other = samples.block(new Height(2), block(1).id(), List.of());
        deliver(other, 0);
        assertThat(network.penalized).containsExactly(A, B);
    }

    /** The blocks are linked to the head, but belong to another chain. That only shows once other blocks are final. */
    @Test
    void peersThatServedMadeUpBlocksArePenalizedOnceOthersAreFinal() {
        claims(A, 1_000);
        claims(B, 1_000);
        tick(0);
        Block junk = block(0);
        for (long height = 1; height <= 5; height++) {
            junk = samples.block(new Height(height), junk.id(), List.of());
            deliver(junk, 0);
        }
        assertThat(network.penalized).isEmpty();
        stall();

        tick(4);
        assertThat(network.penalized).isEmpty();
        tick(5);
        assertThat(network.penalized).containsExactly(A);
    }

    @Test
    void aPeerThatTakesBackItsHeightIsStillPenalizedForItsMadeUpBlocks() {
        claims(A, 1_000);
        tick(0);
        deliver(samples.block(new Height(1), block(0).id(), List.of()), 0);
        claims(A, 0);
        tick(0);

        tick(1);

        assertThat(network.penalized).containsExactly(A);
    }

    @Test
    void peersThatServedTheFinalBlocksAreNotPenalized() {
        claims(A, 1_000);
        claims(B, 1_000);
        tick(0);
        for (long height = 1; height <= 5; height++) {
            deliver(height, 0);
        }
        stall();
        for (long height = 1; height <= 5; height++) {
            deliver(height, 0);
        }

        tick(3);
        tick(10);

        assertThat(network.penalized).isEmpty();
    }

    @Test
    void nothingIsRequestedAboveTheHaltHeight() {
        CatchUp halting = catchUp(Optional.of(new Height(10)));
        claims(A, 100);

        halting.onTick(new Height(10), SET, LIMITS, false);

        assertThat(network.sent).isEmpty();
    }

    /** Untrusted peers are free to create, and each new one that claims a greater height gets its turn. */
    @Test
    void aValidatorIsAskedSoonDespiteManyUntrustedPeersThatClaimToBeAhead() {
        for (int i = 0; i < 100; i++) {
            PeerId untrusted = new PeerId("untrusted " + i);
            peers.connected(untrusted, Optional.empty());
            claims(untrusted, Long.MAX_VALUE);
        }
        PeerId validator = new PeerId("validator");
        peers.connected(validator, Optional.of(KEYS.get(1)));
        claims(validator, 1_000);

        tick(0);
        stall();

        assertThat(network.sent).extracting(RecordingNetwork.Sent::to).contains(validator);
    }

    private void tick(long head) {
        finalHere = head;
        catchUp.onTick(new Height(head), SET, LIMITS, false);
    }

    private void deliver(long height, long head) {
        deliver(block(height), head);
    }

    private void deliver(Block block, long head) {
        catchUp.keep(block, block(head));
        catchUp.onDelivered(block, new Height(head), false);
    }

    /**
     * Of four validators one may be Byzantine, and so may any untrusted peer. Otherwise one of them could make the node
     * report that it is behind.
     */
    @Test
    void aHeightIsATargetOnlyIfAnHonestValidatorMustHaveReportedIt() {
        for (int i = 1; i < KEYS.size(); i++) {
            peers.connected(new PeerId("validator " + i), Optional.of(KEYS.get(i)));
            claims(new PeerId("validator " + i), 10);
        }
        claims(A, Long.MAX_VALUE);
        claims(new PeerId("validator 1"), Long.MAX_VALUE);

        tick(10);

        assertThat(catchUp.target(new Height(10), SET)).isEmpty();

        claims(new PeerId("validator 2"), 30);
        assertThat(catchUp.target(new Height(10), SET)).contains(new Height(30));
        assertThat(catchUp.credibleTarget(new Height(10), SET)).contains(new Height(30));
    }

    @Test
    void aPeerIsAskedForSeveralRangesOnceItHasServedOne() {
        claims(A, 1_000);
        tick(0);

        for (long height = 1; height <= 128; height++) {
            assertThat(catchUp.expects(A, block(height))).isTrue();
            deliver(height, height);
        }

        assertThat(network.messages())
                .containsExactlyElementsOf(IntStream.range(0, 6)
                        .mapToObj(range -> new Message.RangeRequest(new Height(1 + 64L * range), 64))
                        .toList());
    }

    @Test
    void theRestOfARangeThatEndsEarlyIsRequestedAgain() {
        claims(A, 1_000);
        tick(0);
        for (long height = 1; height <= 64; height++) {
            deliver(height, height);
        }
        network.sent.clear();
        Transaction longest = Samples.unsigned(PublicKey.of(new byte[32]), 0, 64_000);

        deliver(samples.block(new Height(65), block(64).id(), Collections.nCopies(9, longest)), 64);

        assertThat(network.messages()).containsExactly(new Message.RangeRequest(new Height(66), 63));
    }

    @Test
    void eachHeightIsExpectedOnceAndOnlyFromThePeerThatWasAsked() {
        claims(A, 1_000);
        tick(0);
        assertThat(catchUp.expects(B, block(1))).isFalse();
        assertThat(catchUp.expects(A, block(65))).isFalse();
        assertThat(catchUp.expects(A, block(0))).isFalse();

        deliver(1, 0);

        assertThat(catchUp.expects(A, block(1))).isFalse();
        assertThat(catchUp.expects(A, block(2))).isTrue();
    }

    @Test
    void aPeerWhoseBlocksDoNotBecomeFinalIsReplaced() {
        claims(A, 1_000);
        claims(B, 1_000);
        tick(0);
        PeerId first = network.sent.get(0).to();
        network.sent.clear();

        for (long height = 1; height <= 10; height++) {
            deliver(height, 0);
            tick(0);
        }

        assertThat(network.sent).isNotEmpty();
        assertThat(network.sent.get(0).to()).isNotEqualTo(first);
    }

    @Test
    void aSlowPeerIsReplaced() {
        claims(A, 1_000);
        claims(B, 1_000);
        tick(0);

        for (long height = 1; height <= 6; height++) {
            deliver(height, height);
            tick(height);
        }

        assertThat(network.sent.stream().map(RecordingNetwork.Sent::to)).containsExactly(A, B);
    }

    @Test
    void aPeerThatServesSteadilyIsKept() {
        claims(A, 100_000);
        claims(B, 100_000);
        tick(0);

        for (long height = 1; height <= 1_000; height++) {
            deliver(height, height);
            if (height % 16 == 0) {
                tick(height);
            }
        }

        assertThat(network.sent).extracting(RecordingNetwork.Sent::to).containsOnly(A);
    }

    /**
     * Soak seed 604035: peers that joined the list before and after the asked one gave the Byzantine validator every
     * turn.
     */
    @Test
    void noPeerIsAskedAgainBeforeAllOthersWereThoughNewOnesConnect() {
        PeerId c = new PeerId("c");
        peers.connected(c, Optional.empty());
        claims(B, 1_000);
        claims(c, 1_000);
        tick(0);
        stall();
        claims(A, 1_000);
        stall();
        stall();

        assertThat(network.sent.stream().map(RecordingNetwork.Sent::to)).containsExactly(B, c, A, B);
    }

    @Test
    void aValidatorThatChangesItsNodeKeyAfterEachRequestGetsEverySecondTurn() {
        PeerId honest = new PeerId("z");
        peers.connected(honest, Optional.of(KEYS.get(1)));
        claims(honest, 1_000);
        for (int key = 0; key < 10; key++) {
            PeerId attacker = new PeerId("key " + key);
            peers.connected(attacker, Optional.of(KEYS.get(0)));
            claims(attacker, 1_000);
            stall();
            peers.disconnected(attacker);
        }

        assertThat(network.sent).filteredOn(sent -> sent.to().equals(honest)).hasSize(5);
    }

    private void stall() {
        int asked = network.sent.size();
        while (network.sent.size() == asked) {
            tick(0);
        }
    }

    @Test
    void aClaimedHeightNearTheMaximumDoesNotOverflow() {
        claims(A, Long.MAX_VALUE);

        tick(0);

        assertThat(catchUp.expects(A, block(Long.MAX_VALUE))).isFalse();
        assertThat(catchUp.expects(A, block(64))).isTrue();
    }

    /** The slowest pace that is in time may be slower than the chain. */
    @Test
    void anUntrustedPeerThatServesTrueBlocksSlowlyLosesItsTurn() {
        claims(A, 10_000);
        tick(0);
        peers.connected(B, Optional.of(KEYS.get(0)));
        claims(B, 10_000);

        for (long head = 0; head < 200; head += 10) {
            for (long height = head + 1; height <= head + 10; height++) {
                if (catchUp.expects(A, block(height))) {
                    catchUp.onDelivered(block(height), new Height(head), true);
                }
            }
            tick(head + 10);
        }

        assertThat(network.sent).anyMatch(sent -> sent.equals(new RecordingNetwork.Sent(B, sent.message())));
    }

    @Test
    void noBlocksAreExpectedAfterCatchingUp() {
        claims(A, 20);
        tick(0);

        tick(20);

        assertThat(catchUp.expects(A, block(21))).isFalse();
    }

    @Test
    void requestsStopWhenTheHeadDoesNotFollow() {
        claims(A, 100_000);
        tick(0);

        for (long height = 1; height <= 10_000; height++) {
            if (catchUp.expects(A, block(height))) {
                deliver(height, 0);
            }
        }

        assertThat(network.sent).hasSizeLessThanOrEqualTo(5);
    }

    @Test
    void blocksThatExceedTheMemoryForDownloadsAreDropped() {
        CatchUp small = new CatchUp(peers, limits, network, new MemoryBlockStore(), Optional.empty(), 100_000);
        PeerId ahead = new PeerId("ahead");
        ValidatorSet set = ValidatorSet.of(List.of(new Validator(PublicKey.of(new byte[32]), new VotingPower(1))));
        peers.connected(ahead, Optional.empty());
        peers.record(ahead, new Status(Round.of(1, 201), new Height(200), Round.of(1, 200), Signers.none(1)));
        small.onTick(Height.ZERO, set, LIMITS, false);
        for (long height = 1; height <= 200; height++) {
            small.keep(block(height), block(0));
        }

        assertThat(verified(small, block(1).id()::equals)).isPresent();
        assertThat(verified(small, block(200).id()::equals)).isEmpty();
    }

    private void claims(PeerId peer, long height) {
        peers.record(peer, new Status(Round.of(1, 1), new Height(height), Round.GENESIS, Signers.none(1)));
    }

    private Block block(long height) {
        if (height > 100_000) {
            return samples.block(new Height(height), samples.blockId(), List.of());
        }
        while (chain.size() <= height) {
            Block last = chain.get(chain.size() - 1);
            chain.add(samples.block(last.height().next(), last.id(), List.of()));
        }
        return chain.get((int) height);
    }

    private static Optional<Block> verified(CatchUp from, Predicate<BlockId> wanted) {
        List<Block> blocks = new ArrayList<>();
        from.verifyWanted(wanted, (peer, message) -> blocks.add(((Message.BlockResponse) message).block()));
        return blocks.stream().findFirst();
    }
}
