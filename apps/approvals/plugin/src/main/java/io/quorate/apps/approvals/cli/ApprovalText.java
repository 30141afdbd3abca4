package io.quorate.apps.approvals.cli;

import io.quorate.api.text.Quoted;
import io.quorate.apps.approvals.client.ApprovalAnswers.Earlier;
import io.quorate.apps.approvals.client.ApprovalAnswers.FoundAttempt;
import io.quorate.apps.approvals.client.AttemptJson;
import io.quorate.apps.approvals.client.AttemptJson.SubjectJson;
import io.quorate.apps.approvals.client.AttemptJson.VoteJson;
import io.quorate.apps.approvals.client.AttemptSummary;
import io.quorate.apps.approvals.client.PolicyJson;
import io.quorate.cli.options.When;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.approvals.Subjects;
import io.quorate.modules.proto.ApprovalsProto.Subject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * Prints attempts. Descriptions, comments and the names of requests and subjects are quoted, because others wrote them.
 */
record ApprovalText(Terminal terminal) {
    private static final Columns FIELDS = new Columns("%-10s %s");
    private static final Columns KEYS = new Columns("%-20s %s  %smember %s%s");
    private static final Columns VOTES = new Columns("%-20s %-8s %s%s%s");
    private static final Columns ATTEMPTS = new Columns("%-30s %-10s %s%s%s");

    /** The name of an attempt in a sentence. */
    static String name(AttemptSummary attempt) {
        return (attempt.amendment() ? "the amendment " : "")
                + Quoted.whole(attempt.name())
                + (attempt.attempt() > 1 ? " (attempt " + attempt.attempt() + ")" : "");
    }

    /** The verdict as a sentence. */
    static String verdict(AttemptSummary attempt) {
        return name(attempt) + " is " + attempt.status() + ": " + attempt.reason();
    }

    /** An attempt as a line of a list. */
    static String row(AttemptSummary attempt) {
        return ATTEMPTS.row(
                name(attempt),
                attempt.status(),
                "policy " + attempt.policy() + ", opened by " + attempt.signer(),
                attempt.missing().isEmpty()
                        ? ""
                        : ", until " + When.seconds(attempt.deadlineMillis()) + ", missing "
                                + String.join(", ", attempt.missing()),
                attempt.title().isEmpty() ? "" : "  " + Quoted.of(attempt.title()));
    }

    /**
     * Prints an attempt.
     *
     * @param history a node's answer about the attempt, of which only the earlier attempts are shown
     */
    void print(AttemptJson attempt, Optional<FoundAttempt> history) {
        printWithStatus(attempt, history, subject -> "");
    }

    /** Prints an attempt, and says of each subject whether it is one of the user's own. */
    void printComparing(AttemptJson attempt, Optional<FoundAttempt> history, List<Subject> given) {
        printWithStatus(attempt, history, subject -> comparison(subject, given));
    }

    /**
     * The same below a verdict, and without the attempt's status, which may be APPROVED although the user's file is
     * not.
     */
    void printBelowVerdict(AttemptJson attempt, List<Subject> given) {
        printOpening(attempt, Optional.empty());
        printVotesAndSubjects(attempt, subject -> comparison(subject, given));
    }

    private static String comparison(SubjectJson subject, List<Subject> given) {
        if (given.contains(Subjects.of(subject.name(), subject.sha256()))) {
            return " (matches yours)";
        }
        return given.stream().anyMatch(own -> own.getName().equals(subject.name()))
                ? " (DIFFERS from yours)"
                : " (NOT COMPARED)";
    }

    private void printWithStatus(
            AttemptJson attempt, Optional<FoundAttempt> history, Function<SubjectJson, String> remark) {
        printOpening(attempt, history);
        line("status", attempt.summary().status() + ": " + attempt.summary().reason());
        printVotesAndSubjects(attempt, remark);
    }

