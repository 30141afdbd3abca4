package io.quorate.system.nightly.programs;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** Random changes of numbers and strings. */
final class ValueMutator {
    private static final List<String> WORDS = List.of(
            "",
            "key",
            "decision",
            "ballot",
            "electors",
            "executed",
            "transaction",
            "unexecuted",
            "kv/values",
            "quorum/decisions",
            "a/b/c",
            "approvals/votes",
            "alice/releases",
            "ann",
            "ci",
            "2025-01-01T00:00:09Z",
            "\u202e",
            "x".repeat(66),
            "\u00e9".repeat(257));

    private final Random random;

    ValueMutator(Random random) {
        this.random = random;
    }

    /** A neighbour of the number, or of a limit. */
    BigInteger number(long number) {
        return random.nextInt(3) > 0
                ? BigInteger.valueOf(number + pick(List.of(-1, 1, -2, 2, -60_000, 60_000)))
                : BigInteger.ONE
                        .shiftLeft(pick(List.of(0, 8, 31, 32, 53, 61, 63, 64)))
                        .subtract(BigInteger.valueOf(random.nextInt(2)));
    }

    String text(String text) {
        if (text.matches("[0-9a-f]+") && random.nextInt(4) > 0) {
            int at = random.nextInt(text.length());
            int digit = Character.digit(text.charAt(at), 16) ^ (1 << random.nextInt(4));
            return text.substring(0, at) + Character.forDigit(digit, 16) + text.substring(at + 1);
        }
        return switch (random.nextInt(5)) {
            case 0 -> text.toUpperCase(Locale.ROOT);
            case 1 -> text + pick(List.of("0", "00", " ", "\n", "/"));
            case 2 -> pick(List.of("0", "0x", "\ufeff")) + text;
            default -> pick(WORDS);
        };
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
