package io.quorate.protocol.gossip;

import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Status.ViewHoldings;
import io.quorate.protocol.types.Status.VoteHoldings;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Builds this replica's status, and answers a peer's status with the certificates and votes that it lacks. A
 * <i>status</i> is a periodic summary of a replica's round, its finality and what it holds. The exchange repairs any
 * message that was lost.
 */
public final class StatusGossip {
    /** The maximum number of messages in answer to one status. The peer's next status shows what it still lacks. */
    private static final int MAX_RESPONSE_MESSAGES = 64;

    /**
     * A certificate counts as one more message for each such number of bytes, so that votes never wait behind megabytes
     * of certificates.
     */
    private static final int BYTES_PER_MESSAGE = 16 * 1024;

    /** About this many validators answer one status with a vote of another validator. The others take later turns. */
    private static final int SENDERS_PER_VOTE = 4;

    private final Peers peers;
    private final Predicate<Certificate> isNew;

    /**
     * Creates the status gossip of a replica with these peers.
     *
     * @param isNew whether a certificate is left out of answers, because the relay still takes care of it
     */
    public StatusGossip(Peers peers, Predicate<Certificate> isNew) {
        this.isNew = isNew;
        this.peers = peers;
    }

    /** Returns this replica's status. The dissent is the votes that it holds for subjects that got no quorum. */
    public Status of(ConsensusState state, List<VoteHoldings> dissent) {
        return new Status(
                state.round(),
                state.head().height(),
                state.finalized(),
                state.holdings(Status.MAX_VIEWS).stream()
                        .map(StatusGossip::withoutCertifiedVotes)
                        .toList(),
                peers.connected(state.epoch().set(), state.self()),
                dissent);
    }

    /** Leaves out the lists of voters that a certificate has replaced, since only those grow with the set. */
    private static ViewHoldings withoutCertifiedVotes(ViewHoldings held) {
        return new ViewHoldings(
                held.view(),
                held.notarized(),
                held.nullified(),
                held.finalized(),
                held.hasBlock(),
                held.votes().stream()
                        .filter(votes -> !Peers.has(held, votes.subject().kind()))
                        .toList());
    }

    /**
     * Answers a peer's status.
     *
     * @param peer sends a message to the peer {@code id}
     * @param boundary the finalization of the previous epoch's last block, if there is one
     * @param newest the highest finalization held
     * @param settled whether this replica has been in its view for a moment; before that, missing messages are most
     *     likely still in transit to the peer
     */
    public void answer(
            PeerId id,
            Consumer<Message> peer,
            Status theirs,
            ConsensusState state,
            Supplier<Optional<Certificate>> boundary,
            Optional<Certificate> newest,
            boolean settled) {
        Round ours = state.round();
        if (theirs.round().epoch().isBefore(ours.epoch())) {
            boundary.get().ifPresent(certificate -> peer.accept(new Message.CertificateMessage(certificate)));
            return;
        }
        if (!theirs.round().epoch().equals(ours.epoch()) || !settled) {
            return;
        }
        if (theirs.finalizedRound().compareTo(state.finalized()) < 0) {
            newest.filter(isNew.negate())
                    .ifPresent(certificate -> peer.accept(new Message.CertificateMessage(certificate)));
        }
        int budget = MAX_RESPONSE_MESSAGES;
        Predicate<ValidatorIndex> hasTurn = turns(id, theirs, state);
        View from = max(theirs.finalizedRound(), state.finalized());
        for (ViewHoldings held : state.holdings(Status.MAX_VIEWS)) {
            if (held.view().isAfter(from)) {
                budget -= sendMissing(peer, theirs, state, held, hasTurn, budget);
            }
        }
    }

    /**
     * Returns the validators whose votes this replica may send in this answer. Every peer of the receiver answers the
     * same status, so without turns the traffic would grow with the cube of the set.
     */
    private Predicate<ValidatorIndex> turns(PeerId peer, Status theirs, ConsensusState state) {
        if (state.self().isEmpty()) {
            return author -> true;
        }
        ValidatorIndex self = state.self().get();
        int groups = Math.max(1, (theirs.connected().count() + SENDERS_PER_VOTE - 1) / SENDERS_PER_VOTE);
        long turn = peers.statusCount(peer) + self.number();
        return author -> author.equals(self) || (turn + author.number()) % groups == 0;
    }

    private static View max(Round a, Round b) {
        return a.isAfter(b) ? a.view() : b.view();
    }

    private int sendMissing(
            Consumer<Message> peer,
            Status theirs,
            ConsensusState state,
            ViewHoldings held,
            Predicate<ValidatorIndex> hasTurn,
            int budget) {
        int sent = 0;
        Optional<ViewHoldings> their = theirs.views().stream()
                .filter(view -> view.view().equals(held.view()))
                .findFirst();
        for (Certificate certificate : state.certificates(held.view())) {
            boolean has = their.map(view -> Peers.has(view, certificate.kind())).orElse(false);
            if (!has && sent < budget && !isNew.test(certificate)) {
                peer.accept(new Message.CertificateMessage(certificate));
                sent += 1 + certificate.signatureBytes() / BYTES_PER_MESSAGE;
            }
        }
        boolean decidedHere = held.notarized() || held.nullified();
        for (Vote vote : state.votes(held.view())) {
            if (!hasTurn.test(vote.validator())) {
                continue;
            }
            // A certificate replaces the votes that form it. A notarization does not replace the finalize votes of its
            // view.
            boolean useful = vote.subject().kind() == VoteKind.FINALIZE ? !held.finalized() : !decidedHere;
            // Only votes for subjects that fit into a status are sent. The peer could not show that it has received the
            // others, and would get them again and again.
            boolean advertised =
                    held.votes().stream().anyMatch(holding -> holding.subject().equals(vote.subject()));
            boolean certifiedThere =
                    their.filter(view -> Peers.has(view, vote.subject().kind())).isPresent();
            if (useful && advertised && !certifiedThere && sent < budget && !hasVote(their, vote)) {
                peer.accept(new Message.VoteMessage(vote));
                sent++;
            }
        }
        return sent;
    }

    private static boolean hasVote(Optional<ViewHoldings> their, Vote vote) {
        return their.stream()
                .flatMap(view -> view.votes().stream())
                .filter(holding -> holding.subject().equals(vote.subject()))
                .map(VoteHoldings::voters)
                .anyMatch(voters -> vote.validator().number() < voters.setSize() && voters.contains(vote.validator()));
    }
}
