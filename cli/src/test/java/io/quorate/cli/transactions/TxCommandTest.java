package io.quorate.cli.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quorate.cli.CommandResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** rpc-access.md, Commands that wait. */
class TxCommandTest {
    private static final String ID = "00".repeat(32);
    private static final String PAGE = "<html>Not Found";
    private static final String STALE = "{\"error\":{\"code\":-32012,\"message\":\"stale\"}}";

    private static String status(String status) {
        return "{\"result\":{\"id\":\"" + ID + "\",\"status\":\"" + status + "\"}}";
    }

    private static CommandResult awaitWith(String... answers) throws IOException {
        Iterator<String> next = List.of(answers).iterator();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String answer = next.next();
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(answer.equals(PAGE) ? 404 : 200, answer.length());
            exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort();
            return CommandResult.of("tx", ID, "--wait", "1m", "--rpc", url);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aNodeThatDoesNotGiveTheCallsStillGivesTheStatus() throws IOException {
        CommandResult shown = awaitWith(
                status("EXECUTED").replace("}}", ",\"height\":7,\"receipt\":{\"ok\":true,\"results\":[]}}}"),
                "{\"error\":{\"code\":-32003,\"message\":\"pruned\"}}");

        assertThat(shown.status()).as(shown.err()).isZero();
        assertThat(shown.out()).isEqualTo("EXECUTED: succeeded in block 7\n");
        assertThat(shown.err()).contains("did not give the transaction's calls");
    }

    @Test
    void aTransactionWhoseResultIsPrunedIsNotReportedAsASuccess() throws IOException {
        CommandResult shown = awaitWith(status("EXECUTED"));

        assertThat(shown.out()).as(shown.err()).startsWith("EXECUTED: its block is pruned");
        assertThat(shown.status()).isEqualTo(5);
    }

    @Test
    void aRefusalEndsTheWaitOnlyBeforeTheFirstAnswer() throws IOException {
        assertThat(awaitWith(PAGE, status("EXPIRED")).err()).contains("HTTP 404");
        CommandResult waited = awaitWith(status("PENDING"), PAGE, STALE, status("EXPIRED"));
        assertThat(waited.out()).as(waited.err()).startsWith("EXPIRED");
    }
}
