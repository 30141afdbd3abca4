package io.quorate.apps.log.cli;

import io.quorate.api.json.Json;
import io.quorate.apps.log.client.LogAnswers.ListedLog;
import io.quorate.apps.log.client.LogAnswers.Shared;
import io.quorate.apps.log.client.LogClient;
import io.quorate.chain.module.Names;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What {@code quorate log share} changes in the terms of an own log. A component that is empty stays as it is. */
record OwnLogChange(
        String log,
        Optional<List<String>> writers,
        Optional<List<String>> readers,
        Optional<Long> retentionMillis,
        Optional<Boolean> expire) {
    void apply(ClientOptions node, Terminal terminal) throws InterruptedException {
        RpcClient client = node.client();
        ListedLog before = get(client, log);
        String owner = Names.member(before.log()).orElseThrow();
        long retention = retentionMillis
                .or(before::retentionMillis)
                .orElseThrow(() -> OperatorException.usage(
                        before.log() + " has no retention time yet: give one with --retention, such as 90d"));
        ObjectNode parameters = Json.object()
                .put("log", before.log())
                .put("retentionMillis", retention)
                .put("expire", expire.or(before::expire).orElse(false));
        ArrayNode others = parameters.putArray("writers");
        readers.ifPresent(names -> names.forEach(parameters.putArray("readers")::add));
        writers
                .orElseGet(() -> before.members().stream()
                        .filter(member ->
                                readers.map(names -> names.contains(member)).orElse(true))
                        .toList())
                .stream()
                .filter(member -> !member.equals(owner))
                .forEach(others::add);
        Shared done = client.call("log.share", parameters, Shared.class);
        if (!node.printed(done, terminal)) {
            ListedLog after = get(client, done.log());
            LogText.print(after, terminal);
            if (before.newest() >= before.oldest()) {
                after.readers().orElse(List.of()).stream()
                        .filter(reader -> !before.readers().orElse(List.of()).contains(reader))
                        .forEach(reader -> terminal.messages()
                                .show("note: " + reader + " can read the earlier entries only after quorate log share "
                                        + done.log() + " --grant " + reader));
            }
        }
        // The chain replaces all terms, and has no condition on their revision.
        if (done.revision() > before.revision().orElse(0L) + 1) {
            throw OperatorException.failure("the change is made, but it has replaced another one that was made at the"
                    + " same moment: check the terms with quorate log show " + done.log());
        }
    }

    private static ListedLog get(RpcClient client, String log) throws InterruptedException {
        return client.typed("log.get", typed -> new LogClient(typed, Optional.empty()).get(log))
                .log();
    }
}
