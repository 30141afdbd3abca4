package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.rpc.ErrorCode;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** rpc.md, Naming the chain. */
class CallerChainTest {
    private static final String OTHER = "ab".repeat(32);
    private static final String PUT = call("kv.put", "['key','value']");

    @AutoClose
    private RpcHarness rpc;

    private String own;

    @BeforeEach
    void start(@TempDir Path directory) {
        rpc = new RpcHarness(directory).withLedger();
        own = rpc.node.genesis().chain().toString();
    }

    private static String call(String method, String params) {
        return ("{'jsonrpc':'2.0','id':1,'method':'" + method + "','params':" + params + "}").replace('\'', '"');
    }

    private JsonNode post(String query, String body) {
        HttpRequest request = rpc.request("/?" + query)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return RpcHarness.parse(rpc.send(request).body());
    }

    private void assertRefused(JsonNode answer) {
        assertThat(answer.at("/error/code").asInt()).as("%s", answer).isEqualTo(ErrorCode.CHAIN_MISMATCH.number());
        assertThat(answer.at("/error/data/chainId").asString()).isEqualTo(own);
        assertThat(rpc.node.submitted()).isEmpty();
    }

    @Test
    void everyMethodIsRefusedWithTheIdsOfBothChains() {
        assertThat(rpc.result("rpc.discover", "[]").get("methods"))
                .hasSizeGreaterThan(40)
                .allSatisfy(method -> {
                    JsonNode answer =
                            post("chainId=" + OTHER, call(method.get("name").asString(), "{}"));
                    assertRefused(answer);
                    assertThat(answer.at("/error/message").asString()).contains(OTHER, own);
                });
    }

    @Test
    void noCallOfABatchRunsNotEvenANotification() {
        String batch = "[" + PUT + "," + PUT.replace("\"id\":1,", "") + "," + PUT + "]";

        assertThat(post("timeoutMillis=9&chainId=" + OTHER, batch)).hasSize(2).allSatisfy(this::assertRefused);
    }

    @Test
    void theUrlOfAWebSocketCountsForAllItsCalls() {
        try (TestSocket other = new TestSocket(rpc.server.address(), "chainId=" + OTHER);
                TestSocket right = new TestSocket(rpc.server.address(), "chainId=" + own)) {
            assertRefused(other.call("subscribe", "['blocks']"));
            assertRefused(other.call("kv.put", "['key','value']"));
            assertThat(right.call("kv.put", "['key','value']").has("result")).isTrue();
        }
    }

    @Test
    void onlyTheWholeIdOfTheNodesChainPasses() {
        for (String named : List.of("", "dev", own.substring(0, 16), own + "0", own + "&chainId=" + OTHER)) {
            assertRefused(post("chainId=" + named, PUT));
        }
        for (String named : List.of(own, own.toUpperCase(Locale.ROOT))) {
            assertThat(post("chainId=" + named, PUT).has("result")).isTrue();
        }
    }
}
