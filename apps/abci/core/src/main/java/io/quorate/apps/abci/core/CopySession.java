package io.quorate.apps.abci.core;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.core.AdapterFinding.Code;
import io.quorate.apps.abci.core.AttestedLog.Agreement;
import io.quorate.apps.abci.core.AttestedLog.FinalEntry;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.CopyState;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Drives the application from the handshake until it is lost. The follower and the pool use it in turns, so that no
 * check overlaps a commit, and neither a flood of entries nor one of transactions keeps the other waiting for long.
 */
final class CopySession {
    private static final long TICK_MILLIS = 250;
    private static final long LAG_MILLIS = 10_000;

    private final SessionContext context;
    private final EntryFollower follower;
    private final CopyAttester attester;
    private final TxPool pool;
    private final TxBatcher batcher;

    /** The log's newest index when the session began; empty until the node has told it. */
    private Optional<Long> target = Optional.empty();

    private long newest;
    private boolean busy;
    private boolean followerWasLast;
    private long turnBegan;
    private long idleAt;
    /** The follower has had to reach {@code awaited} since {@code awaitedSince}. */
    private long awaited;

    private long awaitedSince;
    private long answeredAt;

    CopySession(SessionContext context, CopyState state) {
        this.context = context;
        follower = new EntryFollower(context, state, this::committed, this::advance);
        attester = new CopyAttester(context, follower, this::onAgreement);
        pool = new TxPool(context);
        batcher = new TxBatcher(context, pool, this::advance);
    }

    void start() {
        answeredAt = context.effects.steadyMillis();
        postponeIdleBatch();
        attester.start();
        tick();
    }

    AdapterStatus status() {
        CopyState state = follower.state();
        return new AdapterStatus(
                state, Math.max(newest, state.getIndex()), attester.matched(), pool.size(), context.findings());
    }

    Optional<FinalEntry> executing() {
        return follower.executing();
    }

    void submit(ByteString tx, boolean execute, Consumer<TxAdmission> answer) {
        pool.add(follower.state(), tx, execute, answer);
        schedule();
    }

    PoolContents pool(int limit) {
        return pool.contents(limit);
    }

    void refuseAll(AdapterFinding reason) {
        pool.refuseAll(reason);
    }

    private void onAgreement(Agreement agreement) {
        newest = agreement.newest();
        if (follower.state().getIndex() >= awaited) {
            // The new entries may be as old as the node's previous answer.
            awaited = newest;
            awaitedSince = answeredAt;
        }
        answeredAt = context.effects.steadyMillis();
        reportLag();
        if (target.isEmpty()) {
            target = Optional.of(newest);
        }
        advance();
    }

    private void committed(AbciBlock block) {
        pool.committed(block);
        batcher.committed();
        postponeIdleBatch();
        context.effects.committed(block);
    }

    private void advance() {
        attester.update();
        if (context.isStopped()) {
            status().refusal().ifPresent(pool::refuseAll);
        } else if (hasCaughtUp() && batcher.hasTried()) {
            // The Cosmos SDK answers wrongly between its start and its first block.
            context.clear(Code.CATCHING_UP);
        }
        schedule();
    }

    private boolean hasCaughtUp() {
        return target.isPresent() && follower.state().getIndex() >= target.get();
    }

    private void schedule() {
        if (busy || context.isStopped()) {
            return;
        }
        CopyState state = follower.state();
        boolean poolHasWork = hasCaughtUp() && (pool.hasArrivals() || batcher.hasWork(state));
        if (!poolHasWork && !follower.hasWork()) {
            return;
        }
        busy = true;
        turnBegan = context.effects.steadyMillis();
        followerWasLast = follower.hasWork() && !(poolHasWork && followerWasLast);
        if (followerWasLast) {
            follower.turn(this::endTurn);
        } else {
            pool.turn(state, () -> batcher.turn(state, this::endTurn));
        }
    }

    private void endTurn() {
        busy = false;
        advance();
    }

    private void tick() {
        if (context.settings.idleMillis() > 0 && context.effects.steadyMillis() >= idleAt) {
            batcher.wantBlock();
            postponeIdleBatch();
        }
        reportLag();
        if (follower.state().getParams().getAbci().getVoteExtensionsEnableHeight() > 0) {
            context.report(
                    Code.VOTE_EXTENSIONS, "the application has enabled vote extensions, which it will never get");
        } else {
            context.clear(Code.VOTE_EXTENSIONS);
        }
        advance();
        context.effects.after(TICK_MILLIS, this::tick);
    }

    /** Each adapter waits for another time, so that the first one's batch usually spares the others theirs. */
    private void postponeIdleBatch() {
        long interval = context.settings.idleMillis();
        idleAt = context.effects.steadyMillis() + interval + Math.floorMod(context.effects.random(), interval / 2 + 1);
    }

    private void reportLag() {
        long now = context.effects.steadyMillis();
        boolean behind = follower.state().getIndex() < awaited && now - awaitedSince > LAG_MILLIS;
        if (!context.isStopped() && (behind || (busy && now - turnBegan > LAG_MILLIS))) {
            context.report(
                    Code.LAG,
                    "the application is over " + LAG_MILLIS / 1_000 + " seconds behind: it has finished entry "
                            + follower.state().getIndex() + " of " + status().newest());
        } else {
            context.clear(Code.LAG);
        }
    }
}
