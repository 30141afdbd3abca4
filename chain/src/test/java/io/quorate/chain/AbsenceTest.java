package io.quorate.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.chain.module.Operation;
import io.quorate.chain.window.Absence;
import io.quorate.chain.window.Periods;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.SparseMerkleProof;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** ledger.md, Transactions: for a while after its expiry, it can be proven that a transaction was never executed. */
class AbsenceTest {
    private static final PublicKey SENDER = MemberChain.operator("a");
    private static final Operation OPERATION = MemberChain.write("a/note");
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = MemberChain.MINUTE;

    private final MemberChain chain = MemberChain.of(10);

    private Absence absence(Transaction transaction) {
        return new ChainQueries(chain.state()).absence(transaction.id(), transaction.expiry());
    }

    private void pass(Duration time) {
        BlockTime until = chain.time().plus(time);
        while (until.isAfter(chain.time())) {
            chain.block(chain.time().plus(Duration.ofSeconds(20)), List.of());
        }
    }

    private void executeOnePerMinute(int minutes) {
        for (int minute = 0; minute < minutes; minute++) {
            BlockTime next = chain.time().plus(MINUTE);
            chain.block(next, List.of(chain.transaction(SENDER, next, OPERATION)));
        }
    }

    private void assertProvenAbsent(Transaction never) {
        assertThat(absence(never))
                .isInstanceOfSatisfying(
                        Absence.Proven.class,
                        proven -> assertThat(isProvenAbsent(never.id(), never.expiry(), proven.gaps()))
                                .isTrue());
    }

    /** Verifies the proofs like a client, which has only the bytes of the entry and the proofs. */
    private boolean isProvenAbsent(TransactionId id, BlockTime expiry, List<SparseMerkleProof> gaps) {
        byte[] entry = chain.state().get(ChainQueries.executedKey()).orElseThrow();
        assertThat(chain.state()
                        .prove(ChainQueries.executedKey())
                        .includes(chain.root(), ChainQueries.executedKey().toBytes(), entry))
                .isTrue();
        Optional<List<Hash>> roots = Periods.fromBytes(entry).roots(expiry);
        if (roots.isEmpty() || roots.get().size() != gaps.size()) {
            return false;
        }
        for (int i = 0; i < gaps.size(); i++) {
            if (!gaps.get(i).excludes(roots.get().get(i), id.hash())) {
                return false;
            }
        }
        return true;
    }

    @Test
    void absenceIsProvenFromTheEndOfThePeriodUntilTenMinutesAfterTheExpiry() {
        chain.block(chain.transaction(SENDER, OPERATION));
        Transaction never = chain.transaction(SENDER, chain.time().plus(MINUTE), OPERATION);
        assertThat(absence(never)).isInstanceOf(Absence.TooEarly.class);

        chain.block(never.expiry(), List.of());
        assertThat(absence(never)).as("it may be in the next block").isInstanceOf(Absence.TooEarly.class);
        chain.block(never.expiry().plus(MINUTE), List.of());
        chain.block(never.expiry().plus(Periods.RETENTION), List.of());

        assertProvenAbsent(never);
    }

    @Test
    void anExecutedTransactionIsNotAbsent() {
        Transaction executed = chain.transaction(SENDER, chain.time().plus(MINUTE), OPERATION);
        chain.block(executed);
        pass(Duration.ofMinutes(3));

        assertThat(absence(executed)).isInstanceOf(Absence.Executed.class);
    }

    @Test
    void aTransactionWithTheLongestExpiryIsFoundAfterAnHour() {
        Transaction executed = chain.transaction(SENDER, chain.time().plus(Duration.ofHours(1)), OPERATION);
        chain.block(executed);
        executeOnePerMinute(65);

        assertThat(absence(executed)).isInstanceOf(Absence.Executed.class);
    }

    @Test
    void afterTheRetentionTheAnswerIsTooLate() {
        Transaction never = chain.transaction(SENDER, chain.time().plus(MINUTE), OPERATION);
        executeOnePerMinute(90);

        assertThat(absence(never)).isInstanceOf(Absence.TooLate.class);
    }

    /**
     * During an outage no block is finalized, and clients want to know the outcome of their transactions afterwards.
     */
    @ParameterizedTest
    @ValueSource(ints = {2, 12, 59, 61, 70, 75, 200, 2_000})
    void absenceIsProvenAfterAnOutage(int minutes) {
        executeOnePerMinute(90);
        Transaction never = chain.transaction(SENDER, chain.time().plus(MINUTE), OPERATION);
        assertThat(absence(never)).isInstanceOf(Absence.TooEarly.class);

        chain.block(chain.time().plus(MINUTE.multipliedBy(minutes)), List.of());
        assertThat(absence(never)).isInstanceOf(Absence.Proven.class);
        chain.block(chain.time().plus(Periods.RETENTION), List.of());

        assertProvenAbsent(never);
    }

