package io.quorate.simulator.fleet;

import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;

/** Gives validators signers, with their faults, in a sixth of the random scenarios. All times are milliseconds. */
final class RandomSignerFaults {
    private RandomSignerFaults() {}

    /** The scenario, perhaps with more faults. They end when the network heals, so they need no fault budget. */
    static Scenario addTo(Scenario base) {
        SeededRandom random = SeededRandom.of(base.seed(), "signer faults");
        if (!random.happens(1.0 / 6)) {
            return base;
        }
        // A validator with a signer begins to vote after about a second.
        long horizon = 1_000 + 60 * base.views();
        List<Fault> faults = new ArrayList<>(base.faults());
        for (int node = 0; node < base.nodes(); node++) {
            if (random.happens(0.3)) {
                long from = random.below(horizon);
                faults.add(
                        new Fault.SlowSigner(from, from + random.below(2 * horizon), node, random.between(1L, 600L)));
            }
            while (random.happens(0.3)) {
                faults.add(new Fault.SignerCrash(
                        random.below(horizon), node, random.below(12), random.between(10L, 2_000L)));
            }
            if (random.happens(base.isHonest(node) ? 0.15 : 0.5)) {
                faults.add(new Fault.SignerTakeovers(0, 2 * horizon, node, random.between(50L, 500L)));
            }
            while (!base.isHonest(node) && random.happens(0.5)) {
                faults.add(new Fault.HostileNode(random.below(horizon), node, random.happens(0.3)));
            }
        }
        return base.withFaults(faults);
    }
}
