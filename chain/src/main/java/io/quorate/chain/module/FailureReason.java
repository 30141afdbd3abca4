package io.quorate.chain.module;

import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A reason for which a module rejects calls. A block commits to the code, the variant and the details; the sentence is
 * made when somebody asks. Immutable.
 *
 * <pre>{@code
 * static final FailureReason NO_FUNDS = FailureReason.of("INSUFFICIENT_FUNDS", "the balance is only {}");
 *
 * throw NO_FUNDS.reject(balance);
 * }</pre>
 *
 * @param code for programs: 1 to 64 of {@code A-Z 0-9 _}, beginning with a letter. It must not be one of the
 *     chain's own codes, such as {@code MODULE_ERROR}
 * @param variant distinguishes reasons with one code; usually 0
 * @param template the sentence, with a pair of braces for each detail
 */
public record FailureReason(String code, int variant, String template) {
    private static final Pattern CODE = Pattern.compile("[A-Z][A-Z0-9_]{0,63}");

    /**
     * Checks the code.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public FailureReason {
        if (!CODE.matcher(code).matches()) {
            throw new IllegalArgumentException(
                    "a failure code is 1 to 64 of A-Z, 0-9 and '_', and begins with a letter");
        }
    }

    /** A reason with the variant 0. For another variant, use the constructor. */
    public static FailureReason of(String code, String template) {
        return new FailureReason(code, 0, template);
    }

    /**
     * The exception to throw to reject a call.
     *
     * @param details at most 8, each an {@code int}, a {@code long}, a {@code PublicKey} or a {@code String}, which is
     *     cut after 128 characters. Never pass the text of an exception
     */
    public RejectedException reject(Object... details) {
        return new RejectedException(this, with(details));
    }

    /** The failure with these details, for example to compare it in a test. */
    public Failure with(Object... details) {
        return new Failure(code, variant, List.of(details));
    }

    /** Whether a failure has this code and variant. */
    public boolean matches(Failure failure) {
        return code.equals(failure.code()) && variant == failure.variant();
    }

    /** The sentence with the details of a failure. */
    public String message(Failure failure) {
        Iterator<String> details = failure.printableDetails().iterator();
        String[] parts = template.split("\\{}", -1);
        StringBuilder message = new StringBuilder(parts[0]);
        for (int at = 1; at < parts.length; at++) {
            message.append(details.hasNext() ? details.next() : "?").append(parts[at]);
        }
        return Unicode13Text.printable(message.toString());
    }
}