    /** Empty periods are merged to one per hour. */
    @Test
    void hoursWithoutTransactionsNeedFewPeriods() {
        pass(Duration.ofHours(12));

        byte[] entry = chain.state().get(ChainQueries.executedKey()).orElseThrow();
        assertThat(Periods.fromBytes(entry).closed()).hasSizeBetween(2, 4);
    }

    /** With many transactions a period ends early, so two periods may end at the same block time. */
    @Test
    @Tag("full")
    void manyTransactionsEndAPeriodEarly() {
        chain.block(chain.transaction(SENDER, OPERATION));
        BlockTime time = chain.time().plus(SECOND);
        BlockTime expiry = time;
        Transaction never = chain.transaction(SENDER, expiry, OPERATION);
        List<Transaction> executed = new ArrayList<>();
        for (int block = 0; block < 5; block++) {
            List<Transaction> transactions = new ArrayList<>();
            for (int i = 0; i < 9_000; i++) {
                transactions.add(chain.transaction(SENDER, expiry, OPERATION));
            }
            chain.block(time, transactions);
            executed.add(transactions.get(block));
        }
        byte[] entry = chain.state().get(ChainQueries.executedKey()).orElseThrow();
        List<Periods.Period> closed = Periods.fromBytes(entry).closed();
        assertThat(closed.stream().map(Periods.Period::end)).endsWith(time, time);
        assertThat(absence(never)).isInstanceOf(Absence.TooEarly.class);

        chain.block(time.plus(MINUTE.multipliedBy(2)), List.of());

        executed.forEach(transaction -> assertThat(absence(transaction)).isInstanceOf(Absence.Executed.class));
        assertProvenAbsent(never);
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Integer.getInteger("sweep.depth", 1));
    }

    /**
     * Random expiries, rates and pauses: absence is proven for all transactions that were not executed, and for no
     * others.
     */
    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("full")
    @Tag("sweep")
    void absenceIsProvenOnlyForUnexecutedTransactions(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int most = random.nextInt(2, 6);
        List<Transaction> executed = new ArrayList<>();
        List<Transaction> others = new ArrayList<>();
        int proven = 0;
        for (int block = 0; block < 150; block++) {
            BlockTime next = chain.time().plus(Duration.ofMillis(random.nextInt(100_000)));
            List<Transaction> transactions = new ArrayList<>();
            for (int i = random.nextInt(most); i > 0; i--) {
                Duration ahead = random.nextBoolean() ? SECOND.multipliedBy(random.nextInt(3_601)) : Duration.ZERO;
                transactions.add(chain.transaction(SENDER, next.plus(ahead), OPERATION));
                others.add(chain.transaction(SENDER, next.plus(ahead), OPERATION));
            }
            chain.block(next, transactions);
            executed.addAll(transactions);
            for (Transaction transaction : executed) {
                assertThat(absence(transaction))
                        .as("seed %d, block %d", seed, block)
                        .isNotInstanceOf(Absence.Proven.class);
            }
            for (Transaction transaction : others) {
                boolean due = !chain.time().isAfter(transaction.expiry().plus(Periods.RETENTION));
                Absence absence = absence(transaction);
                if (absence instanceof Absence.Proven gaps) {
                    proven++;
                    assertThat(isProvenAbsent(transaction.id(), transaction.expiry(), gaps.gaps()))
                            .isTrue();
                } else {
                    assertThat(due && absence instanceof Absence.TooLate)
                            .as("seed %d, block %d: %s", seed, block, absence)
                            .isFalse();
                    assertThat(absence).isNotInstanceOf(Absence.Executed.class);
                }
            }
        }
        assertThat(proven).as("seed %d", seed).isGreaterThan(50);
    }

    @Test
    void periodsAreDecodedAndMalformedBytesAreRefused() {
        chain.block(chain.transaction(SENDER, OPERATION));
        pass(Duration.ofMinutes(5));
        byte[] entry = chain.state().get(ChainQueries.executedKey()).orElseThrow();

        assertThat(Periods.fromBytes(entry).toBytes()).isEqualTo(entry);
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 10_000; i++) {
            byte[] bytes = java.util.Arrays.copyOf(entry, random.nextInt(entry.length + 1));
            for (int j = random.nextInt(4); j > 0 && bytes.length > 0; j--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            try {
                assertThat(Periods.fromBytes(bytes).toBytes()).isEqualTo(bytes);
                Periods.fromBytes(bytes).roots(new BlockTime(random.nextLong(Long.MAX_VALUE)));
            } catch (IllegalArgumentException e) {
                assertThat(e).hasMessageNotContaining("null");
            }
        }
        assertThatThrownBy(() -> Periods.fromBytes(new byte[0])).isInstanceOf(IllegalArgumentException.class);
    }
}
