package io.quorate.protocol.replica;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.consensus.Effects;
import io.quorate.protocol.consensus.Queries;
import io.quorate.protocol.gossip.Peers;
import io.quorate.protocol.gossip.RecentProposals;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.safety.SafetyRules;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.CoreInvariant;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Performs the actions of consensus through the ports, and answers its queries. It appends to the journal at once, but puts messages into the
 * {@link Outbox}, where they wait until the step has synced the journal.
 */
final class ConsensusEffects implements Effects, Queries {
    /**
     * Certificates are normally written to the block store together with the next final block. If this many wait, they
     * are written without one.
     */
    private static final int MAX_UNARCHIVED = 4_096;

    /**
     * If the journal holds more blocks than this, compaction moves the empty ones to the block store. Empty blocks do
     * not count towards the block memory, so nothing else limits their number.
     */
    private static final int MAX_JOURNALED_BLOCKS = 1_024;

    /** After this many bytes of blocks, a full journal is compacted even if the floor has not risen. */
    private static final long COMPACTION_THRESHOLD_BYTES = 128L << 20;

    /**
     * A proposal carries its entry certificate only if the signatures are no longer than this. Most peers have formed
     * that certificate themselves, and the others request it. See consensus.md, Propose.
     */
    private static final int MAX_ENTRY_BYTES = 48 * 1024;

    private final ReplicaPorts replicaPorts;
    private final Genesis genesis;
    private final Observer observer;
    private final SigningJournal journal;
    /**
     * The safety rules are kept even without a key, so that a validator that runs without its key for a while does not
     * forget its votes.
     */
    private final SafetyRules safetyRules = new SafetyRules();

    private final List<Certificate> unarchived = new ArrayList<>();
    private final EpochSigner signer;
    private final VoteSigner voteSigner;
    private final Outbox outbox;
    private final Peers peers;

    private final RecentProposals proposals;
    private final TransactionPool pool;
    private final EvidenceGossip evidenceGossip;
    private EpochRules rules;
    private EpochSets sets;

    private Optional<Round> compactedAt = Optional.empty();
    private Optional<Epoch> silencedIn = Optional.empty();
    /** The size of the blocks written since the journal was last compacted. */
    private long storedBytes;

    private boolean restoring = true;

    private final Supplier<ConsensusState> state;

    ConsensusEffects(
            ReplicaServices services,
            EpochSigner signer,
            RecentProposals proposals,
            TransactionPool pool,
            EvidenceGossip evidenceGossip,
            Supplier<ConsensusState> state) {
        this.replicaPorts = services.ports();
        this.observer = replicaPorts.observer();
        this.journal = services.journal();
        this.genesis = services.genesis();
        this.rules = EpochRules.after(replicaPorts.store().state(), replicaPorts.application(), genesis);
        this.signer = signer;
        this.voteSigner = new VoteSigner(signer, journal, safetyRules);
        this.outbox = services.outbox();
        this.peers = services.peers();

        this.proposals = proposals;
        this.pool = pool;
        this.evidenceGossip = evidenceGossip;
        this.sets = StoredEpochs.read(replicaPorts.store(), replicaPorts.application(), genesis);

        this.state = state;
    }

    // ---- start and end

    /**
     * Restores a certificate from the journal. The block store may lack it, so it is written with the next final block.
     */
    void restore(Certificate certificate) {
        keep(certificate);
    }

    void restore(Vote vote) {
        safetyRules.record(vote);
    }

    void raiseFloor(Round round) {
        safetyRules.raiseFloor(round);
    }

    /**
     * Journals a verified vote of this replica's key that this process did not cast, so that it never contradicts that
     * vote. Returns false if the vote is known or no longer matters.
     */
    boolean adopt(Vote vote) {
        // consensus.md, Before the first vote of a process: from now on the vote counts as if the journal had never
        // lost it.
        boolean isNew = safetyRules.adopt(vote);
        if (isNew) {
            signer.cancel(vote.subject()::contradicts);
            journal.append(new Entry.Signed(vote));
            outbox.requireSync();
        }
        return isNew;
    }

    /** Returns whether there is no record that anything was ever signed. */
    boolean hasSignedNothing() {
        return safetyRules.isEmpty();
    }

    void resume(Round round) {
        safetyRules.forget(round);
    }

    /** Journals that another node signs with this replica's key, so that a restart does not end the silence. */
    void recordSilence(Epoch epoch) {
        silencedIn = Optional.of(epoch);
        journal.append(new Entry.Silenced(epoch));
        outbox.requireSync();
    }

    void restoreSilence(Epoch epoch) {
        silencedIn = Optional.of(epoch);
    }

    /** Makes the step durable with one sync. If the journal is full, it is compacted to its live entries. */
    void sync(ConsensusState now) {
        journal.sync();
        // Compaction rewrites the whole journal, so it must gain something. Until the floor rises, it removes only
        // evicted blocks, and no votes or certificates.
        if (journal.isFull()
                && (storedBytes > COMPACTION_THRESHOLD_BYTES || !compactedAt.equals(Optional.of(now.closed())))) {
            compactedAt = Optional.of(now.closed());
            compactJournal(now);
        }
    }

