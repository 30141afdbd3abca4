package io.quorate.api.module.rules;

import java.util.List;

/** A jar cannot be metered. The message continues a sentence that names the jar, and says what to do. */
public final class RefusedJarException extends RuntimeException {
    public RefusedJarException(String message) {
        super(message);
    }

    RefusedJarException(String message, Throwable cause) {
        super(message, cause);
    }

    RefusedJarException(List<Refusal> refusals) {
        super("it breaks the rules for modules (docs/build/modules.md):" + Refusal.lines(refusals));
    }
}
