package io.quorate.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BigIntegerNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.quorate.api.json.Json;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Random changes of JSON documents, and of the numbers and strings in them. */
final class JsonMutator {
    private static final Pattern NUMBER = Pattern.compile("(?<=\":)[0-9]+");
    private static final Pattern MEMBER = Pattern.compile("\"\\w+\":(\"[\\w-]*\"|[0-9]+)");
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
            "request",
            "members/keys",
            "reject",
            "alice/ann",
            "2025-01-01T00:00:09Z",
            "\u202e",
            "x".repeat(66),
            "\u00e9".repeat(257));
    private static final List<String> NAMES = List.of("extra", "__proto__", "keys", "validFrom", "validUntil");
    private static final List<String> LITERALS = List.of("null", "[]", "{}", "\"\"", "0", "true");

    private final Random random;

    JsonMutator(Random random) {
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

    /** Changes, adds or removes one value at any depth of an object or array that is not empty, and returns its path. */
    String edit(JsonNode container) {
        int at = random.nextInt(container.size());
        String name = container.isObject()
                ? List.copyOf(container.properties()).get(at).getKey()
                : Integer.toString(at);
        JsonNode child = container.at("/" + name);
        int choice = random.nextInt(20);
        if (choice > 2 && !child.isEmpty()) {
            return "/" + name + edit(child);
        }
        if (container instanceof ObjectNode object) {
            switch (choice) {
                case 0 -> object.remove(name);
                case 1 -> object.set(pick(NAMES), literal());
                default -> object.set(name, changed(child));
            }
        } else if (container instanceof ArrayNode array) {
            switch (choice) {
                case 0 -> array.remove(at);
                case 1 -> array.add(child);
                default -> array.set(at, changed(child));
            }
        }
        return "/" + name;
    }

    private JsonNode changed(JsonNode value) {
        if (value.isContainerNode() || random.nextInt(12) == 0) {
            return literal();
        }
        if (value.isBoolean()) {
            return BooleanNode.valueOf(!value.asBoolean());
        }
        return value.isNumber()
                ? BigIntegerNode.valueOf(number(value.asLong()))
                : TextNode.valueOf(text(value.asText()));
    }

    private JsonNode literal() {
        return Json.read(pick(LITERALS).getBytes(UTF_8));
    }

    /** Changes a compact document in a way that a lenient parser does not notice. */
    String respell(String json) {
        int choice = random.nextInt(3);
        List<MatchResult> found =
                (choice == 0 ? NUMBER : MEMBER).matcher(json).results().toList();
        if (choice == 2 || found.isEmpty()) {
            return pick(List.of("\ufeff" + json, json + "{}", json + "//", json + "\f", "[" + json + "]"));
        }
        MatchResult match = pick(found);
        List<String> spellings =
                choice == 0 ? List.of("#.0", "#e0", "0#", "-#", "+#", "\"#\"") : List.of("#,#", "#,", "/**/#");
        return json.substring(0, match.start())
                + pick(spellings).replace("#", match.group())
                + json.substring(match.end());
    }

    /** The same document with other white space, escapes and order of members. */
    String reformat(JsonNode json) {
        String space = pick(List.of("", "", " ", "\t", "\r\n"));
        if (json.isObject()) {
            List<String> members = new ArrayList<>();
            json.properties()
                    .forEach(member -> members.add(
                            reformat(TextNode.valueOf(member.getKey())) + ":" + reformat(member.getValue())));
            Collections.shuffle(members, random);
            return space + "{" + String.join(",", members) + "}" + space;
        }
        if (json.isArray()) {
            return json.valueStream().map(this::reformat).collect(Collectors.joining(",", "[" + space, "]"));
        }
        if (json.isTextual() && json.asText().length() <= 64 && random.nextInt(10) == 0) {
            return json.asText()
                    .chars()
                    .mapToObj(unit -> "\\u" + HexFormat.of().toHexDigits((char) unit))
                    .collect(Collectors.joining("", "\"", "\""));
        }
        return json + space;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
