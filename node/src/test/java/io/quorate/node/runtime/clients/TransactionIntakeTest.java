package io.quorate.node.runtime.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.transport.Clocks;
import io.quorate.node.runtime.core.Inboxes;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.SeenTransactions;
import io.quorate.protocol.ingress.TransactionCheck;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.ingress.VerifiedTransactions;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.mempool.BacklogLimit;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.scheduling.Inbox;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TransactionIntakeTest {
    private static final ChainId CHAIN = new ChainId(Sha256.hash(new byte[] {1}));

    private static final Signer CLIENT = SignatureSchemes.ed25519().signer(new byte[32]);

    private final Verifier verifier = new Verifier(
            CHAIN,
            SignatureSchemes.ed25519(),
            SignatureSchemes.ed25519(),
            new SeenTransactions(SeenTransactions.CAPACITY));
    private final Inbox inbox = new Inbox(new LimitTree(Clocks.system()));
    private final List<Runnable> delayed = new ArrayList<>();
    private int pending;
    private final ClientBatches batches = new ClientBatches(inbox, delayed::add, () -> pending);
    private final List<TransactionId> located = new ArrayList<>();
    private boolean full;
    private int maxQueued = Integer.MAX_VALUE;
    private boolean leftBehind;
    private Optional<Rejection> rejection = Optional.empty();

    private Optional<Rejection> withheld = Optional.empty();

    private TransactionIntake intake(Transaction... done) {
        Set<TransactionId> ids = Stream.of(done).map(Transaction::id).collect(Collectors.toSet());
        return new TransactionIntake(
                verifier,
                batches,
                Runnable::run,
                (any, queued) -> Optional.of(BacklogLimit.FULL).filter(refusal -> full || queued >= maxQueued),
                checks(ids),
                InstantSource.system(),
                () -> leftBehind,
                id -> {
                    located.add(id);
                    return ids.contains(id);
                });
    }

    private TransactionCheck checks(Set<TransactionId> executed) {
        return new TransactionCheck() {
            @Override
            public Optional<Rejection> checkInclusion(Transaction transaction, BlockTime now) {
                return rejection.or(() -> Rejection.because(RejectionCode.ALREADY_EXECUTED, "it has executed")
                        .filter(any -> executed.contains(transaction.id())));
            }

            @Override
            public Optional<Share> share(Transaction transaction) {
                return Optional.empty();
            }

            @Override
            public Optional<Rejection> checkAdmission(Transaction transaction) {
                return withheld;
            }
        };
    }

    private static Transaction transaction() {
        return transaction(2);
    }

    private static Transaction transaction(long salt) {
        Transaction.Draft draft = draft(salt);
        return draft.signed(CLIENT.sign(draft.signingBytes()));
    }

    private static Transaction.Draft draft(long salt) {
        Transaction.Salt salted = new Transaction.Salt(1, salt);
        return new Transaction.Draft(CHAIN, CLIENT.publicKey(), salted, new BlockTime(1_000), List.of(new byte[] {1}));
    }

    @Test
    void aFullBacklogRefusesWithoutVerification() {
        full = true;

        Optional<Rejection> rejection =
                intake().submit(List.of(transaction())).get(0).join();

        assertThat(rejection).map(Rejection::code).hasValue("MEMPOOL_FULL");
        assertThat(inbox.isEmpty()).isTrue();
    }

    @Test
    void whatWaitsForTheReplicaCountsAsBacklogOfItsKey() {
        maxQueued = 5;
        TransactionIntake intake = intake();
        for (int salt = 0; salt < 5; salt++) {
            assertThat(intake.submit(List.of(transaction(salt))).get(0)).isNotDone();
        }
        Signer other =
                SignatureSchemes.ed25519().signer(Sha256.hash(new byte[0]).toBytes());
        Transaction.Draft light = new Transaction.Draft(
                CHAIN, other.publicKey(), new Transaction.Salt(0, 0), new BlockTime(1_000), List.of());

        assertThat(intake.submit(List.of(transaction(5))).get(0)).isCompletedWithValue(Optional.of(BacklogLimit.FULL));
        assertThat(intake.checkBacklog(light.signed(other.sign(light.signingBytes()))))
                .isEmpty();

        intake.submitted(transaction(0).id(), Optional.empty());
        assertThat(intake.checkBacklog(transaction(5))).isEmpty();
    }

    @Test
    void theSendersRightIsCheckedBeforeTheSignature() {
        rejection = Optional.of(new Rejection("UNKNOWN_SENDER", "no member's key"));
        Transaction forged = draft(3).signed(Signature.of(new byte[64]));

        List<CompletableFuture<Optional<Rejection>>> answers =
                intake(transaction()).submit(List.of(forged, transaction()));

        assertThat(answers.get(0)).isCompletedWithValue(rejection);
        assertThat(answers.get(1)).as("final before its key was revoked").isCompletedWithValue(Optional.empty());
        assertThat(inbox.isEmpty()).isTrue();
    }

    @Test
    void theReplicasResultIsReturned() throws Exception {
        TransactionIntake transactionIntake = intake();
        CompletableFuture<Optional<Rejection>> answer =
                transactionIntake.submit(List.of(transaction())).get(0);
        assertThat(Inboxes.next(inbox)).isInstanceOf(Input.Submitted.class);

        transactionIntake.submitted(transaction().id(), Optional.empty());

        assertThat(answer.get(1, TimeUnit.MINUTES)).isEmpty();
    }

    @Test
    void aFailedVerificationRefusesTheTransaction() {
        VerifiedTransactions broken = new VerifiedTransactions() {
            @Override
            public boolean contains(Transaction transaction) {
                throw new IllegalStateException("on purpose");
            }

            @Override
            public void add(Transaction transaction) {}
        };
        Verifier failing = new Verifier(CHAIN, SignatureSchemes.ed25519(), SignatureSchemes.ed25519(), broken);
        TransactionIntake transactionIntake = new TransactionIntake(
                failing,
                batches,
                Runnable::run,
                (any, queued) -> Optional.empty(),
                checks(Set.of()),
                InstantSource.system(),
                () -> false,
                id -> false);
        assertThat(transactionIntake.submit(List.of(transaction())).get(0).join())
                .map(Rejection::code)
                .hasValue("VERIFICATION_ERROR");
    }

    @Test
    void aGroupIsOneInputWithItsValidNewTransactions() throws Exception {
        Transaction forged = draft(3).signed(Signature.of(new byte[64]));
        TransactionIntake transactionIntake = intake(transaction(5));

        List<CompletableFuture<Optional<Rejection>>> answers = transactionIntake.submit(
                List.of(transaction(2), forged, transaction(4), transaction(5), transaction(2)));

        assertThat(answers.get(1).get(1, TimeUnit.MINUTES)).map(Rejection::code).hasValue("INVALID_SIGNATURE");
        assertThat(answers.get(3)).as("final already").isCompletedWithValue(Optional.empty());
        assertThat(located)
                .as("new ones are not looked up again")
                .containsExactly(transaction(5).id());
        assertThat(Inboxes.next(inbox))
                .isInstanceOfSatisfying(
                        Input.Submitted.class,
                        input -> assertThat(input.transactions())
                                .extracting(Verified::value)
                                .containsExactly(transaction(2), transaction(4)));
        assertThat(inbox.isEmpty()).isTrue();

        assertThat(answers.get(2)).isNotDone();
        transactionIntake.submitted(transaction(2).id(), Optional.empty());
        transactionIntake.submitted(transaction(4).id(), Optional.of(new Rejection("EXPIRED", "late")));
        assertThat(answers.get(0)).isCompletedWithValue(Optional.empty());
        assertThat(answers.get(4)).as("a duplicate in the group").isCompletedWithValue(Optional.empty());
        assertThat(answers.get(2)).isCompletedWithValue(Optional.of(new Rejection("EXPIRED", "late")));
    }

    @Test
    void underLoadTheTransactionsOfSeveralCallsAreOneInputInTheirOrder() throws Exception {
        pending = ClientBatches.MIN_PENDING;
        TransactionIntake intake = intake();
        intake.submit(List.of(transaction(1)));
        intake.submit(List.of(transaction(2), transaction(3)));
        assertThat(inbox.isEmpty()).isTrue();

        assertThat(delayed).hasSize(1);
        delayed.remove(0).run();

        assertThat(nextInput()).containsExactly(transaction(1), transaction(2), transaction(3));
    }

    @Test
    void whenTheLoadEndsNoTransactionOvertakesThoseThatWait() throws Exception {
        pending = ClientBatches.MIN_PENDING;
        TransactionIntake intake = intake();
        intake.submit(List.of(transaction(1)));

        pending = 0;
        intake.submit(List.of(transaction(2)));

        assertThat(nextInput()).containsExactly(transaction(1), transaction(2));
        delayed.remove(0).run();
        assertThat(inbox.isEmpty()).isTrue();
    }

    @Test
    void aBatchIsNoLongerThanAStepAndSplitsNoGroup() throws Exception {
        pending = ClientBatches.MIN_PENDING;
        TransactionIntake intake = intake();
        intake.submit(LongStream.range(1, Inbox.BULK_PER_STEP)
                .mapToObj(salt -> transaction(salt))
                .toList());
        intake.submit(List.of(transaction(-1), transaction(-2)));

        assertThat(nextInput()).hasSize(Inbox.BULK_PER_STEP - 1);
        delayed.remove(0).run();
        assertThat(nextInput()).containsExactly(transaction(-1), transaction(-2));
    }

    private List<Transaction> nextInput() throws Exception {
        return ((Input.Submitted) Inboxes.next(inbox))
                .transactions().stream().map(Verified::value).toList();
    }

    @Test
    void nodeThatCannotCatchUpRefusesTransactions() {
        leftBehind = true;

        assertThat(intake().submit(List.of(transaction())).get(0).join())
                .map(Rejection::code)
                .hasValue("LEFT_BEHIND");
        assertThat(inbox.isEmpty()).isTrue();
    }

    @Test
    void aWithheldTransactionNeverReachesTheReplica() {
        withheld = Optional.of(new Rejection("UNKNOWN_MODULE", "no such module"));

        assertThat(intake().submit(List.of(transaction())).get(0)).isCompletedWithValue(withheld);
        assertThat(inbox.isEmpty()).isTrue();
    }
}
