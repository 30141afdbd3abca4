package io.quorate.node.rpc.methods;

import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.types.Height;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/** Completes futures when the node's blocks are durable up to a height. The caller bounds their number. Thread-safe. */
final class HeightWaiters {
    private final NodeService node;
    private final AtomicLong tickets = new AtomicLong();
    private final ConcurrentSkipListMap<Key, CompletableFuture<Height>> waiting =
            new ConcurrentSkipListMap<>(Comparator.comparingLong(Key::height).thenComparingLong(Key::ticket));

    private record Key(long height, long ticket) {}

    HeightWaiters(NodeService node) {
        this.node = node;
        node.onFinal(() -> !waiting.isEmpty(), this::wake);
    }

    /** There is no timeout: the caller cancels the future, which frees its memory. */
    CompletableFuture<Height> when(Height height) {
        Key key = new Key(height.number(), tickets.incrementAndGet());
        CompletableFuture<Height> reached = new CompletableFuture<>();
        waiting.put(key, reached);
        var _ = reached.whenComplete((done, failure) -> waiting.remove(key));
        wake(); // the block may have come before the entry
        return reached;
    }

    private void wake() {
        Height durable = node.durable();
        waiting.headMap(new Key(durable.number(), Long.MAX_VALUE)).values().forEach(each -> each.complete(durable));
    }
}
