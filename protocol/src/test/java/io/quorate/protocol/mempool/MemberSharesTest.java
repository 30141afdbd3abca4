package io.quorate.protocol.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.Samples;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How members share the mempool: consensus.md, Mempool. */
class MemberSharesTest {
    private static final int CAPACITY = 1_000;
    private static final Share ACME = new Share("acme", Share.Kind.GENERAL);
    private static final Share EVIL = new Share("evil", Share.Kind.GENERAL);
    private static final Share ACME_LANE = new Share("acme", Share.Kind.GOVERNANCE);
    private static final Share EVIL_LANE = new Share("evil", Share.Kind.GOVERNANCE);

    private final Samples samples = new Samples(1);
    private final Transaction like = samples.transaction();
    private final PublicKey honest = key();
    private final PublicKey stolen = key();
    private final Mempool mempool = new Mempool(new MempoolConfig(CAPACITY, 4 << 20, CAPACITY), any -> false);
    private int salt;

    private PublicKey key() {
        return PublicKey.of(samples.bytes(32));
    }

    private Transaction transaction(PublicKey sender, List<byte[]> operations) {
        return new Transaction.Draft(like.chain(), sender, new Transaction.Salt(0, salt++), like.expiry(), operations)
                .signed(like.signature());
    }

    private Transaction transaction(PublicKey sender) {
        return transaction(sender, List.of(new byte[1]));
    }

    private boolean add(Transaction transaction, Share share) {
        return mempool.add(Verified.trusted(transaction), share, 0) instanceof Admission.Added;
    }

    private List<Transaction> add(int count, PublicKey sender, Share share) {
        return Stream.generate(() -> transaction(sender))
                .limit(count)
                .filter(transaction -> add(transaction, share))
                .toList();
    }

    private List<Transaction> inOrder() {
        return FairOrder.of(mempool, any -> false);
    }

    /** A new key for each transaction. */
    private void floodWithManyKeys() {
        for (int i = 0; i < 2 * CAPACITY; i++) {
            add(transaction(key()), EVIL);
        }
        assertThat(mempool.count()).isEqualTo(CAPACITY);
    }

    @Test
    void aMemberHasOneShareHoweverManyKeysItUses() {
        floodWithManyKeys();

        List<Transaction> own = add(CAPACITY, honest, ACME);
        floodWithManyKeys();

        assertThat(own).hasSize(CAPACITY / 2);
        assertThat(inOrder()).containsAll(own);
        assertThat(inOrder().subList(0, 20)).containsAll(own.subList(0, 10));
    }

