package io.quorate.protocol.gossip;

import io.quorate.protocol.consensus.Consensus;
import io.quorate.protocol.consensus.ConsensusState;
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

/** Answers the statuses and requests of peers, within the quota of each. */
public final class RequestServer {
    /**
     * The fixed cost of answering a request. It counts against the peer's quota in addition to the bytes that are sent.
     */
    private static final int REQUEST_COST_BYTES = 4 * 1024;

    /** The cost of each vote in the answer to a request. There may be one of every validator. */
    private static final int VOTE_COST_BYTES = 1024;

    private static final int STATUS_COST_BYTES = 64 * 1024;

    /**
     * The cost of evidence that repeats what is known, and of a contradicting vote that is sent in answer to a status.
     */
    private static final int DUPLICATE_COST_BYTES = 32 * 1024;

    /**
     * A peer that is no validator pays at least this much for stored blocks, because the replica's thread may have to
     * wait for several reads of the disk.
     */
    private static final int STORED_COST_BYTES = 64 * 1024;

    /** The fixed costs include the signatures of a message up to this length. */
    private static final int INCLUDED_SIGNATURE_BYTES = 1024;

    private final Peers peers;
    private final Network network;
    private final BlockStore store;
    private final Consensus consensus;
    private final CatchUp catchUp;
    private final StatusGossip statusGossip;
    private final ServingQuota quota = new ServingQuota();
    private Round roundAtTick = Round.GENESIS;
    private boolean settled;

    /** Creates a server that answers from {@code store} and {@code consensus} through {@code network}. */
    public RequestServer(
            Peers peers,
            Network network,
            BlockStore store,
            Consensus consensus,
            CatchUp catchUp,
            StatusGossip statusGossip) {
        this.peers = peers;
        this.network = network;
        this.store = store;
        this.consensus = consensus;
        this.catchUp = catchUp;
        this.statusGossip = statusGossip;
    }

    /** Refills the quotas. The replica calls this in each tick. */
    public void onTick() {
        quota.refill(peers::has);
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
        if (!tryCharge(from, STATUS_COST_BYTES)) {
            return;
        }
        // consensus.md, Evidence: the status lists odd votes that the peer holds. A vote that contradicts one of them
        // completes the evidence there.
        for (Vote vote : consensus.conflictingVotes(status.dissent())) {
            chargeDuplicate(from);
            network.send(from, new Message.VoteMessage(vote));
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
        if (!tryCharge(from, REQUEST_COST_BYTES)) {
            return;
        }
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
            List<Vote> votes = state.votes(round.view());
            charge(from, (long) votes.size() * VOTE_COST_BYTES);
            votes.forEach(vote -> answer(from, new Message.VoteMessage(vote)));
        }
    }

    /** Answers with a block that was requested by id, if this replica has it. */
    public void onBlockRequest(PeerId from, Message.BlockRequest request) {
        if (!tryCharge(from, REQUEST_COST_BYTES)) {
            return;
        }
        consensus
                .state()
                .block(request.block())
                .or(() -> {
                    charge(from, minStoredBlockCost(from));
                    return BlockStore.ifReadable(() -> store.block(request.block()));
                })
                .ifPresent(block -> {
                    Optional<Certificate> finalization = ownFinalization(block);
                    charge(from, block.header().bodySize());
                    finalization.ifPresent(certificate -> chargeSignatures(from, certificate.signatureBytes()));
                    network.send(from, new Message.BlockResponse(block, finalization, true));
                });
    }

    private Optional<Certificate> ownFinalization(Block block) {
        return BlockStore.ifReadable(() -> store.finalization(block.height()))
                .filter(certificate -> certificate.subject().block().equals(block.id()));
    }

    /** Answers with the final blocks of a range of heights. */
    public void onRangeRequest(PeerId from, Message.RangeRequest request) {
        if (tryCharge(from, REQUEST_COST_BYTES)) {
            charge(from, Math.max(minStoredBlockCost(from), catchUp.serve(from, request)));
        }
    }

    private long minStoredBlockCost(PeerId peer) {
        return isValidator(peer) ? 0 : STORED_COST_BYTES;
    }

    /**
     * Charges a peer for a message that seems to repeat what is known. Returns false if its quota is used up, and the
     * message should be dropped.
     */
    public boolean tryChargeDuplicate(PeerId from) {
        return tryCharge(from, DUPLICATE_COST_BYTES);
    }

    /** Counts a message that repeated what is known against the peer's quota. */
    public void chargeDuplicate(PeerId from) {
        charge(from, DUPLICATE_COST_BYTES);
    }

    /** Sends a vote or a certificate. */
    private void answer(PeerId to, Message message) {
        chargeSignatures(
                to,
                message instanceof Message.CertificateMessage shown
                        ? shown.certificate().signatureBytes()
                        : message.carriedVote().orElseThrow().signature().length());
        network.send(to, message);
    }

    private void chargeSignatures(PeerId to, int bytes) {
        if (bytes > INCLUDED_SIGNATURE_BYTES) {
            charge(to, bytes);
        }
    }

    private boolean tryCharge(PeerId from, long bytes) {
        return quota.tryCharge(account(from), isValidator(from), bytes);
    }

    private void charge(PeerId from, long bytes) {
        quota.charge(account(from), isValidator(from), bytes);
    }

    /**
     * Returns the account that pays for a peer. All nodes of a validator share one, so that a new node key does not
     * clear its debt.
     */
    private PeerId account(PeerId peer) {
        return peers.validator(peer, consensus.state().epoch().set())
                .map(index -> new PeerId("validator " + index))
                .orElse(peer);
    }

    private boolean isValidator(PeerId peer) {
        return peers.validator(peer, consensus.state().epoch().set()).isPresent();
    }
}
