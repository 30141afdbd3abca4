package io.quorate.network.p2p;

import io.quorate.network.limits.WorkerPool;
import io.quorate.network.p2p.connection.MessageCodec;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.limits.Scheduler;
import io.quorate.protocol.limits.Slice;
import io.quorate.protocol.types.Message;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Decodes long messages beside the event loops (network.md, Scheduling). Decoding one can take most of a second and
 * cannot be interrupted, so a member, like the whole public, uses only one thread at a time. Waiting messages count as
 * partial ones, and the largest sender loses one when there is no room. Thread-safe.
 */
final class DecoderPool implements AutoCloseable {
    /** A message of this length takes at most a few milliseconds, and is decoded on its event loop. */
    static final int MAX_INLINE_BYTES = 64 * 1024;

    private final MessageCodec codec;
    private final Rate time;
    private final Capacity room;
    private final Set<Optional<String>> busyMembers =
            new ConcurrentSkipListSet<>(Comparator.comparing(member -> member.orElse("")));
    private final Scheduler<Slice> scheduler = new Scheduler<>(this::waitNanos);
    private final WorkerPool workers;

    DecoderPool(MessageCodec codec, LimitTree limits, int threads) {
        this.codec = codec;
        this.time = limits.rate(Resource.PEER_READ_TIME);
        this.room = limits.capacity(Resource.PARTIAL_MESSAGES);
        this.workers = new WorkerPool("p2p-decoder", threads, scheduler);
    }

    private long waitNanos(ResourceScope sender) {
        return busyMembers.contains(sender.memberName()) ? Long.MAX_VALUE : time.waitNanos(sender);
    }

    /** Returns the message, or nothing if it was dropped. The result fails with whatever the codec throws. */
    CompletableFuture<Optional<Message>> decode(ResourceScope sender, byte[] bytes) {
        CompletableFuture<Optional<Message>> result = new CompletableFuture<>();
        scheduler.add(task(sender, bytes, result));
        return result;
    }

    private Scheduler.Task<Slice> task(
            ResourceScope sender, byte[] bytes, CompletableFuture<Optional<Message>> result) {
        Slice slice = () -> {
            if (!busyMembers.add(sender.memberName())) {
                // Another thread has taken a message of this member at the same moment.
                return () -> scheduler.resume(task(sender, bytes, result));
            }
            try {
                time.run(sender, () -> result.complete(Optional.of(codec.decode(bytes))));
            } catch (RuntimeException | Error e) {
                result.completeExceptionally(e);
            }
            return () -> busyMembers.remove(sender.memberName());
        };
        return new Scheduler.Task<>(sender, room, bytes.length, slice, () -> result.complete(Optional.empty()));
    }

    @Override
    public void close() {
        workers.close();
    }
}
