package io.quorate.simulator.byzantine;

import io.quorate.simulator.plan.KnownAttacks;
import io.quorate.simulator.plan.Rule;
import io.quorate.simulator.scenario.BehaviorKind;
import java.util.EnumSet;
import java.util.List;

/** Creates adversaries that have not seen any message yet. */
public final class Adversaries {
    private Adversaries() {}

    /** Creates the adversary with a behavior. It changes no message if the cluster provides the behavior, as it does for twins. */
    public static Adversary of(BehaviorKind kind, AdversaryContext self) {
        return switch (kind) {
            case CHAMELEON -> new SwitchingAdversary(self, switchable(self));
            case FORGE_EVIDENCE -> new EvidenceForger(self);
            default -> of(KnownAttacks.of(kind, self.random()), self);
        };
    }

    /** Creates the adversary that follows some rules. */
    public static Adversary of(List<Rule> rules, AdversaryContext self) {
        return rules.isEmpty() ? new Adversary() {} : new RuleFollower(self, rules);
    }

    private static List<Adversary> switchable(AdversaryContext self) {
        EnumSet<BehaviorKind> brief = EnumSet.range(BehaviorKind.SILENT, BehaviorKind.SPLIT_NOTARIZE);
        brief.removeAll(List.of(BehaviorKind.CHAMELEON, BehaviorKind.TWINS));
        return brief.stream().map(kind -> of(kind, self)).toList();
    }
}
