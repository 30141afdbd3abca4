package io.quorate.cli.members;

import io.quorate.api.rpc.GovernanceAnswers.ProposalLine;
import io.quorate.api.rpc.GovernanceAnswers.Tally;
import io.quorate.api.rpc.GovernanceAnswers.Voter;
import io.quorate.api.rpc.MemberAnswers.Executed;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.cli.options.Force;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.PendingText;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.node.errors.OperatorException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Submits a signed request, and shows what became of it. */
record RequestSubmission(GovernanceClient client, ClientOptions output, ProposalReview review, Terminal terminal) {
    /**
     * Refuses a request that could do harm, unless it is forced. All harms are named at once, since one {@code --force}
     * accepts them all.
     */
    void check(RequestFile request, Force force) throws InterruptedException {
        List<String> harms = new ArrayList<>(review.conflicts());
        harms.addAll(RequestHarms.of(client.client(), request.decoded(), terminal));
        force.accept(harms, terminal);
    }

    /**
     * Returns the exit status.
     *
     * @throws OperatorException if the request fails, or the proposal that it completes
     */
    int submit(RequestFile signed) throws InterruptedException {
        Executed done = client.submit(signed, review.overridesNode());
        OwnerAction first = signed.decoded().getActions(0);
        if (first.hasApprove()) {
            show(client.proposal(Proposals.id(first.getApprove())), done);
        } else if (!output.printed(done, terminal)) {

            terminal.show("final in block " + done.height());
            if (signed.decoded().getActionsList().stream().anyMatch(OwnerAction::hasLeave)) {
                terminal.show(
                        "quorate validator status names the epoch from which the validator is out. Keep its node running until that epoch has a final block");
            }
        }
        return 0;
    }

    /** Submits one or more approvals of a proposal in turn, for as long as it is open. Returns the exit status. */
    int submitApprovals(Hash id, List<RequestFile> approvals) throws InterruptedException {
        Iterator<RequestFile> remaining = approvals.iterator();
        while (true) {
            Executed done = client.submit(remaining.next(), review.overridesNode());
            VerifiedProposal proposal = client.proposal(id);
            if (!remaining.hasNext() || !proposal.state().status().equals(ProposalLine.OPEN)) {
                show(proposal, done);
                return 0;
            }
        }
    }

    private void show(VerifiedProposal proposal, Executed done) throws InterruptedException {
        if (!output.printed(proposal.json().put("height", done.height().number()), terminal)) {
            proposal.lines().forEach(terminal::show);
            terminal.show("the approval of " + done.member() + " is final in block " + done.height());
            if (proposal.state().status().equals(ProposalLine.EXECUTED)) {
                PendingText.lines(client.validators(), Instant.now())
                        .forEach(line -> terminal.show("pending:  " + line));
            }
            if (proposal.state().approvals().isPresent()) {
                terminal.show("the other owners approve with: quorate proposal approve "
                        + proposal.state().id()
                        + keyOptions(proposal.state().approvals().orElseThrow()));
            }
        }
        proposal.state().failure().ifPresent(why -> {
            throw OperatorException.failure("the proposal has a quorum, but changed nothing: " + why);
        });
    }

    /** The options with which the missing owners sign. */
    private String keyOptions(Tally tally) throws InterruptedException {
        List<String> missing = tally.missing().stream().map(Voter::member).toList();
        boolean named = !missing.isEmpty()
                && missing.stream()
                        .allMatch(name -> DevelopmentKeys.byName(name).isPresent());
        return named && client.isDevelopmentChain()
                ? " --" + String.join(" --", missing)
                : " --owner-key FILE --passphrase-file FILE";
    }
}
