package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.api.json.Doc;
import io.quorate.api.rpc.TokenAnswers.TokenList;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.rpc.access.Tokens;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** rpc-access.md, Scopes and rpc-access.md, Tokens. All calls come over the loopback, as behind a plain proxy. */
class TokenScopesTest {
    private static final String OPERATOR = "operator";
    private static final int DENIED = -32007;

    @TempDir
    Path directory;

    private RpcHarness rpc;

    /** How far the node's clock is ahead of this machine's. */
    private volatile Duration ahead = Duration.ZERO;

    @BeforeEach
    void start() {
        Tokens tokens = Tokens.load(directory.resolve("tokens")).withOperator(secret(OPERATOR));
        rpc = new RpcHarness(
                        directory,
                        RpcHarness.defaults().withAccess(RpcConfig.Access.requiring(tokens)),
                        new FakeNode().withClock(() -> Instant.now().plus(ahead)))
                .withLedger();
    }

    @AfterEach
    void stop() {
        rpc.close();
    }

    private static String secret(String token) {
        return "secret-of-" + token;
    }

    private HttpResponse<String> post(String token, String method, String params) {
        String body = "{'jsonrpc':'2.0','id':1,'method':'" + method + "','params':" + params + "}";
        return rpc.send(rpc.request("/")
                .header("Authorization", "Bearer " + secret(token))
                .POST(BodyPublishers.ofString(body.replace('\'', '"')))
                .build());
    }

    private JsonNode call(String token, String method, String params) {
        return RpcHarness.parse(post(token, method, params).body());
    }

    private JsonNode create(String name, String scopes) {
        return call(OPERATOR, "token.create", "['" + name + "','" + Tokens.hash(secret(name)) + "'," + scopes + "]");
    }

    private Set<String> allowedMethods(String token) {
        Set<String> allowed = new TreeSet<>();
        for (JsonNode method : call(OPERATOR, "rpc.discover", "[]").at("/result/methods")) {
            String name = method.get("name").textValue();
            int code =
                    call(token, name, "{'noSuchParameter':1}").at("/error/code").intValue();
            assertThat(code).as(name).isIn(DENIED, -32602);
            if (code != DENIED) {
                allowed.add(name);
            }
        }
        return allowed;
    }

    @Test
    void eachScopeAllowsItsMethodsAndNoOthers() {
        create("reader", "['read']");
        create("writer", "['submit']");
        create("ci", "['vote:a']");
        create("root", "['admin']");

        Set<String> reads = allowedMethods("reader");
        assertThat(reads)
                .contains("chain.head", "system.get_state", "chain.receipt", "subscribe", "tx.wait")
                .contains("chain.blocks", "chain.proof", "tx.inspect", "tx.list", "tx.pending")
                .contains(
                        "approvals.policy",
                        "approvals.waiting",
                        "approvals.list",
                        "approvals.get",
                        "approvals.statement")
                .doesNotContain(
                        "approvals.relay",
                        "approvals.send",
                        "system.register",
                        "system.quorum.open",
                        "kv.put",
                        "module.call",
                        "net.addPeer",
                        "net.ban",
                        "net.unban")
                .noneMatch(name -> name.startsWith("token.") || name.startsWith("node.") || name.endsWith(".submit"));
        Set<String> submits = allowedMethods("writer");
        assertThat(submits.containsAll(reads) && submits.removeAll(reads)).isTrue();
        assertThat(submits).containsExactly("approvals.relay", "member.submit", "tx.submit");
        create("approver", "['relay']");
        Set<String> relays = allowedMethods("approver");
        assertThat(relays.containsAll(reads) && relays.removeAll(reads)).isTrue();
        assertThat(relays).containsExactly("approvals.relay");
        Set<String> votes = allowedMethods("ci");
        assertThat(votes.containsAll(reads) && votes.removeAll(reads)).isTrue();
        assertThat(votes)
                .containsExactly(
                        "system.batch.process", "system.quorum.commit", "system.quorum.reveal", "system.quorum.vote");
        assertThat(allowedMethods("root"))
                .hasSize(
                        call("root", "rpc.discover", "[]").at("/result/methods").size());
    }

