package io.quorate.storage.rocks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;

/**
 * The damage that reads and compactions have found in a database. The names of damaged tables are also kept in a file,
 * and the next start verifies these tables again: so a restart neither hides damage nor reports damage that is gone.
 * Thread-safe.
 */
final class DamageRegistry {
    private static final String FILE = "damaged-tables";
    private static final Pattern TABLE = Pattern.compile("[0-9]+\\.sst");

    /** Further parts are not recorded: the remedy is the same. */
    private static final int MAX_PARTS = 16;

    private final Path directory;
    private final boolean persistent;
    private final Map<String, DatabaseDamage> parts = new ConcurrentSkipListMap<>();

    /** @param persistent false for a database that must not be changed */
    DamageRegistry(Path directory, boolean persistent) {
        this.directory = directory;
        this.persistent = persistent;
    }

    /**
     * Whether an error proves corruption. RocksDB also reports a table that it cannot open, for any reason, as
     * corruption.
     */
    static boolean provesCorruption(@Nullable Status status) {
        return status != null
                && status.getCode() == Status.Code.Corruption
                && (!String.valueOf(status.getState()).contains("IO error")
                        || status.getState().contains("No such file"));
    }

    List<DatabaseDamage> all() {
        return List.copyOf(parts.values());
    }

    /** Records an error under the table that it names, or else under the column. */
    void add(Column column, String error, boolean corrupt) {
        add(new DatabaseDamage(tableIn(error).orElse("column " + column), error, corrupt));
    }

    private synchronized void add(DatabaseDamage damage) {
        DatabaseDamage known = parts.get(damage.part());
        if (known == null ? parts.size() < MAX_PARTS : damage.corrupt() && !known.corrupt()) {
            parts.put(damage.part(), damage);
            if (persistent) {
                saveIn(directory);
            }
        }
    }

    /** Verifies the tables in which an earlier process found damage. */
    void verifyKnown() {
        String known;
        try {
            known = Files.readString(directory.resolve(FILE), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return; // usually there is none; else the next read of a damaged table finds it again
        }
        TABLE.matcher(known).results().forEach(name -> verify(name.group()).ifPresent(this::add));
    }

    /** Whether an error names a table that exists and is corrupt. If so, it is recorded. */
    boolean confirms(RocksDBException error) {
        Optional<DatabaseDamage> found = tableIn(String.valueOf(error.getMessage()))
                .flatMap(this::verify)
                .filter(DatabaseDamage::corrupt);
        found.ifPresent(this::add);
        return found.isPresent();
    }

    private Optional<DatabaseDamage> verify(String table) {
        Path file = directory.resolve(table);
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try (Options options = new Options();
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(file.toString());
            reader.verifyChecksum();
            return Optional.empty();
        } catch (RocksDBException e) {
            return Optional.of(
                    new DatabaseDamage(table, String.valueOf(e.getMessage()), provesCorruption(e.getStatus())));
        }
    }

    /** Writes the names to this database's directory, or to that of a copy which shares its tables. */
    synchronized void saveIn(Path database) {
        if (parts.isEmpty()) {
            return;
        }
        try {
            Files.write(
                    database.resolve(FILE),
                    parts.keySet(),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    LinkOption.NOFOLLOW_LINKS);
        } catch (IOException e) {
            // The file is a hint. Without it, the next process finds the damage when it reads the table.
        }
    }

    private static Optional<String> tableIn(String error) {
        return TABLE.matcher(error).results().map(MatchResult::group).findFirst();
    }
}
