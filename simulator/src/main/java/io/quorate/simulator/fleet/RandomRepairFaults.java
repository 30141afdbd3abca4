package io.quorate.simulator.fleet;

import io.quorate.protocol.port.Heuristic;
import io.quorate.protocol.types.VotingPower;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Attacks the heuristics: a quarter of the scenarios get hostile stand-ins, and a third changing node keys. */
final class RandomRepairFaults {
    private RandomRepairFaults() {}

    /** The scenario, perhaps with these faults. */
    static Scenario addTo(Scenario base) {
        SeededRandom random = SeededRandom.of(base.seed(), "repair");
        List<Fault> faults = new ArrayList<>(base.faults());
        // The views of a validator that is a quorum alone take no virtual time, so one that never waited would never
        // stop.
        boolean needsMessages =
                !new VotingPower(Collections.max(base.powers())).isQuorumOf(new VotingPower(base.totalPower()));
        if (random.happens(0.25) && needsMessages) {
            double share = random.pick(List.of(0.2, 0.5, 1.0));
            List<Heuristic> replaced = Stream.of(Heuristic.values())
                    .filter(any -> random.happens(share))
                    .toList();
            faults.add(new Fault.StandIns(replaced, random.happens(0.5)));
        }
        List<ByzantineValidator> faulty = random.happens(1.0 / 3)
                ? base.faulty().stream().map(RandomRepairFaults::changingKeys).toList()
                : base.faulty();
        return base.withFaults(faults).withFaulty(faulty);
    }

    private static ByzantineValidator changingKeys(ByzantineValidator validator) {
        List<BehaviorKind> behaviors = new ArrayList<>(validator.behaviors());
        if (!behaviors.contains(BehaviorKind.CHANGE_KEYS)) {
            behaviors.add(BehaviorKind.CHANGE_KEYS);
        }
        return new ByzantineValidator(validator.node(), behaviors);
    }
}
