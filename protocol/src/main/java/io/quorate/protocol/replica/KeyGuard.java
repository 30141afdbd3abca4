package io.quorate.protocol.replica;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.consensus.Consensus;
import io.quorate.protocol.gossip.HistoryRelay;
import io.quorate.protocol.gossip.Peers;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.SignerReply;
import io.quorate.protocol.types.SigningChange;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Finds the votes of this replica's key that this process did not cast, and carries out the decisions of {@link
 * StartupGuard}.
 *
 * <p>After each start it sends a <i>history request</i>, which asks the other validators for such votes, and it answers
 * the same request of others. Each vote that it finds is journaled, so that this replica never contradicts it. If a
 * vote or an answer proves that another node signs with the key, it stops this replica's voting. See consensus.md,
 * Before the first vote of a process.
 */
final class KeyGuard {
    /** The maximum size of {@link #unexplainedVotes}. Beyond it the oldest vote is dropped. */
    private static final int MAX_UNEXPLAINED = 64;

    /**
     * A history answer ends with the view in which it reaches this many votes. A view adds at most 12, so the answer
     * stays within its limit.
     */
    private static final int MAX_RESPONSE_VOTES = HistoryAnswer.MAX_VOTES - 16;

    private final ReplicaPorts replicaPorts;
    private final EpochSigner epochSigner;

    private final Outbox outbox;
    private final JournalKeeper keeper;
    private final ConsensusEffects effects;
    private final Consensus consensus;
    private final BooleanSupplier stillCatchingUp;
    private final StartupGuard startup;
    private final HistoryRelay histories;

    /**
     * Votes of this replica's key that this process did not cast, for blocks that are not here yet. Once the block is
     * here, its time shows whether another node cast the vote.
     */
    private final Deque<VoteSubject> unexplainedVotes = new ArrayDeque<>();

    /**
     * The votes that a remote signer has stored for each of its keys. They wait here until this replica is near their
     * rounds, and are replaced whenever the signer connects.
     */
    private final Map<PublicKey, List<Vote>> storedVotes = new TreeMap<>();

    /** The last request that was signed. Peers decide how often they connect, so that must not cost a signature. */
    private Optional<Message.HistoryRequest> signedRequest = Optional.empty();

    /** Whether the journal that is being restored records a silence. Nothing can be appended to it before {@link #start}. */
    private boolean wasSilenced;

    KeyGuard(
            ReplicaConfig config,
            ReplicaPorts replicaPorts,
            EpochSigner epochSigner,
            Outbox outbox,
            Peers peers,
            JournalKeeper keeper,
            ConsensusEffects effects,
            Consensus consensus,
            BooleanSupplier stillCatchingUp) {
        this.stillCatchingUp = stillCatchingUp;
        this.replicaPorts = replicaPorts;
        this.epochSigner = epochSigner;

        this.outbox = outbox;
        this.keeper = keeper;
        this.effects = effects;
        this.consensus = consensus;
        this.startup = new StartupGuard(config.doppelgangerCheck(), config.signsAtOnce());
        this.histories = new HistoryRelay(peers, outbox);
    }

    /** Restores from the journal that another node signs with this key. A silence that was recorded for a past epoch has ended. */
    void restoreSilence(Entry.Silenced entry) {
        wasSilenced |= !consensus.state().round().epoch().isAfter(entry.epoch());
    }

    /** Restores that the journal may lack votes. */
    void restoreDoubt() {
        keeper.restoreDoubt();
        startup.onDoubt(consensus.state());
    }

    /**
     * Keeps consensus from voting until the startup guard allows it. The flag says whether the journal held any votes.
     */
    void start(BlockTime now, boolean hasSigningHistory) {
        if (wasSilenced) {
            startup.silence(SigningChange.Reason.SILENCE_RESTORED);
            keeper.recordSilence();
        }
        if (!hasSigningHistory) {
            keeper.onEmptyJournal();
        }
        startup.start(now, consensus.state(), hasSigningHistory);
        if (!startup.isSigning()) {
            consensus.stopVoting();
        }
    }

    /**
     * Lets the startup guard advance, reports a change of its state, and lets consensus vote once all waits are over.
     */
    void trySigning(BlockTime now) {
        // consensus.md, Lag: the first vote makes the others wait for this validator's proposals again.
        boolean begins = !stillCatchingUp.getAsBoolean() && startup.advance(consensus.state(), now);
        if (consensus.state().self().isPresent()) {
            startup.takeChange(consensus.state())
                    .ifPresent(change ->
                            outbox.afterStep(() -> replicaPorts.observer().signingChanged(change)));
        }
        if (startup.isSigning()) {
            if (startup.isInDoubt(consensus.state())) {
                keeper.recordDoubt();
            } else {
                keeper.resolveDoubt();
            }
        }
        if (begins) {
            consensus.resumeVoting(startup.uncertainUpTo());
        }
    }

