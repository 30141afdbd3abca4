package io.quorate.apps.approvals.cli;

import io.quorate.api.text.Durations;
import io.quorate.api.text.Quoted;
import io.quorate.apps.approvals.client.ApprovalQuery;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.approvals.Openings;
import io.quorate.modules.proto.ApprovalsProto.Subject;
import io.quorate.node.errors.OperatorException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options with which {@code verify} and {@code gate} say what must have been approved. */
final class ApprovalQueryOptions {
    @Mixin
    private final PolicyOption policy = new PolicyOption();

    @Mixin
    private final SubjectOptions subjects = new SubjectOptions();

    @Option(
            names = "--max-age",
            paramLabel = "TIME",
            description =
                    "Accept only a receipt that is at most this old, because it cannot show a later withdrawal. Default: 5m.")
    private Optional<String> maxAge = Optional.empty();

    @Option(
            names = "--accept-older-versions",
            description =
                    "Also accept an approval under a version of the policy before the pin, by people who may have left since.")
    private boolean acceptsOlderVersions;

    boolean hasPolicy() {
        return policy.isGiven();
    }

    /** Whether an option besides the pin was given that only the check of an approval reads. */
    boolean hasDemands() {
        return subjects.isGiven() || maxAge.isPresent() || acceptsOlderVersions;
    }

    /** Hashes the files once. The result gives the query at the time of each call. */
    Supplier<ApprovalQuery> read(String name) {
        Hash pin = policy.pin();
        var _ = requireName(name);
        Optional<Duration> age = maxAge.map(
                text -> OperatorException.check("--max-age: \"" + text + "\" ", () -> Durations.parseWithDays(text)));
        List<Subject> given = subjects.read();
        return () -> new ApprovalQuery(pin, name, given, Instant.now(), age, Optional.empty(), acceptsOlderVersions);
    }

    /**
     * Returns the name of a request or amendment.
     *
     * @throws OperatorException if none can have this name
     */
    static String requireName(String name) {
        return OperatorException.check(Quoted.of(name) + ": ", () -> Openings.requireName(name));
    }
}
