package io.quorate.node.rpc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.quorate.api.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;

/** An OpenID provider on loopback that publishes its keys, and signs whatever a test wants. */
public final class TestIssuer implements AutoCloseable {
    public static final String AUDIENCE = "quorate:acme";

    final ECKey key = newKey("first");
    public final String url;

    /** The header Authorization of each request for the keys. */
    final List<String> fetches = new CopyOnWriteArrayList<>();

    volatile List<JWK> published = List.of(key.toPublicJWK());
    volatile boolean isDown;
    volatile String keysUrl;

    private final HttpServer server;

    public TestIssuer(Optional<SSLContext> tls) throws IOException, JOSEException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        server = tls.isPresent() ? HttpsServer.create(address, 0) : HttpServer.create(address, 0);
        tls.ifPresent(context -> ((HttpsServer) server).setHttpsConfigurator(new HttpsConfigurator(context)));
        url = (tls.isPresent() ? "https" : "http") + "://localhost:"
                + server.getAddress().getPort();
        keysUrl = url + "/keys";
        server.createContext(
                "/.well-known/openid-configuration",
                exchange -> answer(
                        exchange,
                        Json.object()
                                .put("issuer", url)
                                .put("jwks_uri", keysUrl)
                                .toString()));
        server.createContext("/keys", exchange -> {
            fetches.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
            answer(exchange, new JWKSet(published).toString(false));
        });
        server.start();
    }

    private void answer(HttpExchange exchange, String json) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(isDown ? 500 : 200, 0);
            exchange.getResponseBody().write(json.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** It has the use that SPIFFE gives its keys. */
    static ECKey newKey(String id) throws JOSEException {
        return new ECKeyGenerator(Curve.P_256)
                .keyID(id)
                .keyUse(new KeyUse("jwt-svid"))
                .generate();
    }

    static Date in(long seconds) {
        return Date.from(Instant.now().plusSeconds(seconds));
    }

    /** The claims of a valid JWT of the subject {@code shop}. */
    JWTClaimsSet.Builder claims() {
        return new JWTClaimsSet.Builder()
                .issuer(url)
                .audience(AUDIENCE)
                .subject("shop")
                .issueTime(in(0))
                .expirationTime(in(600));
    }

    public String jwt(UnaryOperator<JWTClaimsSet.Builder> change) throws JOSEException {
        return signed(key, change.apply(claims()));
    }

    static String signed(ECKey key, JWTClaimsSet.Builder claims) throws JOSEException {
        return signed(new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()), new ECDSASigner(key), claims);
    }

    static String signed(JWSHeader.Builder header, JWSSigner signer, JWTClaimsSet.Builder claims) throws JOSEException {
        SignedJWT jwt = new SignedJWT(header.build(), claims.build());
        jwt.sign(signer);
        return jwt.serialize();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
