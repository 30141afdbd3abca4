package io.quorate.api.settings;

import io.quorate.api.text.SavedText;
import java.util.Optional;
import java.util.function.Supplier;

/** The rules for a token that a program gives as a text (client.md, Tokens that change). */
public final class TokenText {
    /** The length of the longest token. */
    public static final int MAX_CHARACTERS = 16_384;

    private TokenText() {}

    /**
     * The token in the first line that is not blank.
     *
     * @throws UnusableTokenException if that line is not a token
     */
    public static String parse(String text) {
        String token = SavedText.firstLine(text);
        if (!token.matches("[!-~]+")) {
            throw new UnusableTokenException("the token is empty, or has spaces or unprintable characters");
        }
        return requireSendable(token);
    }

    /**
     * Returns a token if it fits into a header.
     *
     * @throws UnusableTokenException if it is too long, or has a line break
     */
    public static String requireSendable(String token) {
        if (token.contains("\n") || token.contains("\r")) {
            throw new UnusableTokenException("the token must not contain a line break");
        }
        if (token.length() > MAX_CHARACTERS) {
            throw new UnusableTokenException(tooLong("the token"));
        }
        return token;
    }

    static String tooLong(String what) {
        return what + " has more than " + MAX_CHARACTERS + " characters: ask its issuer for one with fewer claims";
    }

    /** Asks a function for each token. The result throws an {@link UnusableTokenException} if the function gives none. */
    public static Supplier<Optional<String>> suppliedBy(Supplier<String> function) {
        return () -> {
            Optional<String> text;
            try {
                text = Optional.ofNullable(function.get());
            } catch (RuntimeException e) {
                throw new UnusableTokenException("the token function has failed: " + e, e);
            }
            return Optional.of(parse(text.orElse("")));
        };
    }
}
