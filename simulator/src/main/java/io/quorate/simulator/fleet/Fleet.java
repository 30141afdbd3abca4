package io.quorate.simulator.fleet;

import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Runs many seeds in parallel, each as its own run, and sums up their results. Thread-safe. */
public final class Fleet {
    /** Maximum number of failures that are kept. All are counted and reported to the listener. */
    private static final int MAX_FAILURES = 100;

    private final long views;
    private final LongFunction<Scenario> scenarios;
    private final Listener listener;
    private final Function<Scenario, RunResult> run;
    private final TreeMap<String, Long> mix = new TreeMap<>();
    private final List<FailedSeed> failures = new ArrayList<>();
    private long failed;
    private long runs;
    private long viewsRun;
    private long messages;
    private long crashes;
    private volatile boolean exhausted;

    /** Receives the results of runs, one at a time. */
    public interface Listener {
        /** A run ended, with or without a failure. */
        void ran();

        /** A run failed. Called before {@link #ran}. */
        void failed(FailedSeed failure);
    }

    /** Creates a fleet that runs the scenario of each seed, with a number of views before the network heals. */
    public Fleet(long views, LongFunction<Scenario> scenarios, Listener listener, Function<Scenario, RunResult> run) {
        this.views = views;
        this.scenarios = scenarios;
        this.listener = listener;
        this.run = run;
    }

    /**
     * Runs consecutive seeds on {@code jobs} threads, until {@code keepRunning} returns false or memory is exhausted.
     */
    public void run(long firstSeed, int jobs, BooleanSupplier keepRunning) throws InterruptedException {
        AtomicLong next = new AtomicLong(firstSeed);
        ParallelRuns.repeat(jobs, () -> !exhausted && keepRunning.getAsBoolean(), () -> run(next.getAndIncrement()));
    }

    /**
     * Runs one seed. An error of the simulator is recorded as a failure of this seed, so that the other seeds still
     * run.
     */
    private void run(long seed) {
        RunResult result;
        try {
            result = run.apply(scenarios.apply(seed));
        } catch (OutOfMemoryError e) {
            exhausted = true;
            add(FailedSeed.of(seed, views, e));
            return;
        } catch (RuntimeException | Error e) {
            add(FailedSeed.of(seed, views, e));
            return;
        }
        add(result);
    }

    private synchronized void add(FailedSeed failure) {
        runs++;
        keep(failure);
        listener.ran();
    }

    private void keep(FailedSeed failure) {
        failed++;
        if (failures.size() < MAX_FAILURES) {
            failures.add(failure);
        }
        listener.failed(failure);
    }

    private synchronized void add(RunResult runResult) {
        runs++;
        viewsRun += runResult.views();
        messages += runResult.messages();
        crashes += runResult.crashes();
        for (ByzantineValidator byzantine : runResult.scenario().faulty()) {
            for (BehaviorKind kind : byzantine.behaviors()) {
                mix.merge(kind.label(), 1L, Long::sum);
            }
        }
        for (Fault fault : runResult.scenario().faults()) {
            mix.merge(fault.getClass().getSimpleName(), 1L, Long::sum);
        }
        if (!runResult.isGood()) {
            keep(FailedSeed.of(runResult));
        }
        listener.ran();
    }

    /** Number of ended runs. */
    public synchronized long runs() {
        return runs;
    }

    /** Total number of views. */
    public synchronized long views() {
        return viewsRun;
    }

    /** Total number of delivered messages. */
    public synchronized long messages() {
        return messages;
    }

    /** Total number of stopped nodes. */
    public synchronized long crashes() {
        return crashes;
    }

    /** How often each Byzantine behavior and each kind of fault took part. */
    public synchronized SortedMap<String, Long> mix() {
        return new TreeMap<>(mix);
    }

    /** Number of failed runs. */
    public synchronized long failed() {
        return failed;
    }

    /** The first failures. */
    public synchronized List<FailedSeed> failures() {
        return List.copyOf(failures);
    }
}
