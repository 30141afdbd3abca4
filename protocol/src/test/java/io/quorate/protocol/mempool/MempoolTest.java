package io.quorate.protocol.mempool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.Samples;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits and the order of the mempool. {@link MemberSharesTest} tests how members share it. */
class MempoolTest {
    private static final Share ACME = new Share("acme", Share.Kind.GENERAL);

    /** No transaction in these tests carries evidence. */
    private static boolean accuses(Transaction transaction) {
        return false;
    }

    private final Samples samples = new Samples(1);
    private final PublicKey anna = PublicKey.of(samples.bytes(32));
    private final PublicKey bela = PublicKey.of(samples.bytes(32));

    @Test
    void theOldestComesFirst() {
        Mempool mempool = mempool(10, 10);
        List<Transaction> given = addAll(mempool, 5);
        assertThat(all(mempool)).isEqualTo(given);
        assertThat(mempool.count()).isEqualTo(5);
        assertThat(mempool.bytes())
                .isEqualTo(given.stream().mapToLong(Transaction::size).sum());
    }

    @Test
    void aKnownTransactionKeepsItsPosition() {
        Mempool mempool = mempool(10, 10);
        List<Transaction> given = addAll(mempool, 3);
        assertThat(mempool.add(Verified.trusted(given.get(0)), ACME, 9)).isEqualTo(new Admission.Known());
        assertThat(all(mempool)).isEqualTo(given);
        assertThat(mempool.contains(given.get(1).id())).isTrue();
        assertThat(mempool.get(given.get(1).id())).map(Verified::value).contains(given.get(1));
        assertThat(mempool.get(new TransactionId(samples.hash()))).isEmpty();
    }

    @Test
    void aFullMempoolWithoutALargerKeyRefusesNewTransactions() {
        Mempool mempool = mempool(3, 3);
        List<Transaction> given = Stream.generate(samples::transaction).limit(3).toList();
        given.forEach(transaction -> mempool.add(Verified.trusted(transaction), ACME, 0));
        assertThat(code(mempool.add(Verified.trusted(samples.transaction()), ACME, 0)))
                .isEqualTo("MEMPOOL_FULL");
        assertThat(all(mempool)).isEqualTo(given);
        mempool.remove(List.of(given.get(0).id()));
        assertThat(mempool.add(Verified.trusted(samples.transaction()), ACME, 0))
                .isEqualTo(new Admission.Added());
    }

    @Test
    void evidenceHasItsOwnLimits() {
        PublicKey reporter = samples.transaction().sender();
        Mempool mempool = new Mempool(
                new MempoolConfig(10_000, 64 << 20, 10_000),
                transaction -> transaction.operations().size() == 1);
        List<Transaction> given = new ArrayList<>();
        for (int i = 0; i < Mempool.MAX_EVIDENCE_PER_SENDER; i++) {
            given.add(evidenceTransaction(reporter, i));
            assertThat(mempool.add(Verified.trusted(given.get(i)), ACME, 0)).isEqualTo(new Admission.Added());
        }
        Transaction more = evidenceTransaction(reporter, 1_000);
        assertThat(code(mempool.add(Verified.trusted(more), ACME, 0))).isEqualTo("TOO_MANY_PENDING");

        while (mempool.count() < Mempool.MAX_EVIDENCE) {
            assertThat(mempool.add(
                            Verified.trusted(
                                    evidenceTransaction(samples.transaction().sender(), 0)),
                            ACME,
                            0))
                    .isEqualTo(new Admission.Added());
        }
        Transaction another = evidenceTransaction(samples.transaction().sender(), 0);
        assertThat(code(mempool.add(Verified.trusted(another), ACME, 0))).isEqualTo("MEMPOOL_FULL");
        assertThat(mempool.add(Verified.trusted(ordinary(reporter)), ACME, 0)).isEqualTo(new Admission.Added());

        mempool.remove(List.of(given.get(0).id()));
        assertThat(mempool.add(Verified.trusted(more), ACME, 0)).isEqualTo(new Admission.Added());
    }

    private Transaction evidenceTransaction(PublicKey sender, int salt) {
        return of(sender, salt, List.of(new byte[] {1}));
    }

