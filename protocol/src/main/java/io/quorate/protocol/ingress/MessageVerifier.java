package io.quorate.protocol.ingress;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.ingress.Input.Content;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.Vote;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Verifies the parts of a message that are new and useful to the replica. Pending transactions go to {@link
 * TransactionAdmission} instead. Thread-safe.
 */
final class MessageVerifier {
    private final Verifier verifier;
    private final Predicate<PublicKey> own;
    private final ProposalFilter proposals;
    private final ExpectedQuorums quorums;
    private final BlockHeights heights;
    private final VerifiedVotes answeredVotes;

    /**
     * Creates a verifier of messages.
     *
     * @param own whether a key is one of this replica's; votes of these keys are always verified
     */
    MessageVerifier(
            Verifier verifier,
            Predicate<PublicKey> own,
            ProposalFilter proposals,
            ExpectedQuorums quorums,
            BlockHeights heights) {
        this.heights = heights;
        this.quorums = quorums;
        this.proposals = proposals;
        this.verifier = verifier;
        this.answeredVotes = new VerifiedVotes(verifier);
        this.own = own;
    }

    /**
     * Verifies a message.
     *
     * @param known whether the replica has the certificate of the message's subject, or knows the offence that the
     *     message proves; then these are not verified again
     */
    VerificationResult<Input.Received> verify(PeerId from, Message message, boolean known, EpochSets sets) {
        return content(message, known, sets).map(content -> new Input.Received(from, message, known, content.value()));
    }

    /** Returns the number of signatures that {@link #verify} would check now, at most. */
    int cost(Message message, boolean known) {
        if (message instanceof Message.ProposalMessage proposal) {
            int entry = known
                    ? 0
                    : proposal.entry().map(shown -> shown.signatures().size()).orElse(0);
            boolean withBody = proposals.decide(proposal) == ProposalFilter.Decision.VERIFY_ALL;
            return 1 + entry + (withBody ? verifier.uncached(proposal.proposal().block()) : 0);
        }
        return message.signatureCount();
    }

    private VerificationResult<? extends Content> content(Message message, boolean known, EpochSets sets) {
        return switch (message) {
            case Message.VoteMessage sent -> vote(sent.vote(), known, sets);
            case Message.ProposalMessage _, Message.CompactProposal _ -> proposal(message, known, sets);
            case Message.BlockTransactions answer -> {
                // The hashes are computed here, so that the replica's thread need not.
                answer.transactions().forEach(Transaction::leafHash);
                yield unverified(new Content.RequestedTransactions(answer));
            }
            case Message.CertificateMessage sent -> certificate(sent.certificate(), known, sets);
            case Message.BlockResponse response -> block(response, known, sets);
            case Message.EvidenceMessage sent -> evidence(sent.evidence(), known, sets);
            case Message.HistoryRequest request ->
                verifier.historyRequest(request, sets).map(valid -> new Content.HistoryRequested(request));
            case Message.HistoryResponse response ->
                verifier.historyResponse(response, sets, answeredVotes)
                        .map(valid -> new Content.HistoryAnswered(response));
            case Message.StatusMessage sent -> unverified(new Content.PeerStatus(sent.status()));
            case Message.VoteRequest request -> unverified(new Content.VotesRequested(request.round()));
            case Message.BlockRequest request -> unverified(new Content.BlockRequested(request));
            // Transactions belong to TransactionAdmission, ranges to RangeServer, and snapshots to Ingress.snapshot.
            case Message.TransactionsMessage _, Message.RangeRequest _, Message.SnapshotMessage _ ->
                unverified(new Content.Ignored());
        };
    }

    private VerificationResult<Content> certificate(Certificate certificate, boolean known, EpochSets sets) {
        return known
                ? unverified(new Content.KnownCertificate(certificate))
                : verifier.certificate(certificate, sets).map(Content.NewCertificate::new);
    }

    private VerificationResult<Content> block(Message.BlockResponse response, boolean known, EpochSets sets) {
        return attached(response.finalization().filter(any -> !known), sets)
                .then(finalization -> isWanted(response)
                        ? verifier.block(response.block(), sets, heights.check(response.block()))
                                .map(block -> new Content.NewBlock(block, finalization.value()))
                        : unverified(new Content.UnprovenBlock(response.block(), finalization.value())));
    }

    /**
     * Returns whether the body of a block is worth any work, given that its certificate is valid (consensus.md, Wanted
     * blocks). {@link ResponseFilter} admits an answer by id only if the replica has asked for that id.
     */
    private static boolean isWanted(Message.BlockResponse response) {
        return response.byId()
                || response.finalization()
                        .filter(certificate -> certificate
                                .subject()
                                .block()
                                .equals(response.block().id()))
                        .isPresent();
    }

    private VerificationResult<Content> evidence(Evidence evidence, boolean known, EpochSets sets) {
        return known && evidence.votes().stream().noneMatch(vote -> isOwn(vote, sets))
                ? unverified(new Content.KnownEvidence(evidence))
                : verifier.evidence(evidence, sets).map(Content.NewEvidence::new);
    }

