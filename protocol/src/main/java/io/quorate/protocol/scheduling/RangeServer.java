package io.quorate.protocol.scheduling;

import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.Scheduler;
import io.quorate.protocol.limits.ServingTime;
import io.quorate.protocol.limits.Slice;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.TrafficClass;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Answers requests for ranges of final blocks (network.md, Serving). It reads one block in each slice, outside the
 * replica's thread, so a slow disk delays no vote. An answer waits while its connection has no room, or its peer has used up its time. Thread-safe.
 */
public final class RangeServer {
    /** How soon an answer looks again whether its connection has room. */
    private static final long ROOM_POLL_NANOS = 10_000_000;

    private final BlockStore store;
    private final Supplier<Height> released;
    private final Network network;
    private final PeerLimits limits;
    private final ServingTime time;
    private final Scheduler<Slice> queue;

    /** The unfinished answers to each peer, oldest first. Only the first has a slice in the queue. Guarded by this. */
    private final Map<PeerId, Deque<Answer>> answers = new TreeMap<>();

    /**
     * Creates a server whose slices the caller must run: see {@link #queue}.
     *
     * @param released the final height after the replica's last complete step. The store may hold a higher block
     *     already, whose finalization contains a vote of this node that is not durable yet (consensus.md, Persist
     *     before send)
     */
    public RangeServer(BlockStore store, Supplier<Height> released, Network network, PeerLimits limits) {
        this.store = store;
        this.released = released;
        this.network = network;
        this.limits = limits;
        this.time = new ServingTime(limits.tree());
        this.queue = Scheduler.waitingFor(task -> ((Answer) task.work()).waitNanos());
    }

    /** Returns the slices that wait for a worker. */
    public Scheduler<Slice> queue() {
        return queue;
    }

    /** Queues a request, which ends the oldest answer to a peer that has too many. Never blocks. */
    public void receive(PeerId from, Message.RangeRequest request) {
        add(new Answer(from, request)).ifPresent(Answer::enqueue);
    }

    /** Returns the answer that has become the first, if any. */
    private synchronized Optional<Answer> add(Answer answer) {
        Deque<Answer> waiting = answers.computeIfAbsent(answer.peer, first -> new ArrayDeque<>());
        Optional<Answer> before = Optional.ofNullable(waiting.peekFirst());
        waiting.addLast(answer);
        while (waiting.size() > Message.RangeRequest.MAX_IN_FLIGHT) {
            waiting.removeFirst();
        }
        return Optional.of(waiting.getFirst()).filter(first -> !before.equals(Optional.of(first)));
    }

    private synchronized boolean isFirst(Answer answer) {
        Deque<Answer> waiting = answers.get(answer.peer);
        return waiting != null && waiting.getFirst().equals(answer);
    }

    /** Ends an answer unless it was replaced, and all that wait behind it if {@code withRest} is set. Returns the next, if any. */
    private synchronized Optional<Answer> remove(Answer answer, boolean withRest) {
        if (!isFirst(answer)) {
            return Optional.empty();
        }
        Deque<Answer> waiting = Objects.requireNonNull(answers.get(answer.peer));
        waiting.removeFirst();
        if (withRest || waiting.isEmpty()) {
            answers.remove(answer.peer);
            return Optional.empty();
        }
        return Optional.of(waiting.getFirst());
    }

    private final class Answer implements Slice {
        private final PeerId peer;
        private final ResourceScope scope;
        private final Message.RangeRequest request;
        private int blocks;
        private long bodyBytes;
        private long certificateBytes;
        private boolean hasMore;

        Answer(PeerId peer, Message.RangeRequest request) {
            this.peer = peer;
            this.scope = limits.connection(peer);
            this.request = request;
        }

        long waitNanos() {
            boolean isReplaced = !isFirst(this);
            return isReplaced || network.hasRoom(peer, TrafficClass.CATCH_UP)
                    ? time.waitNanos(scope.parent())
                    : ROOM_POLL_NANOS;
        }

        void enqueue() {
            queue.add(new Scheduler.Task<>(
                    scope, limits.tree().capacity(Resource.QUEUED_REQUESTS), 1, this, () -> remove(this, true)));
        }

        private void end() {
            remove(this, false).ifPresent(Answer::enqueue);
        }

        @Override
        public Runnable run() {
            hasMore = false;
            if (isFirst(this)) {
                time.answer(scope.parent(), this::sendNext);
            }
            return hasMore ? this::enqueue : this::end;
        }

        private void sendNext() {
            Height height = request.from().plus(blocks);
            Optional<Block> block = height.isAfter(released.get())
                    ? Optional.empty()
                    : BlockStore.ifReadable(() -> store.block(height));
            if (block.isEmpty()) {
                return;
            }
            Optional<Certificate> finalization = BlockStore.ifReadable(() -> finalization(height));
            network.send(peer, new Message.BlockResponse(block.get(), finalization));
            blocks++;
            bodyBytes += block.get().header().bodySize();
            certificateBytes += finalization.map(Certificate::signatureBytes).orElse(0);
            hasMore = blocks < Math.min(request.count(), Message.RangeRequest.MAX_BLOCKS)
                    && bodyBytes < Message.RangeRequest.MAX_BYTES
                    && certificateBytes < Message.RangeRequest.MAX_CERTIFICATE_BYTES;
        }

        private Optional<Certificate> finalization(Height height) {
            Optional<Certificate> own = store.finalization(height);
            if (own.isPresent() || blocks > 0 || store.oldest().isAfter(height)) {
                return own;
            }
            // The first block always comes with a proof, if necessary the finalization of a descendant. Otherwise the
            // peer could not use a range in which no block has its own.
            return store.finalizationFrom(height).filter(this::isReleased);
        }

        private boolean isReleased(Certificate finalization) {
            Optional<Block> block = store.block(finalization.subject().block());
            return block.isPresent() && !block.get().height().isAfter(released.get());
        }
    }
}