    /**
     * Repeats the requests that are due, and checks whether a wait has ended. The flag says whether this replica is
     * catching up.
     */
    void onTick(BlockTime now, boolean behind) {
        histories.onTick(set());
        adoptStoredVotes();
        epochSigner.onTick(effects::isExpired);
        checkUnexplained();
        // Blocks that have arrived since the last tick may have ended a wait. This tick then counts for the next one.
        trySigning(now);
        if (startup.onTick(
                consensus.state(), now, behind, effects.rules().parameters().delta())) {
            request(outbox::broadcast);
        }
        trySigning(now);
    }

    /** Returns whether this validator listens for a doppelganger, and needs further views for that. */
    boolean awaitsViews() {
        return startup.awaitsViews();
    }

    /**
     * Asks a validator that has just connected. This is done even if this replica signs already, because that validator
     * may be the only one that holds an earlier vote.
     */
    void onConnected(PeerId peer, PublicKey validator) {
        if (!startup.answers().hasAnswered(validator)) {
            request(request -> outbox.send(peer, request));
        }
    }

    /** Hands the current history request to {@code send} once it is signed, if this replica is a validator. */
    private void request(Consumer<Message> send) {
        Optional<HistoryQuery> current = epochSigner.key().map(startup.answers()::query);
        if (current.equals(signedRequest.map(Message.HistoryRequest::query))) {
            signedRequest.ifPresent(send);
            return;
        }
        current.ifPresent(query -> epochSigner.sign(new SigningRequest.OfQuery(query), signature -> {
            signedRequest = Optional.of(new Message.HistoryRequest(query, signature));
            signedRequest.ifPresent(send);
        }));
    }

    /**
     * Takes over the stored votes of a remote signer that has connected. An earlier process or another node may have
     * requested them.
     */
    void onSignerOpened(List<SignerReply.HeldKey> keys) {
        consensus.onKeys();
        storedVotes.clear();
        keys.forEach(held -> storedVotes.put(held.key(), new ArrayList<>(held.votes())));
        if (!epochSigner.key().map(storedVotes::get).orElse(List.of()).isEmpty()) {
            startup.onSignerHasVotes();
        }
        epochSigner.cancel(effects::isExpired);
        epochSigner.repeat();
        adoptStoredVotes();
    }

    private void adoptStoredVotes() {
        // consensus.md, Signers: the signer may have signed a vote that never reached this node. Its votes are adopted
        // only near the current round, because consensus ignores those outside its window.
        List<Vote> stored = epochSigner.key().map(storedVotes::get).orElseGet(ArrayList::new);
        List<Vote> near = stored.stream()
                .filter(vote -> consensus.state().isNear(vote.subject().round()))
                .map(vote -> new Vote(vote.subject(), consensus.state().self().orElseThrow(), vote.signature()))
                .toList();
        stored.removeIf(vote -> consensus.state().isNear(vote.subject().round()));
        adopt(near).forEach(this::resend);
    }

    /**
     * Journals those of the given votes of this replica's key that the journal lacks, and returns them. Consensus gets
     * them together, because one of them may make it cast a vote that another one forbids.
     */
    private List<Vote> adopt(List<Vote> votes) {
        List<Vote> unknown = new ArrayList<>();
        for (Vote vote : votes) {
            if (keeper.adopt(vote)) {
                unknown.add(vote);
            }
        }
        if (!unknown.isEmpty()) {
            consensus.adopt(unknown);
        }
        return unknown;
    }

    /** Adopts votes that other nodes hold. If the journal lacks one, it may lack more. */
    private List<Vote> adoptFromPeer(List<Vote> votes) {
        votes.forEach(vote -> doubtUnlessJournaled(vote.subject()));
        return adopt(votes);
    }

    /**
     * Looks for this validator's signature in a new certificate of the current epoch. The answers to a history request leave out the
     * final rounds, so while the chain runs, only this reveals that the journal is an old copy.
     */
    void onCertificate(Certificate certificate) {
        if (consensus.state().self().filter(certificate.signers()::contains).isPresent()) {
            doubtUnlessJournaled(certificate.subject());
        }
    }

    private void doubtUnlessJournaled(VoteSubject own) {
        if (keeper.lacks(own)) {
            keeper.recordDoubt();
            startup.onDoubt(consensus.state());
        }
    }

    private void resend(Vote vote) {
        outbox.broadcast(new Message.VoteMessage(vote));
    }

