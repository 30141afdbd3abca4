package io.quorate.cli.audit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.chain.ModuleSchemas;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.ReceiptSummary;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Genesis;
import java.util.List;

/** Prints what {@code quorate verify} found out about a receipt. Of a refused one it prints no content. */
public record ReceiptReport(
        Genesis genesis, ModuleSchemas schemas, Terminal terminal, boolean json, List<ReceiptCheck> checks) {

    void print(Outcome outcome) {
        if (json) {
            terminal.print(described(outcome).toPrettyString());
            return;
        }
        show(outcome);
    }

    private void show(Outcome outcome) {
        if (outcome instanceof Outcome.Unproven refused) {
            String hint = refused.check() == Check.CHAIN ? "; check that --chain names the network you trust" : "";
            terminal.show("REFUSED at check " + refused.check().id() + ": " + refused.reason() + hint);
            return;
        }
        Outcome.Proven proven = (Outcome.Proven) outcome;
        terminal.print("proven: " + ReceiptSummary.of(proven, schemas));
        checks.forEach(check -> check.print(proven, terminal));
        if (ReceiptSummary.isUndecoded(proven, schemas)) {
            terminal.print("note: to decode the entry, pass the jar of the module that wrote it with --module");
        }
        printAssumptions(proven);
    }

    /** Prints what the proof relies on. */
    public void printAssumptions(Outcome.Proven proven) {
        if (!genesis.scheme().equals(SignatureSchemes.ed25519().id())) {
            terminal.print("signed with " + String.join(" and ", proven.schemes()));
        }
        if (!proven.pinned()) {
            terminal.print("note: " + OfflineVerifier.NO_TRUSTED_BLOCK);
        }
    }

    /** The outcome for {@code --json}. */
    public ObjectNode described(Outcome outcome) {
        if (outcome instanceof Outcome.Unproven refused) {
            return Json.object()
                    .put("proven", false)
                    .put("check", refused.check().id())
                    .put("reason", refused.reason());
        }
        Outcome.Proven proven = (Outcome.Proven) outcome;
        ObjectNode result = Json.object().put("proven", true).put("statement", ReceiptSummary.of(proven, schemas));
        result.setAll(ReceiptSummary.members(proven, schemas));
        checks.forEach(check -> check.describe(proven, result));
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
            result.put("note", OfflineVerifier.NO_TRUSTED_BLOCK);
        }
        return result;
    }
}
