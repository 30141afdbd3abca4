package io.quorate.apps.log.cli;

import io.quorate.api.json.Json;
import io.quorate.apps.log.client.LogAnswers.LogAgreement;
import io.quorate.apps.log.client.LogAnswers.StateDigest;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.modules.proto.LogProto.AttestationSettings;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.node.errors.OperatorException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code quorate log share} for attestations. */
final class AttestationOptions {
    @Option(
            names = "--attested",
            arity = "0..1",
            fallbackValue = "true",
            paramLabel = "true|false",
            description =
                    "Let the members attest the states of their programs. Default: unchanged, or false for a new log.")
    private Optional<Boolean> attested = Optional.empty();

    @Option(
            names = "--window",
            paramLabel = "N",
            description =
                    "How many entries one member may have beyond the agreed state, or 0 for any number. Default: unchanged, or 0.")
    private Optional<Long> window = Optional.empty();

    @Option(
            names = "--skip",
            paramLabel = "INDEX",
            split = ",",
            description = "Make all programs skip this entry for good, unless it is agreed by then.")
    private List<Long> skipIndexes = List.of();

    @Option(
            names = "--skip-member",
            paramLabel = "NAME",
            split = ",",
            description = "Remove this member from the log, and skip all its entries that are not agreed by then.")
    private List<String> skipMembers = List.of();

    boolean isAnyGiven() {
        return attested.isPresent() || needsAttestation();
    }

    private boolean needsAttestation() {
        return window.isPresent() || !skipIndexes.isEmpty() || !skipMembers.isEmpty();
    }

    List<String> skipMembers() {
        return skipMembers;
    }

    /** Changes the settings of a log. It drops the requests to skip that are in force, which the chain has handled. */
    void applyTo(SharedLog.Builder shared, AttestationSettings inForce) {
        if (!attested.orElse(shared.hasAttestation())) {
            if (needsAttestation()) {
                throw OperatorException.usage("--window, --skip and --skip-member require a log that is --attested");
            }
            shared.clearAttestation();
            return;
        }
        AttestationSettings before = shared.getAttestation();
        List<String> staying = merged(shared.getMembersList(), skipMembers, List.of());
        shared.clearMembers()
                .addAllMembers(staying)
                .setAttestation(AttestationSettings.newBuilder()
                        .setWindow(window.orElse(before.getWindow()))
                        .addAllSkipIndexes(
                                merged(before.getSkipIndexesList(), inForce.getSkipIndexesList(), skipIndexes))
                        .addAllSkipMembers(
                                merged(before.getSkipMembersList(), inForce.getSkipMembersList(), skipMembers)));
    }

    private static <T> List<T> merged(List<T> before, List<T> dropped, List<T> added) {
        return Stream.concat(
                        before.stream().filter(item -> !dropped.contains(item) && !added.contains(item)),
                        added.stream())
                .toList();
    }

    /** Refuses to ask for a skip that the chain would ignore. */
    void checkSkips(RpcClient client, String log) throws InterruptedException {
        if (skipIndexes.isEmpty()) {
            return;
        }
        LogAgreement now = client.call("log.agreement", Json.object().put("log", log), LogAgreement.class);
        long agreed = now.agreed().map(StateDigest::index).orElse(0L);
        for (long index : skipIndexes) {
            if (index <= agreed || index > now.newest()) {
                throw OperatorException.failure("nothing was proposed: entry " + index + " of " + log
                        + (index <= agreed ? " is agreed, and can no longer be skipped" : " does not exist"));
            }
        }
    }
}