    /**
     * Adopts a vote if it is of this replica's key and the journal lacks it. An earlier process or another node must
     * have cast it.
     */
    void onVote(Vote vote) {
        if (isOwn(vote) && !adoptFromPeer(List.of(vote)).isEmpty()) {
            startup.onUnknownVote();
            if (vote.subject().kind() != VoteKind.NULLIFY && !startup.isAsking()) {
                if (unexplainedVotes.size() == MAX_UNEXPLAINED) {
                    unexplainedVotes.removeFirst();
                }
                unexplainedVotes.addLast(vote.subject());
                checkUnexplained();
            }
        }
    }

    private boolean isOwn(Vote vote) {
        return vote.subject().round().epoch().equals(consensus.state().round().epoch())
                && consensus.state().self().filter(vote.validator()::equals).isPresent();
    }

    /**
     * Looks up the blocks of unexplained votes. No earlier process can have voted for a block that is newer than this
     * one, so such a vote proves that another node signs with the key.
     */
    private void checkUnexplained() {
        for (VoteSubject subject : List.copyOf(unexplainedVotes)) {
            Optional<Block> block = consensus
                    .state()
                    .block(subject.block())
                    .or(() -> BlockStore.ifReadable(() -> replicaPorts.store().block(subject.block())));
            if (block.isPresent()) {
                unexplainedVotes.remove(subject);
                if (startup.isTooNewForEarlierProcess(block.get().header().time())) {
                    silence("it voted to " + subject);
                }
            }
        }
    }

    private void silence(String proof) {
        // consensus.md, Signers: nodes that share a remote signer take turns with its key, and the signer keeps them
        // from contradicting each other. They do not silence each other.
        if (startup.state() != SigningState.SILENCED && !epochSigner.isRemote()) {
            startup.silence(SigningChange.Reason.DOPPELGANGER_FOUND);
            keeper.recordSilence();
            consensus.stopVoting();
            outbox.afterSync(() -> replicaPorts.observer().silenced(proof));
        }
    }

    /**
     * Answers a validator that has started and asks which of its votes this replica holds. A request with this
     * replica's own key comes from a doppelganger, and the answer silences that node.
     */
    void onRequest(PeerId from, Message.HistoryRequest request) {
        HistoryQuery query = request.query();
        Optional<PublicKey> key = epochSigner.key();
        boolean byOwnKey = key.equals(Optional.of(query.validator()));
        if (byOwnKey && !startup.mustSilence(query)) {
            return;
        }
        // The request does not count against the quota of the peer that forwards it. HistoryRelay limits each validator
        // to two requests a tick instead.
        if (!histories.onRequest(from, request, set(), consensus.state().round())) {
            return;
        }
        key.ifPresent(own -> {
            ValidatorIndex requester = set().indexOf(query.validator()).orElseThrow();
            List<Vote> votes =
                    byOwnKey ? List.of() : consensus.state().votesOf(requester, query.above(), MAX_RESPONSE_VOTES);
            HistoryAnswer answer = new HistoryAnswer(
                    query, own, consensus.state().finalized(), votes.size() < MAX_RESPONSE_VOTES, votes);
            Consumer<Message.HistoryResponse> respond = response -> histories.respond(response, set());
            histories
                    .earlierResponse(answer, set())
                    .ifPresentOrElse(
                            respond,
                            () -> epochSigner.sign(
                                    new SigningRequest.OfAnswer(answer),
                                    signature -> respond.accept(new Message.HistoryResponse(answer, signature))));
        });
    }

    /** Uses the answer to this validator's own request, or forwards the answer to another validator's. */
    void onResponse(PeerId from, Message.HistoryResponse response, BlockTime now) {
        HistoryAnswer answer = response.answer();
        Optional<PublicKey> own = epochSigner.key();
        if (!own.equals(Optional.of(answer.query().validator()))) {
            histories.onResponse(from, response, set(), consensus.state().round());
        } else if (startup.answers().hasAsked(answer.query())) {
            if (own.equals(Optional.of(answer.responder()))) {
                silence("it answered this node's history request");
                return;
            }
            List<Vote> unknown = adoptFromPeer(answer.votes());
            unknown.forEach(this::resend);
            startup.onAnswer(answer, !unknown.isEmpty());
            trySigning(now);
        }
    }

    /** Returns whether this replica signs, and if not, why. */
    SigningState state() {
        return consensus.state().self().isEmpty() ? SigningState.NO_VALIDATOR : startup.state();
    }

    /** Returns whether all waits of the startup guard are over. */
    boolean isSigning() {
        return startup.isSigning();
    }

    private ValidatorSet set() {
        return consensus.state().epoch().set();
    }
}
