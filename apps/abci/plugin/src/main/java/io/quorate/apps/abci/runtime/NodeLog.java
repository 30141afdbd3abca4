package io.quorate.apps.abci.runtime;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Json;
import io.quorate.apps.abci.core.AttestedLog;
import io.quorate.apps.abci.core.AttestedLog.Agreement;
import io.quorate.apps.abci.core.AttestedLog.Done;
import io.quorate.apps.abci.core.AttestedLog.Failed;
import io.quorate.apps.abci.core.AttestedLog.FinalEntry;
import io.quorate.apps.abci.core.AttestedLog.Reply;
import io.quorate.apps.abci.core.AttestedLog.SkipRange;
import io.quorate.apps.abci.core.AttestedLog.StateAt;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.RpcErrorException;
import io.quorate.crypto.hash.Hash;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One log at a node, through its public RPC. Thread-safe.
 *
 * @param executor parses the responses
 * @param steps runs the callbacks
 * @param details takes the reason why a call had no answer
 */
record NodeLog(RpcClient node, String log, Executor executor, Executor steps, Consumer<String> details)
        implements AttestedLog {
    private static final Duration WAIT = Duration.ofSeconds(5);

    @Override
    public void read(long from, int limit, Consumer<Reply<List<FinalEntry>>> then) {
        ObjectNode parameters =
                parameters().put("from", from).put("limit", limit).put("waitMillis", WAIT.toMillis());
        // Of several nodes, the first gets only half of the call's time.
        call("log.read", parameters, WAIT.multipliedBy(2), page -> entries(page, from), then);
    }

    @Override
    public void agreement(Consumer<Reply<Agreement>> then) {
        call("log.agreement", parameters(), Duration.ZERO, NodeLog::parseAgreement, then);
    }

    @Override
    public void append(List<NewEntry> entries, Consumer<Reply<List<Long>>> then) {
        List<ObjectNode> calls = entries.stream()
                .map(entry -> parameters()
                        .put("id", entry.id())
                        .set("dataHex", Json.parameter(entry.data().toByteArray())))
                .toList();
        reply(
                node.connection()
                        .callInOrder("log.append", calls, executor)
                        .thenApply(answers -> answers.stream()
                                .map(answer -> answer.required("index").asLong())
                                .toList()),
                then);
    }

    @Override
    public void attest(StateAt state, int skips, Consumer<Reply<String>> then) {
        ObjectNode parameters = parameters()
                .put("index", state.index())
                .put("digest", state.digest().toHex())
                .put("skips", skips);
        call(
                "log.attest",
                parameters,
                Duration.ZERO,
                answer -> answer.required("outcome").asString(),
                then);
    }

    private ObjectNode parameters() {
        return Json.object().put("log", log);
    }

    private static List<FinalEntry> entries(JsonNode page, long from) {
        List<FinalEntry> entries = new ArrayList<>();
        for (JsonNode entry : page.required("entries")) {
            long index = from + entries.size();
            if (entry.required("index").asLong() != index) {
                throw new IllegalArgumentException("entry " + index + " is missing");
            }
            entries.add(new FinalEntry(
                    index,
                    entry.required("member").asString(),
                    entry.required("timeMillis").asLong(),
                    Hash.fromHex(entry.required("hash").asString()),
                    ByteString.copyFrom(
                            HexFormat.of().parseHex(entry.required("dataHex").asString()))));
        }
        return entries;
    }

    private static Agreement parseAgreement(JsonNode answer) {
        return new Agreement(
                answer.required("newest").asLong(),
                answer.optional("agreed")
                        .map(state -> new StateAt(
                                state.required("index").asLong(),
                                Hash.fromHex(state.required("digest").asString()))),
                answer.optional("due").map(JsonNode::asLong),
                answer.optional("window").map(JsonNode::asLong),
                answer.required("members")
                        .valueStream()
                        .map(member -> new LogMember(
                                member.required("name").asString(),
                                member.optional("divergedAt").map(JsonNode::asLong)))
                        .toList(),
                answer.required("skips")
                        .valueStream()
                        .map(skip -> new SkipRange(
                                skip.required("first").asLong(),
                                skip.required("last").asLong(),
                                skip.optional("member").map(JsonNode::asString)))
                        .toList());
    }

    private <T> void call(
            String method, ObjectNode parameters, Duration wait, Function<JsonNode, T> parse, Consumer<Reply<T>> then) {
        reply(node.connection().callAsync(method, parameters, wait, executor).thenApply(parse), then);
    }

    private <T> void reply(CompletableFuture<T> result, Consumer<Reply<T>> then) {
        var _ = result.<Reply<T>>handle((value, failure) -> failure == null ? new Done<>(value) : failed(failure))
                .thenAccept(reply -> steps.execute(() -> then.accept(reply)));
    }

    /** The adapter's users can read findings, so only its log gets a text with the node's address. */
    private <T> Failed<T> failed(Throwable failure) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        if (cause instanceof RpcErrorException error) {
            return new Failed<>(error.data("code").orElse(""), RpcClient.describe(error));
        }
        details.accept(
                cause instanceof IOException io
                        ? String.valueOf(node.unreachable(io).getMessage())
                        : "invalid response from " + node.shown() + ": " + cause.getMessage());
        return new Failed<>("", "its node gives no valid answer");
    }
}
