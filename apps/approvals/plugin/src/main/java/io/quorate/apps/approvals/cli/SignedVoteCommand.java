package io.quorate.apps.approvals.cli;

import io.quorate.api.text.Quoted;
import io.quorate.apps.approvals.client.AttemptJson;
import io.quorate.cli.options.Confirmation;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.About;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.approvals.KeyHolder;
import io.quorate.modules.approvals.PolicyStatements;
import io.quorate.modules.approvals.StatementCalls;
import io.quorate.modules.approvals.Verdicts;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.Subject;
import io.quorate.modules.statements.PlainText;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.errors.OperatorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What {@code quorate approve}, {@code reject} and {@code withdraw} have in common: approvals.md, Votes. */
abstract class SignedVoteCommand extends ClientCommand<AttemptJson> {
    static final String DESCRIPTION =
            "%nShows the request or amendment from a receipt that is verified against --chain and --policy, asks once, and signs a statement of what it showed. Any member's node relays it. With a profile (see quorate profile), the name is all that you need to give.";

    private final Choice choice;

    @Mixin
    private final AttemptName name = new AttemptName();

    @Option(names = "--comment", paramLabel = "TEXT", description = "One line that all members can read.")
    private String comment = "";

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Mixin
    private final StatementKeyOptions key = new StatementKeyOptions();

    @Mixin
    private final PinnedPolicyOptions pinned = new PinnedPolicyOptions();

    SignedVoteCommand(Terminal terminal, Choice choice) {
        super(terminal);
        this.choice = choice;
    }

    /** The user's own artifacts, which are compared with those of the request. */
    List<Subject> subjects() {
        return List.of();
    }

    /**
     * Checks what only this kind of vote demands.
     *
     * @param asks whether a person will read and confirm the vote
     * @throws OperatorException if nothing must be signed
     */
    void check(Attempt attempt, ProvenPolicy policy, List<Subject> given, boolean asks) {}

    @Override
    protected final AttemptJson execute(RpcClient node, Terminal terminal) throws InterruptedException {
        PolicyClient client = pinned.client(node);
        StatementSigner signer = key.signer(terminal);
        String fingerprint = signer.fingerprint();
        List<Subject> given = subjects();
        About about = client.attempts(name.name(), name.isAmendment());
        ProvenPolicy policy = client.read(about);
        List<Attempt> attempts = choose(policy, policy.last(name.name(), name.isAmendment()), fingerprint);
        List<Ballot> ballots = new ArrayList<>();
        for (Attempt attempt : attempts) {
            VoterKey own = requireVoter(attempt, policy, fingerprint);
            check(attempt, policy, given, confirmation.asks());
            // A rejection or withdrawal is always sent, because it also defeats an approval that somebody holds back.
            if (choice == Choice.APPROVE && hasApproved(attempt, own)) {
                terminal.messages().print("note: your approval already stands, so nothing was signed");
                return outcome(policy, attempt, fingerprint, terminal);
            }
            ApprovalsProto.Vote vote = ApprovalsProto.Vote.newBuilder()
                    .setSigner(attempt.voter(own).orElseThrow().name())
                    .setNumber(attempt.nextNumber(own))
                    .setChoice(choice)
                    .setComment(comment())
                    .build();
            ballots.add(new Ballot(attempt.id(), own, vote));
            AttemptJson shown = policy.describe(attempt);
            new ApprovalText(terminal.messages()).printComparing(shown, client.earlier(attempt.id()), given);
            if (choice == Choice.APPROVE && attempt.isAmendment()) {
                client.warnOfLapses(terminal);
            }
            announce(vote, shown, terminal);
        }
        confirmation.require(ballots.size() == 1 ? "Sign this?" : "Sign both?", terminal);
        ProvenPolicy after = policy;
        for (Ballot ballot : ballots) {
            after = client.send(
                    StatementCalls.vote(ballot.attempt(), ballot.vote()).build(),
                    signer,
                    policy,
                    about,
                    ballot::isRecordedIn);
        }
        AttemptId voted = attempts.getLast().id();
        for (Attempt other : after.attempts()) {
            if (!other.id().equals(voted) && Verdicts.status(other, after.now()) == Status.APPROVED) {
                terminal.messages()
                        .print("note: attempt " + other.id().getNumber() + " is approved, and stands for the name");
            }
        }
        return outcome(after, after.attempt(voted).orElseThrow(), fingerprint, terminal);
    }

