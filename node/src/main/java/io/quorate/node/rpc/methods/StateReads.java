package io.quorate.node.rpc.methods;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.AsOf;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.chain.ChainFailures;
import io.quorate.node.health.Progress;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.Workers;
import io.quorate.node.rpc.methods.TransactionSubmitter.Completion;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * Runs a query on one durable snapshot of the state that is as recent as the caller requires (consistency.md, Reads).
 * A read that has to wait blocks no thread, takes one of its client's slots, and resumes on a worker at its client's
 * cost. Thread-safe.
 */
public final class StateReads {
    /** In these states a node expects newer blocks soon, so a read waits for them unless the node lags. */
    private static final Set<Progress> ADVANCING = EnumSet.of(Progress.STARTING, Progress.CATCHING_UP, Progress.BEHIND);

    private static final Set<String> NO_MEMBER_KEY =
            Set.of(ChainFailures.UNKNOWN_SENDER.code(), ChainFailures.KEY_REVOKED.code());

    private final NodeService node;
    private final TransactionSubmitter submitter;
    private final Workers workers;

    private final Capacity slots;
    private final Duration timeout;
    private final HeightWaiters heights;

    /** @param timeout maximum time for all waits of one read, unless it is linearizable */
    StateReads(NodeService node, TransactionSubmitter submitter, Workers workers, Capacity slots, Duration timeout) {

        this.node = node;
        this.submitter = submitter;
        this.workers = workers;

        this.slots = slots;
        this.timeout = timeout;
        this.heights = new HeightWaiters(node);
    }

    /** Computes a result from a snapshot, which is closed afterwards. */
    public interface Query<T> {
        T of(StateSnapshot state, AsOf asOf) throws RpcException;
    }

    /** Begins a read on the calling thread, which must be an RPC thread. */
    public <T> CompletableFuture<RpcAnswer<T>> read(ReadOptions options, Caller caller, Query<T> query) {
        Read<T> read = new Read<>(options, caller, query);
        read.run(read::attempt);
        return read.answer;
    }

    /** Queues a read for a worker. Any thread may call this. */
    public <T> CompletableFuture<RpcAnswer<T>> queue(ReadOptions options, Caller caller, Query<T> query) {
        Read<T> read = new Read<>(options, caller, query);
        read.resume(read::attempt);
        return read.answer;
    }

    /** A long poll for a block, with the usual timeout of a read. */
    <T> CompletableFuture<RpcAnswer<T>> poll(Height awaited, ReadOptions options, Caller caller, Query<T> query) {
        return poll(head -> !awaited.isAfter(head), timeout, options, caller, query);
    }

    /**
     * A long poll: waits until a condition holds or the time is over, and then reads. A node that would refuse the read
     * as stale does not wait.
     *
     * @param ready gets the height of the newest block, at first and after new blocks, and must be cheap
     */
    public <T> CompletableFuture<RpcAnswer<T>> poll(
            Predicate<Height> ready, Duration wait, ReadOptions options, Caller caller, Query<T> query) {
        if (wait.isZero() || ready.test(node.durable())) {
            return read(options, caller, query);
        }
        // Only the second read has to be linearizable.
        Read<AsOf> waiting = new Read<>(
                options.allowsStale() ? options : ReadOptions.DEFAULT, caller, (state, asOf) -> asOf, ready, wait);
        waiting.run(waiting::attempt);
        return waiting.answer.thenCompose(waited -> {
            // An empty answer in place of a refusal would make the caller ask again at once.
            if (waited instanceof RpcAnswer.Failure<AsOf> failure && !waiting.expired) {
                return CompletableFuture.completedFuture(new RpcAnswer.Failure<>(failure.error()));
            }
            return queue(options, caller, query);
        });
    }

    /** The validators of the block after a snapshot. */
    ValidatorSet setAfter(AsOf asOf) throws RpcException {
        Height height = asOf.height();
        return node.blocks()
                .header(height)
                .map(BlockHeader::epoch)
                .flatMap(epoch -> node.blocks()
                        .epoch(epoch.next())
                        .filter(next -> next.height().equals(height))
                        .or(() -> node.blocks().epoch(epoch)))
                .orElseThrow(() ->
                        stale("block " + height + " was pruned during the read").asException())
                .set();
    }

    private interface Step {
        void run() throws RpcException;
    }

