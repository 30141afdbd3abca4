package io.quorate.apps.abci.store;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.proto.AbciProto.AbciEvent;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** An attribute of an event, as a query names it: {@code key} is the event's type, a dot and the attribute's key. */
public record EventTerm(ByteString key, ByteString value) {
    private static final ByteString DOT = ByteString.copyFromUtf8(".");

    public static EventTerm of(String key, String value) {
        return new EventTerm(ByteString.copyFromUtf8(key), ByteString.copyFromUtf8(value));
    }

    /** The attributes of events, in order. With {@code indexedOnly}, those that the application wants indexed. */
    public static List<EventTerm> in(List<AbciEvent> events, boolean indexedOnly) {
        List<EventTerm> terms = new ArrayList<>();
        for (AbciEvent event : events) {
            ByteString prefix = event.getType().concat(DOT);
            for (AbciEvent.Attribute attribute : event.getAttributesList()) {
                if (attribute.getIndex() || !indexedOnly) {
                    terms.add(new EventTerm(prefix.concat(attribute.getKey()), attribute.getValue()));
                }
            }
        }
        return terms;
    }

    Hash hash() {
        byte[] length = ByteBuffer.allocate(Integer.BYTES).putInt(key.size()).array();
        return Sha256.hash(length, key.toByteArray(), value.toByteArray());
    }
}
