package io.quorate.api.text;

import io.quorate.protocol.types.Bytes;
import java.util.Optional;

/** Tells text from other bytes. */
public final class Utf8Text {
    private Utf8Text() {}

    /** The text that these bytes encode; empty if they are not valid UTF-8. */
    public static Optional<String> of(Bytes bytes) {
        // Decoding puts U+FFFD in the place of whatever is malformed.
        return Optional.of(bytes.toText())
                .filter(text -> text.indexOf('\uFFFD') < 0 || Bytes.ofText(text).equals(bytes));
    }
}
