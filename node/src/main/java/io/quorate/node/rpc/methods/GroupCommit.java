package io.quorate.node.rpc.methods;

import io.quorate.node.rpc.methods.TransactionSubmitter.Completion;
import io.quorate.protocol.mempool.BacklogLimit;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Lets concurrent calls of one key share a transaction, so that validators check one signature for all of them
 * (consistency.md, Shared transactions). No timer collects calls: a group leaves once it has a quarter as many calls as
 * are in flight, which for a few callers is at once. At most one transaction's worth of calls waits for each key.
 * Thread-safe.
 */
final class GroupCommit {
    private static final int IN_FLIGHT_PER_WAITING = 4;

    /** Leaves room for the longest key and signature, and for the framing of each operation. */
    private static final int MAX_BYTES = Transaction.MAX_BYTES - (12 << 10);

    /** The keys that have calls in flight. This object guards the map and the fields of its lanes. */
    private final Map<String, Lane> lanes = new HashMap<>();

    private final Function<Duration, CompletableFuture<Boolean>> timeouts;
    private final Executor completions;

    /**
     * @param timeouts starts the timeout of a call: a future that then completes with true, unless it is complete
     * @param completions answers the calls that have timed out
     */
    GroupCommit(Function<Duration, CompletableFuture<Boolean>> timeouts, Executor completions) {
        this.timeouts = timeouts;
        this.completions = completions;
    }

    /** The first operations that fit into one transaction, and at least one. */
    static List<byte[]> fitting(List<byte[]> operations) {
        int count = 1;
        int bytes = operations.getFirst().length;
        while (count < Math.min(operations.size(), Transaction.MAX_OPERATIONS)
                && bytes + operations.get(count).length <= MAX_BYTES) {
            bytes += operations.get(count++).length;
        }
        return operations.subList(0, count);
    }

    /** Signs and submits a new transaction, and waits for it up to the timeout. */
    interface Signing {
        Submitted send(List<byte[]> operations, Duration timeout);
    }

    /** A transaction in flight. Its future completes in bounded time. */
    record Submitted(Transaction transaction, CompletableFuture<Completion> completion) {
        CompletableFuture<Sent> whenEnded() {
            return completion.thenApply(done -> new Sent(transaction, done));
        }
    }

    record Sent(Transaction transaction, Completion completion) {}

    /** The last transaction of a call, and its place there. If that has {@linkplain #hasFailed failed}, the call was alone in it. */
    record Place(Sent sent, int index) {}

    private static final class Pending {
        private final byte[] operation;
        private final Duration timeout;
        private final CompletableFuture<Place> answer = new CompletableFuture<>();

        /** The answer if the call times out now; empty until it is sent. Its lane guards this field. */
        private Optional<Place> ifTimedOut = Optional.empty();

        Pending(byte[] operation, Duration timeout) {
            this.operation = operation;
            this.timeout = timeout;
        }
    }

    /**
     * Sends an operation, now or with later ones. It takes effect at most once. Its timeout starts now, and covers the
     * wait for a group and all attempts.
     *
     * @param key calls share a transaction only if this is equal, and their {@code signing} is then interchangeable
     * @param shares false for an operation that gets a transaction of its own, after those that wait
     */
    CompletableFuture<Place> add(String key, Signing signing, byte[] operation, boolean shares, Duration timeout) {
        Pending call = new Pending(operation, timeout);
        Lane lane;
        synchronized (this) {
            lane = lanes.computeIfAbsent(key, first -> new Lane(key, signing));
            lane.releaseIf(!shares || lane.bytes + operation.length > MAX_BYTES);
            lane.waiting.add(call);
            lane.bytes += operation.length;
            lane.releaseIf(!shares || lane.isDue());
        }
        lane.drain();
        CompletableFuture<Boolean> timer = timeouts.apply(timeout);
        var _ = timer.thenAccept(passed -> {
            if (passed) {
                completions.execute(() -> lane.expire(call));
            }
        });
        return call.answer.whenComplete((place, fault) -> timer.complete(false));
    }

    /** The calls of one key. Calls wait only while others are in flight, whose end lets them leave. */
    private final class Lane {
        private final String key;
        private final Signing signing;
        private final Deque<List<Pending>> released = new ArrayDeque<>();
        private final List<Pending> waiting = new ArrayList<>();
        private int bytes;
        private int inFlight;

        Lane(String key, Signing signing) {
            this.key = key;
            this.signing = signing;
        }

