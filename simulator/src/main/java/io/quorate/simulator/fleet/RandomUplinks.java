package io.quorate.simulator.fleet;

import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Gives half of the scenarios uplinks of finite speed. In a sixth of these, the first Byzantine validator also floods them. */
final class RandomUplinks {
    private static final List<Integer> MEGABITS = List.of(10, 20, 50, 100, 300, 1_000);

    private RandomUplinks() {}

    static Scenario addTo(Scenario base) {
        SeededRandom random = SeededRandom.of(base.seed(), "uplinks");
        if (random.happens(0.5)) {
            return base;
        }
        List<Integer> speeds = MEGABITS.subList(random.below(MEGABITS.size()), MEGABITS.size());
        List<Fault> faults = new ArrayList<>(base.faults());
        faults.add(new Fault.Uplinks(Stream.generate(() -> random.pick(speeds))
                .limit(base.allNodes())
                .toList()));
        List<ByzantineValidator> faulty = new ArrayList<>(base.faulty());
        if (!faulty.isEmpty() && random.happens(1.0 / 6)) {
            ByzantineValidator first = faulty.getFirst();
            faulty.set(
                    0,
                    new ByzantineValidator(
                            first.node(),
                            Stream.concat(first.behaviors().stream(), Stream.of(BehaviorKind.FLOOD))
                                    .distinct()
                                    .toList()));
        }
        return base.withFaults(faults).withFaulty(faulty);
    }
}
