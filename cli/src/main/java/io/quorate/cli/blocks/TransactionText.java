package io.quorate.cli.blocks;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.CallMeaning;
import io.quorate.api.rpc.HistoryJson.DecodedCall;
import io.quorate.api.rpc.HistoryJson.SlashedValidator;
import io.quorate.api.rpc.HistoryJson.TransactionDetails;
import io.quorate.api.rpc.HistoryJson.TransactionOrigin;
import io.quorate.api.rpc.HistoryJson.TransactionSummary;
import io.quorate.api.text.PrintableText;
import io.quorate.api.text.Quoted;
import io.quorate.cli.terminal.Columns;
import io.quorate.protocol.types.BlockTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Describes transactions as a node reports them. The text contains no control characters, whatever the node sent. */
public final class TransactionText {
    private static final Columns FIELDS = new Columns("%-13s %s");

    private static final int MAX_JSON = 1_000;

    private TransactionText() {}

    /** The lines that {@code quorate tx} prints below the status of a final transaction. */
    public static List<String> lines(TransactionDetails details) {
        TransactionSummary summary = details.summary();
        List<String> lines = new ArrayList<>();
        lines.add(field("time", time(summary.timeMillis())));
        lines.add(field("member", member(summary.origin())));
        lines.add(field("sender", summary.origin().sender().toHex()));
        int number = 1;
        for (DecodedCall call : details.calls()) {
            lines.add(field(
                    "call " + number++,
                    word(call.name()) + " "
                            + call.call().map(TransactionText::json).orElse("(too long to show)")));
            call.result().ifPresent(result -> lines.add(field("  result", json(result))));
            call.meaning()
                    .flatMap(CallMeaning::explanation)
                    .ifPresent(explanation -> lines.add(field("  meaning", PrintableText.ascii(explanation))));
        }
        if (details.calls().isEmpty()) {
            lines.add(field("calls", details.withheld() ? "withheld: they may disclose a secret early" : "none"));
        }
        summary.failure()
                .ifPresent(failure -> lines.add(field(
                        "failure",
                        "call " + (failure.operation() + 1) + " failed, so no call took effect: "
                                + failure.message())));
        summary.slashed().forEach(penalty -> lines.add(field("slashed", penalty(penalty))));
        return lines;
    }

    static String row(TransactionSummary summary) {
        return row(summary.origin(), summary.callNames()) + "  "
                + summary.failure()
                        .map(failure -> "failed: " + word(failure.code()))
                        .or(() -> caveat(summary))
                        .orElse("ok");
    }

    /** What to say in place of "succeeded", if a module refused a call or found it repeated. */
    public static Optional<String> caveat(TransactionSummary summary) {
        return summary.caveat().map(caveat -> PrintableText.ascii(caveat.outcome()));
    }

    static String row(TransactionOrigin origin, List<String> calls) {
        return origin.id() + "  " + member(origin) + "  "
                + (calls.isEmpty()
                        ? "(no calls)"
                        : calls.stream().map(TransactionText::word).collect(Collectors.joining(",")));
    }

    static String penalty(SlashedValidator slashed) {
        return word(slashed.name()) + " for " + word(slashed.reason()) + " in epoch " + slashed.epoch() + ", view "
                + slashed.view() + ": penalty " + slashed.penalty() + ", stake left " + slashed.stakeLeft();
    }

    static String time(BlockTime time) {
        return Instant.ofEpochMilli(time.millis()).toString();
    }

    public static String field(String label, String text) {
        return FIELDS.row(label, text);
    }

    /** Quotes an unusual name, so that it cannot pass for several names or for the rest of its line. */
    static String word(String name) {
        return name.matches("[\\w.#-]{1,100}") ? name : Quoted.of(name);
    }

    private static String member(TransactionOrigin origin) {
        return origin.member().map(TransactionText::word).orElse("(unknown)");
    }

    private static String json(JsonNode json) {
        String text = Json.printable(json);
        return text.length() <= MAX_JSON ? text : text.substring(0, MAX_JSON) + "... (--json prints all of it)";
    }
}
