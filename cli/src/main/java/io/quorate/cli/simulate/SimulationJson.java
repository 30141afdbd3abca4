package io.quorate.cli.simulate;

import io.quorate.api.json.Json;
import io.quorate.protocol.types.VotingPower;
import io.quorate.simulator.cluster.RunResult;
import io.quorate.simulator.report.RoundSummary;
import io.quorate.simulator.report.RoundSummary.Ballot;
import io.quorate.simulator.report.RoundSummary.Result;
import io.quorate.simulator.report.RoundSummary.Suspect;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.Scenario;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Formats the result of a simulation as JSON. */
final class SimulationJson {
    private SimulationJson() {}

    static ObjectNode report(
            Scenario scenario, List<RoundSummary> summaries, RunResult runResult, List<Suspect> suspects) {
        ObjectNode report = Json.object();
        report.set("configuration", configuration(scenario));
        ArrayNode rounds = report.putArray("rounds");
        summaries.forEach(roundSummary -> rounds.add(round(roundSummary)));
        report.set("outcome", outcome(runResult));
        report.set("detected", suspects(suspects));
        return report;
    }

    private static ObjectNode configuration(Scenario scenario) {
        VotingPower total = new VotingPower(scenario.totalPower());
        ObjectNode node = Json.object();
        node.put("nodes", scenario.nodes());
        scenario.powers().forEach(node.putArray("powers")::add);
        ArrayNode faultyNodes = node.putArray("faulty");
        for (ByzantineValidator byzantineValidator : scenario.faulty()) {
            ObjectNode faultyNode = faultyNodes.addObject().put("node", byzantineValidator.node());
            ArrayNode kinds = faultyNode.putArray("kinds");
            byzantineValidator.behaviors().stream().map(BehaviorKind::label).forEach(kinds::add);
        }
        node.put("quorum", total.leastQuorum().units());
        node.put("toleratedPower", total.toleratedByzantine().units());
        node.put("tolerable", scenario.isTolerable());
        node.put("seed", scenario.seed());
        return node;
    }

    private static ObjectNode round(RoundSummary roundSummary) {
        ObjectNode node = Json.object();
        node.put("number", roundSummary.number())
                .put("epoch", roundSummary.epoch())
                .put("view", roundSummary.view());
        node.put("leader", roundSummary.leader());
        roundSummary.proposals().forEach(node.putArray("proposals")::add);
        ArrayNode votes = node.putArray("votes");
        for (Ballot ballot : roundSummary.ballots()) {
            votes.addObject()
                    .put("node", ballot.node())
                    .put("faulty", ballot.faulty())
                    .put("yes", ballot.yes())
                    .put("skip", ballot.skip());
        }
        Result result = roundSummary.result();
        switch (result) {
            case Result.Decided decided -> {
                node.put("result", "decided").put("value", decided.value());
                node.put("votesFor", decided.votes()).put("powerFor", decided.power());
                node.put("messageDelays", decided.delays()).put("micros", decided.micros());
            }
            case Result.DecidedLater later -> {
                node.put("result", "decided later").put("value", later.value());
                node.put("votesFor", later.votes()).put("powerFor", later.power());
            }
            case Result.Skipped skipped -> {
                node.put("result", "skipped");
                node.put("votesFor", skipped.votes()).put("powerFor", skipped.power());
            }
            default -> node.put("result", "open");
        }
        node.set("detected", suspects(roundSummary.detected()));
        return node;
    }

    static ObjectNode outcome(RunResult runResult) {
        ObjectNode node = Json.object();
        node.put("good", runResult.isGood());
        runResult
                .violation()
                .ifPresent(violation -> node.putObject("violation")
                        .put("invariant", violation.invariant().name())
                        .put("safety", violation.invariant().isSafety())
                        .put("message", violation.getMessage()));
        node.put("views", runResult.views()).put("viewsAfterHeal", runResult.viewsAfterHeal());
        node.put("height", runResult.height()).put("heightAtHeal", runResult.heightAtHeal());
        node.put("transactions", runResult.transactions()).put("messages", runResult.messages());
        node.put("crashes", runResult.crashes()).put("virtualMicros", runResult.virtualMicros());
        runResult.accused().forEach(node.putArray("accused")::add);
        runResult.punished().forEach(node.putArray("punished")::add);
        runResult
                .forensics()
                .ifPresent(report -> node.putObject("forensics")
                        .put("forked", !report.forks().isEmpty())
                        .put("namesAThird", report.implicatesOneThird()));
        node.put("fingerprint", String.format(Locale.ROOT, "%016x", runResult.fingerprint()));
        return node;
    }

    private static ArrayNode suspects(List<Suspect> suspects) {
        ArrayNode array = Json.array();
        for (Suspect suspect : suspects) {
            array.addObject()
                    .put("node", suspect.node())
                    .put("reason", suspect.reason())
                    .put("proven", suspect.proven());
        }
        return array;
    }
}