    /** One read. Its steps run one after the other; the timeout may end it between two of them. */
    private final class Read<T> {
        private final CompletableFuture<RpcAnswer<T>> answer = new CompletableFuture<>();
        private final Caller caller;
        private final Query<T> query;
        private final Predicate<Height> ready;
        private final boolean allowsStale;
        private Duration limit;
        private boolean needsBarrier;
        private Height minHeight;
        private Optional<Future<?>> timer = Optional.empty();

        /** The snapshot while no step uses it. Whoever takes it closes it. */
        private final AtomicReference<Optional<StateSnapshot>> held = new AtomicReference<>(Optional.empty());

        private volatile Future<?> awaited = answer;
        private volatile boolean expired;
        private volatile RpcError onTimeout = overloaded();

        Read(ReadOptions options, Caller caller, Query<T> query) {
            this(options, caller, query, head -> true, timeout);
        }

        Read(ReadOptions options, Caller caller, Query<T> query, Predicate<Height> ready, Duration limit) {
            this.ready = ready;
            this.limit = limit;
            this.caller = caller;
            this.query = query;
            // Stale reads are expected under quorate inspect.
            this.allowsStale = options.allowsStale()
                    || node.progress() == Progress.STOPPED
                    || node.progress() == Progress.BEFORE_GENESIS;
            this.needsBarrier = options.isLinearizable();
            long peerHeight =
                    allowsStale ? 0 : node.consensus().credibleTarget().orElse(0L);
            this.minHeight = new Height(Math.max(options.minHeight().number(), peerHeight));
            var _ = answer.whenComplete((done, failure) -> release());
        }

        void attempt() throws RpcException {
            BlockHeader head = node.blocks().head().orElseThrow().block().header();
            boolean tooOld = !allowsStale && node.isOutdated(head);
            if (tooOld && !ADVANCING.contains(node.progress())) {
                throw outdated(head).asException();
            }
            if (!allowsStale || minHeight.isAfter(head.height())) {
                // Clients make a bounded read before a write, to find out whether this node would finalize it.
                requireNoLag();
            }
            if (minHeight.isAfter(head.height())) {
                await(
                        heights.when(minHeight),
                        // The caller may have the height from another chain.
                        stale("this node has not reached block " + minHeight + withinTimeout())
                                .with("chainId", node.genesis().chain().toString()),
                        this::attempt);
            } else if (needsBarrier) {
                writeBarrier();
            } else if (tooOld) {
                await(heights.when(head.height().next()), outdated(head), this::attempt);
            } else if (!ready.test(head.height())) {
                await(heights.when(head.height().next()), stale("nothing new arrived"), this::attempt);
            } else {
                takeSnapshot();
            }
        }

        /** A transaction that is made now executes after everything that is final now, on whichever node. */
        private void writeBarrier() throws RpcException {
            needsBarrier = false;
            // This is a write, which may take as long as the caller allows.
            limit = caller.finalityTimeout(timeout);
            if (timer.isPresent()) {
                startTimer();
            }
            RpcError timedOut = stale("no quorum confirmed the linearizable read within " + limit.toMillis() + " ms");
            CompletableFuture<Completion> written = submitter.writeEmpty(caller, limit);
            // Both timers end together. Only that of this read answers, or the two would race.
            CompletableFuture<Completion> ended = written.thenCompose(
                    completion -> completion instanceof Completion.TimedOut ? new CompletableFuture<>() : written);
            await(ended, timedOut, () -> {
                Completion completion = written.join();
                if (completion instanceof Completion.Final) {
                    takeSnapshot();
                } else if (completion instanceof Completion.Rejected refused) {
                    fail(barrierRefused(refused.rejection()));
                } else {
                    fail(overloaded());
                }
            });
        }

        private void takeSnapshot() throws RpcException {
            StateSnapshot state = node.blocks().snapshot();
            Height height = state.height();
            held.set(Optional.of(state));
            if (height.isAfter(node.durable())) {
                // This snapshot is kept: on a busy node a later one might never be durable when it is taken.
                await(
                        heights.when(height),
                        stale("this node's disk has not synced block " + height + withinTimeout()),
                        this::query);
            } else {
                query();
            }
        }