    private VerificationResult<Content> vote(Vote vote, boolean known, EpochSets sets) {
        if ((known || quorums.trySkip(vote)) && !isOwn(vote, sets)) {
            // The vote cannot change a decision, so its signature is not checked here. The replica checks it if it
            // needs the vote.
            return unverified(known ? new Content.LateVote(vote) : new Content.SurplusVote(vote));
        }
        if (quorums.isVerified(vote)) {
            // The replica gets the copy too, because it may have dropped the first one.
            return unverified(new Content.NewVote(Verified.trusted(vote)));
        }
        return verifier.vote(vote, sets).map(verified -> {
            quorums.add(vote, sets);
            return new Content.NewVote(verified);
        });
    }

    private static VerificationResult<Content> unverified(Content content) {
        return new VerificationResult.Accepted<>(Verified.trusted(content));
    }

    /**
     * Returns whether a vote is of this replica's own key. Such a vote is always verified, because the journal may lack
     * it: see consensus.md, Before the first vote of a process.
     */
    private boolean isOwn(Vote vote, EpochSets sets) {
        return sets.get(vote.subject().round().epoch())
                .filter(set -> set.contains(vote.validator()))
                .filter(set -> own.test(set.get(vote.validator()).key()))
                .isPresent();
    }

    private VerificationResult<Content> proposal(Message message, boolean known, EpochSets sets) {
        Vote leaders = message.carriedVote().orElseThrow();
        Round round = leaders.subject().round();
        // A certificate of another epoch is ignored, because it cannot be the entry certificate of this view.
        Optional<Certificate> entry = message.entry()
                .filter(certificate -> !known && certificate.round().epoch().equals(round.epoch()));
        if (proposals.decide(message) == ProposalFilter.Decision.WRONG_LEADER) {
            return new VerificationResult.Invalid<>(
                    PeerFault.WRONG_LEADER,
                    "a proposal of validator " + leaders.validator() + ", who does not lead round " + round);
        }
        return attached(entry, sets)
                .then(checked -> verifier.vote(leaders, sets)
                        .then(vote -> whileWanted(
                                message,
                                () -> message instanceof Message.ProposalMessage whole
                                        ? body(whole.proposal(), new Content.ProposalVote(vote, checked.value()), sets)
                                        : unverified(
                                                names((Message.CompactProposal) message, vote, checked.value(), sets)),
                                new Content.ProposalVote(vote, checked.value()))));
    }

    /** consensus.md, Compact proposals: names that cannot yield a valid block leave the leader's vote, and nobody is blamed. */
    private static Content names(
            Message.CompactProposal proposal,
            Verified<Vote> vote,
            Optional<Verified<Certificate>> entry,
            EpochSets sets) {
        return !sets.limits(proposal.round().epoch()).areExceededBy(proposal.header()) && proposal.namesMatchHeader()
                ? new Content.NewCompactProposal(vote, entry, List.of())
                : new Content.ProposalVote(vote, entry);
    }

    private VerificationResult<Content> body(BlockProposal proposal, Content.ProposalVote vote, EpochSets sets) {
        // The limits are those of the vote's epoch, so that a header cannot get higher limits by naming another epoch.
        VerificationResult<CheckedBlock> checked = verifier.block(
                proposal.block(), sets.limits(proposal.round().epoch()), heights.check(proposal.block()));
        if (checked instanceof VerificationResult.Invalid<CheckedBlock> invalid) {
            return unverified(new Content.VoteWithBadBody(vote, invalid.peerFault(), invalid.reason()));
        }
        proposals.begun(proposal);
        return checked.map(block -> {
            proposals.verified(proposal);
            quorums.add(proposal.vote(), sets);
            return new Content.NewProposal(
                    Verified.trusted(new CheckedProposal(proposal, block.value())), vote.entry());
        });
    }

    /** Verifies the body of a proposal, and gives up at any pause if the body is no longer wanted. */
    private VerificationResult<Content> whileWanted(
            Message message, Supplier<VerificationResult<Content>> body, Content withoutBody) {
        if (proposals.decide(message) != ProposalFilter.Decision.VERIFY_ALL) {
            return unverified(withoutBody);
        }
        VerificationResult<Content> verdict = body.get();
        return verdict instanceof VerificationResult.Paused<Content> paused
                ? new VerificationResult.Paused<>(() -> whileWanted(message, paused.rest(), withoutBody))
                : verdict;
    }

    private VerificationResult<Optional<Verified<Certificate>>> attached(
            Optional<Certificate> certificate, EpochSets sets) {
        return certificate
                .map(present -> verifier.certificate(present, sets).map(Optional::of))
                .orElseGet(() -> new VerificationResult.Accepted<>(Verified.trusted(Optional.empty())));
    }
}
