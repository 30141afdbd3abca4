package io.quorate.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.TransactionId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** consensus.md, Idle. The block interval is 1 s. */
@Tag("simulation")
@Tag("full")
class EmptyBlockAttackTest {
    private static final int SECONDS = 15;

    private final Cluster cluster = new Cluster(1, 1, 1, 1, 1).startAll();

    /** Each transaction is pending at one validator, which passes it on, and has expired when the leader gets it. */
    private void submitExpiringTransactions() {
        Clients clients = cluster.world.clients();
        Signer sender = cluster.world.keys().of(0).operator();
        for (int i = 0; i < SECONDS * 50; i++) {
            clients.submit(clients.expiring(sender, 1, Clients.put(clients.name("late"), "x")), cluster.node(i % 4));
            cluster.runFor(Duration.ofMillis(20));
        }
    }

    @Test
    void transactionsThatExpireOnTheirWayCauseFewEmptyBlocksAndDelayNobody() {
        cluster.runUntil(Duration.ofSeconds(30), () -> cluster.lowestHeight() > 0);
        long first = cluster.height(0);

        submitExpiringTransactions();

        long empty = LongStream.rangeClosed(first + 1, cluster.height(0))
                .mapToObj(height ->
                        cluster.node(0).store().block(new Height(height)).orElseThrow())
                .map(Block::transactions)
                .filter(transactions -> transactions.isEmpty())
                .count();

        assertThat(empty).as("no more than on an idle chain").isLessThanOrEqualTo(SECONDS);
        TransactionId honest = cluster.submit(1);
        cluster.runUntil(Duration.ofMillis(100), () -> cluster.isFinal(honest));
    }

    @Test
    void aValidatorsPassesCauseAtMostTwoEmptyBlocksInEachDeltaAndDelayNobody() {
        cluster.runUntil(Duration.ofSeconds(30), () -> cluster.lowestHeight() > 0);
        long first = cluster.height(0);

        passForSomeSeconds();

        assertThat(cluster.height(0) - first)
                .isBetween(
                        2L * SECONDS,
                        2 * 1_000L * SECONDS / cluster.world.scenario().chain().deltaMillis());
        TransactionId honest = cluster.submit(1);
        cluster.runUntil(Duration.ofMillis(100), () -> cluster.isFinal(honest));
    }

    private void passForSomeSeconds() {
        for (int i = 0; i < SECONDS * 50; i++) {
            int to = i % 3;
            cluster.node(to)
                    .receive(
                            cluster.node(3),
                            new Message.TransactionsMessage(
                                    Optional.of(cluster.replica(to).round()), List.of()));
            cluster.runFor(Duration.ofMillis(20));
        }
    }
}
