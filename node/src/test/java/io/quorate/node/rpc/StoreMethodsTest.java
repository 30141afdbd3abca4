package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.module.Operation;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.types.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** store.md, Over RPC. */
class StoreMethodsTest extends HistoryFixture {
    private static Operation set(String name, int bytes) {
        return KvCalls.put("alice/" + name, Bytes.of(new byte[bytes]));
    }

    private List<String> list(String parameters) {
        JsonNode page = rpc.result("kv.list", "{" + parameters + "}");
        List<String> keys = new ArrayList<>(page.findValuesAsString("key"));
        while (page.has("next")) {
            page = rpc.result("kv.list", "{" + parameters + ",'after':" + page.get("next") + "}");
            keys.addAll(page.findValuesAsString("key"));
        }
        return keys;
    }

    private List<String> watch(String parameters, long from) {
        List<String> changes = new ArrayList<>();
        long height = from;
        int index = 0;
        while (height <= rpc.node.durable().number()) {
            JsonNode page = rpc.result(
                    "kv.watch", "{" + parameters + ",'fromHeight':" + height + ",'fromIndex':" + index + "}");
            page.get("changes")
                    .forEach(change -> changes.add(change.get("key").asString() + "="
                            + change.path("valueHex").asString("deleted")));
            height = page.get("nextHeight").asLong();
            index = page.get("nextIndex").asInt();
        }
        return changes;
    }

    @Test
    void pagesOfEverySizeListExactlyTheKeysWithThePrefixInTheOrderOfTheirBytes() {
        execute(Stream.of("c", "b\ud83d\ude00", "b\uff21", "b1", "b", "a")
                .map(name -> set(name, 1))
                .toArray(Operation[]::new));

        for (int limit = 1; limit <= 5; limit++) {
            assertThat(list("'prefix':'b','limit':" + limit))
                    .containsExactly("alice/b", "alice/b1", "alice/b\uff21", "alice/b\ud83d\ude00");
        }
        assertThat(list("'limit':4")).hasSize(6);
        assertThat(list("'prefix':'bob/'")).isEmpty();
    }

    @Test
    void aWatchAfterAListHasEachSuccessfulChangeOnce() {
        execute(set("b1", 1));
        long listed = rpc.result("kv.list", "['b']").at("/asOf/height").asLong();
        execute(set("b1", 2), set("other", 1), set("b2", 0), KvCalls.delete("alice/b1"));
        execute(set("b3", 1), KvCalls.delete("alice/none"));
        execute(set("b4", 1));

        for (int limit = 1; limit <= 5; limit++) {
            assertThat(watch("'prefix':'b','limit':" + limit, listed + 1))
                    .containsExactly("alice/b1=0000", "alice/b2=", "alice/b1=deleted", "alice/b4=00");
        }
    }

    @Test
    void largeValuesEndAPageEarly() {
        for (int i = 0; i < 9; i++) {
            execute(set("big" + i, KvCalls.MAX_VALUE_BYTES));
        }
        assertThat(rpc.result("kv.list", "[]").get("entries")).hasSize(4);
        assertThat(rpc.result("kv.watch", "['',1]").get("changes")).hasSize(4);
        assertThat(list("'prefix':''")).hasSize(9);
        assertThat(watch("'prefix':''", 1)).hasSize(9);
    }

    @Test
    void aWatchReadsABoundedNumberOfBlocksAndNeverSkipsPrunedOnes() {
        for (int i = 0; i < 1_100; i++) {
            seal(List.of());
        }
        assertThat(rpc.result("kv.watch", "['',1]").get("nextHeight").asLong()).isEqualTo(1_001);
        rpc.node.prune(50);
        assertThat(rpc.error("kv.watch", "['',1]").get("message").asString()).contains("was pruned");
    }

    @Test
    void conditionsDecideWhetherAWriteOrDeletionHappens() {
        rpc.result("kv.put", "{'key':'k','valueHex':'ff','ifAbsent':true}");
        assertThat(List.of(
                        rpc.error("kv.put", "{'key':'k','value':'x','ifAbsent':true}"),
                        rpc.error("kv.put", "{'key':'k','value':'x','ifValue':''}"),
                        rpc.error("kv.delete", "{'key':'k','ifValueHex':''}")))
                .allMatch(error -> error.at("/data/code").asString().equals("VALUE_MISMATCH"));
        rpc.result("kv.put", "{'key':'k','value':'x','ifValueHex':'ff'}");
        rpc.result("kv.delete", "['k','x']");
        assertThat(rpc.error("kv.delete", "['k']").at("/data/code").asString()).isEqualTo("NO_SUCH_KEY");
    }

    @Test
    void badInputNamesTheParameterAndSendsNothing() {
        String[][] cases = {
            {"kv.put", "['k']", "value"},
            {"kv.put", "['k','v','76']", "value"},
            {"kv.put", "['k','v',null,true,'w']", "ifAbsent"},
            {"kv.delete", "['k',null,'" + "00".repeat(KvCalls.MAX_VALUE_BYTES + 1) + "']", "ifValueHex"},
            {"kv.delete", "['a\\nb']", "key"},
            {"kv.list", "['a','bob/z']", "after"},
            {"kv.list", "['" + "\uff21".repeat(256) + "']", "prefix"},
            {"kv.watch", "{'fromIndex':1}", "fromHeight"}
        };
        for (String[] bad : cases) {
            assertThat(rpc.error(bad[0], bad[1]).at("/data/parameter").asString())
                    .isEqualTo(bad[2]);
        }
        assertThat(rpc.node.submitted()).isEmpty();
    }
}
