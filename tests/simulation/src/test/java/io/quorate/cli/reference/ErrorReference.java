package io.quorate.cli.reference;

import static java.util.stream.Collectors.joining;

import io.quorate.api.application.Applications;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.log.node.LogReason;
import io.quorate.chain.ChainFailures;
import io.quorate.chain.module.FailureReason;
import io.quorate.node.rpc.RpcReason;
import io.quorate.node.rpc.methods.NodeReason;
import io.quorate.protocol.types.RejectionCode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Renders exit statuses, RPC errors, refusals, the codes of methods and the failure codes of the built-in modules. */
final class ErrorReference {
    private ErrorReference() {}

    static Map<String, String> sections(List<CommandSpec> commands) {
        return Map.of(
                "exit",
                commands.stream()
                        .filter(command ->
                                !command.usageMessage().exitCodeList().isEmpty())
                        .map(ErrorReference::exitStatuses)
                        .collect(joining("\n")),
                "rpc",
                Stream.of(ErrorCode.values())
                        .map(code -> item(code.number() + " " + code, code.meaning()))
                        .collect(joining("\n")),
                "refusals",
                Stream.of(RejectionCode.values())
                        .map(code -> item(code.name(), code.meaning()))
                        .collect(joining("\n")),
                "reasons",
                Markdown.paragraphs(
                        reasons("Any method", NodeReason.values()), reasons("The methods of logs", LogReason.values())),
                "failures",
                failures());
    }

    private static String exitStatuses(CommandSpec command) {
        return item(
                CommandReference.title(command),
                command.usageMessage().exitCodeList().entrySet().stream()
                        .map(status -> "(" + status.getKey() + ") " + status.getValue())
                        .collect(joining(" ")));
    }

    private static String reasons(String title, RpcReason[] reasons) {
        return Markdown.paragraphs(
                "### " + title,
                Stream.of(reasons)
                        .map(reason -> item(reason.name(), reason.meaning()))
                        .collect(joining("\n")));
    }

    private static String failures() {
        StringBuilder page = new StringBuilder(module("Any module", ChainFailures.all()));
        Set<FailureReason> listed = new HashSet<>();
        for (var schema : Applications.modules().schemasWith(List.of()).all()) {
            boolean inherits = schema.name().equals("governance");
            List<FailureReason> own = schema.failures().stream()
                    .filter(reason -> !(inherits && listed.contains(reason)))
                    .toList();
            listed.addAll(own);
            page.append("\n\n").append(module(schema.name(), own));
        }
        return page.toString();
    }

    private static String module(String title, List<FailureReason> reasons) {
        Map<String, String> items = new TreeMap<>();
        reasons.forEach(reason -> items.putIfAbsent(
                reason.code(), item(reason.code(), reason.template().replace("{}", "…"))));
        return Markdown.paragraphs("### " + title, String.join("\n", items.values()));
    }

    private static String item(String code, String meaning) {
        return "- `" + code + "`: " + Markdown.text(meaning);
    }
}
