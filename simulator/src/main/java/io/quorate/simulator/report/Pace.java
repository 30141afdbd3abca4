package io.quorate.simulator.report;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Round;
import io.quorate.simulator.cluster.RunObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Measures the waits of the timed writes of one run, and the rate at which its blocks become final. Not thread-safe. */
public final class Pace implements RunObserver {
    private final List<Long> waitMicros = new ArrayList<>();
    private long height;
    private long transactions;
    private long firstMicros;
    private long lastMicros;

    @Override
    public void wrote(long micros, long boundMicros) {
        waitMicros.add(micros);
    }

    @Override
    public void finalized(long now, int machine, Round round, Block block) {
        if (block.height().number() <= height) {
            return;
        }
        height = block.height().number();
        lastMicros = now;
        // The validators check for copies of themselves before the first block, which says nothing about the rate.
        if (height == 1) {
            firstMicros = now;
        } else {
            transactions += block.transactions().size();
        }
    }

    /** Returns a sentence about the writes and one about the rates, each only if there was something to measure. */
    public List<String> describe() {
        List<String> sentences = new ArrayList<>();
        List<Long> sorted = waitMicros.stream().sorted().toList();
        if (!sorted.isEmpty()) {
            sentences.add(String.format(
                    Locale.ROOT,
                    "Of %d timed writes, the median took %d ms, and the slowest %d ms.",
                    sorted.size(),
                    sorted.get(sorted.size() / 2) / 1_000,
                    sorted.getLast() / 1_000));
        }
        double seconds = (lastMicros - firstMicros) / 1e6;
        if (seconds > 0) {
            sentences.add(String.format(
                    Locale.ROOT,
                    "In each second, %.1f blocks with %.1f transactions became final.",
                    (height - 1) / seconds,
                    transactions / seconds));
        }
        return sentences;
    }
}
