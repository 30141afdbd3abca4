package io.quorate.node.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Empty;
import io.quorate.chain.module.Operation;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.limits.TestClocks;
import io.quorate.network.transport.Origin;
import io.quorate.node.EmptyBlocks;
import io.quorate.node.config.Chains;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.TransactionCheck;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.NodeSize;
import io.quorate.protocol.limits.Offenders;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.scheduling.Inbox;
import io.quorate.protocol.scheduling.RangeServer;
import io.quorate.protocol.scheduling.VerificationQueues;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which thread verifies a message, and the limits of the queues. No peer's messages may block an event loop or
 * the replica's thread.
 */
class VerifierPoolTest {
    private static final Genesis GENESIS = Chains.load("local4");
    private static final PeerId BOB = new PeerId("12D3bob");
    private static final PeerId CHARLIE = new PeerId("12D3charlie");
    /** An untrusted peer: neither a validator nor reserved. */
    private static final PeerId EVE = new PeerId("12D3eve");

    /** The threads that verified a signature, in order. */
    private final LinkedBlockingQueue<Thread> verifyingThreads = new LinkedBlockingQueue<>();

    /** Blocks all verifications until it is zero. */
    private volatile CountDownLatch verificationGate = new CountDownLatch(0);

    private volatile EpochSets sets = EpochSets.of(new Epoch(1), GENESIS.validators());
    private final TestClocks time = new TestClocks();
    private volatile boolean isValidator;

    private final CertifiedSubjects certified = new CertifiedSubjects(
            () -> new ReplicaPosition(sets, Round.of(1, 1), List.of(new ValidatorIndex(1)), BlockTime.EPOCH));
    private final LimitTree limits = new LimitTree(time.clocks(), new NodeSize(4, 1, OptionalInt.empty()));
    private final PeerLimits peers = new PeerLimits(limits, VerifierPoolTest::scope);
    private final Inbox inbox = new Inbox(limits);
    private final VerifierPool verifierPool = new VerifierPool(
            new Ingress(
                    Verifier.of(GENESIS, recordingScheme(), recordingScheme()), key -> false, certified, new Check()),
            new RangeServer(new MemoryBlockStore(), () -> Height.ZERO, Network.NONE, peers),
            inbox,
            peers,
            () -> isValidator);
    private final VerificationQueues queues = verifierPool.queues();

    /** Refuses transactions of 100 bytes. Those of 200 bytes are mallory's, and take seconds to decode. */
    private final class Check implements TransactionCheck {
        @Override
        public Optional<Rejection> checkInclusion(Transaction transaction, BlockTime now) {
            return Optional.of(new Rejection("EXPIRED", "")).filter(any -> has(transaction, 100));
        }

        @Override
        public Optional<Application.Share> share(Transaction transaction) {
            return Optional.of(
                    new Application.Share(has(transaction, 200) ? "mallory" : "acme", Application.Share.Kind.GENERAL));
        }

        @Override
        public Optional<Rejection> checkAdmission(Transaction transaction) {
            if (has(transaction, 200)) {
                time.compute(Duration.ofSeconds(6));
            }
            return Optional.empty();
        }

        private static boolean has(Transaction transaction, int bytes) {
            return transaction.operations().get(0).length == bytes;
        }
    }

    private static ResourceScope scope(PeerId peer) {
        return (peer.equals(EVE) ? Origin.UNKNOWN.publicScope() : ResourceScope.validatorOf(peer.toString()))
                .connection(peer.toString());
    }

    @AfterEach
    void close() {
        verifierPool.close();
    }

    /** Accepts every signature and records the verifying thread. */
    private SignatureScheme recordingScheme() {
        return new StubScheme(signature -> {
            verifyingThreads.add(Thread.currentThread());
            try {
                return verificationGate.await(1, TimeUnit.MINUTES);
            } catch (InterruptedException e) {
                return false;
            }
        });
    }

    private static Message vote(long epoch, long view) {
        return new Message.VoteMessage(new Vote(
                VoteSubject.nullify(Round.of(epoch, view)), new ValidatorIndex(1), Signature.of(new byte[64])));
    }

    private static Transaction longTransaction() {
        return transaction(Transaction.MAX_BYTES - 256);
    }

    private static Transaction transaction(int bytes) {
        return transaction(new byte[bytes]);
    }

    private static Transaction transaction(byte[] operation) {
        Signer sender = SignatureSchemes.ed25519().signer(new byte[32]);
        Transaction.Draft draft = new Transaction.Draft(
                GENESIS.chain(),
                sender.publicKey(),
                new Transaction.Salt(1, 2),
                new BlockTime(1_000),
                List.of(operation));
        return draft.signed(Signature.of(new byte[64]));
    }

