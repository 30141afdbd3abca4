package io.quorate.node.health;

import io.quorate.protocol.port.BlockStore;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Collects the {@link Headroom} of a node's parts. Whatever is added here is announced in every way. Thread-safe. */
public final class HeadroomSources {
    private final List<Supplier<List<Headroom>>> sources = new CopyOnWriteArrayList<>();

    /** Adds a source, which must be thread-safe, and may read the state. */
    public void add(Supplier<List<Headroom>> source) {
        sources.add(source);
    }

    /** Asks all sources. One that cannot read the database is left out, since {@link DiskHealth} reports that. */
    public List<Headroom> read() {
        return sources.stream()
                .flatMap(source -> BlockStore.ifReadable(() -> Optional.of(source.get())).orElse(List.of()).stream())
                .toList();
    }
}
