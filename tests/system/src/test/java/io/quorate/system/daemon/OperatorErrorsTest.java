package io.quorate.system.daemon;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.cluster.Await;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.Chains;
import io.quorate.node.daemon.Daemon;
import io.quorate.system.support.Member;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.TestPorts;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the errors of an operator's node: one line that names the problem and the fix, no stack trace, and the
 * documented exit status (2 for wrong usage, 1 for other failures). Alice runs the whole time, because some errors are
 * conflicts with a running node. Most of the failing nodes run in this process.
 */
@TestInstance(Lifecycle.PER_CLASS)
class OperatorErrorsTest {
    private static final int FAILED = 1;
    private static final int USAGE = 2;
    /** Offset in a journal: after the header, and followed by more sectors. */
    private static final int FIRST_SECTOR = 4_096;

    private Path directory = Path.of("");
    private NodeProcess running;
    private final Member alice = Member.of(ALICE);
    private int runs;
    /** Base path of a node that has voted on the chain {@code dev}, and was stopped. */
    private Path used = directory;

    @BeforeAll
    void start(@TempDir Path shared) throws Exception {
        directory = shared;
        List<String> words =
                new ArrayList<>(alice.words("local", shared.resolve("alice").toString()));
        words.addAll(List.of("--prometheus-port", String.valueOf(alice.metrics())));
        running = NodeProcess.start(shared, "alice", words);
        used = usedBasePath();
        new Rpc(alice.rpc(), running).awaitHeight(0);
    }

    @AfterAll
    void stop() {
        running.close();
    }

    /** Result of a command line that failed. */
    private record Failure(int status, String line, String out) {}

    private Failure fail(String... words) throws InterruptedException {
        CommandResult result = CommandResult.of(Daemon::run, Map.of("QUORATE_LOG", "warn"), false, words);
        return failure(result.status(), result.out(), result.err());
    }

    private Failure failure(int status, String out, String err) throws InterruptedException {
        assertThat(err.lines()).as(err).hasSize(1);
        assertThat(err).startsWith("quorate: ").doesNotContain("Exception");
        assertThat(out).doesNotContain("Exception", "\tat ");
        // The running node must not be affected.
        assertThat(alice.client().height()).isNotNegative();
        return new Failure(status, err.strip(), out);
    }

    private Failure failWith(String basePath, String... more) throws InterruptedException {
        return fail(words(basePath, more).toArray(new String[0]));
    }

    /** The same in a process of its own, whose log is part of the output. */
    private Failure failAsProcess(String... more) throws IOException, InterruptedException {
        String name = "failing-" + runs++;
        List<String> words = words(directory.resolve("base-of-" + name).toString(), more);
        words.add("--exit-with-parent");
        try (NodeProcess process = NodeProcess.start(directory, name, words)) {
            int status = process.awaitEnd();
            return failure(status, process.out(), process.err());
        }
    }

    /** The options of a node that is correct except for the given ones: with its own base path and free ports. */
    private static List<String> words(String basePath, String... more) {
        List<String> words = new ArrayList<>(List.of("--bob", "--validator", "--base-path", basePath));
        if (!List.of(more).contains("--chain")) {
            words.addAll(List.of("--chain", "local"));
        }
        for (String option : List.of("--port", "--rpc-port", "--prometheus-port")) {
            if (!List.of(more).contains(option)) {
                words.addAll(List.of(option, String.valueOf(TestPorts.free())));
            }
        }
        words.addAll(List.of("--listen-addr", "127.0.0.1"));
        words.addAll(List.of(more));
        return words;
    }

