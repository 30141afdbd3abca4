package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.rpc.access.Tokens;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** approvers.md, Sessions. */
class SessionsTest {
    private static final String OPERATOR = "secret-of-the-operator";
    private static final String INVITATION = "secret-of-the-invitation";
    private static final String ALLOWED = "https://app.example.org";

    @TempDir
    Path directory;

    private RpcHarness rpc;
    private volatile Instant now = Instant.parse("2030-01-01T00:00:00Z");

    @BeforeEach
    void invite() {
        start();
        long expiry = now.plus(Duration.ofDays(90)).toEpochMilli();
        assertThat(asOperator("token.invite", "['ann-1','" + Tokens.hash(INVITATION) + "','Ann Lee'," + expiry + "]")
                        .has("result"))
                .isTrue();
    }

    private void start() {
        Tokens tokens = Tokens.load(directory.resolve("tokens")).withOperator(OPERATOR);
        RpcConfig.Access access = RpcHarness.requiring(tokens).allowing(Set.of("node.example.org"), Set.of(ALLOWED));
        rpc = new RpcHarness(directory, RpcHarness.defaults().withAccess(access), new FakeNode().withClock(() -> now));
    }

    private void restart() {
        rpc.close();
        start();
    }

    @AfterEach
    void stop() {
        rpc.close();
    }

    private String own() {
        return "http://127.0.0.1:" + rpc.server.address().getPort();
    }

    private String cookie(String secret) {
        return "other=1; quorate-" + rpc.server.address().getPort() + "=" + secret;
    }

    private HttpResponse<String> post(String path, String body, String... headers) {
        return rpc.send(rpc.request(path)
                .headers(headers)
                .POST(BodyPublishers.ofString(body))
                .build());
    }

    private HttpResponse<String> call(String method, String params, String... headers) {
        String body = "{'jsonrpc':'2.0','id':1,'method':'" + method + "','params':" + params + "}";
        return post("/", body.replace('\'', '"'), headers);
    }

    private JsonNode asOperator(String method, String params) {
        return RpcHarness.parse(
                call(method, params, "Authorization", "Bearer " + OPERATOR).body());
    }

    private HttpResponse<String> fromThePage(String method, String secret) {
        return call(method, "[]", "Origin", own(), "Cookie", cookie(secret));
    }

    private HttpResponse<String> redeem() {
        return post("/login", INVITATION, "Origin", own());
    }

    /** Returns the session's secret. */
    private String logIn() {
        return redeem().headers().firstValue("set-cookie").orElseThrow().split("[=;]", -1)[1];
    }

    @Test
    void aSessionNamesItsPersonAndMayOnlyReadAndRelay() {
        String secret = logIn();

        JsonNode token =
                RpcHarness.parse(fromThePage("session.get", secret).body()).at("/result/token");
        assertThat(token.get("person").stringValue()).isEqualTo("Ann Lee");
        assertThat(token.get("scopes")).hasToString("[\"relay\"]");
        assertThat(asOperator("token.list", "[]").at("/result/tokens")).containsExactly(token);
        assertThat(fromThePage("tx.submit", secret).body()).contains("requires the scope submit");
        assertThat(asOperator("session.get", "[]").get("result")).hasToString("{\"scopes\":[\"admin\"]}");
    }

    @Test
    void anInvitationWorksOnceAlsoInARaceAndAfterARestart() {
        restart();
        List<CompletableFuture<HttpResponse<String>>> race = Stream.generate(
                        () -> CompletableFuture.supplyAsync(this::redeem, task -> new Thread(task).start()))
                .limit(8)
                .toList();
        List<String> cookies = race.stream()
                .flatMap(answer -> answer.join().headers().firstValue("set-cookie").stream())
                .toList();
        assertThat(cookies).hasSize(1);

        restart();
        assertThat(redeem().body()).contains("the invitation is used");
        String secret = cookies.get(0).split("[=;]", -1)[1];
        assertThat(fromThePage("session.get", secret).body()).contains("Ann Lee");
        assertThat(post("/login", secret, "Origin", own()).statusCode()).isEqualTo(403);
    }

    @Test
    void anInvitationIsNoTokenAndATokenIsNoInvitationOrSession() {
        assertThat(call("chain.head", "[]", "Authorization", "Bearer " + INVITATION)
                        .statusCode())
                .isEqualTo(401);
        assertThat(fromThePage("chain.head", INVITATION).statusCode()).isEqualTo(401);
        assertThat(post("/login", OPERATOR, "Origin", own()).statusCode()).isEqualTo(403);
        assertThat(fromThePage("chain.head", OPERATOR).statusCode()).isEqualTo(401);
    }

