package io.quorate.simulator.fleet;

import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.scenario.ServerBehavior;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Adds pruning and the faults of snapshot sync to a third of the random scenarios. All times are milliseconds. */
final class RandomSyncFaults {
    /** Upper bound of the calls to disk and network during most downloads. */
    private static final int MAX_DOWNLOAD_CALLS = 160;

    private RandomSyncFaults() {}

    /** The scenario, perhaps with more faults. They need no fault budget of their own. */
    static Scenario addTo(Scenario base) {
        SeededRandom random = SeededRandom.of(base.seed(), "sync faults");
        if (!random.happens(1.0 / 3)) {
            return base;
        }
        long horizon = 60 * base.views();
        List<Fault> faults = new ArrayList<>(base.faults());
        List<Integer> archives = IntStream.range(0, base.nodes())
                .filter(node -> random.happens(0.1))
                .boxed()
                .toList();
        faults.add(new Fault.Pruning(0, random.between(6, 16), random.between(2, 12), archives, random.happens(0.25)));
        // An outage that is long enough to be left behind.
        long from = random.below(horizon / 2);
        long outage = random.between(horizon / 2, 4 * horizon);
        int absent = random.below(base.nodes());
        faults.add(
                random.happens(0.5)
                        ? new Fault.LateLink(from, from + outage, absent)
                        : new Fault.Crash(from, absent, random.below(40), random.happens(0.5), outage));
        for (int node = 0; node < base.nodes(); node++) {
            boolean honest = base.isHonest(node);
            if (random.happens(honest ? 0.25 : 0.9)) {
                List<ServerBehavior> possible = Stream.of(ServerBehavior.values())
                        .filter(behavior -> !(honest && behavior.isByzantine()))
                        .toList();
                faults.add(new Fault.SnapshotServerFault(0, node, random.pick(possible)));
            }
            if (random.happens(0.5)) {
                faults.add(new Fault.SyncCrash(
                        0, node, random.below(MAX_DOWNLOAD_CALLS), random.happens(0.5), random.between(10L, 1_000L)));
            }
        }
        for (Fault fault : base.faults()) {
            // Only a node that may lose its whole disk may lose its database.
            if (fault instanceof Fault.DiskLost lost) {
                faults.add(new Fault.SnapshotJoin(
                        lost.atMillis() + random.below(horizon), lost.node(), random.between(10L, 1_000L)));
            }
        }
        return base.withFaults(faults);
    }
}
