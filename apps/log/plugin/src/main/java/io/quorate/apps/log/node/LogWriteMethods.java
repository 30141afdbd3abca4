package io.quorate.apps.log.node;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.text.QuotedName;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.apps.log.client.LogAnswers.AppendedBatch;
import io.quorate.apps.log.client.LogAnswers.Shared;
import io.quorate.apps.log.client.LogAnswers.Trimmed;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.LogFailures;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogModuleV2;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.Permissions;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.RpcRegistry;
import io.quorate.node.rpc.methods.SignedCalls;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ModuleSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** The methods that change a log. The node signs them. */
record LogWriteMethods(RpcRegistry rpc, LogLookup logs, LogMetrics metrics) {
    private static final String IF_REVISION =
            "fail with the code TERMS_CHANGED unless the terms of the log have this revision of log.get";
    private static final String IF_EXISTS = "fail with the code NO_SUCH_LOG instead of creating the log";

    @RpcFunction(
            value = "log.append",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.NO_INSTANCE_KEY},
            signed = true,
            scope = Scope.APPEND)
    @Doc("Appends an entry, signed by this node, and returns when the outcome is final. The data is in the log"
            + " exactly if the result has an index. Give either data or dataHex. If the log has the entry with this id"
            + " already, the node answers without a transaction.")
    CompletableFuture<RpcAnswer<Appended>> append(
            @Doc(LogLookup.NAME) @Values(min = 1, max = LogNames.MAX_LENGTH) String log,
            @Doc("the data, up to " + LogCalls.MAX_DATA_BYTES + " bytes of UTF-8") Optional<String> data,
            @Doc("up to 64 bytes that make it safe to repeat the call, at any node of the same member")
                    Optional<String> id,
            @Doc("append only if the entry gets this index") @Values(min = 1) Optional<Long> ifIndex,
            @Doc("in place of data, for any bytes") Optional<Bytes> dataHex,
            @Doc(IF_REVISION) @Values(min = 1) Optional<Long> ifRevision,
            @Doc(IF_EXISTS) @Values(fallback = "false") boolean ifExists,
            Arguments call)
            throws RpcException {
        String name = logs.of(call.caller()).fullName(log);
        Bytes bytes = dataOf("data", data, dataHex);
        var _ = Arguments.valid("id", () -> id.map(LogCalls::requireId));
        Operation append = Arguments.valid("ifRevision", () -> LogCalls.append(name, bytes, id, ifIndex, ifRevision));
        Signer signer = signer("log.append", call.caller(), name, ifRevision);
        boolean existed = exists(name, ifExists);
        if (id.isPresent()) {
            EarlierAppends earlier = new EarlierAppends(rpc.node().blocks(), name, signer);
            // Clients accept another index than ifIndex only from a transaction.
            Optional<Long> found = earlier.find(id.get(), bytes).filter(index -> index.equals(ifIndex.orElse(index)));
            if (found.isPresent()) {
                return answered(counted(earlier.repeated(List.of(found.get())).getFirst()));
            }
        }
        return rpc.calls()
                .send(call.caller(), signer, append, true, done -> counted(outcome(name, done, existed)))
                .thenApply(new LogRemedy(logs.of(call.caller()), name)::addTo);
    }

    /** An entry of a batch. */
    record NewEntry(
            @Doc("1 to 64 bytes that no other entry of the call has")
            String id,

            @Doc("the data, as text") Optional<String> data,
            @Doc("in place of data, for any bytes") Optional<Bytes> dataHex) {}

    @RpcFunction(
            value = "log.appendBatch",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.NO_INSTANCE_KEY},
            signed = true,
            scope = Scope.APPEND)
    @Doc(
            "Appends entries in their order, in transactions that this node signs and sends one after another. It stops before"
                    + " an entry that would fail, after a conflict, and when half of the timeout has passed. It sends no entry that the log"
                    + " has already: it stops before one, or answers for those at the beginning without a transaction. Call it again"
                    + " with the remaining ones. After any error, it is safe to repeat the call at a node of the same member.")
    CompletableFuture<RpcAnswer<AppendedBatch>> appendBatch(
            @Doc(LogLookup.NAME) @Values(min = 1, max = LogNames.MAX_LENGTH) String log,
            @Doc("1 to " + LogAnswers.MAX_BATCH + " entries, each with an id, and either data or dataHex")
                    @Values(min = 1, max = LogAnswers.MAX_BATCH)
                    List<NewEntry> entries,
            @Doc(IF_REVISION) @Values(min = 1) Optional<Long> ifRevision,
            @Doc(IF_EXISTS) @Values(fallback = "false") boolean ifExists,
            @Doc("fail with the code OTHER_MEMBER unless this node signs for this member") Optional<String> member,
            Arguments call)
            throws RpcException {
        String name = logs.of(call.caller()).fullName(log);
        List<Bytes> data = dataOf(entries);
        String own = ownMember(call.caller(), member);
        Signer signer = signer("log.appendBatch", call.caller(), name, ifRevision);
        boolean existed = exists(name, ifExists);
        List<Operation> appends = Arguments.valid(
                "ifRevision",
                () -> IntStream.range(0, entries.size())
                        .mapToObj(i -> LogCalls.append(
                                name, data.get(i), Optional.of(entries.get(i).id()), Optional.empty(), ifRevision))
                        .toList());
        EarlierAppends earlier = new EarlierAppends(rpc.node().blocks(), name, signer);
        List<Long> found = IntStream.range(0, entries.size())
                .mapToObj(i -> earlier.find(entries.get(i).id(), data.get(i)))
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
        if (!found.isEmpty()) {
            return answered(batch(own, earlier.repeated(found)));
        }
        int count = 1;
        // A conflict fails no transaction, so the entries after it would be appended and leave a gap.
        while (count < entries.size()
                && !earlier.conflicts(entries.get(count - 1).id(), data.get(count - 1))
                && earlier.find(entries.get(count).id(), data.get(count)).isEmpty()) {
            count++;
        }
        return rpc.calls()
                .sendInOrder(
                        call.caller(),
                        signer,
                        appends.subList(0, count),
                        done -> !result(done).hasConflict(),
                        all -> batch(
                                own,
                                all.stream()
                                        .map(done -> outcome(name, done, existed))
                                        .toList()))
                .thenApply(new LogRemedy(logs.of(call.caller()), name)::addTo);
    }

    private AppendedBatch batch(String member, List<Appended> outcomes) {
        return AppendedBatch.of(member, outcomes.stream().map(this::counted).toList());
    }

    private static <T> CompletableFuture<RpcAnswer<T>> answered(T result) {
        return CompletableFuture.completedFuture(new RpcAnswer.Result<>(result));
    }

    /** Checks all entries of a batch. */
    private static List<Bytes> dataOf(List<NewEntry> entries) throws RpcException {
        List<Bytes> all = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        for (NewEntry entry : entries) {
            String place = "entries[" + all.size() + "].";
            if (!ids.add(Arguments.valid(place + "id", () -> LogCalls.requireId(entry.id())))) {
                throw Arguments.invalid(place + "id", "is also that of an earlier entry");
            }
            all.add(dataOf(place + "data", entry.data(), entry.dataHex()));
        }
        return all;
    }

    private static Bytes dataOf(String parameter, Optional<String> text, Optional<Bytes> hex) throws RpcException {
        return Arguments.bytes(parameter, text, hex, "an entry", LogCalls.MAX_DATA_BYTES)
                .orElseThrow(() -> Arguments.invalid(parameter, "is required, or else \"" + parameter + "Hex\""));
    }

    private String ownMember(Caller caller, Optional<String> demanded) throws RpcException {
        Optional<String> own = logs.of(caller).names().member();
        if (own.isEmpty() || !demanded.orElse(own.get()).equals(own.get())) {
            throw RpcError.of(
                            ErrorCode.NO_INSTANCE_KEY,
                            "this node signs for " + own.orElse("no member") + ": use a node of "
                                    + demanded.map(QuotedName::shown).orElse("your member"))
                    .with("code", "OTHER_MEMBER")
                    .asException();
        }
        return own.get();
    }

    private Signer signer(String method, Caller caller, String log, Optional<Long> ifRevision) throws RpcException {
        Optional<String> missing = caller.rights().missingToAppend(log);
        if (missing.isPresent()) {
            throw Permissions.denied(method, caller.rights(), missing.get());
        }
        ModuleSpec module = logs.requireModule(rpc.node().blocks().state());
        if (ifRevision.isPresent()) {
            LogLookup.requireTerms(module);
        }
        Optional<String> member = logs.of(caller).names().member();
        if (!LogLookup.hasTerms(module) || member.isEmpty()) {
            return rpc.signers().of(caller, logs.names().complete(log));
        }
        return rpc.signers()
                .of(
                        caller,
                        LogNames.permission(member.get(), log),
                        prefix -> !caller.rights().has(Scope.WRITE)
                                || LogNames.isShared(log)
                                || !LogNames.isPrefixOfSharedLogs(prefix));
    }

    /** No append creates a shared log. A log never ceases to exist, so this need not be checked by the chain. */
    private boolean exists(String log, boolean isRequired) throws RpcException {
        ReadableState state = rpc.node().blocks().state();
        if (LogNames.isShared(log)
                || new TableReader(state).get(LogTables.LOGS, log).isPresent()) {
            return true;
        }
        LogLookup.requireMember(state, Names.member(log).orElseThrow());
        if (isRequired) {
            throw RpcError.of(ErrorCode.NOT_FOUND, LogAnswers.noSuchLog(log))
                    .with("code", LogFailures.NOT_SHARED.code())
                    .asException();
        }
        return false;
    }

    private static Appended outcome(String log, SignedCalls.Executed done, boolean existed) {
        return Appended.of(log, result(done), done.height(), done.id(), existed);
    }

    private Appended counted(Appended answer) {
        metrics.count(answer.outcome());
        return answer;
    }

    @RpcFunction(value = "log.trim", errors = ErrorCode.NOT_FOUND, signed = true, scope = Scope.ADMIN)
    @Doc("Deletes up to 500 of the oldest entries, signed by this node's operator key. In a log with a retention"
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
