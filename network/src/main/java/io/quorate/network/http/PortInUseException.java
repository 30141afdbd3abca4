package io.quorate.network.http;

import java.io.IOException;

/**
 * A server cannot listen because another program uses the port. The message names the address and is for the operator.
 */
public final class PortInUseException extends IOException {
    private static final long serialVersionUID = 1L;

    PortInUseException(String message, Throwable cause) {
        super(message, cause);
    }
}
