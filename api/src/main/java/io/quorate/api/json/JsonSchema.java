package io.quorate.api.json;

import io.quorate.api.text.QuotedName;
import io.quorate.chain.module.Encoding;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The type of a JSON value. It produces the JSON schema for the documentation and validates received values. Immutable.
 */
public sealed interface JsonSchema {
    /** Default maximum length of a string, in Unicode code points. */
    int MAX_TEXT = 65_536;

    /** Bytes in hexadecimal, upper or lower case. */
    JsonSchema HEX = new HexBytes(0, Integer.MAX_VALUE);

    /** True or false. */
    JsonSchema FLAG = new Plain("boolean");

    /** An array of anything. */
    JsonSchema ARRAY = new Plain("array");

    /** An object with any members. */
    JsonSchema OBJECT = new Plain("object");

    /** A 32-byte hash or key. */
    JsonSchema HASH = new HexBytes(32, 32);

    /** The JSON schema. */
    ObjectNode toSchema();

    /** Where and why a value is invalid; empty if it is valid. */
    Optional<Mismatch> problem(JsonNode value);

    /**
     * The first part of a value that does not fit its schema.
     *
     * @param path the steps from the value to that part, such as {@code [2]} and {@code .name}; empty for the whole
     *     value
     * @param reason what is wrong there, such as "must be a string"
     */
    record Mismatch(List<String> path, String reason) {
        private static Optional<Mismatch> of(String reason) {
            return Optional.of(new Mismatch(List.of(), reason));
        }

        private Mismatch within(String step) {
            return new Mismatch(Stream.concat(Stream.of(step), path.stream()).toList(), reason);
        }

        /** The text to put after the value's name. */
        public String text() {
            return path.isEmpty() ? reason : String.join(" ", path) + " " + reason;
        }
    }

    /** A string. */
    record Text(int min, int max) implements JsonSchema {
        @Override
        public ObjectNode toSchema() {
            ObjectNode schema = Json.object().put("type", "string");
            if (min > 0) {
                schema.put("minLength", min);
            }
            return max < MAX_TEXT ? schema.put("maxLength", max) : schema;
        }

        @Override
        public Optional<Mismatch> problem(JsonNode value) {
            if (!value.isString()) {
                return Mismatch.of("must be a string");
            }
            String text = value.stringValue();
            int characters = text.codePointCount(0, text.length());
            if (characters > max) {
                return Mismatch.of("must have at most " + max + " characters");
            }
            if (characters < min) {
                return Mismatch.of("must have at least " + min + " characters");
            }
            // A lone surrogate has no UTF-8 encoding, so the node would sign a different text than the client sent.
            try {
                var _ = Encoding.utf8(text);
                return Optional.empty();
            } catch (IllegalArgumentException e) {
                return Mismatch.of("is not well-formed Unicode");
            }
        }
    }

    /** An integer. */
    record IntegerRange(long min, long max) implements JsonSchema {
        @Override
        public ObjectNode toSchema() {
            ObjectNode schema = Json.object().put("type", "integer");
            if (min > Long.MIN_VALUE) {
                schema.put("minimum", min);
            }
            return max < Long.MAX_VALUE ? schema.put("maximum", max) : schema;
        }

        @Override
        public Optional<Mismatch> problem(JsonNode value) {
            if (!value.isIntegralNumber() || !value.canConvertToLong()) {
                return Mismatch.of("must be an integer");
            }
            long number = value.longValue();
            if (number >= min && number <= max) {
                return Optional.empty();
            }
            return Mismatch.of(
                    max == Long.MAX_VALUE ? "must be at least " + min : "must be between " + min + " and " + max);
        }
    }

    /** Bytes in hexadecimal, or in the base64 of {@link JsonStyle}. */
    record HexBytes(int minBytes, int maxBytes) implements JsonSchema {
        @Override
        public ObjectNode toSchema() {
            ObjectNode schema = Json.object().put("type", "string").put("pattern", "^([0-9a-fA-F]{2})*$");
            if (minBytes > 0) {
                schema.put("minLength", 2L * minBytes);
            }
            return maxBytes < Integer.MAX_VALUE ? schema.put("maxLength", 2L * maxBytes) : schema;
        }

        @Override
        public Optional<Mismatch> problem(JsonNode value) {
            String text = value.isString() ? value.stringValue() : "0";
            // Base64 is checked when it is decoded.
            boolean isBase64 = text.startsWith(JsonStyle.BASE64_PREFIX);
            if (!isBase64 && (text.length() % 2 != 0 || !isHex(text))) {
                return Mismatch.of("must be a string of hexadecimal digits, two per byte, without 0x");
            }
            int bytes = isBase64 ? lengthOfBase64(text) : text.length() / 2;
            if (bytes >= minBytes && bytes <= maxBytes) {
                return Optional.empty();
            }
            return Mismatch.of(
                    minBytes == maxBytes
                            ? "must have " + 2 * minBytes + " hexadecimal digits, not " + text.length()
                            : "must have " + minBytes + " to " + maxBytes + " bytes, not " + bytes);
        }

