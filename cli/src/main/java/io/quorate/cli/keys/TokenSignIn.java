package io.quorate.cli.keys;

import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.rpc.access.ClaimRule;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The JWTs that select a token, as {@code quorate token} reads and shows them. */
record TokenSignIn(String issuer, List<String> claims) {
    /**
     * Empty if none of the options is given.
     *
     * @throws OperatorException if they are incomplete or invalid
     */
    static Optional<TokenSignIn> of(Optional<String> issuer, Optional<String> subject, List<String> others) {
        List<String> claims = Stream.concat(subject.map("sub="::concat).stream(), others.stream())
                .toList();
        if (issuer.isPresent() == claims.isEmpty()) {
            throw OperatorException.usage("give --issuer NAME together with --subject SUBJECT or --claim NAME=VALUE");
        }
        return issuer.map(name -> {
            var _ = OperatorException.check("--subject or --claim: ", () -> ClaimRule.parse(claims));
            return new TokenSignIn(name, claims);
        });
    }

    void addTo(ObjectNode parameters) {
        claims.forEach(parameters.put("issuer", issuer).putArray("claims")::add);
    }

    /** The end of a token's description; empty if it has a secret. */
    static String described(Token token) {
        return token.issuer()
                .map(name -> " for JWTs of " + name + " with "
                        + String.join(" and ", token.claims().orElse(List.of())))
                .orElse("");
    }
}