    private Transaction ordinary(PublicKey sender) {
        return of(sender, 0, List.of(new byte[] {1}, new byte[] {2}));
    }

    private Transaction of(PublicKey sender, int salt, List<byte[]> operations) {
        Transaction like = samples.transaction();
        return new Transaction.Draft(like.chain(), sender, new Transaction.Salt(7, salt), like.expiry(), operations)
                .signed(like.signature());
    }

    @Test
    void bytesAreLimitedToo() {
        Mempool mempool = new Mempool(new MempoolConfig(1_000, Transaction.MAX_BYTES, 1_000), MempoolTest::accuses);
        List<String> codes = Stream.generate(() -> of(PublicKey.of(samples.bytes(32)), 0, List.of(new byte[20_000])))
                .limit(4)
                .map(transaction -> code(mempool.add(Verified.trusted(transaction), ACME, 0)))
                .toList();
        assertThat(codes).containsExactly("added", "added", "added", "MEMPOOL_FULL");
        assertThat(mempool.bytes()).isLessThanOrEqualTo(Transaction.MAX_BYTES);
    }

    @Test
    void aSenderIsLimitedToItsShareOfTransactions() {
        Mempool mempool = mempool(10, 2);
        Transaction first = samples.transaction(anna, 1, 1);
        mempool.add(Verified.trusted(first), ACME, 0);
        mempool.add(Verified.trusted(samples.transaction(anna, 1, 1)), ACME, 0);
        assertThat(code(mempool.add(Verified.trusted(samples.transaction(anna, 1, 1)), ACME, 0)))
                .isEqualTo("TOO_MANY_PENDING");
        assertThat(mempool.add(Verified.trusted(samples.transaction(bela, 1, 1)), ACME, 0))
                .isEqualTo(new Admission.Added());

        mempool.remove(List.of(first.id()));
        assertThat(mempool.add(Verified.trusted(samples.transaction(anna, 1, 1)), ACME, 0))
                .isEqualTo(new Admission.Added());
    }

    @Test
    void aSenderIsLimitedToItsShareOfBytes() {
        MempoolConfig config = new MempoolConfig(10, 10L * Transaction.MAX_BYTES, 2);
        assertThat(config.senderBytes()).isEqualTo(2L * Transaction.MAX_BYTES);
        assertThat(new MempoolConfig(100, 3L * Transaction.MAX_BYTES, 1).senderBytes())
                .isEqualTo(Transaction.MAX_BYTES);

        Mempool mempool = new Mempool(new MempoolConfig(100, 4L * Transaction.MAX_BYTES, 25), MempoolTest::accuses);
        while (mempool.add(Verified.trusted(samples.transaction(anna, 1, 5_000)), ACME, 0) instanceof Admission.Added) {
            assertThat(mempool.bytes()).isLessThanOrEqualTo(Transaction.MAX_BYTES);
        }
        assertThat(mempool.count()).isLessThan(25);
        assertThat(code(mempool.add(Verified.trusted(samples.transaction(anna, 1, 20_000)), ACME, 0)))
                .isEqualTo("TOO_MANY_PENDING");
        assertThat(mempool.add(Verified.trusted(samples.transaction(bela, 1, 20_000)), ACME, 0))
                .isEqualTo(new Admission.Added());
    }

    @Test
    void transactionsAreDroppedAfterTheirExpiry() {
        Mempool mempool = mempool(10, 10);
        Transaction late = samples.transaction(anna, 200, 1);
        Transaction soon = samples.transaction(anna, 100, 1);
        mempool.add(Verified.trusted(late), ACME, 0);
        mempool.add(Verified.trusted(soon), ACME, 0);
        assertThat(mempool.dropExpired(new BlockTime(100))).isEmpty();
        assertThat(mempool.dropExpired(new BlockTime(101))).containsExactly(soon.id());
        assertThat(all(mempool)).containsExactly(late);
    }

    @Test
    void aSourceIsOfferedNoMoreAfterATransactionThatIsRefused() {
        Mempool mempool = mempool(100, 100);
        List<Transaction> given = addAll(mempool, 100);
        List<Transaction> offered = new ArrayList<>();

        mempool.offerInTurns(transaction -> offered.add(transaction) && !transaction.equals(given.get(1)));

        assertThat(offered).isEqualTo(given.subList(0, 2));
    }