        private void query() {
            timer.ifPresent(running -> running.cancel(false));
            held.getAndSet(Optional.empty()).map(this::queryAndClose).ifPresent(answer::complete);
        }

        private RpcAnswer<T> queryAndClose(StateSnapshot state) {
            try (state) {
                Optional<AsOf> asOf =
                        node.blocks().header(state.height()).map(header -> AsOf.of(header, node.isOutdated(header)));
                if (asOf.isEmpty()) {
                    return new RpcAnswer.Failure<>(stale("block " + state.height() + " was pruned during the read"));
                }
                try {
                    return new RpcAnswer.Result<>(query.of(state, asOf.get()));
                } catch (RpcException e) {
                    return new RpcAnswer.Failure<>(withSnapshot(asOf.get(), e.error()));
                }
            }
        }

        private void await(CompletableFuture<?> event, RpcError timedOut, Step next) throws RpcException {
            awaited = event;
            onTimeout = timedOut;
            if (timer.isEmpty()) {
                Lease slot = slots.reserve(caller.from(), 1, () -> fail(overloaded()))
                        .orElseThrow(() -> overloaded().asException());
                var _ = answer.whenComplete((done, failure) -> slot.close());
                startTimer();
            }
            var _ = event.whenComplete((done, failure) -> resume(next));
        }

        private void startTimer() {
            timer.ifPresent(earlier -> earlier.cancel(false));
            Future<?> running = workers.after(limit, () -> {
                expired = true;
                fail(onTimeout);
            });
            timer = Optional.of(running);
            var _ = answer.whenComplete((done, failure) -> running.cancel(false));
        }

        void resume(Step next) {
            if (!answer.isDone()) {
                onTimeout = overloaded();
                workers.runUntil(answer, caller.from(), () -> run(next), () -> fail(overloaded()));
            }
        }

        void run(Step step) {
            try {
                if (!answer.isDone()) {
                    step.run();
                }
            } catch (RpcException e) {
                fail(e.error());
            } catch (RuntimeException | Error e) {
                answer.completeExceptionally(e); // the caller must get a response
            }
            if (answer.isDone()) {
                release(); // the timeout may have come during the step
            }
        }

        private void fail(RpcError error) {
            answer.complete(new RpcAnswer.Failure<>(error));
        }

        private void release() {
            awaited.cancel(false);
            held.getAndSet(Optional.empty()).ifPresent(StateSnapshot::close);
        }
    }

    private void requireNoLag() throws RpcException {
        Optional<Rejection> refusal = LagRefusal.of(node);
        if (refusal.isPresent()) {
            throw TransactionMethods.withRetry(
                            refusal.get(),
                            RpcError.of(ErrorCode.STALE, refusal.get().message()))
                    .asException();
        }
    }

    private String withinTimeout() {
        return " within " + timeout.toMillis() + " ms";
    }

    private static RpcError outdated(BlockHeader head) {
        return RpcError.of(
                ErrorCode.STALE,
                "this node is stale: its newest final block, " + head.height() + ", is from "
                        + Instant.ofEpochMilli(head.time().millis())
                        + "; try another node, or read with consistency \"stale\"");
    }

    private static RpcError barrierRefused(Rejection rejection) {
        if (NO_MEMBER_KEY.contains(rejection.code())) {
            return RpcError.of(
                    ErrorCode.STALE,
                    "this node serves no linearizable reads, as its node key is not an active key of a member ("
                            + rejection.code()
                            + "): use a member's node, or prove the key with quorate member prove-key --role node,"
                            + " and have an owner add it with quorate member add-key");
        }
        return TransactionMethods.withRetry(
                rejection,
                stale("the empty transaction of the linearizable read was refused (" + rejection.code() + ")"));
    }

    static RpcError stale(String reason) {
        return RpcError.of(ErrorCode.STALE, reason + ": retry, or use another node");
    }

    private static RpcError overloaded() {
        return RpcError.of(ErrorCode.OVERLOADED, "too many calls are waiting: retry later");
    }

    /** Adds the snapshot to an error, and marks a stale read in the message, since "not found" may then be outdated. */
    private static RpcError withSnapshot(AsOf asOf, RpcError error) {
        String message = error.message() + (asOf.stale() ? " (stale read, as of block " + asOf.height() + ")" : "");
        return new RpcError(error.code(), message, error.data()).with("asOf", Json.of(asOf));
    }
}
