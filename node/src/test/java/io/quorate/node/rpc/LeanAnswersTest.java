package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.KvAnswers;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** rpc.md, Lean answers. */
class LeanAnswersTest {
    @Test
    void aValueComesOnceOnlyIfTheCallerAsksForThat(@TempDir Path directory) {
        try (RpcHarness rpc = new RpcHarness(directory).withLedger()) {
            rpc.result("kv.put", "{'key':'a','value':'x'}");
            rpc.result("kv.put", "{'key':'b','valueHex':'ff'}");
            rpc.result("kv.put", "{'key':'c','value':''}");

            compare(rpc, "kv.list", "{}", KvAnswers.KeyPage.class, "ff");
            compare(rpc, "kv.get", "['a']", KvAnswers.Value.class);
            rpc.result("kv.delete", "['a']");
            compare(rpc, "kv.watch", "{'fromHeight':1}", KvAnswers.ChangePage.class, "ff");
        }
    }

    private static void compare(
            RpcHarness rpc, String method, String params, Class<? extends Record> type, String... leftInHex) {
        JsonNode full = result(rpc, "lean=false", method, params);
        JsonNode lean = result(rpc, "timeoutMillis=9000&lean=true", method, params);

        assertThat(full.findValuesAsString("valueHex")).contains("78");
        assertThat(lean.findValuesAsString("valueHex")).containsExactly(leftInHex);
        assertThat(Json.parseAnswer(lean, type)).isEqualTo(Json.parseAnswer(full, type));
    }

    private static JsonNode result(RpcHarness rpc, String query, String method, String params) {
        String call = "{'jsonrpc':'2.0','id':1,'method':'" + method + "','params':" + params + "}";
        HttpRequest request = rpc.request("/?" + query)
                .POST(HttpRequest.BodyPublishers.ofString(call.replace('\'', '"')))
                .build();
        return RpcHarness.parse(rpc.send(request).body()).required("result");
    }
}
