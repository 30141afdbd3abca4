package io.quorate.cli.terminal;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.DecisionJson;
import io.quorate.api.rpc.SignedJson;
import io.quorate.api.text.Quoted;
import io.quorate.client.Approval;
import io.quorate.client.Approver;
import io.quorate.client.Expectation;
import io.quorate.client.JudgedVote;
import io.quorate.client.Policy;
import io.quorate.modules.BuiltInQueries.DecisionView;
import io.quorate.modules.decisions.SignedBallot;
import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.RequestSubject;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Presents what a policy's verifier found: the verdict, then the request, then a row for each vote. Texts of the request
 * and of votes are quoted, because other members wrote them.
 */
public record ApprovalText(Policy policy, Expectation expected, Terminal terminal) {
    /** The sentence that follows the word APPROVED. */
    public String reason(Approval.Approved approved) {
        int groups =
                policy.groupsWith(approver -> approved.votes().stream().anyMatch(vote -> vote.countsFor(approver)));
        return Quoted.of(expected.topic()) + " has valid signatures for " + Quoted.of(expected.value()) + " from "
                + groups + " of " + policy.groups().size() + " groups; the policy requires " + policy.minGroups();
    }

    /** Why the policy is not met, with the option that helps if there is one. */
    public String reason(Approval.NotMet unmet) {
        boolean lacksSubject =
                unmet.demand() == Approval.Demand.SUBJECT && expected.subjects().isEmpty();
        return unmet.reason() + (lacksSubject ? ": name the artifact with --file or --subject" : "");
    }

    /** Prints the request and the votes, if the receipt shows a decision. */
    public void printDetails(Approval approval) {
        if (approval instanceof Approval.Approved approved) {
            print(approved.decision(), approved.votes());
        } else if (approval instanceof Approval.NotMet unmet) {
            unmet.decision().ifPresent(decision -> print(decision, unmet.votes()));
        }
    }

    private void print(DecisionView decision, List<JudgedVote> votes) {
        if (decision.signed().isEmpty()) {
            DecisionText.print(DecisionJson.whole(decision), terminal);
            return;
        }
        printVotes(votes);
        Request request = decision.signed().get().request();
        for (RequestSubject subject : request.subjects()) {
            line(
                    "subject",
                    Quoted.whole(subject.name()) + " sha256:" + subject.sha256().toHex() + comparison(subject));
        }
        if (!request.description().isEmpty()) {
            line("about", Quoted.of(request.description()));
        }
        if (!request.link().isEmpty()) {
            line("link", request.link());
        }
        line(
                "valid",
                request.validUntil()
                        .map(end -> "until " + DecisionText.seconds(end))
                        .orElse("without an end"));
    }

    private String comparison(RequestSubject subject) {
        if (expected.subjects().contains(subject)) {
            return " (matches)";
        }
        return expected.subjects().stream().anyMatch(given -> given.name().equals(subject.name()))
                ? " (DIFFERS)"
                : " (not compared)";
    }

    private void printVotes(List<JudgedVote> votes) {
        List<String> missing = policy.groups().stream()
                .flatMap(List::stream)
                .map(Approver::name)
                .filter(name ->
                        votes.stream().noneMatch(vote -> vote.ballot().voter().equals(name)))
                .toList();
        int names = width(votes, SignedBallot::voter);
        int values = width(votes, ballot -> Quoted.of(ballot.value()));
        for (JudgedVote vote : votes) {
            SignedBallot ballot = vote.ballot();
            String row = String.format(
                    Locale.ROOT,
                    "%-" + names + "s  %-" + values + "s  %s  %s",
                    ballot.voter(),
                    Quoted.of(ballot.value()),
                    DecisionText.seconds(ballot.time()),
                    verdict(vote));
            line("vote", row + (ballot.comment().isEmpty() ? "" : "; comment " + Quoted.whole(ballot.comment())));
        }
        if (!missing.isEmpty()) {
            line("no vote", String.join(", ", missing));
        }
    }

    private static int width(List<JudgedVote> votes, Function<SignedBallot, String> column) {
        return votes.stream()
                .map(JudgedVote::ballot)
                .map(column)
                .mapToInt(String::length)
                .max()
                .orElse(1);
    }

    private static String verdict(JudgedVote vote) {
        String fingerprint = vote.ballot().signature().key().fingerprint();
        return switch (vote.verdict()) {
            case COUNTS -> "counts";
            case OTHER_CHAIN -> "does not count: it was signed for another chain";
            case BAD_SIGNATURE -> "does not count: FORGED, its signature is invalid";
            case WITHDRAWN ->
                "does not count: " + withdrawal(vote.ballot().withdrawal().orElseThrow());
            case OTHER_VALUE -> "does not count: it is for another value";
            case NOT_IN_POLICY -> "does not count: the policy does not name this voter";
            case UNKNOWN_KEY -> "does not count: the policy does not have the key " + fingerprint + " for this voter";
            case KEY_NOT_VALID ->
                "does not count: the key " + fingerprint + " was not valid at that time by the policy";
        };
    }

    private static String withdrawal(SignedBallot.Withdrawal withdrawal) {
        String how = switch (withdrawal.cause()) {
            case VOTER -> "withdrawn by the voter";
            case OPERATOR -> "withdrawn by the member's operator";
            case STOLEN_KEY -> "its key was revoked as stolen";
        };
        return how + " at " + DecisionText.seconds(withdrawal.time())
                + (withdrawal.comment().isEmpty() ? "" : ", because " + Quoted.whole(withdrawal.comment()));
    }

    /** For {@code --json}: each vote with the policy's verdict on it. */
    public static ArrayNode votes(Approval approval) {
        ArrayNode rows = Json.array();
        approval.votes()
                .forEach(vote -> rows.add(Json.of(SignedJson.BallotJson.of(vote.ballot()))
                        .put("counts", vote.counts())
                        .put("verdict", vote.verdict().id())));
        return rows;
    }

    private void line(String name, String text) {
        DecisionText.line(terminal, name, text);
    }
}
