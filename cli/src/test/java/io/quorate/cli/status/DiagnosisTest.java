package io.quorate.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.Health;
import io.quorate.cli.PartialAnswers;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What is found is tested in the node, by {@code FindingsTest}. */
class DiagnosisTest {
    private final ObjectNode health = Json.object()
            .put("healthy", true)
            .put("finalizing", true)
            .put("summary", "Finalizing blocks")
            .put("finalizedHeight", 812)
            .put("sinceFinalizedMillis", 400)
            .put("signing", "SIGNING")
            .put("quorumConnected", true);
    private final ArrayNode findings = health.putArray("findings");

    private Diagnosis diagnosis() {
        return new Diagnosis(PartialAnswers.parse(health, Health.class));
    }

    private ObjectNode find(String level, String code, String text) {
        return findings.addObject().put("level", level).put("code", code).put("text", text);
    }

    @Test
    void aHealthyNetworkNeedsNoAction() {
        assertThat(diagnosis().isHealthy()).isTrue();
        assertThat(diagnosis().advice()).isEqualTo("nothing");
        assertThat(diagnosis().lines())
                .containsExactly("Finalizing blocks.", "height      812, final 0 s ago", "action      nothing");
    }

    @Test
    void eachFindingIsShownWithItsRemedyEvenIfItsCodeIsUnknown() {
        find("warning", "low", "a quota is low").put("remedy", "raise it");
        find("warning", "future", "something new").put("remedy", "read on");
        find("info", "joining", "it waits");

        assertThat(diagnosis().isHealthy()).isTrue();
        assertThat(diagnosis().advice()).isEqualTo("raise it; read on");
        assertThat(diagnosis().lines())
                .endsWith(
                        "warning     low         a quota is low",
                        "            action      raise it",
                        "warning     future      something new",
                        "            action      read on",
                        "info        joining     it waits");
    }

    @Test
    void theCommandSucceedsOnlyIfTheNodeIsHealthyAndSeesNewBlocks() {
        health.put("healthy", false);
        assertThat(diagnosis().isHealthy()).isFalse();
        assertThat(diagnosis().finalizes()).isTrue();
        health.put("signing", "SILENCED");
        assertThat(diagnosis().finalizes()).isFalse();

        health.put("healthy", true).put("signing", "SIGNING").put("finalizing", false);
        assertThat(diagnosis().isHealthy()).isFalse();
    }

    @Test
    void anArmedHaltHeightIsShown() {
        health.put("haltHeight", 900);

        assertThat(diagnosis().lines()).contains("halt        this node stops at height 900 (--halt-height)");
    }

    @Test
    void diagnosisIsInconclusiveWithoutAConnectedQuorumUntilMoreBlocksArrive() {
        assertThat(diagnosis().isUnclearSince(diagnosis())).isFalse();
        health.put("quorumConnected", false);
        Diagnosis first = diagnosis();
        assertThat(first.isUnclearSince(first)).isTrue();

        health.put("finalizedHeight", 814);
        assertThat(diagnosis().isUnclearSince(first)).isFalse();

        health.put("finalizedHeight", 812).put("finalizing", false);
        assertThat(diagnosis().isUnclearSince(first)).isFalse();
    }

    @Test
    void diagnosisIsInconclusiveInTheFirstSecondsOfAHalt() {
        health.put("finalizing", false).put("sinceFinalizedMillis", 10_200);
        ObjectNode halt = find("critical", "stalled", "no block");
        assertThat(diagnosis().isUnclearSince(diagnosis())).isTrue();

        health.put("sinceFinalizedMillis", 15_000);
        assertThat(diagnosis().isUnclearSince(diagnosis())).isFalse();

        health.put("quorumConnected", false).put("sinceFinalizedMillis", 10_200);
        halt.put("code", "no_quorum");
        assertThat(diagnosis().isUnclearSince(diagnosis())).isFalse();
    }
}
