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
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Vote;
import java.util.List;
import java.util.Optional;

/**
 * Answers the statuses of peers, and their requests for votes and single blocks (network.md, Serving). A peer that has used
 * up its share gets no answer, and asks another.
 */
public final class RequestServer {
    /** The answer to a status may have dozens of messages and need a sync, which are paid for after it is prepared. */
    private static final long MIN_STATUS_NANOS = 1_000_000;

    private final PeerLimits limits;
    private final Network network;
    private final BlockStore store;
    private final Consensus consensus;

    private final SentBlocks sentBlocks;
    private final StatusGossip statusGossip;
    private final ServingRates rates;
    private Round roundAtTick = Round.GENESIS;
    private boolean settled;

    /** Creates a server that answers from {@code store} and {@code consensus} through {@code network}. */
    public RequestServer(
            PeerLimits limits,
            Network network,
            BlockStore store,
            Consensus consensus,
            SentBlocks sentBlocks,
            StatusGossip statusGossip) {

        this.limits = limits;
        this.network = network;
        this.store = store;
        this.consensus = consensus;
        this.sentBlocks = sentBlocks;
        this.rates = new ServingRates(limits.tree());
        this.statusGossip = statusGossip;
    }

    /** Notes whether the view has lasted since the previous call. The calls are further apart if Delta is long. */
    public void onRepairTick() {
        Round round = consensus.state().round();
        settled = round.equals(roundAtTick);
        roundAtTick = round;
    }

    /**
     * Answers a status with the votes and certificates that the peer lacks.
     *
     * @param newest the highest finalization held
     */
    public void onStatus(PeerId from, Status status, Optional<Certificate> newest) {
        ResourceScope scope = limits.sender(from);
        if (rates.waitNanos(scope) == 0) {
            rates.answer(scope, MIN_STATUS_NANOS, () -> answerStatus(from, status, newest));
        }
    }

    private void answerStatus(PeerId from, Status status, Optional<Certificate> newest) {
        // consensus.md, Evidence: the status lists odd votes that the peer holds. A vote that contradicts one of them
        // completes the evidence there.
        for (Vote vote : consensus.conflictingVotes(status.dissent())) {
            answer(from, new Message.VoteMessage(vote));
        }
        ConsensusState state = consensus.state();
        // Missing votes are sent only if the view has lasted for a whole repair tick. Before that they are probably
        // still in transit.
        boolean still = settled && state.round().equals(roundAtTick);
        statusGossip.answer(
                from, message -> answer(from, message), status, state, () -> boundary(state), newest, still);
    }

    /** Returns the finalization of the previous epoch's last block. */
    private Optional<Certificate> boundary(ConsensusState state) {
        return BlockStore.ifReadable(() -> store.finalization(state.epoch().height()));
    }

    /** Answers with the certificates of a round, or with its votes if there is no certificate. */
    public void onVoteRequest(PeerId from, Round round) {
        withinShare(from, () -> sendVotes(from, round));
    }

    private void sendVotes(PeerId from, Round round) {
        ConsensusState state = consensus.state();
        if (!round.epoch().equals(state.round().epoch())) {
            boundary(state)
                    .filter(certificate -> certificate.round().epoch().equals(round.epoch()))
                    .ifPresent(certificate -> answer(from, new Message.CertificateMessage(certificate)));
            return;
        }
        List<Certificate> certificates = state.certificates(round.view());
        certificates.forEach(certificate -> answer(from, new Message.CertificateMessage(certificate)));
        if (certificates.isEmpty()) {
            state.votes(round.view()).forEach(vote -> answer(from, new Message.VoteMessage(vote)));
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
