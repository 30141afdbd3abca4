package io.quorate.protocol.gossip;

import io.quorate.protocol.codec.MessageSize;
import io.quorate.protocol.consensus.Consensus;
import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.gossip.StandingRequests.Request;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.ServingTime;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.Heuristic;
import io.quorate.protocol.port.HeuristicFilter;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.TrafficClass;
import io.quorate.protocol.sending.SendScheduler;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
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
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Answers the requests of peers for votes and single blocks (consensus.md, Requests). A request stands until this replica has
 * the item and the peer's connection has room, so an answer is never prepared in order to be dropped. Not thread-safe.
 */
public final class RequestServer {
    /** A block with a longer body is not sent in answer to a request for votes, and its names are worth a further round trip. */
    private static final int LARGE_BYTES = 64 * 1024;

    private final PeerLimits limits;
    private final Network network;
    private final BlockStore store;
    private final Consensus consensus;
    private final RecentProposals proposals;
    private final HeuristicFilter filter;
    private final ServingTime time;
    private final StandingRequests standing;

    /** The bytes of this step's answers to each peer. The network does not see them before the step ends. */
    private final Map<PeerId, Long> sentInStep = new TreeMap<>();

    /** The progress of this replica when the standing requests were last compared with it. */
    private List<Round> checkedAt = List.of();

    /** Creates a server that answers from {@code store} and {@code consensus} through {@code network}. */
    public RequestServer(
            PeerLimits limits,
            Network network,
            BlockStore store,
            Consensus consensus,
            RecentProposals proposals,
            HeuristicFilter filter) {
        this.proposals = proposals;
        this.filter = filter;
        this.limits = limits;
        this.network = network;
        this.store = store;
        this.consensus = consensus;
        this.time = new ServingTime(limits.tree());
        this.standing = new StandingRequests(limits);
    }

    // ---- standing requests

    /** Handles a {@link Message.BlockRequest} or a {@link Message.VoteRequest}. */
    public void onRequest(PeerId from, Message message) {
        Request request = new Request(from, message);
        standing.add(request, consensus.state().round());
        standing.setDue(request, true);
        serve(request);
    }

    /** Notes that this replica has got a block. */
    public void onBlock(BlockId block) {
        standing.setDue(message -> isFor(block, message));
    }

    /** Notes that this replica has received a certificate, which need not have advanced it. */
    public void onCertificate() {
        checkedAt = List.of();
    }

    /** Ends a peer's request for a block that it has voted for, or is being sent in a proposal. */
    public void cancel(PeerId peer, BlockId block) {
        standing.removeAllOf(peer, message -> isFor(block, message));
    }

    private static boolean isFor(BlockId block, Message request) {
        return request instanceof Message.BlockRequest wanted && wanted.block().equals(block);
    }

    /** Forgets the requests of a peer that has disconnected. */
    public void disconnected(PeerId peer) {
        standing.removeAllOf(peer, any -> true);
    }

    /** Returns whether a request waits only for room or time, so that a further step must follow soon. */
    boolean hasDue() {
        return standing.hasDue();
    }

    /** Answers the requests that are due. The replica calls this at the end of each step, before it sends. */
    public void endStep() {
        ConsensusState state = consensus.state();
        List<Round> progress = List.of(
                state.round(), new Round(state.round().epoch(), state.highestFinalization()), state.finalized());
        if (!progress.equals(checkedAt)) {
            checkedAt = progress;
            standing.setDue(message -> message instanceof Message.VoteRequest votes && isCertified(votes.round()));
            standing.expire(state.finalized());
        }
        // Each request may read the disk, so a peer has only one such read in a step, besides those for which it had a
        // turn.
        Set<PeerId> read = new TreeSet<>();
        for (Request request : standing.due()) {
            if (request.message() instanceof Message.VoteRequest || read.add(request.peer())) {
                serve(request);
            }
        }
        sentInStep.clear();
    }

    private void serve(Request request) {
        if (request.message() instanceof Message.BlockRequest wanted) {
            if (isOnItsWay(request.peer(), wanted.block())) {
                standing.remove(request);
            } else if (!wanted.compact() || network.hasRoom(request.peer(), TrafficClass.PROPOSALS)) {
                ifRoom(request.peer(), TrafficClass.ANSWERS, () -> end(request, sendBlock(request.peer(), wanted)));
            }
        } else if (request.message() instanceof Message.VoteRequest wanted) {
            ifRoom(request.peer(), TrafficClass.VOTES, () -> {
                sendRound(request.peer(), wanted.round());
                end(request, isCertified(wanted.round()));
            });
        }
    }

    private void end(Request request, boolean isAnswered) {
        if (isAnswered || !filter.decide(Heuristic.STANDING_REQUESTS, true)) {
            standing.remove(request);
        } else {
            standing.setDue(request, false);
        }
    }

    /** Returns whether a whole copy of a block waits for a peer, or has left as an answer less than Delta ago. */
    public boolean isOnItsWay(PeerId peer, BlockId block) {
        return network.isOnItsWay(peer, block, consensus.state().parameters().delta());
    }

