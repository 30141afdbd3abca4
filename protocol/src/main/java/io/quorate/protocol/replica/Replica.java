package io.quorate.protocol.replica;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.consensus.Consensus;
import io.quorate.protocol.consensus.ConsensusConfig;
import io.quorate.protocol.consensus.ConsensusPorts;
import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.fetch.Fetcher;
import io.quorate.protocol.fetch.MissingBlock;
import io.quorate.protocol.gossip.BlockGossip;
import io.quorate.protocol.gossip.CatchUp;
import io.quorate.protocol.gossip.Forwarder;
import io.quorate.protocol.gossip.GossipContext;
import io.quorate.protocol.gossip.Peers;
import io.quorate.protocol.gossip.RecentProposals;
import io.quorate.protocol.gossip.Repair;
import io.quorate.protocol.gossip.RequestServer;
import io.quorate.protocol.gossip.StatusSchedule;
import io.quorate.protocol.gossip.VoteGossip;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Input.Content;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.mempool.Backlog;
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

    private final ReplicaPorts replicaPorts;
    private final Verifier verifier;

    private final CheckedJournal journal;
    private final Outbox outbox;
    private final Peers peers = new Peers();
    private final Repair repair;

    private final StatusSchedule statusSchedule = new StatusSchedule(peers);
    private final Forwarder forwarder;
    private final VoteGossip votes;
    private final BlockGossip blocks;
    private final Fetcher fetcher;

    private final CatchUp catchUp;
    private final Halt halt;
    private final LagDetector lagDetector;
    private final TransactionPool pool;
    private final Reminders reminders;
    private final EvidenceGossip evidenceGossip;
    private final JournalKeeper keeper;
    private final ConsensusEffects effects;
    private final Consensus consensus;
    private final EpochSigner signer;
    private final KeyGuard keyGuard;
    private final ViewTrigger viewTrigger;
    private final RequestServer requests;
    private final List<PeerId> newPeers = new ArrayList<>();

    private BlockTime now = BlockTime.EPOCH;

    /** Whether clients have submitted transactions in this step. */
    private boolean hasSubmitted;

    /**
     * Creates a replica. If the store is empty, the genesis block is written first.
     *
     * @param verifier verifies the few messages that seemed to repeat what the replica knows, but do not
     */
    public Replica(ReplicaConfig config, ReplicaPorts replicaPorts, Verifier verifier) {
        this.replicaPorts = replicaPorts;
        this.verifier = verifier;

        this.journal =
                new CheckedJournal(replicaPorts.journal(), replicaPorts.limits().tree()::nanos);
        this.outbox = new Outbox(replicaPorts.network(), journal);
        if (replicaPorts.store().head().isEmpty()) {
            if (config.genesis().restart().isPresent()) {
                throw new IllegalStateException("the store lacks the state that the restarted chain begins with");
            }
            replicaPorts.store().commit(GenesisBlock.of(config.genesis(), replicaPorts.application()));
            replicaPorts.store().sync();
        }
        this.halt = new Halt(config.haltHeight());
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
        GossipAllowance allowance =
                new GossipAllowance(replicaPorts.limits().tree().offenders());
        this.forwarder = new Forwarder(mempool, outbox, allowance::isWithheld);
        TransactionRouter router = new TransactionRouter(mempool, forwarder, peers, replicaPorts.limits());
        this.pool = new TransactionPool(mempool, replicaPorts, router, allowance);
        this.reminders = new Reminders(peers, replicaPorts.limits(), outbox);
        PendingWork pending = new PendingWork(pool, mempool, router, reminders, signer, peers, this::state);
        ReplicaServices services = new ReplicaServices(config.genesis(), replicaPorts, journal, outbox, peers);
        this.evidenceGossip = new EvidenceGossip(services, pool);
        RecentProposals proposals = new RecentProposals();
        this.keeper = new JournalKeeper(services, signer, evidenceGossip);
        this.effects = new ConsensusEffects(
                services, keeper, signer, proposals, pool, evidenceGossip, this::state, this::onCertificate);
        this.consensus = new Consensus(
                new ConsensusConfig(
                        config.genesis().chain(), config.haltHeight(), config.blockMemory(), config.opening()),
                new ConsensusPorts(
                        effects,
                        effects,
                        pending,
                        replicaPorts.observer(),
                        replicaPorts.application(),
                        config.filter(),
                        replicaPorts.limits().tree()::nanos),
                replicaPorts.store().state(),
                signer::chooseKey,
                head.epoch(),
                head.block(),
                finalization);
        this.keyGuard = new KeyGuard(
                config, replicaPorts, signer, outbox, peers, keeper, effects, consensus, this::isStillCatchingUp);
        this.viewTrigger = new ViewTrigger(config.genesis().chain(), replicaPorts.account(), pool);
        this.lagDetector = new LagDetector(peers, head.block().height(), StartupGuard.isQuorumAlone(consensus.state()));
        this.requests = new RequestServer(
                replicaPorts.limits(), outbox, replicaPorts.store(), consensus, proposals, config.filter());
        this.fetcher = new Fetcher(
                consensus,
                peers,
                replicaPorts.limits(),
                outbox,
                replicaPorts.blockVerifier(),
                mempool::named,
                config.filter());
        this.repair = new Repair(
                peers,
                replicaPorts.limits(),
                fetcher,
                requests,
                consensus,
                outbox,
                replicaPorts.timers(),
                config.filter());
        GossipContext gossip =
                new GossipContext(consensus, effects::sets, peers, outbox, repair, fetcher, requests, catchUp);
        this.votes = new VoteGossip(gossip, verifier, replicaPorts.observer(), keyGuard::onVote);
        this.blocks = new BlockGossip(gossip, votes, replicaPorts.blockVerifier(), replicaPorts.limits());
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
        journal.recover(
                new JournalRestorer(consensus, keeper, evidenceGossip, keyGuard, replicaPorts.store())::restore);
        effects.restored();
        boolean hasSigningHistory = !keeper.hasSignedNothing();
        // Every round up to the last finalization is decided, so nothing is signed there again, even if the journal is
        // older than the store.
        keeper.raiseFloor(state().finalized());
        keyGuard.start(time, hasSigningHistory);
        consensus.start();
        keyGuard.trySigning(time);
        replicaPorts.timers().arm(new Timer.Tick(), TICK);
        end();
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
        hasSubmitted = false;
        inputs.drainTo(this::route);
        // consensus.md, When a leader proposes: a validator that is a quorum alone would otherwise make a block of each
        // call, however many wait behind it.
        if (hasSubmitted) {
            notifyPending();
        }
        end();
    }

    /** Passes an input to the part that handles it. */
    private void route(Input input) {
        switch (input) {
            case Input.Received received -> {
                if (effects.rules().isSupported() || isHandledWithoutUpgrade(received.message())) {
                    route(received);
                }
            }
            case Input.InvalidMessage invalid -> {
                // A node that lacks an upgrade cannot tell what is valid, so it blames nobody.
                if (effects.rules().isSupported()) {
                    outbox.penalize(invalid.from(), invalid.peerFault(), invalid.reason());
                }
            }
            case Input.Fired fired -> route(fired.timer());
            case Input.Signed signed -> {
                signer.onSigned(signed.request(), signed.signature());
                consensus.progress();
            }
            case Input.SignerOpened opened -> keyGuard.onSignerOpened(opened.keys());
            case Input.Submitted submitted -> {
                addFromClients(submitted.transactions());
                hasSubmitted = true;
            }
            case Input.Connected connected -> addPeer(connected.peer(), connected.validator());
            case Input.Disconnected disconnected -> removePeer(disconnected.peer());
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
    private void route(Input.Received received) {
        PeerId from = received.from();
        switch (received.content()) {
            case Content.NewVote content -> votes.onVote(from, content.vote());
            case Content.SurplusVote content -> votes.onSurplusVote(from, content.vote());
            case Content.LateVote content -> votes.onLateVote(from, content.vote());
            case Content.NewProposal content -> {
                votes.onEntry(received, content.entry());
                blocks.onProposal(from, content.proposal());
            }
            case Content.ProposalVote content -> {
                votes.onEntry(received, content.entry());
                blocks.onProposalVote(from, received.message(), content.vote());
            }
            case Content.VoteWithBadBody content -> {
                outbox.penalize(from, content.peerFault(), content.reason());
                votes.onEntry(received, content.vote().entry());
                votes.onVote(from, content.vote().vote());
            }
            case Content.NewCompactProposal content -> {
                votes.onEntry(received, content.entry());
                blocks.onCompactProposal(from, (Message.CompactProposal) received.message(), content);
            }
            case Content.RequestedTransactions content -> fetcher.onAnswer(content.answer());
            case Content.NewCertificate content -> votes.onUnsolicitedCertificate(content.certificate());
            case Content.KnownCertificate content -> votes.onRepeatedCertificate(from, content.certificate());
            case Content.NewTransactions content -> {
                onTransactions(from, content.transactions());
                ((Message.TransactionsMessage) received.message()).round().ifPresent(round -> onReminder(from, round));
            }
            case Content.NewBlock content -> blocks.onBlock(from, (Message.BlockResponse) received.message(), content);
            case Content.UnprovenBlock content ->
                blocks.onUnprovenBlock(from, (Message.BlockResponse) received.message(), content);
            case Content.NewEvidence content -> onEvidence(from, content.evidence());
            case Content.KnownEvidence content ->
                requests.withinShare(from, () -> onRepeatedEvidence(from, content.evidence()));
            case Content.PeerStatus content -> onStatus(from, content.status());
            case Content.VotesRequested content -> requests.onRequest(from, new Message.VoteRequest(content.round()));
            case Content.BlockRequested content -> {
                requests.onRequest(from, content.request());
                if (content.request().isPartial()) {
                    peers.validator(from, set())
                            .ifPresent(validator -> consensus.onAsked(
                                    validator, content.request().block()));
                }
            }
            case Content.HistoryRequested content -> keyGuard.onRequest(from, content.request());
            case Content.HistoryAnswered content -> keyGuard.onResponse(from, content.response(), now);
            case Content.Snapshot _ -> {
                // Snapshots are served and fetched by the state machines of the package sync.
            }
            case Content.Ignored _ -> {}
        }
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
        fetcher.endStep();
        catchUp.verifyWanted(fetcher::expected, replicaPorts.blockVerifier());
        sendStatusToNewPeers();
        requests.endStep();
        repair.endStep(delta());
        lagDetector.endStep(head().height(), state().finalized());
        // network.md, Scheduling: the outbox is released twice, so that the votes of this step do not wait while
        // transactions are prepared for forwarding. A compact proposal must follow the transactions that it names.
        if (!outbox.holdsLongProposal()) {
            release();
        }
        pool.flush(state());
        forwarder.flush();
        release();
    }

    private void onCertificate(Certificate certificate) {
        keyGuard.onCertificate(certificate);
    }

    private void release() {
        if (outbox.needsSync()) {
            keeper.sync(state());
        }
        outbox.release();
    }

    /**
     * Sends the status to the peers that connected in this step. It is built once, at the end of the step, so that it
     * lists all of them as connected.
     */
    private void sendStatusToNewPeers() {
        if (!newPeers.isEmpty()) {
            Message status = new Message.StatusMessage(
                    repair.status(consensus.lateVotes().minorityVotes()));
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
        lagDetector.disconnected(peer);
        Signers lost = before.without(peers.connected(set(), state().self()));
        if (lost.count() > 0) {
            repair.onValidatorDisconnected();
        }
        consensus.onDisconnected(lost, state().self());
    }

    private Duration delta() {
        return effects.rules().parameters().delta();
    }

    // ---- transactions, statuses and evidence

    /** Adds a peer's transactions to the pool. */
    private void onTransactions(PeerId from, List<Verified<Transaction>> transactions) {
        for (Verified<Transaction> transaction : transactions) {
            pool.add(transaction, Optional.of(from), state(), now);
        }
        fetcher.onTransactions(transactions.stream().map(Verified::value).toList());
        notifyPending();
    }

    private void onReminder(PeerId from, Round round) {
        if (reminders.onReceived(from, round, state())) {
            consensus.onReminded();
        }
    }

    /** Adds the transactions of clients to the pool, and tells the observer which were accepted. */
    private void addFromClients(List<Verified<Transaction>> transactions) {
        for (Verified<Transaction> transaction : transactions) {
            Optional<Rejection> rejection =
                    effects.rules().unsupported().or(() -> pool.add(transaction, Optional.empty(), state(), now));
            outbox.afterStep(
                    () -> replicaPorts.observer().submitted(transaction.value().id(), rejection));
        }
    }

    private void notifyPending() {
        if (pool.hasNew()) {
            consensus.onTransactions(() -> pool.isNewPending(state().inFlight(), time()));
        }
    }

    private void onStatus(PeerId from, Status status) {
        Optional<Signers> before = peers.connectionsOf(from, epochSets());
        repair.onStatus(from, status);
        lagDetector.onStatus(from, status);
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
        if (evidence.value() instanceof Evidence.ConflictingVotes conflicting) {
            votes.onVote(from, Verified.trusted(conflicting.first()));
            votes.onVote(from, Verified.trusted(conflicting.second()));
        } else if (evidence.value() instanceof Evidence.ConflictingCertificates certificates) {
            votes.onCertificate(Verified.trusted(certificates.first()));
            votes.onCertificate(Verified.trusted(certificates.second()));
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
        votes.useIfValid(from, verifier.evidence(evidence, epochSets()), verified -> onEvidence(from, verified));
    }

    // ---- timers

    /** Passes a timer that has fired to the part that armed it. */
    private void route(Timer timer) {
        switch (timer) {
            case Timer.OfRound ofRound -> consensus.onTimer(ofRound);
            case Timer.Repair _ -> repair.onTimer();
            case Timer.Continue _ -> consensus.progress();
            case Timer.Tick _ -> tick();
        }
    }

    private void sendPeriodicStatus() {
        Status status = repair.status(consensus.lateVotes().minorityVotes());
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
            catchUp.onTick(head().height(), set(), state.parameters().limits(), fetcher.isRebuilding());
        }
        lagDetector.onTick(
                head().height(),
                state.finalized(),
                new Round(state.round().epoch(), state.highestFinalization()),
                delta());
        pool.expire(time());
        pool.dropRefused(time());
        pool.onTick(state, time());
        forwarder.dropSettled();
        if (effects.rules().isSupported() && evidenceGossip.onTick(state, now)) {
            notifyPending();
        }
        keyGuard.onTick(now, syncTarget().isPresent());
        if (keyGuard.awaitsViews() && effects.rules().isSupported()) {
            viewTrigger.trigger(state(), time());
            notifyPending();
        }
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

    /** Returns what would go into blocks before a new transaction. */
    public Backlog backlog() {
        return pool.backlog();
    }

    /** Returns the entries that the journal must keep. This may be called only between two steps. */
    public List<Entry> live() {
        return keeper.live(state());
    }

    /** Returns whether a block is held: the finalized head, or one above it. */
    public boolean holds(BlockId block) {
        return state().holds(block);
    }

    /** Returns the held votes of a validator above finality, which answer its history request. */
    public List<Vote> votesOf(ValidatorIndex validator) {
        return state().votesOf(validator, Round.GENESIS, Integer.MAX_VALUE);
    }

    /** Returns the pending transactions, in the order in which blocks take them. */
    List<Transaction> pending() {
        List<Transaction> transactions = new ArrayList<>();
        pool.offerPending(transactions::add);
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
                consensus.starvedFor(),
                pool.isolation().isolated(),
                evidenceGossip.pooled(),
                state.waitingFor(),
                keyGuard.state(),
                state.viewTimer(),
                consensus.roundTrip(),
                syncTarget().map(Height::number),
                syncTarget()
                        .flatMap(any -> catchUp.credibleTarget(state.head().height(), set()))
                        .map(Height::number),
                lag(),
                lagDetector.validatorsBehind(set()),
                missingBlocks(),
                effects.rules(),
                halt.height());
    }

    /**
     * Returns for how long a step should go on while inputs wait (network.md, Scheduling). Any step may end with a sync, so with short
     * steps a slow disk would limit how much the replica takes in a second. One that lacks final blocks has no vote for a block to hurry.
     */
    public long longStepNanos() {
        boolean isCatchingUp = effects.rules().isSupported()
                && !halt.isAt(head().height())
                && (state().hasWaitingFinalization() || syncTarget().isPresent());
        return Math.max(journal.lastSyncNanos(), isCatchingUp ? TICK.toNanos() : 0);
    }

    /** Returns whether this replica has not caught up since its start, and is certain to lack final blocks. */
    private boolean isStillCatchingUp() {
        return lag() == Lag.STARTING
                && (state().hasWaitingFinalization()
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
        missing.addAll(fetcher.missingBlocks());
        return missing;
    }
}
