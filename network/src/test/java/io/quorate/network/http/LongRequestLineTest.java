package io.quorate.network.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.network.transport.Clocks;
import io.quorate.protocol.limits.LimitTree;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LongRequestLineTest implements HttpService {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final int MEMORY = 20_000;

    @Override
    public Optional<HttpAnswer> refuse(HttpHead head) {
        return Optional.empty();
    }

    @Override
    public CompletableFuture<HttpAnswer> serve(HttpHead head, byte[] body) {
        return CompletableFuture.completedFuture(
                HttpAnswer.text(HttpResponseStatus.OK, "length " + head.query().length()));
    }

    @Override
    public int lineBytes() {
        return 1 << 20;
    }

    private static String exchange(HttpServer.Listening server, String request) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", server.address().getPort())) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    @Test
    void aLongLineTakesMemoryWhileItArrivesAndGivesItBack() throws IOException {
        try (HttpServer.Listening server = HttpServer.start(
                "test",
                1,
                new InetSocketAddress("127.0.0.1", 0),
                new HttpLimits(1, MEMORY, 10, LONG, LONG, LONG),
                HttpServer.Port.RPC,
                new LimitTree(Clocks.system()),
                this)) {
            assertThat(exchange(server, "GET /?" + "x".repeat(MEMORY + LINE_BYTES)))
                    .startsWith("HTTP/1.1 503");
            for (int i = 0; i < 10; i++) {
                assertThat(exchange(server, "GET /?" + "x".repeat(9_000) + " HTTP/1.1\r\n\r\n"))
                        .contains("length 9000");
            }
        }
    }
}
