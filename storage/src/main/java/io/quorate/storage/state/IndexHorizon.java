package io.quorate.storage.state;

import io.quorate.protocol.port.IndexedTransaction;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Transaction;
import io.quorate.storage.rocks.Column;
import io.quorate.storage.rocks.Database;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Optional;

/**
 * The latest expiry of the transactions in {@link Column#TRANSACTIONS}. A transaction that expires later is not there,
 * so nobody needs to look for it. That holds for most new transactions, since they were signed after the last
 * checkpoint. One thread raises the horizon; any thread may ask.
 */
final class IndexHorizon {
    private static final byte[] KEY = "latest expiry".getBytes(StandardCharsets.US_ASCII);

    private volatile long millis;

    /** Reads the horizon of a database. One that has had no checkpoint yet may hold the transactions of a snapshot. */
    IndexHorizon(Database database) {
        try {
            Optional<byte[]> stored = database.get(Column.META, KEY).filter(bytes -> bytes.length == Long.BYTES);
            millis = stored.isPresent() ? ByteBuffer.wrap(stored.get()).getLong() : scan(database);
        } catch (StorageException | IllegalArgumentException e) {
            // A damaged index must not stop the node. Every transaction is then looked up, which reports the damage.
            millis = Long.MAX_VALUE;
        }
    }

    private static long scan(Database database) {
        long latest = 0;
        Iterator<Database.Entry> entries = database.scan(
                Column.TRANSACTIONS, new byte[] {IndexedTransaction.PREFIX}, new byte[] {IndexedTransaction.PREFIX + 1
                });
        while (entries.hasNext()) {
            latest = Math.max(latest, expiryOf(entries.next().value()));
        }
        return latest;
    }

    /** The expiry in an entry of the index, in milliseconds. */
    static long expiryOf(byte[] entry) {
        return IndexedTransaction.fromBytes(entry).expiry().millis();
    }

    /** Whether the database may have an entry for a transaction. */
    boolean covers(Transaction transaction) {
        return transaction.expiry().millis() <= millis;
    }

    /** Prepares for entries that expire up to a time. The database must be synced before they are written. */
    void raise(Database database, long expiryMillis) {
        millis = Math.max(millis, expiryMillis);
        try (Database.Changes changes = database.new Changes()) {
            changes.put(
                    Column.META,
                    KEY,
                    ByteBuffer.allocate(Long.BYTES).putLong(millis).array());
            changes.write();
        }
    }
}
