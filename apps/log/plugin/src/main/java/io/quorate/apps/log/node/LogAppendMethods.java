package io.quorate.apps.log.node;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.text.QuotedName;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.apps.log.client.LogAnswers.AppendedBatch;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.LogAccess;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.LogFailures;
import io.quorate.modules.log.LogFailuresV3;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.log.ProducerNames;
import io.quorate.modules.proto.LogV3Proto.Batch;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import io.quorate.modules.proto.LogV3Proto.Numbering;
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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The methods that append to a log. The node signs them. */
record LogAppendMethods(RpcRegistry rpc, LogLookup logs, LogMetrics metrics) {
    private static final String IF_REVISION =
            "fail with the code TERMS_CHANGED unless the terms of the log have this revision of log.get";
    private static final String IF_EXISTS = "fail with the code NO_SUCH_LOG instead of creating the log";
    private static final String MEMBER = "fail with the code OTHER_MEMBER unless this node signs for this member";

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
            @Doc("the data, up to " + LogCalls.MAX_DATA_BYTES + " bytes of UTF-8 with the key and the headers")
                    Optional<String> data,
            @Doc("up to 256 bytes that make it safe to repeat the call, at any node of the same member")
                    Optional<String> id,
            @Doc("append only if the entry gets this index") @Values(min = 1) Optional<Long> ifIndex,
            @Doc("in place of data, for any bytes") Optional<Bytes> dataHex,
            @Doc(IF_REVISION) @Values(min = 1) Optional<Long> ifRevision,
            @Doc(IF_EXISTS) @Values(fallback = "false") boolean ifExists,
            @Doc(EntryParameters.KEY) Optional<String> entryKey,
            @Doc(EntryParameters.KEY_HEX) Optional<Bytes> entryKeyHex,
            @Doc(EntryParameters.HEADERS) @Values(max = BatchCalls.MAX_HEADERS)
                    Optional<List<EntryParameters.Header>> headers,
            Arguments call)
            throws RpcException {
        Batch.Builder template = template(call, log, ifRevision);
        ifIndex.ifPresent(template::setIfIndex);
        NewEntry entry = new EntryParameters(id, data, dataHex, entryKey, entryKeyHex, headers, Optional.empty())
                .checked("")
                .build();
        Appending appending = appending("log.append", call.caller(), template.build(), ifExists);
        if (!BatchCalls.suitsVersion2(entry)) {
            logs.requireBatches();
        }
        return finish(appending, List.of(entry), (ready, one) -> ready.one(one.getFirst()), List::getFirst);
    }

    @RpcFunction(
            value = "log.appendBatch",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.NO_INSTANCE_KEY},
            signed = true,
            scope = Scope.APPEND)
    @Doc("Appends entries in their order, in transactions that this node signs. It stops before"
            + " an entry that would fail, after a conflict, and when time runs out. It sends no entry that the log"
            + " has already: it stops before one, or answers for those at the beginning without a transaction. Call it again"
            + " with the remaining ones. After any error, it is safe to repeat the call at a node of the same member."
            + " A producer may have several calls under way, because the chain orders them by their numbers.")
    CompletableFuture<RpcAnswer<AppendedBatch>> appendBatch(
            @Doc(LogLookup.NAME) @Values(min = 1, max = LogNames.MAX_LENGTH) String log,
            @Doc("1 to " + LogAnswers.MAX_BATCH
                            + " entries, each with either data or dataHex, and without a producer with an id")
                    @Values(min = 1, max = LogAnswers.MAX_BATCH)
                    List<EntryParameters> entries,
            @Doc(IF_REVISION) @Values(min = 1) Optional<Long> ifRevision,
            @Doc(IF_EXISTS) @Values(fallback = "false") boolean ifExists,
            @Doc(MEMBER) Optional<String> member,
            @Doc("the producer that numbers the entries: a name of log.openProducer, or auto:DEADLINE:RANDOM")
                    @Values(min = 1, max = ProducerNames.MAX_LENGTH)
                    Optional<String> producer,
            @Doc("required with producer: the number of its entry before these, or 0")
                    @Values(min = 0, max = BatchCalls.MAX_SEQUENCE)
                    Optional<Long> previous,
            @Doc("with a named producer, the session with which it was opened") Optional<Bytes> session,
            Arguments call)
            throws RpcException {
        Batch.Builder template = template(call, log, ifRevision);
        numbering(producer, previous, session).ifPresent(template::setNumbering);
        List<NewEntry> contents = template.hasNumbering()
                ? EntryParameters.numbered(entries, template.getNumbering().getPrevious())
                : EntryParameters.withIds(entries);
        String own = ownMember(call.caller(), member);
        Appending appending = appending("log.appendBatch", call.caller(), template.build(), ifExists);
        boolean hasBatches =
                LogLookup.hasBatches(logs.requireModule(rpc.node().blocks().state()));
        if (!hasBatches && (template.hasNumbering() || !contents.stream().allMatch(BatchCalls::suitsVersion2))) {
            throw LogLookup.noBatches();
        }
        return finish(
                appending,
                contents,
                template.hasNumbering() ? Appending::numbered : (ready, all) -> ready.withIds(all, hasBatches),
                outcomes -> AppendedBatch.of(own, outcomes));
    }

    private static Optional<Numbering> numbering(
            Optional<String> producer, Optional<Long> previous, Optional<Bytes> session) throws RpcException {
        if (producer.isEmpty()) {
            if (previous.isPresent() || session.isPresent()) {
                throw Arguments.invalid("producer", "is required with \"previous\" and \"session\"");
            }
            return Optional.empty();
        }
        Numbering numbering = Numbering.newBuilder()
                .setProducer(producer.get())
                .setPrevious(previous.orElseThrow(() -> Arguments.invalid("previous", "is required with \"producer\"")))
                .setSession(ByteString.copyFrom(session.map(Bytes::toBytes).orElse(new byte[0])))
                .build();
        return Arguments.valid("producer", () -> {
            BatchCalls.checkProducer(numbering.getProducer(), numbering.getSession());
            return Optional.of(numbering);
        });
    }

    @RpcFunction(
            value = "log.openProducer",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.NO_INSTANCE_KEY},
            signed = true,
            scope = Scope.APPEND)
    @Doc(
            "Creates a named producer of this node's member, or takes it over, and returns its last number. From then on, the batches of any"
                    + " other session fail with the code PRODUCER_FENCED. It is safe to repeat the call at a node of the same member.")
    CompletableFuture<RpcAnswer<LogAnswers.OpenedProducer>> openProducer(
            @Doc(LogLookup.NAME) @Values(min = 1, max = LogNames.MAX_LENGTH) String log,
            @Doc("its name, of the characters A-Z a-z 0-9 . _ -") @Values(min = 1, max = ProducerNames.MAX_LENGTH)
                    String producer,
            @Doc("16 random bytes, which are new for each process")
                    @Values(min = ProducerNames.SESSION_BYTES, max = ProducerNames.SESSION_BYTES)
                    Bytes session,
            @Doc(MEMBER) Optional<String> member,
            Arguments call)
            throws RpcException {
        String name = logs.of(call.caller()).fullName(log);
        Operation open = Arguments.valid(
                "producer", () -> BatchCalls.openProducer(name, producer, ByteString.copyFrom(session.toBytes())));
        String own = ownMember(call.caller(), member);
        Signer signer = signer("log.openProducer", call.caller(), name, false);
        logs.requireBatches();
        requireNamed(call.caller(), name);
        return rpc.calls()
                .send(
                        call.caller(),
                        signer,
                        open,
                        true,
                        done -> new LogAnswers.OpenedProducer(
                                name, own, Appending.result(done).getOpened(), done.height(), done.id()))
                .thenApply(new LogRemedy(logs.of(call.caller()), name)::addTo);
    }

    private Batch.Builder template(Arguments call, String log, Optional<Long> ifRevision) throws RpcException {
        Batch.Builder template =
                Batch.newBuilder().setLog(logs.of(call.caller()).fullName(log));
        ifRevision.ifPresent(template::setIfRevision);
        return template;
    }

    private Appending appending(String method, Caller caller, Batch template, boolean ifExists) throws RpcException {
        Signer signer = signer(method, caller, template.getLog(), template.hasIfRevision());
        requireNamed(caller, template.getLog());
        return new Appending(rpc, caller, signer, template, exists(template.getLog(), ifExists), Optional.empty());
    }

    /** Refuses, before anything is signed, the name of a private log that lacks its mark, or has that of a shared log. */
    private void requireNamed(Caller caller, String log) throws RpcException {
        ReadableState state = rpc.node().blocks().state();
        TableReader tables = new TableReader(state);
        if (LogNames.isPrivate(log)) {
            return;
        }
        Optional<String> meant = (LogNames.isShared(log)
                        ? logs.of(caller).names().member().map(member -> Names.of(member, log.substring(1)))
                        : Optional.of(log))
                .map(LogNames::twin)
                .filter(twin -> tables.get(LogTables.LOGS, twin).isPresent());
        if (meant.isPresent()
                && LogAccess.find(LogLookup.settings(logs.requireModule(state)).getSharedList(), log)
                        .isEmpty()) {
            throw SignedCalls.refused(
                    LogFailuresV3.TWIN.code(),
                    "nothing was sent, because there is no log " + log + ": did you mean " + meant.get() + "?");
        }
    }

    private <T> CompletableFuture<RpcAnswer<T>> finish(
            Appending appending, List<NewEntry> entries, Appending.Way way, Function<List<Appended>, T> result)
            throws RpcException {
        return appending.send(logs.of(appending.caller()), entries, way).thenApply(answer -> switch (answer) {
            case RpcAnswer.Result<List<Appended>> done -> {
                metrics.count(done.value(), logs.traffic());
                yield new RpcAnswer.Result<>(result.apply(done.value()), done.onUnsent(), done.errorData());
            }
            case RpcAnswer.Failure<List<Appended>> failed ->
                new RpcAnswer.Failure<>(new LogRemedy(
                                logs.of(appending.caller()),
                                appending.template().getLog())
                        .addTo(failed.error()));
        });
    }

    private String ownMember(Caller caller, Optional<String> demanded) throws RpcException {
        Optional<String> own = logs.of(caller).names().member();
        if (own.isEmpty() || !demanded.orElse(own.get()).equals(own.get())) {
            throw RpcError.of(
                            ErrorCode.NO_INSTANCE_KEY,
                            "this node signs for " + own.orElse("no member") + ": use a node of "
                                    + demanded.map(QuotedName::shown).orElse("your member"))
                    .with("code", LogReason.OTHER_MEMBER.name())
                    .asException();
        }
        return own.get();
    }

    private Signer signer(String method, Caller caller, String log, boolean needsTerms) throws RpcException {
        Permissions.requireNone(method, caller.rights(), caller.rights().missingToAppend(log));
        ModuleSpec module = logs.requireModule(rpc.node().blocks().state());
        if (needsTerms) {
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

    /** No append creates a shared or a private log. A log never ceases to exist, so this need not be checked by the chain. */
    private boolean exists(String log, boolean isRequired) throws RpcException {
        ReadableState state = rpc.node().blocks().state();
        if (LogNames.isShared(log)
                || LogNames.isPrivate(log)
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
}
