package io.quorate.api.rpc;

import io.quorate.api.json.Doc;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The results of the methods {@code token.*} and {@code session.get}. None holds a secret or its hash. */
public final class TokenAnswers {
    private TokenAnswers() {}

    /** A named token of one node. */
    public record Token(
            @Doc("the token's name") String name,

            @Doc(
                    "each is read, relay, submit, vote:INSTANCE, write:INSTANCE, append:INSTANCE:LOG, call:INSTANCE:MODULE, attest:@NAME or admin")
            List<String> scopes,

            @Doc("when it was created, in milliseconds since 1970")
            long createdMillis,

            @Doc(
                    "the name of the token that created it; after it and a comma each, those of others that have changed it")
            String createdBy,

            @Doc("when it expires, in milliseconds since 1970; absent if it never does")
            Optional<Long> expiresMillis,

            @Doc("the person whose session it is, as policies name them; absent if it is no session")
            Optional<String> person,

            @Doc("when its invitation expires, in milliseconds since 1970; absent unless that is still unused")
            Optional<Long> invitationExpiresMillis,

            @Doc("the name of the issuer whose JWTs select it; absent if it has a secret")
            Optional<String> issuer,

            @Doc("what such a JWT must have, each as NAME=VALUE; absent if the token has a secret")
            Optional<List<String>> claims) {
        /** Copies the lists. */
        public Token {
            scopes = List.copyOf(scopes);
            claims = claims.map(List::copyOf);
        }

        /** A token that has a secret. */
        public Token(
                String name,
                List<String> scopes,
                long createdMillis,
                String createdBy,
                Optional<Long> expiresMillis,
                Optional<String> person,
                Optional<Long> invitationExpiresMillis) {
            this(
                    name,
                    scopes,
                    createdMillis,
                    createdBy,
                    expiresMillis,
                    person,
                    invitationExpiresMillis,
                    Optional.empty(),
                    Optional.empty());
        }

        /** When it expires; empty if it never does. */
        public Optional<Instant> expiry() {
            return expiresMillis.map(Instant::ofEpochMilli);
        }

        /** Whether it has expired by this time. */
        public boolean isExpiredAt(Instant now) {
            return expiry().filter(expiry -> !now.isBefore(expiry)).isPresent();
        }
    }

    /** The result of {@code session.get}. */
    public record Session(
            @Doc("the caller's token; absent unless it is a person's session")
            Optional<Token> token,

            @Doc("the scopes of the caller's token, of any kind; absent if it sent none")
            Optional<List<String>> scopes) {}

    /** The result of {@code token.list}. */
    public record TokenList(
            @Doc("the tokens, by name") List<Token> tokens,

            @Doc(
                    "the names of those that were restored from a backup, and are disabled until they are confirmed; absent if there is none")
            Optional<List<String>> disabled) {
        /** Copies the list. */
        public TokenList {
            tokens = List.copyOf(tokens);
        }
    }
}
