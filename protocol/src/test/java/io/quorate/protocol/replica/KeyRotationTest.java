package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.codec.SnapshotContent.Query;
import io.quorate.protocol.codec.SnapshotContent.Reply;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.Head;
import io.quorate.protocol.port.SnapshotLayout;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.receipt.ReceiptBuilder;
import io.quorate.protocol.receipt.ReceiptVerifier;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.sync.SnapshotServer;
import io.quorate.protocol.sync.SnapshotVerifier;
import io.quorate.protocol.sync.SyncConfig;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Message.SnapshotMessage;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * consensus.md, Epoch proofs. Validator 0 has a new key in every epoch, and is the first to send each finalization,
 * which it has made of its own vote and those of validators 1 and 2. The node under test follows the chain.
 */
class KeyRotationTest {
    private static final int EPOCHS = 40;
    private static final int LEFT_OUT = 3;
    private static final long EPOCH_MILLIS = 20_000;

    private final TestChain chain = new TestChain(Duration.ofMillis(EPOCH_MILLIS), 1, 1, 1, 1);
    private final HashScheme scheme = new HashScheme();
    private final Solo node = new Solo(chain, 4, 400, scheme);
    private final MemoryBlockStore store = node.store;
    private final Map<Epoch, ValidatorSet> sets = new TreeMap<>();
    private boolean rotates = true;
    private long view;

    KeyRotationTest() {
        node.hasKey = false;
        node.application = new LogApplication(sets);
        node.start();
    }

    @Test
    void receiptsAndOffersStayShortIfLateVotesComeOnlyForBlocksInsideAnEpoch() {
        for (int epoch = 1; epoch <= EPOCHS; epoch++) {
            voteLate(finalizeBlock(false));
            tick();
            finalizeBlock(true);
        }
        finalizeBlock(false);

        assertAllReceiptsAreShort();
        List<Step> path = offer(Height.ZERO, new Epoch(1), Height.ZERO)
                .offer()
                .orElseThrow()
                .path();
        assertThat(path).hasSizeLessThanOrEqualTo(3);
        assertThat(verifier().verify(path)).isEmpty();
    }

    @Test
    void votesThatComeAfterTheirEpochHasEndedCount() {
        runEpochs(EPOCHS, this::voteLate);

        assertAllReceiptsAreShort();
    }

    @Test
    void aNodeThatGetsNoVotesTakesTheProofsOfItsPeers() {
        for (int epoch = 1; epoch <= EPOCHS; epoch++) {
            node.from(1, new Message.CertificateMessage(certificate(finalizeBlock(false), 1, 2, LEFT_OUT)));
            tick();
            finalizeBlock(true);
        }

        assertAllReceiptsAreShort();
    }

    @Test
    void aLateVoteCountsAndIsPassedOnIfItComesThroughAnotherNode() {
        for (int epoch = 1; epoch <= EPOCHS; epoch++) {
            node.from(1, new Message.VoteMessage(vote(finalizeBlock(false), LEFT_OUT)));
            tick();
            finalizeBlock(true);
        }

        assertAllReceiptsAreShort();
        assertThat(node.sent(Message.VoteMessage.class)).hasSizeGreaterThanOrEqualTo(EPOCHS - 1);
    }

    @Test
    void theProofsOfSomeEpochsAreEnoughAndOutliveTheirBlocks() {
        for (int epoch = 1; epoch <= EPOCHS; epoch++) {
            VoteSubject inside = finalizeBlock(false);
            if (epoch % 3 == 0) {
                voteLate(inside);
            }
            finalizeBlock(true);
        }
        tick();
        store.prune(store.height());

        assertThat(receipt(store.height())).hasSizeLessThanOrEqualTo(3);
    }

    /** As on a node that has fetched the old blocks from validator 0. */
    @Test
    void oneRecentProofSkipsAllEpochsWithoutOne() {
        runEpochs(EPOCHS, subject -> {});
        runEpochs(1, this::voteLate);
        runEpochs(2, subject -> {});

        assertThat(receipt(store.height())).hasSize(3);
    }

    @Test
    void oneLateVoteIsVerifiedInAnEpochAndItsProofIsSentOnce() {
        runEpochs(5, this::voteLate);
        tick();
        node.sent.clear();

        assertThat(checksOfLateVotes(10)).isEqualTo(1);
        assertThat(node.broadcast(Message.CertificateMessage.class))
                .singleElement()
                .satisfies(sent -> assertThat(sent.certificate().signatures()).hasSize(4));
    }

    @Test
    void nothingIsVerifiedOrSentWhileKeysAndPowersStayTheSame() {
        rotates = false;
        runEpochs(5, this::voteLate);

        assertThat(checksOfLateVotes(10)).isZero();
        assertThat(node.broadcast(Message.CertificateMessage.class)).isEmpty();
    }

