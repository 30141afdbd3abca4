package io.quorate.apps.approvals.cli;

import io.quorate.api.json.Json;
import io.quorate.apps.approvals.client.ApprovalQuery;
import io.quorate.apps.approvals.client.ApprovalResult;
import io.quorate.apps.approvals.client.AttemptJson;
import io.quorate.apps.approvals.client.AttemptSummary;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.protocol.receipt.Outcome;
import java.time.Instant;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** Presents what a receipt says about a request, in the same way for {@code verify} and {@code gate}. */
record ApprovalReport(ApprovalResult result, ApprovalQuery query) {

    /** The first line of the output. */
    String verdict() {
        if (result instanceof ApprovalResult.Unproven unproven) {
            return "NOT APPROVED (" + unproven.refusal().check().id() + "): the receipt proves nothing: "
                    + unproven.refusal().reason()
                    + ReceiptTrust.advice(unproven.refusal());
        }
        if (result instanceof ApprovalResult.Refused refused) {
            return "NOT APPROVED (" + refused.cause().id() + "): " + refused.reason() + remedy(refused.cause());
        }
        ApprovalResult.Judged judged = (ApprovalResult.Judged) result;
        AttemptSummary summary = AttemptSummary.of(judged.attempt(), judged.verdict());
        String audit = query.auditTime()
                .map(time -> auditRemark(judged.attempt(), time))
                .orElse("");
        if (result.isApproved()) {
            return "APPROVED: " + ApprovalText.name(summary) + " under policy " + summary.policy() + ": "
                    + summary.reason() + comparedRemark(judged.attempt()) + audit;
        }
        boolean mayBeAudit = judged.verdict().getStatus() == Status.EXPIRED
                && query.auditTime().isEmpty();
        return "NOT APPROVED: " + ApprovalText.verdict(summary) + audit
                + (mayBeAudit ? "; to audit an earlier time, use quorate verify --at" : "");
    }

    /** An auditor wants to know whether the approval existed at that time, which the verdict does not say. */
    private static String auditRemark(Attempt attempt, Instant time) {
        String later = attempt.votes().stream()
                .filter(vote -> vote.getVote().getChoice() == Choice.APPROVE
                        && vote.getSigned().getTime() > time.toEpochMilli())
                .map(vote -> vote.getVote().getSigner())
                .distinct()
                .collect(Collectors.joining(", "));
        return " (its validity was checked at " + time + ", not now"
                + (later.isEmpty() ? "" : "; these approved only AFTER that time: " + later) + ")";
    }

    private String comparedRemark(Attempt attempt) {
        int all = attempt.opening().getRequest().getSubjectsCount();
        return query.subjects().size() < all
                ? "; " + query.subjects().size() + " of its " + all + " subjects were compared"
                : "";
    }

    private String remedy(ApprovalResult.Cause cause) {
        return switch (cause) {
            case OLDER_VERSION -> ": have it renewed with quorate request --renew, or pass --accept-older-versions";
            case OTHER_SUBJECTS ->
                query.subjects().isEmpty() ? ": name the artifact with --file, --path or --subject" : "";
            case AGE ->
                query.maxAge().isEmpty()
                        ? "; quorate verify accepts an older one with --max-age, or for an audit with --at"
                        : "";
            case INVALID, UNKNOWN_PIN, NOT_REQUESTED -> "";
        };
    }

    /** Prints the attempt, if the receipt shows an authentic one. */
    void printDetails(Terminal terminal) {
        result.shown()
                .ifPresent(shown -> new ApprovalText(terminal)
                        .printBelowVerdict(AttemptJson.of(shown.attempt(), shown.verdict()), query.subjects()));
    }

    /** For {@code --json}. The members that describe the status are absent if the receipt gives no verdict. */
    ObjectNode json() {
        ObjectNode json = Json.object().put("approved", result.isApproved()).put("verdict", verdict());
        if (result instanceof ApprovalResult.Refused refused) {
            json.put("cause", refused.cause().id());
        } else if (result instanceof ApprovalResult.Judged judged) {
            AttemptSummary summary = AttemptSummary.of(judged.attempt(), judged.verdict());
            json.put("status", summary.status());
            summary.lapse().ifPresent(lapse -> json.put("lapse", lapse));
            summary.missing().forEach(json.putArray("missing")::add);
        }
        query.auditTime().ifPresent(time -> json.put("validityCheckedAtMillis", time.toEpochMilli()));
        result.shown()
                .ifPresent(shown -> json.set("request", Json.of(AttemptJson.of(shown.attempt(), shown.verdict()))));
        return json;
    }

    /** The outcome of verifying the receipt itself. */
    Outcome outcome() {
        if (result instanceof ApprovalResult.Unproven unproven) {
            return unproven.refusal();
        }
        return result instanceof ApprovalResult.Refused refused
                ? refused.proof()
                : ((ApprovalResult.Judged) result).proof();
    }
}