    /** The opener's own words come first, so that a long description cannot push the facts off the screen. */
    private void printOpening(AttemptJson attempt, Optional<FoundAttempt> history) {
        AttemptSummary summary = attempt.summary();
        lines(
                "about",
                attempt.description()
                        .lines()
                        .filter(text -> !text.isEmpty())
                        .map(Quoted::whole)
                        .toList());
        attempt.link().ifPresent(link -> line("link", link));
        line(
                summary.amendment() ? "amendment" : "request",
                Quoted.whole(summary.name()) + ", attempt " + summary.attempt());
        line("policy", summary.policy() + ", version " + attempt.versionNumber());
        line("opened", When.seconds(summary.openedMillis()) + " by " + summary.signer());
        line("deadline", When.seconds(summary.deadlineMillis()));
        if (!summary.amendment()) {
            line(
                    "valid",
                    attempt.validUntilMillis()
                            .map(end -> "until " + When.seconds(end))
                            .orElse("without an end"));
        }
        for (Earlier before : history.map(FoundAttempt::earlier).orElse(List.of())) {
            line(
                    "earlier",
                    "attempt " + before.summary().attempt() + " is "
                            + before.summary().status()
                            + before.summary()
                                    .lapse()
                                    .map(lapse -> " (" + lapse + ")")
                                    .orElse(""));
            before.objections().forEach(vote -> line("", "  " + vote(vote)));
        }
        history.flatMap(FoundAttempt::lastRejection)
                .ifPresent(last -> line(
                        "earlier",
                        "attempt " + last.attempt() + " had a REJECTION by " + last.signer()
                                + (last.comment().isEmpty() ? "" : "; comment " + Quoted.whole(last.comment()))));
    }

    private void printVotesAndSubjects(AttemptJson attempt, Function<SubjectJson, String> remark) {
        attempt.votes().forEach(vote -> line("vote", vote(vote)));
        attempt.subjects()
                .forEach(subject -> line(
                        "subject",
                        "sha256:" + subject.sha256().toHex() + " " + Quoted.whole(subject.name())
                                + remark.apply(subject)));
        attempt.nextVersion().ifPresent(this::print);
    }

    /** Prints what an amendment changes. */
    void print(AttemptJson.NextVersionJson next) {
        line("next pin", next.pin().toHex() + " (version " + next.number() + ")");
        lines("changes", next.changes().isEmpty() ? List.of("none") : next.changes());
        next.warnings().forEach(warning -> line("warning", warning));
    }

    private static String passkey(Optional<String> host) {
        return host.map(name -> "; a passkey that relies on the host " + name).orElse("");
    }

    private static String vote(VoteJson vote) {
        String standing = switch (vote.standing()) {
            case STANDS -> "";
            case REPLACED -> "; replaced by a later statement";
            case STOLEN -> "; its key was reported as STOLEN";
        };
        return VOTES.row(
                vote.signer(),
                vote.choice().toLowerCase(Locale.ROOT),
                When.seconds(vote.timeMillis()),
                standing
                        + passkey(vote.host())
                        + (vote.newKey()
                                ? "; by the NEW key " + vote.key() + ", which this amendment adds: confirm with "
                                        + vote.signer() + " that it is theirs"
                                : ""),
                vote.comment()
                        .map(comment -> "; comment " + Quoted.whole(comment))
                        .orElse(""));
    }

    /** Prints a policy's current version, and its history unless that is only this version. */
    void print(PolicyJson policy) {
        line("policy", policy.name() + ", version " + policy.number());
        line("pin", policy.pin().toHex());
        lines("rules", policy.rules());
        policy.keys().stream().filter(key -> key.current() || key.revoked()).forEach(this::print);
        if (policy.history().size() > 1) {
            policy.history().forEach(this::print);
            PolicyJson.VersionJson oldest = policy.history().getLast();
            if (oldest.number() > 1) {
                line(
                        "more",
                        "to see earlier versions, pass --policy " + oldest.pin().toHex() + " with --chain");
            }
        }
        policy.warnings().forEach(warning -> line("warning", warning));
    }

    private void print(PolicyJson.KeyJson key) {
        String role = key.group().isPresent() ? "person" : "requester";
        String group = key.group()
                .filter(name -> !name.equals(key.member()))
                .map(name -> "group " + Quoted.whole(name) + " of ")
                .orElse("");
        String state = key.revoked() ? "  REVOKED" + (key.stolen() ? ", reported as stolen" : "") : "";
        line(
                key.current() ? role : "former",
                KEYS.row(key.name(), key.fingerprint(), group, key.member(), passkey(key.host()) + state));
    }

    private void print(PolicyJson.VersionJson version) {
        line("version " + version.number(), version.pin().toHex());
        line(
                "",
                version.amendment()
                        .map(name -> "amendment " + Quoted.whole(name)
                                + version.installedMillis()
                                        .map(time -> " of " + When.seconds(time))
                                        .orElse("") + ", approved by " + String.join(", ", version.approvedBy()))
                        .orElse("as it was published"));
        lines("", version.changes());
    }

    private void lines(String label, List<String> texts) {
        for (int at = 0; at < texts.size(); at++) {
            line(at == 0 ? label : "", texts.get(at));
        }
    }

    private void line(String label, String text) {
        FIELDS.print(terminal, label, text);
    }
}
