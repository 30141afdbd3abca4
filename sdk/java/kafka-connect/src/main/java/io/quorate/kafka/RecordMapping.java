package io.quorate.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.apps.log.client.EntryHeader;
import io.quorate.sdk.Event;
import io.quorate.sdk.ProvenEntry;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.header.Headers;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/** Turns a record into an entry, and an entry into a record (kafka.md). Logs keep these entries, so their form must not change. */
final class RecordMapping {
    /**
     * This fits into a transaction with any signature scheme, also when it is encrypted. If the chain decided, a refused record would fail
     * those behind it, and could not be told from a lost one when it is read again.
     */
    private static final int MAX_BYTES = 56 << 10;

    private static final int MAX_KEY_BYTES = 1_024;
    private static final int MAX_NAME_BYTES = 256;
    private static final int MAX_HEADERS = 63;

    /** The last header has what an entry cannot express. Every entry gets it, so no header of a record is taken for it. */
    private static final String TRAILER = "kafka";

    private static final String NULL_VALUE = "null-value";
    private static final String EMPTY_KEY = "empty-key";
    private static final String NULL_HEADER = "null-header:";
    private static final String PROVENANCE = "quorate.";

    private RecordMapping() {}

    record Content(Event event, int bytes) {}

    /** @throws DataException if no entry can hold the record */
    static Content toEntry(SinkRecord record) {
        // The timestamp also tells a record from an equal one in a topic that was created again.
        StringBuilder trailer = new StringBuilder().append(Objects.requireNonNullElse(record.timestamp(), -1L));
        byte[] value = bytesOf(record.value(), "value");
        trailer.append(record.value() == null ? " " + NULL_VALUE : "");
        byte[] key = bytesOf(record.key(), "key");
        trailer.append(record.key() != null && key.length == 0 ? " " + EMPTY_KEY : "");
        requireAtMost(MAX_KEY_BYTES, key.length, "bytes in its key");
        requireAtMost(MAX_HEADERS, record.headers().size(), "headers");

        Event event = key.length == 0 ? Event.of(value) : Event.of(value).key(key);
        int bytes = value.length + key.length;
        int number = 0;
        for (Header header : record.headers()) {
            int nameBytes = header.key().getBytes(UTF_8).length;
            if (nameBytes == 0) {
                throw new DataException("it has a header without a name");
            }
            requireAtMost(MAX_NAME_BYTES, nameBytes, "bytes in the name of a header");
            byte[] content = bytesOf(header.value(), "header");
            trailer.append(header.value() == null ? " " + NULL_HEADER + number : "");
            event = event.header(header.key(), content);
            bytes += nameBytes + content.length;
            number++;
        }
        bytes += TRAILER.length() + trailer.length();
        requireAtMost(MAX_BYTES, bytes, "bytes as an entry");
        return new Content(event.header(TRAILER, trailer.toString()), bytes);
    }

    private static void requireAtMost(int limit, int count, String what) {
        if (count > limit) {
            throw new DataException("it has " + count + " " + what + ", and the limit is " + limit);
        }
    }

    private static byte[] bytesOf(@Nullable Object value, String part) {
        return switch (value) {
            case null -> new byte[0];
            case byte[] bytes -> bytes;
            case ByteBuffer buffer -> Utils.toArray(buffer);
            case String text -> text.getBytes(UTF_8);
            default ->
                throw new DataException("its " + part + " is a "
                        + value.getClass().getSimpleName() + ", and neither bytes nor text: set " + part
                        + ".converter to org.apache.kafka.connect.converters.ByteArrayConverter");
        };
    }

    /** @param entry a readable one */
    static SourceRecord toRecord(ProvenEntry entry, String log, String topic, boolean byKey) {
        List<EntryHeader> own = entry.headers();
        Set<String> marks = new TreeSet<>();
        if (!own.isEmpty() && own.getLast().name().equals(TRAILER)) {
            marks.addAll(List.of(own.getLast().value().orElse("").split(" ", -1)));
        }
        Headers headers = new ConnectHeaders();
        for (int number = 0; number < own.size(); number++) {
            String name = own.get(number).name();
            byte[] value = own.get(number).valueHex().toBytes();
            headers.add(
                    name.regionMatches(true, 0, PROVENANCE, 0, PROVENANCE.length()) ? "entry." + name : name,
                    value.length == 0 && marks.contains(NULL_HEADER + number) ? null : value,
                    Schema.OPTIONAL_BYTES_SCHEMA);
        }
        headers.add(PROVENANCE + "log", log.getBytes(UTF_8), Schema.BYTES_SCHEMA)
                .add(PROVENANCE + "index", Long.toString(entry.index()).getBytes(UTF_8), Schema.BYTES_SCHEMA)
                .add(PROVENANCE + "writer", entry.member().getBytes(UTF_8), Schema.BYTES_SCHEMA);
        byte[] key = entry.key().orElse(marks.contains(EMPTY_KEY) ? new byte[0] : null);
        byte[] data = entry.data();
        return new SourceRecord(
                Map.of(QuorateSourceConnector.LOG, log),
                Map.of(QuorateSourceConnector.POSITION, entry.position().toString()),
                topic,
                byKey && key != null ? null : 0,
                Schema.OPTIONAL_BYTES_SCHEMA,
                key,
                Schema.OPTIONAL_BYTES_SCHEMA,
                data.length == 0 && marks.contains(NULL_VALUE) ? null : data,
                entry.time().toEpochMilli(),
                headers);
    }
}
