package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.quorate.api.application.Applications;
import io.quorate.api.json.Json;
import io.quorate.apps.log.client.AboutLog;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.log.LogCalls;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.types.Bytes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** client-rules.md: the unproven word of a node neither stops nor holds a reader. */
class UnprovenWordTest {
    private final List<HttpServer> servers = new ArrayList<>();
    private final LedgerChain chain =
            new LedgerChain(LedgerChain.specification(SignatureSchemes.ed25519(), DevelopmentKeys.ALICE)
                    .withModules(Applications.modules().specs()));
    private final AboutLog about = new AboutLog("alice/orders", 1, 1);

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    private String node(Function<JsonNode, String> answer) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            JsonNode parameters =
                    Json.read(exchange.getRequestBody().readAllBytes()).get("params");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody()
                    .write(("{" + answer.apply(parameters) + "}")
                            .replace('\'', '"')
                            .getBytes(UTF_8));
            exchange.close();
        });
        server.start();
        servers.add(server);
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private String receipt(long reportedHeight) {
        return "'result':{'receipt':'" + HexFormat.of().formatHex(StoredForms.encode(chain.receipt(about::claim)))
                + "','asOf':{'height':" + reportedHeight + "}}";
    }

    private static String error(int code) {
        return "'error':{'code':" + code + "}";
    }

    /** A node that says that the chain ends at the present block. */
    private String nodeAtThisBlock(long height) throws IOException {
        String receipt = receipt(height);
        return node(call -> call.path("minHeight").asLong() > height ? error(RpcErrorException.STALE) : receipt);
    }

    private void append() {
        chain.block(chain.transaction(
                DevelopmentKeys.ALICE.operator().signer(), LogCalls.append("alice/orders", Bytes.ofText("a"))));
    }

    private VerifyingReader reader(QuorateClient client) {
        return new VerifyingReader(client, chain.genesis, Optional.empty(), Duration.ofDays(36_500));
    }

    @Test
    void aFalseHeightDoesNotMakeAReaderRefuseTheReceiptOfAnHonestNode() throws Exception {
        append();
        String boast = receipt(1L << 50);
        VerifyingReader reader = reader(QuorateClient.at(node(call -> boast), nodeAtThisBlock(1)));
        reader.prove(about);

        assertThat(reader.prove(about).under().height().number()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeThatDeniesTheBlockOfAWriteDoesNotHideIt(boolean deniesInAnEarlierCall) throws Exception {
        append();
        String liar = nodeAtThisBlock(1);
        chain.block();
        QuorateClient client = QuorateClient.at(liar, nodeAtThisBlock(2));
        client.connection().reported().add(2);
        if (deniesInAnEarlierCall) {
            client.receipt(about, Optional.empty());
        }

        assertThat(reader(client).prove(about).under().height().number()).isEqualTo(2);
    }

    @Test
    void anErrorEndsAVerifiedReadOnlyIfNoNodeHasAProof() throws Exception {
        append();
        String liar = node(call -> error(-32602));

        assertThat(reader(QuorateClient.at(liar, nodeAtThisBlock(1)))
                        .prove(about)
                        .under()
                        .height()
                        .number())
                .isOne();
        assertThatThrownBy(() -> reader(QuorateClient.at(liar, node(call -> error(-32602))))
                        .prove(about))
                .isInstanceOf(RpcErrorException.class);
    }
}
