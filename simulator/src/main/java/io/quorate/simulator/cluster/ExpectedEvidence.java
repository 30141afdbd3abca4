package io.quorate.simulator.cluster;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.replica.Replica;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Vote;
import io.quorate.simulator.check.Checker;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Selects, from the messages sent to an honest node, the votes of Byzantine validators that it must accept by
 * consensus.md. From these the checker computes which equivocations the node must detect.
 */
final class ExpectedEvidence {
    private final World world;
    private final SimulatedNode node;

    ExpectedEvidence(World world, SimulatedNode node) {
        this.world = world;
        this.node = node;
    }

    /** The votes that the node must accept from a message. Call this before the node handles the message. */
    List<Vote> expectedVotes(SimulatedNode from, Message message, Replica running) {
        if (!isNeeded()) {
            return List.of();
        }
        return votes(from, message, running).filter(this::isByzantine).toList();
    }

    /** Without Byzantine validators there is no equivocation to detect. A node that lacks an upgrade detects none. */
    private boolean isNeeded() {
        return node.isHonest() && !world.scenario().faulty().isEmpty() && !node.lacksUpgrade();
    }

    private Stream<Vote> votes(SimulatedNode from, Message message, Replica running) {
        if (message instanceof Message.VoteMessage cast) {
            // consensus.md, Evidence: held. A relayed vote need not be accepted once its quorum is complete.
            return Stream.of(cast.vote())
                    .filter(vote -> mustAccept(vote.subject().round())
                            && (isSentByAuthor(from, vote) || !running.holds(vote.subject())));
        }
        if (message instanceof Message.ProposalMessage proposalMessage) {
            return Stream.of(proposalMessage.proposal().vote()).filter(this::isExpectedProposal);
        }
        if (message instanceof Message.EvidenceMessage evidenceMessage
                && evidenceMessage.evidence() instanceof Evidence.ConflictingVotes pair
                && mustAccept(pair.round())) {
            // Evidence with one forged vote is refused as a whole, even if the other vote is valid.
            List<Vote> votes = List.of(pair.first(), pair.second());
            return votes.stream().allMatch(this::isByzantine) ? votes.stream() : Stream.empty();
        }
        return Stream.empty();
    }

    /** The node has accepted votes, in a step that is over. */
    void received(List<Vote> votes) {
        votes.forEach(vote -> checker().received(node.validator(), vote.subject(), vote.validator()));
        if (!votes.isEmpty()) {
            checker().stepped(node.validator());
        }
    }

    /** The node has accepted a certificate. */
    void received(Certificate certificate) {
        if (isNeeded() && mustAccept(certificate.round())) {
            // consensus.md, Evidence: the signers of a certificate are compared with the votes held
            certificate.votes().stream()
                    .filter(this::isByzantine)
                    .forEach(vote -> checker().received(node.validator(), vote.subject(), vote.validator()));
        }
    }

    private boolean mustAccept(Round round) {
        return checker().mustAccept(node.validator(), round);
    }

    private boolean isExpectedProposal(Vote vote) {
        return byzantineAuthor(vote)
                .filter(proposer ->
                        checker().mustAccept(node.validator(), vote.subject().round(), proposer))
                .isPresent();
    }

    private boolean isSentByAuthor(SimulatedNode from, Vote vote) {
        return key(vote).filter(from.keys().key()::equals).isPresent();
    }

    private Optional<PublicKey> key(Vote vote) {
        return node.set(vote.subject().round().epoch())
                .filter(set -> set.contains(vote.validator()))
                .map(set -> set.get(vote.validator()).key());
    }

    /** The Byzantine validator that a vote names as its author, if it is one. */
    private Optional<Integer> byzantineAuthor(Vote vote) {
        return key(vote)
                .map(world.keys()::validator)
                .filter(validator -> !world.scenario().isHonest(validator));
    }

    private boolean isByzantine(Vote vote) {
        return byzantineAuthor(vote).isPresent()
                && (checker().hasReceived(node.validator(), vote.subject(), vote.validator())
                        || key(vote).filter(key -> world.isSigned(key, vote)).isPresent());
    }

    private Checker checker() {
        return world.checker();
    }
}
