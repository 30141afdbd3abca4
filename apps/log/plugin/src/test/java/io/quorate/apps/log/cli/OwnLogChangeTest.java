package io.quorate.apps.log.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quorate.api.json.Json;
import io.quorate.apps.log.client.LogAnswers.LogDetails;
import io.quorate.apps.log.client.LogAnswers.Shared;
import io.quorate.cli.CommandResult;
import io.quorate.cli.PartialAnswers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** {@code quorate log share} on an own log, whose terms it reads and then replaces. */
class OwnLogChangeTest {
    /** Changes terms of revision 4, at a node that gives the new ones this revision. */
    private static CommandResult share(long revision) throws IOException {
        JsonNode before = Json.object()
                .set(
                        "log",
                        Json.object()
                                .put("log", "alice/orders")
                                .put("oldest", 1)
                                .put("revision", 4));
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String method = Json.read(exchange.getRequestBody().readAllBytes())
                    .path("method")
                    .asString();
            JsonNode result = method.equals("log.share")
                    ? PartialAnswers.complete(
                            Json.object().put("log", "alice/orders").put("revision", revision), Shared.class)
                    : PartialAnswers.complete(before, LogDetails.class);
            byte[] body = Json.object().set("result", result).toString().getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort();
            return CommandResult.of("log", "share", "alice/orders", "--retention=1d", "--json", "--rpc=" + url);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aChangeThatHasReplacedAConcurrentOneFails() throws IOException {
        assertThat(share(5).err()).isEmpty();

        CommandResult raced = share(6);

        assertThat(raced.status()).isOne();
        assertThat(raced.err()).contains("has replaced another one", "quorate log show alice/orders");
    }
}
