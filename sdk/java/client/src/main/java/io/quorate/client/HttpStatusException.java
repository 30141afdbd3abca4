package io.quorate.client;

import java.io.IOException;

/**
 * The server's response is not JSON-RPC, as when a node that is stopping or overloaded answers with HTTP status 503.
 */
public final class HttpStatusException extends IOException {
    private static final long serialVersionUID = 1;

    private final int status;

    HttpStatusException(int status, String body, String through) {
        super("HTTP status " + status + (body.isEmpty() || body.length() > 200 ? "" : ": " + body) + through);
        this.status = status;
    }

    /** The HTTP status code. It is 200 if only the body is wrong. */
    public int status() {
        return status;
    }
}
