package io.quorate.protocol.replica;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.consensus.Consensus;
import io.quorate.protocol.consensus.ConsensusConfig;
import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.gossip.BlockRebuilder;
import io.quorate.protocol.gossip.CatchUp;
import io.quorate.protocol.gossip.Forwarder;
import io.quorate.protocol.gossip.MissingBlock;
import io.quorate.protocol.gossip.Peers;
import io.quorate.protocol.gossip.RecentProposals;
import io.quorate.protocol.gossip.Repair;
import io.quorate.protocol.gossip.RequestServer;
import io.quorate.protocol.gossip.Resolver;
import io.quorate.protocol.gossip.StatusSchedule;
import io.quorate.protocol.ingress.CheckedBlock;
import io.quorate.protocol.ingress.CheckedProposal;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Input.Content;
import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.mempool.Mempool;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One replica of the chain: consensus, gossip and the mempool, combined into one deterministic state machine.
 *
 * <p>It runs in <i>steps</i>. A step takes a batch of inputs, lets the parts handle them, syncs the journal at most
 * once, and only then sends the messages that the inputs have caused. One sync thus covers many votes.
 *
 * <p>One thread owns the replica. An exception in a step is fatal, and the replica must not be used afterwards.
 */
public final class Replica implements Ingress.Knowledge {
    /** The interval of all periodic work. The parts of a replica have no clock, and count ticks instead. */
    static final Duration TICK = Duration.ofMillis(250);

    static final int TICKS_PER_SECOND = 4;

    /**
     * A public peer may supply a block only this far above the head. A block above a gap waits in memory
     * and in the journal until the gap is filled.
     */
    static final int MAX_UNTRUSTED_BLOCKS_AHEAD = 4_096;

    /**
     * The number of certificates that are read from the store at a time. A page must be larger than one round, which
     * has at most three.
     */
    private static final int ARCHIVE_PAGE = 64;

    private final ReplicaPorts replicaPorts;
    private final Verifier verifier;

    private final CheckedJournal journal;
    private final Outbox outbox;
    private final Peers peers = new Peers();
    private final Repair repair;

    private final StatusSchedule statusSchedule = new StatusSchedule(peers);
    private final Forwarder forwarder;
    private final Resolver resolver;
    private final BlockRebuilder rebuilder;

    private final CatchUp catchUp;
    private final Halt halt;
    private final LagDetector lagDetector;
    private final TransactionPool pool;
    private final EvidenceGossip evidenceGossip;
    private final ConsensusEffects effects;
    private final Consensus consensus;
    private final EpochSigner signer;
    private final KeyGuard keyGuard;
    private final RequestServer requests;
    private final List<PeerId> newPeers = new ArrayList<>();

    private BlockTime now = BlockTime.EPOCH;

    /**
     * Creates a replica. If the store is empty, the genesis block is written first.
     *
     * @param verifier verifies the few messages that seemed to repeat what the replica knows, but do not
     */
    public Replica(ReplicaConfig config, ReplicaPorts replicaPorts, Verifier verifier) {
        this.replicaPorts = replicaPorts;
        this.verifier = verifier;

        this.journal = new CheckedJournal(replicaPorts.journal());
        this.outbox = new Outbox(replicaPorts.network(), journal);
        if (replicaPorts.store().head().isEmpty()) {
            if (config.genesis().restart().isPresent()) {
                throw new IllegalStateException("the store lacks the state that the restarted chain begins with");
            }
            replicaPorts.store().commit(GenesisBlock.of(config.genesis(), replicaPorts.application()));
            replicaPorts.store().sync();
        }
        this.halt = new Halt(config.haltHeight());
        this.resolver = new Resolver(
                peers,
                replicaPorts.limits(),
                peer -> peers.validator(peer, set()).isPresent(),
                () -> state().self().map(ValidatorIndex::number).orElse(0),
                outbox);
        this.catchUp = new CatchUp(
                peers,
                replicaPorts.limits(),
                outbox,
                replicaPorts.store(),
                config.haltHeight(),
                config.blockMemory().downloads());
        BlockStore.Head head = replicaPorts.store().head().orElseThrow();
        Optional<Certificate> finalization = finalization(replicaPorts.store(), head);
        this.signer = new EpochSigner(config.genesis().chain(), replicaPorts.keys(), outbox);
        Mempool mempool = new Mempool(config.mempool(), replicaPorts.application()::isEvidence);
        this.rebuilder = new BlockRebuilder(mempool::named, replicaPorts.blockVerifier(), resolver);
        GossipAllowance allowance =
                new GossipAllowance(replicaPorts.limits().tree().offenders());
        this.forwarder = new Forwarder(mempool, outbox, allowance::isWithheld);
        this.pool = new TransactionPool(mempool, replicaPorts, signer, forwarder, allowance, peers);
        ReplicaServices services = new ReplicaServices(config.genesis(), replicaPorts, journal, outbox, peers);
        this.evidenceGossip = new EvidenceGossip(services, pool);
        RecentProposals proposals = new RecentProposals();
        this.effects = new ConsensusEffects(services, signer, resolver, proposals, pool, evidenceGossip, this::state);
        this.consensus = new Consensus(
                new ConsensusConfig(config.genesis().chain(), config.haltHeight(), config.blockMemory()),
                effects,
                replicaPorts.application(),
                replicaPorts.store().state(),
                signer::chooseKey,
                head.epoch(),
                head.block(),
                finalization);
        this.keyGuard =
                new KeyGuard(config, replicaPorts, signer, outbox, peers, effects, consensus, this::isStillCatchingUp);
        this.lagDetector = new LagDetector(peers, head.block().height(), StartupGuard.isQuorumAlone(consensus.state()));
        this.requests = new RequestServer(replicaPorts.limits(), outbox, replicaPorts.store(), consensus, proposals);
        this.repair =
                new Repair(peers, replicaPorts.limits(), resolver, requests, consensus, outbox, replicaPorts.timers());
    }

