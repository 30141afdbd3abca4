package io.quorate.cli.approvals;

import io.quorate.api.approvals.AttemptJson;
import io.quorate.api.text.Quoted;
import io.quorate.cli.options.Confirmation;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.ApprovalText;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.About;
import io.quorate.modules.approvals.Attempt;
import io.quorate.modules.approvals.KeyHolder;
import io.quorate.modules.approvals.PolicyStatements;
import io.quorate.modules.approvals.StatementCalls;
import io.quorate.modules.approvals.Verdicts;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.Subject;
import io.quorate.modules.proto.ApprovalsProto.Vote;
import io.quorate.modules.statements.PlainText;
import io.quorate.modules.statements.VoterKey;
import io.quorate.node.config.OperatorException;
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
    private final SignerOptions key = new SignerOptions();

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

    /** The attempts to vote on, of those that can stand for the name. */
    List<Attempt> choose(ProvenPolicy policy, Attempt last, String fingerprint) {
        return List.of(last);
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
        ProvenPolicy after = policy;
        for (Attempt attempt : attempts) {
            VoterKey own = requireVoter(attempt, policy, fingerprint);
            check(attempt, policy, given, confirmation.asks());
            // A rejection or withdrawal is always sent, because it also defeats an approval that somebody holds back.
            if (choice == Choice.APPROVE && hasApproved(attempt, own)) {
                terminal.messages().print("note: your approval already stands, so nothing was signed");
                continue;
            }
            Vote vote = Vote.newBuilder()
                    .setSigner(attempt.voter(own).orElseThrow().name())
                    .setNumber(attempt.nextNumber(own))
                    .setChoice(choice)
                    .setComment(comment())
                    .build();
            AttemptJson shown = policy.describe(attempt);
            new ApprovalText(terminal.messages()).printComparing(shown, client.earlier(attempt.id()), given);
            confirm(vote, shown, terminal);
            after = client.send(
                    StatementCalls.vote(attempt.id(), vote).build(),
                    signer,
                    policy,
                    about,
                    found -> found.attempt(attempt.id())
                            .filter(changed -> changed.voteOf(own).getVote().equals(vote))
                            .isPresent());
        }
        AttemptId voted = attempts.get(attempts.size() - 1).id();
        for (Attempt other : after.attempts()) {
            if (!other.id().equals(voted) && Verdicts.status(other, after.now()) == Status.APPROVED) {
                terminal.messages()
                        .print("note: attempt " + other.id().getNumber() + " is approved, and stands for the name");
            }
        }
        return after.describe(after.attempt(voted).orElseThrow());
    }

    private String comment() {
        return OperatorException.check(
                "--comment: ", () -> PolicyStatements.requireComment(PlainText.normalizeLine(comment)));
    }

    private void confirm(Vote vote, AttemptJson attempt, Terminal terminal) {
        terminal.messages()
                .show("As " + vote.getSigner() + ", you "
                        + (choice == Choice.WITHDRAW
                                ? "withdraw your vote on"
                                : choice.name().toLowerCase(Locale.ROOT)) + " " + ApprovalText.name(attempt.summary())
                        + (vote.getComment().isEmpty() ? "" : ", with the comment " + Quoted.whole(vote.getComment()))
                        + ".");
        confirmation.require("Sign this?", terminal);
    }

    static Optional<VoterKey> keyIn(Attempt attempt, String fingerprint) {
        return attempt.votingKeys().stream()
                .filter(key -> key.fingerprint().equals(fingerprint))
                .findFirst();
    }

    /** Whether the approval of a key's holder stands under every version that lists the key. */
    static boolean hasApproved(Attempt attempt, VoterKey key) {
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