    @Test
    void aTokenVotesOnlyAsItsInstances() {
        call(OPERATOR, "system.register", "['ci']");
        call(OPERATOR, "system.register", "['security']");
        create("ci", "['vote:ci']");
        int submitted = rpc.node.submitted().size();

        String zeros = "00".repeat(32);
        String own = "{'instanceId':'ci','decision':'release','value':'approve'}";
        String foreign = "{'instanceId':'security','decision':'release','value':'approve'}";
        for (JsonNode refused : List.of(
                call("ci", "system.quorum.vote", foreign),
                call("ci", "system.quorum.vote", "['security','release','approve']"),
                call("ci", "system.quorum.commit", "['security','release','" + zeros + "']"),
                call("ci", "system.quorum.reveal", "['security','release','approve','" + zeros + "']"),
                call("ci", "system.batch.process", "[[" + own + "," + foreign + "]]"))) {
            assertThat(refused.at("/error/code").intValue()).as("%s", refused).isEqualTo(DENIED);
            assertThat(refused.at("/error/data/scope").textValue()).isEqualTo("vote:alice/security");
        }
        assertThat(call("ci", "system.batch.process", "[[" + own + ",['security','release','approve']]]")
                        .has("error"))
                .as("a vote by position has no member to check")
                .isTrue();
        assertThat(rpc.node.submitted()).hasSize(submitted);

        assertThat(call("ci", "system.quorum.vote", own).at("/result/voteCount").intValue())
                .isEqualTo(1);
    }

    @Test
    void revocationEndsCallsAndOpenWebSocketsOfThatTokenOnly() {
        create("leaked", "['read']");
        create("other", "['read']");
        try (TestSocket leaked = socket("leaked");
                TestSocket other = socket("other")) {
            assertThat(leaked.call("chain.head", "[]").has("result")).isTrue();
            assertThat(leaked.call("kv.put", "['k','v']").at("/error/code").intValue())
                    .isEqualTo(DENIED);

            assertThat(call(OPERATOR, "token.revoke", "['leaked']").has("result"))
                    .isTrue();

            assertThat(post("leaked", "chain.head", "[]").statusCode()).isEqualTo(401);
            assertThat(leaked.awaitClose()).isEqualTo(1008);
            assertThat(leaked.closeReason()).contains("revoked");
            assertThatThrownBy(() -> socket("leaked")).hasMessageContaining("Handshake");
            assertThat(other.call("chain.head", "[]").has("result")).isTrue();
        }
    }

    private JsonNode createUntil(String creator, String name, Instant expiry) {
        return call(
                creator,
                "token.create",
                "['" + name + "','" + Tokens.hash(secret(name)) + "',['admin']," + expiry.toEpochMilli() + "]");
    }

