package io.quorate.benchmarks.system;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** What can be measured of a cluster, in an order in which no row disturbs the next. */
enum Row {
    COLD,
    HOUR,
    GROWTH,
    CPU,
    TRANSACTIONS,
    OPERATIONS,
    LATENCY,
    COMMANDS,
    MEMORY,
    STOP,
    RESTART,
    CATCHUP;

    static final String CLIENTS = "128";

    /** The keys of each client while the state must stay small. With a warm-up and five runs that makes 10,000. */
    static final String FEW_KEYS = "13";

    static final String THROUGHPUT = "transactions/s of 128 clients";

    private static final int SMALL_STATE = 50_000;
    private static final int LAST = MeasuredCluster.SIZE - 1;

    /** Over a minute, so that a queue that grows slowly and the pauses of periodic work show in the latency. */
    private static final Duration HELD = Duration.ofSeconds(75);

    /** Of the load generator, which is a new process each time. */
    static final Duration WARMUP = Duration.ofSeconds(3);

    /**
     * How long to measure.
     *
     * @param step duration of one load
     * @param rates the fixed rates of {@link #TRANSACTIONS}, per second
     * @param lasting duration of the load of {@link #HOUR}
     */
    record Effort(Duration step, List<Integer> rates, Duration lasting) {}

    /** Takes measured values. */
    interface Sink {
        void add(String figure, double value);
    }

    /** Measures once. */
    void measure(MeasuredCluster cluster, Effort effort, Sink sink) throws IOException, InterruptedException {
        switch (this) {
            case COLD -> cold(cluster, sink);
            case HOUR -> hour(cluster, effort, sink);
            case GROWTH -> growth(cluster, effort, sink);
            case CPU -> cpu(cluster, effort, sink);
            case TRANSACTIONS -> transactions(cluster, effort, sink);
            case OPERATIONS -> operations(cluster, effort, sink);
            case LATENCY -> latency(cluster, effort, sink);
            case COMMANDS -> commands(cluster, sink);
            case STOP -> stop(cluster, sink);
            case MEMORY -> memory(cluster, sink);
            case RESTART -> restart(cluster, sink);
            case CATCHUP -> catchUp(cluster, effort, sink);
        }
    }

    private static void cold(MeasuredCluster cluster, Sink sink) throws IOException, InterruptedException {
        Load load = cluster.loadDevnet(Duration.ofMinutes(1), "--clients", CLIENTS);
        sink.add("transactions/s, first minute of quorate devnet", load.rate());
    }

    /**
     * On a network of its own. Its clients write a million keys, and then the same ones again. With four keys in a
     * transaction, even a slow network writes them all within the hour.
     */
    private static void hour(MeasuredCluster cluster, Effort effort, Sink sink)
            throws IOException, InterruptedException {
        try (MeasuredCluster own = cluster.another()) {
            own.start();
            Load load = own.load(
                    Duration.ZERO, effort.lasting(), "--clients", "125", "--keys", "8000", "--operations", "4");
            String after = " after " + effort.lasting().toMinutes() + " minutes of load";
            sink.add("keys" + after, (double) own.keys());
            sink.add("resident memory" + after + ", MB", (double) own.residentMegabytes());
            sink.add("transactions/s of 4 operations meanwhile", load.rate());
        }
    }

    /** A small state stays small. In a large one the keys are new, so that no cache holds their paths. */
    private static void growth(MeasuredCluster cluster, Effort effort, Sink sink)
            throws IOException, InterruptedException {
        String keys = cluster.keys() < SMALL_STATE ? FEW_KEYS : "1000";
        sink.add(
                THROUGHPUT,
                cluster.load(WARMUP, effort.step(), "--clients", CLIENTS, "--keys", keys)
                        .rate());
    }

    /** At a rate that every build should sustain. */
    private static void cpu(MeasuredCluster cluster, Effort effort, Sink sink)
            throws IOException, InterruptedException {
        Load load = cluster.load(WARMUP, effort.step(), "--rate", "1000");
        sink.add("CPU of all validators per transaction at 1,000/s, us", load.micros());
    }

