package io.quorate.cli.bench;

import io.quorate.client.RpcConnection;
import io.quorate.crypto.signature.Signer;
import java.time.Duration;
import java.util.List;

/**
 * Options of a benchmark run.
 *
 * @param pace how the load is generated
 * @param senders number of senders, each with keys of the store of its own
 * @param signers the keys that the senders share; if there are none, the operator keys of a development chain
 * @param nodeSigns whether the load consists of calls of {@code kv.put}, instead of signed transactions
 * @param timeout maximum time for a transaction to become final
 */
record BenchOptions(
        List<RpcConnection.Node> nodes,
        Pace pace,
        int senders,
        List<Signer> signers,
        boolean nodeSigns,
        BenchWorkload.Shape shape,
        Times times,
        Duration timeout) {
    /** Copies the lists. */
    BenchOptions {
        nodes = List.copyOf(nodes);
        signers = List.copyOf(signers);
    }

    /** How the load is generated. */
    sealed interface Pace {
        /** Closed loop: each client sends its next transaction when the last is final. */
        record Closed(int clients) implements Pace {}

        /** Open loop: the total rate is fixed. */
        record Open(double perSecond) implements Pace {}
    }

    /**
     * Durations of a run's phases.
     *
     * @param warmup phase with load but without measurement
     * @param duration the measured phase after it
     */
    record Times(Duration warmup, Duration duration) {
        /** Time in nanoseconds over which the rate of an open loop rises: the first half of the warm-up. */
        long rampUp() {
            return warmup.toNanos() / 2;
        }
    }
}
