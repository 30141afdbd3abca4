package io.quorate.cli.vectors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.ChainAnswers;
import io.quorate.cli.CommandResult;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.TransactionResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** verifying.md, What a transaction said. */
class ReceiptContentCommandsTest {
    private static final Receipt FULL = vector("content: a transaction that succeeded");
    private static final Receipt PLAIN = vector("a transaction that succeeded");

    @TempDir
    private Path directory;

    private static Receipt vector(String name) {
        return StoredForms.receipt(Vectors.receipt(Vectors.cases("receipts").stream()
                .filter(vector -> Vectors.text(vector, "name").equals(name))
                .findFirst()
                .orElseThrow()));
    }

    private Path file() {
        return directory.resolve("receipt");
    }

    private String verify(Receipt receipt, boolean json) throws IOException {
        Files.write(file(), StoredForms.encode(receipt));
        CommandResult result = CommandResult.of(
                "verify", file().toString(), "--chain=../../docs/spec/vectors/genesis/basic.json", "--json=" + json);
        boolean failed = ((Receipt.Execution) receipt.claim()).result() instanceof TransactionResult.Failed;
        assertThat(result.status()).as(result.toString()).isEqualTo(failed ? 3 : 0);
        return result.out();
    }

    private static String answer(Receipt receipt) {
        return "{\"result\":" + Json.of(ChainAnswers.EncodedReceipt.of(receipt)) + "}";
    }

    private static String refusal(int code) {
        return "{\"error\":{\"code\":" + code
                + ",\"message\":\"not \\u001b yet\",\"data\":{\"parameter\":\"content\"}}}";
    }

    /** Asks for the transaction of a receipt, at a node that answers a request for content in this way. */
    private CommandResult fetch(Receipt wanted, String forContent, boolean resultOnly) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            boolean asks = Json.read(exchange.getRequestBody().readAllBytes())
                    .path("params")
                    .has("content");
            byte[] body = (asks ? forContent : answer(wanted)).getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        try {
            return CommandResult.of(
                    "receipt",
                    "--tx=" + ((Receipt.Execution) wanted.claim()).result().transaction(),
                    "--result-only=" + resultOnly,
                    "--out=" + file(),
                    "--rpc=http://127.0.0.1:" + server.getAddress().getPort());
        } finally {
            server.stop(0);
        }
    }

    @Test
    void theContentIsAskedForUnlessTheUserDeclines() throws IOException {
        assertThat(fetch(FULL, answer(FULL), false).err()).isEmpty();
        assertThat(file()).hasBinaryContent(StoredForms.encode(FULL));
        assertThat(fetch(PLAIN, answer(FULL), true).err()).isEmpty();
        assertThat(file()).hasBinaryContent(StoredForms.encode(PLAIN));
    }

    @Test
    void aNodeThatRefusesTheContentGivesTheResultWithAWarning() throws IOException {
        CommandResult result = fetch(PLAIN, refusal(-32003), false);

        assertThat(result.status()).isZero();
        assertThat(result.err()).contains("warning: the receipt lacks", "not ? yet");
        assertThat(file()).hasBinaryContent(StoredForms.encode(PLAIN));
    }

    @Test
    void aNodeThatStripsTheContentIsCaught() throws IOException {
        CommandResult result = fetch(PLAIN, answer(PLAIN), false);

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err()).contains("does not match the request");
        assertThat(file()).doesNotExist();
    }

    @Test
    void soIsOneThatAddsItOrProvesAnotherTransaction() throws IOException {
        assertThat(fetch(FULL, answer(FULL), true).err()).contains("does not match the request");
        assertThat(fetch(PLAIN, answer(FULL), false).err()).contains("does not match the request");
    }

    @Test
    void theSenderAndCallsAreShown() throws IOException {
        String sender = DevelopmentKeys.ALICE.operator().publicKey().toHex();
        assertThat(verify(FULL, false))
                .contains(
                        "sender        " + sender,
                        "call 2        kv.put {\"put\":{\"key\":\"alice/unit\"",
                        "not which member");
        JsonNode json = Json.read(verify(FULL, true).getBytes(UTF_8));
        assertThat(json.path("sender").asString()).isEqualTo(sender);
        assertThat(json.at("/calls/0/call/put/value").asString()).isEqualTo("3432");
        assertThat(verify(vector("content: a transaction that failed"), false))
                .containsPattern("call 1 .*\ncall 2 .*\n +failure .*no call took effect")
                .contains("\nNO: the receipt is genuine, but its answer is \"failed\"");
    }

    @Test
    void aReceiptWithoutContentSaysSo() throws IOException {
        assertThat(verify(PLAIN, false)).contains("proves only the result");
        assertThat(verify(PLAIN, true)).doesNotContain("sender", "calls");
    }

    @Test
    void aSenderCanNeitherControlTheTerminalNorAddALine() throws IOException {
        Receipt hostile = vector("forged: content with control characters, and undecodable calls and results");

        assertThat(verify(hostile, false))
                .matches("[ -~\n]+")
                .containsOnlyOnce("\nsender")
                .contains("(unknown) \"ff\"");
        String json = verify(hostile, true);
        assertThat(json).matches("[ -~\n]+");
        assertThat(Json.read(json.getBytes(UTF_8))
                        .at("/calls/0/call/delete/key")
                        .asString())
                .isEqualTo("\nsender \u001b[2J\u009b\u202e");
    }
}
