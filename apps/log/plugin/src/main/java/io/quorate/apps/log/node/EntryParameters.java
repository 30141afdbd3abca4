package io.quorate.apps.log.node;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcException;
import io.quorate.protocol.types.Bytes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An entry of a batch. */
record EntryParameters(
        @Doc("1 to 256 bytes that no other entry of the call has; required exactly if there is no producer")
        Optional<String> id,

        @Doc("the data, as text") Optional<String> data,
        @Doc("in place of data, for any bytes") Optional<Bytes> dataHex,
        @Doc(KEY) Optional<String> entryKey,
        @Doc(KEY_HEX) Optional<Bytes> entryKeyHex,
        @Doc(HEADERS) @Values(max = BatchCalls.MAX_HEADERS) Optional<List<Header>> headers,

        @Doc("with a producer, the entry's number, which is above that of the entry before it")
        @Values(min = 1, max = BatchCalls.MAX_SEQUENCE, fallback = "the next")
        Optional<Long> sequence) {
    static final String KEY = "1 to 1,024 bytes of UTF-8 by which readers can select the entry";
    static final String KEY_HEX = "in place of entryKey, for any bytes";
    static final String HEADERS = "up to 64 headers, each with a name, and either value or valueHex";

    /** A header of an entry. */
    record Header(
            @Doc("1 to 256 bytes") String name,
            @Doc("the value, as text") Optional<String> value,
            @Doc("in place of value, for any bytes") Optional<Bytes> valueHex) {}

    /** @param place begins the names of the parameters in an error */
    NewEntry.Builder checked(String place) throws RpcException {
        NewEntry.Builder entry = NewEntry.newBuilder().setData(required(place + "data", data, dataHex));
        key(place, entryKey, entryKeyHex).ifPresent(key -> entry.setEntryKey(wire(key)));
        if (id.isPresent()) {
            entry.setId(Arguments.valid(place + "id", () -> BatchCalls.requireId(id.get())));
        }
        for (Header header : headers.orElse(List.of())) {
            ByteString value = required(
                    place + "headers[" + entry.getHeadersCount() + "].value", header.value(), header.valueHex());
            entry.addHeadersBuilder().setName(header.name()).setValue(value);
        }
        if (entry.getHeadersCount() > 0 || !entry.getEntryKey().isEmpty()) {
            return Arguments.valid(place + (headers.isPresent() ? "headers" : "entryKey"), () -> {
                BatchCalls.checkContent(entry.build());
                return entry;
            });
        }
        return entry;
    }

    static Optional<Bytes> key(String place, Optional<String> text, Optional<Bytes> hex) throws RpcException {
        Optional<Bytes> key =
                Arguments.bytes(place + "entryKey", text, hex, "an entry's key", BatchCalls.MAX_KEY_BYTES);
        if (key.isPresent() && key.get().length() == 0) {
            throw Arguments.invalid(
                    place + (hex.isPresent() ? "entryKeyHex" : "entryKey"),
                    "is empty: leave it out for an entry without a key");
        }
        return key;
    }

    private static ByteString required(String parameter, Optional<String> text, Optional<Bytes> hex)
            throws RpcException {
        return wire(Arguments.bytes(parameter, text, hex, "an entry", LogCalls.MAX_DATA_BYTES)
                .orElseThrow(() -> Arguments.invalid(parameter, "is required, or else \"" + parameter + "Hex\"")));
    }

    private static ByteString wire(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.toBytes());
    }

    /** Checks entries that have no producer. */
    static List<NewEntry> withIds(List<EntryParameters> entries) throws RpcException {
        List<NewEntry> all = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        for (EntryParameters entry : entries) {
            String place = "entries[" + all.size() + "].";
            if (entry.sequence().isPresent()) {
                throw Arguments.invalid("producer", "is required with \"" + place + "sequence\"");
            }
            if (!ids.add(entry.id()
                    .orElseThrow(() -> Arguments.invalid(place + "id", "is required, or else \"producer\"")))) {
                throw Arguments.invalid(place + "id", "is also that of an earlier entry");
            }
            all.add(entry.checked(place).build());
        }
        return all;
    }

    /** Checks the entries that follow a number of a producer. */
    static List<NewEntry> numbered(List<EntryParameters> entries, long previous) throws RpcException {
        List<NewEntry> all = new ArrayList<>();
        long last = previous;
        for (EntryParameters entry : entries) {
            String place = "entries[" + all.size() + "].";
            long sequence = entry.sequence().orElse(last + 1);
            if (entry.id().isPresent()) {
                throw Arguments.invalid(place + "id", "cannot be combined with \"producer\"");
            }
            if (sequence <= last || sequence > BatchCalls.MAX_SEQUENCE) {
                throw Arguments.invalid(place + "sequence", "must be above " + last + ", with at most 18 digits");
            }
            all.add(entry.checked(place).setGap(sequence - last - 1).build());
            last = sequence;
        }
        return all;
    }
}
