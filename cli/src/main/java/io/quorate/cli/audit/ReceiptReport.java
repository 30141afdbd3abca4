package io.quorate.cli.audit;

import io.quorate.api.json.Json;
import io.quorate.api.text.Quoted;
import io.quorate.chain.ModuleSchemas;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.ReceiptSummary;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.protocol.receipt.BlockProof;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Prints what {@code quorate verify} found out about a receipt. Of a refused one it prints no content. */
public record ReceiptReport(
        Genesis genesis, ModuleSchemas schemas, Terminal terminal, boolean json, List<ReceiptCheck> checks) {
    private static final Columns FIELDS = new Columns("%-13s %s");

    void print(Outcome.Unproven refused) {
        if (json) {
            terminal.print(Json.printableIndented(described(refused)));
        } else {
            terminal.show("REFUSED at check " + refused.check().id() + ": " + refused.reason()
                    + ReceiptTrust.advice(refused));
        }
    }

    /** Prints what a receipt proves, and why that is not the expected answer, if it is not. */
    void print(Outcome.Proven proven, Answer answer, Optional<String> difference) {
        if (json) {
            terminal.print(Json.printableIndented(described(proven).put("answer", answer.word())));
        } else {
            show(proven);
            difference.ifPresent(reason -> terminal.show("NO: " + reason));
        }
    }

    /** Prints what the verified proof of a block says. */
    void print(BlockProof proof, boolean pinned) {
        String statement = ReceiptSummary.of(proof);
        if (!json) {
            terminal.print("proven: " + statement);
            printTrust(pinned);
            return;
        }
        ObjectNode result = Json.object()
                .put("proven", true)
                .put("statement", statement)
                .put("kind", "block")
                .put("transactionCount", proof.proven().transactionCount());
        putBlocks(result, proof.proven(), proof.last().header());
        terminal.print(Json.printableIndented(putTrust(result, pinned)));
    }

    private void show(Outcome.Proven proven) {
        terminal.print("proven: " + ReceiptSummary.of(proven, schemas));
        if (proven.claim() instanceof Receipt.Execution execution) {
            printContent(execution);
        }
        checks.forEach(check -> check.print(proven, terminal));
        if (ReceiptSummary.isUndecoded(proven, schemas)) {
            terminal.print("note: to decode the entry, pass the jar of the module that wrote it with --module");
        }
        printAssumptions(proven);
    }

    /** Cuts no call short, since the sender could hide something in the rest. */
    private void printContent(Receipt.Execution execution) {
        if (execution.content().isEmpty()) {
            terminal.print("note: the receipt proves only the result, and not the transaction's sender or calls");
            return;
        }
        Transaction content = execution.content().get();
        terminal.print(FIELDS.row("sender", content.sender().toHex()));
        List<ObjectNode> calls = ReceiptSummary.calls(content, execution.result(), schemas);
        for (int index = 0; index < calls.size(); index++) {
            ObjectNode call = calls.get(index);
            String name = hasUnknownModule(call)
                    ? "(unknown module " + Quoted.of(call.path("module").asString()) + ")"
                    : call.path("name").asString();
            terminal.print(FIELDS.row("call " + (index + 1), name + " " + Json.printable(call.path("call"))));
            if (call.has("result")) {
                terminal.print(FIELDS.row("  result", Json.printable(call.path("result"))));
            } else if (execution.result() instanceof TransactionResult.Failed failed && failed.operation() == index) {
                terminal.print(FIELDS.row("  failure", "this call failed, so no call took effect"));
            }
        }
        if (calls.isEmpty()) {
            terminal.print(FIELDS.row("calls", "none"));
        }
        if (calls.stream().anyMatch(this::hasUnknownModule)) {
            terminal.print("note: to decode the calls of a module in a jar, pass the jar with --module");
        }
        terminal.print("note: the receipt proves the sender's key, and not which member that key belongs to");
    }

    private boolean hasUnknownModule(ObjectNode call) {
        return call.has("module")
                && schemas.find(call.path("module").asString()).isEmpty();
    }

    /** Prints what the proof relies on. */
    public void printAssumptions(Outcome.Proven proven) {
        if (!genesis.scheme().equals(SignatureSchemes.ed25519().id())) {
            terminal.print("signed with " + String.join(" and ", proven.schemes()));
        }
        printTrust(proven.pinned());
    }

    private void printTrust(boolean pinned) {
        if (!pinned) {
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
        putBlocks(result, proven.under(), proven.certified());
        result.put("signedPower", proven.signed().toString())
                .put("totalPower", proven.total().toString())
                .put("scheme", String.join(",", proven.schemes()))
                .put("steps", proven.steps());
        return putTrust(result, proven.pinned());
    }

    private static void putBlocks(ObjectNode result, BlockHeader proven, BlockHeader certified) {
        result.put("height", proven.height().number())
                .put("blockId", proven.id().toString())
                .put("timeMillis", proven.time().millis())
                .put("certifiedHeight", certified.height().number())
                .put("certifiedBlockId", certified.id().toString());
    }

    private static ObjectNode putTrust(ObjectNode result, boolean pinned) {
        result.put("pinned", pinned);
        if (!pinned) {
            result.put("note", OfflineVerifier.NO_TRUSTED_BLOCK);
        }
        return result;
    }
}
