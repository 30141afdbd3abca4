package io.quorate.apps.abci.genesis;

import com.google.protobuf.ByteString;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** A value in a genesis file, with its path for errors. As in CometBFT, one that is absent or null is zero or empty. */
record GenesisField(String path, JsonNode json) {
    boolean isAbsent() {
        return json.isMissingNode() || json.isNull();
    }

    GenesisField get(String name) {
        require(isAbsent() || json.isObject(), "must be an object");
        return new GenesisField(path.isEmpty() ? name : path + "." + name, json.path(name));
    }

    List<GenesisField> items() {
        require(isAbsent() || json.isArray(), "must be an array");
        return IntStream.range(0, json.size())
                .mapToObj(i -> new GenesisField(path + "[" + i + "]", json.get(i)))
                .toList();
    }

    String text() {
        require(isAbsent() || json.isString(), "must be a string");
        return isAbsent() ? "" : json.asString();
    }

    /** An integer, which may be in quotes. */
    long number(long min, long max) {
        String rule = "must be an integer from " + min + " to " + (max == Long.MAX_VALUE ? "2^63 - 1" : max);
        long value = isAbsent() ? 0 : parse(json.asString(""), Long::parseLong, rule);
        require(value >= min && value <= max, rule);
        return value;
    }

    ByteString hex() {
        byte[] bytes = parse(text(), HexFormat.of()::parseHex, "must be hexadecimal");
        return ByteString.copyFrom(bytes);
    }

    ByteString base64() {
        byte[] bytes = parse(text(), Base64.getDecoder()::decode, "must be Base64");
        return ByteString.copyFrom(bytes);
    }

    /** CometBFT replaces a missing time, or that of the year 1, by the current one, on which members would differ. */
    Instant time() {
        String rule = "must be a time from 1970 on, such as 2025-01-01T00:00:00Z";
        Instant time = parse(text(), Instant::parse, rule);
        require(!time.isBefore(Instant.EPOCH) && !text().startsWith("+"), rule);
        return time;
    }

    void require(boolean condition, String rule) {
        if (!condition) {
            throw new IllegalArgumentException(path + " " + rule);
        }
    }

    private <T> T parse(String text, Function<String, T> parser, String rule) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IllegalArgumentException(path + " " + rule, e);
        }
    }
}
