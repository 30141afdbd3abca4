package io.quorate.storage.blocks;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.checkpoint.StateLog;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.BlockStore.Head;
import io.quorate.protocol.port.BlockStore.Location;
import io.quorate.protocol.port.IndexedTransaction;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.IdPrefix;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.View;
import io.quorate.storage.BasePath;
import io.quorate.storage.Records;
import io.quorate.storage.Records.HeadMark;
import io.quorate.storage.rocks.BackgroundWriter;
import io.quorate.storage.rocks.Column;
import io.quorate.storage.rocks.Database;
import io.quorate.storage.rocks.DatabaseDamage;
import io.quorate.storage.rocks.RocksLimits;
import io.quorate.storage.state.RecentState;
import io.quorate.storage.state.StateView;
import io.quorate.storage.tree.TreeDamageException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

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
