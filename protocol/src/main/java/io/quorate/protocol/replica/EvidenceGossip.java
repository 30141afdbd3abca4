package io.quorate.protocol.replica;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.evidence.EvidencePool;
import io.quorate.protocol.evidence.Offence;
import io.quorate.protocol.gossip.Peers;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Transaction;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Takes evidence from its discovery to the chain. It writes the evidence to the journal, sends it to peers, and submits
 * it in a transaction until the offence is punished.
 */
final class EvidenceGossip {
    /**
     * The lifetime of a transaction with evidence. It ends before the evidence is submitted again, so that copies do
     * not pile up.
     */
    private static final Duration LIFETIME = Duration.ofMinutes(1);

    /** Every 5 s, one piece of evidence is sent again to the peers that may lack it, in case a message was lost. */
    private static final int RESEND_TICKS = 20;

    /** The maximum size of {@link #settled}. Beyond it the oldest offence is dropped. */
    private static final int MAX_SETTLED = 1_024;

    private final ChainId chain;
    private final ReplicaPorts replicaPorts;
    private final SigningJournal journal;
    private final Outbox outbox;
    private final Peers peers;

    private final TransactionPool transactions;
    private final EvidencePool pool = new EvidencePool();
    /**
     * The offences that can no longer be punished in this epoch. They are cached, because looking them up in the state
     * is expensive.
     */
    private final Set<Offence> settled = new LinkedHashSet<>();

    private Epoch settledIn = Epoch.ZERO;
    private Height checkedHeight = Height.ZERO;
    private int ticks;

    EvidenceGossip(ReplicaServices services, TransactionPool transactions) {
        this.chain = services.genesis().chain();
        this.replicaPorts = services.ports();
        this.journal = services.journal();
        this.outbox = services.outbox();
        this.peers = services.peers();

        this.transactions = transactions;
    }

    /** Restores evidence from the journal. */
    void restore(Evidence evidence) {
        pool.add(evidence);
    }

    /** Adds verified evidence that was found here or received from a peer. Returns whether it is new and useful. */
    boolean add(Evidence evidence, Optional<PeerId> from, ConsensusState state) {
        if (knows(evidence)) {
            from.ifPresent(peer -> onRepeated(peer, evidence));
            outbox.afterSync(() -> replicaPorts.observer().known(evidence));
            return false;
        }
        // validators.md: evidence of a future round is never pooled. A Byzantine validator could sign any amount of it.
        if (evidence.round().isAfter(state.round()) || isUseless(evidence, state) || !pool.add(evidence)) {
            return false;
        }
        journal.append(new SigningJournal.Entry.PooledEvidence(evidence));
        from.ifPresent(peer -> onRepeated(peer, evidence));
        gossip(evidence);
        outbox.afterSync(() -> {
            replicaPorts.observer().evidenceFound(evidence);
            replicaPorts.observer().known(evidence);
        });
        return true;
    }

    /** Returns whether all offences that this evidence claims to prove are known. The evidence need not be verified. */
    boolean knows(Evidence evidence) {
        return Offence.of(evidence).stream().allMatch(offence -> pool.contains(offence) || offence.isIn(settled));
    }

    /** Records that a peer holds evidence of this offence, so that it is not sent there. */
    void onRepeated(PeerId from, Evidence evidence) {
        if (peers.has(from)) {
            pool.recordHolder(evidence, from);
        }
    }

    /** Sends evidence to all peers that are not known to have it. */
    private void gossip(Evidence evidence) {
        for (PeerId peer : peers.all()) {
            if (!pool.isHeldBy(evidence, peer)) {
                outbox.send(peer, new Message.EvidenceMessage(evidence));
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
        pool.all().forEach(evidence -> outbox.send(peer, new Message.EvidenceMessage(evidence)));
    }

    /** Forgets which evidence a peer holds, because it may lose that evidence before it connects again. */
    void onDisconnected(PeerId peer) {
        pool.forget(peer);
    }

    /**
     * Drops evidence that is on chain, repeats one piece now and then, and submits what is due. Returns whether a
     * transaction was added.
     */
    boolean onTick(ConsensusState state, BlockTime now) {
        if (!state.round().epoch().equals(settledIn)) {
            // Evidence against a validator without stake is useless, but the validator may have stake again in the new
            // epoch.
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
        // consensus.md, Evidence: a node whose key is not registered cannot send transactions, so it only gossips the
        // evidence.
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
                List.of(application.evidenceOperation(evidence)));
        return draft.signed(account.sign(draft.signingBytes()));
    }

    /** Returns the pooled evidence, oldest first. */
    List<Evidence> pooled() {
        return pool.all();
    }
}
