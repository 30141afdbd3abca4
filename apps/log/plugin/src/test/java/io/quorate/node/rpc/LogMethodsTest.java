package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.log.client.LogAnswers.AppendedBatch;
import io.quorate.chain.module.Operation;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.LogModuleV2;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.StorageBudget;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The methods {@code log.*} and the topic {@code log}, on a node with the real ledger. */
class LogMethodsTest extends HistoryFixture {
    private void append(String log, int count, int bytes) {
        execute(Collections.nCopies(count, LogCalls.append(log, Bytes.of(new byte[bytes])))
                .toArray(Operation[]::new));
    }

    private String outcome(String parameters) {
        return ((ObjectNode) rpc.result("log.append", parameters))
                .remove(List.of("log", "height", "txId", "created"))
                .toString()
                .replace("\"", "");
    }

    @Test
    void anAppendHasAnIndexOnlyIfItsDataIsInTheLog() {
        assertThat(outcome("['a','x','id',1]")).isEqualTo("{outcome:appended,index:1}");
        assertThat(outcome("['alice/a','x','id',1]")).isEqualTo("{outcome:repeated,index:1}");
        assertThat(outcome("['a','y','id']")).isEqualTo("{outcome:conflict,conflictIndex:1}");
        assertThat(outcome("['a','y',null,1]")).isEqualTo("{outcome:unmet,nextIndex:2}");
    }

    @Test
    void onlyTextIsReturnedAsText() {
        rpc.result("log.append", "['a','x']");
        rpc.result("log.append", "{'log':'a','dataHex':'ff00'}");

        JsonNode page = rpc.result("log.read", "['a']");

        assertThat(page.findValuesAsString("data")).containsExactly("x");
        assertThat(page.findValuesAsString("dataHex")).containsExactly("78", "ff00");
        assertThat(page.get("next").asLong()).isEqualTo(3);
        try (TestSocket socket = new TestSocket(rpc.server.address(), "lean=true")) {
            JsonNode lean = socket.call("log.read", "['a']").at("/result/entries");
            socket.call("subscribe", "{'topic':'log','log':'a'}");

            assertThat(lean.findValuesAsString("data")).containsExactly("x");
            assertThat(lean.findValuesAsString("dataHex")).containsExactly("ff00");
            assertThat(lean)
                    .allSatisfy(entry ->
                            assertThat(socket.notification().get("event")).isEqualTo(entry));
        }
    }

    @Test
    void aPageOfTheLargestEntriesFitsIntoAWebSocketMessage() {
        for (int i = 0; i < 4; i++) {
            append("alice/a", 1, LogCalls.MAX_DATA_BYTES);
        }

        try (TestSocket socket = new TestSocket(rpc.server.address())) {
            assertThat(socket.call("log.read", "['a']").at("/result/entries").size())
                    .isEqualTo(3);
        }
    }

    @Test
    void aReadWaitsThroughOtherBlocksForItsEntry() {
        assertThat(rpc.result("log.read", "['a',1,10,1]").get("entries")).isEmpty();

        try (TestSocket socket = new TestSocket(rpc.server.address())) {
            socket.send("{\"jsonrpc\":\"2.0\",\"id\":0,\"method\":\"log.read\",\"params\":[\"a\",3,10,30000]}");
            for (int i = 0; i < 2; i++) {
                assertThat(socket.call("log.append", "['a','early']")
                                .get("result")
                                .has("index"))
                        .isTrue();
            }
            rpc.result("log.append", "['a','awaited']");

            assertThat(socket.answer().findValuesAsString("data")).containsExactly("awaited");
        }
    }

    @Test
    void aStaleNodeRefusesAFollower() {
        rpc.node.becomeUnhealthy("it is cut off");

        assertThat(rpc.error("log.read", "['a',1,10,30000]").get("code").asInt())
                .isEqualTo(ErrorCode.STALE.number());
        assertThat(rpc.result("log.read", "{'log':'a','consistency':'stale'}")
                        .at("/asOf/stale")
                        .asBoolean())
                .isTrue();
    }

    @Test
    void everyReaderOfATrimmedEntryLearnsTheOldestIndex() {
        append("alice/a", 3, 1);
        rpc.result("log.trim", "['a',3]");

        try (TestSocket socket = new TestSocket(rpc.server.address())) {
            assertThat(List.of(
                            rpc.call("log.read", "['a',2,1,30000]"),
                            rpc.call("chain.receipt", "{'log':'a','fromIndex':2}"),
                            socket.call("subscribe", "{'topic':'log','log':'a','fromIndex':2}")))
                    .map(answer -> answer.at("/error/data/oldest").asInt())
                    .containsOnly(3);
            socket.call("subscribe", "{'topic':'log','log':'a'}");
            assertThat(socket.notification().get("index").asInt()).isEqualTo(3);

            execute(LogCalls.append("alice/a", Bytes.ofText("never sent")), LogCalls.trim("alice/a", 5));

            assertThat(socket.awaitClose()).isEqualTo(1008);
            assertThat(socket.closeReason()).isEqualTo("entry 4 was trimmed: the log now begins at index 5");
        }
    }

