package io.quorate.apps.log.client;

import com.google.protobuf.Message;
import io.quorate.api.application.ApplicationLibrary;
import io.quorate.api.application.EntryKinds;
import io.quorate.api.application.Screening;
import io.quorate.api.application.SettingsDifference;
import io.quorate.api.rpc.CallMeaning;
import io.quorate.api.rpc.MethodKind;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Names;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogModuleV2;
import io.quorate.modules.log.LogModuleV3;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto;
import io.quorate.protocol.types.ModuleSpec;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Makes logs known to a node, command or client. */
public final class LogLibrary implements ApplicationLibrary {
    /** The log that all founders of a development chain share, so that it can be tried without a proposal. */
    public static final String DEVELOPMENT_LOG = "@shared";

    @Override
    public List<ChainModule<?, ?, ?, ?>> modules() {
        return List.of(new LogModuleV3(), new LogModuleV2(), new LogModule());
    }

    @Override
    public ModuleSpec forDevelopment(ModuleSpec module, List<String> members) {
        return module.name().equals(LogModule.NAME)
                ? LogModuleV3.SCHEMA.spec(LogModuleV3.SCHEMA.settings().toBuilder()
                        .addShared(developmentLog(members))
                        .build())
                : module;
    }

    @Override
    public ModuleSpec forBuiltInChains(ModuleSpec module, List<String> members) {
        return module.name().equals(LogModule.NAME)
                ? LogModuleV2.SCHEMA.spec(LogModuleV2.SCHEMA.settings().toBuilder()
                        .addShared(developmentLog(members))
                        .build())
                : module;
    }

    private static LogProto.SharedLog developmentLog(List<String> members) {
        return LogProto.SharedLog.newBuilder()
                .setName(DEVELOPMENT_LOG)
                .addAllMembers(members)
                .build();
    }

    @Override
    public Optional<EntryKinds> entryKinds() {
        return Optional.of(new LogEntryKinds());
    }

    @Override
    public MethodKind methodKind(String method) {
        return LogMethodKinds.of(method);
    }

    @Override
    public boolean isOncePerMember(String method, JsonNode parameters) {
        return method.equals("log.appendBatch")
                || method.equals("log.openProducer")
                || (method.equals("log.append") && parameters.path("id").isString());
    }

    @Override
    public Optional<Screening> screening(String method, JsonNode parameters) {
        return ReaderScreening.of(method, parameters);
    }

    @Override
    public Optional<String> logOfRow(String table, String key) {
        if (table.equals(LogTables.IDS.toString()) || table.equals(LogTables.PRODUCERS.toString())) {
            String[] parts = key.split("/", 3);
            return Optional.of(LogNames.isShared(key) || parts.length < 3 ? parts[0] : Names.of(parts[0], parts[1]));
        }
        return Optional.of(key).filter(_ -> table.equals(LogTables.LOGS.toString()));
    }

    @Override
    public Optional<String> logOfOperation(byte[] operation) {
        try {
            return AppendTransaction.callOf(operation)
                    .flatMap(call -> call.hasOpenProducer()
                            ? Optional.of(call.getOpenProducer().getLog())
                            : BatchCalls.appendedLog(call));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // a block may hold a malformed call
        }
    }

    @Override
    public Optional<CallMeaning> meaning(Message result, Optional<Message> call) {
        return LogMeanings.of(result, call);
    }

    @Override
    public Optional<String> prefixToAppend(String member, String log) {
        return Optional.of(Names.local(LogNames.permission(member, log)));
    }

    @Override
    public Optional<String> warnOfPrefix(String prefix, List<String> otherMembers) {
        return otherMembers.stream()
                .filter(member -> LogNames.isPrefixOfSharedLogs(prefix) && ("@" + member).startsWith(prefix))
                .findFirst()
                .map(member -> "the prefix " + prefix + " also matches the logs of the member " + member
                        + ". The chain lets the instance's key append to those that " + member
                        + " shares with your member, but a node signs such an append only for a prefix that begins with @"
                        + member + "/");
    }

    @Override
    public Optional<String> describe(SettingsDifference difference) {
        List<String> path = difference.path();
        if (!difference.module().equals(LogModule.NAME)
                || path.size() != 2
                || !path.get(0).equals("shared")) {
            return Optional.empty();
        }
        return Optional.of(difference
                .after()
                .map(log -> "opens " + path.get(1) + " as " + log)
                .orElse("closes " + path.get(1)));
    }
}
