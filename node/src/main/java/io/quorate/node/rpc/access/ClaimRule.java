package io.quorate.node.rpc.access;

import io.quorate.api.text.QuotedName;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What a token demands of one claim of a JWT (sign-in.md, Tokens).
 *
 * @param name of the claim, or a JSON pointer if it begins with a slash
 */
public record ClaimRule(String name, String value) {
    private static final int MAX_RULES = 16;
    private static final Pattern SYNTAX = Pattern.compile("[^=\\p{C}]{1,256}=\\P{C}{1,1024}");

    /** Every JWT that the node accepts from an issuer has the same, so they tell no caller from another. */
    private static final List<String> COMMON = List.of("iss", "aud", "/iss", "/aud");

    /**
     * Reads the rules of one token, each of the form {@code NAME=VALUE}.
     *
     * @throws IllegalArgumentException if one is invalid, or they would match every JWT of the issuer
     */
    public static List<ClaimRule> parse(List<String> texts) {
        List<ClaimRule> rules = texts.stream().map(ClaimRule::parse).toList();
        if (rules.size() > MAX_RULES || rules.stream().map(ClaimRule::name).allMatch(COMMON::contains)) {
            throw new IllegalArgumentException("a token with an issuer needs a subject or another claim than iss and"
                    + " aud, and has " + MAX_RULES + " claims at most");
        }
        return rules;
    }

    private static ClaimRule parse(String text) {
        if (!SYNTAX.matcher(text).matches()) {
            throw new IllegalArgumentException("\"" + QuotedName.shown(text)
                    + "\" is not a claim: expected NAME=VALUE, with up to 256 and 1,024 printable characters");
        }
        int equals = text.indexOf('=');
        return new ClaimRule(text.substring(0, equals), text.substring(equals + 1));
    }

    /** Whether the claim has exactly the value, or is a list that contains it. */
    boolean matches(JsonNode claims) {
        JsonNode claim = name.startsWith("/") ? claims.at(name) : claims.path(name);
        return (claim.isArray() ? claim.valueStream() : Stream.of(claim))
                .filter(item -> item.isString() || item.isBoolean() || item.isIntegralNumber())
                .anyMatch(item -> item.asString().equals(value));
    }
}
