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
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Performs the actions of consensus through the ports, and answers its queries. It appends to the journal at once, but puts messages into the
 * {@link Outbox}, where they wait until the step has synced the journal.
 */
final class ConsensusEffects implements Effects, Queries {

    /**
     * A proposal carries its entry certificate only if the signatures are no longer than this. Most peers have formed
     * that certificate themselves, and the others request it. See consensus.md, Propose.
     */
    private static final int MAX_ENTRY_BYTES = 48 * 1024;

    private final ReplicaPorts replicaPorts;
    private final Genesis genesis;
    private final Observer observer;

    private final SigningJournal journal;
    private final JournalKeeper keeper;
    private final SafetyRules safetyRules;
    private final EpochSigner signer;
    private final VoteSigner voteSigner;
    private final Outbox outbox;
    private final Peers peers;

    private final RecentProposals proposals;
    private final TransactionPool pool;
    private final EvidenceGossip evidenceGossip;
    private EpochRules rules;
    private EpochSets sets;

    private boolean restoring = true;

    private final Supplier<ConsensusState> state;
    private final Consumer<Certificate> onCertificate;

    ConsensusEffects(
            ReplicaServices services,
            JournalKeeper keeper,
            EpochSigner signer,
            RecentProposals proposals,
            TransactionPool pool,
            EvidenceGossip evidenceGossip,
            Supplier<ConsensusState> state,
            Consumer<Certificate> onCertificate) {
        this.replicaPorts = services.ports();
        this.observer = replicaPorts.observer();
        this.journal = services.journal();
        this.keeper = keeper;
        this.safetyRules = keeper.safetyRules();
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
        this.onCertificate = onCertificate;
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
        onCertificate.accept(certificate);
        keeper.storeCertificate(certificate);
        observer.certified(certificate);
    }

    @Override
    public void store(Block block) {
        keeper.store(block);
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
                        keeper.takeUnarchived()));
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

        keeper.raiseFloor(finalization.round());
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
