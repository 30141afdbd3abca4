package io.quorate.protocol.gossip;

import io.quorate.protocol.codec.MessageSize;
import io.quorate.protocol.consensus.Consensus;
import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.ServingRates;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import java.util.List;
import java.util.Optional;

/**
 * Answers the requests of peers for votes and single blocks (network.md, Serving). A peer that has used
 * up its share gets no answer, and asks again.
 */
public final class RequestServer {

    private final PeerLimits limits;
    private final Network network;
    private final BlockStore store;
    private final Consensus consensus;

    private final SentBlocks sentBlocks;

    private final ServingRates rates;

    /** Creates a server that answers from {@code store} and {@code consensus} through {@code network}. */
    public RequestServer(
            PeerLimits limits, Network network, BlockStore store, Consensus consensus, SentBlocks sentBlocks) {

        this.limits = limits;
        this.network = network;
        this.store = store;
        this.consensus = consensus;
        this.sentBlocks = sentBlocks;
        this.rates = new ServingRates(limits.tree());
    }

    /**
     * Answers a status with the votes that contradict its minority votes, which complete evidence there (consensus.md,
     * Evidence).
     */
    public void onStatus(PeerId from, Status status) {
        if (!status.minorityVotes().isEmpty()) {
            withinShare(
                    from,
                    () -> consensus
                            .conflictingVotes(status.minorityVotes())
                            .forEach(vote -> answer(from, new Message.VoteMessage(vote))));
        }
    }

    /** Sends a certificate that a peer seems to lack. It counts as an answer, since any peer can pretend to lack it. */
    void offer(PeerId to, Certificate certificate) {
        withinShare(to, () -> answer(to, new Message.CertificateMessage(certificate)));
    }

    /** Returns the finalization of the last block of an epoch that is over. */
    private Optional<Certificate> endOf(Epoch epoch) {
        return BlockStore.ifReadable(
                () -> store.epoch(epoch.next()).flatMap(next -> store.finalization(next.height())));
    }

    /**
     * Answers with the certificates of a round, or with its votes if there is no certificate, and with what lets the
     * peer skip that round (consensus.md, Requests).
     */
    public void onVoteRequest(PeerId from, Round round) {
        withinShare(from, () -> {
            Epoch current = consensus.state().round().epoch();
            if (round.epoch().equals(current)) {
                sendVotes(from, round);
                sendLaterCertificates(from, round.view());
            } else if (round.epoch().isBefore(current)) {
                endOf(round.epoch()).ifPresent(end -> answer(from, new Message.CertificateMessage(end)));
            }
        });
    }

    /** This replica may have skipped or forgotten the requested view, and the peer need not pass through every view. */
    private void sendLaterCertificates(PeerId to, View requested) {
        ConsensusState state = consensus.state();
        View finalized = consensus.highestFinalization();
        for (Certificate held : state.certificates(finalized)) {
            if (held.kind() == VoteKind.FINALIZE && finalized.isAfter(requested)) {
                answer(to, new Message.CertificateMessage(held));
            }
        }
        Optional<Certificate> entry = state.entry();
        if (entry.isPresent()
                && entry.get().round().isAfter(new Round(state.round().epoch(), finalized))
                && entry.get().view().isAfter(requested)) {
            answer(to, new Message.CertificateMessage(entry.get()));
        }
    }

    private void sendVotes(PeerId from, Round round) {
        ConsensusState state = consensus.state();
        List<Certificate> certificates = state.certificates(round.view());
        certificates.forEach(certificate -> answer(from, new Message.CertificateMessage(certificate)));
        if (certificates.isEmpty()) {
            // A short block comes with its leader's vote, which spares a peer that lacks it a second request.
            Optional<BlockProposal> proposal = state.proposal().filter(held -> !SentBlocks.isLarge(held.block()));
            for (Vote vote : state.votes(round.view())) {
                boolean withBlock =
                        proposal.isPresent() && proposal.get().vote().equals(vote);
                answer(
                        from,
                        withBlock
                                ? new Message.ProposalMessage(proposal.orElseThrow(), Optional.empty())
                                : new Message.VoteMessage(vote));
            }
        }
    }

    /** Answers with a block that was requested by id, if this replica has it. */
    public void onBlockRequest(PeerId from, Message.BlockRequest request) {
        withinShare(
                from,
                () -> consensus
                        .state()
                        .block(request.block())
                        .or(() -> BlockStore.ifReadable(() -> store.block(request.block())))
                        .filter(block -> sentBlocks.tryRecord(from, block))
                        .ifPresent(
                                block -> answer(from, new Message.BlockResponse(block, ownFinalization(block), true))));
    }

    private Optional<Certificate> ownFinalization(Block block) {
        return BlockStore.ifReadable(() -> store.finalization(block.height()))
                .filter(certificate -> certificate.subject().block().equals(block.id()));
    }

    /** Does work for a peer and charges it for the time, unless it has used up its share. */
    public void withinShare(PeerId peer, Runnable work) {
        ResourceScope scope = limits.sender(peer);
        if (rates.waitNanos(scope) == 0) {
            rates.answer(scope, work);
        }
    }

    private void answer(PeerId to, Message message) {
        rates.sent(limits.sender(to), MessageSize.of(message));
        network.send(to, message);
    }
}
