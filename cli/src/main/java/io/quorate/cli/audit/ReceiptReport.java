package io.quorate.cli.audit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.DecisionJson;
import io.quorate.api.text.Quoted;
import io.quorate.chain.ModuleSchemas;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.terminal.CliJson;
import io.quorate.cli.terminal.DecisionText;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.Approval;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.Statement;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Genesis;

/** Prints what {@code quorate verify} found out about a receipt. Of a refused one it prints no content. */
record ReceiptReport(Genesis genesis, Terminal terminal, boolean json) {
    private static final String PROVEN = "proven: ";

    void print(Outcome outcome) {
        if (json) {
            terminal.print(CliJson.pretty(described(outcome)));
            return;
        }
        show(outcome, PROVEN);
        if (outcome instanceof Outcome.Proven proven
                && ReceiptTrust.decision(proven).isPresent()) {
            terminal.print("note: whoever opened the decision chose its electors and rules; check them with --policy");
        }
    }

    void print(Approval approval) {
        if (approval instanceof Approval.Approved approved) {
            print(
                    approved.proof(),
                    Json.object().put("approved", true),
                    "APPROVED: " + Quoted.of(approved.decision().topic()) + " is decided: "
                            + Quoted.of(approved.decision().result().orElseThrow()) + ", and meets the policy");
        } else if (approval instanceof Approval.NotMet unmet) {
            print(
                    unmet.proof(),
                    Json.object()
                            .put("approved", false)
                            .put("check", unmet.demand().id())
                            .put("reason", unmet.reason()),
                    "NOT APPROVED at check " + unmet.demand().id() + ": " + unmet.reason());
        } else if (approval instanceof Approval.Unproven unproven) {
            print(unproven.refusal(), Json.object().put("approved", false), "NOT APPROVED: the receipt proves nothing");
        }
    }

    private void print(Outcome outcome, ObjectNode members, String verdict) {
        boolean approved = members.path("approved").booleanValue();
        if (json) {
            terminal.print(CliJson.pretty(members.setAll(described(outcome))));
        } else {
            terminal.show(verdict);
            // Below a negative verdict, a line that begins with "proven" would read as a success.
            show(outcome, approved ? PROVEN : "the receipt is genuine, but does not meet the policy; it shows: ");
        }
    }

    private void show(Outcome outcome, String introduction) {
        if (outcome instanceof Outcome.Unproven refused) {
            String hint = refused.check() == Check.CHAIN ? "; check that --chain names the network you trust" : "";
            terminal.show("REFUSED at check " + refused.check().id() + ": " + refused.reason() + hint);
            return;
        }
        Outcome.Proven proven = (Outcome.Proven) outcome;
        terminal.print(introduction + Statement.of(proven, GenesisFormat.schemas(genesis)));
        ReceiptTrust.decision(proven).ifPresent(decision -> DecisionText.print(DecisionJson.whole(decision), terminal));
        if (!genesis.scheme().equals(SignatureSchemes.ed25519().id())) {
            terminal.print("signed with " + String.join(" and ", proven.schemes()));
        }
        if (!proven.pinned()) {
            terminal.print("note: " + OfflineVerifier.UNPINNED);
        }
    }

    private ObjectNode described(Outcome outcome) {
        if (outcome instanceof Outcome.Unproven refused) {
            return Json.object()
                    .put("proven", false)
                    .put("check", refused.check().id())
                    .put("reason", refused.reason());
        }
        Outcome.Proven proven = (Outcome.Proven) outcome;
        ModuleSchemas schemas = GenesisFormat.schemas(genesis);
        ObjectNode result = Json.object().put("proven", true).put("statement", Statement.of(proven, schemas));
        result.setAll(Statement.members(proven, schemas));
        ReceiptTrust.decision(proven)
                .ifPresent(decision -> result.set("decision", Json.of(DecisionJson.whole(decision))));
        result.put("height", proven.under().height().number())
                .put("blockId", proven.under().id().toString())
                .put("timeMillis", proven.under().time().millis())
                .put("certifiedHeight", proven.certified().height().number())
                .put("certifiedBlockId", proven.certified().id().toString())
                .put("signedPower", proven.signed().toString())
                .put("totalPower", proven.total().toString())
                .put("scheme", String.join(",", proven.schemes()))
                .put("steps", proven.steps())
                .put("pinned", proven.pinned());
        if (!proven.pinned()) {
            result.put("note", OfflineVerifier.UNPINNED);
        }
        return result;
    }
}