    @Test
    void pendingTransactionsEndAtTheFirstThatDoesNotFit() {
        Mempool mempool = mempool(10, 10);
        List<Transaction> given = addAll(mempool, 6);
        int two = given.get(0).size() + given.get(1).size();
        assertThat(values(mempool.pendingSinceBefore(1, 10, two))).containsExactly(given.get(0), given.get(1));
        assertThat(values(mempool.pendingSinceBefore(1, 10, two - 1))).containsExactly(given.get(0));
        assertThat(mempool.pendingSinceBefore(1, 0, two)).isEmpty();
    }

    @Test
    void transactionsPendingSinceBeforeAViewAreListedOldestFirst() {
        Mempool mempool = mempool(10, 10);
        Transaction inSeven = samples.transaction();
        Transaction inEight = samples.transaction();
        Transaction inNine = samples.transaction();
        mempool.add(Verified.trusted(inSeven), ACME, 7);
        mempool.add(Verified.trusted(inEight), ACME, 8);
        mempool.add(Verified.trusted(inNine), ACME, 9);
        assertThat(values(mempool.pendingSinceBefore(9, 10, 1 << 20))).containsExactly(inSeven, inEight);
        assertThat(values(mempool.pendingSinceBefore(9, 1, 1 << 20))).containsExactly(inSeven);
        assertThat(mempool.pendingSinceBefore(7, 10, 1 << 20)).isEmpty();
    }

