package io.quorate.protocol.replica;

import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.mempool.Admission;
import io.quorate.protocol.mempool.Backlog;
import io.quorate.protocol.mempool.DivergenceIsolation;
import io.quorate.protocol.mempool.Entry;
import io.quorate.protocol.mempool.Mempool;
import io.quorate.protocol.mempool.RecentPeak;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.Share;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.replica.TransactionRouter.Arrival;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides which transactions enter and leave the mempool, and which of them a leader can propose. */
final class TransactionPool {

    /** A pending transaction stays if its member's balance refills within this time. */
    private static final Duration MAX_WAIT_FOR_BALANCE = Duration.ofSeconds(2);

    /** A transaction that expires within this time may have expired when it reaches a leader whose clock is ahead. */
    private static final Duration MIN_LIFETIME = Duration.ofSeconds(5);

    private static final int MAX_BANNED = 1_024;

    private final ReplicaPorts replicaPorts;
    private final TransactionRouter router;
    private final GossipAllowance allowance;
    private final Mempool mempool;
    private final RecentPeak peak = new RecentPeak(2 * Replica.TICKS_PER_SECOND);
    private final DivergenceIsolation isolation;
    private final SeriesOrder series;
    /**
     * This replica's own transactions with evidence. Their number is bounded by the evidence pool and their lifetime.
     */
    private final Map<TransactionId, Transaction> own = new LinkedHashMap<>();

    /**
     * The transactions that could not be executed in this replica's own block, with their expiry. They are remembered
     * because peers may send them again.
     */
    private final Map<TransactionId, BlockTime> banned = new LinkedHashMap<>();

    /** The transactions that this step has added. */
    private final List<Arrival> added = new ArrayList<>();

    /** What this step forwards: the same, and further copies of pending transactions. */
    private final List<Arrival> arrivals = new ArrayList<>();
    /** The checks on the last final state. Each commit replaces them. */
    private Application.Checks checks;

    private long viewsEntered;
    private long addedSoFar;

    TransactionPool(Mempool mempool, ReplicaPorts replicaPorts, TransactionRouter router, GossipAllowance allowance) {
        this.allowance = allowance;
        this.replicaPorts = replicaPorts;
        this.router = router;
        this.mempool = mempool;
        Application application = replicaPorts.application();
        this.checks = application.checks(replicaPorts.store().state());
        this.isolation = new DivergenceIsolation(
                mempool,
                transaction -> application.share(replicaPorts.store().state(), transaction),
                application::modulesCalledBy);
        BlockStore store = replicaPorts.store();
        this.series = new SeriesOrder(link -> link.isEarly()
                .test(store.state(), store.head().orElseThrow().block().header().time()));
    }

    /**
     * Adds a transaction of a client or a peer, or returns why it is rejected. A transaction that is pending already is
     * not an error.
     */
    Optional<Rejection> add(
            Verified<Transaction> verified, Optional<PeerId> from, ConsensusState state, BlockTime now) {
        Optional<Rejection> rejection = addOne(verified, from, state, now);
        releaseHeld(state, now);
        return rejection;
    }

    private Optional<Rejection> addOne(
            Verified<Transaction> verified, Optional<PeerId> from, ConsensusState state, BlockTime now) {
        Transaction transaction = verified.value();
        Arrival arrival = new Arrival(transaction, from);
        if (mempool.contains(transaction.id())) {
            // consensus.md, Forwarding: the first copy may have come from a validator that kept it from its other
            // peers. A validator whose own timer it starts sends it to the leader anyway.
            if (from.isEmpty() || state.self().isEmpty() || !startsTimer(transaction, now)) {
                arrivals.add(arrival);
            }
            return Optional.empty();
        }
        if (banned.containsKey(transaction.id())) {
            return Optional.of(new Rejection(RejectionCode.INTERNAL, "a block with it could not be executed"));
        }
        BlockTime last = state.head().header().time();
        // The ingress has checked this too, but the transaction may have become final since.
        Optional<Rejection> rejection = checks.checkInclusion(BlockTime.max(last, now), transaction);
        if (rejection.isPresent()) {
            return rejection;
        }
        // The sender has passed the check on this very state, so it is a key of a member.
        Share share = checks.share(transaction).orElseThrow();
        Admission admission = mempool.add(verified, share, viewsEntered);
        if (admission instanceof Admission.Rejected rejected) {
            return Optional.of(rejected.rejection());
        }
        if (admission instanceof Admission.Added) {
            Entry entry = mempool.entry(transaction.id()).orElseThrow();
            SeriesOrder.Verdict verdict = checks.link(transaction)
                    .map(link -> series.add(new SeriesOrder.Linked(entry, link, arrival), now))
                    .orElse(SeriesOrder.Verdict.READY);
            if (verdict == SeriesOrder.Verdict.REFUSED) {
                mempool.remove(List.of(transaction.id()));
                return Rejection.because(
                        RejectionCode.TOO_MANY_PENDING,
                        "too many transactions of member " + share.member() + " wait for earlier ones; retry later");
            }
            if (verdict == SeriesOrder.Verdict.READY) {
                allowance.added(entry, arrival, state.parameters().limits());
                added.add(arrival);
                addedSoFar++;
                arrivals.add(arrival);
                replicaPorts.observer().pooled(transaction);
            }
            sortOut(entry, now);
            peak.record(mempool.count());
        }
        return Optional.empty();
    }