    private static Instant inAnHour() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(Duration.ofHours(1));
    }

    @Test
    void anExpiredTokenIsRefusedAsSuchEvenAfterARestartAndStaysListed() {
        Instant expiry = inAnHour();
        createUntil(OPERATOR, "brief", expiry);
        assertThat(call("brief", "chain.head", "[]").has("result")).isTrue();

        stop();
        start();
        ahead = Duration.ofHours(1);

        HttpResponse<String> refusal = post("brief", "chain.head", "[]");
        assertThat(refusal.statusCode()).isEqualTo(401);
        assertThat(refusal.body()).contains("the token expired at " + expiry);
        assertThatThrownBy(() -> socket("brief")).hasMessageContaining("Handshake");
        assertThat(call(OPERATOR, "token.list", "[]")
                        .at("/result/tokens/0/expiresMillis")
                        .longValue())
                .isEqualTo(expiry.toEpochMilli());
    }

    @Test
    void expiryEndsTheWebSocketsOfThatTokenWhetherTheyAreIdleOrCalling() {
        Instant expiry = inAnHour();
        createUntil(OPERATOR, "brief", expiry);
        create("other", "['read']");
        try (TestSocket subscribed = socket("brief");
                TestSocket calling = socket("brief");
                TestSocket other = socket("other")) {
            assertThat(subscribed.call("subscribe", "['decisions']").has("result"))
                    .isTrue();

            ahead = Duration.ofHours(1);
            calling.send("{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"token.revoke\",\"params\":[\"other\"]}");

            for (TestSocket ended : List.of(calling, subscribed)) {
                assertThat(ended.awaitClose()).isEqualTo(1008);
                assertThat(ended.closeReason()).contains("the token expired at " + expiry);
            }
            assertThat(other.call("chain.head", "[]").has("result")).isTrue();
        }
    }

    @Test
    void anExpiryLiesInTheFutureAndNotAfterThatOfTheCreator() {
        Instant expiry = inAnHour();
        createUntil(OPERATOR, "brief", expiry);

        assertThat(createUntil(OPERATOR, "past", Instant.EPOCH)
                        .at("/error/message")
                        .asText())
                .contains("must be in the future");
        for (JsonNode refused : List.of(
                createUntil("brief", "longer", expiry.plusMillis(1)),
                call("brief", "token.create", "['endless','" + Tokens.hash(secret("endless")) + "',['read']]"))) {
            assertThat(refused.at("/error/message").asText()).contains("cannot outlive", expiry.toString());
        }
        assertThat(createUntil("brief", "equal", expiry).has("result")).isTrue();
    }

    @Test
    void aTokenThatIsRevokedDuringABatchChangesNothingAfterwards() {
        createUntil(OPERATOR, "brief", inAnHour());
        create("other", "['read']");
        String call = "{'jsonrpc':'2.0','id':1,'method':'token.%s','params':[%s]}";
        String batch = String.join(
                ",",
                call.formatted("revoke", "'brief'"),
                call.formatted("create", "'endless','" + Tokens.hash(secret("endless")) + "',['admin']"),
                call.formatted("revoke", "'other'"));

        JsonNode answers = RpcHarness.parse(rpc.send(rpc.request("/")
                        .header("Authorization", "Bearer " + secret("brief"))
                        .POST(BodyPublishers.ofString("[" + batch.replace('\'', '"') + "]"))
                        .build())
                .body());

        assertThat(call(OPERATOR, "token.list", "[]").findValuesAsText("name")).containsExactly("other");
        assertThat(List.of(answers.get(1), answers.get(2))).allSatisfy(refused -> {
            assertThat(refused.at("/error/code").intValue()).isEqualTo(DENIED);
            assertThat(refused.at("/error/message").asText()).contains("the token was revoked");
        });
    }

    private TestSocket socket(String token) {
        return new TestSocket(rpc.server.address(), Map.of("Authorization", "Bearer " + secret(token)));
    }

    @Test
    void tokensAndRevocationsOutliveARestartAndOnlyHashesAreStored() throws IOException {
        create("kept", "['submit']");
        create("revoked", "['admin']");
        call(OPERATOR, "token.revoke", "['revoked']");
        stop();
        start();

        assertThat(post("revoked", "chain.head", "[]").statusCode()).isEqualTo(401);
        assertThat(call("kept", "chain.head", "[]").has("result")).isTrue();
        assertThat(Files.readString(directory.resolve("tokens/kept.json")))
                .contains(Tokens.hash(secret("kept")))
                .doesNotContain(secret("kept"));
        JsonNode list = call(OPERATOR, "token.list", "[]");
        assertThat(list.findValuesAsText("name")).containsExactly("kept");
        assertThat(list.toString()).doesNotContain(Tokens.hash(secret("kept")));
        assertThat(post(Tokens.hash(secret("kept")), "chain.head", "[]").statusCode())
                .isEqualTo(401);
    }

    @Test
    void invalidAndDuplicateTokensAreRefused() {
        create("ci", "['read']");
        Map<JsonNode, String> problems = Map.of(
                create("ci", "['admin']"), "exists",
                create("../ci", "['read']"), "lower-case",
                create(OPERATOR, "['read']"), "reserved",
                create("any", "['vote']"), "is not a scope",
                call(OPERATOR, "token.create", "['copy','" + Tokens.hash(secret("ci")) + "',['admin']]"), "this secret",
                call(OPERATOR, "token.revoke", "['operator']"), "restart the node");

        problems.forEach((answer, problem) ->
                assertThat(answer.at("/error/message").asText()).contains(problem));
        assertThat(call(OPERATOR, "token.list", "[]").at("/result/tokens")).hasSize(1);
        assertThat(call("ci", "token.list", "[]").at("/error/code").intValue()).isEqualTo(DENIED);
    }

    @Test
    void aMethodThatDeclaresNoScopeIsForAdministrators() {
        Object methods = new Object() {
            @RpcFunction("new.method")
            @Doc("Its author forgot the scope.")
            TokenList method() {
                return new TokenList(List.of());
            }
        };

        assertThat(RpcFunctions.of(methods).map(RpcMethod::scope)).containsExactly(Scope.ADMIN);
    }
}