    private String newBasePath() {
        return directory.resolve("base-" + runs++).toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --chain local --prot 30333             | unknown option --prot; did you mean --port?
            --alice --bob --chain local            | --alice and --bob are mutually exclusive
            --chain local --tmp --base-path x      | --base-path and --tmp are mutually exclusive: use only one
            --chain locl                           | there is no chain "locl"; did you mean "local"?
            --chain local --port 99999             | --port: "99999" is not a port: give a number from 0 to 65535
            --chain local --bootnodes localhost:30 | --bootnodes
            --chain local --bootnodes /ip4/127.0.0.1/tcp/30333 | lacks its peer id: add /p2p/PEER_ID at the end
            """)
    void wrongOptionsAreUsageErrors(String words, String message) throws Exception {
        Failure failure = fail(words.split(" "));

        assertThat(failure.line()).contains(message);
        assertThat(failure.status()).isEqualTo(USAGE);
    }

    @Test
    void theErrorForAnUnknownConfigKeySuggestsTheNearestOne() throws Exception {
        Path config = Files.writeString(directory.resolve("node.toml"), "rpc-prot = 9944\n");

        Failure failure = fail("--chain", "local", "--config", config.toString());

        assertThat(failure.line()).contains("node.toml").contains("rpc-prot").contains("rpc-port");
        assertThat(failure.status()).isEqualTo(USAGE);
    }

    @ParameterizedTest
    @CsvSource({"--port", "--rpc-port", "--prometheus-port"})
    void theErrorForATakenPortNamesItsOption(String option) throws Exception {
        int taken =
                option.equals("--port") ? alice.peers() : option.equals("--rpc-port") ? alice.rpc() : alice.metrics();

        Failure failure = failWith(newBasePath(), option, String.valueOf(taken));

        assertThat(failure.line()).contains("port " + taken + " is in use").contains("choose another with " + option);
        assertThat(failure.status()).isEqualTo(FAILED);
    }

    @Test
    void theErrorForABasePathBelowAFileNamesThePath() throws Exception {
        Path file = Files.writeString(directory.resolve("a-file"), "not a directory");

        for (Path path : List.of(file, file.resolve("below"))) {
            Failure failure = failWith(path.toString());

            assertThat(failure.line()).contains(file.toString()).contains("--base-path");
            assertThat(failure.status()).isEqualTo(FAILED);
        }
    }

    /** Not even root can write there. */
    @Test
    void theErrorForAnUnwritableBasePathNamesThePath() throws Exception {
        for (String path : List.of("/proc/quorate", "/proc")) {
            Failure failure = failWith(path);

            assertThat(failure.line()).contains(path).contains("--base-path");
            assertThat(failure.status()).isEqualTo(FAILED);
        }
    }

    @Test
    void theErrorForABasePathInUseNamesTheProcess() throws Exception {
        Failure failure = failWith(directory.resolve("alice").toString());

        assertThat(failure.line())
                .contains(directory.resolve("alice") + " is in use by another process")
                .contains("pid " + running.pid())
                .contains("choose another --base-path");
        assertThat(failure.status()).isEqualTo(FAILED);
    }

    /** Runs a node of a one-validator chain until it has voted, and stops it. Returns the base path. */
    private Path usedBasePath() throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory.resolve("used"))
                .developmentChain("dev")
                .start()) {
            cluster.succeed(cluster.node("alice").write("key", "value"));
            return cluster.basePath("alice");
        }
    }

    @Test
    void theErrorForDataOfAnotherChainNamesBothChains() throws Exception {
        Failure failure = failWith(used.toString(), "--chain", "local");

        assertThat(failure.line())
                .contains(used.toString())
                .contains("chain " + Chains.load("dev").chain())
                .contains("not " + Chains.load("local").chain())
                .contains("--base-path");
        assertThat(failure.status()).isEqualTo(FAILED);
    }

    @Test
    void theErrorForADamagedJournalNamesTheFileAndTheFix() throws Exception {
        Path journal = used.resolve("journal").resolve("current");
        flipABit(journal);

        Failure damaged = failWith(used.toString(), "--chain", "dev");

        flipABit(journal);

        assertThat(damaged.line())
                .contains(journal.toString())
                .contains("is damaged")
                .contains("move it away and start again");
        assertThat(damaged.status()).isEqualTo(FAILED);
    }

    private static void flipABit(Path journal) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(journal.toFile(), "rw")) {
            file.seek(FIRST_SECTOR + 40);
            int bits = file.read();
            file.seek(FIRST_SECTOR + 40);
            file.write(bits ^ 1);
        }
    }

    /** A new node without any other way into the network would wait for ever, so it ends with the error instead. */
    @Test
    void theErrorForAWrongBootnodeIdNamesBothIds() throws Exception {
        String wrong = "/ip4/127.0.0.1/tcp/" + alice.peers() + "/p2p/" + peerId(CHARLIE);

        Failure failure = failAsProcess("--bootnodes", wrong);

        for (String line : List.of(failure.line(), line(failure.out(), "failed connection with"))) {
            assertThat(line)
                    .contains(wrong)
                    .contains("expected peer " + peerId(CHARLIE))
                    .contains("found " + peerId(ALICE))
                    .contains("correct its /p2p/ part");
        }
        assertThat(failure.status()).isEqualTo(FAILED);
    }

    @Test
    void bothNodesReportABootnodeOfAnotherChain() throws Exception {
        Failure failure = failAsProcess("--chain", "local4", "--bootnodes", alice.address());

        Await.until("the other's word", running::toString, () -> running.out().contains("these are different chains"));
        List<String> lines = List.of(
                failure.line(),
                line(failure.out(), "failed connection with"),
                line(running.out(), "these are different chains"));
        assertThat(lines)
                .allSatisfy(line -> assertThat(line)
                        .contains("these are different chains")
                        .contains("genesis " + Chains.load("local").chain().shortHex())
                        .contains("genesis " + Chains.load("local4").chain().shortHex()));
        assertThat(failure.line()).contains(alice.address()).contains("correct --bootnodes or --chain");
        assertThat(failure.status()).isEqualTo(FAILED);
    }

    private static String peerId(DevelopmentKeys keys) {
        return PeerIds.of(keys.node().publicKey()).toString();
    }

    private static String line(String log, String part) {
        return log.lines().filter(line -> line.contains(part)).findFirst().orElseThrow();
    }
}
