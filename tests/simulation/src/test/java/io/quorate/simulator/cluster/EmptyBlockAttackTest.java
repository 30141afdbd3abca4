package io.quorate.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.TransactionId;
import io.quorate.simulator.Simulation;
import io.quorate.simulator.plan.Plan;
import io.quorate.simulator.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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

    /** It proposes at once in its own views, and sends every leader messages without transactions. */
    @Test
    void aValidatorAddsNoMoreEmptyBlocksThanItHasTurns() {
        Scenario attack = Plan.parse("""
                send own transactions to itself on view in own-views
                withhold transactions; change own proposal with body none; send own finalize on sending own proposal
                send own transactions with transactions none to leader on tick
                """).scenario(1);
        List<Long> honestTimes = new ArrayList<>();
        RunObserver observer = new RunObserver() {
            @Override
            public void finalized(long now, int machine, Round round, Block block) {
                if (machine == 0 && attack.isHonest(block.header().proposer().number())) {
                    honestTimes.add(block.header().time().millis());
                }
            }

            @Override
            public boolean hasSeenEnough() {
                return honestTimes.size() == 6;
            }
        };

        assertThat(Simulation.run(attack, observer).violation()).isEmpty();

        assertThat(honestTimes.get(5) - honestTimes.get(0)).isGreaterThanOrEqualTo(5 * 1_000);
    }
}
