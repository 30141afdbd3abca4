package io.quorate.protocol.consensus;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.Heuristic;
import io.quorate.protocol.port.HeuristicFilter;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Runs the timers of the current view (consensus.md, Timers and Idle). It records in the view which of them have expired, and decides
 * when its leader stops waiting for a transaction. {@link Simplex} decides whether to give up a view whose time is over.
 */
final class Pacemaker {
    private final Context context;
    private final Effects effects;
    private final HeuristicFilter filter;
    private final Finalizer finalizer;
    private final LatencyTracker latency;
    private final ExecutionAllowance allowance = new ExecutionAllowance();

    /** The rounds for which a pass has arrived, from the current one on. Its sender may enter a view before this replica does. */
    private final TreeSet<Round> passes = new TreeSet<>();

    /** The set that the header of the previous epoch's last block refers to. After a restart, the current one stands in for it. */
    private ValidatorSet previousSet;

    private TimeoutPolicy policy;
    private TimeoutPolicy.Timeouts timeouts;
    /** The exponent by which the timeouts have grown. */
    private long backoff;

    private Round round = Round.GENESIS;
    private BlockTime enteredAt = BlockTime.EPOCH;
    /** The time from which the timers count. */
    private BlockTime startAt = BlockTime.EPOCH;

    private ValidatorIndex leader = new ValidatorIndex(0);

    /** Whether the timers allow for the largest block, because the block that the view was entered on is missing. */
    private boolean lacksParent;

    private boolean graceArmed;
    private boolean graceOver;
    private boolean intervalOver;
    private boolean timersStarted;
    private boolean recheckArmed;
    private boolean isOvertime;

    Pacemaker(Context context, Finalizer finalizer) {
        Duration delta = context.epoch().parameters().delta();
        this.context = context;
        this.effects = context.ports().effects();
        this.filter = context.ports().filter();
        this.finalizer = finalizer;
        this.previousSet = context.epoch().set();
        this.policy = new TimeoutPolicy(delta);
        this.latency = new LatencyTracker(delta);
        this.timeouts = policy.timeouts(View.ZERO.next(), View.ZERO);
    }

    /** Adopts the parameters of the epoch that has just begun. */
    void beginEpoch(ValidatorSet ended) {
        Duration delta = context.epoch().parameters().delta();
        policy = new TimeoutPolicy(delta);
        latency.beginEpoch(delta);
        previousSet = ended;
    }

    // ---- the timeouts

    /** Arms the timers of the current view, also after a restart. */
    void beginView() {
        EpochState epoch = context.epoch();
        BlockTime now = context.now();
        Duration blockInterval = epoch.parameters().blockInterval();
        round = epoch.round();
        leader = epoch.leader(round.view());
        Optional<List<ExecutionAllowance.Work>> work = parentWork();
        enteredAt = now;
        lacksParent = work.isEmpty();
        work.ifPresent(known -> known.forEach(this::allow));
        if (epoch.entry()
                .filter(entry -> !context.isInCurrentEpoch(entry.round()))
                .isPresent()) {
            work.ifPresent(known -> allowance.beginEpochOn(known.get(0), policy.delta(), now));
        }
        // A leader without transactions waits for one block interval, so both timeouts begin only after it.
        startAt = now.plus(blockInterval);
        chooseTimeouts();
        latency.begin(round.view(), timeouts, startAt);
        timersStarted = false;
        isOvertime = false;
        recheckArmed = false;
        intervalOver = false;
        graceArmed = false;
        graceOver = false;
        armTimeouts();
        if (epoch.leads(round.view())) {
            effects.arm(new Timer.Idle(round), blockInterval);
        }
        passes.headSet(round).clear();
        if (passes.contains(round)) {
            tellLeader();
        }
    }

    private void chooseTimeouts() {
        View finalized = finalizer.highest(context.epoch());
        long delayMillis = filter.choose(
                Heuristic.MEASURED_DELAY,
                latency.delta().toMillis(),
                policy.delta().toMillis(),
                TimeoutPolicy.MAX_TIMEOUT.toMillis());
        timeouts = new TimeoutPolicy(Duration.ofMillis(delayMillis)).timeouts(round.view(), finalized);
        backoff = TimeoutPolicy.backoffExponent(round.view(), finalized);
    }

