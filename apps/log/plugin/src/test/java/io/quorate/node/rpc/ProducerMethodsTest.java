package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.modules.log.ProducerNames;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The methods {@code log.*} for what version 3 has added, on a node with the real ledger. */
class ProducerMethodsTest extends HistoryFixture {
    private static final String SESSION = "'" + "ab".repeat(16) + "'";

    private final String temporary = ProducerNames.temporary(System.currentTimeMillis(), new byte[12]);

    private String numbered(long previous, String entries) {
        return "{'log':'a','producer':'" + temporary + "','previous':" + previous + ",'entries':[" + entries + "]}";
    }

    private String outcomes(String parameters) {
        return rpc.result("log.appendBatch", parameters)
                .get("entries")
                .toString()
                .replaceAll("\"|outcome\":", "");
    }

    @Test
    void aRepeatedBatchIsAnsweredFromTheLogAndOtherDataIsAConflict() {
        String two = "{'data':'x'},{'data':'y','sequence':5}";
        assertThat(outcomes(numbered(0, two))).isEqualTo("[{appended,index:1},{appended,index:2}]");

        assertThat(outcomes(numbered(0, two + ",{'data':'z'}"))).isEqualTo("[{repeated,index:1},{repeated,index:2}]");
        assertThat(outcomes(numbered(1, "{'data':'other','sequence':5},{'data':'z'}")))
                .isEqualTo("[{conflict,conflictIndex:2}]");
        assertThat(rpc.error("log.appendBatch", numbered(1, "{'data':'left out'}"))
                        .get("data")
                        .toString())
                .contains("SEQUENCE_USED", "\"lastSequence\":5");
    }

    @Test
    void theIdOfATemporaryProducersEntryFindsAndRepeatsIt() {
        outcomes(numbered(0, "{'data':'x'}"));

        assertThat(rpc.result("log.find", "['a','" + temporary + "-1']")
                        .get("index")
                        .asLong())
                .isOne();
        assertThat(rpc.result("log.append", "['a','x','" + temporary + "-1']")
                        .get("outcome")
                        .asString())
                .isEqualTo("repeated");
        assertThat(rpc.result("log.append", "['a','y','" + temporary + "-1']")
                        .get("outcome")
                        .asString())
                .isEqualTo("conflict");
        assertThat(rpc.result("log.append", "['a','y','" + temporary + "-2']")
                        .get("index")
                        .asLong())
                .isEqualTo(2);
        assertThat(rpc.error("log.appendBatch", numbered(1, "{'data':'y'}"))
                        .at("/data/code")
                        .asString())
                .isEqualTo("PRODUCER_FENCED");
    }

    @Test
    void aNamedProducerGoesOnAfterItsLastNumber() {
        assertThat(rpc.result("log.openProducer", "['a','shop'," + SESSION + "]")
                        .get("lastSequence")
                        .asLong())
                .isZero();
        outcomes("{'log':'a','producer':'shop','session':" + SESSION
                + ",'previous':0,'entries':[{'data':'x','sequence':70}]}");

        assertThat(rpc.result("log.openProducer", "['a','shop'," + SESSION.replace('a', 'c') + "]")
                        .get("lastSequence")
                        .asLong())
                .isEqualTo(70);
        assertThat(rpc.result("log.read", "['a']").at("/entries/0").toString())
                .endsWith("\"producer\":\"shop\",\"sequence\":70}")
                .doesNotContain("\"id\"");
    }

    @Test
    void aLargeBatchTakesSeveralTransactionsWhichLocateItsEntries() {
        JsonNode answer = rpc.result(
                "log.appendBatch", numbered(0, String.join(",", Collections.nCopies(1_500, "{'data':'x'}"))));

        assertThat(answer.get("entries")).hasSize(1_500);
        assertThat(rpc.result("log.locate", "['a',1024]").get("txId")).isEqualTo(answer.at("/earlier/0/txId"));
        assertThat(rpc.result("log.locate", "['a',1025]").get("txId")).isEqualTo(answer.get("txId"));
    }

    @Test
    void aReadByKeyPassesOverTheOtherEntries() {
        outcomes(
                numbered(
                        0,
                        "{'data':'1','entryKey':'k','headers':[{'name':'h','valueHex':'ff'}]},{'data':'2'},{'data':'3','entryKeyHex':'6b'},{'data':'4','entryKey':'kk'}"));

        JsonNode all = rpc.result("log.read", "{'log':'a','entryKey':'k'}");
        assertThat(all.findValuesAsString("data")).containsExactly("1", "3");
        assertThat(all.at("/entries/0/headers").toString()).isEqualTo("[{\"name\":\"h\",\"valueHex\":\"ff\"}]");
        assertThat(rpc.result("log.read", "{'log':'a','entryKey':'k','limit':1}")
                        .get("next")
                        .asLong())
                .isEqualTo(2);
        assertThat(rpc.result("log.read", "{'log':'a','entryKey':'k','from':4}")
                        .get("next")
                        .asLong())
                .isEqualTo(5);
    }

    @Test
    void longBytesTravelInBase64ForThoseWhoAsk() {
        String text = "base64:" + "/".repeat(44);
        rpc.result("log.append", "{'log':'a','dataHex':'" + text + "'}");

        assertThat(rpc.result("log.read", "['a']").findValuesAsString("dataHex"))
                .containsExactly("ff".repeat(33));
        try (TestSocket socket = new TestSocket(rpc.server.address(), "bytes=base64")) {
            JsonNode entry = socket.call("log.read", "['a']").at("/result/entries/0");
            assertThat(entry.get("dataHex").asString()).isEqualTo(text);
            assertThat(entry.get("hash").asString()).matches("[0-9a-f]{64}");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'entries':[{'data':'x'}] | entries[0].id",
                "'entries':[{'id':'i','data':'x','sequence':1}] | producer",
                "'entries':[{'id':'i','data':'x','entryKey':''}] | entries[0].entryKey",
                "'entries':[{'id':'i','data':'x','headers':[{'name':'h'}]}] | entries[0].headers[0].value",
                "'entries':[{'id':'i','data':'x','headers':[{'name':'','value':''}]}] | entries[0].headers",
                "'entries':[{'id':'i','dataHex':'base64:!!!!'}] | entries",
                "'producer':'shop','previous':0,'entries':[{'data':'x'}] | producer",
                "'producer':'AUTO','entries':[{'data':'x'}] | previous",
                "'producer':'AUTO','previous':0,'entries':[{'id':'i','data':'x'}] | entries[0].id",
                "'producer':'AUTO','previous':4,'entries':[{'data':'x','sequence':4}] | entries[0].sequence"
            })
    void aMistakeNamesItsParameter(String parameters, String parameter) {
        assertThat(rpc.error("log.appendBatch", "{'log':'a'," + parameters.replace("AUTO", temporary) + "}")
                        .at("/data/parameter")
                        .asString())
                .isEqualTo(parameter);
    }
}
