package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.network.transport.Clocks;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.ResourceScope;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** rpc-access.md, Scopes: the scope {@code write}. */
class WriteScopeTest extends TokenFixture {
    private String instanceKey;

    @BeforeEach
    void register() {
        instanceKey = call(OPERATOR, "system.register", "['shop', ['shop-']]")
                .at("/result/publicKey")
                .asText();
        create("shop", "['write:shop']");
    }

    @Test
    void theInstanceSignsForItsTokenAndTheOperatorKeyForAnAdministrator() {
        assertThat(sender("shop", "kv.put", "['shop-mode', 'open']")).isEqualTo(instanceKey);
        assertThat(sender("shop", "kv.delete", "['shop-mode']")).isEqualTo(instanceKey);
        assertThat(sender(OPERATOR, "kv.put", "['shop-mode', 'open']"))
                .isEqualTo(DevelopmentKeys.ALICE.operator().publicKey().toHex());
    }

    private String sender(String token, String method, String params) {
        JsonNode answer = call(token, method, params);
        assertThat(answer.has("result")).as("%s", answer).isTrue();
        return rpc.node
                .submitted()
                .get(rpc.node.submitted().size() - 1)
                .sender()
                .toHex();
    }

    @Test
    void aNameOutsideThePrefixesIsRefusedBeforeAnythingIsSent() {
        assertRefused("shop", "mode", "NOT_OWNER", "must begin with \"alice/shop-\"");
        assertRefused("shop", "bob/shop-mode", "NOT_OWNER", "may not write \"bob/shop-mode\"");
        assertRefused("shop", "bob/shop-mode", "NOT_OWNER", "no prefix reaches another member's names");
    }

    @Test
    void aCallerCannotPutWordsForAShellIntoTheCommandThatTheOperatorIsAdvisedToRun() {
        assertRefused("shop", "$(id)", "NOT_OWNER", "register shop --new-key --prefix shop- --prefix PREFIX");
    }

    @Test
    void theTokenFollowsItsInstanceThroughARevocationAndANewKey() {
        call(OPERATOR, "system.revoke", "['shop']");
        assertRefused("shop", "shop-mode", "NOT_OWNER", "is revoked");

        call(OPERATOR, "system.register", "{'instanceId':'shop','newKey':true,'prefixes':['new-']}");

        assertThat(sender("shop", "kv.put", "['new-mode', 'open']")).isNotEqualTo(instanceKey);
        assertRefused("shop", "shop-mode", "NOT_OWNER", "must begin with \"alice/new-\"");
    }

    @Test
    void aNodeWithoutTheInstancesKeySignsWithADelegateThatIsBoundByTheInstance() throws IOException {
        moveToAnotherNodeOfTheMember();
        assertRefused("shop", "shop-mode", "NOT_OWNER", "quorate instance register shop --delegate");
        assertThat(call(OPERATOR, "system.register", "['shop', ['shop-']]")
                        .at("/error/data/keyElsewhere")
                        .asBoolean())
                .isTrue();

        String delegate = "{'instanceId':'shop','delegate':true}";
        JsonNode registered = call(OPERATOR, "system.register", delegate).path("result");

        assertThat(registered.path("instanceId").asText()).startsWith("alice/shop.node-");
        assertThat(call(OPERATOR, "system.register", delegate).path("result").has("txId"))
                .isFalse();
        assertThat(sender("shop", "kv.put", "['shop-mode', 'open']"))
                .isEqualTo(registered.path("publicKey").asText())
                .isNotEqualTo(instanceKey);
        assertRefused("shop", "mode", "NOT_OWNER", "must begin with \"alice/shop-\"");
        call(OPERATOR, "system.revoke", "['shop']");
        assertRefused("shop", "shop-mode", "NOT_OWNER", "is revoked");
    }

    /** The other server has the same chain and tokens, and an empty keystore. */
    private void moveToAnotherNodeOfTheMember() throws IOException {
        rpc.close();
        Tokens tokens = Tokens.load(directory.resolve("tokens")).withOperator(secret(OPERATOR));
        rpc = new RpcHarness(
                Files.createDirectory(directory.resolve("other")),
                RpcHarness.defaults().withAccess(RpcHarness.requiring(tokens)),
                rpc.node);
    }

    @Test
    void aTokenNamesOneInstanceWhichMustBeRegistered() {
        assertThat(create("two", "['write:shop', 'write:other']")
                        .at("/error/message")
                        .asText())
                .contains("only one instance");
        create("other", "['write:other']");
        assertRefused("other", "shop-mode", "NOT_REGISTERED", "quorate instance register");
    }

    private void assertRefused(String token, String key, String code, String message) {
        int submitted = rpc.node.submitted().size();
        for (String method : List.of("kv.put", "kv.delete")) {
            JsonNode error = call(token, method, "['" + key + "', 'v']").path("error");
            assertThat(error.at("/data/code").asText()).isEqualTo(code);
            assertThat(error.path("message").asText()).contains(message);
        }
        assertThat(rpc.node.submitted()).hasSize(submitted);
    }

    @Test
    void theScopeOutlivesARestartInAFormThatThePreviousReleaseAccepts() throws IOException {
        stop();
        start();

        assertThat(call(OPERATOR, "token.list", "[]").at("/result/tokens/0/scopes"))
                .hasToString("[\"write:alice/shop\"]");
        assertThat(RpcHarness.parse(Files.readString(directory.resolve("tokens/shop.json")))
                        .at("/token/scopes"))
                .hasToString("[\"vote:write:alice/shop\"]");
        assertThat(create("odd", "['vote:write:alice/shop']")
                        .at("/error/message")
                        .asText())
                .contains("is not a scope");
    }

    @Test
    void aTokenThatHoldsAllWaitingSlotsGivesWayToItsOwnRevocation() {
        RpcConfig.Calls usual = RpcConfig.Calls.DEFAULT;
        RpcConfig twoSlots = RpcHarness.defaults()
                .withCalls(new RpcConfig.Calls(
                        usual.batch(), usual.workers(), usual.queued(), 2, Duration.ofHours(1), usual.instanceKeys()));
        Rights writer = new Rights(Optional.empty(), Set.of("write:alice/busy"));
        rpc.node.limitBy(Clocks.system());
        Workers workers = new Workers(1, 10, new LimitTree(Clocks.system()));
        try {
            JsonRpc calls = MethodsFixture.jsonRpc(rpc.node, directory, workers, twoSlots);
            send(calls, Rights.DEVELOPER, "system.register", "['busy', ['']]").join();
            FakeNode.Behaviour ledger = rpc.node.behaviour();
            rpc.node.behave(transaction -> new FakeNode.Fate.Silence());
            send(calls, writer, "kv.put", "['a', 'v']");
            send(calls, writer, "kv.put", "['b', 'v']");
            assertThat(send(calls, writer, "kv.put", "['c', 'v']").join()).contains("-32005");
            rpc.node.behave(ledger);

            assertThat(send(calls, Rights.DEVELOPER, "system.revoke", "['busy']")
                            .join())
                    .contains("\"result\"");
        } finally {
            workers.close();
        }
    }

    private static CompletableFuture<String> send(JsonRpc calls, Rights rights, String method, String params) {
        ResourceScope from = ResourceScope.client(rights.writer().orElse(OPERATOR));
        String body = "{'jsonrpc':'2.0','id':1,'method':'" + method + "','params':" + params + "}";
        return calls.answer(
                        body.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
                        Caller.overHttp(from, rights, new Capacity(Limit.NONE).open(from, 0)))
                .thenApply(answer -> new String(answer.orElseThrow(), StandardCharsets.UTF_8));
    }
}
