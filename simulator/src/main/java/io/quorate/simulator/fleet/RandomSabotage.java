package io.quorate.simulator.fleet;

import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Derives scenarios in which saboteurs are the only fault, and computing takes time. The block interval is twenty
 * Deltas, so that a wait for it stands out, and an epoch has enough blocks for a validator to lose reputation. The delays
 * and the sizes reach the limits of what fits into a view timer that has not grown.
 */
public final class RandomSabotage {
    private static final long VIEWS = 10;

    private static final long DELTA_MILLIS = 250;
    private static final List<BehaviorKind> OF_THE_PARENT = List.of(
            BehaviorKind.WITHHOLD_PARENT, BehaviorKind.WITHHOLD_LARGE_PARENT, BehaviorKind.DECOY, BehaviorKind.MISNAME);

    static final List<Integer> SIGNATURE_BYTES = SignatureSchemes.IDS.stream()
            .flatMap(id -> SignatureSchemes.byId(id).stream())
            .map(SignatureScheme::signatureLength)
            .toList();

    private RandomSabotage() {}

    /** Returns the scenario of a seed. */
    public static Scenario of(long seed) {
        SeededRandom random = SeededRandom.of(seed, "sabotage");
        int nodes = random.happens(0.7) ? 4 : random.between(5, 7);
        List<ByzantineValidator> saboteurs = new ArrayList<>();
        for (int node = random.below(nodes - 1); 3 * (saboteurs.size() + 1) < nodes; node++) {
            saboteurs.add(new ByzantineValidator(
                    node, List.of(random.happens(0.6) ? BehaviorKind.SABOTAGE : random.pick(OF_THE_PARENT))));
        }
        long longest = 1_000 * DELTA_MILLIS / 4;
        Delays delays = random.pick(List.of(
                Delays.LAN,
                new Delays(Delays.Kind.UNIFORM, 1_000, random.between(2_000L, longest)),
                new Delays(Delays.Kind.UNIFORM, longest, longest)));
        return new Scenario(
                seed,
                Collections.nCopies(nodes, 100L),
                saboteurs,
                Conditions.healthy(delays),
                List.of(
                        new Fault.Processors(
                                random.pick(List.of(1, 2, 2, 8)),
                                random.pick(List.of(100L, 100L, 400L)),
                                random.pick(List.of(1L, 2L, 4L))),
                        new Fault.LongSignatures(random.pick(SIGNATURE_BYTES))),
                new ChainSettings(DELTA_MILLIS, 5_000, 10_000),
                new ClientLoad(false, 1),
                VIEWS);
    }
}