    /**
     * Returns the work of the view that the entry certificate has ended, and of its block's ancestors that are not final, whose views this
     * replica may have skipped. The result is empty if one of these blocks is missing.
     */
    private Optional<List<ExecutionAllowance.Work>> parentWork() {
        EpochState epoch = context.epoch();
        Optional<Certificate> entry = epoch.entry();
        if (entry.isEmpty()) {
            // Every node holds the genesis block.
            return Optional.of(List.of(new ExecutionAllowance.Work(key(leader), Duration.ZERO, 0)));
        }
        if (entry.get().kind() == VoteKind.NULLIFY) {
            // The view may be notarized too, and its block may be the largest and the costliest.
            return Optional.of(List.of(new ExecutionAllowance.Work(
                    key(epoch.leader(entry.get().view())), ExecutionAllowance.max(policy.delta()), 0)));
        }
        BlockId id = entry.get().subject().block();
        BlockTree.Path path = context.tree().path(id);
        if (path.missing().isPresent()) {
            return Optional.empty();
        }
        return path.blocks().isEmpty()
                ? context.tree().get(id).map(parent -> List.of(workOf(parent)))
                : Optional.of(path.blocks().stream().map(this::workOf).toList());
    }

    private ExecutionAllowance.Work workOf(Block block) {
        EpochState epoch = context.epoch();
        return ExecutionAllowance.Work.of(
                proposer(block.header()),
                block.header(),
                context.tree().executionWork(block.id()),
                epoch.parameters(),
                epoch.set().size());
    }

    private void allow(ExecutionAllowance.Work work) {
        allowance.add(work, policy.delta(), context.now());
    }

    /** Allows for an ancestor of the missing parent that has become final, because the others may have got it just as late. */
    void onCommitted(Block block) {
        if (lacksParent) {
            allow(workOf(block));
        }
    }

    /** A header names its proposer by an index, which nobody has checked here if the block is not executed yet. */
    private PublicKey proposer(BlockHeader header) {
        ValidatorSet set =
                header.epoch().equals(round.epoch()) ? context.epoch().set() : previousSet;
        return set.contains(header.proposer()) ? set.get(header.proposer()).key() : key(leader);
    }

    private PublicKey key(ValidatorIndex validator) {
        return context.epoch().set().get(validator).key();
    }

    /** Shortens the timers if a later finalization has arrived, or the block that the view was entered on. */
    void shortenTimers() {
        // A replica that has skipped views may learn only afterwards that they were final.
        if (TimeoutPolicy.backoffExponent(round.view(), finalizer.highest(context.epoch())) < backoff) {
            chooseTimeouts();
            armTimeouts();
        }
        if (lacksParent) {
            parentWork().ifPresent(work -> {
                lacksParent = false;
                work.forEach(this::allow);
                armTimeouts();
            });
        }
    }

    /** Of several timers of one kind and round the earliest counts, so arming them again can only shorten the view. */
    private void armTimeouts() {
        BlockTime allowed =
                lacksParent ? enteredAt.plus(ExecutionAllowance.max(policy.delta())) : allowance.endFor(key(leader));
        // A leader that earlier blocks keep busy enters the view late, and begins its block interval only then.
        BlockTime from = BlockTime.max(
                startAt,
                timersStarted
                        ? allowed
                        : allowed.plus(context.epoch().parameters().blockInterval()));
        armAt(new Timer.Leader(round), from, timeouts.leader());
        armAt(new Timer.ViewEnd(round), from, timeouts.view());
    }

    private void armAt(Timer timer, BlockTime from, Duration length) {
        Duration left = length.plusMillis(from.millis() - context.now().millis());
        effects.arm(timer, left.isNegative() ? Duration.ZERO : left);
    }

    /** If the view has timed out but only validators that may be faulty have voted to nullify it, the others were probably waiting to sign as well. */
    void onVotingResumed() {
        ViewState state = context.view();
        if (state.timedOut() && !context.epoch().includesHonest(state.tally().voters(VoteKind.NULLIFY))) {
            boolean wasEarly = timersStarted;
            state.restartTimers();
            beginView();
            if (wasEarly) {
                startEarly();
            }
        }
    }

    void onCertificate(Certificate certificate) {
        if (certificate.kind() == VoteKind.NOTARIZE) {
            latency.notarized(certificate.view(), context.now());
        }
    }

    void onFinalized() {
        latency.finalized(context.epoch().finalized(), context.epoch()::isNullified);
    }

    Duration viewTimer() {
        return timeouts.view();
    }

    // ---- an idle chain

