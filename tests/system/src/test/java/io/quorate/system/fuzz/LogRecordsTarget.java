package io.quorate.system.fuzz;

import static io.quorate.system.fuzz.Oracles.decoded;
import static io.quorate.system.fuzz.Oracles.require;

import io.quorate.chain.snapshot.ChainSnapshots;
import io.quorate.chain.state.Overlay;
import io.quorate.protocol.memory.MemoryState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.SortedState;
import io.quorate.protocol.port.StateEntry;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Height;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The entries of logs as a snapshot carries them. An input is the length of a key in one byte, the key, and an excerpt. */
final class LogRecordsTarget implements FuzzTarget {
    private final FuzzChain fuzzed = LogCallsTarget.withLogs();
    private final MemoryState whole = fuzzed.state;
    private final ChainSnapshots snapshots = fuzzed.snapshots();
    private final ReadableState withoutRecords =
            key -> ChainSnapshots.RECORDS.contains(key) ? Optional.empty() : whole.get(key);

    /** A node that restores the entries divides them into other segments than one that has appended them. */
    private final Overlay genuine = new Overlay(withoutRecords);

    LogRecordsTarget() {
        snapshots.restore(genuine, excerpts(1 << 20));
    }

    private List<StateEntry> excerpts(int bytes) {
        try (SortedState carried = snapshots.carried(whole.snapshot(new Height(2)), whole)) {
            return carried.entries(ChainSnapshots.RECORDS.from(), ChainSnapshots.RECORDS.to(), bytes);
        }
    }

    @Override
    public List<byte[]> seeds() {
        return Stream.concat(excerpts(1).stream(), excerpts(1 << 20).stream())
                .map(LogRecordsTarget::inputOf)
                .toList();
    }

    private static byte[] inputOf(StateEntry excerpt) {
        byte[] key = excerpt.key().toBytes();
        return ByteBuffer.allocate(1 + key.length + excerpt.value().length)
                .put((byte) key.length)
                .put(key)
                .put(excerpt.value())
                .array();
    }

    @Override
    public boolean accepts(byte[] input) {
        if (input.length == 0 || Byte.toUnsignedInt(input[0]) >= input.length) {
            return false;
        }
        int end = 1 + Byte.toUnsignedInt(input[0]);
        Overlay restored = new Overlay(withoutRecords);
        Optional<Long> groups = decoded(() -> snapshots.restore(
                restored,
                List.of(new StateEntry(
                        StateKey.of(Arrays.copyOfRange(input, 1, end)),
                        Arrays.copyOfRange(input, end, input.length)))));
        restored.changes()
                .forEach((key, value) -> require(
                        Arrays.equals(value.orElseThrow(), genuine.get(key).orElse(null)),
                        "no altered entry is restored"));
        return groups.isPresent();
    }
}
