package io.quorate.apps.log.node;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.apps.log.client.LogAnswers.Trimmed;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.proto.LogProto;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.RpcRegistry;
import io.quorate.node.rpc.methods.SignedCalls;
import io.quorate.protocol.types.Bytes;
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
            Arguments call)
            throws RpcException {
        String name = logs.fullName(log);
        Bytes bytes = Arguments.bytes("data", data, dataHex, "an entry", LogCalls.MAX_DATA_BYTES)
                .orElseThrow(() -> Arguments.invalid("data", "is required, or else \"dataHex\""));
        Operation append = Arguments.valid("id", () -> LogCalls.append(name, bytes, id, ifIndex));
        logs.requireModule(rpc.node().blocks().state());
        Signer signer = rpc.signers().of(call.caller(), logs.names().complete(name));
        return rpc.calls().send(call.caller(), signer, append, true, done -> {
            Appended answer = Appended.of(name, result(done), done.height(), done.id());
            metrics.count(answer.outcome());
            return answer;
        });
    }

    @RpcFunction(value = "log.trim", errors = ErrorCode.NOT_FOUND, signed = true, scope = Scope.ADMIN)
    @Doc("Deletes up to 500 of the oldest entries, signed by this node's operator key. In a shared log, it deletes"
            + " only those that are older than the retention time. Call it again while more is true.")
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
                        done -> Trimmed.of(name, result(done), done.height(), done.id()));
    }

    static LogProto.Result result(SignedCalls.Executed done) {
        return Result.decode(LogModule.SCHEMA.result(), done.result().toBytes());
    }
}
