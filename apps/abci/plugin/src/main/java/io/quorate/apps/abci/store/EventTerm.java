package io.quorate.apps.abci.store;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.proto.AbciProto.AbciEvent;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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

    /** Whether two of the terms may name attributes of one type of event. A type can have dots too. */
    static boolean mayShareType(List<EventTerm> terms) {
        return terms.stream()
                        .map(term -> term.key().toStringUtf8().split("\\.", 2)[0])
                        .distinct()
                        .count()
                < terms.size();
    }

    /** Whether each type has one event with all the terms that events of this type have among their indexed attributes. */
    static boolean meetInOneEventPerType(List<EventTerm> terms, List<AbciEvent> events) {
        Map<String, List<List<EventTerm>>> byType = new HashMap<>();
        for (AbciEvent event : events) {
            List<EventTerm> attributes = in(List.of(event), true);
            byType.computeIfAbsent(event.getType().toStringUtf8(), first -> new ArrayList<>())
                    .add(terms.stream().filter(attributes::contains).toList());
        }
        return byType.values().stream().allMatch(ofType -> {
            List<EventTerm> fullest = Collections.max(ofType, Comparator.comparingInt(List::size));
            return ofType.stream().allMatch(fullest::containsAll);
        });
    }

    Hash hash() {
        byte[] length = ByteBuffer.allocate(Integer.BYTES).putInt(key.size()).array();
        return Sha256.hash(length, key.toByteArray(), value.toByteArray());
    }
}
