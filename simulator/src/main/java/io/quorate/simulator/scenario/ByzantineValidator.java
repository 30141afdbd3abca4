package io.quorate.simulator.scenario;

import java.util.List;
import java.util.stream.Collectors;

/** A Byzantine validator and its behaviors. Each behavior changes the messages that the one before it lets out. */
public record ByzantineValidator(int node, List<BehaviorKind> behaviors) {
    /** Copies the list. */
    public ByzantineValidator {
        behaviors = List.copyOf(behaviors);
    }

    /** The labels of its behaviors, joined by a plus. One without any only follows the rules of a plan. */
    public String label() {
        return behaviors.isEmpty()
                ? "plan"
                : behaviors.stream().map(BehaviorKind::label).collect(Collectors.joining("+"));
    }
}