    /** Returns whether this replica holds a certificate of a round, or one that makes that needless. */
    private boolean isCertified(Round round) {
        ConsensusState state = consensus.state();
        Epoch current = state.round().epoch();
        return !round.isAfter(new Round(current, state.highestFinalization()))
                || (round.epoch().equals(current)
                        && !state.certificates(round.view()).isEmpty());
    }

    // ---- answers

    /**
     * Answers a status with the votes that contradict its minority votes, which complete evidence there (consensus.md,
     * Evidence). The next status repeats them if there is no room now.
     */
    public void onStatus(PeerId from, Status status) {
        if (!status.minorityVotes().isEmpty()) {
            ifRoom(
                    from,
                    TrafficClass.VOTES,
                    () -> consensus
                            .lateVotes()
                            .conflictingVotes(status.minorityVotes())
                            .forEach(vote -> answer(from, new Message.VoteMessage(vote))));
        }
    }

    /** Sends a certificate that a peer seems to lack. It counts as an answer, since any peer can pretend to lack it. */
    void offer(PeerId to, Certificate certificate) {
        ifRoom(to, TrafficClass.VOTES, () -> answer(to, new Message.CertificateMessage(certificate)));
    }

    /** Sends the certificates of a round, or its votes if there is none, and what lets the peer skip that round. */
    private void sendRound(PeerId to, Round round) {
        Epoch current = consensus.state().round().epoch();
        if (round.epoch().equals(current)) {
            sendVotes(to, round);
            sendLaterCertificates(to, round.view());
        } else if (round.epoch().isBefore(current)) {
            endOf(round.epoch()).ifPresent(end -> answer(to, new Message.CertificateMessage(end)));
        }
    }

    /** Returns the finalization of the last block of an epoch that is over. */
    private Optional<Certificate> endOf(Epoch epoch) {
        return BlockStore.ifReadable(
                () -> store.epoch(epoch.next()).flatMap(next -> store.finalization(next.height())));
    }

    /** This replica may have skipped or forgotten the requested view, and the peer need not pass through every view. */
    private void sendLaterCertificates(PeerId to, View requested) {
        ConsensusState state = consensus.state();
        View finalized = state.highestFinalization();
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

    private void sendVotes(PeerId to, Round round) {
        ConsensusState state = consensus.state();
        List<Certificate> certificates = state.certificates(round.view());
        certificates.forEach(certificate -> answer(to, new Message.CertificateMessage(certificate)));
        if (certificates.isEmpty()) {
            // A short block comes with its leader's vote, which spares a peer that lacks it a second request.
            Optional<BlockProposal> proposal = state.proposal()
                    .filter(held -> Block.bodySize(held.block().transactions()) <= LARGE_BYTES
                            && network.hasRoom(to, TrafficClass.PROPOSALS)
                            && !isOnItsWay(to, held.block().id()));
            for (Vote vote : state.votes(round.view())) {
                boolean withBlock =
                        proposal.isPresent() && proposal.get().vote().equals(vote);
                answer(
                        to,
                        withBlock
                                ? new Message.ProposalMessage(proposal.orElseThrow(), Optional.empty())
                                : new Message.VoteMessage(vote));
            }
        }
    }

    /** Sends a block that was requested by id, or the requested part of it, and returns false if this replica lacks it. */
    private boolean sendBlock(PeerId to, Message.BlockRequest request) {
        Optional<Block> found = consensus
                .state()
                .block(request.block())
                .or(() -> BlockStore.ifReadable(() -> store.block(request.block())));
        found.ifPresent(block -> answer(to, answerWith(block, request)));
        return found.isPresent();
    }

    private Message answerWith(Block block, Message.BlockRequest request) {
        if (request.isPartial()) {
            return new Message.BlockTransactions(block.id(), request.select(block.transactions()));
        }
        if (request.compact() && block.header().bodySize() > LARGE_BYTES) {
            Optional<BlockProposal> proposal = proposals.of(block);
            if (proposal.isPresent()) {
                // The network sends a proposal in compact form.
                return new Message.ProposalMessage(proposal.get(), Optional.empty());
            }
        }
        return new Message.BlockResponse(block, ownFinalization(block), true);
    }

    private Optional<Certificate> ownFinalization(Block block) {
        return BlockStore.ifReadable(() -> store.finalization(block.height()))
                .filter(certificate -> certificate.subject().block().equals(block.id()));
    }

    private void ifRoom(PeerId peer, TrafficClass traffic, Runnable answer) {
        if (sentInStep.getOrDefault(peer, 0L) < SendScheduler.WINDOW_BYTES && network.hasRoom(peer, traffic)) {
            withinShare(peer, answer);
        }
    }

    /** Does work for a peer and charges it for the time, unless it has used up its share. */
    public void withinShare(PeerId peer, Runnable work) {
        if (time.waitNanos(limits.sender(peer)) == 0) {
            time.answer(limits.sender(peer), work);
        }
    }

    private void answer(PeerId to, Message message) {
        sentInStep.merge(to, MessageSize.of(message), Long::sum);
        network.send(to, message);
    }
}
