package io.quorate.api.text;

import io.quorate.protocol.types.Bytes;
import java.util.Optional;

/** Tells text from other bytes. */
public final class Utf8Text {
    private Utf8Text() {}

    /** The text that these bytes encode; empty if they are not valid UTF-8. */
    public static Optional<String> of(Bytes bytes) {
        return Optional.of(bytes.toText()).filter(text -> Bytes.ofText(text).equals(bytes));
    }
}
