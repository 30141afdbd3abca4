package io.quorate.protocol.replica;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.evidence.EvidencePool;
import io.quorate.protocol.evidence.Offence;
import io.quorate.protocol.gossip.Forwarder;
import io.quorate.protocol.gossip.Peers;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Transaction;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Manages evidence: persists it in the journal, sends it to peers, and submits it until it is on chain. */
final class EvidenceGossip {
    /** Lifetime of a submitted transaction; shorter than the time after which the pool submits the evidence again. */
    private static final Duration LIFETIME = Duration.ofMinutes(1);

    /** Every 5 s, one piece of evidence is sent again to peers that may lack it, in case that a message was lost. */
    private static final int RESEND_TICKS = 20;

    /** Maximum length of {@link #settled}; the oldest is dropped. */
    private static final int MAX_SETTLED = 1_024;

    private final ChainId chain;
    private final ReplicaPorts replicaPorts;
    private final SigningJournal journal;
    private final Outbox outbox;
    private final Peers peers;
    private final Forwarder forwarder;
    private final TransactionPool transactions;
    private final EvidencePool pool = new EvidencePool();
    /**
     * Offences for which evidence is useless in this epoch. Cached, since looking them up in the state is expensive.
     */
    private final Set<Offence> settled = new LinkedHashSet<>();

    private Epoch settledIn = Epoch.ZERO;
    private Height checkedHeight = Height.ZERO;
    private int ticks;

    EvidenceGossip(
            ChainId chain,
            ReplicaPorts replicaPorts,
            SigningJournal journal,
            Outbox outbox,
            Peers peers,
            Forwarder forwarder,
            TransactionPool transactions) {
        this.chain = chain;
        this.replicaPorts = replicaPorts;
        this.journal = journal;
        this.outbox = outbox;
        this.peers = peers;
        this.forwarder = forwarder;
        this.transactions = transactions;
    }

    /** Restores evidence from the journal. */
    void restore(Evidence evidence) {
        pool.add(evidence);
    }

    /** Adds verified evidence that was found here or received from a peer; returns whether it is new and useful. */
    boolean add(Evidence evidence, Optional<PeerId> from, ConsensusState state) {
        if (knows(evidence)) {
            from.ifPresent(peer -> onRepeated(peer, evidence));
            outbox.afterSync(() -> replicaPorts.observer().known(evidence));
            return false;
        }
        // validators.md: evidence of future rounds is never pooled
        if (evidence.round().isAfter(state.round()) || isUseless(evidence, state) || !pool.add(evidence)) {
            return false;
        }
        journal.append(new SigningJournal.Entry.Accused(evidence));
        from.ifPresent(peer -> onRepeated(peer, evidence));
        gossip(evidence);
        outbox.afterSync(() -> {
            replicaPorts.observer().accused(evidence);
            replicaPorts.observer().known(evidence);
        });
        return true;
    }

    /** Whether all offences that this evidence claims to prove are known. The evidence need not be verified. */
    boolean knows(Evidence evidence) {
        return Offence.of(evidence).stream().allMatch(offence -> pool.contains(offence) || offence.isIn(settled));
    }

    /** Called when a peer sent evidence of a known offence. */
    void onRepeated(PeerId from, Evidence evidence) {
        if (peers.has(from)) {
            pool.recordHolder(evidence, from);
        }
    }

    /** Sends evidence to all peers that are not known to have it. */
    private void gossip(Evidence evidence) {
        for (PeerId peer : peers.all()) {
            if (!pool.isHeldBy(evidence, peer)) {
                forwarder.add(peer, evidence);
            }
        }
    }

    private boolean isUseless(Evidence evidence, ConsensusState state) {
        BlockTime time = state.head().header().time();
        if (replicaPorts
                .application()
                .checkEvidence(replicaPorts.store().state(), time, evidence)
                .isEmpty()) {
            return false;
        }
        settled.addAll(Offence.of(evidence));
        while (settled.size() > MAX_SETTLED) {
            settled.remove(settled.iterator().next());
        }
        outbox.afterSync(() -> replicaPorts.observer().known(evidence));
        return true;
    }

    /** Sends the pooled evidence to a new peer, which may have missed it. */
    void onConnected(PeerId peer) {
        pool.all().forEach(evidence -> forwarder.add(peer, evidence));
    }

    /** Called when a peer disconnects. */
    void onDisconnected(PeerId peer) {
        pool.forget(peer);
    }

    /** Called each tick: drops evidence that is on chain, repeats one piece now and then, and submits what is due. */
    boolean onTick(ConsensusState state, BlockTime now) {
        if (!state.round().epoch().equals(settledIn)) {
            // Evidence was useless if the validator had no stake left; that may have changed.
            settledIn = state.round().epoch();
            settled.clear();
        }
        if (!state.head().height().equals(checkedHeight)) {
            checkedHeight = state.head().height();
            pool.drop(evidence -> isUseless(evidence, state));
        }
        ticks++;
        if (ticks % RESEND_TICKS == 0) {
            pool.next().ifPresent(this::gossip);
        }
        if (replicaPorts.account().isEmpty()) {
            return false;
        }
        List<Evidence> due = pool.due(state.self(), state.epoch().set().size());
        BlockTime time = BlockTime.max(state.head().header().time(), now);
        // consensus.md, Evidence: a node without a registered key only gossips evidence
        List<Transaction> own = due.stream()
                .map(evidence -> transaction(replicaPorts.account().get(), evidence, time))
                .filter(transaction -> !transactions.isSenderRefused(transaction))
                .toList();
        own.forEach(transaction -> transactions.addOwn(transaction, state, now));
        return !own.isEmpty();
    }

    private Transaction transaction(Signer account, Evidence evidence, BlockTime time) {
        Hash hash = EvidencePool.hash(evidence);
        ByteBuffer salt = ByteBuffer.wrap(hash.toBytes());
        Application application = replicaPorts.application();
        Transaction.Draft draft = new Transaction.Draft(
                chain,
                account.publicKey(),
                new Transaction.Salt(salt.getLong(), salt.getLong()),
                time.plus(LIFETIME),
                List.of(application.accusation(evidence)));
        return draft.signed(account.sign(draft.signingBytes()));
    }

    /** The pooled evidence, oldest first. */
    List<Evidence> pooled() {
        return pool.all();
    }
}
