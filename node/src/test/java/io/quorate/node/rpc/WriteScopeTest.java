package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.node.rpc.methods.MemberInstance;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** rpc-access.md, Scopes: the scope {@code write}. */
class WriteScopeTest extends TokenFixture {
    private String instanceKey;

    @BeforeEach
    void register() {
        instanceKey = call(OPERATOR, "system.register", "['shop', ['shop-']]")
                .at("/result/publicKey")
                .asString();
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

    /** Starts a write, and returns once its transaction waits in a mempool that will drop it. */
    private CompletableFuture<JsonNode> pendingWrite() {
        FakeNode.Behaviour ledger = rpc.node.behaviour();
        CompletableFuture<Boolean> submitted = new CompletableFuture<>();
        rpc.node.behave(transaction -> submitted.complete(true) ? new FakeNode.Fate.Silence() : ledger.of(transaction));
        CompletableFuture<JsonNode> answer =
                CompletableFuture.supplyAsync(() -> call("shop", "kv.put", "['shop-mode', 'open']"));
        submitted.join();
        return answer;
    }

    @Test
    void aWriteThatWaitsWhileItsInstanceGetsOtherPrefixesIsSignedAgainWithTheNewKey() {
        CompletableFuture<JsonNode> write = pendingWrite();

        call(OPERATOR, "system.register", "{'instanceId':'shop','newKey':true,'prefixes':['shop-','new-']}");

        assertThat(write.join().has("result")).as("%s", write.join()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "system.revoke | ['shop'] | is revoked",
                "system.register | {'instanceId':'shop','newKey':true,'prefixes':['new-']} | may not write"
            })
    void aWriteThatWaitsWhileItsInstanceLosesTheRightIsToldSo(String method, String params, String problem) {
        CompletableFuture<JsonNode> write = pendingWrite();

        call(OPERATOR, method, params);

        assertThat(write.join().at("/error/message").asString()).contains(problem);
    }

    @Test
    void anInstanceNeverLooksRevokedWhileABlockGivesItANewKey() {
        try (StateSnapshot before = rpc.node.blocks().snapshot()) {
            call(OPERATOR, "system.register", "{'instanceId':'shop','newKey':true}");
            for (int readsBefore = 0; readsBefore < 5; readsBefore++) {
                AtomicInteger left = new AtomicInteger(readsBefore);
                ReadableState advancing = key ->
                        (left.getAndDecrement() > 0 ? before : rpc.node.blocks().state()).get(key);

                assertThat(MemberInstance.find(advancing, "alice/shop")
                                .orElseThrow()
                                .revoked())
                        .isFalse();
            }
        }
    }

    @Test
    void aWriteOfARevokedTokenDoesNotGetTheNewKey() {
        CompletableFuture<JsonNode> write = pendingWrite();

        call(OPERATOR, "token.revoke", "['shop']");
        call(OPERATOR, "system.register", "{'instanceId':'shop','newKey':true}");

        assertThat(write.join().at("/error/message").asString()).contains("the token was revoked");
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

        assertThat(registered.path("instanceId").asString()).startsWith("alice/shop.node-");
        assertThat(call(OPERATOR, "system.register", delegate).path("result").has("txId"))
                .isFalse();
        assertThat(sender("shop", "kv.put", "['shop-mode', 'open']"))
                .isEqualTo(registered.path("publicKey").asString())
                .isNotEqualTo(instanceKey);
        assertRefused("shop", "mode", "NOT_OWNER", "must begin with \"alice/shop-\"");
        call(OPERATOR, "system.revoke", "['shop']");
        assertRefused("shop", "shop-mode", "NOT_OWNER", "is revoked");
    }

    @Test
    void aTokenNamesOneInstanceWhichMustBeRegistered() {
        assertThat(create("two", "['write:shop', 'write:other']")
                        .at("/error/message")
                        .asString())
                .contains("only one instance");
        create("other", "['write:other']");
        assertRefused("other", "shop-mode", "NOT_REGISTERED", "quorate instance register");
    }

    private void assertRefused(String token, String key, String code, String message) {
        int submitted = rpc.node.submitted().size();
        for (String method : List.of("kv.put", "kv.delete")) {
            JsonNode error = call(token, method, "['" + key + "', 'v']").path("error");
            assertThat(error.at("/data/code").asString()).isEqualTo(code);
            assertThat(error.path("message").asString()).contains(message);
        }
        assertThat(rpc.node.submitted()).hasSize(submitted);
    }

    @Test
    void theScopeOutlivesARestartAlsoInTheFormOfOlderFiles() throws IOException {
        Path file = directory.resolve("tokens/shop.json");
        String stored = Files.readString(file);
        assertThat(stored).contains("[\"write:alice/shop\"]");
        for (String content : List.of(stored, stored.replace("write:", "vote:write:"))) {
            stop();
            Files.writeString(file, content);
            start();

            assertThat(call(OPERATOR, "token.list", "[]").at("/result/tokens/0/scopes"))
                    .hasToString("[\"write:alice/shop\"]");
        }
        assertThat(create("odd", "['vote:write:alice/shop']")
                        .at("/error/message")
                        .asString())
                .contains("is not a scope");
    }

    @Test
    void aTokenThatHoldsAllWaitingSlotsGivesWayToItsOwnRevocation() {
        assertGivesWayToItsRevocation("write:alice/busy", "kv.put", name -> "['" + name + "', 'v']");
    }
}
