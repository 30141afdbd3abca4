package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.Samples;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Offenders;
import io.quorate.protocol.limits.WorkClocks;
import io.quorate.protocol.mempool.Entry;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.port.PendingTransaction;
import io.quorate.protocol.replica.TransactionRouter.Arrival;
import io.quorate.protocol.types.BlockLimits;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** network.md, The gossip of a member. */
class GossipAllowanceTest {
    private static final BlockLimits LIMITS = new BlockLimits(1 << 20, 1_000);

    /** So many transactions of 64 kB make four blocks. */
    private static final int ALLOWED = 66;

    private final Offenders offenders = new LimitTree(WorkClocks.of(() -> 0)).offenders();
    private final GossipAllowance allowance = new GossipAllowance(offenders);
    private long salt;

    private Entry add(String member, Share.Kind kind) {
        Transaction transaction = Samples.unsigned(PublicKey.of(new byte[32]), salt, 64_000);
        Entry entry = new Entry(
                Verified.trusted(transaction),
                new Share(member, kind),
                0,
                false,
                salt++,
                new PendingTransaction(transaction, member));
        allowance.added(entry, new Arrival(transaction, Optional.empty()), LIMITS);
        return entry;
    }

    private List<Entry> flood(int count) {
        return Stream.generate(() -> add("mallory", Share.Kind.GENERAL))
                .limit(count)
                .toList();
    }

    private void tick() {
        allowance.onTick(LIMITS, new BlockTime(Long.MAX_VALUE / 2));
    }

    private boolean isWithheld(Entry entry) {
        return allowance.isWithheld(entry.transaction().id());
    }

    private List<Transaction> release() {
        return allowance.release(LIMITS, any -> true).stream()
                .map(Arrival::transaction)
                .toList();
    }

    @Test
    void aFloodIsWithheldBeyondFourBlocksAndDelaysNeitherAnotherMemberNorItsOwnLane() {
        List<Entry> flood = flood(100);

        assertThat(flood).filteredOn(this::isWithheld).isEqualTo(flood.subList(ALLOWED, 100));
        assertThat(isWithheld(add("acme", Share.Kind.GENERAL))).isFalse();
        assertThat(isWithheld(add("mallory", Share.Kind.PREPAID))).isFalse();
    }

    @Test
    void aMemberWhoseTransactionsBecomeFinalHasThemAllForwardedInOrderAndIsNotNamed() {
        List<Entry> load = flood(200);

        for (int next = 0; next + ALLOWED < load.size(); next++) {
            allowance.finalized(load.get(next));
            load.get(next).pending().withdraw();
            assertThat(release()).containsExactly(load.get(next + ALLOWED).transaction());
        }
        tick();

        assertThat(offenders.recent()).isEmpty();
    }

    @Test
    void withoutFinalityEachTickReleasesTheOldest() {
        List<Entry> flood = flood(100);

        tick();

        assertThat(release())
                .containsExactly(
                        flood.get(ALLOWED).transaction(), flood.get(ALLOWED + 1).transaction());
    }

    @Test
    void aTransactionDoesNotWaitBehindThoseThatExpireSoon() {
        List<Entry> flood = flood(100);
        Transaction lasting = flood.get(99).transaction();

        tick();

        assertThat(allowance.release(LIMITS, lasting::equals))
                .map(Arrival::transaction)
                .containsExactly(lasting);
        assertThat(flood.subList(ALLOWED, 99)).allMatch(this::isWithheld);
    }

    @Test
    void aMemberWhoseExcessKeepsExpiringGainsNoRoomByFinalityAndIsNamed() {
        flood(200).forEach(entry -> entry.pending().withdraw());

        for (int ticks = 0; ticks < 20; ticks++) {
            assertThat(offenders.recent()).isEmpty();
            tick();
            List<Entry> next = flood(15);
            assertThat(next).filteredOn(entry -> !isWithheld(entry)).hasSize(2).allSatisfy(allowance::finalized);
            next.forEach(entry -> entry.pending().withdraw());
        }

        assertThat(offenders.recent()).singleElement().satisfies(offender -> {
            assertThat(offender.member()).isEqualTo("mallory");
            assertThat(offender.exceeded()).containsExactly("gossip");
        });
    }
}
