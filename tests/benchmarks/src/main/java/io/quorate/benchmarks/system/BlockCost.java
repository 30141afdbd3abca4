package io.quorate.benchmarks.system;

import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.runtime.Node;
import io.quorate.protocol.types.MessageKind;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** Measures how long one client waits, and what a block costs a validator that runs in this process. */
final class BlockCost {
    static final String LATENCY = "one client: p50, ms";
    static final String CPU = "CPU a block and validator, ms";
    static final String CHECKS = "signature checks a block and validator";
    static final String SENT = "bytes sent a block and validator";

    private static final int TIMED_CHECKS = 2_000;

    /** About the length of what a vote signs. */
    private static final int SIGNED_BYTES = 100;

    private BlockCost() {}

    /**
     * The sums of all validators' counters since their start.
     *
     * @param sent bytes by kind of message, without the overhead of TLS and TCP
     */
    private record Totals(long height, ThreadTimes cpu, double checks, double nullified, Map<String, Long> sent) {
        static Totals of(MeasuredCluster network) throws IOException, InterruptedException {
            long height = network.awaitCaughtUp();
            double checks = 0;
            double nullified = 0;
            Map<String, Long> sent = new LinkedHashMap<>();
            for (Node node : network.nodes()) {
                Metrics metrics = new Metrics(node.scrape());
                checks += metrics.sum("signature_verifications_total");
                nullified += metrics.sum(Metrics.NULLIFIED_VIEWS);
                for (MessageKind kind : MessageKind.values()) {
                    sent.merge(kind.label(), node.traffic().out(kind), Long::sum);
                }
                sent.merge("transport", node.traffic().transportOut(), Long::sum);
            }
            return new Totals(height, ThreadTimes.now(), checks, nullified, sent);
        }
    }

    /** Measures one run. */
    static void measure(MeasuredCluster network, Duration duration, Figures.Sink sink)
            throws IOException, InterruptedException {
        Totals before = Totals.of(network);
        long start = System.nanoTime();
        Load load = network.load(duration);
        Totals after = Totals.of(network);
        long elapsed = System.nanoTime() - start;

        int size = network.nodes().size();
        double blocks = (double) (after.height() - before.height());
        double shares = blocks * size;
        ThreadTimes cpu = after.cpu().minus(before.cpu());
        double checks = after.checks() - before.checks();
        double checkNanos = checkNanos();
        sink.add("blocks in a run", blocks);
        sink.add("nullified views in a run", (after.nullified() - before.nullified()) / size);
        sink.add(LATENCY, load.p50());
        sink.add("one client: p99, ms", load.p99());
        sink.add(CPU, cpu.nodes() / 1e6 / shares);
        sink.add(CHECKS, checks / shares);
        sink.add("one signature check, us", checkNanos / 1e3);
        sink.add("CPU against the time of its signature checks", cpu.nodes() / (checks * checkNanos));
        sink.add("Java's compilers had work, % of the time", cpu.compilersBusyPercent(elapsed));

        Map<String, Long> sent = new LinkedHashMap<>(after.sent());
        before.sent().forEach((kind, bytes) -> sent.merge(kind, -bytes, Long::sum));
        sink.add(SENT, sent.values().stream().mapToLong(Long::longValue).sum() / shares);
        sent.forEach((kind, bytes) -> sink.add("of them: " + kind, bytes / shares));
    }

    /** The processor time of one signature check. It is measured in each run, because a machine's speed varies. */
    private static double checkNanos() {
        SignatureScheme scheme = SignatureSchemes.ed25519();
        Signer signer = scheme.signer(new byte[scheme.seedLength()]);
        byte[] message = new byte[SIGNED_BYTES];
        Signature signature = signer.sign(message);
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long start = threads.getCurrentThreadCpuTime();
        for (int i = 0; i < TIMED_CHECKS; i++) {
            if (!scheme.verify(signer.publicKey(), message, signature)) {
                throw new IllegalStateException("a valid signature was refused");
            }
        }
        return (double) (threads.getCurrentThreadCpuTime() - start) / TIMED_CHECKS;
    }
}