    @Test
    void aForgedLateVoteIsCheckedOnceAndEntersNoProof() {
        runEpochs(5, subject -> {});
        // The late votes of an epoch's first view are verified at once, and so is the first vote after a long silence.
        VoteSubject first = finalizeBlock(false);
        node.votes(first.as(VoteKind.NOTARIZE), LEFT_OUT);
        VoteSubject subject = finalizeBlock(false);
        int before = scheme.checks;

        node.from(LEFT_OUT, new Message.VoteMessage(forged(subject, LEFT_OUT)));
        tick();
        tick();

        assertThat(scheme.checks - before).isEqualTo(1);
        assertThat(store.finalization(store.height())).contains(certificate(subject, 0, 1, 2));
    }

    @Test
    void aForgedProofCostsOneCheckAndIsAFault() {
        runEpochs(5, subject -> {});
        VoteSubject subject = finalizeBlock(false);
        Certificate claimed = certificate(subject, 1, 2, LEFT_OUT);
        List<Signature> zeros = IntStream.of(1, 2, 3)
                .mapToObj(i -> forged(subject, i).signature())
                .toList();
        int before = scheme.checks;

        node.from(0, new Message.CertificateMessage(new Certificate(subject, claimed.signers(), zeros)));
        tick();

        assertThat(scheme.checks - before).isEqualTo(1);
        assertThat(node.faults).containsExactly(PeerFault.INVALID_SIGNATURE);
        assertThat(store.finalization(store.height())).contains(certificate(subject, 0, 1, 2));
    }

    /** Without validator 3 the others are no quorum, so every epoch takes a step. */
    @Test
    void anOfferBeginsAtTheAskersBlockIfThePathFromGenesisIsTooLong() {
        runEpochs(Receipt.MAX_STEPS + 5, subject -> {});
        Head own = store.head().orElseThrow();
        TrustedBlock trustedBlock = TrustedBlock.of(own.block().header());
        runEpochs(3, subject -> {});
        finalizeBlock(false);

        Reply toNewNode = offer(Height.ZERO, new Epoch(1), Height.ZERO);
        Reply fromTrusted = offer(Height.ZERO, new Epoch(1), trustedBlock.height());
        Reply fromHead = offer(trustedBlock.height(), own.epoch().epoch(), Height.ZERO);

        assertThat(toNewNode.offer()).isEmpty();
        assertThat(fromTrusted.offer()).isPresent();
        assertThat(rejection(fromTrusted, Optional.empty(), Optional.of(trustedBlock)))
                .isEmpty();
        assertThat(rejection(fromHead, Optional.of(own), Optional.empty())).isEmpty();
        assertThat(rejection(fromTrusted, Optional.empty(), Optional.empty())).isPresent();
        assertThat(rejection(
                        fromTrusted,
                        Optional.empty(),
                        Optional.of(new TrustedBlock(trustedBlock.height(), chain.root.id()))))
                .contains(SnapshotVerifier.Problem.UNLINKED);
    }

    @Test
    void aProofCostsAFewReadsForEachStepHoweverLongTheChainIs() {
        runEpochs(500, subject -> {});
        int[] reads = {0};
        BlockStore counting = (BlockStore) Proxy.newProxyInstance(
                BlockStore.class.getClassLoader(), new Class<?>[] {BlockStore.class}, (proxy, method, arguments) -> {
                    reads[0] += method.getName().equals("finalization") ? 1 : 0;
                    return method.invoke(store, arguments);
                });

        List<Step> link = new ReceiptBuilder(counting, chain.genesis)
                .link(new Epoch(1), store.head().orElseThrow().block().header());

        assertThat(link).hasSize(500);
        assertThat(reads[0]).isLessThan(4 * link.size());
    }

    // ---- the chain

    private Signer key(int validator, Epoch epoch) {
        boolean isNew = rotates && validator == 0 && epoch.number() > 1;
        return TestChain.signer(isNew ? 100 + (int) epoch.number() : validator);
    }

    private ValidatorSet set(Epoch epoch) {
        return sets.computeIfAbsent(
                epoch,
                absent -> ValidatorSet.of(IntStream.range(0, 4)
                        .mapToObj(i -> new Validator(key(i, epoch).publicKey(), new VotingPower(1)))
                        .toList()));
    }

    private Vote vote(VoteSubject subject, int validator) {
        Signer key = key(validator, subject.round().epoch());
        return new Vote(
                subject, new ValidatorIndex(validator), key.sign(SigningBytes.of(chain.genesis.chain(), subject)));
    }

    private static Vote forged(VoteSubject subject, int validator) {
        return new Vote(subject, new ValidatorIndex(validator), Signature.of(new byte[64]));
    }

    private Certificate certificate(VoteSubject subject, int... validators) {
        Signers signers = Signers.none(4);
        List<Signature> signatures = new ArrayList<>();
        for (int validator : validators) {
            signers = signers.with(new ValidatorIndex(validator));
            signatures.add(vote(subject, validator).signature());
        }
        return new Certificate(subject, signers, signatures);
    }