    /** Puts the held transactions whose turn has come behind their predecessors. Returns whether there were any. */
    private boolean releaseHeld(ConsensusState state, BlockTime now) {
        long before = addedSoFar;
        for (var due = series.takeDue(); due.isPresent(); due = series.takeDue()) {
            Entry entry = due.get().entry();
            mempool.remove(List.of(entry.transaction().id()));
            // One that is refused now is dropped, like one that is evicted.
            var _ = addOne(entry.verified(), due.get().arrival().from(), state, now);
        }
        return addedSoFar > before;
    }

    /**
     * Adds this replica's own transaction with evidence. It is forwarded like any other. It is also kept separately,
     * and comes first in the blocks that this replica proposes, so that nobody can keep evidence off the chain by
     * filling the mempool.
     */
    void addOwn(Transaction transaction, ConsensusState state, BlockTime now) {
        own.put(transaction.id(), transaction);
        // The transaction is kept above in any case, so it does not matter if the mempool is full.
        var _ = add(Verified.trusted(transaction), Optional.empty(), state, now);
    }

    boolean contains(TransactionId id) {
        return mempool.contains(id);
    }

    /** Returns how many transactions all steps together have added. */
    long addedSoFar() {
        return addedSoFar;
    }

    /** Returns whether this step has added a transaction. */
    boolean hasNew() {
        return !added.isEmpty();
    }

    /** Returns whether a transaction that this step has added starts the timer. */
    boolean isNewPending(List<Block> inFlight, BlockTime now) {
        return firstProposable(added.stream().map(Arrival::transaction), inFlight, now)
                .isPresent();
    }

    /**
     * consensus.md, Idle: a transaction counts only if a leader can propose it, so that its sender pays for the block.
     */
    Optional<Transaction> firstProposable(Stream<Transaction> transactions, List<Block> inFlight, BlockTime now) {
        Set<TransactionId> proposed = new LinkedHashSet<>();
        inFlight.forEach(block -> block.transactions().forEach(each -> proposed.add(each.id())));
        return transactions
                .filter(each -> !proposed.contains(each.id()) && canBeProposed(each, proposed, now))
                .findFirst();
    }

    private boolean startsTimer(Transaction transaction, BlockTime now) {
        return !expiresSoon(transaction, now) && !isolation.isIsolated(transaction.id()) && !waits(transaction.id());
    }

    /** Whether a transaction may be neither forwarded nor proposed yet. */
    private boolean waits(TransactionId id) {
        return allowance.isWithheld(id) || series.isHeld(id);
    }

    private static boolean expiresSoon(Transaction transaction, BlockTime now) {
        return !transaction.expiry().isAfter(now.plus(MIN_LIFETIME));
    }

    /**
     * Takes the withheld transactions for which their members have room again, and the held ones whose turn has come. Returns whether there
     * are any. They count as added in this step, so that a leader proposes them.
     */
    boolean releaseWithheld(ConsensusState state, BlockTime now) {
        List<Arrival> released = allowance.release(state.parameters().limits(), each -> !expiresSoon(each, now));
        added.addAll(released);
        addedSoFar += released.size();
        arrivals.addAll(released);
        return releaseHeld(state, now) || !released.isEmpty();
    }

    /** Queues the transactions of this step for the peers that need them. */
    void flush(ConsensusState state) {
        if (arrivals.isEmpty()) {
            return;
        }

        router.forward(allowed(arrivals), state);
        arrivals.clear();
        added.clear();
    }

    private List<Arrival> allowed(List<Arrival> some) {
        return some.stream()
                .filter(arrival -> !waits(arrival.transaction().id()))
                .toList();
    }

    void onTick(ConsensusState state, BlockTime now) {
        peak.onTick();
        allowance.onTick(state.parameters().limits(), now);
        mempool.entries().forEach(entry -> sortOut(entry, now));
    }

    /** consensus.md, Overload: a transaction that no leader is made to propose must not keep others out. */
    private void sortOut(Entry entry, BlockTime now) {
        if (series.isHeld(entry.transaction().id())) {
            mempool.weigh(entry, Mempool.Counts.FOR_NONE);
        } else {
            mempool.weigh(
                    entry, startsTimer(entry.transaction(), now) ? Mempool.Counts.FOR_ALL : Mempool.Counts.FOR_ITS_KEY);
        }
    }