        private static int lengthOfBase64(String text) {
            int padding = text.endsWith("==") ? 2 : text.endsWith("=") ? 1 : 0;
            return (text.length() - JsonStyle.BASE64_PREFIX.length() - padding) * 3 / 4;
        }

        // A loop rather than a regular expression, since it runs for each received transaction.
        private static boolean isHex(String text) {
            for (int i = 0; i < text.length(); i++) {
                if (!HexFormat.isHexDigit(text.charAt(i))) {
                    return false;
                }
            }
            return true;
        }
    }

    /** An enumeration of strings. */
    record Choice(List<String> words) implements JsonSchema {
        /** Copies the list. */
        public Choice {
            words = List.copyOf(words);
        }

        @Override
        public ObjectNode toSchema() {
            ObjectNode schema = Json.object().put("type", "string");
            ArrayNode known = schema.putArray("enum");
            words.forEach(known::add);
            return schema;
        }

        @Override
        public Optional<Mismatch> problem(JsonNode value) {
            return value.isString() && words.contains(value.stringValue())
                    ? Optional.empty()
                    : Mismatch.of("must be one of "
                            + words.stream().map(word -> '"' + word + '"').collect(Collectors.joining(", ")));
        }
    }

    /** An array. */
    record Items(JsonSchema item, int min, int max) implements JsonSchema {
        @Override
        public ObjectNode toSchema() {
            ObjectNode schema = Json.object().put("type", "array");
            schema.set("items", item.toSchema());
            if (min > 0) {
                schema.put("minItems", min);
            }
            return max < Integer.MAX_VALUE ? schema.put("maxItems", max) : schema;
        }

        @Override
        public Optional<Mismatch> problem(JsonNode value) {
            if (!value.isArray()) {
                return Mismatch.of("must be an array");
            }
            if (value.size() < min || value.size() > max) {
                return Mismatch.of("must have " + min + " to " + max + " items, not " + value.size());
            }
            for (int i = 0; i < value.size(); i++) {
                Optional<Mismatch> problem = item.problem(value.get(i));
                if (problem.isPresent()) {
                    int at = i;
                    return problem.map(found -> found.within("[" + at + "]"));
                }
            }
            return Optional.empty();
        }
    }

    /** An object with declared members and no others. */
    record Structure(List<Parameter> members) implements JsonSchema {
        /** Copies the list. */
        public Structure {
            members = List.copyOf(members);
        }

        @Override
        public ObjectNode toSchema() {
            ObjectNode schema = Json.object().put("type", "object");
            ObjectNode properties = schema.putObject("properties");
            ArrayNode required = Json.array();
            for (Parameter member : members) {
                properties.set(member.name(), member.jsonSchema().toSchema().put("description", member.description()));
                if (member.required()) {
                    required.add(member.name());
                }
            }
            if (!required.isEmpty()) {
                schema.set("required", required);
            }
            return schema.put("additionalProperties", false);
        }

        @Override
        public Optional<Mismatch> problem(JsonNode value) {
            if (!value.isObject()) {
                return Mismatch.of("must be an object");
            }
            for (var field : value.properties()) {
                if (members.stream().noneMatch(member -> member.name().equals(field.getKey()))) {
                    return Mismatch.of("has an unknown member \"" + QuotedName.shown(field.getKey()) + "\": expected "
                            + members.stream().map(Parameter::name).collect(Collectors.joining(", ")));
                }
            }
            for (Parameter member : members) {
                JsonNode found = value.path(member.name());
                boolean absent = found.isMissingNode() || (found.isNull() && !member.required());
                if (absent && member.required()) {
                    return Mismatch.of("is missing \"" + member.name() + "\"");
                }
                Optional<Mismatch> problem =
                        absent ? Optional.empty() : member.jsonSchema().problem(found);
                if (problem.isPresent()) {
                    return problem.map(inner -> inner.within("." + member.name()));
                }
            }
            return Optional.empty();
        }
    }

    /** Any value of one JSON type. */
    record Plain(String type) implements JsonSchema {
        @Override
        public ObjectNode toSchema() {
            return Json.object().put("type", type);
        }

        @Override
        public Optional<Mismatch> problem(JsonNode value) {
            boolean fits = switch (type) {
                case "boolean" -> value.isBoolean();
                case "array" -> value.isArray();
                default -> value.isObject();
            };
            return fits
                    ? Optional.empty()
                    : Mismatch.of("must be " + (type.equals("boolean") ? "true or false" : "an " + type));
        }
    }

    /** Any JSON value. */
    record Anything() implements JsonSchema {
        @Override
        public ObjectNode toSchema() {
            return Json.object();
        }

        @Override
        public Optional<Mismatch> problem(JsonNode value) {
            return Optional.empty();
        }
    }
}