    @Test
    void anInvitationExpiresAfterThreeDays() {
        now = now.plus(Duration.ofDays(3));
        assertThat(redeem().statusCode()).isEqualTo(403);
        now = now.minusMillis(1);
        assertThat(redeem().statusCode()).isEqualTo(204);
    }

    @Test
    void aRevokedInvitationAndAnExpiredSessionAreRefused() {
        String secret = logIn();
        now = now.plus(Duration.ofDays(90));
        assertThat(fromThePage("session.get", secret).statusCode()).isEqualTo(401);

        assertThat(asOperator("token.invite", "['ann-2','" + Tokens.hash(INVITATION) + "','ann',4102444800000]")
                        .has("result"))
                .isTrue();
        asOperator("token.revoke", "['ann-2']");
        assertThat(redeem().statusCode()).isEqualTo(403);
    }

    @Test
    void theCookieCountsOnlyFromTheNodesOwnPage() {
        for (String origin : List.of(ALLOWED, "http://127.0.0.1:1", "null")) {
            assertThat(post("/login", INVITATION, "Origin", origin).statusCode())
                    .isEqualTo(403);
        }
        assertThat(post("/login", INVITATION, "Accept", "*/*").statusCode()).isEqualTo(403);
        String secret = logIn();
        String cookie =
                cookie(secret) + "; __Host-quorate-" + rpc.server.address().getPort() + "=" + secret;

        assertThat(call("session.get", "[]", "Cookie", cookie).statusCode()).isEqualTo(401);
        assertThat(call("session.get", "[]", "Cookie", cookie, "Origin", ALLOWED)
                        .statusCode())
                .isEqualTo(401);
        assertThat(post("/logout", "", "Cookie", cookie, "Origin", ALLOWED).statusCode())
                .isEqualTo(403);
        assertThatThrownBy(() -> new TestSocket(rpc.server.address(), Map.of("Cookie", cookie, "Origin", ALLOWED)))
                .hasMessageContaining("Handshake");
        try (TestSocket socket = new TestSocket(rpc.server.address(), Map.of("Cookie", cookie, "Origin", own()))) {
            assertThat(socket.call("session.get", "[]").toString()).contains("Ann Lee");
        }
    }

    @Test
    void theCookieIsSecureAndPlainHttpIsOnlyForTheLoopback() {
        assertThat(rpc.raw(
                        "POST /login HTTP/1.1\r\nHost: node.example.org\r\nOrigin: http://node.example.org\r\nContent-Length: "
                                + INVITATION.length() + "\r\n\r\n" + INVITATION))
                .contains("HTTP/1.1 403 Forbidden");

        HttpResponse<String> answer = post("/login", INVITATION, "Origin", own().replace("http", "https"));
        String header = answer.headers().firstValue("set-cookie").orElseThrow();
        assertThat(header).startsWith("__Host-quorate-" + rpc.server.address().getPort() + "=");
        assertThat(header.toLowerCase(Locale.ROOT).split("; ", -1))
                .contains("secure", "httponly", "samesite=strict", "path=/", "max-age=7776000");
    }

    @Test
    void loggingOutRevokesTheSession() {
        String secret = logIn();

        HttpResponse<String> answer = post("/logout", "", "Origin", own(), "Cookie", cookie(secret));

        assertThat(answer.headers().firstValue("set-cookie").orElseThrow()).contains("Max-Age=0");
        assertThat(fromThePage("session.get", secret).statusCode()).isEqualTo(401);
        restart();
        assertThat(asOperator("token.list", "[]").at("/result/tokens")).isEmpty();
    }

    @Test
    void aCookieWhoseNameOnlyResemblesThatOfTheSessionIsIgnored() {
        String secret = logIn();
        String name = "quorate-" + rpc.server.address().getPort();

        // A sibling domain may set a cookie with any of these names, but none that starts with __Host-.
        for (String prefix : List.of(",", ", ", "x,", "x=1,", "$")) {
            assertThat(call("session.get", "[]", "Origin", own(), "Cookie", prefix + name + "=" + secret)
                            .statusCode())
                    .as(prefix)
                    .isEqualTo(401);
        }
    }

    @Test
    void loggingInRevokesTheSessionThatItReplaces() {
        String old = logIn();
        asOperator("token.invite", "['ann-2','" + Tokens.hash("another") + "','ann',4102444800000]");

        assertThat(post("/login", "wrong", "Origin", own(), "Cookie", cookie(old))
                        .statusCode())
                .isEqualTo(403);
        assertThat(fromThePage("session.get", old).statusCode()).isEqualTo(200);
        assertThat(post("/login", "another", "Origin", own(), "Cookie", cookie(old))
                        .statusCode())
                .isEqualTo(204);
        assertThat(fromThePage("session.get", old).statusCode()).isEqualTo(401);
    }
}
