package io.quorate.storage.blocks;

import io.quorate.storage.rocks.BackgroundWriter;
import io.quorate.storage.rocks.Column;
import io.quorate.storage.rocks.Database;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads single values for the store and its parts, so that none misses a commit that is still being written in the
 * background, and each reports a value that it cannot decode as damage. Thread-safe.
 */
final class StoredValues {
    private final Database database;
    private final BackgroundWriter background;

    StoredValues(Database database) {
        this.database = database;
        this.background = database.background();
    }

    <T> Optional<T> read(Column column, byte[] key, Function<byte[], T> reader) {
        return decode(column, find(() -> database.get(column, key)), reader);
    }

    /** Looks up a value, and waits for the write in the background only if the value is missing without it. */
    Optional<byte[]> find(Supplier<Optional<byte[]>> lookup) {
        boolean complete = background.isIdle();
        Optional<byte[]> found = lookup.get();
        if (complete || found.isPresent()) {
            return found;
        }
        background.await();
        return lookup.get();
    }

    <T> Optional<T> decode(Column column, Optional<byte[]> bytes, Function<byte[], T> reader) {
        return bytes.map(present -> decode(column, present, reader));
    }

    <T> T decode(Column column, byte[] bytes, Function<byte[], T> reader) {
        try {
            return reader.apply(bytes);
        } catch (IllegalArgumentException e) {
            throw database.damaged(column, "a value among its " + column + ": " + e.getMessage());
        }
    }
}
