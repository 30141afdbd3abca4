package io.quorate.client;

import java.io.IOException;

/** A node's receipt does not prove what was asked, or is too old. Another node may give a better one. */
public final class UnprovenException extends IOException {
    /** Creates one whose message says what was not proven. */
    public UnprovenException(String message) {
        super(message);
    }
}
