package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** rpc-access.md, Tokens for logs: what a token reads, and how it is stored. */
class LogTokensTest extends TokenFixture {

    private JsonNode asOperator(String method, String params) {
        JsonNode answer = call(OPERATOR, method, params);
        assertThat(answer.has("result")).as("%s", answer).isTrue();
        return answer.get("result");
    }

    private int error(String token, String method, String params) {
        return call(token, method, params).at("/error/code").asInt(0);
    }

    private void createPrivateLog() {
        asOperator("log.publishKey", "[]");
        asOperator("log.share", "['+pay',[],1000]");
        asOperator("log.append", "['+pay','salary']");
    }

    @Test
    void aTokenForALogCanCallNoOtherMethodThatReads() {
        create("audit", "['read:orders']");

        Stream<String> allowed = asOperator("rpc.discover", "[]")
                .get("methods")
                .valueStream()
                .map(method -> method.get("name").asString())
                .filter(method -> error("audit", method, "[]") != DENIED);

        assertThat(allowed)
                .containsExactlyInAnyOrder(
                        "chain.head",
                        "chain.proof",
                        "chain.upgrade",
                        "log.agreement",
                        "log.find",
                        "log.get",
                        "log.list",
                        "log.locate",
                        "log.read",
                        "rpc.discover",
                        "session.get",
                        "subscribe",
                        "system.identity",
                        "unsubscribe");
    }

    @Test
    void aTokenReadsAndProvesOnlyTheLogsThatItNames() {
        create("shop", "['append:orders','read:@prices']");
        Map<String, String> transactions = new HashMap<>();
        for (String log : List.of("orders", "orders2")) {
            transactions.put(
                    log,
                    asOperator("log.append", "['" + log + "','x','i']")
                            .get("txId")
                            .asString());
        }
        String put = asOperator("kv.put", "['orders','x']").get("txId").asString();

        transactions.forEach((log, transaction) -> Stream.of(
                        "log.read ['LOG']",
                        "log.get ['LOG']",
                        "log.find ['LOG','i']",
                        "log.locate ['LOG',1]",
                        "chain.receipt {'log':'LOG'}",
                        "chain.receipt {'table':'log/logs','key':'alice/LOG'}",
                        "chain.receipt {'table':'log/producers','key':'alice/LOG/alice/p'}",
                        "chain.receipt {'table':'log/ids','key':'alice/LOG/alice/i'}",
                        "chain.receipt {'tx':'" + transaction + "','content':true}")
                .map(line -> line.replace("LOG", log).split(" "))
                .forEach(call -> assertThat(error("shop", call[0], call[1]))
                        .as(call[1])
                        .isEqualTo(log.equals("orders") ? error(OPERATOR, call[0], call[1]) : DENIED)));
        for (String other : List.of(
                "{'key':'alice/orders'}",
                "{'tx':'" + put + "'}",
                "{'table':'kv/values','key':'alice/orders'}",
                "{'table':'log/usage','key':'alice'}")) {
            assertThat(error("shop", "chain.receipt", other)).as(other).isEqualTo(DENIED);
        }
        assertThat(error("shop", "log.agreement", "['@shared']")).isEqualTo(DENIED);
        assertThat(call("shop", "log.list", "[]").findValuesAsString("log")).containsExactly("alice/orders");
    }

    @Test
    void onlyATokenThatNamesAPrivateLogGetsItsText() {
        createPrivateLog();
        create("named", "['read:+pay']");
        create("all", "['read','write:shop']");

        assertThat(call("named", "log.read", "['+pay']").toString()).contains("salary");
        assertThat(call("all", "log.read", "['+pay']").toString())
                .contains("\"sealed\":true")
                .doesNotContain("salary");
        assertThat(error("all", "log.read", "{'log':'+pay','disclose':true}")).isEqualTo(DENIED);
        assertThat(error("all", "log.read", "{'log':'+pay','entryKey':'guess'}"))
                .isEqualTo(DENIED);
        assertThat(error("all", "chain.receipt", "{'log':'+pay','disclose':true}"))
                .isEqualTo(DENIED);
        assertThat(error("all", "log.append", "['+pay','x']")).isEqualTo(DENIED);
    }

    @Test
    void aTokenThatNamesAPrivateLogAppendsNowhereElse() {
        asOperator("system.register", "['shop', ['']]");
        create("shop", "['read:+pay','write:shop']");

        assertThat(error("shop", "log.append", "['pai','x']")).isEqualTo(DENIED);
        assertThat(create("caller", "['read:+pay','call:log']")
                        .at("/error/message")
                        .asString())
                .contains("call:log allows more");
        assertThat(create("both", "['read:orders','submit']")
                        .at("/error/message")
                        .asString())
                .contains("every other scope reads all logs");
    }

    @Test
    void aSubscriptionEndsWhenItsTokenNoLongerAllowsIt() {
        createPrivateLog();
        create("audit", "['read','read:+pay']");
        Map<String, String> header = Map.of("Authorization", "Bearer " + secret("audit"));
        try (TestSocket entries = new TestSocket(rpc.server.address(), header);
                TestSocket blocks = new TestSocket(rpc.server.address(), header)) {
            entries.call("subscribe", "{'topic':'log','log':'+pay'}");
            blocks.call("subscribe", "['blocks']");
            assertThat(entries.notification().toString()).contains("salary");

            asOperator("token.create", "{'name':'audit','change':true,'scopes':['read:orders']}");
            assertThat(blocks.call("subscribe", "['finality']")
                            .at("/error/code")
                            .asInt())
                    .isEqualTo(DENIED);
            asOperator("log.append", "['+pay','later']");

            assertThat(List.of(entries.awaitClose(), blocks.awaitClose())).containsOnly(1008);
        }
    }

    @Test
    void anEarlierTokenKeepsItsRightsAndANewOneIsInAFileThatThePreviousReleaseIgnores() throws IOException {
        Path tokens = directory.resolve("tokens");
        create("old", "['append:orders']");
        create("new", "['append:orders']");
        create("wide", "['read','read:+pay']");
        stop();
        Files.move(tokens.resolve("old.limited"), tokens.resolve("old.json"));
        start();

        assertThat(asOperator("token.list", "[]").at("/tokens/1/scopes").toString())
                .isEqualTo("[\"append:alice/old:alice/orders\",\"read\"]");
        assertThat(error("old", "log.read", "['other']")).isZero();
        assertThat(error("new", "log.read", "['other']")).isEqualTo(DENIED);

        asOperator("token.create", "{'name':'old','change':true,'scopes':['append:orders']}");
        assertThat(tokens).isDirectoryNotContaining("glob:**.json");
        asOperator("token.create", "{'name':'new','change':true,'scopes':['read']}");
        asOperator("token.revoke", "['wide']");
        assertThat(tokens.toFile().list()).containsExactlyInAnyOrder("old.limited", "new.json");
    }
}
