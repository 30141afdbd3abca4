package io.quorate.sdk;

import io.quorate.apps.log.client.EntryHeader;
import io.quorate.apps.log.client.NewEntry;
import io.quorate.chain.module.Encoding;
import io.quorate.protocol.types.Bytes;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** What an entry has for its readers: data, and optionally a key and headers. Together they have at most 60 KiB. Immutable. */
public final class Event {
    private final Bytes data;
    private final Optional<Bytes> key;
    private final List<EntryHeader> headers;

    private Event(Bytes data, Optional<Bytes> key, List<EntryHeader> headers) {
        this.data = data;
        this.key = key;
        this.headers = headers;
    }

    public static Event of(byte[] data) {
        return new Event(Bytes.of(Objects.requireNonNull(data, "data")), Optional.empty(), List.of());
    }

    /** An event whose data is the UTF-8 of a text. */
    public static Event of(String text) {
        return of(Encoding.utf8(Objects.requireNonNull(text, "text")));
    }

    /** A copy with a key of 1 to 1,024 bytes, by which {@link Log#readByKey} finds it. */
    public Event key(byte[] bytes) {
        return new Event(data, Optional.of(Bytes.of(bytes)), headers);
    }

    public Event key(String text) {
        return key(Encoding.utf8(text));
    }

    /** A copy with one more header, of at most 64. A name has 1 to 256 bytes, and may occur several times. */
    public Event header(String name, byte[] value) {
        return new Event(
                data,
                key,
                Stream.concat(headers.stream(), Stream.of(EntryHeader.of(name, Bytes.of(value))))
                        .toList());
    }

    public Event header(String name, String text) {
        return header(name, Encoding.utf8(text));
    }

    NewEntry withId(String id) {
        return new NewEntry(Objects.requireNonNull(id, "id"), data, key, headers);
    }

    /** The entry before a producer has numbered it. */
    NewEntry unnumbered() {
        return withId("?");
    }
}