    /**
     * Returns the finalization of the head, or else of its nearest ancestor that has one, back to the previous epoch's
     * last block. The head has none if it became final through a descendant that was lost in a power failure.
     */
    private static Optional<Certificate> finalization(BlockStore store, BlockStore.Head head) {
        for (long height = head.block().height().number();
                height >= head.epoch().height().number();
                height--) {
            Optional<Certificate> found = store.finalization(new Height(height));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    // ---- steps

    /** Restores the journal and starts consensus. This is a step of its own. */
    public void start(BlockTime time) {
        begin(time);
        // consensus.md, Persist before send: a process that was killed may have left commits that were never
        // synced, and the first vote may rest on the last of them.
        replicaPorts.store().sync();
        journal.recover(this::restore);
        effects.restored();
        boolean hasSigningHistory = !effects.hasSignedNothing();
        // Every round up to the last finalization is decided, so nothing is signed there again, even if the journal is
        // older than the store.
        effects.raiseFloor(state().finalized());
        keyGuard.start(time, hasSigningHistory);
        consensus.start();
        keyGuard.trySigning(time);
        replicaPorts.timers().arm(new Timer.Tick(), TICK);
        end();
    }

    private void restore(Entry entry) {
        entry.accept(new JournalRestorer());
    }

    /** Gives each entry of the journal back to the parts that held it before the restart. */
    private final class JournalRestorer implements Entry.Visitor {
        @Override
        public void onSigned(Entry.Signed entry) {
            effects.restore(entry.vote());
            consensus.restore(entry.vote());
        }

        @Override
        public void onHeld(Entry.Held entry) {
            effects.restore(entry.certificate());
            consensus.restore(entry.certificate());
        }

        @Override
        public void onStored(Entry.Stored entry) {
            consensus.restore(entry.block());
        }

        @Override
        public void onPooledEvidence(Entry.PooledEvidence entry) {
            evidenceGossip.restore(entry.evidence());
        }

        @Override
        public void onSilenced(Entry.Silenced entry) {
            keyGuard.restoreSilence(entry.epoch());
        }

        @Override
        public void onResumed(Entry.Resumed entry) {
            effects.resume(entry.round());
        }

        @Override
        public void onFloor(Entry.Floor entry) {
            effects.raiseFloor(entry.round());
            restoreArchived(entry.round());
        }
    }

    /**
     * Restores what compaction has moved from the journal to the block store: the certificates between finality and the
     * floor, and empty blocks.
     */
    private void restoreArchived(Round floor) {
        // consensus.md, Persist before send: this replica's votes depend on these certificates, so it must still be
        // able to serve them.
        Round from = state().finalized();
        boolean more = floor.isAfter(from);
        while (more) {
            List<Certificate> page = replicaPorts.store().certificates(from, ARCHIVE_PAGE).stream()
                    .filter(certificate -> !certificate.round().isAfter(floor))
                    .toList();
            page.forEach(consensus::restore);
            more = page.size() == ARCHIVE_PAGE;
            if (more) {
                from = page.get(ARCHIVE_PAGE - 1).round();
            }
        }
        replicaPorts.store().unfinal(consensus::restore);
    }

    /** The inputs of one step. For a list of inputs, this is {@code list::forEach}. */
    @FunctionalInterface
    public interface InputSource {
        /**
         * Gives the inputs to the replica, which handles each before it takes the next. Messages must come before
         * timers, so that a proposal that has arrived is not nullified.
         */
        void drainTo(Consumer<Input> replica);
    }

    /** Performs one step at the given time: takes inputs, makes the changes durable, then sends messages. */
    public void step(BlockTime time, InputSource inputs) {
        begin(time);
        InputRouter router = new InputRouter();
        inputs.drainTo(input -> input.accept(router));
        end();
    }

    /** Passes each input of a step to the part that handles it. */
    private final class InputRouter implements Input.Visitor {
        @Override
        public void onReceived(Input.Received input) {
            if (effects.rules().isSupported() || isHandledWithoutUpgrade(input.message())) {
                input.content().accept(new MessageRouter(input));
            }
        }

        @Override
        public void onInvalidMessage(Input.InvalidMessage input) {
            // A node that lacks an upgrade cannot tell what is valid, so it blames nobody.
            if (effects.rules().isSupported()) {
                outbox.penalize(input.from(), input.peerFault(), input.reason());
            }
        }

        @Override
        public void onFired(Input.Fired input) {
            input.timer().accept(new TimerRouter());
        }

        @Override
        public void onSigned(Input.Signed input) {
            signer.onSigned(input.request(), input.signature());
            consensus.onSigned();
        }

        @Override
        public void onSignerOpened(Input.SignerOpened input) {
            keyGuard.onSignerOpened(input.keys());
        }

        @Override
        public void onSubmitted(Input.Submitted input) {
            addFromClients(input.transactions());
        }

        @Override
        public void onConnected(Input.Connected input) {
            addPeer(input.peer(), input.validator());
        }

        @Override
        public void onDisconnected(Input.Disconnected input) {
            removePeer(input.peer());
        }
    }

    /**
     * Returns whether a message is handled in an epoch that needs an upgrade which this node lacks. Such a node cannot
     * judge votes, blocks or transactions, but it can still serve what it has. See consensus.md, Parameters and
     * upgrades.
     */
    private static boolean isHandledWithoutUpgrade(Message message) {
        return switch (message.kind()) {
            case STATUS, VOTE_REQUEST, BLOCK_REQUEST, RANGE_REQUEST, HISTORY_REQUEST, HISTORY_RESPONSE -> true;
            case PROPOSAL,
                    COMPACT_PROPOSAL,
                    BLOCK_TRANSACTIONS,
                    VOTE,
                    CERTIFICATE,
                    TRANSACTIONS,
                    BLOCK_RESPONSE,
                    EVIDENCE,
                    SNAPSHOT -> false;
        };
    }

    /** Passes what ingress made of one peer's message to the part that handles it. */
    private final class MessageRouter implements Content.ContentVisitor {
        private final Input.Received received;
        private final PeerId from;

        MessageRouter(Input.Received received) {
            this.received = received;
            this.from = received.from();
        }

        @Override
        public void onNewVote(Content.NewVote content) {
            onVote(from, content.vote());
        }

        @Override
        public void onSurplusVote(Content.SurplusVote content) {
            verifyUnlessCertified(from, content.vote());
        }

        @Override
        public void onKnownVote(Content.KnownVote content) {
            onLateVote(from, content.vote());
        }

        @Override
        public void onNewProposal(Content.NewProposal content) {
            onEntry(received, content.entry());
            onProposal(from, content.proposal());
        }

        @Override
        public void onProposalVote(Content.ProposalVote content) {
            onEntry(received, content.entry());
            onVote(from, content.vote());
            if (received.message() instanceof Message.CompactProposal unusable) {
                resolver.onUnusableNames(from, unusable.block());
            }
        }

        @Override
        public void onNewCompactProposal(Content.NewCompactProposal content) {
            onEntry(received, content.entry());
            onCompactProposal(from, (Message.CompactProposal) received.message(), content);
        }

        @Override
        public void onRequestedTransactions(Content.RequestedTransactions content) {
            rebuilder.onAnswer(content.answer());
        }

        @Override
        public void onNewCertificate(Content.NewCertificate content) {
            onUnsolicitedCertificate(content.certificate());
        }

        @Override
        public void onKnownCertificate(Content.KnownCertificate content) {
            onRepeatedCertificate(from, content.certificate());
        }

        @Override
        public void onNewTransactions(Content.NewTransactions content) {
            onTransactions(from, ((Message.TransactionsMessage) received.message()).round(), content.transactions());
        }

        @Override
        public void onNewBlock(Content.NewBlock content) {
            onBlockResponse(
                    from,
                    (Message.BlockResponse) received.message(),
                    content.finalization(),
                    () -> addBlock(from, content.block()));
        }

        @Override
        public void onUnprovenBlock(Content.UnprovenBlock content) {
            onBlockResponse(
                    from,
                    (Message.BlockResponse) received.message(),
                    content.finalization(),
                    () -> replicaPorts
                            .blockVerifier()
                            .verify(from, new Message.BlockResponse(content.block(), Optional.empty(), true)));
        }

        @Override
        public void onNewEvidence(Content.NewEvidence content) {
            onEvidence(from, content.evidence());
        }

        @Override
        public void onKnownEvidence(Content.KnownEvidence content) {
            requests.withinShare(from, () -> onRepeatedEvidence(from, content.evidence()));
        }

        @Override
        public void onPeerStatus(Content.PeerStatus content) {
            onStatus(from, content.status());
        }

        @Override
        public void onVotesRequested(Content.VotesRequested content) {
            requests.onRequest(from, new Message.VoteRequest(content.round()));
        }

        @Override
        public void onBlockRequested(Content.BlockRequested content) {
            requests.onRequest(from, content.request());
            if (content.request().isPartial()) {
                peers.validator(from, set())
                        .ifPresent(validator ->
                                consensus.onAsked(validator, content.request().block()));
            }
        }

        @Override
        public void onHistoryRequested(Content.HistoryRequested content) {
            keyGuard.onRequest(from, content.request());
        }

        @Override
        public void onHistoryAnswered(Content.HistoryAnswered content) {
            keyGuard.onResponse(from, content.response(), now);
        }

        @Override
        public void onSnapshot(Content.Snapshot content) {
            // Snapshots are served and fetched by the state machines of the package sync.
        }

        @Override
        public void onIgnored(Content.Ignored content) {}
    }

    private void begin(BlockTime time) {
        now = time;
        consensus.beginStep(time);
    }

    /** Ends a step: makes its journal entries durable, and then sends its messages. */
    private void end() {
        if (pool.releaseWithheld(state(), time())) {
            notifyPending();
        }
        catchUp.verifyWanted(repair::expects, replicaPorts.blockVerifier());
        sendStatusToNewPeers();
        requests.endStep();
        repair.endStep(delta());
        lagDetector.endStep(head().height(), state().finalized());
        // network.md, Scheduling: the outbox is released twice, so that the votes of this step do not wait while
        // transactions are prepared for forwarding. A compact proposal must follow the transactions that it names.
        if (!outbox.holdsLongProposal()) {
            release();
        }
        pool.flush(consensus, time());
        forwarder.flush();
        release();
    }

    private void release() {
        if (outbox.needsSync()) {
            effects.sync(state());
        }
        outbox.release();
    }

    /**
     * Sends the status to the peers that connected in this step. It is built once, at the end of the step, so that it
     * lists all of them as connected.
     */
    private void sendStatusToNewPeers() {
        if (!newPeers.isEmpty()) {
            Message status = new Message.StatusMessage(repair.status(consensus.minorityVotes()));
            newPeers.forEach(peer -> outbox.send(peer, status));
            newPeers.clear();
        }
    }

    // ---- peers

    /** Adds a peer that has connected. The key is the consensus key that the peer has proved to hold, if any. */
    private void addPeer(PeerId peer, Optional<PublicKey> validator) {
        peers.connected(peer, validator);
        newPeers.add(peer);
        forwarder.connected(peer);
        evidenceGossip.onConnected(peer);
        validator.ifPresent(key -> keyGuard.onConnected(peer, key));
    }

    /** Forgets a peer that has disconnected. */
    private void removePeer(PeerId peer) {
        Signers before = peers.connected(set(), state().self());
        peers.disconnected(peer);
        evidenceGossip.onDisconnected(peer);

        forwarder.disconnected(peer);
        requests.disconnected(peer);
        Signers lost = before.without(peers.connected(set(), state().self()));
        if (lost.count() > 0) {
            repair.onValidatorDisconnected();
        }
        consensus.onDisconnected(lost, state().self());
    }

    private Duration delta() {
        return effects.rules().parameters().delta();
    }

    // ---- votes and proposals

    /**
     * Handles the entry certificate that came with a proposal. The argument {@code verified} is present if the
     * certificate is new.
     */
    private void onEntry(Input.Received proposal, Optional<Verified<Certificate>> verified) {
        proposal.message()
                .entry()
                .filter(any -> proposal.known())
                .ifPresent(entry -> onRepeatedCertificate(proposal.from(), entry));
        verified.ifPresent(this::onUnsolicitedCertificate);
    }

    private void onProposal(PeerId from, Verified<CheckedProposal> proposal) {
        Vote vote = proposal.value().proposal().vote();
        if (isTooFarAhead(vote)) {
            return;
        }
        keyGuard.onVote(vote);
        recordAuthor(from, vote);
        Block block = proposal.value().proposal().block();
        if (isTooFar(from, block)) {
            return;
        }
        boolean isNew = consensus.onProposal(proposal);
        // network.md, Gossip: a leader can sign any number of proposals, so a block is forwarded only if it has no flaw
        // and consensus has kept it, which it does for one block in a view. Otherwise only the leader's vote is
        // forwarded.
        boolean usable = proposal.value().block().isGood() && consensus.holds(block.id());
        boolean followsItsVote = rebuilder.finish(proposal.value().proposal());
        if (isNew || (usable && followsItsVote)) {
            forward(
                    from,
                    vote,
                    usable
                            ? new Message.ProposalMessage(proposal.value().proposal(), Optional.empty())
                            : new Message.VoteMessage(vote));
        }
        if (consensus.holds(block.id())) {
            requests.onBlock(block.id());
        }
        if (repair.expects(block.id())) {
            // This replica has requested the block, so it uses the block even if the proposal was of no use.
            addBlock(from, Verified.trusted(proposal.value().block()));
        }
    }

    /** A rebuilt proposal comes back to {@link #onProposal}. Otherwise the leader's vote counts at once, and starts the repair. */
    private void onCompactProposal(PeerId from, Message.CompactProposal proposal, Content.NewCompactProposal content) {
        // A later round would displace the blocks that are due.
        boolean isWanted = proposal.round().isAfter(finalized())
                && consensus.isNear(proposal.round())
                && !proposal.round().view().isAfter(round().view().next())
                && !consensus.holds(proposal.block());
        if (!isWanted) {
            resolver.onUnusableNames(from, proposal.block());
        }
        if (!(isWanted && rebuilder.onProposal(from, proposal, content.received()))) {
            onVote(from, content.vote());
        }
    }

    /**
     * Counts a verified vote, and forwards it if it is new. {@link KeyGuard} sees it first, in case it is of this
     * replica's own key.
     */
    private void onVote(PeerId from, Verified<Vote> vote) {
        if (isTooFarAhead(vote.value())) {
            return;
        }
        keyGuard.onVote(vote.value());
        recordAuthor(from, vote.value());
        if (consensus.onVote(vote)) {
            forward(from, vote.value(), new Message.VoteMessage(vote.value()));
        }
    }

    /**
     * Handles a late vote, which is one whose subject has a certificate already. It cannot change a decision, so it has
     * not been verified.
     *
     * <p>If its author's own node sent it, the connection vouches for it. It then counts as a heartbeat, and shows
     * which certificates the author holds. A false claim causes only a request to that peer. The
     * signature is checked only if the vote contradicts a held one, or if {@link #isNeeded} says so.
     */
    private void onLateVote(PeerId from, Vote vote) {
        boolean byAuthor = isAuthor(from, vote);
        if (consensus.onUnverifiedVote(vote, byAuthor, () -> verifier.vote(vote, epochSets()))
                || isNeeded(vote, byAuthor)) {
            useIfValid(from, verifier.vote(vote, epochSets()), verified -> onVote(from, verified));
            return;
        }
        peers.validator(from, set()).filter(vote.validator()::equals).ifPresent(author -> {
            consensus.onHeartbeat(vote);
            repair.onVote(from, vote.subject());
        });
        if (byAuthor) {
            outbox.afterStep(() -> replicaPorts.observer().heard(vote));
        }
    }

    /**
     * Handles a vote whose verification ingress skipped because it expected the quorum to be complete. If there is no
     * certificate yet, the vote is needed after all, and is verified now.
     */
    private void verifyUnlessCertified(PeerId from, Vote vote) {
        if (holds(vote.subject())) {
            onLateVote(from, vote);
        } else {
            useIfValid(from, verifier.vote(vote, epochSets()), verified -> onVote(from, verified));
        }
    }

    private <T> void useIfValid(PeerId from, VerificationResult<T> verdict, Consumer<Verified<T>> effect) {
        if (verdict instanceof VerificationResult.Accepted<T> accepted) {
            effect.accept(accepted.verified());
        } else if (verdict instanceof VerificationResult.Invalid<T> rejected) {
            outbox.penalize(from, rejected.peerFault(), rejected.reason());
        }
    }

    /**
     * Returns whether a late vote must be verified as a heartbeat or for an epoch proof. That is so if it came through
     * another node, which cannot vouch for it, or if it must be forwarded to a peer that is not connected to its
     * author.
     */
    private boolean isNeeded(Vote vote, boolean byAuthor) {
        // consensus.md, Nullify: a slow or distant validator is always late, and must not be taken for a silent one.
        return (consensus.isHeartbeat(vote) || consensus.isWantedForProof(vote))
                && (!byAuthor
                        || !peers.notConnectedTo(
                                        vote.validator(), set(), vote.subject().round())
                                .isEmpty());
    }

    // ---- forwarding, certificates, blocks, transactions and evidence

    private void recordAuthor(PeerId from, Vote vote) {
        if (isAuthor(from, vote)) {
            repair.onVote(from, vote.subject());
            if (vote.subject().kind() == VoteKind.NOTARIZE) {
                requests.cancel(from, vote.subject().block());
            }
        }
    }

    /**
     * Returns whether a peer is the author of a vote. The validator's index is looked up in the set of the vote's own
     * epoch.
     */
    private boolean isAuthor(PeerId peer, Vote vote) {
        return effects.sets()
                .get(vote.subject().round().epoch())
                .flatMap(set -> peers.validator(peer, set))
                .filter(vote.validator()::equals)
                .isPresent();
    }

    private void forward(PeerId from, Vote vote, Message message) {
        boolean own = state().self().equals(Optional.of(vote.validator()));
        // network.md, Gossip: the author sends its vote to its own peers, so only those that are not connected to it
        // need a copy.
        for (PeerId peer :
                peers.notConnectedTo(vote.validator(), set(), vote.subject().round())) {
            // A peer that is no validator and has sent no status gets no blocks. Otherwise anybody could multiply this
            // node's traffic just by connecting.
            boolean silent =
                    peers.status(peer).isEmpty() && peers.validator(peer, set()).isEmpty();
            if (!peer.equals(from) && !(silent && message instanceof Message.ProposalMessage)) {
                Message copy = message;
                if (message instanceof Message.ProposalMessage) {
                    BlockId block = vote.subject().block();
                    requests.cancel(peer, block);
                    // A peer that is being sent the block already joins it with the leader's vote.
                    copy = requests.isOnItsWay(peer, block) ? new Message.VoteMessage(vote) : message;
                }
                if (own) {
                    outbox.send(peer, copy);
                } else {
                    outbox.forward(peer, copy);
                }
            }
        }
    }

    private void onUnsolicitedCertificate(Verified<Certificate> certificate) {
        if (!isTooFarAhead(certificate.value())) {
            onCertificate(certificate);
        } else if (consensus.isNear(certificate.value().round())) {
            state().self().flatMap(certificate.value()::voteOf).ifPresent(keyGuard::onVote);
        }
    }

    /**
     * Returns whether an unsolicited certificate is dropped because this replica is far behind. One finalization is
     * always kept, because the blocks that this replica lacks may have none of their own.
     */
    private boolean isTooFarAhead(Certificate certificate) {
        return (certificate.kind() != VoteKind.FINALIZE || consensus.hasWaitingFinalization())
                && isTooFarAhead(certificate.round());
    }

    /**
     * Returns whether a vote is dropped because this replica is far behind. A vote of its own key is kept in every
     * round in which it may still sign, so that it does not contradict that vote.
     */
    private boolean isTooFarAhead(Vote vote) {
        Round round = vote.subject().round();
        return isTooFarAhead(round)
                && !(consensus.isNear(round) && state().self().equals(Optional.of(vote.validator())));
    }

    private boolean isTooFarAhead(Round round) {
        return consensus.isTooFarAhead(
                round, () -> catchUp.target(head().height(), set()).isPresent());
    }

    private void onCertificate(Verified<Certificate> certificate) {

        state().self().flatMap(certificate.value()::voteOf).ifPresent(keyGuard::onVote);
        consensus.onCertificate(certificate);
        requests.onCertificate();
    }

    /**
     * Handles a certificate whose subject is certified here already, and which was therefore not verified. The peer's
     * copy may have other signers, whose votes may be evidence or improve an epoch proof.
     */
    private void onRepeatedCertificate(PeerId from, Certificate certificate) {

        consensus.contradicting(certificate).forEach(vote -> onLateVote(from, vote));
        // consensus.md, Epoch proofs: valid votes are kept and the loop stops at the first invalid one, so a message
        // wastes at most one signature check.
        for (Vote vote : consensus.missingFromProof(certificate)) {
            VerificationResult<Vote> verdict = verifier.vote(vote, epochSets());
            useIfValid(from, verdict, verified -> onVote(from, verified));
            if (!(verdict instanceof VerificationResult.Accepted<Vote>)) {
                return;
            }
        }
    }

    /**
     * Handles a requested block, which comes with its finalization if the peer has one, and runs {@code use} if
     * consensus lacks it.
     */
    private void onBlockResponse(
            PeerId from, Message.BlockResponse response, Optional<Verified<Certificate>> finalization, Runnable use) {
        Block body = response.block();
        // A block that was requested by id need not be final. A peer claims finality only for a block that it sends for
        // a height.
        boolean byHeight = !response.byId() && catchUp.expects(from, body);
        // network.md, Catch-up: a block with its own finalization needs no trust in its sender, and is used however
        // late it is. The delay may be this node's own, and would then repeat with every peer.
        Optional<VoteSubject> proof = response.finalization()
                .map(Certificate::subject)
                .filter(subject -> subject.kind() == VoteKind.FINALIZE
                        && subject.block().equals(body.id())
                        && catchUp.lacks(body.height(), head().height()));
        if (!(byHeight || proof.isPresent() || repair.expects(body.id())) || isTooFar(from, body)) {
            return;
        }
        // The next block may be final only through a distant descendant. That finalization is kept however far ahead it
        // is, because nothing else proves the block.
        boolean next = byHeight && body.height().equals(head().height().next());
        finalization
                .filter(certificate -> (next && certificate.value().kind() == VoteKind.FINALIZE)
                        || certificate.value().subject().block().equals(body.id())
                        || !isTooFarAhead(certificate.value()))
                .ifPresent(this::onCertificate);
        boolean named = repair.expects(body.id()) || (proof.isPresent() && holds(proof.get()));
        if (named) {
            use.run();
        } else if (byHeight) {
            catchUp.keep(body, head());
        }
        if (byHeight) {
            catchUp.onDelivered(body, head().height(), named);
        }
    }

    private boolean isTooFar(PeerId from, Block block) {
        return block.height().number() - head().height().number() > MAX_UNTRUSTED_BLOCKS_AHEAD
                && !replicaPorts.limits().connection(from).isReserved()
                && !consensus.holdsAllUpTo(block.header().parent());
    }

    private void addBlock(PeerId from, Verified<CheckedBlock> verified) {
        Block block = verified.value().block();
        consensus.onBlock(verified);
        // If the block tree had no room for the block, the block is still missing, and is requested again.
        if (consensus.holds(block.id()) || !block.height().isAfter(head().height())) {
            resolver.obtained(from, block.id(), block.header().parent());
            requests.onBlock(block.id());
        }
    }

    /**
     * Adds a peer's transactions to the pool. The message names a round if it is a pass, which tells this replica as
     * that round's leader that transactions are pending.
     */
    private void onTransactions(PeerId from, Optional<Round> round, List<Verified<Transaction>> transactions) {
        for (Verified<Transaction> transaction : transactions) {
            pool.add(transaction, Optional.of(from), state(), now);
        }
        rebuilder.onTransactions(transactions.stream().map(Verified::value).toList());
        notifyPending();
        // consensus.md, Idle: the sender has started its timers, so its pass counts even if every transaction was known
        // or the pool is full.
        Optional<ValidatorIndex> validator = peers.validator(from, set());
        if (round.isPresent() && validator.isPresent()) {
            consensus.onPass(validator.get(), round.get());
        }
    }

    /**
     * Adds the transactions of clients to the pool, and tells the observer which were accepted. All are added before
     * any is proposed, so that they can share a block.
     */
    private void addFromClients(List<Verified<Transaction>> transactions) {
        for (Verified<Transaction> transaction : transactions) {
            Optional<Rejection> rejection =
                    effects.rules().unsupported().or(() -> pool.add(transaction, Optional.empty(), state(), now));
            outbox.afterStep(
                    () -> replicaPorts.observer().submitted(transaction.value().id(), rejection));
        }
        notifyPending();
    }

    private void notifyPending() {
        if (consensus.reactsToPending() && pool.hasNew()) {
            consensus.onTransactions(pool.isNewPending(consensus.inFlight(), time()));
        }
    }

    private void onStatus(PeerId from, Status status) {
        Optional<Signers> before = peers.connectionsOf(from, epochSets());
        repair.onStatus(from, status);
        Optional<Signers> after = peers.connectionsOf(from, epochSets());
        if (before.isPresent() && after.isPresent() && !before.equals(after)) {
            consensus.onDisconnected(before.get().without(after.get()), peers.validator(from, set()));
        }
        peers.validator(from, set())
                .ifPresent(index -> halt.onStatus(set().get(index).key(), status));
        requests.onStatus(from, status);
    }

    /**
     * Pools verified evidence. The votes and certificates in it are valid, so they are also handled like any others.
     */
    private void onEvidence(PeerId from, Verified<Evidence> evidence) {
        evidenceGossip.add(evidence.value(), Optional.of(from), state());
        if (evidence.value() instanceof Evidence.ConflictingVotes votes) {
            onVote(from, Verified.trusted(votes.first()));
            onVote(from, Verified.trusted(votes.second()));
        } else if (evidence.value() instanceof Evidence.ConflictingCertificates certificates) {
            onCertificate(Verified.trusted(certificates.first()));
            onCertificate(Verified.trusted(certificates.second()));
        }
    }

    /**
     * Handles evidence that ingress did not verify, because its offence was known. It counts against the sender's
     * share. If the offence has been forgotten since, the evidence is verified now.
     */
    private void onRepeatedEvidence(PeerId from, Evidence evidence) {

        if (evidenceGossip.knows(evidence)) {
            evidenceGossip.onRepeated(from, evidence);
            return;
        }
        useIfValid(from, verifier.evidence(evidence, epochSets()), verified -> onEvidence(from, verified));
    }

    // ---- timers

    /** Passes each timer that has fired to the part that armed it. */
    private final class TimerRouter implements Timer.Visitor {
        @Override
        public void onRound(Timer.OfRound timer) {
            consensus.onTimer(timer);
        }

        @Override
        public void onRepair() {
            repair.onTimer();
        }

        @Override
        public void onContinue() {
            consensus.onContinue();
        }

        @Override
        public void onTick() {
            tick();
        }
    }

    private void sendPeriodicStatus() {
        Status status = repair.status(consensus.minorityVotes());
        Message message = new Message.StatusMessage(status);
        // The others wait for this replica to report its halt height, and it will not run much longer.
        List<PeerId> receivers = halt.isAt(head().height()) ? peers.all() : statusSchedule.receivers(status, set());
        receivers.forEach(peer -> outbox.send(peer, message));
    }

    private void tick() {
        replicaPorts.timers().arm(new Timer.Tick(), TICK);

        consensus.onTick();
        ConsensusState state = state();
        boolean periodEnded = statusSchedule.onTick(delta());
        if (periodEnded) {
            sendPeriodicStatus();
        }
        if (effects.rules().isSupported()) {
            catchUp.onTick(head().height(), set(), state.parameters().limits(), rebuilder.isBusy());
        }
        lagDetector.onTick(
                head().height(),
                state.finalized(),
                new Round(state.round().epoch(), consensus.highestFinalization()),
                delta());
        pool.expire(time());
        pool.dropRefused(time());
        pool.onTick(state, time());
        forwarder.dropSettled();
        rebuilder.retain(state.finalized(), consensus::holds);
        if (effects.rules().isSupported() && evidenceGossip.onTick(state, now)) {
            notifyPending();
        }
        keyGuard.onTick(now, syncTarget().isPresent());
        if (periodEnded && halt.onStatusSent(state)) {
            Height height = head().height();
            outbox.afterSync(() -> replicaPorts.observer().halted(height));
        }
    }

    // ---- queries

    private ConsensusState state() {
        return consensus.state();
    }

    private ValidatorSet set() {
        return state().epoch().set();
    }

    /** Returns the height that this replica is catching up to. A replica that lacks an upgrade does not catch up. */
    private Optional<Height> syncTarget() {
        return effects.rules().isSupported() ? catchUp.target(head().height(), set()) : Optional.empty();
    }

    private Block head() {
        return state().head();
    }

    /**
     * Returns the validator sets with which incoming messages are verified. The object is immutable, and is replaced
     * when an epoch begins.
     */
    @Override
    public EpochSets epochSets() {
        return effects.sets();
    }

    @Override
    public boolean holds(VoteSubject subject) {
        return state().holds(subject);
    }

    @Override
    public boolean knows(Evidence evidence) {
        return evidenceGossip.knows(evidence);
    }

    @Override
    public Round finalized() {
        return state().finalized();
    }

    @Override
    public Round round() {
        return state().round();
    }

    @Override
    public Optional<ValidatorIndex> leader(Round round) {
        return state().leader(round);
    }

    @Override
    public BlockTime time() {
        return BlockTime.max(now, head().header().time());
    }

    /** Returns the height of the last final block. */
    @Override
    public Height height() {
        return head().height();
    }

    /** The oldest transactions of the mempool, in the order of their arrival. */
    public List<Transaction> pending(int limit) {
        return pool.oldest(limit);
    }

    /** Returns the entries that the journal must keep. This may be called only between two steps. */
    public List<Entry> live() {
        return effects.live(state());
    }

    /** Returns whether a block is held: the finalized head, or one above it. */
    public boolean holds(BlockId block) {
        return consensus.holds(block);
    }

    /** Returns the held votes of a validator above finality, which answer its history request. */
    public List<Vote> votesOf(ValidatorIndex validator) {
        return state().votesOf(validator, Round.GENESIS, Integer.MAX_VALUE);
    }

    /** Returns the pending transactions, in the order in which blocks take them. */
    List<Transaction> pending() {
        List<Transaction> transactions = new ArrayList<>();
        pool.pending().forEach(transactions::add);
        return transactions;
    }

    /** Returns an immutable copy of the current state, which other threads may read. */
    public ReplicaSnapshot snapshot() {
        ConsensusState state = state();
        return new ReplicaSnapshot(
                state.self(),
                state.round(),
                state.leader(),
                state.phase(),
                state.epoch(),
                state.head().header(),
                state.head().id(),
                state.finalized(),
                new ArrayList<>(state.holdings(ReplicaSnapshot.MAX_VIEWS)),
                pool.count(),
                pool.bytes(),
                pool.backlog(),
                pool.isolation().isolated(),
                evidenceGossip.pooled(),
                state.waitingFor(),
                keyGuard.state(),
                consensus.viewTimer(),
                consensus.roundTrip(),
                syncTarget().map(Height::number),
                syncTarget()
                        .flatMap(any -> catchUp.credibleTarget(state.head().height(), set()))
                        .map(Height::number),
                lag(),
                missingBlocks(),
                effects.rules(),
                halt.height());
    }

    /** Returns whether this replica has not caught up since its start, and is certain to lack final blocks. */
    private boolean isStillCatchingUp() {
        return lag() == Lag.STARTING
                && (consensus.hasWaitingFinalization()
                        || catchUp.credibleTarget(head().height(), set()).isPresent());
    }

    /** A replica that has stopped at an upgrade or at its halt height is not catching up. */
    private Lag lag() {
        return effects.rules().isSupported() && !halt.isAt(head().height())
                ? lagDetector.lag(state().finalized())
                : Lag.NONE;
    }

    private List<MissingBlock> missingBlocks() {
        List<MissingBlock> missing = new ArrayList<>();
        catchUp.missingBlock().ifPresent(missing::add);
        missing.addAll(repair.missingBlocks());
        return missing;
    }
}
