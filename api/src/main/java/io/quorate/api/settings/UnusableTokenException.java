package io.quorate.api.settings;

/** A client has no token that it could send. The message says why, and does not repeat the token. */
public final class UnusableTokenException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    UnusableTokenException(String message) {
        super(message);
    }

    UnusableTokenException(String message, Exception cause) {
        super(message, cause);
    }
}
