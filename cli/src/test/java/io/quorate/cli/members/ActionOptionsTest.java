package io.quorate.cli.members;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.GovernanceAnswers.ChainParameters;
import io.quorate.cli.PartialAnswers;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.node.ObjectNode;

class ActionOptionsTest {
    @ParameterizedTest
    @CsvSource({"--upgrade next --at 48h,7", "--upgrade next --at 48h --protocol-version 8,8"})
    void anUpgradeKeepsTheChainsProtocolVersionUnlessAnotherIsGiven(String line, int version) throws Exception {
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/", exchange -> {
            ObjectNode answer = Json.object().put("jsonrpc", "2.0");
            answer.set("id", Json.read(exchange.getRequestBody().readAllBytes()).get("id"));
            answer.set(
                    "result", PartialAnswers.complete(Json.object().put("protocolVersion", 7), ChainParameters.class));
            byte[] body = answer.toString().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        node.start();
        try {
            ActionOptions options = CommandLine.populateCommand(new ActionOptions(), line.split(" ", -1));

            assertThat(options.actions(CommandLine.populateCommand(
                            new ProposalOptions(),
                            "--rpc",
                            "http://127.0.0.1:" + node.getAddress().getPort())))
                    .extracting(action -> action.getScheduleUpgrade().getProtocolVersion())
                    .containsExactly(version);
        } finally {
            node.stop(0);
        }
    }
}
