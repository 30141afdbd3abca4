package io.quorate.benchmarks.system;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * A fault of {@link EnduranceRun}.
 *
 * @param nodes the indexes of the affected nodes in {@link EnduranceNetwork#nodes}
 */
record EnduranceFault(Kind kind, List<Integer> nodes, Duration duration) {
    enum Kind {
        /** The nodes get SIGKILL, and are started again. */
        KILL,
        /** The nodes get SIGSTOP, and later SIGCONT. */
        PAUSE,
        /** Nothing passes between these nodes and the others. */
        PARTITION,
        /** The node gets SIGKILL, loses its database, and starts again from a peer's snapshot. */
        DATABASE_LOSS
    }

    /** The first validator is never killed, so that a leak has the whole run to show. */
    static EnduranceFault draw(Kind kind, Random random) {
        int first = kind == Kind.KILL || kind == Kind.DATABASE_LOSS ? 1 : 0;
        int count = kind == Kind.DATABASE_LOSS ? 1 : 1 + random.nextInt(2);
        List<Integer> nodes = random.ints(first, EnduranceNetwork.NODES)
                .distinct()
                .limit(count)
                .sorted()
                .boxed()
                .toList();
        return new EnduranceFault(kind, nodes, Duration.ofSeconds(5 + random.nextInt(36)));
    }

    /** Draws one fault of each of these kinds, in a random order. */
    static List<EnduranceFault> round(Random random, Kind... kinds) {
        List<Kind> order = new ArrayList<>(List.of(kinds));
        Collections.shuffle(order, random);
        return order.stream().map(kind -> draw(kind, random)).toList();
    }
}
