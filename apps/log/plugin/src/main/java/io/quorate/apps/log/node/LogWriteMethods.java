package io.quorate.apps.log.node;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.apps.log.client.LogAnswers.Shared;
import io.quorate.apps.log.client.LogAnswers.Trimmed;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogModuleV2;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.proto.LogProto;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.RpcRegistry;
import io.quorate.node.rpc.methods.SignedCalls;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ModuleSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The methods that change a log. The node signs them. */
record LogWriteMethods(RpcRegistry rpc, LogLookup logs, LogMetrics metrics) {
    @RpcFunction(
            value = "log.append",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.NO_INSTANCE_KEY},
            signed = true,
            scope = Scope.WRITE)
    @Doc("Appends an entry, signed by this node, and returns when the outcome is final. The data is in the log"
            + " exactly if the result has an index. Give either data or dataHex.")
    CompletableFuture<RpcAnswer<Appended>> append(
            @Doc(LogLookup.NAME) @Values(min = 1, max = LogNames.MAX_LENGTH) String log,
            @Doc("the data, up to " + LogCalls.MAX_DATA_BYTES + " bytes of UTF-8") Optional<String> data,
            @Doc("up to 64 bytes that make it safe to repeat the call, at any node of the same member")
                    Optional<String> id,
            @Doc("append only if the entry gets this index") @Values(min = 1) Optional<Long> ifIndex,
            @Doc("in place of data, for any bytes") Optional<Bytes> dataHex,
            @Doc("fail with the code TERMS_CHANGED unless the terms of the log have this revision of log.get")
                    @Values(min = 1)
                    Optional<Long> ifRevision,
            Arguments call)
            throws RpcException {
        String name = logs.fullName(log);
        Bytes bytes = Arguments.bytes("data", data, dataHex, "an entry", LogCalls.MAX_DATA_BYTES)
                .orElseThrow(() -> Arguments.invalid("data", "is required, or else \"dataHex\""));
        var unused = Arguments.valid("id", () -> id.map(LogCalls::requireId));
        Operation append = Arguments.valid("ifRevision", () -> LogCalls.append(name, bytes, id, ifIndex, ifRevision));
        ModuleSpec module = logs.requireModule(rpc.node().blocks().state());
        if (ifRevision.isPresent()) {
            LogLookup.requireTerms(module);
        }
        String permission = LogLookup.hasTerms(module)
                ? logs.names()
                        .member()
                        .map(member -> LogNames.permission(member, name))
                        .orElse(name)
                : logs.names().complete(name);
        Signer signer = rpc.signers().of(call.caller(), permission);
        return rpc.calls()
                .send(call.caller(), signer, append, true, done -> {
                    Appended answer = Appended.of(name, result(done), done.height(), done.id());
                    metrics.count(answer.outcome());
                    return answer;
                })
                .thenApply(new LogRemedy(logs, name)::addTo);
    }

    @RpcFunction(value = "log.trim", errors = ErrorCode.NOT_FOUND, signed = true, scope = Scope.ADMIN)
    @Doc("Deletes up to 500 of the oldest entries, signed by this node's operator key. In a log with a retention"
            + " time, it deletes only those that are older than that. Call it again while more is true.")
    CompletableFuture<RpcAnswer<Trimmed>> trim(
            @Doc(LogLookup.NAME) @Values(min = 1, max = LogNames.MAX_LENGTH) String log,
            @Doc("the entry with this index and all later ones stay") @Values(min = 1) long before)
            throws RpcException {
        String name = logs.fullName(log);
        logs.requireModule(rpc.node().blocks().state());
        return rpc.calls()
                .send(
                        rpc.keys().operator(),
                        LogCalls.trim(name, before),
                        done -> Trimmed.of(name, result(done), done.height(), done.id()))
                .thenApply(new LogRemedy(logs, name)::addTo);
    }

    @RpcFunction(value = "log.share", errors = ErrorCode.NOT_FOUND, signed = true, scope = Scope.ADMIN)
    @Doc(
            "Replaces the terms of an own log, signed by this node's operator key. They apply at once, and create the log if it"
                    + " does not exist. Earlier entries keep their retention time.")
    CompletableFuture<RpcAnswer<Shared>> share(
            @Doc("the own log: MEMBER/NAME, or NAME for this node's member") @Values(min = 1, max = LogNames.MAX_LENGTH)
                    String log,
            @Doc("the other members that may append") List<String> writers,
            @Doc("for how long nobody may delete a new entry, at most 100 years") @Values(min = 1) long retentionMillis,
            @Doc("whether the chain deletes an entry after that time") @Values(fallback = "false") boolean expire)
            throws RpcException {
        String name = logs.fullName(log);
        Operation share;
        try {
            share = LogCalls.share(name, writers, Duration.ofMillis(retentionMillis), expire);
        } catch (IllegalArgumentException e) {
            throw RpcError.of(ErrorCode.INVALID_PARAMS, String.valueOf(e.getMessage()))
                    .asException();
        }
        LogLookup.requireTerms(logs.requireModule(rpc.node().blocks().state()));
        return rpc.calls().send(rpc.keys().operator(), share, done -> {
            long revision = Result.decode(
                            LogModuleV2.SCHEMA.result(), done.result().toBytes())
                    .getShared();
            return new Shared(name, revision, done.height(), done.id());
        });
    }

    static LogProto.Result result(SignedCalls.Executed done) {
        return Result.decode(LogModule.SCHEMA.result(), done.result().toBytes());
    }
}
