package io.quorate.system.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Program;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.cluster.Await;
import io.quorate.node.cluster.TestKeyCost;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;

/** Runs {@code quorate log follow} on the shared log during a whole run. It verifies each entry against the genesis file. */
public final class LogFollower implements AutoCloseable {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final ConcurrentClients thread = new ConcurrentClients();

    private LogFollower() {}

    /** Returns when the command follows the log at the first of these nodes. It fails over to the others. */
    public static LogFollower start(TestNetwork network, List<TestNode> nodes) throws InterruptedException {
        LogFollower follower = new LogFollower();
        follower.run(TestNetwork.with(
                List.of(
                        "log",
                        "follow",
                        TestNetwork.LOG,
                        "--chain=" + network.files().genesis()),
                network.rpcOptions(nodes)));
        follower.await(
                "the follower's start", () -> follower.err.toString(UTF_8).contains("following "));
        return follower;
    }

    private void run(List<String> words) {
        Terminal terminal = new Terminal(
                InputStream.nullInputStream(),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                Map.of(),
                false);
        thread.start(() -> {
            int status = Program.run(
                    words.toArray(String[]::new), terminal, (config, keys, reload) -> {}, TestKeyCost.CHEAP);
            throw new AssertionError("a follower has ended with status " + status + ": " + err.toString(UTF_8));
        });
    }

    /** Waits until the command has printed as many entries as these, and fails unless they are these. */
    public void check(List<String> entries) throws InterruptedException {
        await(
                "the follower's entries",
                () -> out.toString(UTF_8).chars().filter(c -> c == '\n').count() >= entries.size());
        List<String> printed = out.toString(UTF_8).lines().toList();
        for (int i = 0; i < entries.size(); i++) {
            assertThat(printed.get(i)).as("line %d of a follower", i + 1).isEqualTo(entries.get(i));
        }
        assertThat(printed.size()).as("the lines of a follower").isEqualTo(entries.size());
    }

    private void await(String what, Await.Condition condition) throws InterruptedException {
        Await.until(what, () -> err.toString(UTF_8), () -> {
            thread.checkEnded();
            return condition.holds();
        });
    }

    @Override
    public void close() {
        thread.close();
    }
}
