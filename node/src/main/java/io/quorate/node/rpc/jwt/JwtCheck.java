package io.quorate.node.rpc.jwt;

import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.quorate.api.json.Json;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.node.rpc.jwt.JwtVerdict.Inadmissible;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Judges one JWT (sign-in.md, What the node accepts). The signature is checked last, since that costs most. */
record JwtCheck(List<IssuerKeys> issuers, Tokens tokens) {
    /** By how much an issuer's clock may be ahead. */
    private static final Duration SKEW = Duration.ofMinutes(1);

    /** Other types, such as that of a logout, are signed by the same keys but grant nothing. */
    private static final Pattern TYPES = Pattern.compile("(?i)(application/)?(jwt|at\\+jwt|jose)");

    /** A JWT that names no key is tried with no more, so that no check takes long. */
    private static final int MAX_TRIED_KEYS = 4;

    private static final Inadmissible UNSUPPORTED =
            new Inadmissible("jwt_form", "the token is not a JWT that is signed with one of " + IssuerKey.ALGORITHMS);

    JwtVerdict of(String text, Instant now) {
        try {
            SignedJWT jwt = SignedJWT.parse(text);
            return judge(jwt, jwt.getJWTClaimsSet(), now);
        } catch (ParseException | RuntimeException e) {
            // Parsers also throw unchecked exceptions at malformed input.
            return UNSUPPORTED;
        }
    }

    private JwtVerdict judge(SignedJWT jwt, JWTClaimsSet claims, Instant now) {
        JWSHeader header = jwt.getHeader();
        if (!IssuerKey.ALGORITHMS.contains(header.getAlgorithm())) {
            return UNSUPPORTED;
        }
        if (header.getType() != null
                && !TYPES.matcher(header.getType().getType()).matches()) {
            return new Inadmissible("jwt_form", "the JWT's typ must be JWT, at+jwt or JOSE: send an access token");
        }
        Optional<IssuerKeys> from = issuers.stream()
                .filter(keys -> keys.issuer().url().equals(claims.getIssuer()))
                .findAny();
        if (from.isEmpty()) {
            return new Inadmissible(
                    "jwt_issuer", "the JWT's iss is not the url of an issuer in this node's --rpc-issuers-file");
        }
        if (!claims.getAudience().contains(from.get().issuer().audience())) {
            return new Inadmissible(
                    "jwt_audience", "the JWT's aud lacks this node's audience: ask the node's operator for it");
        }
        Optional<Instant> expiry =
                Optional.ofNullable(claims.getExpirationTime()).map(Date::toInstant);
        if (expiry.filter(now::isBefore).isEmpty()) {
            return new Inadmissible(
                    "jwt_time", "the JWT has expired, or has no exp: get a new one; the node's time is " + now);
        }
        Optional<Instant> start = Stream.of(claims.getIssueTime(), claims.getNotBeforeTime())
                .filter(Objects::nonNull)
                .map(Date::toInstant)
                .max(Instant::compareTo);
        if (start.filter(now.plus(SKEW)::isBefore).isPresent()) {
            return new Inadmissible(
                    "jwt_time", "the JWT is not valid yet: check the clocks; the node's time is " + now);
        }
        IssuerKeys.Fetched fetched = from.get().current();
        Optional<IssuerKey> signer = fetched.keys().stream()
                .filter(key -> key.isNamedBy(header))
                .limit(MAX_TRIED_KEYS)
                .filter(key -> key.hasSigned(jwt))
                .findFirst();
        if (signer.isEmpty()) {
            from.get().refresh();
            return unverified(from.get().issuer(), fetched, header, start);
        }
        return select(from.get(), signer.get(), jwt, Optional.ofNullable(claims.getSubject()), expiry.orElseThrow());
    }

    /** Clients do not repeat a denial, so there is none while the key may just be newer than the node's key set. */
    private static JwtVerdict unverified(
            Issuer issuer, IssuerKeys.Fetched fetched, JWSHeader header, Optional<Instant> start) {
        boolean isKnown = header.getKeyID() != null && fetched.keys().stream().anyMatch(key -> key.isNamedBy(header));
        boolean wouldBeKnown = start.filter(fetched.at().minus(SKEW)::isAfter).isPresent();
        return isKnown || wouldBeKnown
                ? new Inadmissible("jwt_signature", "the JWT is not signed by a key of issuer " + issuer.name())
                : new JwtVerdict.Postponed(
                        "the node has not got the JWT's key from issuer " + issuer.name() + " yet: retry later");
    }

    private JwtVerdict select(IssuerKeys from, IssuerKey key, SignedJWT jwt, Optional<String> subject, Instant expiry) {
        List<Tokens.Entry> selected = tokens.selectedBy(
                from.issuer().name(), Json.read(jwt.getPayload().toBytes()));
        if (selected.size() == 1) {
            return new JwtVerdict.Selects(
                    selected.getFirst(),
                    subject,
                    expiry,
                    () -> from.current().keys().stream()
                            .anyMatch(other -> other.jwk().equals(key.jwk())));
        }
        String text = selected.isEmpty()
                ? "the JWT is valid, but matches no token: the node's operator creates one with quorate token create"
                        + " NAME --issuer " + from.issuer().name()
                : "the JWT matches several tokens: ask the node's operator to revoke all but one of "
                        + selected.stream().map(Tokens.Entry::name).sorted().toList();
        return new Inadmissible("jwt_claims", text, subject);
    }
}
