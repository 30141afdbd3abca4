package io.quorate.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.node.config.Chains;
import io.quorate.node.log.ClockLog;
import io.quorate.node.rpc.LogCapture;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A wrong clock is blamed on the machine that has it, by each of four validators that lead in turn. */
class LeaderClocksTest {
    private static final long BEGIN = 1_000_000;
    private static final Genesis GENESIS = Chains.load("local4");
    private static final ValidatorSet SET = GENESIS.validators();

    private final LogCapture log = new LogCapture("quorate.consensus");
    private long millis = BEGIN;
    private long parentTime = BEGIN - 1_000;
    private BlockId parent = new BlockId(Hash.ZERO);
    private long height;

    @AfterEach
    void close() {
        log.close();
    }

    /** What the clock of validator {@code self} sees of an idle chain, given how far each clock is ahead. */
    private LeaderClocks seenBy(int self, int... secondsAhead) {
        LeaderClocks clocks = new LeaderClocks(
                epoch -> Optional.of(SET),
                SET.get(new ValidatorIndex(self)).key()::equals,
                () -> Instant.ofEpochMilli(millis + secondsAhead[self] * 1_000L));
        for (int view = 0; view < 40; view++) {
            propose(clocks, view % 4, secondsAhead[view % 4]);
        }
        return clocks;
    }

    private void propose(LeaderClocks clocks, int leader, int ahead) {
        propose(clocks, leader, leader, ahead);
    }

    private void propose(LeaderClocks clocks, int leader, int named, int ahead) {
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
        clocks.proposed(Round.of(1, height), new ValidatorIndex(leader), Block.of(header, List.of()));
    }

    private static Map<String, Long> wrong(LeaderClocks clocks) {
        Map<String, Long> names = new TreeMap<>();
        clocks.offsets().wrong().forEach((key, offset) -> names.put(names().of(key), offset.toMillis()));
        return names;
    }

    private static ValidatorNames names() {
        return new ValidatorNames(GENESIS, epoch -> Optional.of(SET), () -> key -> Optional.empty());
    }

    @Test
    void theOthersNameAFastClock() {
        for (int self = 0; self < 3; self++) {
            LeaderClocks clocks = seenBy(self, 0, 0, 0, 5);

            assertThat(wrong(clocks)).containsExactly(Map.entry("dave", 5_000L));
            assertThat(clocks.offsets().isOwnWrong()).isFalse();
        }
    }

    @Test
    void aMachineWithAFastClockBlamesItself() {
        LeaderClocks clocks = seenBy(3, 0, 0, 0, 5);

        assertThat(wrong(clocks)).isEmpty();
        assertThat(clocks.offsets().isOwnWrong()).isTrue();
        assertThat(clocks.offsets().own()).isPositive();
    }

    @Test
    void aMachineWithASlowClockBlamesItself() {
        LeaderClocks clocks = seenBy(3, 0, 0, 0, -5);

        assertThat(wrong(clocks)).isEmpty();
        assertThat(clocks.offsets().own()).isEqualTo(Duration.ofSeconds(-5));
    }

    @Test
    void halfOfTheClocksAreNoMajority() {
        LeaderClocks clocks = seenBy(0, 0, 5, 0, 5);

        assertThat(wrong(clocks)).containsOnlyKeys("bob", "dave");
        assertThat(clocks.offsets().own()).isZero();
    }

    @Test
    void equalClocksAreRight() {
        LeaderClocks clocks = seenBy(1, 0, 0, 0, 0);

        assertThat(wrong(clocks)).isEmpty();
        assertThat(clocks.offsets().own()).isZero();
    }

    @Test
    void aWrongClockIsLoggedOnceAnHour() {
        LeaderClocks clocks = seenBy(0, 0, 0, 0, 5);
        long[] nanos = {0};
        ClockLog clockLog = new ClockLog(names(), () -> nanos[0]);
        for (int minute = 0; minute < 90; minute++) {
            clockLog.check(clocks.offsets());
            nanos[0] += Duration.ofMinutes(1).toNanos();
        }

        assertThat(log.lines())
                .hasSize(2)
                .allMatch(line -> line.startsWith("the clock of dave is 5.0 s ahead of that of most validators"));
    }

    /** A node that starts or was paused reads old proposals. */
    @Test
    void blocksThatWaitedInAQueueMakeNoClockSlow() {
        long read = BEGIN + 42_000;
        LeaderClocks clocks =
                new LeaderClocks(epoch -> Optional.of(SET), key -> false, () -> Instant.ofEpochMilli(read));
        for (int view = 0; view < 40; view++) {
            propose(clocks, view % 4, 0);

            assertThat(wrong(clocks)).isEmpty();
            assertThat(clocks.offsets().isOwnWrong()).isFalse();
        }
    }

    @Test
    void aMachineWithAFastClockBlamesNobodyElseAtAnyTime() {
        LeaderClocks clocks = new LeaderClocks(
                epoch -> Optional.of(SET),
                SET.get(new ValidatorIndex(3)).key()::equals,
                () -> Instant.ofEpochMilli(millis + 5_000));
        for (int view = 0; view < 60; view++) {
            propose(clocks, view % 3, 0);

            assertThat(wrong(clocks)).isEmpty();
        }
        assertThat(clocks.offsets().isOwnWrong()).isTrue();
    }

    @Test
    void aLeaderThatNamesAnotherProposerMeasuresNobody() {
        LeaderClocks clocks = seenBy(0, 0, 0, 0, 0);

        for (int view = 0; view < 10; view++) {
            propose(clocks, 1, 99, 60);
            propose(clocks, 1, 2, 60);
        }

        assertThat(wrong(clocks)).isEmpty();
    }

    @Test
    void aBlockFromTheEndOfTimeOverflowsNothing() {
        LeaderClocks clocks = seenBy(0, 0, 0, 0, 0);
        parentTime = Long.MAX_VALUE;

        propose(clocks, 1, 0);

        assertThat(clocks.offsets().wrong().values()).containsExactly(Duration.ofDays(36_500));
    }
}