    /** A proposal with a block of 1 MB, which uses 2 MB of memory. */
    private static Message proposal(long epoch) {
        return proposal(epoch, Collections.nCopies(16, longTransaction()));
    }

    private static BlockHeader header(long epoch, int bodySize, Hash transactionsRoot) {
        return new BlockHeader(
                BlockHeader.VERSION,
                GENESIS.chain(),
                new Epoch(epoch),
                new Height(1),
                new BlockId(Hash.ZERO),
                new ValidatorIndex(1),
                new BlockTime(500),
                1,
                1,
                bodySize,
                transactionsRoot,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO);
    }

    private static Message proposal(long epoch, List<Transaction> transactions) {
        BlockHeader header = header(epoch, 1, Hash.ZERO); // the body is not checked before the vote
        Vote vote = new Vote(
                VoteSubject.notarize(Round.of(epoch, 1), View.ZERO, header.id()),
                new ValidatorIndex(1),
                Signature.of(new byte[64]));
        return new Message.ProposalMessage(new BlockProposal(Block.of(header, transactions), vote), Optional.empty());
    }

    /** Returns how many of the next verifications ran on this thread. */
    private int verifiedInline(int count) throws InterruptedException {
        int inline = 0;
        for (int i = 0; i < count; i++) {
            Thread verifier = verifyingThreads.poll(1, TimeUnit.MINUTES);
            assertThat(verifier).isNotNull();
            inline += verifier == Thread.currentThread() ? 1 : 0;
        }
        return inline;
    }

    @Test
    void aCostlyTransactionIsChargedToItsSignerAndNotToTheRelay() {
        verifierPool.receive(BOB, new Message.TransactionsMessage(List.of(transaction(200))));
        Inboxes.step(inbox);

        assertThat(limits.offenders().recent()).singleElement().satisfies(offender -> {
            assertThat(offender.member()).isEqualTo("mallory");
            assertThat(offender.exceeded()).containsExactly("admission_time");
        });
        assertThat(limits.rate(Resource.ADMISSION_TIME).waitNanos(ResourceScope.signer("mallory", true)))
                .as("the wait of its revocations")
                .isZero();
        time.pass(Offenders.WINDOW.plusSeconds(1));
        assertThat(limits.offenders().recent()).isEmpty();
    }

    /** 17 of these transactions are more than half of the burst. */
    @Test
    void aPublicPeerAddsToTheChainAtALimitedRate() throws InterruptedException {
        Message flood = new Message.TransactionsMessage(Collections.nCopies(17, longTransaction()));
        verifierPool.receive(EVE, flood);
        assertThat(verifiedInline(17)).isZero();
        Inboxes.step(inbox);
        while (limits.rate(Resource.TRANSACTION_BYTES).waitNanos(scope(EVE)) == 0) {
            Thread.onSpinWait();
        }

        verifierPool.receive(EVE, flood);
        verifierPool.receive(BOB, flood);
        assertThat(verifiedBy(17)).allMatch(thread -> thread.startsWith("transaction-verifier"));
        assertThat(limits.capacity(Resource.TRANSACTION_QUEUE).used())
                .as("the second message")
                .isPositive();

        time.pass(Duration.ofSeconds(1));
        assertThat(verifiedBy(17)).hasSize(17);
    }

    @Test
    void transactionsThatWaitForTheirMembersShareTakeNoRoomFromBlocks() {
        limits.rate(Resource.ADMISSION_TIME)
                .charge(scope(BOB), Duration.ofMinutes(1).toNanos());

        verifierPool.receive(BOB, new Message.TransactionsMessage(List.of(longTransaction())));

        assertThat(limits.unverifiedBytes()).isPositive();
        assertThat(limits.capacity(Resource.BULK_QUEUE).used()).isZero();
    }

    @Test
    void fullBlockOfEvidenceTransactionsCostsOneSecondOfThePublicRate() {
        Transaction withEvidence = transaction(
                Operation.of(SubmitEvidence.MODULE, Empty.getDefaultInstance()).encode());

        assertThat(Application.MAX_EVIDENCE_PER_BLOCK * TransactionPrice.of(withEvidence))
                .isGreaterThan(128 << 10);
    }

