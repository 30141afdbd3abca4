package io.quorate.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.terminal.Terminal;
import io.quorate.node.rpc.FakeNode;
import io.quorate.node.rpc.RpcHarness;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/** Runs the benchmark against the real RPC server and the real ledger. */
class BenchOverRpcTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void transactionsSentOneByOneBecomeFinal() throws Exception {
        assertAllFinal("--clients", "2");
    }

    @Test
    void transactionsSentAtAFixedRateBecomeFinal() throws Exception {
        assertAllFinal("--rate", "500", "--operations", "3");
    }

    @Test
    void writesThatTheNodeSignsBecomeFinal() throws Exception {
        assertAllFinal("--node-signs");
    }

    private void assertAllFinal(String... words) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (RpcHarness harness = new RpcHarness(directory).withLedger()) {
            PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
            BenchCommand command =
                    new BenchCommand(new Terminal(InputStream.nullInputStream(), stream, stream, Map.of(), false));
            List<String> all = new ArrayList<>(List.of(
                    "--rpc",
                    "http://127.0.0.1:" + harness.server.address().getPort(),
                    "--duration",
                    "200ms",
                    "--warmup",
                    "0s",
                    "--json"));
            all.addAll(List.of(words));
            var _ = new CommandLine(command).parseArgs(all.toArray(new String[0]));

            assertThat(command.call()).isZero();

            JsonNode result = RpcHarness.JSON.readTree(out.toByteArray());
            assertThat(result.path("chainId").asString()).isEqualTo(FakeNode.CHAIN.toString());
            assertThat(result.path("transactions").path("final").asInt())
                    .isPositive()
                    .isEqualTo(harness.node.submitted().size());
            assertThat(result.path("errors")).isEmpty();
            assertThat(result.at("/compilation/warmingUp").asBoolean(true)).isFalse();
        }
    }
}