    private static void transactions(MeasuredCluster cluster, Effort effort, Sink sink)
            throws IOException, InterruptedException {
        for (int rate : effort.rates()) {
            Load load = cluster.load(WARMUP, HELD, "--rate", String.valueOf(rate));
            String at = String.format(Locale.ROOT, "%,d/s for %d s: ", rate, HELD.toSeconds());
            sink.add(at + "final transactions/s", load.rate());
            sink.add(at + "p50, ms", load.p50());
            sink.add(at + "p99, ms", load.p99());
            sink.add(at + "transactions that failed, stayed pending or were never sent", (double) load.lost());
        }
    }

    private static void operations(MeasuredCluster cluster, Effort effort, Sink sink)
            throws IOException, InterruptedException {
        Load load = cluster.load(WARMUP, effort.step(), "--clients", CLIENTS, "--operations", "16");
        sink.add("operations/s, 16 per transaction", load.operations());
    }

    private static void latency(MeasuredCluster cluster, Effort effort, Sink sink)
            throws IOException, InterruptedException {
        sink.add(
                "one client until final and durable, median, ms",
                cluster.load(WARMUP, effort.step()).p50());
    }

    private static void commands(MeasuredCluster cluster, Sink sink) throws IOException, InterruptedException {
        String url = cluster.urls().get(0);
        String name = "benchmark-" + System.nanoTime();
        var unused = cluster.command("instance", "register", name, "--rpc", url);
        cluster.awaitIdle();
        sink.add("quorate status, ms", cluster.command("status", "--rpc", url));
        sink.add(
                "quorate vote until final, ms",
                cluster.command("vote", "--instance", name, "--decision", name, "--value", "yes", "--rpc", url));
        sink.add("quorate key inspect, ms", cluster.command("key", "inspect", "--alice"));
    }

    /** From SIGTERM to the end of the process, while clients call it. */
    private static void stop(MeasuredCluster cluster, Sink sink) throws IOException, InterruptedException {
        Process load = cluster.bench(cluster.urls(), Duration.ZERO, Duration.ofSeconds(10), "--rate", "500");
        TimeUnit.SECONDS.sleep(4);
        sink.add("stop after SIGTERM under load, s", cluster.child(LAST).stop().toMillis() / 1e3);
        sink.add("transactions that failed by that stop", (double)
                Load.of(MeasuredCluster.output(load), Duration.ZERO).lost());
        // The next run must stop a validator that works, not one that still starts.
        var unused = cluster.startUntilVote(LAST);
    }

    private static void memory(MeasuredCluster cluster, Sink sink) throws IOException {
        sink.add("keys written so far", (double) cluster.keys());
        sink.add("resident memory of the largest validator, MB", (double) cluster.residentMegabytes());
    }

    /** From the new start of a killed validator to the first vote that another receives. */
    private static void restart(MeasuredCluster cluster, Sink sink) throws IOException, InterruptedException {
        cluster.child(LAST).kill();
        // Some load, so that blocks follow quickly: each is a chance to vote.
        Process load = cluster.bench(cluster.urls(), Duration.ZERO, Duration.ofMinutes(10), "--rate", "100");
        TimeUnit.SECONDS.sleep(2);
        sink.add(
                "restart after kill -9 until it votes, s",
                cluster.startUntilVote(LAST).toNanos() / 1e9);
        load.destroy();
        load.waitFor();
    }

    /** A validator that was down during a load fetches the blocks, while there is no load. */
    private static void catchUp(MeasuredCluster cluster, Effort effort, Sink sink)
            throws IOException, InterruptedException {
        cluster.child(LAST).kill();
        long from = cluster.height(0);
        Duration missed = effort.step().multipliedBy(2);
        Load load = cluster.load(Duration.ZERO, missed, "--clients", CLIENTS);
        long target = cluster.height(0);
        double live = (target - from) / (double) missed.toSeconds();
        cluster.start(LAST);
        cluster.awaitRpc(LAST);
        long behind = target - cluster.height(LAST);
        long start = System.nanoTime();
        cluster.await(LAST, "does not catch up", () -> cluster.height(LAST) >= target);
        double blocks = behind * 1e9 / (System.nanoTime() - start);
        sink.add("catch-up, blocks/s", blocks);
        sink.add("catch-up, transactions/s", blocks / live * load.rate());
        sink.add("catch-up, times the live rate", blocks / live);
    }
}
