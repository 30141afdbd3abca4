package io.quorate.node.rpc.jwt;

import static io.quorate.system.fuzz.Oracles.decoded;
import static io.quorate.system.fuzz.Oracles.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.node.cluster.Await;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.system.fuzz.FuzzTarget;
import io.quorate.system.fuzz.Oracles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Sign-in. Each input is a caller's JWT, the claims that an issuer has signed, one of an issuer's keys, and the file of issuers. */
public final class JwtsTarget implements FuzzTarget {
    private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000);
    private static final String CLAIMS = """
            {"iss":"https://i.example","aud":["q"],"sub":"shop","roles":{"a":["clerk"]},"iat":1799999999,"exp":1800000060}""";
    private static final String ISSUERS = """
            [i]
            url = "https://i.example"
            audience = "q"
            keys = "keys.json"
            """;

    /** It is fixed, so that the signed inputs of the corpus stay valid. */
    private final ECKey key = ECKey.parse("""
            {"kty":"EC","x":"CQODH3Zvsi3T1YCuLWzEqu5Ox9E3jeS_wUVzMGzD3MA","y":"nEsFIRKrblhRSz8hSmSgI9csAG2XYHAyCof5ZB3TsLA","crv":"P-256","d":"-Hjz4wC-Yi4s142-CaWT7jEiu2QcTueBKW1QG0-x2vw","kid":"k"}""");

    private final Path scratch;
    private final IssuerKeys keys;
    private final JwtCheck check;

    public JwtsTarget(Path scratch) throws IOException, InterruptedException, ParseException {
        this.scratch = scratch;
        Files.writeString(scratch.resolve("keys.json"), new JWKSet(key).toString());
        Issuer issuer = IssuersFile.read(Files.writeString(scratch.resolve("issuers.toml"), ISSUERS))
                .getFirst();
        keys = new IssuerKeys(issuer, Map.of(), InstantSource.fixed(NOW), Duration.ofDays(1));
        keys.start();
        Await.until("the issuer's key", () -> "", () -> !keys.current().keys().isEmpty());
        Tokens tokens = Tokens.inMemory();
        tokens.create(
                new Token(
                        "shop",
                        List.of("read"),
                        0,
                        Tokens.OPERATOR,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of("i"),
                        Optional.of(List.of("sub=shop", "/roles/a=clerk"))),
                Optional.empty(),
                Optional.empty());
        check = new JwtCheck(List.of(keys), tokens);
    }

    private String signed(byte[] claims) throws JOSEException {
        JWSObject jwt = new JWSObject(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build(), new Payload(claims));
        jwt.sign(new ECDSASigner(key));
        return jwt.serialize();
    }

    @Override
    public List<byte[]> seeds() throws JOSEException {
        return Stream.of(
                        signed(CLAIMS.getBytes(UTF_8)),
                        CLAIMS,
                        key.toPublicJWK().toString(),
                        ISSUERS)
                .map(text -> text.getBytes(UTF_8))
                .toList();
    }

    @Override
    public boolean accepts(byte[] input) throws IOException, JOSEException, ParseException {
        String text = new String(input, UTF_8);
        boolean isJwt = selects(text);
        require(
                !isJwt || JWSObject.parse(text).getPayload().toString().equals(CLAIMS),
                "a JWT with altered claims is refused");

        Optional<JsonNode> json = decoded(() -> Json.read(input));
        boolean isClaims = text.contains("{") && selects(signed(input));
        require(!isClaims || json.filter(JwtsTarget::isForUs).isPresent(), "a JWT has this issuer, audience and time");

        boolean isKey = json.flatMap(IssuerKey::of).isPresent();
        Path file = Files.write(scratch.resolve("issuers.toml"), input);
        return isJwt
                | isClaims
                | isKey
                | decoded(OperatorException.class, () -> IssuersFile.read(file)).isPresent();
    }

    private static boolean isForUs(JsonNode claims) {
        JsonNode audience = claims.path("aud");
        return claims.path("iss").stringValue("").equals("https://i.example")
                && claims.path("sub").stringValue("").equals("shop")
                && (audience.isArray() ? audience.valueStream() : Stream.of(audience))
                        .anyMatch(each -> each.stringValue("").equals("q"))
                && claims.path("exp").doubleValue(0) > NOW.getEpochSecond();
    }

    private boolean selects(String jwt) {
        JwtVerdict verdict = check.of(jwt, NOW);
        if (verdict instanceof JwtVerdict.Inadmissible refused) {
            Oracles.requirePrintable(refused.text());
        }
        return verdict instanceof JwtVerdict.Selects;
    }

    @Override
    public void close() {
        keys.close();
    }
}
