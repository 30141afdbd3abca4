package io.quorate.node.rpc.methods;

import io.quorate.node.rpc.methods.TransactionSubmitter.Completion;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/**
 * Lets concurrent calls of one key share a transaction, so that validators check one signature for all of them
 * (consistency.md, Shared transactions). There is no timer: a group leaves once it has a quarter as many calls as are
 * in flight, which for a few callers is at once. At most one transaction's worth of calls waits for each key.
 * Thread-safe.
 */
final class GroupCommit {
    private static final int IN_FLIGHT_PER_WAITING = 4;

    /** Leaves room for the longest key and signature, and for the framing of each operation. */
    private static final int MAX_BYTES = Transaction.MAX_BYTES - (12 << 10);

    /** The keys that have calls in flight. This object guards the map and the fields of its lanes. */
    private final Map<String, Lane> lanes = new HashMap<>();

    /** Signs and submits a new transaction. Its future completes in bounded time. */
    interface Signing {
        CompletableFuture<Sent> send(List<byte[]> operations);
    }

    record Sent(Transaction transaction, Completion completion) {}

    /** The last transaction of a call, and its place there. If that failed or was refused, the call was alone in it. */
    record Place(Sent sent, int index) {}

    private record Pending(Bytes operation, CompletableFuture<Place> answer) {}

    /**
     * Sends an operation, now or with later ones. It takes effect at most once.
     *
     * @param key calls share a transaction only if this is equal, and their {@code signing} is then interchangeable
     * @param shares false for an operation that gets a transaction of its own, after those that wait
     */
    CompletableFuture<Place> add(String key, Signing signing, byte[] operation, boolean shares) {
        Pending call = new Pending(Bytes.of(operation), new CompletableFuture<>());
        Lane lane;
        synchronized (this) {
            lane = lanes.computeIfAbsent(key, first -> new Lane(key, signing));
            lane.releaseIf(!shares || lane.bytes + operation.length > MAX_BYTES);
            lane.waiting.add(call);
            lane.bytes += operation.length;
            lane.releaseIf(!shares || lane.isDue());
        }
        lane.drain();
        return call.answer();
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
        synchronized void drain() {
            for (Optional<List<Pending>> group = next(); group.isPresent(); group = next()) {
                send(group.get(), false);
            }
        }

        private Optional<List<Pending>> next() {
            synchronized (GroupCommit.this) {
                return Optional.ofNullable(released.poll());
            }
        }

        private void send(List<Pending> group, boolean again) {
            // Composing turns whatever signing throws into a failed future, so that no group stays in flight for ever.
            var unused = CompletableFuture.completedFuture(group.stream()
                            .map(call -> call.operation().toBytes())
                            .toList())
                    .thenCompose(signing::send)
                    .whenComplete((sent, fault) -> {
                        if (fault != null) {
                            landed(group);
                            group.forEach(call -> call.answer().completeExceptionally(fault));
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
            if (group.size() == 1 || (failed.isEmpty() && !(sent.completion() instanceof Completion.Rejected))) {
                landed(group);
                for (int index = 0; index < group.size(); index++) {
                    group.get(index).answer().complete(new Place(sent, index));
                }
            } else if (failed.isPresent() && !again) {
                List<Pending> others = new ArrayList<>(group);
                Pending suspect = others.remove(failed.getAsInt());
                send(others, true);
                send(List.of(suspect), true);
            } else {
                group.forEach(call -> send(List.of(call), true));
            }
        }

        private void landed(List<Pending> group) {
            synchronized (GroupCommit.this) {
                inFlight -= group.size();
                releaseIf(isDue());
                if (inFlight == 0) {
                    lanes.remove(key);
                }
            }
            drain();
        }
    }

    private static OptionalInt failedOperation(Completion completion) {
        return completion instanceof Completion.Final done
                        && done.transaction().result() instanceof TransactionResult.Failed failed
                ? OptionalInt.of(failed.operation())
                : OptionalInt.empty();
    }
}
