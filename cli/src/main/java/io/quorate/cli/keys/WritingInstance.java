package io.quorate.cli.keys;

import io.quorate.api.application.Applications;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.InstanceAnswers.Registered;
import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.chain.module.Names;
import io.quorate.cli.rpc.MemberPages;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.RpcErrorException;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.methods.MemberInstance;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prepares the instance of a new or changed token with the scope {@code write}, {@code append} or {@code call}. Every step is idempotent, so that the command can be repeated if
 * a later one fails.
 */
record WritingInstance(RpcClient client, String name, Terminal terminal) {
    private static final String METHOD = "system.register";

    /** @throws OperatorException if there are prefixes, and a token with these rights has no use for them */
    static void checkPrefixes(Rights rights, List<String> prefixes) {
        if (!prefixes.isEmpty() && !isLimitedOnlyByPrefixes(rights)) {
            throw OperatorException.usage("--prefix requires --scope write:INSTANCE or call:MODULE");
        }
    }

    private static boolean isLimitedOnlyByPrefixes(Rights rights) {
        return rights.writer().isPresent()
                && (rights.logs().isEmpty() || !rights.modules().isEmpty());
    }

    /** Prepares the instance for a new token. One that is registered keeps its key and its prefixes. */
    void prepare(Rights rights, List<String> prefixes) throws InterruptedException {
        if (prefixes.isEmpty() && rights.logs().isEmpty() && rights.modules().isEmpty()) {
            makeUsable();
        } else {
            allow(rights.logs(), prefixes);
        }
    }

    /** Registers the instance or, if its key is at another node, a delegate. */
    private void register(List<String> prefixes) throws InterruptedException {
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
    private void allow(List<String> logs, List<String> prefixes) throws InterruptedException {
        List<String> needed = needed(logs);
        if (!prefixes.isEmpty()) {
            register(union(prefixes, needed));
            return;
        }
        List<String> present = presentPrefixes().orElse(List.of());
        register(uncovered(needed, present).isEmpty() ? present : needed);
    }

    /**
     * Like {@link #prepare}, but an instance that is registered gets the prefixes that it lacks. The chain binds prefixes to a key,
     * so the node creates a new one, with which it repeats the calls that were waiting.
     *
     * @param prefixes if there are any, they replace those that the logs do not need
     * @param others the other tokens of this node
     */
    void change(Rights rights, List<String> prefixes, List<Token> others) throws InterruptedException {
        Optional<List<String>> registered = presentPrefixes();
        if (registered.isEmpty()) {
            prepare(rights, prefixes);
            return;
        }
        List<String> logs = rights.logs();
        List<String> present = registered.get();
        List<String> wanted =
                prefixes.isEmpty() ? union(present, uncovered(needed(logs), present)) : union(prefixes, needed(logs));
        if (new TreeSet<>(wanted).equals(new TreeSet<>(present))) {
            register(present);
            return;
        }
        if (wanted.size() > InstanceKeyRules.MAX_PREFIXES) {
            throw unchanged("would have more than " + InstanceKeyRules.MAX_PREFIXES + " prefixes ("
                    + String.join(", ", wanted) + "): drop those that no token needs, with "
                    + MemberInstance.registerCommand(name, true, Stream.of("PREFIX")) + "...");
        }
        String command = MemberInstance.registerCommand(name, true, wanted.stream());
        for (Token other : others) {
            if (dependsOnChange(other, wanted)) {
                throw unchanged("is also that of token " + other.name()
                        + ", whose rights would change with its prefixes: if you mean that, first run " + command);
            }
        }
        if (hasKeyElsewhere()) {
            throw unchanged(
                    "needs other prefixes, and this node does not have its key: first change the token at the node"
                            + " that has it; if a program has it, run " + command
                            + " with --key-file or --proof for its next key");
        }
        ObjectNode parameters = Json.object().put("instanceId", name).put("newKey", true);
        wanted.forEach(parameters.putArray("prefixes")::add);
        show(client.call(METHOD, parameters, Registered.class));
        terminal.messages().show("the instance has a new key with its new prefixes: make a new backup of this node");
    }

    private boolean dependsOnChange(Token other, List<String> wanted) {
        Rights rights = new Rights(Optional.empty(), new TreeSet<>(other.scopes()));
        if (rights.scopes().contains(Rights.voteAs(name))) {
            return true;
        }
        return rights.writer().equals(Optional.of(name))
                && (isLimitedOnlyByPrefixes(rights)
                        || !uncovered(needed(rights.logs()), wanted).isEmpty());
    }

    /** Registering an instance again changes nothing, and fails at a node that lacks its key. */
    private boolean hasKeyElsewhere() throws InterruptedException {
        return client.typed(METHOD, node -> {
            try {
                node.call(METHOD, Json.object().put("instanceId", name), Registered.class);
                return false;
            } catch (RpcErrorException e) {
                if (e.data("keyElsewhere").isEmpty()) {
                    throw e;
                }
                return true;
            }
        });
    }

    private OperatorException unchanged(String problem) {
        return OperatorException.failure("nothing was changed: instance " + name + " " + problem);
    }

    private List<String> needed(List<String> logs) {
        return logs.stream()
                .flatMap(log -> Applications.libraries().stream()
                        .flatMap(app -> app.prefixToAppend(Names.member(name).orElseThrow(), log).stream()))
                .map(prefix -> prefix.substring(0, Math.min(prefix.length(), InstanceKeyRules.MAX_PREFIX_BYTES)))
                .distinct()
                .toList();
    }

    private static List<String> uncovered(List<String> needed, List<String> prefixes) {
        return needed.stream()
                .filter(prefix -> prefixes.stream().noneMatch(prefix::startsWith))
                .toList();
    }

    private static List<String> union(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    /** Empty if the instance has no active key. */
    private Optional<List<String>> presentPrefixes() throws InterruptedException {
        Optional<String> member = Names.member(name);
        if (member.isEmpty()) {
            return Optional.empty();
        }
        return new MemberPages(client, member.get())
                .read().keys().stream()
                        .filter(key -> key.instance().equals(Optional.of(name)))
                        .findAny()
                        .map(key -> key.prefixes());
    }

    /**
     * Registers a delegate if the instance has its key at another node. A token can be created before its instance, and while the
     * chain is halted, so a refusal is only a warning.
     */
    private void makeUsable() throws InterruptedException {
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
