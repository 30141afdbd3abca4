package io.quorate.system.fuzz;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** The checks that fuzz targets share. */
public final class Oracles {
    private Oracles() {}

    public static void require(boolean holds, String property) {
        if (!holds) {
            throw new AssertionError("violated: " + property);
        }
    }

    /** Runs a decoder that may refuse only with an {@link IllegalArgumentException}. */
    public static <T> Optional<T> decoded(Supplier<T> decoder) {
        return decoded(IllegalArgumentException.class, decoder);
    }

    /** Runs a decoder that may refuse only with this exception, and with a reason. */
    public static <T> Optional<T> decoded(Class<? extends RuntimeException> documented, Supplier<T> decoder) {
        try {
            return Optional.of(decoder.get());
        } catch (RuntimeException e) {
            if (!documented.isInstance(e) || e.getMessage() == null) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Runs a decoder that may accept only the bytes that the encoder writes. */
    public static <T> Optional<T> canonical(byte[] input, Function<byte[], T> decoder, Function<T, byte[]> encoder) {
        Optional<T> result = decoded(() -> decoder.apply(input));
        result.ifPresent(value -> require(Arrays.equals(encoder.apply(value), input), "a value has one encoding"));
        return result;
    }

    public static void requireJsonRpc(JsonNode response) {
        require(response.path("jsonrpc").asString().equals("2.0") && response.has("id"), "a response is JSON-RPC");
        require(response.has("result") != response.has("error"), "a response has a result or an error");
    }

    /** Another party must not be able to forge a line of a log, or to control a terminal. */
    public static void requirePrintable(String line) {
        require(line.chars().noneMatch(Character::isISOControl), "a line has no control characters");
    }
}
