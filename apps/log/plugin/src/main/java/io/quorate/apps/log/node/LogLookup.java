package io.quorate.apps.log.node;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.text.Nearest;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.FailureReason;
import io.quorate.chain.module.Names;
import io.quorate.chain.proto.MembersProto.Member;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.log.LogAccess;
import io.quorate.modules.log.LogFailures;
import io.quorate.modules.log.LogFailuresV2;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogModuleV2;
import io.quorate.modules.log.LogModuleV3;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogV3Proto.Settings;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.Permissions;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.methods.CallerNames;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.ModuleSpec;
import java.util.Optional;

/** Finds the log that a call names, or says why it cannot be used. Thread-safe. */
record LogLookup(NodeService node, CallerNames names, Keyring keys, LogTraffic traffic) {
    static final String NAME =
            "the log: MEMBER/NAME, NAME for this node's member, or @NAME for a shared log. The NAME of a private log begins with +";

    /** The lookup that completes names for one caller. */
    LogLookup of(Caller caller) {
        return new LogLookup(node, names.of(caller), keys, traffic);
    }

    String fullName(String log) throws RpcException {
        String full = LogNames.isShared(log) ? log : names.require("log", log);
        return Arguments.valid("log", () -> LogNames.require(full));
    }

    /** The full name of a log, if a caller may read it. */
    String nameToRead(String method, Caller caller, String log) throws RpcException {
        String name = of(caller).fullName(log);
        Permissions.requireNone(method, caller.rights(), caller.rights().missingToRead(name));
        return name;
    }

    PrivateLog privateLog(ReadableState state, String log) throws RpcException {
        return new PrivateLog(keys, state, log, names.member());
    }

    /** The module's entry in the configuration. A module of the same name in a jar has other rules and tables. */
    Optional<ModuleSpec> module(ReadableState state) {
        return node.chain().configuration(state).modules().stream()
                .filter(module ->
                        module.name().equals(LogModule.NAME) && module.jar().isEmpty())
                .findFirst();
    }

    ModuleSpec requireModule(ReadableState state) throws RpcException {
        return module(state)
                .orElseThrow(() -> RpcError.of(ErrorCode.NOT_FOUND, LogAnswers.NO_MODULE)
                        .with("code", LogReason.NO_LOG_MODULE.name())
                        .asException());
    }

    static boolean hasTerms(ModuleSpec module) {
        return module.version() >= LogModuleV2.SCHEMA.version();
    }

    static void requireTerms(ModuleSpec module) throws RpcException {
        if (!hasTerms(module)) {
            throw RpcError.of(ErrorCode.NOT_FOUND, LogAnswers.OLD_MODULE)
                    .with("code", LogReason.OLD_LOG_MODULE.name())
                    .asException();
        }
    }

    static boolean hasBatches(ModuleSpec module) {
        return module.version() >= LogModuleV3.SCHEMA.version();
    }

    void requireBatches() throws RpcException {
        if (!hasBatches(requireModule(node.blocks().state()))) {
            throw noBatches();
        }
    }

    static RpcException noBatches() {
        return RpcError.of(ErrorCode.NOT_FOUND, LogAnswers.NO_BATCHES)
                .with("code", LogReason.OLD_LOG_MODULE.name())
                .asException();
    }

    /** The settings of any version. */
    static Settings settings(ModuleSpec module) {
        return LogModuleV3.settingsOf(module);
    }

    /**
     * The row of a log that can be read from an index. Any own log of a member can, so that a follower may start before
     * the writer.
     *
     * @param from empty for the oldest entry
     */
    Log readable(ReadableState state, String log, Optional<Long> from) throws RpcException {
        ModuleSpec module = requireModule(state);
        Log head = LogTables.head(new TableReader(state), log);
        if (head.getNewest() == 0
                && LogNames.isShared(log)
                && LogAccess.find(settings(module).getSharedList(), log).isEmpty()) {
            throw notFound(log, LogFailures.NOT_SHARED);
        }
        if (head.getNewest() == 0 && !LogNames.isShared(log)) {
            requireMember(state, Names.member(log).orElseThrow());
        }
        requireKept(head, from.orElse(head.getOldest()));
        return head;
    }

    static void requireMember(ReadableState state, String name) throws RpcException {
        Members members = new Members(state);
        if (members.find(name).isEmpty()) {
            String advice = Nearest.to(
                            name, members.all().stream().map(Member::getName).toList())
                    .map(near -> "did you mean " + near + "?")
                    .orElse("see quorate member list");
            throw RpcError.of(ErrorCode.NOT_FOUND, "there is no member " + name + ": " + advice)
                    .with("code", LogFailuresV2.UNKNOWN_WRITER.code())
                    .asException();
        }
    }

    /** The error for a log that the module would refuse for this reason. */
    RpcException notFound(String log, FailureReason reason) {
        return new LogRemedy(this, log)
                .addTo(RpcError.of(ErrorCode.NOT_FOUND, reason.template()).with("code", reason.code()))
                .asException();
    }

    static void requireKept(Log head, long index) throws RpcException {
        if (index < head.getOldest()) {
            throw RpcError.of(
                            ErrorCode.NOT_FOUND,
                            "entry " + index + " was trimmed: the log now begins at index " + head.getOldest())
                    .with("code", LogReason.TRIMMED.name())
                    .with("oldest", head.getOldest())
                    .asException();
        }
    }
}
