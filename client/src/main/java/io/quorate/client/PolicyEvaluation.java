package io.quorate.client;

import io.quorate.api.text.Durations;
import io.quorate.api.text.Quoted;
import io.quorate.client.Approval.Demand;
import io.quorate.modules.BuiltInQueries.DecisionView;
import io.quorate.modules.BuiltInQueries.SignedView;
import io.quorate.modules.statements.RequestSubject;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.BlockTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Checks a proven signed decision, whose votes are judged, against the remaining demands (approvals.md, Evaluation). */
record PolicyEvaluation(
        Policy policy,
        Expectation expected,
        Outcome.Proven proof,
        DecisionView decision,
        SignedView signed,
        List<JudgedVote> votes) {

    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

    Approval result() {
        Optional<Approval> mismatch = subjectMismatch();
        if (mismatch.isPresent()) {
            return mismatch.get();
        }
        Optional<Instant> end = signed.request().validUntil().map(PolicyEvaluation::instant);
        if (end.isPresent() && !expected.now().isBefore(end.get())) {
            return unmet(Demand.VALIDITY, "the request was valid only until " + end.get(), false);
        }
        if (!decision.result().equals(Optional.of(expected.value()))) {
            boolean pending = !decision.status().isClosed() && canStillBeMet();
            return unmet(Demand.RESULT, otherResult(), pending);
        }
        if (policy.groupsWith(this::hasSigned) < policy.minGroups()) {
            return unmet(Demand.SIGNATURES, shortfall(), canStillBeMet());
        }
        Instant written = instant(proof.under().time());
        Optional<Duration> maxAge = expected.maxAge();
        if (maxAge.isPresent() && Duration.between(written, expected.now()).compareTo(maxAge.get()) > 0) {
            return unmet(
                    Demand.AGE,
                    "the receipt is of " + written + ", which is more than " + Durations.format(maxAge.get())
                            + " ago, so it could hide a withdrawal: get a new one",
                    true);
        }
        if (maxAge.isPresent() && written.isAfter(expected.now().plus(MAX_CLOCK_SKEW))) {
            return unmet(
                    Demand.AGE,
                    "the receipt is of " + written
                            + ", which is in the future, so its age is unknown: check this machine's clock",
                    true);
        }
        return new Approval.Approved(proof, decision, votes);
    }

    /** The name must match too. Otherwise an opener could add a back door as {@code NOTES.txt}, and ship it as the release. */
    private Optional<Approval> subjectMismatch() {
        List<RequestSubject> subjects = signed.request().subjects();
        if (expected.subjects().isEmpty() && !subjects.isEmpty()) {
            return Optional.of(
                    unmet(Demand.SUBJECT, "the request has subjects, and none was given to compare with them", false));
        }
        for (RequestSubject given : expected.subjects()) {
            Optional<RequestSubject> named = subjects.stream()
                    .filter(subject -> subject.name().equals(given.name()))
                    .findFirst();
            if (named.isEmpty()) {
                return Optional.of(
                        unmet(Demand.SUBJECT, "the request has no subject named " + Quoted.of(given.name()), false));
            }
            if (!named.get().equals(given)) {
                return Optional.of(unmet(
                        Demand.SUBJECT,
                        Quoted.of(given.name()) + " has the digest sha256:"
                                + given.sha256().toHex() + ", but the request is for sha256:"
                                + named.get().sha256().toHex(),
                        false));
            }
        }
        return Optional.empty();
    }

    private String otherResult() {
        return switch (decision.status()) {
            case DECIDED ->
                "the decision is decided for " + Quoted.of(decision.result().orElse("")) + ", not for "
                        + Quoted.of(expected.value());
            case CANCELLED -> "the request was cancelled";
            case EXPIRED -> "the deadline passed before the decision had a result";
            case NO_CONSENSUS -> "the decision closed without a result, because no value could win any more";
            case OPEN, COMMITTING, REVEALING ->
                "the decision has no result yet"
                        + (policy.groupsWith(this::hasSigned) < policy.minGroups() ? ": " + shortfall() : "");
        };
    }

    private String shortfall() {
        return policy.groupsWith(this::hasSigned) + " of the " + policy.minGroups()
                + (policy.minGroups() == 1 ? " required group has" : " required groups have") + " signed"
                + (canStillBeMet() ? "" : ", and too few approvers can still vote");
    }

    private boolean hasSigned(Approver approver) {
        return votes.stream().anyMatch(vote -> vote.countsFor(approver));
    }

    private boolean canStillBeMet() {
        return policy.groupsWith(approver -> hasSigned(approver) || canStillSign(approver)) >= policy.minGroups();
    }

    private boolean canStillSign(Approver approver) {
        return signed.takesVotes()
                && approver.canSignFrom(instant(proof.under().time()))
                && decision.electors().stream()
                        .anyMatch(elector -> elector.instance().equals(approver.name()))
                && votes.stream().noneMatch(vote -> vote.ballot().voter().equals(approver.name()));
    }

    private Approval unmet(Demand demand, String reason, boolean pending) {
        return new Approval.NotMet(proof, demand, reason, pending, Optional.of(decision), votes);
    }

    private static Instant instant(BlockTime time) {
        return Instant.ofEpochMilli(time.millis());
    }
}
