package io.quorate.apps.log.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.api.json.Json;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.proto.LogV3Proto;
import io.quorate.protocol.types.Bytes;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** An entry for {@link LogClient#appendAll}. Immutable. */
public record NewEntry(String id, Bytes data, Optional<Bytes> key, List<EntryHeader> headers, Optional<Place> place) {
    /** The number that a producer has given an entry. */
    public record Place(LogProducer producer, long sequence) {}

    /**
     * Checks the entry. Its data, key and headers have at most 60 KiB together.
     *
     * @param id 1 to 256 bytes of UTF-8, with which the member appends it at most once
     * @param key 1 to 1,024 bytes by which readers can select it
     * @throws IllegalArgumentException if a part has an invalid length
     */
    public NewEntry {
        headers = List.copyOf(headers);
        if (place.isEmpty()) {
            BatchCalls.requireId(id);
            key.ifPresent(bytes -> BatchCalls.requireKey(bytes.length()));
            BatchCalls.checkContent(content(data, key, headers).build());
        }
    }

    /** An entry without a key or headers. */
    public NewEntry(String id, Bytes data) {
        this(id, data, Optional.empty(), List.of());
    }

    public NewEntry(String id, Bytes data, Optional<Bytes> key, List<EntryHeader> headers) {
        this(id, data, key, headers, Optional.empty());
    }

    NewEntry numbered(String newId, Place newPlace) {
        return new NewEntry(newId, data, key, headers, Optional.of(newPlace));
    }

    /** Its producer, unless it is sent under its id. */
    public Optional<LogProducer> producer() {
        return place.map(Place::producer).filter(producer -> !producer.isTemporary() || !producer.isRetired());
    }

    /** The length of its data, key and headers, with a few bytes for each header. */
    public int length() {
        return data.length()
                + key.map(Bytes::length).orElse(0)
                + headers.stream()
                        .mapToInt(header -> 8
                                + 3 * header.name().length()
                                + header.valueHex().length())
                        .sum();
    }

    /** Whether a stored entry has this one's id, or its producer and number. */
    public boolean isNamedLike(LogEntry stored) {
        return place.filter(known -> !known.producer().isTemporary())
                .map(known ->
                        stored.producer().equals(Optional.of(known.producer().name()))
                                && stored.sequence().equals(Optional.of(known.sequence())))
                .orElseGet(() -> stored.id().equals(Optional.of(id)));
    }

    public boolean hasContentOf(LogEntry stored) {
        return stored.dataHex().equals(data)
                && stored.entryKeyHex().equals(key)
                && stored.headers().orElse(List.of()).equals(headers);
    }

    /** Its data, key and headers, as a call has them. */
    public LogV3Proto.NewEntry.Builder content() {
        return content(data, key, headers);
    }

    private static LogV3Proto.NewEntry.Builder content(Bytes data, Optional<Bytes> key, List<EntryHeader> headers) {
        LogV3Proto.NewEntry.Builder content = LogV3Proto.NewEntry.newBuilder().setData(wire(data));
        key.ifPresent(bytes -> content.setEntryKey(wire(bytes)));
        headers.forEach(
                header -> content.addHeadersBuilder().setName(header.name()).setValue(wire(header.valueHex())));
        return content;
    }

    private static ByteString wire(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.toBytes());
    }

    /** Adds its data, key and headers to the parameters of a call. */
    ObjectNode addContentTo(ObjectNode json) {
        json.set("dataHex", Json.parameter(data.toBytes()));
        key.ifPresent(bytes -> json.set("entryKeyHex", Json.parameter(bytes.toBytes())));
        if (!headers.isEmpty()) {
            ArrayNode all = json.putArray("headers");
            headers.forEach(header -> all.addObject()
                    .put("name", header.name())
                    .set("valueHex", Json.parameter(header.valueHex().toBytes())));
        }
        return json;
    }
}