    @Test
    void invalidConfigurationsAreRefused() {
        assertThatThrownBy(() -> new MempoolConfig(0, 1 << 20, 1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new MempoolConfig(1, 100, 1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new MempoolConfig(1, 1 << 20, 2)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new MempoolConfig(1, MempoolConfig.MAX_BYTES + 1, 1))
                .isInstanceOf(IllegalArgumentException.class);
        int most = Integer.MAX_VALUE;
        assertThat(new MempoolConfig(most, MempoolConfig.MAX_BYTES, most).senderBytes())
                .isEqualTo(MempoolConfig.MAX_BYTES);
    }

    @Test
    void theMempoolBehavesLikeANaiveList() {
        for (int seed = 0; seed < 60; seed++) {
            followTheModel(seed);
        }
    }

    /** Random operations, each checked against a plain list of (transaction, mark). */
    private static void followTheModel(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Samples samples = new Samples(seed);
        List<PublicKey> senders =
                Stream.generate(() -> PublicKey.of(samples.bytes(32))).limit(5).toList();
        // The pool holds the quotas of all senders, so it never evicts.
        int quota = 1 + random.nextInt(6);
        MempoolConfig config =
                new MempoolConfig(senders.size() * quota, senders.size() * (70_000L + random.nextInt(20_000)), quota);
        Mempool mempool = new Mempool(config, MempoolTest::accuses);
        NaivePool model = new NaivePool(config);
        List<Transaction> ever = new ArrayList<>();
        for (int step = 0; step < 400; step++) {
            String context = "seed " + seed + " step " + step;
            int choice = random.nextInt(10);
            if (choice < 6) {
                Transaction transaction = choice == 0 && !ever.isEmpty()
                        ? ever.get(random.nextInt(ever.size()))
                        : samples.transaction(
                                senders.get(random.nextInt(senders.size())),
                                step + random.nextInt(100),
                                random.nextInt(6_000));
                ever.add(transaction);
                assertThat(code(mempool.add(Verified.trusted(transaction), ACME, step)))
                        .as(context)
                        .isEqualTo(model.add(transaction, step));
            } else if (choice < 8 && !ever.isEmpty()) {
                List<TransactionId> ids = IntStream.range(0, random.nextInt(4))
                        .mapToObj(i -> ever.get(random.nextInt(ever.size())).id())
                        .toList();
                mempool.remove(ids);
                model.held.removeIf(held -> ids.contains(held.transaction().id()));
            } else if (choice == 8) {
                BlockTime now = new BlockTime(step);
                assertThat(mempool.dropExpired(now)).as(context).isEqualTo(model.dropExpired(now));
            } else {
                int count = random.nextInt(8);
                int bytes = random.nextInt(20_000);
                long mark = random.nextInt(step + 1);
                Predicate<Transaction> skip = transaction -> transaction.size() % 3 == 0;
                assertThat(FairOrder.of(mempool, skip))
                        .as(context)
                        .isEqualTo(model.fill(
                                model.held.size(), Integer.MAX_VALUE, held -> !skip.test(held.transaction())));
                assertThat(values(mempool.pendingSinceBefore(mark, count, bytes)))
                        .as(context)
                        .isEqualTo(model.fill(count, bytes, held -> held.mark() < mark));
            }
            List<Transaction> order = all(mempool);
            assertThat(bySender(order)).as(context).isEqualTo(bySender(model.transactions()));
            // The model knows the order of each key. How keys take turns is left to MemberSharesTest.
            model.held.sort(Comparator.comparingInt(held -> order.indexOf(held.transaction())));
            assertThat(mempool.count()).as(context).isEqualTo(model.held.size());
            assertThat(mempool.bytes()).as(context).isEqualTo(model.bytes());
        }
    }

    @ParameterizedTest
    @CsvSource({"8, 200", "100, 6000"})
    void aFullMempoolKeepsItsLimitsAndTheOrderOfEachKey(int transactions, int operationBytes) {
        // Short transactions reach the limit on the count first, and long ones the limit on the bytes.
        for (int seed = 0; seed < 20; seed++) {
            overfill(seed, new MempoolConfig(transactions, Transaction.MAX_BYTES, transactions), operationBytes);
        }
    }

    /** Random operations of three members with two keys each. Which transaction is evicted is left open. */
    private static void overfill(int seed, MempoolConfig config, int operationBytes) {
        SplittableRandom random = new SplittableRandom(seed);
        Samples samples = new Samples(seed);
        List<PublicKey> senders =
                Stream.generate(() -> PublicKey.of(samples.bytes(32))).limit(6).toList();
        Mempool mempool = new Mempool(config, MempoolTest::accuses);
        List<Transaction> held = new ArrayList<>(); // in the order of arrival
        int refused = 0;
        int evicted = 0;
        for (int step = 0; step < 300; step++) {
            String context = "seed " + seed + " step " + step;
            int choice = random.nextInt(10);
            if (choice < 8) {
                int sender = random.nextInt(senders.size());
                Transaction transaction = samples.transaction(
                        senders.get(sender), step + random.nextInt(100), random.nextInt(operationBytes));
                String code = code(mempool.add(
                        Verified.trusted(transaction), new Share("member-" + sender / 2, Share.Kind.GENERAL), step));
                evicted += held.removeIf(one -> !mempool.contains(one.id())) ? 1 : 0;
                refused += code.equals("MEMPOOL_FULL") ? 1 : 0;
                if (code.equals("added")) {
                    held.add(transaction);
                }
            } else if (choice == 8 && !held.isEmpty()) {
                mempool.remove(List.of(held.remove(random.nextInt(held.size())).id()));
            } else {
                List<TransactionId> expired = mempool.dropExpired(new BlockTime(step));
                held.removeIf(one -> expired.contains(one.id()));
            }
            List<Transaction> content = all(mempool);
            assertThat(bySender(content)).as(context).isEqualTo(bySender(held));
            assertThat(mempool.count())
                    .as(context)
                    .isEqualTo(content.size())
                    .isLessThanOrEqualTo(config.transactions());
            assertThat(mempool.bytes()).as(context).isEqualTo(sizeOf(content)).isLessThanOrEqualTo(config.bytes());
        }
        assertThat(refused)
                .as("seed %d: additions that the full pool refused", seed)
                .isPositive();
        assertThat(evicted).as("seed %d: additions that evicted", seed).isPositive();
    }

    private static Map<PublicKey, List<Transaction>> bySender(List<Transaction> transactions) {
        return transactions.stream()
                .collect(Collectors.groupingBy(Transaction::sender, TreeMap::new, Collectors.toList()));
    }

    private record Held(Transaction transaction, long mark) {}

    private static final class NaivePool {
        private final MempoolConfig config;
        private final List<Held> held = new ArrayList<>();

        NaivePool(MempoolConfig config) {
            this.config = config;
        }

        String add(Transaction transaction, long mark) {
            if (transactions().contains(transaction)) {
                return "known";
            }
            List<Transaction> ofSender = transactions().stream()
                    .filter(other -> other.sender().equals(transaction.sender()))
                    .toList();
            if (ofSender.size() == config.senderTransactions()
                    || sizeOf(ofSender) + transaction.size() > config.senderBytes()) {
                return "TOO_MANY_PENDING";
            }
            held.add(new Held(transaction, mark));
            return "added";
        }

        List<TransactionId> dropExpired(BlockTime now) {
            List<TransactionId> expired = transactions().stream()
                    .filter(transaction -> transaction.expiry().millis() < now.millis())
                    .sorted(Comparator.comparing(Transaction::expiry).thenComparing(Transaction::id))
                    .map(Transaction::id)
                    .toList();
            held.removeIf(one -> expired.contains(one.transaction().id()));
            return expired;
        }

        List<Transaction> fill(int count, int bytes, Predicate<Held> wanted) {
            List<Transaction> chosen = new ArrayList<>();
            for (Held one : held.stream().filter(wanted).toList()) {
                if (chosen.size() == count || sizeOf(chosen) + one.transaction().size() > bytes) {
                    break;
                }
                chosen.add(one.transaction());
            }
            return chosen;
        }

        List<Transaction> transactions() {
            return held.stream().map(Held::transaction).toList();
        }

        long bytes() {
            return sizeOf(transactions());
        }
    }

    private static long sizeOf(List<Transaction> transactions) {
        return transactions.stream().mapToLong(Transaction::size).sum();
    }

    private static boolean skipNone(Transaction transaction) {
        return false;
    }

    private static Mempool mempool(int transactions, int share) {
        return new Mempool(new MempoolConfig(transactions, 1 << 20, share), MempoolTest::accuses);
    }

    private List<Transaction> addAll(Mempool mempool, int count) {
        List<Transaction> given = Stream.generate(() -> samples.transaction(anna, 1_000, 1))
                .limit(count)
                .toList();
        for (Transaction transaction : given) {
            assertThat(mempool.add(Verified.trusted(transaction), ACME, 0)).isEqualTo(new Admission.Added());
        }
        return given;
    }

    private static List<Transaction> all(Mempool mempool) {
        return FairOrder.of(mempool, MempoolTest::skipNone);
    }

    private static List<Transaction> values(List<Verified<Transaction>> verified) {
        return verified.stream().map(Verified::value).toList();
    }

    private static String code(Admission admission) {
        if (admission instanceof Admission.Rejected refused) {
            return refused.rejection().code();
        }
        return admission instanceof Admission.Known ? "known" : "added";
    }

    /** Four short transactions can take all the work of a block, so a block may end before each source had a turn. */
    @ParameterizedTest
    @ValueSource(ints = {20, 20_000})
    void turnsContinueAcrossBlocks(int bytes) {
        Mempool mempool = mempool(1_000, 1_000);
        for (int i = 0; i < 400; i++) {
            Transaction costly = of(anna, i, List.of(new byte[20]));
            mempool.add(Verified.trusted(costly), new Share("evil-" + i % 8, Share.Kind.GENERAL), 0);
        }
        Transaction honest = of(bela, 0, List.of(new byte[bytes]));
        mempool.add(Verified.trusted(honest), ACME, 0);

        int blocks = 0;
        while (mempool.contains(honest.id())) {
            mempool.remove(all(mempool).stream().limit(4).map(Transaction::id).toList());
            blocks++;
        }

        assertThat(blocks).isEqualTo(3);
    }

    @Test
    void aLeaderCannotUseUpASourcesTurnWithALaterTransaction() {
        Mempool mempool = mempool(10, 10);
        List<Transaction> own = addAll(mempool, 2);
        Transaction other = samples.transaction();
        mempool.add(Verified.trusted(other), new Share("bolt", Share.Kind.GENERAL), 0);

        mempool.remove(List.of(own.get(1).id()));

        assertThat(all(mempool)).containsExactly(own.get(0), other);
    }
}
