package io.quorate.storage.journal;

import io.quorate.storage.BasePath;
import io.quorate.storage.files.FileDirectory;
import io.quorate.storage.journal.SegmentHeader.Damage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The file in the base path that contains the id of the signing journal. It is outside the journal's directory, so that
 * a lost journal is noticed: if the marker exists without a journal, the validator may have signed votes that it no
 * longer knows.
 */
record JournalMarker(FileDirectory directory) {
    static final String PREFIX = "signing journal ";
    private static final int MAX_BYTES = 128;

    Optional<JournalId> read() throws IOException, Damage {
        if (!directory.exists(BasePath.JOURNAL_MARKER)) {
            return Optional.empty();
        }
        FileDirectory.Handle file = directory.open(BasePath.JOURNAL_MARKER);
        try {
            ByteBuffer bytes = ByteBuffer.allocate(MAX_BYTES);
            file.read(bytes, 0);
            String text = new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8).strip();
            if (!text.startsWith(PREFIX)) {
                throw new Damage("does not name a journal");
            }
            return Optional.of(JournalId.fromHex(text.substring(PREFIX.length())));
        } catch (IllegalArgumentException e) {
            throw new Damage("does not name a journal");
        } finally {
            file.close();
        }
    }

    void write(JournalId journal) throws IOException {
        String fresh = BasePath.JOURNAL_MARKER + ".new";
        FileDirectory.Handle file = directory.create(fresh);
        try {
            file.write(ByteBuffer.wrap((PREFIX + journal + "\n").getBytes(StandardCharsets.UTF_8)), 0);
            file.force();
        } finally {
            file.close();
        }
        directory.rename(fresh, BasePath.JOURNAL_MARKER);
        directory.sync();
    }

    String describe() {
        return directory.describe(BasePath.JOURNAL_MARKER);
    }
}
