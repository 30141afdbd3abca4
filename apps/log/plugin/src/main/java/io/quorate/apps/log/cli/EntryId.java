package io.quorate.apps.log.cli;

import io.quorate.api.rpc.InstanceAnswers.Identity;
import io.quorate.api.text.Quoted;
import io.quorate.apps.log.client.LogClient;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.QuorateClient;
import io.quorate.node.errors.OperatorException;
import java.util.Optional;
import java.util.function.Function;

/**
 * The options {@code --id} and {@code --writer} of a command that looks for one entry.
 *
 * @param member empty for the node's
 */
record EntryId(String id, Optional<String> member) {
    static final String MEMBER = "With --id: the member that has appended the entry. Default: the node's.";

    /** @throws OperatorException if the log has no such entry */
    long find(RpcClient client, String log, Function<QuorateClient, LogClient> reader) throws InterruptedException {
        String writer = member.isPresent()
                ? member.get()
                : client.call("system.identity", Identity.class)
                        .member()
                        .orElseThrow(() -> OperatorException.usage("this node has no member, so --id needs --writer"));
        return client.typed("log.find", typed -> reader.apply(typed).find(log, writer, id))
                .orElseThrow(() -> OperatorException.failure(log + " has no entry of " + writer + " with the id "
                        + Quoted.of(id) + (member.isEmpty() ? ": for another writer's id, add --writer" : "")));
    }
}
