package io.quorate.cli.devnet;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quorate.api.json.Json;
import io.quorate.cli.rpc.RpcClient;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The demonstration must not send a vote twice: the second would fail, because the first has counted. */
class SingleWriteTest {
    private final AtomicInteger writes = new AtomicInteger();
    private final AtomicInteger pauses = new AtomicInteger();

    /** Runs a write whose first call gets this error from a node, and whose effect shows after three pauses. */
    private int writesAfter(String error) throws Exception {
        byte[] answer = ("{\"jsonrpc\":\"2.0\",\"error\":" + error + "}").getBytes(StandardCharsets.UTF_8);
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        node.start();
        try {
            RpcClient client =
                    RpcClient.at("http://127.0.0.1:" + node.getAddress().getPort());
            return writesAfter(() -> client.connection().call("kv.put", Json.object(), Duration.ZERO));
        } finally {
            node.stop(0);
        }
    }

    private int writesAfter(SingleWrite.Call<?> first) throws InterruptedException {
        new SingleWrite(() -> writes.getAndIncrement() == 0 ? first.make() : "sent", () -> pauses.get() >= 3)
                .run(problem -> pauses.incrementAndGet());
        return writes.get();
    }

    @Test
    void aWriteThatWasNotFinalInTimeIsAwaitedAndNotSentAgain() throws Exception {
        assertThat(writesAfter("{\"code\":-32002,\"message\":\"timed out\",\"data\":{\"txId\":\"ab\"}}"))
                .isOne();
    }

    @Test
    void aWriteWhoseAnswerWasLostIsNotSentAgain() throws Exception {
        assertThat(writesAfter(() -> {
                    throw new HttpTimeoutException("no answer");
                }))
                .isOne();
    }

    @Test
    void aRefusedWriteIsSentAgain() throws Exception {
        assertThat(writesAfter("{\"code\":-32001,\"message\":\"no room\",\"data\":{\"code\":\"MEMPOOL_FULL\"}}"))
                .isEqualTo(2);
    }
}
