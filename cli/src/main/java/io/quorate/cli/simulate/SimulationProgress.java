package io.quorate.cli.simulate;

import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.simulator.cluster.RunObserver;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Reports the progress of a long simulation every ten seconds of real time. The simulation itself uses no clock. */
final class SimulationProgress implements RunObserver {
    private static final long REPORT_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();
    /** The clock is read once for this many messages. */
    private static final int MESSAGES_PER_CHECK = 256;

    private final LongSupplier nanos;
    private final Consumer<String> lines;
    private Round latest = Round.GENESIS;
    private long views;
    private long messages;
    private long next;

    SimulationProgress(LongSupplier nanos, Consumer<String> lines) {
        this.nanos = nanos;
        this.lines = lines;
        this.next = nanos.getAsLong() + REPORT_INTERVAL_NANOS;
    }

    @Override
    public void entered(long now, int machine, Round round, int leader) {
        if (round.isAfter(latest)) {
            views += round.epoch().equals(latest.epoch())
                    ? round.view().number() - latest.view().number()
                    : round.view().number();
            latest = round;
        }
    }

    @Override
    public void delivered(long now, int from, int to, Message message) {
        messages++;
        if (messages % MESSAGES_PER_CHECK == 0 && nanos.getAsLong() - next >= 0) {
            next = nanos.getAsLong() + REPORT_INTERVAL_NANOS;
            lines.accept(String.format(
                    Locale.ROOT, "%10.1f s virtual   %d views   %d messages", now / 1e6, views, messages));
        }
    }
}