    private void compactJournal(ConsensusState now) {
        // consensus.md, Persist before send: a certificate or block may leave the journal only if it is below a durable
        // finalization, or is itself durable in the block store. The store is therefore synced before the journal is
        // replaced.
        List<Block> blocks = now.journaled();
        Map<Boolean, List<Block>> leaves = blocks.stream()
                .collect(Collectors.partitioningBy(block -> blocks.size() > MAX_JOURNALED_BLOCKS
                        && block.transactions().isEmpty()));
        List<Block> leaving = leaves.getOrDefault(true, List.of());
        if (now.closed().isAfter(now.finalized()) || !leaving.isEmpty()) {
            archive(leaving);
        }
        replicaPorts.store().sync();
        raiseFloor(now.closed());
        journal.replace(live(now, leaves.getOrDefault(false, List.of())));
        storedBytes = 0;
    }

    /** Returns the journal entries that a replica needs to continue from here. */
    List<Entry> live(ConsensusState now) {
        return live(now, now.journaled());
    }

    private List<Entry> live(ConsensusState now, List<Block> blocks) {
        List<Entry> live = new ArrayList<>();
        // The floor may be above finality, because importing a signing history raises it to that history's floor.
        live.add(new Entry.Floor(safetyRules.floor()));
        silencedIn
                .filter(epoch -> !now.round().epoch().isAfter(epoch))
                .ifPresent(epoch -> live.add(new Entry.Silenced(epoch)));
        safetyRules.resumed().forEach(round -> live.add(new Entry.Resumed(round)));
        safetyRules.votes().forEach(vote -> live.add(new Entry.Signed(vote)));
        blocks.forEach(block -> live.add(new Entry.Stored(block)));
        now.recentCertificates().forEach(certificate -> live.add(new Entry.Held(certificate)));
        evidenceGossip.pooled().forEach(evidence -> live.add(new Entry.PooledEvidence(evidence)));
        return live;
    }

    EpochSets sets() {
        return sets;
    }

    // ---- effects

    @Override
    public EpochRules rules() {
        return rules;
    }

    @Override
    public boolean cast(VoteSubject subject, Consumer<Vote> signed) {
        return sign(subject, Optional.empty(), vote -> {
            outbox.broadcast(new Message.VoteMessage(vote));

            outbox.afterSync(() -> observer.cast(vote));
            signed.accept(vote);
        });
    }

    @Override
    public boolean propose(Block block, VoteSubject subject, Optional<Certificate> entry, Consumer<Vote> signed) {
        return sign(subject, Optional.of(block.header()), vote -> {
            resend(new BlockProposal(block, vote), entry);

            proposals.add(new BlockProposal(block, vote));
            outbox.afterSync(() -> observer.proposed(subject.round(), vote.validator(), block));
            outbox.afterSync(() -> observer.cast(vote));
            signed.accept(vote);
        });
    }

    private boolean sign(VoteSubject subject, Optional<BlockHeader> proposed, Consumer<Vote> use) {
        Optional<ValidatorIndex> self = state.get().self();
        Optional<PublicKey> key = signer.key();
        if (key.isEmpty() || self.isEmpty()) {
            return false;
        }
        Optional<Rejection> rejection =
                voteSigner.sign(new SigningRequest.OfVote(key.get(), subject, proposed), self.get(), vote -> {
                    CoreInvariant.OWN_VOTE_IS_RECORDED.require(
                            safetyRules.find(subject).isPresent()
                                    || !subject.round().isAfter(safetyRules.floor()),
                            subject);
                    use.accept(vote);
                });
        rejection.ifPresent(reason -> observer.refused(subject, reason));
        return rejection.isEmpty();
    }

    /**
     * Returns whether a vote that waits for a remote signer should be given up, because its round is closed or the vote
     * has become unsafe.
     */
    boolean isExpired(VoteSubject subject) {
        return !subject.round().isAfter(state.get().closed())
                || safetyRules.check(subject).isPresent();
    }

    @Override
    public List<Vote> signedIn(Epoch epoch) {
        return safetyRules.votes().stream()
                .filter(vote -> vote.subject().round().epoch().equals(epoch))
                .toList();
    }

    @Override
    public void resend(Vote vote) {
        outbox.broadcast(new Message.VoteMessage(vote));
    }

    @Override
    public void resend(BlockProposal proposal, Optional<Certificate> entry) {
        Optional<Certificate> sameEpoch = entry.filter(certificate ->
                certificate.round().epoch().equals(proposal.round().epoch()));
        outbox.broadcast(new Message.ProposalMessage(
                proposal, sameEpoch.filter(certificate -> certificate.signatureBytes() <= MAX_ENTRY_BYTES)));
    }

