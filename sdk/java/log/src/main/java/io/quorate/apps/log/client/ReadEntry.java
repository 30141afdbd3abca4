package io.quorate.apps.log.client;

import io.quorate.modules.log.HashedEntry;
import io.quorate.modules.proto.LogV3Proto.Content;
import java.util.List;
import java.util.Optional;

/**
 * A stored entry, as a node has read it for a caller.
 *
 * @param disclosure present if it is a private entry that the node has decrypted
 */
public record ReadEntry(HashedEntry hashed, Optional<Disclosure> disclosure) {

    /** The plain text of a private entry, and the key that proves it. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Disclosure(byte[] opening, Content content) {}

    /** The entries as they are stored. */
    public static List<ReadEntry> undisclosed(List<HashedEntry> entries) {
        return entries.stream()
                .map(entry -> new ReadEntry(entry, Optional.empty()))
                .toList();
    }

    public long index() {
        return hashed.index();
    }

    /** The entry as the RPC gives it. */
    public LogEntry shownIn(String log) {
        return LogEntry.of(log, hashed, disclosure.map(Disclosure::content));
    }
}
