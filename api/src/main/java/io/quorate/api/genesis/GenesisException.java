package io.quorate.api.genesis;

/** A genesis file or a member file is invalid. The message is one line that lists all problems. */
public final class GenesisException extends RuntimeException {

    GenesisException(String problem) {
        super(problem);
    }
}
