package io.quorate.benchmarks.system;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What a {@link MeasuredCluster} consists of.
 *
 * @param quorate the command that runs {@code quorate} for the load, and for everything else except the validators
 * @param hosts where each validator runs
 * @param linkDelay one-way delay between validators; zero for direct connections, as a testnet always has
 */
record ClusterPlan(List<String> quorate, ClusterChain chain, List<Host> hosts, Duration linkDelay) {
    /** Where a validator runs. */
    sealed interface Host {
        /** In a process of its own, which the launcher of this source tree starts. */
        record Build(Path tree) implements Host {}

        /** In the benchmark's process, where a hundred validators fit on one machine. */
        record ThisProcess(boolean servesRpc) implements Host {}
    }

    /**
     * Four processes of one build.
     *
     * @param chain the name or the genesis file of a chain whose validators are alice, bob, charlie and dave; or {@link
     *     MeasuredCluster#TESTNET}
     */
    static ClusterPlan of(Path build, String chain) {
        return new ClusterPlan(
                launcher(build),
                chain.equals(MeasuredCluster.TESTNET)
                        ? new ClusterChain.Testnet()
                        : new ClusterChain.Development(chain),
                Collections.nCopies(MeasuredCluster.SIZE, new Host.Build(build)),
                Duration.ZERO);
    }

    /** Any number of validators in this process. Only the first serves RPC. */
    static ClusterPlan inThisProcess(List<String> quorate, int size, Duration delta) {
        List<Host> hosts = IntStream.range(0, size)
                .<Host>mapToObj(index -> new Host.ThisProcess(index == 0))
                .toList();
        return new ClusterPlan(quorate, new GeneratedChain(delta), hosts, Duration.ZERO);
    }

    /** The command that runs a source tree, and builds it if need be. */
    static List<String> launcher(Path build) {
        return List.of(build.resolve("scripts/quorate").toString());
    }

    ClusterPlan withBuilds(List<Path> builds) {
        return new ClusterPlan(
                quorate, chain, builds.stream().<Host>map(Host.Build::new).toList(), linkDelay);
    }

    ClusterPlan withLinkDelay(Duration delay) {
        return new ClusterPlan(quorate, chain, hosts, delay);
    }
}
