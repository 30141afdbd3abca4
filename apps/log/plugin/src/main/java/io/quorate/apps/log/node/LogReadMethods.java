package io.quorate.apps.log.node;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.AsOf;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.log.client.AboutLog;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.LogAnswers.EntryPage;
import io.quorate.apps.log.client.LogAnswers.FoundEntry;
import io.quorate.apps.log.client.LogAnswers.ListedLog;
import io.quorate.apps.log.client.LogAnswers.LogDetails;
import io.quorate.apps.log.client.LogAnswers.LogList;
import io.quorate.apps.log.client.ReadEntry;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.Names;
import io.quorate.chain.store.SideKeys;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.LogAccess;
import io.quorate.modules.log.LogEntries;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.log.LogTerms;
import io.quorate.modules.log.PrivacyTables;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.modules.proto.LogV2Proto.Terms;
import io.quorate.modules.proto.LogV3Proto.Privacy;
import io.quorate.modules.proto.LogV3Proto.Settings;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.methods.ReadOptions;
import io.quorate.node.rpc.methods.StateReads;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ModuleSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The methods that read logs. */
record LogReadMethods(StateReads reads, LogLookup logs) {
    /** A page ends with the entry that brings it to this length. Its JSON may be eight times as long. */
    private static final int PAGE_BYTES = 128 << 10;

