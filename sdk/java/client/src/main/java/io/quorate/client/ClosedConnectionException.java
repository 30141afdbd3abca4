package io.quorate.client;

import java.io.IOException;

/** The connection was closed before or during a call. A write that was under way may have taken effect. */
public final class ClosedConnectionException extends IOException {
    ClosedConnectionException() {
        super("the client is closed");
    }
}