    /** Validator 0 sends the next block with its finalization. Returns what the finalize votes are for. */
    private VoteSubject finalizeBlock(boolean lastOfEpoch) {
        Head head = store.head().orElseThrow();
        Epoch epoch = head.epoch().epoch();
        BlockHeader parent = head.block().header();
        node.clock = lastOfEpoch ? new BlockTime(epoch.number() * EPOCH_MILLIS) : parent.time();
        Block block = Block.of(
                new BlockHeader(
                        BlockHeader.VERSION,
                        parent.chain(),
                        epoch,
                        parent.height().next(),
                        parent.id(),
                        new ValidatorIndex(0),
                        node.clock,
                        0,
                        0,
                        0,
                        MerkleTree.root(List.of()),
                        MerkleTree.root(List.of()),
                        parent.stateRoot(),
                        set(epoch).hash(),
                        set(lastOfEpoch ? epoch.next() : epoch).hash()),
                List.of());
        VoteSubject subject = VoteSubject.finalize(Round.of(epoch.number(), view + 1), new View(view), block.id());
        view = lastOfEpoch ? 0 : view + 1;
        node.from(0, new Message.CertificateMessage(certificate(subject, 0, 1, 2)));
        node.from(0, new Message.BlockResponse(block, Optional.empty(), true));
        assertThat(store.height()).isEqualTo(block.height());
        return subject;
    }

    /** Epochs of one block each. */
    private void runEpochs(int count, Consumer<VoteSubject> afterEach) {
        for (int i = 0; i < count; i++) {
            afterEach.accept(finalizeBlock(true));
        }
    }

    private void voteLate(VoteSubject subject) {
        node.from(LEFT_OUT, new Message.VoteMessage(vote(subject, LEFT_OUT)));
    }

    private void tick() {
        node.fire(Timer.Tick.class);
    }

    /** The signature checks that the late votes for some further blocks cost. */
    private int checksOfLateVotes(int blocks) {
        // Otherwise some would be verified in order to relay them.
        Signers all = certificate(VoteSubject.nullify(node.round()), 0, 1, 2, 3).signers();
        for (int peer = 0; peer < 4; peer++) {
            node.from(peer, new Message.StatusMessage(new Status(node.round(), store.height(), node.round(), all)));
        }
        int checks = 0;
        for (int i = 0; i < blocks; i++) {
            VoteSubject subject = finalizeBlock(false);
            int before = scheme.checks;
            voteLate(subject);
            tick();
            checks += scheme.checks - before;
        }
        return checks;
    }

    // ---- proofs

    private ReceiptVerifier verifier() {
        return new ReceiptVerifier(chain.genesis, TestChain.SCHEME, (kind, name) -> Optional.empty());
    }

    /** The verified steps of a receipt for a block. They do not depend on the claim. */
    private List<Step> receipt(Height height) {
        Receipt.Claim claim = new Receipt.Execution(
                new TransactionResult.Ok(chain.transaction(0).id(), List.of()), 0, List.of());
        ReceiptBuilder.Built built = new ReceiptBuilder(store, chain.genesis).build(height, claim, Optional.empty());
        List<Step> steps = ((ReceiptBuilder.Built.Ready) built).receipt().steps();
        assertThat(verifier().verify(steps)).isEmpty();
        return steps;
    }

    private void assertAllReceiptsAreShort() {
        tick();
        for (Height height = new Height(1); !height.isAfter(store.height()); height = height.next()) {
            assertThat(receipt(height).size()).as("steps to block " + height).isLessThanOrEqualTo(3);
        }
    }

    /** What a server of the newest block's snapshot replies to a query. */
    private Reply offer(Height head, Epoch epoch, Height trusted) {
        SnapshotLayout unused = (SnapshotLayout) Proxy.newProxyInstance(
                SnapshotLayout.class.getClassLoader(),
                new Class<?>[] {SnapshotLayout.class},
                (proxy, method, arguments) -> {
                    throw new AssertionError(method + " is not needed for a query");
                });
        SyncConfig config = new SyncConfig(chain.genesis, SyncConfig.History.KEEP, Optional.empty(), Optional.empty());
        try (SnapshotServer server =
                new SnapshotServer(config, store, unused, node, PeerLimits.ofValidators(() -> 0))) {
            server.add(store.head().orElseThrow().block(), store.sortedState(), 0);
            Query query = new Query(head, epoch, trusted, Height.ZERO, true);
            server.step(Ingress.snapshot(Solo.peer(1), new SnapshotMessage(SnapshotContent.encode(query))));
        }
        List<SnapshotMessage> sent = node.sent(SnapshotMessage.class);
        return (Reply) SnapshotContent.decode(sent.get(sent.size() - 1).content());
    }

    private Optional<SnapshotVerifier.Problem> rejection(
            Reply reply, Optional<Head> own, Optional<TrustedBlock> trusted) {
        return new SnapshotVerifier(chain.genesis, TestChain.SCHEME, own, trusted)
                .verify(reply, node.clock)
                .map(SnapshotVerifier.FailedCheck::problem);
    }
}
