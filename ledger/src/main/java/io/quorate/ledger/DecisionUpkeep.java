package io.quorate.ledger;

import io.quorate.chain.state.Overlay;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.ledger.accounts.Usage;
import io.quorate.ledger.decisions.Ballot;
import io.quorate.ledger.decisions.Deadlines;
import io.quorate.ledger.decisions.Decision;
import io.quorate.ledger.decisions.Decisions;
import io.quorate.ledger.decisions.Elector;
import io.quorate.ledger.decisions.Prunings;
import io.quorate.ledger.decisions.SealedBallot;
import io.quorate.ledger.instances.Instance;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.Application.Event;
import java.util.List;
import java.util.Optional;

/**
 * The work on decisions that a block does beside its transactions: closes decisions whose deadline has passed, and
 * drops votes of pruned decisions. Each block does a bounded amount of both.
 *
 * <p>A backlog does not show in a decision's status, result or votes, nor in who may still act on it. It does delay the
 * release of charges, the count of results, the events and the recorded closing block. The backlog is part of the
 * state, so all nodes agree on these, too.
 */
final class DecisionUpkeep implements Prunings.Released {
    /**
     * Maximum number of decisions that a block closes (ledger.md, Decisions). A leader cannot leave them out, so they must
     * take little time even on a busy machine. Each may move twenty entries of the queue of deadlines.
     */
    static final int CLOSINGS = 100;

    /** Number of parts of pruned decisions that every block drops. */
    private static final int DROPPED_PARTS = 256;

    /** Number of parts between two readings of the meter. */
    private static final int PARTS_PER_STEP = 32;

    private final Overlay state;
    private final BlockContext block;
    private final DecisionEnd end;

    DecisionUpkeep(Overlay state, BlockContext block, List<Event> events) {
        this.state = state;
        this.block = block;
        this.end = new DecisionEnd(state, block, events);
    }

    /**
     * Does the work that comes before the transactions, and does not depend on them.
     *
     * @return whether a backlog of pruned votes remains
     */
    boolean beginBlock() {
        closeOverdue();
        return Prunings.advance(state, DROPPED_PARTS, this);
    }

    /** Drops pruned votes until none are left, or a step has reached this much work. */
    void dropBacklog(long work) {
        long until = state.meter().used() + work;
        boolean remaining = true;
        while (remaining && state.meter().used() < until) {
            remaining = Prunings.advance(state, PARTS_PER_STEP, this);
        }
    }

    private void closeOverdue() {
        for (int closed = 0; closed < CLOSINGS; closed++) {
            Optional<Long> due = Deadlines.due(state, block.time());
            if (due.isEmpty()) {
                return;
            }
            end.expire(Decisions.topicAt(state, due.get())
                    .flatMap(topic -> Decisions.find(state, topic))
                    .orElseThrow(() -> new IllegalStateException("a decision with a deadline is missing")));
        }
    }

    @Override
    public void vote(Ballot ballot, boolean result) {
        long kept = result ? Charges.ofValue(ballot.value()) : 0;
        release(ownerOf(ballot.instance()), Charges.of(ballot.instance(), ballot.value()) - kept);
    }

    @Override
    public void sealedBallot(SealedBallot ballot, boolean result) {
        long revealed = ballot.reveal()
                .filter(open -> !result)
                .map(open -> Charges.ofValue(open.value()))
                .orElse(0L);
        release(ownerOf(ballot.instance()), Charges.ofCommitment(ballot.instance()) + revealed);
    }

    @Override
    public void electors(Decision decision, List<Elector> electors) {
        release(decision.opening().opener(), Charges.of(electors));
    }

    /** The owner of an instance never changes, so the owner is the sender that was charged for its votes. */
    private PublicKey ownerOf(String instance) {
        return Instance.find(state, instance)
                .map(Instance::key)
                .orElseThrow(() -> new IllegalStateException("an instance that voted is missing"));
    }

    private void release(PublicKey holder, long bytes) {
        Usage.of(state, holder).plus(new Usage(0, 0, 0, -bytes)).store(state, holder);
    }
}