    /** Describes the attempt, and explains why somebody who has approved it can still be missing. */
    private AttemptJson outcome(ProvenPolicy policy, Attempt attempt, String fingerprint, Terminal terminal) {
        AttemptJson described = policy.describe(attempt);
        String person = keyIn(attempt, fingerprint)
                .flatMap(attempt::voter)
                .orElseThrow()
                .name();
        if (choice == Choice.APPROVE
                && attempt.isAmendment()
                && described.summary().missing().contains(person)) {
            terminal.messages()
                    .print("note: this key counts under only one of the two versions: approve also with"
                            + " a key that the other version lists for you");
        }
        return described;
    }

    private record Ballot(AttemptId attempt, VoterKey key, ApprovalsProto.Vote vote) {
        boolean isRecordedIn(ProvenPolicy policy) {
            return policy.attempt(attempt)
                    .filter(changed -> changed.voteOf(key).getVote().equals(vote))
                    .isPresent();
        }
    }

    /**
     * The attempts to vote on. While a renewal is open, an objection is meant for the approval that it renews too. A
     * requester could otherwise deflect it by opening one.
     */
    private List<Attempt> choose(ProvenPolicy policy, Attempt last, String fingerprint) {
        List<Attempt> chosen = new ArrayList<>();
        for (Attempt attempt : choice == Choice.APPROVE ? List.<Attempt>of() : policy.attempts()) {
            Optional<VoterKey> own = keyIn(attempt, fingerprint);
            if (own.isPresent()
                    && (hasApproved(attempt, own.get())
                            || (attempt.id().equals(last.id()) && mayVote(attempt, own.get())))) {
                chosen.add(attempt);
            }
        }
        return chosen.isEmpty() ? List.of(last) : chosen;
    }

    private static boolean mayVote(Attempt attempt, VoterKey key) {
        return attempt.hasVote(attempt.voter(key).orElseThrow()) && !attempt.isRevoked(key);
    }

    private String comment() {
        return OperatorException.check(
                "--comment: ", () -> PolicyStatements.requireComment(PlainText.normalizeLine(comment)));
    }

    private void announce(ApprovalsProto.Vote vote, AttemptJson attempt, Terminal terminal) {
        terminal.messages()
                .show("As " + vote.getSigner() + ", you "
                        + (choice == Choice.WITHDRAW
                                ? "withdraw your vote on"
                                : choice.name().toLowerCase(Locale.ROOT)) + " " + ApprovalText.name(attempt.summary())
                        + (vote.getComment().isEmpty() ? "" : ", with the comment " + Quoted.whole(vote.getComment()))
                        + ".");
    }

    private static Optional<VoterKey> keyIn(Attempt attempt, String fingerprint) {
        return attempt.votingKeys().stream()
                .filter(key -> key.fingerprint().equals(fingerprint))
                .findFirst();
    }

    /** Whether the approval of a key's holder stands under every version that lists the key. */
    private static boolean hasApproved(Attempt attempt, VoterKey key) {
        return attempt.holdersOf(key).stream().allMatch(person -> attempt.hasChosen(person, Choice.APPROVE));
    }

    private VoterKey requireVoter(Attempt attempt, ProvenPolicy policy, String fingerprint) {
        VoterKey own = keyIn(attempt, fingerprint)
                .orElseThrow(() -> OperatorException.failure(
                        "version " + attempt.version().message().getNumber() + " of the policy "
                                + policy.state().name() + ", which judges this attempt, does not list your key "
                                + fingerprint + " for a person"
                                + (attempt.isUnderCurrentVersion()
                                        ? ": quorate policy show lists the keys"
                                        : ": it must be requested again under the current version")));
        KeyHolder person = attempt.voter(own).orElseThrow();
        if (!attempt.hasVote(person)) {
            throw OperatorException.failure(person.name()
                    + " has opened this request, and the policy gives requesters no vote on their own requests");
        }
        if (attempt.isRevoked(own) && choice != Choice.WITHDRAW) {
            throw OperatorException.failure("the key " + fingerprint + " of " + person.name()
                    + " is revoked, and can only withdraw its own vote: sign with another key");
        }
        return own;
    }

    @Override
    protected final void show(AttemptJson attempt, Terminal terminal) {
        terminal.show(
                "your " + (choice == Choice.APPROVE ? "approval" : choice == Choice.REJECT ? "rejection" : "withdrawal")
                        + " is recorded, and " + ApprovalText.verdict(attempt.summary()));
        attempt.nextVersion()
                .filter(next -> attempt.summary().status().equals(Status.IN_EFFECT.name()))
                .ifPresent(next -> terminal.print(
                        "Earlier pins stay valid. To stop trusting the people who were removed, move your pin to "
                                + next.pin().toHex()));
    }
}
