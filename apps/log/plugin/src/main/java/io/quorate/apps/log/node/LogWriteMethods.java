package io.quorate.apps.log.node;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.log.client.LogAnswers.Shared;
import io.quorate.apps.log.client.LogAnswers.Trimmed;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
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
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The methods that trim a log or change its terms. The node signs them. */
record LogWriteMethods(RpcRegistry rpc, LogLookup logs) {
    @RpcFunction(value = "log.trim", errors = ErrorCode.NOT_FOUND, signed = true, scope = Scope.ADMIN)
    @Doc("Deletes a bounded number of the oldest entries, signed by this node's operator key. In a log with a retention"
            + " time, it deletes only those that are older than that. Call it again while more is true.")
    CompletableFuture<RpcAnswer<Trimmed>> trim(
            @Doc(LogLookup.NAME) @Values(min = 1, max = LogNames.MAX_LENGTH) String log,
            @Doc("the entry with this index and all later ones stay") @Values(min = 1) long before,
            Arguments call)
            throws RpcException {
        String name = logs.of(call.caller()).fullName(log);
        logs.requireModule(rpc.node().blocks().state());
        return rpc.calls()
                .send(
                        call.caller(),
                        rpc.keys().operatorFor(name),
                        LogCalls.trim(name, before),
                        done -> Trimmed.of(name, result(done), done.height(), done.id()))
                .thenApply(new LogRemedy(logs.of(call.caller()), name)::addTo);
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
            @Doc("whether the chain deletes an entry after that time") @Values(fallback = "false") boolean expire,
            Arguments call)
            throws RpcException {
        String name = logs.of(call.caller()).fullName(log);
        Operation share;
        try {
            share = LogCalls.share(name, writers, Duration.ofMillis(retentionMillis), expire);
        } catch (IllegalArgumentException e) {
            throw RpcError.of(ErrorCode.INVALID_PARAMS, String.valueOf(e.getMessage()))
                    .asException();
        }
        LogLookup.requireTerms(logs.requireModule(rpc.node().blocks().state()));
        return rpc.calls().send(call.caller(), rpc.keys().operatorFor(name), share, done -> {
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
