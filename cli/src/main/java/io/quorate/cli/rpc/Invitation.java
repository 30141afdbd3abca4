package io.quorate.cli.rpc;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.node.config.TokenFile;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.rpc.access.Tokens;
import java.util.Locale;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/** A link that logs a person in to a node's dashboard, once (approvers.md, Sessions). */
public record Invitation(
        @Doc("the session that it begins") Token token,
        @Doc("the link, which contains the secret") String link) {
    private static final Pattern DASHBOARD =
            Pattern.compile("(https://[^\\s/?#@]+|http://(localhost|127\\.0\\.0\\.1|\\[::1])(:[0-9]+)?)(/[^\\s?#]*)?");
    private static final int MAX_STEM = 48;

    /**
     * Creates an invitation at a node.
     *
     * @param dashboard the address at which the person's browser reaches the node
     * @throws OperatorException if a browser could keep no session at that address, or the node refuses
     */
    public static Invitation create(RpcClient node, String dashboard, String person, long expiresMillis)
            throws InterruptedException {
        if (!DASHBOARD.matcher(dashboard).matches()) {
            throw OperatorException.usage("--url " + dashboard
                    + ": expected an address such as https://node.example.org; http:// is only for localhost");
        }
        String secret = TokenFile.random();
        ObjectNode parameters = Json.object()
                .put("name", tokenName(person))
                .put("sha256", Tokens.hash(secret))
                .put("person", person)
                .put("expiresMillis", expiresMillis);
        // Browsers send a fragment to no server, so the secret is in no log.
        return new Invitation(
                node.call("token.invite", parameters, Token.class),
                dashboard + (dashboard.endsWith("/") ? "" : "/") + "#invitation=" + secret);
    }

    /** It has a random end, because a person has a session for each browser. */
    private static String tokenName(String person) {
        String stem =
                person.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
        return (stem.isEmpty() ? "session" : stem.substring(0, Math.min(stem.length(), MAX_STEM))) + "-"
                + TokenFile.random().substring(0, 6);
    }
}
