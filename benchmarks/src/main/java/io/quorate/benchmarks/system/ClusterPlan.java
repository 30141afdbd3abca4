package io.quorate.benchmarks.system;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * What a {@link MeasuredCluster} consists of.
 *
 * @param generator the source tree whose {@code quorate bench} makes the load
 * @param builds the source tree of each validator
 * @param chain the name or the genesis file of a chain whose validators are alice, bob, charlie and dave; or {@link
 *     MeasuredCluster#TESTNET}
 * @param linkDelay one-way delay between validators; zero for direct connections, as a testnet always has
 */
record ClusterPlan(Path generator, List<Path> builds, String chain, Duration linkDelay) {
    /** Four validators of one build. */
    static ClusterPlan of(Path build, String chain) {
        return new ClusterPlan(build, Collections.nCopies(MeasuredCluster.SIZE, build), chain, Duration.ZERO);
    }

    ClusterPlan withBuilds(List<Path> others) {
        return new ClusterPlan(generator, others, chain, linkDelay);
    }

    ClusterPlan withLinkDelay(Duration delay) {
        return new ClusterPlan(generator, builds, chain, delay);
    }
}
