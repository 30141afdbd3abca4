package io.quorate.apps.log.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Program;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.cluster.TestKeyCost;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A signal ends {@code quorate log append} while it waits for a node. */
@Tag("full")
class InterruptedAppendTest {
    public static void main(String[] words) {
        System.exit(Program.run(words, Terminal.system(), (config, keys, reload) -> {}, TestKeyCost.CHEAP));
    }

    /** Prepares the command as a process of its own. */
    static ProcessBuilder command(String... words) {
        Stream<String> java = Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                InterruptedAppendTest.class.getName());
        return new ProcessBuilder(Stream.concat(java, Stream.of(words)).toList());
    }

    @Test
    void anInterruptedImportNamesTheOpenLinesAndTheIdThatResumesIt() throws Exception {
        try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            node.setSoTimeout(60_000);
            Process command = command(
                            "log", "append", "@orders", "--lines", "--rpc=http://127.0.0.1:" + node.getLocalPort())
                    .start();
            try (OutputStream input = command.getOutputStream()) {
                input.write("x\n\ny\n".getBytes(UTF_8));
            }
            try (Socket request = node.accept()) {
                assertThat(request.getInputStream().read()).isPositive();

                command.toHandle().destroy();

                assertThat(new String(command.getErrorStream().readAllBytes(), UTF_8))
                        .contains("lines 1 to 3 were read, with an unknown outcome")
                        .containsPattern("interrupted: .* repeat the command with --id [0-9a-f-]{36}");
            } finally {
                command.destroyForcibly();
            }
        }
    }
}
