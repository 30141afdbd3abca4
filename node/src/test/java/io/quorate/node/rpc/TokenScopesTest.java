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
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** rpc-access.md, Scopes and rpc-access.md, Tokens. All calls come over the loopback, as behind a plain proxy. */
class TokenScopesTest extends TokenFixture {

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
            assertThat(subscribed.call("subscribe", "['blocks']").has("result")).isTrue();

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
