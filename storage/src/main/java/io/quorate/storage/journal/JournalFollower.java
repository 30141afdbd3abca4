package io.quorate.storage.journal;

import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.port.StorageException;
import io.quorate.storage.files.FileDirectory;
import io.quorate.storage.journal.SegmentHeader.Damage;
import io.quorate.storage.journal.SegmentReader.Extent;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads a journal while it grows, and decodes each entry once. It changes nothing. Not thread-safe. */
public final class JournalFollower {
    /** The name of the file that holds the entries. */
    public static final String FILE = JournalFiles.CURRENT;

    private Optional<SegmentHeader> followed = Optional.empty();
    private Extent extent = Extent.EMPTY;

    /**
     * Passes the entries that were added since the last call to a reader.
     *
     * @param reset runs first if the file is missing, or is not that of the last call. The earlier entries are then
     *     gone
     * @throws StorageException if the journal is damaged or cannot be read
     */
    public void read(FileDirectory directory, Runnable reset, Consumer<Entry> reader) {
        if (!directory.exists(FILE)) {
            followed = Optional.empty();
            reset.run();
            return;
        }
        try (FileDirectory.Handle file = directory.open(FILE)) {
            SegmentHeader header = Segment.header(file);
            if (!followed.equals(Optional.of(header))) {
                followed = Optional.of(header);
                extent = Extent.EMPTY;
                reset.run();
            }
            extent = new SegmentReader(file, header).readAfter(extent, payload -> JournalBatch.read(payload, reader));
        } catch (Damage e) {
            throw new StorageException("the signing journal " + directory.describe(FILE) + " " + e.getMessage(), e);
        } catch (IOException e) {
            throw new StorageException("cannot read the signing journal " + directory.describe(FILE), e);
        }
    }
}
