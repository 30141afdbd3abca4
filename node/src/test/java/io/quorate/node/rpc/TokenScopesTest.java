package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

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
                        .asString())
                .contains("must be in the future");
        for (JsonNode refused : List.of(
                createUntil("brief", "longer", expiry.plusMillis(1)),
                call("brief", "token.create", "['endless','" + Tokens.hash(secret("endless")) + "',['read']]"))) {
            assertThat(refused.at("/error/message").asString()).contains("cannot outlive", expiry.toString());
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

        assertThat(call(OPERATOR, "token.list", "[]").findValuesAsString("name"))
                .containsExactly("other");
        assertThat(List.of(answers.get(1), answers.get(2))).allSatisfy(refused -> {
            assertThat(refused.at("/error/code").intValue()).isEqualTo(DENIED);
            assertThat(refused.at("/error/message").asString()).contains("the token was revoked");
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
        assertThat(list.findValuesAsString("name")).containsExactly("kept");
        assertThat(list.toString()).doesNotContain(Tokens.hash(secret("kept")));
        assertThat(post(Tokens.hash(secret("kept")), "chain.head", "[]").statusCode())
                .isEqualTo(401);
    }

    private JsonNode change(String editor, String name, String more) {
        return call(editor, "token.create", "{'name':'" + name + "','change':true," + more + "}");
    }

    @Test
    void aChangeKeepsTheSecretAndHoldsAtOnceAlsoForAnOpenWebSocketAndAfterARestart() {
        create("ci", "['read']");
        try (TestSocket open = socket("ci")) {
            change(OPERATOR, "ci", "'scopes':['admin'],'dryRun':true");
            assertThat(open.call("token.list", "[]").at("/error/code").intValue())
                    .isEqualTo(DENIED);

            change(OPERATOR, "ci", "'scopes':['admin']");
            assertThat(open.call("token.list", "[]").has("result")).isTrue();

            change(OPERATOR, "ci", "'scopes':['submit']");
            assertThat(open.call("token.list", "[]").at("/error/code").intValue())
                    .isEqualTo(DENIED);
        }
        stop();
        start();
        assertThat(call("ci", "session.get", "[]").at("/result/scopes")).hasToString("[\"submit\"]");
    }

    @Test
    void aTokenThatIsNarrowedDuringABatchLosesItsRightsForTheRest() {
        create("ci", "['admin']");

        JsonNode answers = RpcHarness.parse(rpc.send(rpc.request("/")
                        .header("Authorization", "Bearer " + secret("ci"))
                        .POST(BodyPublishers.ofString("""
                        [{"jsonrpc":"2.0","id":1,"method":"token.create","params":{"name":"ci","change":true,"scopes":["read"]}},
                         {"jsonrpc":"2.0","id":2,"method":"token.list"}]"""))
                        .build())
                .body());

        assertThat(answers.at("/1/error/code").intValue()).isEqualTo(DENIED);
    }

    @Test
    void aChangeKeepsTheExpiryUnlessItNamesOneWhichTheEditorMustNotOutlive() {
        Instant expiry = inAnHour();
        createUntil(OPERATOR, "brief", expiry);
        createUntil(OPERATOR, "ci", expiry);
        create("endless", "['read']");
        String later = "'expiresMillis':" + expiry.plusSeconds(7_200).toEpochMilli();

        JsonNode narrowed = change("brief", "ci", "'scopes':['read']").path("result");
        assertThat(narrowed.path("expiresMillis").longValue()).isEqualTo(expiry.toEpochMilli());
        assertThat(narrowed.path("createdBy").asString()).isEqualTo("operator,brief");
        assertThat(List.of(change("brief", "brief", later), change("brief", "endless", "'scopes':['admin']")))
                .allSatisfy(refused -> assertThat(refused.toString()).contains("cannot outlive"));

        try (TestSocket open = socket("ci")) {
            change(OPERATOR, "ci", later);
            ahead = Duration.ofHours(2);
            assertThat(open.call("chain.head", "[]").has("result")).isTrue();
        }
        assertThat(change(OPERATOR, "brief", "'scopes':['read']").toString()).contains("must be in the future");
    }

    @Test
    void anInvalidChangeChangesNothing() {
        create("ci", "['read']");
        call(OPERATOR, "token.invite", "['ann-1','" + Tokens.hash("link") + "','ann',4102444800000]");
        JsonNode before = call(OPERATOR, "token.list", "[]");
        Map<String, JsonNode> problems = Map.of(
                "has no token", change(OPERATOR, "cy", "'scopes':['admin']"),
                "is not a scope", change(OPERATOR, "ci", "'scopes':['admin','vote']"),
                "keeps the secret", change(OPERATOR, "ci", "'sha256':'" + Tokens.hash("other") + "'"),
                "session", change(OPERATOR, "ann-1", "'scopes':['admin']"),
                "cannot be revoked or changed", change(OPERATOR, OPERATOR, "'scopes':['read']"),
                "is required", call(OPERATOR, "token.create", "{'name':'ci','scopes':['admin']}"));

        problems.forEach((problem, answer) ->
                assertThat(answer.at("/error/message").asString()).contains(problem));
        assertThat(call(OPERATOR, "token.list", "[]")).isEqualTo(before);
    }

    @Test
    void aDisabledTokenIsRefusedWithAdviceUntilItIsConfirmedAndAChangeDoesNotEnableIt() throws IOException {
        List<String> names = List.of("kept", "leaked", "waiting");
        names.forEach(name -> create(name, "['admin']"));
        stop();
        Path disabled = Files.createDirectory(Tokens.disabledDirectory(directory));
        for (String name : names) {
            Files.move(directory.resolve("tokens/" + name + ".json"), disabled.resolve(name + ".json"));
        }
        start();

        HttpResponse<String> refusal = post("kept", "chain.head", "[]");
        assertThat(refusal.statusCode()).isEqualTo(401);
        assertThat(refusal.body()).contains("restored from a backup", "quorate token create kept --confirm");
        assertThatThrownBy(() -> socket("kept")).hasMessageContaining("Handshake");
        assertThat(create("kept", "['read']").toString()).contains("exists");

        call(OPERATOR, "token.create", "{'name':'kept','confirm':true}");
        call(OPERATOR, "token.revoke", "['leaked']");
        change(OPERATOR, "waiting", "'scopes':['read']");
        for (int run = 0; run < 2; run++) {
            JsonNode list = call("kept", "token.list", "[]");
            assertThat(list.findValuesAsString("name")).containsExactly("kept", "waiting");
            assertThat(list.at("/result/disabled")).hasToString("[\"waiting\"]");
            assertThat(post("waiting", "chain.head", "[]").statusCode()).isEqualTo(401);
            stop();
            start();
        }
    }

    /** As when the previous release, which sees no disabled token, has created it again. */
    @Test
    void anEnabledTokenHidesADisabledOneOfItsNameAndItsRevocationRemovesBoth() throws IOException {
        create("ci", "['read']");
        stop();
        Path disabled = Files.createDirectory(Tokens.disabledDirectory(directory));
        Files.copy(directory.resolve("tokens/ci.json"), disabled.resolve("ci.json"));
        start();

        assertThat(call("ci", "chain.head", "[]").has("result")).isTrue();
        call(OPERATOR, "token.revoke", "['ci']");
        assertThat(disabled).isEmptyDirectory();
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
                assertThat(answer.at("/error/message").asString()).contains(problem));
        assertThat(call(OPERATOR, "token.list", "[]").at("/result/tokens")).hasSize(1);
        assertThat(call("ci", "token.list", "[]").at("/error/code").intValue()).isEqualTo(DENIED);
    }

    @Test
    void aMethodThatDeclaresNoScopeIsForAdministrators() {
        Object methods = new Object() {
            @RpcFunction("new.method")
            @Doc("Its author forgot the scope.")
            TokenList method() {
                return new TokenList(List.of(), Optional.empty());
            }
        };

        assertThat(RpcFunctions.of(methods).map(RpcMethod::scope)).containsExactly(Scope.ADMIN);
    }
}