    @Override
    public void resend(Certificate certificate) {
        outbox.broadcast(new Message.CertificateMessage(certificate));
    }

    @Override
    public void storeCertificate(Certificate certificate) {
        journal.append(new Entry.Held(certificate));
        // consensus.md, Persist before send: this replica's next vote may depend on a notarization or nullification, so
        // these need a sync. A finalization can wait for the next one, because a quorum's finalize votes are on disk
        // and losing it changes no decision.
        if (certificate.kind() != VoteKind.FINALIZE) {
            outbox.requireSync();
        }
        keep(certificate);
        observer.certified(certificate);
    }

    private void keep(Certificate certificate) {
        if (unarchived.size() == MAX_UNARCHIVED) {
            archive(List.of());
        }
        unarchived.add(certificate);
    }

    private void archive(List<Block> unfinal) {
        replicaPorts.store().archive(List.copyOf(unarchived), unfinal);
        unarchived.clear();
    }

    @Override
    public void store(Block block) {
        storedBytes += block.header().bodySize();
        journal.append(new Entry.Stored(block));
        outbox.requireSync();
    }

    @Override
    public void keepProposal(BlockProposal proposal) {
        proposals.add(proposal);
    }

    @Override
    public void arm(Timer timer, Duration delay) {
        replicaPorts.timers().arm(timer, delay);
    }

    @Override
    public boolean mayReach(ValidatorIndex validator) {
        return peers.mayReach(validator, sets);
    }

    @Override
    public boolean isFinal(BlockId block) {
        return BlockStore.ifReadable(() -> replicaPorts.store().heightOf(block)).isPresent();
    }

    @Override
    public void commit(
            Block block, Execution execution, Optional<Certificate> finalization, Optional<EpochStart> next) {
        if (finalization.isEmpty()) {
            // The block is final only through a descendant, so the store gets no proof with it. The journal must hold
            // that finalization in case the process crashes before the descendant is committed.
            journal.sync();
        }
        replicaPorts
                .store()
                .commit(new Commit(
                        block,
                        execution.results(),
                        execution.changes(),
                        execution.events(),
                        finalization,
                        next,
                        List.copyOf(unarchived)));
        unarchived.clear();
        pool.remove(block, execution.results());
        next.ifPresent(this::begin);
        Round round = finalization
                .map(Certificate::round)
                .orElseGet(() -> new Round(block.header().epoch(), View.ZERO));
        if (restoring) {
            // The first step has no limit on its work, so the results of its blocks may not fit into memory together.
            // They are read from the store again when the observer is told.
            BlockStore store = replicaPorts.store();
            Height height = block.height();
            outbox.afterSync(() -> observer.finalized(
                    round, block, store.results(height).orElseThrow(), store.events(height), finalization));
            return;
        }
        // The action below must not capture the execution, whose state changes would then stay in memory until the step
        // ends.
        List<TransactionResult> results = execution.results();
        List<Event> events = execution.events();
        outbox.afterStep(() -> observer.finalized(round, block, results, events, finalization));
    }

    private void begin(EpochStart start) {
        // The finalization that ends an epoch is synced at once. The node may now retire its old key, and could then
        // not finalize that block again after a crash.
        outbox.requireSync();
        // consensus.md, Parameters and upgrades: the state after the last block of an epoch names the rules of the next
        // epoch.
        rules = EpochRules.after(replicaPorts.store().state(), replicaPorts.application(), genesis);
        sets = sets.with(start.epoch(), start.set(), rules.parameters().limits());
    }

    /** Records that all entries of the journal have been restored. */
    void restored() {
        restoring = false;
    }

    @Override
    public Optional<ValidatorSet> storedSet(Epoch epoch) {
        return BlockStore.ifReadable(() -> replicaPorts.store().epoch(epoch)).map(EpochStart::set);
    }

    @Override
    public Optional<Certificate> storedProof(Epoch epoch) {
        return BlockStore.ifReadable(() -> replicaPorts.store().epochProof(epoch))
                .map(Step::certificate);
    }

    @Override
    public void storeProof(Certificate finalization) {
        BlockStore store = replicaPorts.store();
        // If the block is pruned or damaged, receipts use the proof of another epoch.
        BlockStore.ifReadable(() -> store.block(finalization.subject().block()))
                .map(Block::header)
                .flatMap(header -> storedSet(header.epoch()).map(set -> new Step(header, finalization, set)))
                .ifPresent(store::putEpochProof);
    }

    @Override
    public void decided(Certificate finalization) {

        raiseFloor(finalization.round());
    }

    @Override
    public void reportEvidence(Evidence evidence) {
        if (evidence instanceof Evidence.ConflictingVotes votes) {
            // network.md, Gossip: both votes go to all peers, because each peer has probably seen only one of them.
            outbox.broadcast(new Message.VoteMessage(votes.first()));
            outbox.broadcast(new Message.VoteMessage(votes.second()));
        }
        evidenceGossip.add(evidence, Optional.empty(), state.get());
    }
}
