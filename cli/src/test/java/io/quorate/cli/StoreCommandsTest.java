package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.values.KvCalls;
import io.quorate.node.cluster.TestKeyCost;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The commands of store.md, against a node with a real store. */
class StoreCommandsTest extends ProductionChainCommands {
    private static final byte[] NOTHING = {};

    private static int run(String line, byte[] input, OutputStream out, boolean terminal) {
        String all =
                line + " --rpc=" + cluster.node("alice").rpcUrl() + " --rpc-token-file=" + cluster.tokenFile("alice");
        Terminal streams = new Terminal(
                new ByteArrayInputStream(input), new PrintStream(out, true, UTF_8), System.err, Map.of(), terminal);
        return Program.run(all.split(" "), streams, (config, keys, reload) -> {}, TestKeyCost.CHEAP);
    }

    private static byte[] pipe(String line, byte[] input) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertThat(run(line, input, out, false)).as(line).isZero();
        return out.toByteArray();
    }

    @Test
    void anyBytesComeBackUnchanged() throws IOException {
        byte[] noise = new byte[KvCalls.MAX_VALUE_BYTES];
        new Random(1).nextBytes(noise);
        for (byte[] value : List.of(NOTHING, "\ufeffa: 1\r\n\tb: \0\n".getBytes(UTF_8), "-".getBytes(UTF_8), noise)) {
            pipe("kv put piped -", value);
            assertThat(pipe("kv get piped", NOTHING)).isEqualTo(value);
            pipe("kv delete piped --if-value-file -", value);

            Files.write(directory.resolve("value"), value);
            output("kv put filed --value-file DIR/value");
            assertThat(pipe("kv get alice/filed --chain " + cluster.genesisFile(), NOTHING))
                    .isEqualTo(value);
        }
    }

    @Test
    void aTerminalGetsEscapesAndAFailedWriteIsAnError() throws IOException {
        pipe("call kv -", "{\"put\":{\"key\":\"alice/shown\",\"value\":\"610a1b\"}}".getBytes(UTF_8));
        assertThat(pipe("query kv -", "{\"key\":\"alice/shown\"}".getBytes(UTF_8)))
                .asString(UTF_8)
                .contains("610a1b");
        for (String line : List.of("kv get shown", "kv list shown", "kv watch shown --from 1 --limit 1")) {
            ByteArrayOutputStream screen = new ByteArrayOutputStream();
            assertThat(run(line, NOTHING, screen, true)).isZero();
            assertThat(screen.toString(UTF_8)).endsWith("\"a\\n\\u001b\"\n");

            OutputStream closed = OutputStream.nullOutputStream();
            closed.close();
            assertThat(run(line, NOTHING, closed, false)).isOne();
        }
    }

    @Test
    void aClosedOutputEndsACommandThatWouldNeverEnd() throws IOException {
        pipe("kv put watched 1", NOTHING);
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();

        assertThat(run("status --watch", NOTHING, closed, false)).isOne();
        assertThat(run("kv watch watched --from 1", NOTHING, closed, false)).isOne();
    }

    @Test
    void conditionsHoldWhoeverSigns() {
        output("instance register locker --prefix lock KEY");
        for (String signer : List.of("", " KEY CHAIN")) {
            output("kv put lock a --if-absent" + signer);
            for (String line :
                    List.of("put lock b --if-absent", "put lock b --if-value c", "delete lock --if-value c")) {
                assertThat(error("kv " + line + signer)).contains("VALUE_MISMATCH");
            }
            output("kv put lock b --if-value a" + signer);
            assertThat(output("kv delete lock --if-value b" + signer)).startsWith("deleted \"alice/lock\" in block");
        }
    }

    @Test
    void aListGoesThroughAllPages() {
        for (int i = 0; i < 6; i++) {
            pipe("kv put page" + i + " -", new byte[KvCalls.MAX_VALUE_BYTES]);
        }
        assertThat(output("kv list page").lines()).hasSize(6).isSorted().doesNotHaveDuplicates();
        assertThat(output("kv list page --json")).hasLineCount(2);
        assertThat(output("kv list page --after alice/page1 --limit 2")).isEqualTo("alice/page2\nalice/page3\n");
    }

    @Test
    void badInputWritesNothing() throws IOException {
        Files.write(directory.resolve("long"), new byte[KvCalls.MAX_VALUE_BYTES + 1]);
        assertThat(error("kv put bad --value-file DIR/long")).contains("longer than 32768 bytes");
        assertThat(error("kv put bad")).contains("either VALUE");
        assertThat(error("kv put bad - --if-value-file -")).contains("both values");
        assertThat(error("kv put bad v --if-absent --if-value w")).contains("cannot be combined");
        assertThat(error("kv get bad --max-age 1s")).contains("requires --chain");
        assertThat(error("call kv -")).contains("is empty");
        assertThat(output("kv list bad")).isEmpty();
    }
}
