package io.quorate.node.rpc;

import static io.quorate.node.rpc.TestIssuer.in;
import static io.quorate.node.rpc.TestIssuer.signed;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jwt.PlainJWT;
import io.quorate.network.LogCapture;
import io.quorate.network.http.TestAuthority;
import io.quorate.network.transport.Clocks;
import io.quorate.node.cluster.Await;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.node.rpc.jwt.IssuersFile;
import io.quorate.node.rpc.jwt.JwtCallers;
import io.quorate.protocol.limits.Rate;
import io.quorate.protocol.limits.Resource;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** sign-in.md, with the rules of a production chain. */
@Timeout(60)
class SignInTest {
    private static final String OPERATOR = "secret-of-the-operator";
    private static final String SESSION = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"session.get\"}";

    @TempDir
    Path directory;

    @AutoClose
    private TestIssuer issuer;

    @AutoClose
    private JwtCallers jwts;

    @AutoClose
    private RpcHarness rpc;

    private volatile Duration ahead = Duration.ZERO;
    private Duration pause = Duration.ofMillis(20);

    @BeforeEach
    void startIssuer() throws Exception {
        issuer = new TestIssuer(Optional.empty());
    }

    /** @param more further lines of the issuer's section */
    private void start(String more) throws IOException {
        Path file = Files.writeString(
                directory.resolve("issuers.toml"),
                "[idp]\nurl = '" + issuer.url + "'\naudience = '" + TestIssuer.AUDIENCE + "'\n" + more);
        Tokens tokens = Tokens.load(directory.resolve("tokens")).withOperator(OPERATOR);
        InstantSource clock = () -> Instant.now().plus(ahead);
        Rate failures = new Rate(Resource.FAILED_JWTS.limit(), new Clocks(clock, () -> 0, () -> 0));
        jwts = new JwtCallers(IssuersFile.read(file), tokens, clock, failures, Map.of(), pause);
        rpc = new RpcHarness(
                directory,
                RpcHarness.defaults()
                        .withAccess(new RpcConfig.Access(
                                Set.of(),
                                Set.of(),
                                tokens,
                                false,
                                false,
                                Optional.empty(),
                                Optional.of(jwts),
                                Optional.empty())),
                new FakeNode().withClock(clock));
        create("shop", "sub=shop");
    }

    private String startAndSignIn() throws Exception {
        start("");
        String jwt = issuer.jwt(claims -> claims);
        awaitStatus(jwt, 200);
        return jwt;
    }

    private HttpResponse<String> post(String bearer, String body) {
        return rpc.send(rpc.request("/")
                .header("Authorization", "Bearer " + bearer)
                .header("Prefer", "status-503")
                .POST(BodyPublishers.ofString(body))
                .build());
    }

    private String administer(String method, String params) {
        String body = "{'jsonrpc':'2.0','id':1,'method':'" + method + "','params':{" + params + "}}";
        return post(OPERATOR, body.replace('\'', '"')).body();
    }

    private String create(String name, String... claims) {
        return administer(
                "token.create",
                "'name':'" + name + "','scopes':['relay'],'issuer':'idp','claims':['" + String.join("','", claims)
                        + "']");
    }

    private String answer(String jwt) {
        HttpResponse<String> response = post(jwt, SESSION);
        return response.statusCode() + " " + response.body();
    }

    /** Slowly, since failed checks are rationed, and the clock of that ration stands still. */
    private void awaitStatus(String jwt, int status) throws InterruptedException {
        Await.until(
                "status " + status, () -> answer(jwt), () -> post(jwt, SESSION).statusCode() == status);
    }

    private void awaitFailedFetch() throws InterruptedException {
        Await.until(
                "a failed fetch",
                () -> jwts.headroom().toString(),
                () -> jwts.headroom().isShort());
    }

    @Test
    void theScopesAreThoseOfTheTokenWhateverTheJwtClaims() throws Exception {
        String jwt = startAndSignIn();

        assertThat(answer(issuer.jwt(claims -> claims.claim("scope", "admin")))).contains("\"scopes\":[\"relay\"]");
        assertThat(administer("token.create", "'name':'shop','change':true,'scopes':['read']"))
                .contains("sub=shop");
        assertThat(answer(jwt)).contains("\"scopes\":[\"read\"]");
        administer("token.revoke", "'name':'shop'");
        assertThat(answer(jwt)).startsWith("401").contains("matches no token");
    }

