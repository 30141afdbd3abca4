package io.quorate.cli.terminal;

import io.quorate.api.rpc.DecisionJson;
import io.quorate.api.rpc.RequestJson;
import io.quorate.api.rpc.SignedJson;
import io.quorate.api.text.Quoted;
import io.quorate.modules.decisions.SignedBallot;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Prints a signed decision: its request, its rules, each ballot, and who has not voted. */
record SignedDecisionText(DecisionJson decision, SignedJson signed, Terminal terminal) {
    /** The opener's own words come first, so that a long description cannot push the facts off the screen. */
    void print(Function<RequestJson.SubjectJson, String> remarks) {
        DecisionJson.Opened opened = decision.opened();
        RequestJson request = signed.request();
        line("decision", Quoted.of(opened.topic()));
        String label = "request";
        for (String text : request.description()
                .orElse("")
                .lines()
                .filter(each -> !each.isEmpty())
                .toList()) {
            line(label, Quoted.whole(text));
            label = "";
        }
        request.link().ifPresent(link -> line("link", link));
        line(
                "opened",
                DecisionText.seconds(opened.openedTimeMillis()) + " by member " + Quoted.of(opened.openerMember())
                        + ", in block " + opened.openedHeight());
        line("status", DecisionText.status(decision));
        line(
                "deadline",
                opened.rules().deadlineMillis().map(DecisionText::seconds).orElse("none"));
        line(
                "valid",
                request.validUntilMillis()
                        .map(end -> "until " + DecisionText.seconds(end))
                        .orElse("without an end"));
        line("electorate", DecisionText.electorate(decision, opened.rules()));
        line("quorum", DecisionText.quorum(opened.rules()));
        signed.ballots().forEach(this::print);
        printMissing();
        for (RequestJson.SubjectJson subject : request.subjects().orElse(List.of())) {
            line("subject", "sha256:" + subject.sha256().toHex() + " " + Quoted.whole(subject.name()));
            String remark = remarks.apply(subject);
            if (!remark.isEmpty()) {
                line("", remark);
            }
        }
    }

    private void print(SignedJson.BallotJson ballot) {
        line(
                ballot.withdrawal().isPresent() ? "withdrawn" : "vote",
                String.format(
                        Locale.ROOT,
                        "%-20s %-10s %s%s, key %s",
                        ballot.instanceId(),
                        Quoted.of(ballot.value()),
                        DecisionText.seconds(ballot.timeMillis()),
                        ballot.late() ? " (late)" : "",
                        ballot.fingerprint()));
        ballot.comment().ifPresent(comment -> line("", "  comment " + Quoted.whole(comment)));
        ballot.withdrawal()
                .ifPresent(withdrawal -> line(
                        "",
                        "  withdrawn " + DecisionText.seconds(withdrawal.timeMillis()) + " " + cause(withdrawal.cause())
                                + withdrawal
                                        .comment()
                                        .map(comment -> ": " + Quoted.whole(comment))
                                        .orElse("")));
    }

    private static String cause(SignedBallot.Cause cause) {
        return switch (cause) {
            case VOTER -> "by the voter";
            case OPERATOR -> "by an operator of its member";
            case STOLEN_KEY -> "because its key was revoked as stolen";
        };
    }

    private void printMissing() {
        List<String> voters =
                signed.ballots().stream().map(SignedJson.BallotJson::instanceId).toList();
        List<String> missing = decision.page().electors().orElse(List.of()).stream()
                .map(DecisionJson.ElectorJson::instanceId)
                .filter(elector -> !voters.contains(elector))
                .toList();
        if (!missing.isEmpty()) {
            line("missing", String.join(", ", missing) + (signed.takesVotes() ? "" : " (voting has ended)"));
        }
    }

    private void line(String name, String text) {
        DecisionText.line(terminal, name, text);
    }
}
