package io.quorate.apps.approvals.cli;

import io.quorate.api.json.Doc;
import io.quorate.apps.approvals.client.AttemptJson;
import io.quorate.cli.options.When;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.approvals.KeyHolder;
import io.quorate.modules.approvals.Openings;
import io.quorate.modules.approvals.PolicyForecast;
import io.quorate.modules.approvals.PolicyState;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.approvals.StatementCalls;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.statements.PlainText;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.BlockTime;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What the commands that open a request and an amendment have in common: approvals.md, Attempts. */
final class OpeningOptions {
    private static final Duration DEFAULT_VOTING_PERIOD = Duration.ofDays(7);

    @Option(
            names = "--description",
            paramLabel = "TEXT",
            description = "What is to be approved, and why, in up to 2,048 bytes. Lists show its first line.")
    private String description = "";

    @Option(names = "--link", paramLabel = "URL", description = "Where approvers can read more.")
    private String link = "";

    @Option(
            names = "--until",
            paramLabel = "WHEN",
            description =
                    "The deadline for approvals, at most a year ahead: a timestamp such as 2030-01-01T12:00:00Z, or a duration from now such as 12h. Default: 7d.")
    private Optional<String> until = Optional.empty();

    @Mixin
    private final StatementKeyOptions key = new StatementKeyOptions();

    /** The output of a command that opens an attempt. */
    public record Opened(
            @Doc("false if the same was already waiting or approved")
            boolean created,

            @Doc("the attempt") AttemptJson attempt) {}

    boolean hasDescription() {
        return !description.isBlank();
    }

    StatementSigner signer(Terminal terminal) {
        return key.signer(terminal);
    }

    /** A time in the future, in whole seconds. */
    static long future(String option, String text, BlockTime now) {
        long millis = When.parse(option, text, now).millis() / 1_000 * 1_000;
        if (millis <= now.millis()) {
            throw OperatorException.usage(option + " " + text + ": must be in the future");
        }
        return millis;
    }

    /**
     * Completes the opening of the next attempt.
     *
     * @param content has the request, or the next version
     * @throws OperatorException if the opening is malformed, or too few people could approve it
     */
    Opening complete(Opening.Builder content, String name, String opener, ProvenPolicy policy) {
        Name full = policy.state().nameOf(name, content.hasNextVersion());
        long deadline = policy.now().plus(DEFAULT_VOTING_PERIOD).millis() / 1_000 * 1_000;
        if (until.isPresent()) {
            deadline = future("--until", until.get(), policy.now());
        } else if (content.getRequest().hasValidUntil()) {
            deadline = Math.min(deadline, content.getRequest().getValidUntil());
        }
        Opening opening = content.setId(AttemptId.newBuilder()
                        .setName(full)
                        .setNumber(policy.state().stateOf(full).getLastAttempt() + 1))
                .setVersion(PolicyVersion.hash(policy.state().current().message()))
                .setSigner(opener)
                .setDeadline(deadline)
                .setDescription(PlainText.normalizeLines(description))
                .setLink(link)
                .build();
        Opening checked = OperatorException.check("", () -> {
            Openings.check(opening);
            return opening;
        });
        if (policy.state().alreadyAskedFor(checked, policy.now()).isEmpty()) {
            PolicyLocks.requireApprovable(PolicyForecast.of(policy.state()), checked);
        }
        return checked;
    }

    /**
     * The name under which a key opens an attempt.
     *
     * @throws OperatorException if it may not
     */
    static String opener(PolicyState policy, String fingerprint, boolean amendment) {
        PolicyVersion version = policy.current();
        for (KeyHolder holder : amendment ? version.holders().toList() : version.requesters()) {
            for (VoterKey key : holder.keys()) {
                if (key.fingerprint().equals(fingerprint)) {
                    if (policy.stateOf(holder.member(), key).getRevocation() != 0) {
                        throw OperatorException.failure("the key " + fingerprint + " of " + holder.name()
                                + " is revoked: sign with another key");
                    }
                    return holder.name();
                }
            }
        }
        throw OperatorException.failure("version " + version.message().getNumber() + " of the policy " + policy.name()
                + " does not list your key " + fingerprint + (amendment ? "" : " for a requester")
                + ": quorate policy show lists the keys");
    }

    /** Opens the attempt, unless the same artifact is waiting or approved. */
    static Opened send(Opening opening, StatementSigner signer, PolicyClient client, ProvenPolicy before)
            throws InterruptedException {
        Optional<Attempt> existing = before.state().alreadyAskedFor(opening, before.now());
        if (existing.isPresent()) {
            return new Opened(false, before.describe(existing.get()));
        }
        Name name = opening.getId().getName();
        Function<ProvenPolicy, Optional<Attempt>> result = policy -> policy.state()
                .alreadyAskedFor(opening, policy.now())
                .or(() -> policy.attempt(opening.getId())
                        .filter(attempt -> Openings.artifact(attempt.opening()).equals(Openings.artifact(opening))));
        ProvenPolicy after = client.send(
                StatementCalls.open(opening).build(),
                signer,
                before,
                client.attempts(name.getName(), name.getAmendment()),
                policy -> result.apply(policy).isPresent());
        Attempt attempt = result.apply(after).orElseThrow();
        return new Opened(attempt.opening().equals(opening), after.describe(attempt));
    }
}