    @RpcFunction(
            value = "log.read",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE, ErrorCode.NO_INSTANCE_KEY},
            scope = Scope.READ,
            forLogTokens = true)
    @Doc("The entries of a log from an index on. To follow the log, repeat the call at any node, with next as from."
            + " If that entry was trimmed, the error has the code TRIMMED, and the oldest index as oldest.")
    CompletableFuture<RpcAnswer<EntryPage>> read(
            @Doc(LogLookup.NAME) @Values(min = 1, max = LogNames.MAX_LENGTH) String log,
            @Doc("the first index") @Values(min = 1, fallback = "the oldest") Optional<Long> from,
            @Doc("how many to return at most; fewer if they are large")
                    @Values(min = 1, max = LogAnswers.MAX_PAGE, fallback = "" + LogAnswers.MAX_PAGE)
                    int limit,
            @Doc("how long to wait for the first entry")
                    @Values(min = 0, max = LogAnswers.MAX_WAIT_MILLIS, fallback = "0")
                    int waitMillis,
            ReadOptions options,
            @Doc(
                            "return only the entries with this key. The wait then ends with any new entry, and next is after those that were passed over")
                    Optional<String> entryKey,
            @Doc(EntryParameters.KEY_HEX) Optional<Bytes> entryKeyHex,
            @Doc(
                            "whether to decrypt a private log. If the first entry was not granted to this node's member, the error has the code NOT_GRANTED, and the next index that was as readableFrom")
                    @Values(
                            fallback =
                                    "true for a token that names the log, for admin at a reader's node, and with entryKey")
                    Optional<Boolean> disclose,
            Arguments call)
            throws RpcException {
        LogLookup own = logs.of(call.caller());
        Rights rights = call.caller().rights();
        String name = own.fullName(log);
        Optional<Bytes> key = EntryParameters.key("", entryKey, entryKeyHex);
        boolean decrypts = disclose.orElseGet(
                () -> key.isPresent() ? LogNames.isPrivate(name) : EntryReader.disclosesByDefault(own, rights, name));
        EntryReader reader = EntryReader.of("log.read", own, rights, new AboutLog(name, from, limit, key, decrypts));
        return reads.poll(
                height -> hasAnswer(name, from),
                Duration.ofMillis(waitMillis),
                options,
                call.caller(),
                (state, asOf) -> {
                    Log head = logs.readable(state, name, from);
                    long first = from.orElse(head.getOldest());
                    List<ReadEntry> rows = reader.read(state, new LogEntries(new TableReader(state), name), PAGE_BYTES);
                    Optional<ByteString> previous = (rows.isEmpty()
                                    ? Optional.of(head.getHash()).filter(hash -> head.getNewest() == first - 1)
                                    : Optional.of(
                                            rows.getFirst().hashed().entry().getPreviousHash()))
                            .filter(_ -> key.isEmpty());
                    return new EntryPage(
                            name,
                            rows.stream().map(row -> row.shownIn(name)).toList(),
                            rows.isEmpty()
                                    ? Math.max(first, head.getNewest() + 1)
                                    : rows.getLast().index() + 1,
                            head.getOldest(),
                            head.getNewest(),
                            previous.map(hash -> Bytes.of(hash.toByteArray())),
                            asOf);
                });
    }

    /** Whether a read would return an entry or an error. */
    private boolean hasAnswer(String log, Optional<Long> from) {
        try {
            Log head = logs.readable(logs.node().blocks().state(), log, from);
            return head.getNewest() >= from.orElse(head.getOldest());
        } catch (RpcException e) {
            return true;
        }
    }

    @RpcFunction(
            value = "log.find",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE},
            scope = Scope.READ,
            forLogTokens = true)
    @Doc("The index of the entry that a member has appended with an id. Pass it to log.read for the entry, or to"
            + " chain.receipt for its receipt.")
    CompletableFuture<RpcAnswer<FoundEntry>> find(
            @Doc(LogLookup.NAME) @Values(min = 1, max = LogNames.MAX_LENGTH) String log,
            @Doc("the id of the append") String id,
            @Doc("the member that has appended it")
                    @Values(min = 1, max = Identifiers.MAX_LENGTH, fallback = "this node's")
                    Optional<String> member,
            ReadOptions options,
            Arguments call)
            throws RpcException {
        String name = logs.nameToRead("log.find", call.caller(), log);
        var _ = Arguments.valid("id", () -> BatchCalls.requireId(id));
        String writer = member.or(logs.of(call.caller()).names()::member)
                .orElseThrow(() -> Arguments.invalid("member", "is required, because this node has no member"));
        var _ = Arguments.valid("member", () -> Identifiers.require("the name of a member", writer));
        return reads.read(options, call.caller(), (state, asOf) -> {
            logs.readable(state, name, Optional.empty());
            Optional<Long> index =
                    new LogEntries(new TableReader(state), name).indexOf(SideKeys.scanner(state), writer, id);
            if (index.isEmpty()) {
                LogLookup.requireMember(state, writer);
            }
            return new FoundEntry(name, writer, index, asOf);
        });
    }

    @RpcFunction(
            value = "log.get",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE},
            scope = Scope.READ,
            forLogTokens = true)
    @Doc(
            "A log's bounds, members and retention time. To append only under these terms, pass their revision as ifRevision.")
    CompletableFuture<RpcAnswer<LogDetails>> get(
            @Doc(LogLookup.NAME) @Values(min = 1, max = LogNames.MAX_LENGTH) String log,
            ReadOptions options,
            Arguments call)
            throws RpcException {
        String name = logs.nameToRead("log.get", call.caller(), log);
        return reads.read(options, call.caller(), (state, asOf) -> {
            logs.readable(state, name, Optional.empty());
            ModuleSpec module = logs.requireModule(state);
            return new LogDetails(
                    listed(name, state, LogLookup.settings(module), asOf),
                    asOf,
                    Optional.of(module.version()),
                    LogNames.isPrivate(name) ? logs.of(call.caller()).names().member() : Optional.empty());
        });
    }

    @RpcFunction(
            value = "log.list",
            errors = {ErrorCode.NOT_FOUND, ErrorCode.STALE},
            scope = Scope.READ,
            forLogTokens = true)
    @Doc(
            "One page of the shared logs and of all members' own logs, or of those that a limited token names. Nothing proves that the list is true or complete.")
    CompletableFuture<RpcAnswer<LogList>> list(
            @Doc("begin after this full name, such as next of the previous page") Optional<String> after,
            @Doc("how many to return at most") @Values(min = 1, max = LogAnswers.MAX_PAGE, fallback = "100") int limit,
            ReadOptions options,
            Arguments call)
            throws RpcException {
        String cursor =
                Arguments.valid("after", () -> after.map(LogNames::require).orElse(""));
        return reads.read(options, call.caller(), (state, asOf) -> {
            Settings settings = LogLookup.settings(logs.requireModule(state));
            Rights rights = call.caller().rights();
            NavigableSet<String> names = rights.isLimitedToLogs()
                    ? existing(rights.namedLogs(), state, settings).tailSet(cursor, false)
                    : namesAfter(cursor, limit + 1, state, settings);
            List<ListedLog> page = names.stream()
                    .limit(limit)
                    .map(name -> listed(name, state, settings, asOf))
                    .toList();
            return new LogList(
                    page, names.size() > limit ? Optional.of(page.get(limit - 1).log()) : Optional.empty(), asOf);
        });
    }

    private static NavigableSet<String> existing(List<String> names, StateSnapshot state, Settings settings) {
        return names.stream()
                .filter(name -> new TableReader(state).get(LogTables.LOGS, name).isPresent()
                        || LogAccess.find(settings.getSharedList(), name).isPresent())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Includes the next {@code count} names. A shared log has no row before its first append. */
    private static NavigableSet<String> namesAfter(String cursor, int count, StateSnapshot state, Settings settings) {
        NavigableSet<String> names = new TreeSet<>();
        settings.getSharedList().forEach(shared -> names.add(shared.getName()));
        names.addAll(LogRows.names(state, "", cursor, count));
        return names.tailSet(cursor, false);
    }

    private static ListedLog listed(String log, StateSnapshot state, Settings settings, AsOf asOf) {
        TableReader tables = new TableReader(state);
        Log head = LogTables.head(tables, log);
        Optional<SharedLog> shared = LogAccess.find(settings.getSharedList(), log);
        Optional<Terms> terms = tables.get(LogTables.TERMS, log);
        Optional<Privacy> privacy = tables.get(PrivacyTables.PRIVACY, log);
        List<String> members = new ArrayList<>(Names.member(log).stream().toList());
        shared.ifPresent(known -> members.addAll(known.getMembersList()));
        terms.ifPresent(known -> members.addAll(known.getWritersList()));
        boolean expires = terms.map(Terms::getExpire)
                .orElseGet(() -> settings.getExpiringList().contains(log));
        return new ListedLog(
                log,
                head.getOldest(),
                head.getNewest(),
                members,
                terms.map(LogTerms::retention)
                        .or(() -> shared.map(SharedLog::getRetentionMillis))
                        .filter(millis -> millis > 0),
                expires ? Optional.of(true) : Optional.empty(),
                terms.map(Terms::getRevision),
                terms.filter(known -> known.getKeptUntil() > asOf.timeMillis().millis() + LogTerms.retention(known))
                        .map(Terms::getKeptUntil),
                privacy.map(PrivacyTables::readers),
                privacy.map(Privacy::getGeneration));
    }
}