        boolean isDue() {
            return waiting.size() >= Math.min(inFlight / IN_FLIGHT_PER_WAITING, Transaction.MAX_OPERATIONS);
        }

        void releaseIf(boolean condition) {
            if (condition && !waiting.isEmpty()) {
                released.add(List.copyOf(waiting));
                inFlight += waiting.size();
                waiting.clear();
                bytes = 0;
            }
        }

        /**
         * Sends the released groups in their order. A caller waits here while another signs, so that groups cannot pile
         * up. Other keys are not held up.
         */
        void drain() {
            synchronized (GroupCommit.this) {
                if (released.isEmpty()) {
                    // The thread that completes the calls of all keys must not wait for this one's signatures.
                    return;
                }
            }
            synchronized (this) {
                for (Optional<List<Pending>> group = next(); group.isPresent(); group = next()) {
                    send(group.get(), false);
                }
            }
        }

        private Optional<List<Pending>> next() {
            synchronized (GroupCommit.this) {
                return Optional.ofNullable(released.poll());
            }
        }

        /** A timeout names a transaction that the caller can look up, so a call that still waits is sent first. */
        synchronized void expire(Pending call) {
            synchronized (GroupCommit.this) {
                releaseIf(waiting.contains(call));
            }
            drain();
            call.ifTimedOut.ifPresent(call.answer::complete);
        }

        /** Excludes {@link #expire}, so that the transaction which a timeout names is the last one of its call. */
        private synchronized void sendAgain(List<Pending> calls) {
            List<Pending> open =
                    calls.stream().filter(call -> !call.answer.isDone()).toList();
            if (!open.isEmpty()) {
                send(open, true);
            }
            if (open.size() < calls.size()) {
                landed(calls.size() - open.size());
            }
        }

        private CompletableFuture<Sent> submit(List<Pending> group) {
            Submitted submitted = signing.send(
                    group.stream().map(call -> call.operation).toList(),
                    Collections.max(group.stream().map(call -> call.timeout).toList()));
            Sent timedOut = new Sent(submitted.transaction(), new Completion.TimedOut());
            for (int index = 0; index < group.size(); index++) {
                group.get(index).ifTimedOut = Optional.of(new Place(timedOut, index));
            }
            return submitted.whenEnded();
        }

        private void send(List<Pending> group, boolean again) {
            // Composing turns whatever signing throws into a failed future, so that no group stays in flight for ever.
            var _ = CompletableFuture.completedFuture(group)
                    .thenCompose(this::submit)
                    .whenComplete((sent, fault) -> {
                        if (fault != null) {
                            landed(group.size());
                            group.forEach(call -> call.answer.completeExceptionally(fault));
                        } else {
                            settle(group, sent, again);
                        }
                    });
        }

        /**
         * A call is sent again only if its transaction certainly had no effect, so never after a timeout. Even the call
         * that failed is, because it has seen the effects of the calls before it, which were then undone.
         */
        private void settle(List<Pending> group, Sent sent, boolean again) {
            OptionalInt failed = failedOperation(sent.completion());
            if (group.size() == 1 || !hasFailed(sent.completion())) {
                landed(group.size());
                for (int index = 0; index < group.size(); index++) {
                    group.get(index).answer.complete(new Place(sent, index));
                }
            } else if (failed.isPresent() && !again) {
                List<Pending> others = new ArrayList<>(group);
                Pending suspect = others.remove(failed.getAsInt());
                sendAgain(others);
                sendAgain(List.of(suspect));
            } else {
                group.forEach(call -> sendAgain(List.of(call)));
            }
        }

        private void landed(int calls) {
            synchronized (GroupCommit.this) {
                inFlight -= calls;
                releaseIf(isDue());
                if (inFlight == 0) {
                    lanes.remove(key);
                }
            }
            drain();
        }
    }

    /**
     * Whether a transaction has failed or was refused, and one of its operations may be the cause. Calls for which there was no room are not
     * sent again, since a signature for each would multiply the load that an overloaded node has just refused.
     */
    static boolean hasFailed(Completion completion) {
        return (completion instanceof Completion.Rejected refused && !BacklogLimit.isForLackOfRoom(refused.rejection()))
                || failedOperation(completion).isPresent();
    }

    static OptionalInt failedOperation(Completion completion) {
        return completion instanceof Completion.Final done
                        && done.transaction().result() instanceof TransactionResult.Failed failed
                ? OptionalInt.of(failed.operation())
                : OptionalInt.empty();
    }
}