    @Test
    void aSubscriptionDeliversWhatAReadDoesAlthoughTheBlocksArePruned() {
        append("alice/a", 200, 1);
        append("alice/other", 1, 1);
        rpc.node.prune(rpc.node.durable().number());

        try (TestSocket socket = new TestSocket(rpc.server.address())) {
            socket.call("subscribe", "{'topic':'log','log':'a','fromIndex':2}");
            append("alice/a", 2, 1);

            assertThat(rpc.result("log.read", "['a',2]").get("entries"))
                    .hasSize(201)
                    .allSatisfy(entry ->
                            assertThat(socket.notification().get("event")).isEqualTo(entry));
        }
    }

    @Test
    void aSubscriptionSendsNoEntryBeforeItIsDurable() {
        append("alice/a", 1, 1);
        rpc.node.blockDisk();
        append("alice/a", 1, 1);

        try (TestSocket socket = new TestSocket(rpc.server.address())) {
            socket.call("subscribe", "{'topic':'log','log':'a'}");
            assertThat(socket.notification().get("index").asInt()).isOne();
            rpc.pass(Duration.ofSeconds(5));
            socket.progress();
            assertThat(socket.unread()).isZero();

            rpc.node.resumeDisk();
            assertThat(socket.notification().get("index").asInt()).isEqualTo(2);
        }
    }

    @Test
    @Tag("full")
    void pagesOfEverySizeListEachLogOnce() {
        List<String> logs =
                List.of("alice/A", "alice/a", "alice/a-", "alice/" + "y".repeat(64), "alice/" + "z".repeat(64));
        logs.forEach(log -> append(log, 1, 1));

        for (int limit = 1; limit <= 6; limit++) {
            JsonNode page = rpc.result("log.list", "[null," + limit + "]");
            List<String> listed = new ArrayList<>(page.findValuesAsString("log"));
            while (page.has("next")) {
                page = rpc.result("log.list", "[" + page.get("next") + "," + limit + "]");
                listed.addAll(page.findValuesAsString("log"));
            }
            assertThat(listed.remove(0)).isEqualTo("@shared");
            assertThat(listed).isEqualTo(logs);
        }
    }

    @Test
    void aMisspeltSharedLogIsNotTakenForAnEmptyOne() {
        assertThat(rpc.error("log.read", "['@none',1,1,30000]").at("/data/code").asString())
                .isEqualTo("NO_SUCH_LOG");
    }