    /** To replay a certificate, or to repeat a transaction in a made-up block, costs the sender nothing. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAValidatorChargesThePublicForSignatureChecks(boolean validator) throws InterruptedException {
        isValidator = validator;
        Rate rate = limits.rate(Resource.VERIFY_TIME);
        verificationGate = new CountDownLatch(1);
        verifierPool.receive(EVE, vote(1, 1));
        assertThat(verifiedInline(1)).isZero();
        time.compute(Duration.ofMillis(300));
        verificationGate.countDown();
        while (validator && rate.waitNanos(scope(EVE)) == 0) {
            Thread.onSpinWait();
        }

        verifierPool.receive(EVE, vote(1, 2));
        if (validator) {
            assertThat(limits.capacity(Resource.CONSENSUS_QUEUE).used())
                    .as("the second vote")
                    .isPositive();
            time.pass(Duration.ofSeconds(1));
        }

        assertThat(verifiedInline(1)).isZero();
    }

    private List<String> verifiedBy(int count) throws InterruptedException {
        List<String> threads = new ArrayList<>();
        while (threads.size() < count) {
            threads.add(verifyingThreads.poll(1, TimeUnit.MINUTES).getName());
        }
        return threads;
    }

    @Test
    void transactionsThatNeverExecuteAreDroppedBeforeTheyAreVerified() throws InterruptedException {
        Message futile = new Message.TransactionsMessage(List.of(transaction(100)));
        verifierPool.receive(EVE, futile);
        verifierPool.receive(EVE, futile);
        verifierPool.receive(EVE, new Message.TransactionsMessage(List.of(transaction(1_000))));

        assertThat(verifiedInline(1)).isZero();
        assertThat(verifyingThreads).isEmpty();
    }

    @Test
    void anUntrustedPeersTransactionThatIsLongerThanAnyClientsIsDropped() {
        Message tooLong = new Message.TransactionsMessage(List.of(transaction(1 << 20)));

        verifierPool.receive(BOB, tooLong);
        assertThat(queues.dropped()).isZero();
        verifierPool.receive(EVE, tooLong);
        assertThat(queues.dropped()).isEqualTo(1);
    }

    @Test
    void theBodyOfABlockIsVerifiedOnlyOnceItIsWanted() throws InterruptedException {
        verifierPool.receive(BOB, new Message.BlockResponse(block(1), Optional.empty()));
        assertThat(((Input.Received) Inboxes.next(inbox)).content()).isInstanceOf(Input.Content.UnprovenBlock.class);
        assertThat(verifyingThreads).isEmpty();

        queues.verify(BOB, new Message.BlockResponse(block(1), Optional.empty(), true));
        assertThat(((Input.Received) Inboxes.next(inbox)).content()).isInstanceOf(Input.Content.NewBlock.class);
        assertThat(verifiedInline(1)).isZero();
    }

    @Test
    void aWantedBlockWaitsUntilTheLimitsOfItsEpochAreKnown() {
        queues.verify(BOB, new Message.BlockResponse(block(2), Optional.empty(), true));

        awaitHeld(1);
        assertThat(verifyingThreads).isEmpty();
    }

    private static Block block(long epoch) {
        Transaction transaction = longTransaction();
        return Block.of(
                header(epoch, transaction.size(), MerkleTree.root(List.of(transaction.bytes()))), List.of(transaction));
    }

    private long heldBytes() {
        return limits.capacity(Resource.NEXT_EPOCH).used();
    }

    private void awaitHeld(long bytes) {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (heldBytes() < bytes && System.nanoTime() - end < 0) {
            Thread.yield();
        }
        assertThat(heldBytes()).isGreaterThanOrEqualTo(bytes);
    }

    @Test
    void aVoteIsVerifiedInline() throws InterruptedException {
        verifierPool.receive(BOB, vote(1, 1));

        assertThat(verifiedInline(1)).isEqualTo(1);
    }

    @Test
    void shortMessagesWithFewSignaturesAreVerifiedInline() throws InterruptedException {
        Transaction small = transaction(99);
        verifierPool.receive(BOB, new Message.TransactionsMessage(List.of(small)));
        verifierPool.receive(BOB, proposal(1, List.of(small)));
        assertThat(verifiedInline(2))
                .as("the proposal's vote, but never a pending transaction")
                .isEqualTo(1);

        verifierPool.receive(BOB, new Message.TransactionsMessage(List.of(longTransaction())));
        verifierPool.receive(CHARLIE, proposal(1, Collections.nCopies(3, small)));
        assertThat(verifiedInline(2)).as("a long one, and one of many").isZero();
    }

    @Test
    void aFloodOfTransactionsLeavesInlineVerificationToVotes() throws InterruptedException {
        int flood = 500;
        for (int i = 0; i < flood; i++) {
            verifierPool.receive(
                    i % 2 == 0 ? BOB : CHARLIE, new Message.TransactionsMessage(List.of(transaction(300 + i))));
        }
        assertThat(verifiedInline(flood)).isZero();

        verifierPool.receive(BOB, vote(1, 1));
        assertThat(verifiedInline(1)).as("a vote during the flood").isEqualTo(1);
    }

    @Test
    void redundantVotesAreCountedButNotVerified() throws InterruptedException {
        VoteSubject subject = VoteSubject.nullify(Round.of(1, 1));
        Certificate certificate = new Certificate(
                subject, Signers.none(4).with(new ValidatorIndex(1)), List.of(Signature.of(new byte[64])));
        verifierPool.receive(BOB, vote(1, 1));
        assertThat(verifiedInline(1)).isEqualTo(1);
        assertThat(queues.repeated()).isZero();

        certified.certified(certificate);
        verifierPool.receive(BOB, vote(1, 1));
        verifierPool.receive(CHARLIE, vote(1, 1));
        verifierPool.receive(CHARLIE, vote(1, 2));

        assertThat(verifiedInline(1)).as("the vote of another round").isEqualTo(1);
        assertThat(verifyingThreads).isEmpty();
        assertThat(queues.repeated()).isEqualTo(2);
    }

    @Test
    void evidenceOfAKnownOffenceIsNotVerified() throws InterruptedException {
        Evidence punished = conflict(1, 1);
        certified.known(punished);
        verifierPool.receive(BOB, new Message.EvidenceMessage(punished));
        verifierPool.receive(BOB, new Message.EvidenceMessage(conflict(1, 2)));

        verifierPool.receive(BOB, new Message.EvidenceMessage(conflict(2, 1)));
        assertThat(verifiedInline(2)).as("the votes of the other").isZero();
        assertThat(verifyingThreads).isEmpty();
    }

    @Test
    void onlyTheVoteOfAFinalizedProposalIsVerified() throws InterruptedException {
        certified.finalized(Round.of(1, 1), EmptyBlocks.at(1), List.of(), List.of(), Optional.empty());

        verifierPool.receive(BOB, proposal(1));

        assertThat(verifiedInline(1)).as("the vote, verified inline").isEqualTo(1);
        assertThat(verifyingThreads).isEmpty();
    }

    private static Evidence conflict(int validator, long view) {
        ValidatorIndex accused = new ValidatorIndex(validator);
        Signature signature = Signature.of(new byte[64]);
        Round round = Round.of(1, view);
        return Evidence.of(
                        new Vote(VoteSubject.nullify(round), accused, signature),
                        new Vote(
                                VoteSubject.finalize(round, View.ZERO, new BlockId(Sha256.hash())), accused, signature))
                .orElseThrow();
    }

    @Test
    void inlineVerificationOfAPeersVotesIsRateLimited() throws InterruptedException {
        int flood = 500;
        for (int view = 1; view <= flood; view++) {
            verifierPool.receive(BOB, vote(1, view));
        }
        assertThat(verifiedInline(flood)).isBetween(1, 100);

        verifierPool.receive(CHARLIE, vote(1, flood + 1));
        assertThat(verifiedInline(1)).as("another peer's vote during the flood").isEqualTo(1);

        time.pass(Duration.ofSeconds(1));
        verifierPool.receive(BOB, vote(1, flood + 2));
        assertThat(verifiedInline(1)).as("the same peer's vote, a second later").isEqualTo(1);
    }

    @Test
    void votesAreHeldForTheNextTwoEpochsOnly() {
        verifierPool.receive(BOB, vote(4, 1));
        assertThat(heldBytes()).isZero();

        verifierPool.receive(BOB, vote(3, 1));
        assertThat(heldBytes()).isPositive();
    }

    @Test
    void onEpochVerifiesNothingOnTheCallersThread() throws InterruptedException {
        for (int view = 1; view <= 20; view++) {
            verifierPool.receive(BOB, vote(2, view));
        }
        assertThat(verifyingThreads).isEmpty();
        sets = sets.with(new Epoch(2), GENESIS.validators(), GENESIS.limits());

        queues.onEpoch();

        assertThat(verifiedInline(20)).isZero();
    }

    @Test
    void theFaultsOfAnUntrustedPeerWaitBehindTheVotesOfValidators() {
        Vote ofNobody =
                new Vote(VoteSubject.nullify(Round.of(1, 1)), new ValidatorIndex(99), Signature.of(new byte[64]));
        verifierPool.receive(EVE, new Message.VoteMessage(ofNobody));
        while (inbox.isEmpty()) {
            Thread.onSpinWait();
        }
        verifierPool.receive(BOB, vote(1, 1));

        assertThat(Inboxes.next(inbox)).isInstanceOf(Input.Received.class);
        assertThat(Inboxes.next(inbox)).isInstanceOf(Input.InvalidMessage.class);
    }
}
