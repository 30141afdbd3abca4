package io.quorate.sdk;

import io.quorate.api.text.SavedText;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The token that a function of the program returns. As with a token file, the last good one stands in while there is none: it may still be valid,
 * and otherwise the node's refusal fails the call with the right facts about its effect. Thread-safe.
 */
final class SuppliedToken implements Supplier<Optional<String>> {
    private static final Logger LOG = LoggerFactory.getLogger(Quorate.class);

    private final Supplier<String> function;
    private final AtomicBoolean isFailing = new AtomicBoolean();
    private volatile Optional<String> last = Optional.empty();

    SuppliedToken(Supplier<String> function) {
        this.function = function;
    }

    /** Returns the token in a text. The exception does not repeat the text. */
    static String require(String text) {
        String stripped = SavedText.firstLine(text);
        if (!stripped.matches("[!-~]+")) {
            throw new IllegalArgumentException("the token is empty, or has spaces or unprintable characters");
        }
        return stripped;
    }

    @Override
    public Optional<String> get() {
        try {
            Optional<String> current = Optional.of(require(function.get()));
            last = current;
            isFailing.set(false);
            return current;
        } catch (RuntimeException e) {
            if (!isFailing.getAndSet(true)) {
                LOG.warn("the function for the token has failed, so the client uses the last token, if any", e);
            }
            return last;
        }
    }
}
