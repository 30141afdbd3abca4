package io.quorate.apps.log.client;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.text.Utf8Text;
import io.quorate.chain.module.Encoding;
import io.quorate.protocol.types.Bytes;
import java.util.Optional;

/** A header of an entry. Its bytes are {@link #valueHex}, whether or not they are text. */
public record EntryHeader(
        @Doc("its name, which other headers of the entry may have too")
        String name,

        @Doc("its value, if the bytes are UTF-8") Optional<String> value,

        @Doc("its value's bytes; a lean answer has them only if they are not UTF-8") @Values(text = "value")
        Bytes valueHex) {
    public static EntryHeader of(String name, Bytes value) {
        return new EntryHeader(name, Utf8Text.of(value), value);
    }

    /** A header whose value is the UTF-8 of a text. */
    public static EntryHeader of(String name, String text) {
        return of(name, Bytes.of(Encoding.utf8(text)));
    }
}
