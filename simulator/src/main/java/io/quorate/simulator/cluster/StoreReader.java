package io.quorate.simulator.cluster;

import io.quorate.chain.store.TableReader;
import io.quorate.modules.values.StoredValue;
import io.quorate.protocol.types.Height;
import io.quorate.simulator.check.KeyValueHistory;
import io.quorate.simulator.time.SeededRandom;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads values from the key-value stores of random nodes. A node may be behind and answers with the state at its own
 * height. The read therefore counts as one at a time when that height was the highest of all nodes.
 */
final class StoreReader {
    private static final long PAUSE_MICROS = 100_000;

    private final World world;
    private final KeyValueHistory history;
    private final SeededRandom random;
    /** Time at which each height was first finalized. */
    private final TreeMap<Height, Long> first = new TreeMap<>();

    StoreReader(World world, KeyValueHistory history, SeededRandom random) {
        this.world = world;
        this.history = history;
        this.random = random;
        first.put(Height.ZERO, 0L);
    }

    void start() {
        world.queue().after(1 + random.below(PAUSE_MICROS), () -> {
            if (world.clients().isBusy()) {
                read();
                start();
            }
        });
    }

    /** An honest node has finalized a height. */
    void finalized(Height height) {
        if (height.isAfter(first.lastKey())) {
            first.put(height, world.queue().now());
        }
    }

    private void read() {
        SimulatedNode at = world.machine(random.below(world.scenario().allNodes()));
        List<String> keys = history.open();
        if (keys.isEmpty() || !at.isHonest() || !at.isRunning()) {
            return;
        }
        String key = random.pick(keys);
        Height height = at.store().height();
        // After a crash a node may have a block that it never reported.
        finalized(height);
        Optional<String> value = StoredValue.find(new TableReader(at.store().state()), key)
                .map(stored -> stored.value().toText());
        long until = Optional.ofNullable(first.higherEntry(height))
                .map(next -> next.getValue())
                .orElse(world.queue().now());
        history.recordRead(key, value, first.floorEntry(height).getValue(), until);
    }
}
