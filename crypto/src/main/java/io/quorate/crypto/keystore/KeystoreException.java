package io.quorate.crypto.keystore;

/**
 * An error of the keystore that the operator has to fix. The message is one line, says what to do, and contains no
 * secret.
 */
public final class KeystoreException extends RuntimeException {
    public KeystoreException(String message) {
        super(message);
    }

    KeystoreException(String message, Throwable cause) {
        super(message, cause);
    }
}
