package io.quorate.apps.log.node;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.log.client.LogAnswers.Shared;
import io.quorate.apps.log.client.LogAnswers.Trimmed;
import io.quorate.chain.module.Result;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.log.PrivacyCalls;
import io.quorate.modules.proto.LogProto;
import io.quorate.modules.proto.LogV2Proto.Share;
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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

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
                    + " does not exist. Earlier entries keep their retention time. For a private log, it first waits until all new readers have published their keys.")
    CompletableFuture<RpcAnswer<Shared>> share(
            @Doc("the own log: MEMBER/NAME, or NAME for this node's member") @Values(min = 1, max = LogNames.MAX_LENGTH)
                    String log,
            @Doc("the other members that may append") List<String> writers,
            @Doc("for how long nobody may delete a new entry, at most 36,500 days") @Values(min = 1)
                    long retentionMillis,
            @Doc("whether the chain deletes an entry after that time") @Values(fallback = "false") boolean expire,
            @Doc(
                            "for a private log, the members that may read new entries, besides the owner and the writers. They are taken with the keys that they have published by now")
                    @Values(max = PrivacyCalls.MAX_READERS, fallback = "the present ones")
                    Optional<List<String>> readers,
            Arguments call)
            throws RpcException {
        String name = logs.of(call.caller()).fullName(log);
        Share terms = valid(() -> LogCalls.terms(name, writers, Duration.ofMillis(retentionMillis), expire));
        if (readers.isPresent() || LogNames.isPrivate(name)) {
            var _ = Arguments.valid("readers", () -> PrivacyCalls.requirePrivate(name));
            logs.requireBatches();
            return new PrivateSharing(rpc, logs.keys(), call.caller(), terms, readers).send();
        }
        LogLookup.requireTerms(logs.requireModule(rpc.node().blocks().state()));
        return rpc.calls()
                .send(
                        call.caller(),
                        rpc.keys().operatorFor(name),
                        LogCalls.share(name, writers, Duration.ofMillis(retentionMillis), expire),
                        done -> shared(name, done));
    }

    static Shared shared(String log, SignedCalls.Executed done) {
        return new Shared(log, Appending.result(done).getShared(), done.height(), done.id());
    }

    /** Turns a refusal that concerns several parameters into an error. */
    static <T> T valid(Supplier<T> checked) throws RpcException {
        try {
            return checked.get();
        } catch (IllegalArgumentException e) {
            throw RpcError.of(ErrorCode.INVALID_PARAMS, String.valueOf(e.getMessage()))
                    .asException();
        }
    }

    static LogProto.Result result(SignedCalls.Executed done) {
        return Result.decode(LogModule.SCHEMA.result(), done.result().toBytes());
    }
}