    @Test
    void theLogOfAMisspeltMemberIsNotTakenForAnEmptyOne() {
        for (String method : List.of("log.read", "log.get", "chain.receipt", "log.append", "log.find")) {
            String more = method.equals("log.append") ? ",'data':'x'" : method.equals("log.find") ? ",'id':'x'" : "";
            JsonNode error = rpc.error(method, "{'log':'alise/a'" + more + "}");

            assertThat(error.at("/data/code").asString()).as(method).isEqualTo("UNKNOWN_MEMBER");
            assertThat(error.get("message").asString()).endsWith("did you mean alice?");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            log.append      | 'data':'x'
            log.appendBatch | 'entries':[{'id':'1','data':'x'}]
            """)
    void anAppendSaysThatItHasCreatedALogUnlessTheCallerForbidsThat(String method, String entry) {
        assertThat(rpc.error(method, "{'log':'a','ifExists':true," + entry + "}")
                        .at("/data/code")
                        .asString())
                .isEqualTo("NO_SUCH_LOG");
        assertThat(rpc.node.submitted()).isEmpty();

        assertThat(rpc.result(method, "{'log':'a'," + entry + "}").has("created"))
                .isTrue();
        assertThat(rpc.result(method, "{'log':'a','ifExists':true," + entry + "}")
                        .has("created"))
                .isFalse();
        rpc.result("log.share", "['b',[],1000]");
        assertThat(rpc.result(method, "{'log':'b','ifExists':true," + entry + "}")
                        .has("created"))
                .isFalse();
    }

    private List<String> batch(String log, int count, IntFunction<String> data) {
        String entries = IntStream.range(0, count)
                .mapToObj(at -> "{'id':'" + at + "','data':'" + data.apply(at) + "'}")
                .collect(Collectors.joining(","));
        return rpc.result("log.appendBatch", "['" + log + "',[" + entries + "]]")
                .findValuesAsString("outcome");
    }

    @Test
    void aBatchTakesAsFewTransactionsAsItsEntriesFitInto() {
        assertThat(batch("small", 256, at -> "x")).hasSize(256).containsOnly("appended");
        assertThat(rpc.node.submitted()).hasSize(1);
        assertThat(batch("large", 9, at -> "x".repeat(20_000))).hasSize(9);
        assertThat(rpc.node.submitted()).hasSize(1 + 3);

        assertThat(rpc.result("log.read", "['small']").get("entries").findValuesAsString("id"))
                .isEqualTo(IntStream.range(0, 256).mapToObj(Integer::toString).toList());
    }

    @Test
    void theAnswerToALongBatchNamesTheTransactionOfEachEntry() {
        String entries = IntStream.range(0, 2_100)
                .mapToObj(at -> "{'id':'" + at + "','data':'x'}")
                .collect(Collectors.joining(","));

        AppendedBatch answer =
                Json.parseAnswer(rpc.result("log.appendBatch", "['a',[" + entries + "]]"), AppendedBatch.class);

        assertThat(answer.entries()).hasSize(2_100);
        for (int at = 0; at < 2_100; at++) {
            assertThat(answer.get(at).index()).contains(at + 1L);
            assertThat(answer.get(at).txId())
                    .isEqualTo(rpc.node.submitted().get(at / 1_024).id());
        }
    }

    @Test
    void aBatchEndsAtAConflictSoThatItLeavesNoGap() {
        rpc.result("log.append", "['a','other','2']");

        assertThat(batch("a", 5, at -> "x")).containsExactly("appended", "appended", "conflict");
        assertThat(rpc.result("log.get", "['a']").at("/log/newest").asInt()).isEqualTo(3);
    }

    @Test
    void noTransactionHasAnEntryThatIsInTheLog() {
        rpc.result("log.append", "['a','x','2']");

        assertThat(batch("a", 5, at -> "x")).containsExactly("appended", "appended");
        assertThat(batch("a", 5, at -> "x")).containsExactly("repeated", "repeated", "repeated");
        JsonNode repeated = rpc.result("log.append", "['a','x','2',1]");

        assertThat(rpc.node.submitted()).hasSize(2);
        assertThat(repeated.get("index").asInt()).isOne();
        assertThat(repeated.get("txId").asString()).matches("0{64}");
        assertThat(repeated.get("height"))
                .isEqualTo(rpc.result("log.get", "['a']").at("/asOf/height"));
    }

    @Test
    void aRepetitionThatNoEntryProvesGetsATransaction() {
        batch("a", 3, at -> "x");
        rpc.result("log.trim", "['a',3]");

        assertThat(batch("a", 3, at -> "x")).containsExactly("repeated", "repeated");
        assertThat(outcome("['a','x','2',7]")).isEqualTo("{outcome:repeated,index:3}");
        assertThat(rpc.node.submitted()).hasSize(4);
    }

    @Test
    void whatIsInTheLogCanBeRepeatedAtTheEndOfTheBudget(@TempDir Path directory) {
        rpc.close();
        FakeNode node = new FakeNode().withBudget(new StorageBudget(50_000, Duration.ofDays(1)));
        rpc = new RpcHarness(directory, RpcHarness.defaults(), node).withLedger();
        String data = "x".repeat(60_000);
        batch("a", 1, at -> data);
        assertThat(rpc.error("log.append", "['a','x']").at("/data/code").asString())
                .isEqualTo("BUDGET_EXHAUSTED");

        assertThat(batch("a", 2, at -> data)).containsExactly("repeated");
        assertThat(outcome("['a','" + data + "','0']")).isEqualTo("{outcome:repeated,index:1}");
    }

    @Test
    void theEntriesOfABatchBeforeOneThatFailsAreAppended(@TempDir Path directory) {
        rpc.close();
        ModuleSpec smallQuota = LogModuleV2.SCHEMA.spec(
                LogModuleV2.SCHEMA.settings().toBuilder().setMaxBytes(3_000).build());
        rpc = new RpcHarness(directory, RpcHarness.defaults(), new FakeNode().withModules(List.of(smallQuota)))
                .withLedger();

        assertThat(batch("a", 5, at -> "x".repeat(1_000))).containsExactly("appended", "appended");
    }

    @Test
    void aLaterTransactionThatFailsEndsTheBatchWithTheOutcomesBeforeIt(@TempDir Path directory) {
        rpc.close();
        ModuleSpec smallQuota = LogModuleV2.SCHEMA.spec(
                LogModuleV2.SCHEMA.settings().toBuilder().setMaxBytes(70_000).build());
        rpc = new RpcHarness(directory, RpcHarness.defaults(), new FakeNode().withModules(List.of(smallQuota)))
                .withLedger();

        // The last entry would fit into the quota, and must not overtake the third.
        assertThat(batch("a", 4, at -> "x".repeat(at < 3 ? 30_000 : 1))).containsExactly("appended", "appended");
        assertThat(rpc.result("log.get", "['a']").at("/log/newest").asInt()).isEqualTo(2);
    }

    @Test
    void aNodeOfAnotherMemberRefusesABatch() {
        JsonNode error =
                rpc.error("log.appendBatch", "{'log':'@shared','member':'bob','entries':[{'id':'1','data':''}]}");

        assertThat(error.at("/data/code").asString()).isEqualTo("OTHER_MEMBER");
        assertThat(rpc.node.submitted()).isEmpty();
    }

    @Test
    void anIdLeadsToItsIndexEvenAfterATrim() {
        batch("a", 3, at -> "x");
        rpc.result("log.trim", "['a',3]");

        assertThat(rpc.result("log.find", "['a','1']").get("index").asInt()).isEqualTo(2);
        assertThat(rpc.result("log.find", "['a','9']").has("index")).isFalse();
        assertThat(rpc.error("log.find", "['a','1','alise']").at("/data/code").asString())
                .isEqualTo("UNKNOWN_MEMBER");
    }

    @Test
    void anEntryLeadsToTheCallThatHasAppendedIt() {
        batch("a", 256, at -> "x");
        append("alice/a", 44, 1);
        rpc.result("log.trim", "['a',2]");

        JsonNode found = rpc.result("log.locate", "['a',260]");

        assertThat(found.get("txId").asString())
                .isEqualTo(rpc.node.submitted().get(1).id().toString());
        assertThat(found.get("operation").asInt()).isEqualTo(3);
        assertThat(rpc.error("log.locate", "['a',1]").at("/data/code").asString())
                .isEqualTo("TRIMMED");
        assertThat(rpc.error("log.locate", "['a',301]").get("message").asString())
                .contains("ends at index 300");
    }

    @Test
    void badInputNamesTheParameterAndSendsNothing() {
        String[][] cases = {
            {"log.append", "['a']", "data"},
            {"log.append", "{'log':'a','data':'x','dataHex':'78'}", "data"},
            {"log.append", "['a','" + "x".repeat(LogCalls.MAX_DATA_BYTES + 1) + "']", "data"},
            {"log.append", "['a','\\ud800']", "data"},
            {"log.append", "{'log':'a','dataHex':'7'}", "dataHex"},
            {"log.append", "['a b','x']", "log"},
            {"log.append", "['alice/@a','x']", "log"},
            {"log.append", "['a','x','']", "id"},
            {"log.append", "['a','x','" + "i".repeat(257) + "']", "id"},
            {"log.append", "['a','x',null,0]", "ifIndex"},
            {"log.trim", "['a',0]", "before"},
            {"log.read", "['a',0]", "from"},
            {"log.list", "['~~']", "after"},
            {"log.appendBatch", "['a',[]]", "entries"},
            {"log.appendBatch", "['a',[{'id':'1','data':''},{'id':'2'}]]", "entries[1].data"},
            {"log.appendBatch", "['a',[{'id':'1','data':''},{'id':'','data':''}]]", "entries[1].id"},
            {"log.appendBatch", "['a',[{'id':'1','data':''},{'id':'1','data':''}]]", "entries[1].id"},
            {"log.find", "['a','']", "id"},
            {"log.find", "['a','id','bob/x']", "member"},
            {"chain.receipt", "{'key':'a','fromIndex':1}", "log"},
            {"subscribe", "['log']", "log"},
            {"subscribe", "{'topic':'log','log':'a','fromHeight':1}", "fromHeight"},
            {"subscribe", "{'topic':'blocks','fromIndex':1}", "fromIndex"},
            {"subscribe", "{'topic':'events','module':'log'}", "module"}
        };
        try (TestSocket socket = new TestSocket(rpc.server.address())) {
            for (String[] bad : cases) {
                JsonNode answer = bad[0].equals("subscribe")
                        ? socket.call(bad[0], bad[1])
                        : rpc.answer(("{'jsonrpc':'2.0','id':1,'method':'" + bad[0] + "','params':" + bad[1] + "}")
                                .replace('\'', '"'));
                assertThat(answer.at("/error/data/parameter").asString())
                        .as(answer.toString())
                        .isEqualTo(bad[2]);
            }
        }
        assertThat(rpc.node.submitted()).isEmpty();
    }
}
