package io.quorate.cli.approvals;

import io.quorate.api.rpc.DecisionJson;
import io.quorate.api.rpc.RequestJson;
import io.quorate.api.text.Quoted;
import io.quorate.chain.module.Names;
import io.quorate.cli.options.SubjectOptions;
import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.cli.rpc.ClientCommand;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.DecisionText;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.decisions.SignedBallot;
import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.RequestSubject;
import io.quorate.modules.statements.VoteStatement;
import io.quorate.node.config.OperatorException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;

/** What {@code quorate approve} and {@code quorate reject} have in common: approvals.md, Votes. */
abstract class SignedVoteCommand extends ClientCommand<DecisionJson> {
    static final String DESCRIPTION = "%nShows the request from a receipt that is verified against --chain, asks once,"
            + " and signs a statement of what it showed. A node of your member relays it. With a profile (see quorate"
            + " profile), the topic is all that you need to give.";

    @Mixin
    private final SubjectOptions subjects = new SubjectOptions();

    @Mixin
    private final VoterOptions options = new VoterOptions();

    SignedVoteCommand(Terminal terminal) {
        super(terminal);
    }

    /** The value to vote for. */
    abstract String value();

    @Override
    protected final DecisionJson execute(RpcClient client, Terminal terminal) throws InterruptedException {
        String comment = options.comment();
        List<RequestSubject> given = subjects.read();
        VoterClient voter = options.voter(client);
        ProvenRequest proven = voter.read();
        Request request = proven.request();
        voter.requireGenuineVotes(proven);
        requireMayVote(voter, proven);
        if (!request.allows(value())) {
            throw OperatorException.usage(
                    "the request has subjects, so a vote is either approve or reject: omit --value,"
                            + " and compare a digest with --file or --subject");
        }
        // A file that differs is a reason to reject.
        if (!value().equals(Request.REJECT)) {
            given.forEach(subject -> requireSubject(subject, request));
            if (!options.asks() && !given.isEmpty()) {
                requireAllCompared(request, given);
            }
        }
        VoteStatement statement = OperatorException.check(
                "", () -> VoteStatement.vote(voter.chain(), voter.topic(), request, voter.name(), value(), comment));
        StatementSigner signer = options.signer(voter, Optional.empty(), terminal);

        DecisionText.print(proven.toJson(), subject -> comparison(subject, given), terminal.messages());
        options.confirm(
                "You vote " + Quoted.whole(value()) + " on " + Quoted.whole(voter.topic()) + " as " + voter.name(),
                terminal);
        String signature = signer.sign(statement).toText();
        ProvenRequest after = voter.send(
                "system.quorum.relay_vote",
                voter.parameters(comment).put("value", value()).put("signature", signature),
                ballot -> ballot.statement(voter.topic(), request).equals(statement));
        return after.toJson();
    }

    private static void requireMayVote(VoterClient voter, ProvenRequest proven) throws InterruptedException {
        String topic = Quoted.of(voter.topic());
        if (proven.decision().electors().stream()
                .noneMatch(elector -> elector.instance().equals(voter.name()))) {
            throw OperatorException.failure(voter.name() + " is not an elector of " + topic + ": check --instance");
        }
        Optional<SignedBallot> earlier = proven.ballot(voter.name());
        if (earlier.isPresent()) {
            throw OperatorException.failure(voter.name() + " has already voted "
                    + Quoted.of(earlier.get().value()) + " on " + topic
                    + (earlier.get().withdrawal().isPresent()
                            ? ", and a withdrawn vote cannot be cast again"
                            : ": a vote cannot be changed, but quorate withdraw takes it back"));
        }
        if (!proven.signed().takesVotes()) {
            throw OperatorException.failure(topic + " is " + proven.decision().status() + ", and takes no more votes");
        }
        Optional<String> member = Names.member(voter.name());
        if (!CallerNamespace.ofNode(voter.client()).member().equals(member)) {
            throw OperatorException.failure("only a node of " + member.orElseThrow() + " relays the vote of "
                    + voter.name() + ": pass one with --rpc");
        }
    }

    private static void requireSubject(RequestSubject given, Request request) {
        RequestSubject requested = request.subjects().stream()
                .filter(subject -> subject.name().equals(given.name()))
                .findFirst()
                .orElseThrow(() -> OperatorException.failure(Quoted.of(given.name())
                        + " is not a subject of the request, so nothing was signed: " + hint(given, request)));
        if (!requested.equals(given)) {
            throw OperatorException.failure("your " + Quoted.of(given.name()) + " has the digest sha256:"
                    + given.sha256().toHex()
                    + ", but the request has sha256:" + requested.sha256().toHex()
                    + ", so nothing was signed: find out why, or use quorate reject");
        }
    }

    private static String hint(RequestSubject given, Request request) {
        return request.subjects().stream()
                .filter(subject -> subject.sha256().equals(given.sha256()))
                .findFirst()
                .map(subject ->
                        "its digest is that of " + Quoted.whole(subject.name()) + ", so give your file that name")
                .orElse("quorate decision show lists their names");
    }

    /** A script that compares its own build would not notice a subject that the opener has added. */
    private static void requireAllCompared(Request request, List<RequestSubject> given) {
        for (RequestSubject subject : request.subjects()) {
            if (!given.contains(subject)) {
                throw OperatorException.failure(
                        "the request also has the subject " + Quoted.whole(subject.name())
                                + ", so nothing was signed: compare it too with --file or --subject, or omit --yes and confirm it yourself");
            }
        }
    }

    private static String comparison(RequestJson.SubjectJson requested, List<RequestSubject> given) {
        List<RequestSubject> named = given.stream()
                .filter(subject -> subject.name().equals(requested.name()))
                .toList();
        if (named.isEmpty()) {
            return "NOT COMPARED with anything of yours (see --file and --subject)";
        }
        return named.stream().allMatch(subject -> subject.sha256().equals(requested.sha256()))
                ? "matches yours"
                : "DIFFERS from yours";
    }

    @Override
    protected final void show(DecisionJson decision, Terminal terminal) {
        terminal.show("voted " + Quoted.of(value()) + " on "
                + Quoted.of(decision.opened().topic()) + ", which is " + DecisionText.status(decision));
    }
}
