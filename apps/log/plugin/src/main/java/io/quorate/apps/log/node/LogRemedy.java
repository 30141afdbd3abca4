package io.quorate.apps.log.node;

import io.quorate.api.governance.ProposalText;
import io.quorate.chain.module.FailureReason;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.log.LogAccess;
import io.quorate.modules.log.LogFailures;
import io.quorate.modules.log.LogFailuresV2;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogModuleV3;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.modules.proto.LogV2Proto.Terms;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.replica.ReplicaSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Replaces the general advice of the module's failures by the command that fits one log. {@code quorate log share} takes
 * all members or writers, so advice that did not name the present ones would remove them. Thread-safe.
 */
record LogRemedy(LogLookup logs, String log) {
    <T> RpcAnswer<T> addTo(RpcAnswer<T> answer) {
        return answer instanceof RpcAnswer.Failure<T> failed ? new RpcAnswer.Failure<>(addTo(failed.error())) : answer;
    }

    RpcError addTo(RpcError error) {
        ReadableState state = logs.node().blocks().state();
        String member = logs.names().member().orElse("MEMBER");
        String share = "quorate log share " + log;
        if (is(error, LogFailuresV2.NOT_A_WRITER)) {
            Optional<Terms> terms = new TableReader(state).get(LogTables.TERMS, log);
            List<String> writers =
                    terms.<List<String>>map(Terms::getWritersList).orElse(List.of());
            return advise(
                    error,
                    "ask its owner to run " + share + " --writers " + with(writers, member)
                            + (terms.isEmpty() ? " --retention TIME" : ""));
        }
        Optional<SharedLog> next = inNextEpoch(state);
        if (is(error, LogFailures.NOT_SHARED)) {
            return next.isPresent()
                    ? decided(error, state)
                    : advise(error, "see quorate log list, or propose it with " + share + " --members NAME,NAME");
        }
        if (next.isPresent() && is(error, LogFailures.NOT_LISTED)) {
            List<String> members = next.get().getMembersList();
            return members.contains(member)
                    ? decided(error, state)
                    : advise(error, "propose that with " + share + " --members " + with(members, member));
        }
        if (next.isPresent() && is(error, LogFailures.NO_RETENTION)) {
            return next.get().getRetentionMillis() > 0
                    ? decided(error, state)
                    : advise(error, "propose one with " + share + " --retention TIME");
        }
        if (next.isPresent() && is(error, LogFailures.NOT_ATTESTED)) {
            return next.get().hasAttestation()
                    ? decided(error, state)
                    : advise(error, "propose that with " + share + " --attested");
        }
        return error;
    }

    /** The error if the members have already decided on its remedy. */
    private RpcError decided(RpcError error, ReadableState state) {
        if (inForce(state).equals(inNextEpoch(state))) {
            return advise(error, "the settings have changed since, so retry");
        }
        ReplicaSnapshot now = logs.node().consensus();
        long end = now.epochEnd().millis();
        return advise(
                        error,
                        "an executed proposal changes " + log + " from epoch "
                                + now.epoch().epoch().next() + ", at " + ProposalText.time(end)
                                + "; quorate status shows the change")
                .with("pendingUntilMillis", end);
    }

    private Optional<SharedLog> inForce(ReadableState state) {
        return logs.module(state)
                .flatMap(module -> LogAccess.find(LogLookup.settings(module).getSharedList(), log));
    }

    private Optional<SharedLog> inNextEpoch(ReadableState state) {
        return logs.node().chain().configuration(state).pending().getModulesList().stream()
                .filter(changed -> changed.getName().equals(LogModule.NAME))
                .findFirst()
                .map(changed -> LogAccess.find(
                        LogModuleV3.SCHEMA.decodeSettings(changed.getSettings()).getSharedList(), log))
                .orElseGet(() -> inForce(state));
    }

    private static String with(List<String> names, String added) {
        return Stream.concat(names.stream(), Stream.of(added)).distinct().collect(Collectors.joining(","));
    }

    /** An error has no variant, which distinguishes the reasons of one code. */
    private static boolean is(RpcError error, FailureReason reason) {
        return problem(error.message()).equals(problem(reason.template()));
    }

    private static RpcError advise(RpcError error, String advice) {
        return new RpcError(error.code(), problem(error.message()) + ": " + advice, error.data());
    }

    /** A message without its advice, which follows the colon. */
    private static String problem(String message) {
        return message.split(": ", 2)[0];
    }
}
