package io.quorate.storage.journal;

import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.ChainId;
import io.quorate.storage.BasePath;
import io.quorate.storage.files.FileDirectory;
import io.quorate.storage.journal.SegmentHeader.Damage;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Creates, opens and replaces the files of a journal in an order that leaves one complete journal after a crash at any
 * point. A new file is written as {@code next}, synced, renamed to {@code current}, and the directory is synced. The
 * marker is written after the first file and before the first entry.
 */
record JournalFiles(FileDirectory directory, JournalMarker marker, ChainId chain) {
    static final String CURRENT = "current";
    static final String NEXT = "next";

    static final String ADVICE =
            ": move it away and start again; before signing, this validator fetches its earlier votes "
                    + "from its peers";

    Segment open(JournalId fresh, JournalLimits limits) {
        try {
            Optional<JournalId> known = readMarker();
            directory.delete(NEXT);
            if (directory.exists(CURRENT)) {
                return openCurrent(known);
            }
            // consensus.md, Before the first vote of a process: a missing journal is replaced by an empty one, and the
            // other validators report the votes that they hold
            JournalId journal = known.orElse(fresh);
            Segment segment = Segment.begin(prepare(limits), header(journal, 1, limits));
            segment.force();
            adopt();
            marker.write(journal);
            return segment;
        } catch (IOException e) {
            throw new StorageException("cannot open the signing journal " + describe() + BasePath.advised(e), e);
        }
    }

    /** Creates the preallocated file for a new segment. */
    FileDirectory.Handle prepare(JournalLimits limits) throws IOException {
        FileDirectory.Handle file = directory.create(NEXT);
        Segment.zero(file, 0, limits.aheadBytes());
        return file;
    }

    /** The header for the file that was {@linkplain #prepare prepared}. */
    SegmentHeader header(JournalId journal, long number, JournalLimits limits) throws IOException {
        return new SegmentHeader(journal, chain, number, limits.aheadBytes(), directory.identity(NEXT));
    }

    /** Whether the current file is a copy of the one to which its header was written. */
    boolean isCopy(SegmentHeader header) throws IOException {
        return directory.isOtherThan(header.original(), CURRENT);
    }

    /** The original of a copy may have received further votes. */
    private void doubtIfCopy(SegmentHeader header, Consumer<Entry> reader) throws IOException {
        if (isCopy(header)) {
            reader.accept(new Entry.Doubt());
        }
    }

    /** Replaces the current file by the new one, which must be synced. */
    void adopt() throws IOException {
        directory.rename(NEXT, CURRENT);
        directory.sync();
    }

    String describe() {
        return directory.describe(CURRENT);
    }

    private Segment openCurrent(Optional<JournalId> known) throws IOException {
        FileDirectory.Handle file = directory.open(CURRENT);
        boolean opened = false;
        try {
            SegmentHeader header = ownHeader(file, known);
            // a process that was killed during a replacement may have left a rename that is not durable yet
            directory.sync();
            Segment segment = Segment.open(file, header, payload -> JournalBatch.read(payload, entry -> {}));
            if (known.isEmpty()) {
                completeCreation(segment);
            }
            opened = true;
            return segment;
        } catch (Damage e) {
            throw damaged(e);
        } finally {
            if (!opened) {
                file.close();
            }
        }
    }

    private SegmentHeader ownHeader(FileDirectory.Handle file, Optional<JournalId> known) throws IOException, Damage {
        SegmentHeader header = Segment.header(file);
        if (!header.chain().equals(chain)) {
            throw new StorageException(
                    "the signing journal " + describe() + " belongs to chain " + header.chain() + ", not " + chain
                            + ": choose another --base-path or the genesis it was created with",
                    new Mismatch());
        }
        if (known.isPresent() && !known.get().equals(header.journal())) {
            throw new StorageException(
                    "the signing journal " + describe() + " has id " + header.journal() + " but "
                            + marker.describe() + " names " + known.get()
                            + ": either it is not this base path's, or that file is wrong. Keep the journal: if it is this validator's newest, write \""
                            + JournalMarker.PREFIX + header.journal()
                            + "\" to that file; else put the right journal in its place",
                    new Mismatch());
        }
        return header;
    }

    /** Reads the journal, if there is one, and changes nothing. */
    void check(Consumer<Entry> reader) {
        try {
            Optional<JournalId> known = readMarker();
            if (directory.exists(CURRENT)) {
                try (FileDirectory.Handle file = directory.open(CURRENT)) {
                    SegmentHeader header = ownHeader(file, known);
                    SegmentReader.Extent extent =
                            new SegmentReader(file, header).read(payload -> JournalBatch.read(payload, reader));
                    if (known.isEmpty()) {
                        requireUnused(header, extent.nextBatch() == 1);
                    }
                    doubtIfCopy(header, reader);
                }
            }
        } catch (Damage e) {
            throw damaged(e);
        } catch (IOException e) {
            throw new StorageException("cannot read the signing journal " + describe() + BasePath.advised(e), e);
        }
    }

    /** Passes all entries of an open journal to a reader, in order. */
    void read(Segment segment, Consumer<Entry> reader) throws IOException {
        try {
            segment.read(payload -> JournalBatch.read(payload, reader));
            doubtIfCopy(segment.header(), reader);
        } catch (Damage e) {
            throw damaged(e);
        }
    }

    private StorageException damaged(Damage e) {
        return new StorageException("the signing journal " + describe() + " " + e.getMessage() + ADVICE, e);
    }

    /**
     * Writes a missing marker, if the journal was never used: the process crashed after creating the journal. A missing
     * marker of a used journal is an error.
     */
    private void completeCreation(Segment segment) throws IOException {
        requireUnused(segment.header(), segment.isUnused());
        marker.write(segment.header().journal());
    }

    private void requireUnused(SegmentHeader header, boolean empty) {
        if (!empty || header.number() != 1) {
            throw new StorageException(marker.describe()
                    + ", which names the signing journal, is missing: restore it (\"" + JournalMarker.PREFIX
                    + header.journal() + "\") if this journal is the base path's own");
        }
    }

    private Optional<JournalId> readMarker() throws IOException {
        try {
            return marker.read();
        } catch (Damage e) {
            throw new StorageException(
                    marker.describe() + " " + e.getMessage()
                            + ": keep the journal, remove only this file, and start again to learn what belongs in it",
                    e);
        }
    }

    /** The cause of a refusal of an intact journal that belongs to another chain or base path. */
    static final class Mismatch extends Exception {
        private static final long serialVersionUID = 1L;
    }
}
