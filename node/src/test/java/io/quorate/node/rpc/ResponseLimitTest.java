package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.http.HttpLimits;
import io.quorate.network.http.SocketLimits;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Responses are bounded in length, but callers always learn the outcome of a call that changed something. */
class ResponseLimitTest {

    @TempDir
    private Path directory = Path.of("");

    @Test
    void callsAfterATooLongResponseAreNotRun() {
        HttpLimits small = HttpLimits.DEFAULT.withSockets(
                new SocketLimits(10_000, 4, 16_000, 1 << 20, 2, Duration.ofSeconds(20), Duration.ofSeconds(10)));
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withHttp(small)).withLedger();
                TestSocket socket = new TestSocket(rpc.server.address())) {
            // The first call must be one that is answered at once. Otherwise the next might start before its response.
            socket.send("[{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"rpc.discover\"},"
                    + "{\"jsonrpc\":\"2.0\",\"id\":2,\"method\":\"kv.put\",\"params\":[\"l\",\"v\"]},"
                    + "{\"jsonrpc\":\"2.0\",\"method\":\"kv.put\",\"params\":[\"m\",\"v\"]}]");
            JsonNode answers = socket.answer();

            assertThat(answers).hasSize(2);
            assertThat(answers.at("/0/error/code").intValue()).isEqualTo(-32005);
            assertThat(answers.at("/1/error/code").intValue()).isEqualTo(-32005);
            assertThat(answers.at("/1/error/data/done").isBoolean()).isTrue();
            assertThat(answers.at("/1/error/data/done").booleanValue()).isFalse();
            assertThat(rpc.node.submitted()).isEmpty();
        }
    }

    @Test
    void aTooLongErrorIsNotReplaced() {
        HttpLimits small = HttpLimits.DEFAULT.withSockets(
                new SocketLimits(10_000, 4, 16_000, 1 << 20, 2, Duration.ofSeconds(20), Duration.ofSeconds(10)));
        try (RpcHarness rpc = new RpcHarness(directory, RpcHarness.defaults().withHttp(small)).withLedger();
                TestSocket socket = new TestSocket(rpc.server.address())) {
            // The second call uses up all room, and the third is malformed.
            socket.send("[{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"kv.put\",\"params\":[\"bob/k\",\"v\"]},"
                    + "{\"jsonrpc\":\"2.0\",\"id\":2,\"method\":\"rpc.discover\"},{\"id\":3}]");
            JsonNode answers = socket.answer();
            assertThat(answers.at("/1/error/code").intValue()).isEqualTo(-32005);
            assertThat(answers.at("/2/error/code").intValue()).isEqualTo(-32600);
            JsonNode answer = answers.get(0);
            assertThat(answer.at("/error/code").intValue()).isEqualTo(-32000);
            assertThat(answer.at("/error/data/code").stringValue()).isEqualTo("NOT_OWNER");
            assertThat(answer.at("/error/data/txId").stringValue()).hasSize(64);
        }
    }
}
