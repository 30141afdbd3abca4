package io.quorate.node.rpc.jwt;

import io.quorate.node.rpc.access.Tokens;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** What the node makes of a JWT. No text has anything of the JWT that a stranger could have chosen. */
public sealed interface JwtVerdict {
    /**
     * The JWT is valid, and selects exactly one token, which may itself have expired or be disabled.
     *
     * @param isKeyCurrent whether the issuer still publishes the key that has signed it
     */
    record Selects(Tokens.Entry token, Optional<String> subject, Instant expiry, BooleanSupplier isKeyCurrent)
            implements JwtVerdict {
        /** Why the JWT no longer counts; empty if it does. */
        public Optional<String> whyEnded(Instant now) {
            if (!now.isBefore(expiry)) {
                return Optional.of("the JWT expired at " + expiry);
            }
            return isKeyCurrent.getAsBoolean() ? Optional.empty() : Optional.of("the JWT's key was withdrawn");
        }
    }

    /**
     * The JWT gives no access.
     *
     * @param reason one of a few words, for metrics
     * @param subject present only if the issuer has signed it
     */
    record Inadmissible(String reason, String text, Optional<String> subject) implements JwtVerdict {
        Inadmissible(String reason, String text) {
            this(reason, text, Optional.empty());
        }
    }

    /** The node cannot tell at present, so the caller should retry. */
    record Postponed(String text) implements JwtVerdict {}
}
