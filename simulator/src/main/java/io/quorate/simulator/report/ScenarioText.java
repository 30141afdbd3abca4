package io.quorate.simulator.report;

import io.quorate.simulator.plan.Plan;
import io.quorate.simulator.plan.Rule;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;

/** Lists the parts of a scenario with the numbers by which they can be left out. */
public final class ScenarioText {
    private ScenarioText() {}

    /** The general settings and then each part, in lines of at most {@code width} columns. */
    public static List<String> parts(Scenario scenario, int width) {
        return wrapped(parts(scenario), width);
    }

    /** A plan in words, in lines of at most {@code width} columns. */
    public static List<String> of(Plan plan, int width) {
        return wrapped(plan.describe(), width);
    }

    private static List<String> wrapped(List<String> paragraphs, int width) {
        return paragraphs.stream()
                .flatMap(paragraph -> WrappedText.lines(paragraph, Math.max(WrappedText.MIN_WIDTH, width)).stream())
                .toList();
    }

    private static List<String> parts(Scenario scenario) {
        List<String> lines = new ArrayList<>();
        lines.add("Powers " + scenario.powers() + ", delay "
                + scenario.conditions().delays() + ", " + scenario.chain() + ", " + scenario.clientLoad());
        int part = 0;
        for (ByzantineValidator byzantine : scenario.faulty()) {
            lines.add("  part " + part++ + "  node " + byzantine.node() + " is Byzantine: " + byzantine.label());
        }
        for (Fault fault : scenario.faults()) {
            lines.add("  part " + part++ + "  "
                    + (fault instanceof Fault.Move move
                            ? Rule.parse(move.rule()).describe()
                            : fault));
        }
        lines.add("  part " + part++ + "  loss " + scenario.conditions().loss());
        lines.add("  part " + part++ + "  duplication " + scenario.conditions().duplication());
        lines.add("  part " + part + "  straggling " + scenario.conditions().straggling());
        return lines;
    }
}