    /** Repeats stale transactions to the leader of the view that was just entered, and starts the timers if any are pending. */
    void checkPending() {
        List<Block> inFlight = context.epoch().inFlight(context.tree());
        boolean isPending = context.ports().transactions().enter(round, leader, inFlight, context.now());
        if (filter.decide(Heuristic.IDLE, isPending)) {
            startEarly();
        } else if (hasTransactions(inFlight)) {
            effects.arm(new Timer.FinalityOverdue(round), policy.roundTrip());
        }
    }

    private static boolean hasTransactions(List<Block> blocks) {
        return blocks.stream().anyMatch(block -> !block.transactions().isEmpty());
    }

    /**
     * Starts the timers now instead of after the block interval, because a transaction is pending. The leader must then propose, even if
     * it lacks that transaction.
     */
    void startEarly() {
        startTimers();
        // The timers of a full node cost no leader its turn.
        if (context.isValidator()) {
            tellLeader();
        }
    }

    private void startTimers() {
        if (!timersStarted) {
            BlockTime now = context.now();
            timersStarted = true;
            startAt = startAt.isAfter(now) ? now : startAt;
            latency.startEarly(round.view(), now);
            armTimeouts();
        }
    }

    /** Returns whether the timers of this view were started early. */
    boolean areTimersStarted() {
        return timersStarted;
    }

    /** Records a pass for a round within the window, which may be one of the next epoch. */
    void onPass(Round of) {
        EpochState epoch = context.epoch();
        boolean isNear = context.isInCurrentEpoch(of)
                ? !of.view().isBefore(epoch.current()) && epoch.admits(of.view())
                : of.epoch().equals(epoch.epoch().next()) && of.view().number() <= ConsensusConfig.WINDOW;
        if (isNear && passes.add(of) && of.equals(round)) {
            tellLeader();
        }
    }

    /** Makes the leader propose, because the timers of some validator are running. This replica may be that leader. */
    private void tellLeader() {
        if (context.epoch().leads(round.view())) {
            scheduleGraceEnd();
        } else if (!context.view().proposalSeen()) {
            context.ports().transactions().pass(round, leader);
        }
    }

    /** Arms the timer that ends the grace period of the view. Most views of an idle chain do not need it. */
    private void scheduleGraceEnd() {
        if (!graceArmed) {
            graceArmed = true;
            // A pass overtakes the admission of the transaction that came with it.
            long left = policy.grace().toMillis() - Math.max(0, context.now().millis() - enteredAt.millis());
            effects.arm(
                    new Timer.Grace(round),
                    Duration.ofMillis(Math.max(left, policy.grace().toMillis() / 4)));
        }
    }

    /** Returns whether the leader should propose even an empty block. */
    boolean isUrgent() {
        return intervalOver || graceOver;
    }

    /** Schedules another attempt to propose or to vote. Only one such timer is armed at a time. */
    void scheduleRecheck(Duration delay) {
        if (!recheckArmed) {
            recheckArmed = true;
            effects.arm(new Timer.Recheck(round), delay);
        }
    }

    boolean awaitsRecheck() {
        return recheckArmed;
    }

    // ---- timers that expire

    /** Records that a timer of the current view has expired. The rules then act on that. */
    void onTimer(Timer.OfRound timer) {
        context.view().recordExpiredTimer();
        timer.accept(new RoundTimers());
    }

    private final class RoundTimers implements Timer.RoundVisitor {
        @Override
        public void onLeader() {
            context.view().recordLeaderTimedOut();
        }

        @Override
        public void onViewEnd() {
            // A long block may be slow to arrive, or have transactions that only the leader was given.
            if (!filter.decide(Heuristic.OVERTIME, context.view().mayHaveLongProposal(leader))) {
                onOvertimeEnd();
            } else if (!isOvertime) {
                isOvertime = true;
                effects.arm(new Timer.OvertimeEnd(round), policy.roundTrip());
            }
        }

        @Override
        public void onOvertimeEnd() {
            context.view().recordTimedOut();
        }

        @Override
        public void onIdle() {
            intervalOver = true;
        }

        @Override
        public void onGrace() {
            graceOver = true;
        }

        @Override
        public void onFinalityOverdue() {
            // A notarized block that is still not final may need a descendant to become so.
            if (!timersStarted && hasTransactions(context.epoch().inFlight(context.tree()))) {
                startEarly();
            }
        }

        @Override
        public void onRecheck() {
            recheckArmed = false;
        }
    }
}