    @Test
    void aTransactionOvertakesAnotherMembersBacklog() {

        for (int i = 0; i < CAPACITY; i++) {
            add(transaction(stolen), EVIL);
        }
        Transaction own = transaction(honest);

        assertThat(add(own, ACME)).isTrue();

        assertThat(inOrder().subList(0, 2)).contains(own);
        assertThat(mempool.pendingSinceBefore(1, 2, 1 << 20))
                .as("it is also passed to leaders again")
                .extracting(Verified::value)
                .contains(own);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20_000})
    void neitherEmptyNorLongTransactionsGainAShareOfABlock(int bytes) {
        for (int i = 0; i < 100; i++) {
            add(transaction(stolen, bytes == 0 ? List.of() : List.of(new byte[bytes])), EVIL);
        }
        List<Transaction> own = add(50, honest, ACME);

        assertThat(inOrder().subList(0, bytes == 0 ? 100 : 51)).containsAll(own);
    }

    @Test
    void aMemberThatFillsThePoolWithBytesIsEvictedForAnother() {
        while (add(transaction(stolen, List.of(new byte[20_000])), EVIL)) {
            assertThat(mempool.bytes()).isLessThanOrEqualTo(4 << 20);
        }
        add(transaction(key(), List.of(new byte[20_000])), EVIL);

        assertThat(add(transaction(honest, List.of(new byte[60_000])), ACME)).isTrue();
        assertThat(mempool.bytes()).isLessThanOrEqualTo(4 << 20);
    }

    @Test
    void theKeysOfAMemberTakeTurns() {
        add(CAPACITY, stolen, ACME);

        List<Transaction> own = add(3, honest, ACME);

        assertThat(own).hasSize(3);
        assertThat(inOrder().subList(0, 6)).containsAll(own);
        assertThat(mempool.count()).isEqualTo(CAPACITY);
    }

    @Test
    void turnsContinueAcrossBlocksThatHoldOneTransaction() {
        add(100, key(), EVIL);
        add(100, stolen, ACME);
        Transaction own = add(1, honest, ACME).get(0);

        for (int block = 0; block < 4; block++) {
            mempool.remove(List.of(inOrder().get(0).id()));
        }

        assertThat(mempool.contains(own.id())).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 60_000})
    void prepaidCallsLeaveHalfOfTheLaneToGovernance(int bytes) {
        while (add(transaction(honest, List.of(new byte[bytes])), new Share("acme", Share.Kind.PREPAID))) {
            assertThat(mempool.bytes()).isLessThanOrEqualTo(Mempool.LANE_BYTES / 2);
        }

        assertThat(mempool.count()).isPositive();
        assertThat(add(100, honest, ACME_LANE)).hasSizeGreaterThanOrEqualTo(Mempool.LANE_TRANSACTIONS / 2);
    }

    @Test
    void eachMembersLaneIsBoundedAndOutsideTheOtherLimits() {
        List<Transaction> ordinary = add(CAPACITY, honest, ACME);

        assertThat(add(100, stolen, EVIL_LANE)).hasSize(Mempool.LANE_TRANSACTIONS);
        Transaction revocation = add(1, honest, ACME_LANE).get(0);

        assertThat(inOrder()).containsAll(ordinary);
        assertThat(inOrder().subList(0, 3)).contains(revocation);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 60_000})
    void aStolenKeyCannotKeepItsRevocationOutOfTheLane(int bytes) {
        while (add(transaction(stolen, List.of(new byte[bytes])), ACME_LANE)) {
            assertThat(mempool.bytes()).isLessThan(Mempool.LANE_BYTES + Transaction.MAX_BYTES);
        }

        Transaction revocation = transaction(honest);

        assertThat(add(revocation, ACME_LANE)).isTrue();
        assertThat(inOrder().subList(0, 2)).contains(revocation);
    }

    @Test
    void backlogDelaysOnlyTheKeyThatCausedIt() {
        add(900, stolen, ACME);

        Backlog backlog = mempool.backlog();

        assertThat(backlog.aheadOf(ACME, stolen)).isEqualTo(900).isEqualTo(backlog.longest());
        assertThat(backlog.aheadOf(ACME, honest)).isEqualTo(Backlog.BUSY);
        assertThat(backlog.aheadOf(ACME_LANE, stolen)).isEqualTo(1);
        assertThat(backlog.aheadOf(EVIL, key())).isEqualTo(1);
    }

    @Test
    void transactionsThatAreSetAsideDelayOnlyTheirOwnKey() {
        add(300, honest, ACME);
        PublicKey evil = key();
        add(600, evil, EVIL);
        List<Entry> aside = mempool.entries().stream()
                .filter(entry -> entry.share().equals(EVIL))
                .toList();
        assertThat(mempool.backlog().aheadOf(ACME, honest)).isEqualTo(300 + 301);

        aside.forEach(entry -> mempool.weigh(entry, Mempool.Counts.FOR_ITS_KEY));
        assertThat(mempool.backlog().aheadOf(ACME, honest)).isEqualTo(300);
        assertThat(mempool.backlog().aheadOf(EVIL, evil))
                .isEqualTo(600 + 300)
                .isEqualTo(mempool.backlog().longest());

        mempool.remove(aside.stream().map(entry -> entry.transaction().id()).toList());
        assertThat(mempool.backlog().longest()).isEqualTo(300);
    }

    @Test
    void longTransactionsOfAnotherMemberCountOnlyAsFarAsTheyGetTurns() {
        add(400, honest, ACME);
        PublicKey evil = key();
        for (int i = 0; i < 20; i++) {
            add(transaction(evil, List.of(new byte[50_000])), EVIL);
        }

        // Each takes as much of a block as 196 short ones, and weighs 25. So two of them go first.
        assertThat(mempool.backlog().aheadOf(ACME, honest)).isBetween(400 + 2 * 25, 400 + 3 * 25);
    }

    @Test
    void longTransactionsAndManyOperationsMakeALongerBacklog() {
        Transaction large = transaction(stolen, List.of(new byte[50_000]));
        add(large, ACME);
        add(transaction(stolen, Collections.nCopies(200, new byte[1])), ACME);

        assertThat(mempool.backlog().longest()).isEqualTo(25 + 26);

        mempool.remove(List.of(large.id()));
        assertThat(mempool.backlog().longest()).isEqualTo(26);
    }

    @Test
    void aRevokedKeyIsFoundAmongManyWithinAFewChecks() {
        for (int i = 0; i < 2 * Mempool.KEYS_PER_CHECK; i++) {
            add(1, key(), ACME);
        }
        add(5, stolen, ACME);
        add(5, stolen, ACME_LANE);

        for (int check = 0; check < 3; check++) {
            mempool.dropRefused(transaction -> transaction.sender().equals(stolen));
        }

        assertThat(mempool.count()).isEqualTo(2 * Mempool.KEYS_PER_CHECK);
        mempool.dropExpired(new BlockTime(Long.MAX_VALUE));
        assertThat(mempool.backlog().members()).isEmpty();
        assertThat(mempool.bytes()).isZero();
    }
}
