package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Counts votes as ledger.md defines it for an open electorate with a majority quorum, as simply as possible. */
final class SequentialCount {
    record Cast(String instance, String decision, String value) {}

    private final int quorum;
    private final Map<String, String> outcomes = new LinkedHashMap<>();
    private final Map<String, List<Cast>> votes = new LinkedHashMap<>();

    /** @param quorum the number of votes that closes a decision */
    SequentialCount(int quorum) {
        this.quorum = quorum;
    }

    void add(String transaction, Cast vote) {
        List<Cast> before = votes.computeIfAbsent(vote.decision(), topic -> new ArrayList<>());
        if (before.size() == quorum) {
            outcomes.put(transaction, "DECISION_CLOSED");
        } else if (before.stream().anyMatch(other -> other.instance().equals(vote.instance()))) {
            outcomes.put(transaction, "ALREADY_VOTED");
        } else {
            outcomes.put(transaction, "OK");
            before.add(vote);
        }
    }

    /** OK or the code of a failure, by transaction id. */
    Map<String, String> outcomes() {
        return outcomes;
    }

    int counted() {
        return votes.values().stream().mapToInt(List::size).sum();
    }

    /** Fails unless the node has closed every decision with the same votes and the same result. */
    void check(NodeReader node, long height) throws InterruptedException {
        for (Map.Entry<String, List<Cast>> expected : votes.entrySet()) {
            String topic = expected.getKey();
            JsonNode decision = node.read("system.get_state", Map.of("decision", topic, "minHeight", height))
                    .required("decision");
            assertThat(decision.path("votes").valueStream())
                    .as("the votes of %s at %s", topic, node.name())
                    .map(vote -> new Cast(
                            vote.path("instanceId").asString(),
                            topic,
                            vote.path("value").asString()))
                    .isEqualTo(expected.getValue());
            assertThat(List.of("voteCount", "status", "result"))
                    .as("the result of %s at %s", topic, node.name())
                    .map(field -> decision.path(field).asString())
                    .containsExactly(Integer.toString(quorum), "DECIDED", winner(expected.getValue()));
        }
    }

    /** The value with the most votes. In a tie, the value that reached that number first. */
    private static String winner(List<Cast> votes) {
        Map<String, Integer> counts = new HashMap<>();
        String leader = "";
        int most = 0;
        for (Cast vote : votes) {
            int count = counts.merge(vote.value(), 1, Integer::sum);
            if (count > most) {
                most = count;
                leader = vote.value();
            }
        }
        return leader;
    }
}