    @Test
    void wrongIssuersAudiencesAndTimesAreRefused() throws Exception {
        startAndSignIn();

        assertThat(answer(issuer.jwt(claims -> claims.issuer(issuer.url + "/"))))
                .startsWith("401 the JWT's iss");
        assertThat(answer(issuer.jwt(claims -> claims.issuer(null)))).startsWith("401 the JWT's iss");
        assertThat(answer(issuer.jwt(claims -> claims.audience("quorate:beta"))))
                .startsWith("401 the JWT's aud");
        assertThat(answer(issuer.jwt(claims -> claims.audience(List.of())))).startsWith("401 the JWT's aud");
        assertThat(answer(issuer.jwt(claims -> claims.expirationTime(in(-1))))).startsWith("401 the JWT has expired");
        assertThat(answer(issuer.jwt(claims -> claims.expirationTime(null)))).startsWith("401 the JWT has expired");
        assertThat(answer(issuer.jwt(claims -> claims.notBeforeTime(in(300)))))
                .startsWith("401 the JWT is not valid yet");
        assertThat(answer(issuer.jwt(claims -> claims.issueTime(in(300))))).startsWith("401 the JWT is not valid yet");
        assertThat(answer(issuer.jwt(claims -> claims.notBeforeTime(in(30))))).startsWith("200");
    }

    @Test
    void wrongAlgorithmsTypesAndKeysAreRefused() throws Exception {
        startAndSignIn();
        ECKey own = TestIssuer.newKey("first");
        MACSigner publicKeyAsSecret = new MACSigner(issuer.key.toPublicJWK().toJSONString());
        ECDSASigner genuine = new ECDSASigner(issuer.key);

        assertThat(List.of(
                        new PlainJWT(issuer.claims().build()).serialize(),
                        signed(
                                new JWSHeader.Builder(JWSAlgorithm.HS256).keyID("first"),
                                publicKeyAsSecret,
                                issuer.claims()),
                        signed(es256().jwk(own.toPublicJWK()), new ECDSASigner(own), issuer.claims()),
                        signed(es256().type(new JOSEObjectType("logout+jwt")), genuine, issuer.claims()),
                        signed(es256().criticalParams(Set.of("x")).customParam("x", 1), genuine, issuer.claims()),
                        signed(TestIssuer.newKey("unknown"), issuer.claims().issueTime(in(-300))),
                        "..",
                        "bnVsbA.bnVsbA.AAAA"))
                .allSatisfy(jwt -> assertThat(answer(jwt)).startsWith("401"));
    }

    private static JWSHeader.Builder es256() {
        return new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("first");
    }

    @Test
    void aJwtNeedsAllClaimsOfExactlyOneToken() throws Exception {
        startAndSignIn();
        create("team", "/realm/roles=clerk", "verified=true");
        Map<String, List<String>> realm = Map.of("roles", List.of("guest", "clerk"));

        assertThat(answer(issuer.jwt(
                        claims -> claims.subject("ann").claim("realm", realm).claim("verified", true))))
                .startsWith("200");
        assertThat(answer(issuer.jwt(claims -> claims.subject("ann").claim("realm", realm))))
                .contains("401", "matches no token");
        assertThat(answer(issuer.jwt(claims -> claims.subject("shop2")))).contains("401", "matches no token");
        assertThat(answer(issuer.jwt(claims -> claims.claim("realm", realm).claim("verified", true))))
                .contains("401", "several tokens");
    }

    @Test
    void aTokenThatCouldNotWorkOrWouldAdmitEverybodyIsNotCreated() throws Exception {
        start("");

        assertThat(create("again", "sub=shop", "team=a")).contains("matches the same JWTs");
        assertThat(create("all", "aud=" + TestIssuer.AUDIENCE)).contains("needs a subject or another claim");
        assertThat(create("empty", "sub=")).contains("expected NAME=VALUE");
        assertThat(administer("token.create", "'name':'x','scopes':['read'],'issuer':'typo','claims':['sub=x']"))
                .contains("issuers [idp]");
    }

    /** Release 0.7.0 reads only the files that end in .json. */
    @Test
    void theTokenOutlivesARestartInAFileThatThePreviousReleaseIgnores() throws Exception {
        String jwt = startAndSignIn();
        administer("token.create", "'name':'shop','change':true,'scopes':['admin']");
        rpc.close();
        jwts.close();
        start("");

        awaitStatus(jwt, 200);
        assertThat(answer(jwt)).contains("admin");
        assertThat(answer("jwt:shop")).startsWith("401");
        assertThat(directory.resolve("tokens").toFile().list()).containsExactly("shop.limited");
    }

    @Test
    void callersRetryUntilTheIssuerIsUpAndItsKeysOutlastAnOutageOfADay() throws Exception {
        issuer.isDown = true;
        start("");
        String jwt = issuer.jwt(claims -> claims.expirationTime(in(200_000)));
        awaitFailedFetch();
        assertThat(answer(jwt)).startsWith("503").contains("\"code\":-32005", "\"lagging\":true");

        issuer.isDown = false;
        awaitStatus(jwt, 200);
        issuer.isDown = true;
        answer(signed(TestIssuer.newKey("unknown"), issuer.claims()));
        awaitFailedFetch();

        assertThat(answer(issuer.jwt(claims -> claims.jwtID("new")))).startsWith("200");
        ahead = Duration.ofHours(25);
        assertThat(answer(jwt)).startsWith("503");
    }