    /** consensus.md, When a leader proposes: clients that wait for a block usually send as much again afterwards. */
    boolean expectsMore(int inFlight) {
        return mempool.count() - inFlight < peak.get() * 3 / 5;
    }

    void onView() {
        viewsEntered++;
        mempool.onView(viewsEntered);
    }

    long viewsEntered() {
        return viewsEntered;
    }

    boolean canBeProposed(Transaction transaction, BlockTime now) {
        return canBeProposed(transaction, Collections.emptySet(), now);
    }

    /** Nobody must wait for a successor: its predecessor may be one that no leader is made to propose. */
    private boolean canBeProposed(Transaction transaction, Set<TransactionId> proposed, BlockTime now) {
        return startsTimer(transaction, now)
                && series.predecessorOf(transaction.id())
                        .map(proposed::contains)
                        .orElse(true)
                && checks.checkInclusion(now, transaction).isEmpty();
    }

    /** See {@link io.quorate.protocol.consensus.TransactionSource#offerPending}. This replica's own evidence comes first. */
    void offerPending(Predicate<Transaction> block) {
        for (Transaction evidence : own.values()) {
            if (!block.test(evidence)) {
                break;
            }
        }
        Predicate<Transaction> isLeftOut =
                isolation.leftOut().or(transaction -> own.containsKey(transaction.id()) || waits(transaction.id()));
        mempool.offerInTurns(isLeftOut.or(block));
    }

    /** Removes the transactions of a block that was just committed, and evidence of the offences that it punished. */
    void remove(Block block, List<TransactionResult> results) {
        checks = replicaPorts.application().checks(replicaPorts.store().state());
        List<TransactionId> ids =
                block.transactions().stream().map(Transaction::id).toList();
        ids.forEach(id -> mempool.entry(id).ifPresent(allowance::finalized));
        mempool.remove(ids);
        ids.forEach(own::remove);
        isolation.finalized(ids);
        // Expired transactions are dropped at once, because a pending transaction would cause a further block.
        expire(block.header().time());
        // Pending evidence is searched only after a penalty. Otherwise anybody could have it decoded again in every
        // block.
        if (IntStream.range(0, results.size())
                .anyMatch(index -> results.get(index) instanceof TransactionResult.Ok
                        && replicaPorts
                                .application()
                                .isEvidence(block.transactions().get(index)))) {
            dropUselessEvidence(block.header().time());
        }
    }

    private void dropUselessEvidence(BlockTime time) {
        Application application = replicaPorts.application();
        List<Transaction> useless = new ArrayList<>();
        for (Transaction transaction :
                Stream.concat(own.values().stream(), mempool.transactions()).toList()) {
            if (application.isEvidence(transaction)
                    && checks.checkAdmission(time, transaction).isPresent()) {
                useless.add(transaction);
            }
        }
        drop(useless);
    }

    /** Removes a transaction that cannot be executed, and refuses it from now on. */
    void ban(Transaction transaction) {
        if (banned.size() >= MAX_BANNED) {
            banned.remove(banned.keySet().iterator().next());
        }
        banned.put(transaction.id(), transaction.expiry());
        drop(List.of(transaction));
    }

    /** Removes transactions, which may be submitted again. */
    void drop(List<Transaction> transactions) {
        Set<TransactionId> ids = new LinkedHashSet<>();
        transactions.forEach(transaction -> ids.add(transaction.id()));
        mempool.remove(List.copyOf(ids));
        own.keySet().removeAll(ids);
        added.removeIf(one -> ids.contains(one.transaction().id()));
    }

    void expire(BlockTime time) {
        mempool.dropExpired(time);
        isolation.expire(time);
        banned.values().removeIf(time::isAfter);
        own.values().removeIf(transaction -> time.isAfter(transaction.expiry()));
        List<Transaction> stranded = series.review(time);
        if (!stranded.isEmpty()) {
            drop(stranded);
        }
    }

    /**
     * Removes the transactions of keys that were revoked since, and of members that have used up their storage budget.
     * No leader would propose them, but they would be forwarded and start the timer of each view until they expire.
     */
    void dropRefused(BlockTime now) {
        BlockTime soon = now.plus(MAX_WAIT_FOR_BALANCE);
        mempool.dropRefused(transaction -> isSenderRefused(transaction)
                || replicaPorts
                        .application()
                        .checkBudget(replicaPorts.store().state(), soon, transaction)
                        .isPresent());
    }

    /** Returns whether the sender has no right to send this transaction, as of the last final block. */
    boolean isSenderRefused(Transaction transaction) {
        return replicaPorts
                .application()
                .checkSender(replicaPorts.store().state(), transaction)
                .isPresent();
    }

    DivergenceIsolation isolation() {
        return isolation;
    }

    Backlog backlog() {
        return mempool.backlog();
    }

    int count() {
        return mempool.count();
    }

    long bytes() {
        return mempool.bytes();
    }

    List<Transaction> oldest(int limit) {
        return mempool.oldest(limit);
    }
}
