package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** rpc-access.md, Commands and clients. */
class AccessFailuresTest {
    private static final String SECRET = "0123456789abcdef";

    private final List<HttpServer> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    private RpcConnection.Node answering(int status, String text) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            byte[] body = text.getBytes(StandardCharsets.UTF_8);
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        servers.add(server);
        return new RpcConnection.Node("http://127.0.0.1:" + server.getAddress().getPort(), Optional.of(SECRET));
    }

    private static AccessException failure(RpcConnection.Node... nodes) {
        return catchThrowableOfType(
                AccessException.class,
                () -> new RpcConnection(List.of(nodes), Duration.ofMinutes(1))
                        .call("net.peers", RpcConnection.parameters(), Duration.ZERO));
    }

    @Test
    void aTokenThatAppearsLaterIsNotSentUnencryptedEither() {
        AtomicReference<Optional<String>> token = new AtomicReference<>(Optional.empty());
        RpcConnection.Node node =
                new RpcConnection.Node(URI.create("http://node.example"), token::get, Optional.empty()).guarded();
        assertThat(node.token().get()).isEmpty();

        token.set(Optional.of(SECRET));

        assertThatIllegalArgumentException().isThrownBy(node.token()::get).withMessageContaining("unencrypted");
    }

    @ParameterizedTest
    @CsvSource({
        "401, invalid token, AUTHENTICATION, true",
        "403, Host header not allowed, FORBIDDEN, true",
        "400, <html>The plain HTTP request was sent to HTTPS port, TLS, true",
        "301, <html>Moved, PROXY_REFUSED, true",
        "403, <html>Forbidden, PROXY_REFUSED, true",
        "404, <html>Not Found, PROXY_REFUSED, true",
        "407, who are you, PROXY_REFUSED, true",
        "429, <html>Too Many Requests, PROXY_UNAVAILABLE, false",
        "502, <html>Bad Gateway, PROXY_UNAVAILABLE, false",
        "503, <html>No server is available, PROXY_UNAVAILABLE, false",
        "504, upstream request timeout, PROXY_UNAVAILABLE, false"
    })
    void kindsOfAccessFailureAreDistinguished(int status, String body, AccessException.Reason reason, boolean permanent)
            throws IOException {
        AccessException failure = failure(answering(status, body));

        assertThat(failure.reason()).isEqualTo(reason);
        assertThat(AccessException.isPermanent(failure)).isEqualTo(permanent);
    }

    @Test
    void aFailureIsPermanentOnlyIfItIsAtEveryNode() throws IOException {
        assertThat(AccessException.isPermanent(failure(answering(502, "down"), answering(401, "no"))))
                .isFalse();
        assertThat(AccessException.isPermanent(failure(answering(403, "no"), answering(401, "no"))))
                .isTrue();
    }

    @Test
    void noTextShowsASecret() throws IOException {
        assertThat(failure(answering(401, "unknown: Bearer " + SECRET))).hasMessageEndingWith("Bearer [token]");
        assertThat(new RpcConnection.Node("https://host/?token=" + SECRET, Optional.of(SECRET)))
                .hasToString("https://host/");
        assertThat(catchThrowableOfType(
                        IllegalArgumentException.class,
                        () -> new RpcConnection.Node("https://user:" + SECRET + "@no host", Optional.empty())))
                .hasMessageNotContaining(SECRET)
                .hasNoCause();
    }

    @Test
    void aUrlWithAPasswordIsRefused() {
        for (String password : List.of(SECRET, "1/" + SECRET, SECRET + "?" + SECRET, "1#" + SECRET, "a@" + SECRET)) {
            String url = "https://user:" + password + "@host";
            assertThat(catchThrowableOfType(IllegalArgumentException.class, () -> QuorateClient.at(url)))
                    .hasMessageContaining("pass a token")
                    .hasMessageNotContaining(SECRET);
            assertThat(RpcConnection.redacted(url)).doesNotContain(SECRET);
        }
    }
}
