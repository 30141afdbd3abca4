package io.quorate.cli.keys;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.application.Applications;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.InstanceAnswers.Registered;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.chain.module.Names;
import io.quorate.cli.rpc.MemberPages;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.RpcErrorException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Prepares the instance of a new token with the scope {@code write}, {@code append} or {@code call}. Every step is idempotent, so that the command can be repeated if
 * a later one fails.
 */
record WritingInstance(RpcClient client, String name, Terminal terminal) {
    private static final String METHOD = "system.register";

    /** Registers the instance or, if its key is at another node, a delegate. */
    void register(List<String> prefixes) throws InterruptedException {
        ObjectNode parameters = Json.object().put("instanceId", name);
        prefixes.forEach(parameters.putArray("prefixes")::add);
        show(client.typed(METHOD, node -> {
            try {
                return node.call(METHOD, parameters, Registered.class);
            } catch (RpcErrorException e) {
                if (e.data("keyElsewhere").isEmpty()) {
                    throw e;
                }
                return node.call(METHOD, parameters.put("delegate", true), Registered.class);
            }
        }));
    }

    /**
     * Registers the instance with these prefixes, and those that the chain demands for these logs. If none are given,
     * and its own cover the logs, it keeps them.
     */
    void allow(List<String> logs, List<String> prefixes) throws InterruptedException {
        String member = Names.member(name).orElseThrow();
        List<String> needed = logs.stream()
                .flatMap(log ->
                        Applications.libraries().stream().flatMap(app -> app.prefixToAppend(member, log).stream()))
                .map(prefix -> prefix.substring(0, Math.min(prefix.length(), InstanceKeyRules.MAX_PREFIX_BYTES)))
                .distinct()
                .toList();
        if (!prefixes.isEmpty()) {
            register(
                    Stream.concat(prefixes.stream(), needed.stream()).distinct().toList());
            return;
        }
        List<String> present = presentPrefixes(member);
        register(needed.stream().allMatch(prefix -> present.stream().anyMatch(prefix::startsWith)) ? present : needed);
    }

    private List<String> presentPrefixes(String member) throws InterruptedException {
        return new MemberPages(client, member)
                .read().keys().stream()
                        .filter(key -> key.instance().equals(Optional.of(name)))
                        .flatMap(key -> key.prefixes().stream())
                        .toList();
    }

    /**
     * Registers a delegate if the instance has its key at another node. A token can be created before its instance, and while the
     * chain is halted, so a refusal is only a warning.
     */
    void makeUsable() throws InterruptedException {
        ObjectNode parameters = Json.object().put("instanceId", name).put("delegate", true);
        try {
            Registered answer = client.tryCall(METHOD, parameters, Registered.class);
            if (answer.height().isPresent()) {
                show(answer);
            }
        } catch (RpcErrorException e) {
            terminal.messages().show("warning: the token may not be able to write yet: " + RpcClient.describe(e));
        } catch (IOException e) {
            throw client.unreachable(e);
        }
    }

    private void show(Registered answer) {
        boolean isDelegate = !Names.local(answer.instanceId()).equals(Names.local(name));
        terminal.messages()
                .show("registered instance " + answer.instanceId()
                        + answer.height().map(height -> " in block " + height).orElse(" earlier")
                        + (isDelegate ? ", which signs for " + name + " at this node" : ""));
        answer.warnings()
                .orElse(List.of())
                .forEach(warning -> terminal.messages().show("warning: " + warning));
    }
}
