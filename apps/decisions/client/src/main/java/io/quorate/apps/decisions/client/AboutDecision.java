package io.quorate.apps.decisions.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.client.About;
import io.quorate.protocol.types.Receipt;

/** Asks for the receipt of a decision, by its topic. The receipt may prove that there is none. */
public record AboutDecision(String topic) implements About {
    @Override
    public ObjectNode parameters() {
        return Json.object().put("decision", topic);
    }

    @Override
    public boolean fits(Receipt.Claim claim) {
        return About.isEntry(claim, DecisionEntries.DECISION, topic);
    }
}
