package io.quorate.api.genesis;

import java.util.List;

/** A genesis file is invalid. The message is one line that lists all problems. */
public final class GenesisException extends RuntimeException {

    GenesisException(String problem) {
        super(problem);
    }
}