    @Test
    void aNewKeyIsFetchedAndAWithdrawnOneEndsItsJwts() throws Exception {
        String old = startAndSignIn();
        ECKey second = TestIssuer.newKey("second");
        issuer.published = List.of(second.toPublicJWK());
        String jwt = signed(second, issuer.claims());

        assertThat(answer(jwt)).doesNotStartWith("401");
        awaitStatus(jwt, 200);
        assertThat(answer(old)).doesNotStartWith("200");
    }

    @Test
    void aFloodOfBadJwtsCausesNoFetchesAndLocksOutNobodyWhoHasSignedIn() throws Exception {
        pause = Duration.ofMinutes(1);
        String jwt = startAndSignIn();
        answer(signed(TestIssuer.newKey("unknown"), issuer.claims()));
        int sent = 0;
        while (answer("a.b." + sent).startsWith("401")) {
            sent++;
        }
        create("other", "sub=other");

        assertThat(sent).isBetween(20, 800);
        assertThat(answer("a.b.c")).startsWith("503").contains("too many");
        assertThat(answer(jwt)).startsWith("200");
        assertThat(issuer.fetches).hasSize(1);
    }

    @Test
    void aLongJwtWorksOverHttpAndOpensAWebSocketThatEndsWithIt() throws Exception {
        startAndSignIn();
        String jwt = issuer.jwt(claims -> claims.claim("groups", "g".repeat(8_000)));
        assertThat(answer(issuer.jwt(claims -> claims.claim("groups", "g".repeat(11_000)))))
                .startsWith("200");
        CompletableFuture<String> answered = new CompletableFuture<>();
        CompletableFuture<String> closed = new CompletableFuture<>();
        String protocol = Base64.getUrlEncoder().withoutPadding().encodeToString(jwt.getBytes(StandardCharsets.UTF_8));
        try (HttpClient client = HttpClient.newHttpClient()) {
            WebSocket socket = client.newWebSocketBuilder()
                    .subprotocols("quorate", "bearer." + protocol)
                    .buildAsync(
                            URI.create("ws://127.0.0.1:" + rpc.server.address().getPort()), new WebSocket.Listener() {
                                @Override
                                public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean last) {
                                    answered.complete(text.toString());
                                    from.request(1);
                                    return null;
                                }

                                @Override
                                public CompletionStage<?> onClose(WebSocket from, int status, String reason) {
                                    closed.complete(status + " " + reason);
                                    return null;
                                }
                            })
                    .get();
            socket.sendText(SESSION, true).get();
            assertThat(answered.get()).contains("relay");

            ahead = Duration.ofMinutes(11);

            assertThat(closed.get()).startsWith("1008 the JWT expired");
            assertThat(answer(jwt)).startsWith("401");
            socket.abort();
        }
    }

    @Test
    void keysComeOverTlsWithATokenThatGoesOnlyToANamedServer() throws Exception {
        TestAuthority authority = new TestAuthority(directory, "ca");
        issuer.close();
        issuer = new TestIssuer(Optional.of(authority.serverContext()));
        issuer.keysUrl = issuer.url.replace("localhost", "127.0.0.1") + "/keys";
        Files.writeString(directory.resolve("account"), "of-the-node\n");
        try (LogCapture log = new LogCapture("quorate.rpc")) {
            start("ca-file = '" + authority.file() + "'\ntoken-file = 'account'");
            Await.until(
                    "the warning",
                    () -> log.lines().toString(),
                    () -> log.lines().stream().anyMatch(line -> line.contains("token-file is sent only")));
        }

        issuer.keysUrl = issuer.url + "/keys";

        awaitStatus(issuer.jwt(claims -> claims), 200);
        assertThat(issuer.fetches).containsOnly("Bearer of-the-node");
    }

    @Test
    void keysComeFromAFileWithoutThoseWhosePrivatePartIsPublished() throws Exception {
        ECKey leaked = TestIssuer.newKey("leaked");
        Files.writeString(
                directory.resolve("keys.json"), new JWKSet(List.of(leaked, issuer.key.toPublicJWK())).toString(false));
        start("keys = 'keys.json'");

        awaitStatus(issuer.jwt(claims -> claims), 200);
        assertThat(answer(signed(leaked, issuer.claims().issueTime(in(-300))))).startsWith("401");
        assertThat(issuer.fetches).isEmpty();
    }
}
