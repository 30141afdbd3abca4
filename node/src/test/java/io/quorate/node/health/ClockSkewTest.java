package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.network.LogCapture;
import io.quorate.node.config.Chains;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A wrong clock is blamed on the machine that has it, by each of four validators that lead in turn. */
class ClockSkewTest {
    private static final long BEGIN = 1_000_000;
    private static final Genesis GENESIS = Chains.load("local4");

    private final LogCapture log = new LogCapture("quorate.consensus");
    private long millis = BEGIN;
    private long parentTime = BEGIN - 1_000;
    private BlockId parent = new BlockId(Hash.ZERO);
    private long height;
    private long nanos;

    @AfterEach
    void close() {
        log.close();
    }

    /** What the clock of validator {@code self} sees of an idle chain, given how far each clock is ahead. */
    private HealthFixture seenBy(int self, int... secondsAhead) {
        HealthFixture clocks = node(keysOf(self), () -> millis + secondsAhead[self] * 1_000L);
        for (int view = 0; view < 40; view++) {
            propose(clocks, view % 4, secondsAhead[view % 4]);
        }
        return clocks;
    }

    private void propose(HealthFixture clocks, int leader, int ahead) {
        propose(clocks, leader, leader, ahead);
    }

    private void propose(HealthFixture clocks, int leader, int named, int ahead) {
        millis += 1_000;
        // consensus.md, Blocks and execution: the later of the parent's time and the proposer's clock
        parentTime = Math.max(parentTime, millis + ahead * 1_000L);
        BlockHeader header = new BlockHeader(
                BlockHeader.VERSION,
                GENESIS.chain(),
                new Epoch(1),
                new Height(++height),
                parent,
                new ValidatorIndex(named),
                new BlockTime(parentTime),
                0,
                0,
                0,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO,
                Hash.ZERO);
        parent = header.id();
        clocks.activity.proposed(Round.of(1, height), new ValidatorIndex(leader), Block.of(header, List.of()));
    }

    private static Map<String, Long> wrong(HealthFixture clocks) {
        Map<String, Long> names = new TreeMap<>();
        clocks.check()
                .validators()
                .forEach(validator ->
                        validator.clockSkew().ifPresent(skew -> names.put(validator.name(), skew.toMillis())));
        return names;
    }

    private HealthFixture node(VotingKeys keys, LongSupplier wallMillis) {
        return new HealthFixture(keys, Duration.ofSeconds(1), () -> nanos, wallMillis);
    }

    private static VotingKeys keysOf(int validator) {
        return VotingKeys.of(
                DevelopmentKeys.byName(GENESIS.members().get(validator).name())
                        .orElseThrow()
                        .consensus()
                        .signer());
    }

    @Test
    void otherNodesReportAValidatorWithAFastClock() {
        for (int self = 0; self < 3; self++) {
            HealthFixture clocks = seenBy(self, 0, 0, 0, 5);

            assertThat(wrong(clocks)).containsExactly(Map.entry("dave", 5_000L));
            assertThat(clocks.check().clockSkew()).isEmpty();
        }
    }

    @Test
    void aMachineWithAFastClockBlamesItself() {
        HealthFixture clocks = seenBy(3, 0, 0, 0, 5);

        assertThat(wrong(clocks)).isEmpty();
        assertThat(clocks.check().clockSkew()).isPresent();
        assertThat(clocks.check().clockOffset()).isPositive();
    }

    @Test
    void aMachineWithASlowClockBlamesItself() {
        HealthFixture clocks = seenBy(3, 0, 0, 0, -5);

        assertThat(wrong(clocks)).isEmpty();
        assertThat(clocks.check().clockOffset()).isEqualTo(Duration.ofSeconds(-5));
    }

    @Test
    void noClockIsReportedWhenTheClocksSplitInHalves() {
        HealthFixture clocks = seenBy(0, 0, 5, 0, 5);

        assertThat(wrong(clocks)).containsOnlyKeys("bob", "dave");
        assertThat(clocks.check().clockOffset()).isZero();
    }

    @Test
    void noSkewIsReportedWhenAllClocksAgree() {
        HealthFixture clocks = seenBy(1, 0, 0, 0, 0);

        assertThat(wrong(clocks)).isEmpty();
        assertThat(clocks.check().clockOffset()).isZero();
    }

    @Test
    void aWrongClockIsLoggedOnceAnHour() {
        HealthFixture clocks = seenBy(0, 0, 0, 0, 5);
        for (int minute = 0; minute < 90; minute++) {
            clocks.check();
            nanos += Duration.ofMinutes(1).toNanos();
        }

        assertThat(log.lines())
                .filteredOn(line -> line.contains("clock"))
                .hasSize(2)
                .allMatch(line -> line.startsWith("the clock of dave is 5.0 s ahead of that of most validators"));
    }

    /** A node that starts or was paused reads old proposals. */
    @Test
    void queueingDelayIsNotMistakenForASlowClock() {
        long read = BEGIN + 42_000;
        HealthFixture clocks = node(VotingKeys.of(), () -> read);
        for (int view = 0; view < 40; view++) {
            propose(clocks, view % 4, 0);

            assertThat(wrong(clocks)).isEmpty();
            assertThat(clocks.check().clockSkew()).isEmpty();
        }
    }

    @Test
    void proposalsThatANodeReadsLateWhileItCatchesUpSayNothingOfItsClock() {
        HealthFixture clocks = node(VotingKeys.of(), () -> millis + 8_000);
        for (int view = 0; view < 40; view++) {
            clocks.check(HealthMonitorTest.at(6, new Waiting.Start(), Optional.of(100L)), List.of());
            propose(clocks, view % 4, 0);
        }
        assertThat(clocks.check().clockSkew()).isEmpty();
    }

    @Test
    void aMachineWithAFastClockBlamesNobodyElseAtAnyTime() {
        HealthFixture clocks = node(keysOf(3), () -> millis + 5_000);
        for (int view = 0; view < 60; view++) {
            propose(clocks, view % 3, 0);

            assertThat(wrong(clocks)).isEmpty();
        }
        assertThat(clocks.check().clockSkew()).isPresent();
    }

    @Test
    void blockWithAFalseProposerIsIgnoredForClockSkew() {
        HealthFixture clocks = seenBy(0, 0, 0, 0, 0);

        for (int view = 0; view < 10; view++) {
            propose(clocks, 1, 99, 60);
            propose(clocks, 1, 2, 60);
        }

        assertThat(wrong(clocks)).isEmpty();
    }

    @Test
    void maxTimestampDoesNotOverflowClockSkew() {
        HealthFixture clocks = seenBy(0, 0, 0, 0, 0);
        parentTime = Long.MAX_VALUE;

        propose(clocks, 1, 0);

        assertThat(wrong(clocks).values())
                .containsExactly(Duration.ofDays(36_500).toMillis());
    }
}
