package io.quorate.system.nightly.programs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.Await;
import io.quorate.system.harness.ConcurrentClients;
import io.quorate.system.harness.Manifest;
import io.quorate.system.harness.NetworkFiles;
import io.quorate.system.harness.TestNetwork;
import io.quorate.system.harness.TestNode;
import io.quorate.system.support.ClientPackages;
import io.quorate.system.support.Shell;
import io.quorate.system.support.SlowLink;
import io.quorate.system.support.TypeScriptPackage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * client-rules.md, Slow links, on a chain with TLS and tokens. One log gets 20 entries a second, which expire after 10 s. The other has a page
 * that takes longer on the narrow link than the clients' timeout of 12 s.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DistantClientsTest {
    private static final String MOVING = "validator-1/moving";
    private static final String LARGE = "validator-1/large";
    private static final int LARGE_ENTRIES = 16;

    /** More than the moving log has at any time. */
    private static final int MOVING_ENTRIES = 260;

    private static final String FOLLOWER = """
            import { readFileSync } from "node:fs";
            import { Client, parseGenesis } from "@quorate/client";
            const [genesis, log, url, tokenFile] = process.argv.slice(2);
            const client = new Client(url, { token: readFileSync(tokenFile, "utf8"), timeoutMillis: 12_000 });
            const options = { from: "oldest", verify: { genesis: parseGenesis(readFileSync(genesis)) } };
            for await (const entry of client.followLog(log, options)) console.log(`read ${entry.index} `);
            """;

    @AutoClose("shutdownNow")
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();

    @AutoClose
    private TestNetwork network;

    private NetworkFiles files;
    private TestNode node;
    private Path directory;
    private Shell shell;
    private Path typeScript;
    private List<List<String>> drivers;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        new TypeScriptPackage(directory).run("cd sdk/typescript && npm ci --no-audit --no-fund && npm run build");
        typeScript = Files.writeString(directory.resolve("sdk/typescript/follow.mjs"), FOLLOWER);
        shell = ClientPackages.withPython(Shell.in(directory));
        drivers = List.of(ClientPackages.driver("python", directory), ClientPackages.driver("go", directory));
        network = new TestNetwork(
                Manifest.parse("[nodes]\nvalidator-1 = {}"), Files.createDirectory(directory.resolve("nodes")));
        network.start();
        files = network.files();
        node = network.nodes().get(0);
        for (int entry = 0; entry < LARGE_ENTRIES; entry++) {
            node.rpc().result("log.append", Map.of("log", LARGE, "data", "x".repeat(14_000)));
        }
        node.rpc()
                .result(
                        "log.share",
                        Map.of("log", MOVING, "writers", List.of(), "retentionMillis", 10_000, "expire", true));
        var _ = writer.scheduleAtFixedRate(this::append, 0, 50, TimeUnit.MILLISECONDS);
        Await.until(
                "the first expiry",
                node::toString,
                () -> node.read("log.get", Map.of("log", MOVING))
                                .at("/log/oldest")
                                .asLong()
                        > 1);
    }

    private void append() {
        try {
            node.rpc().result("log.append", Map.of("log", MOVING, "data", "entry"));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private interface Client {
        void use(String url, String log, int entries) throws Exception;
    }

    /** The first link is as long and as narrow as any between the nodes of a manifest. Each client has a link of its own. */
    @ParameterizedTest
    @CsvSource({"100, 50000", "500, 256"})
    void everyClientReadsFollowsAndExports(int delayMillis, int kilobits) throws Exception {
        List<Client> clients = new ArrayList<>(List.of(this::followByCommand, this::export, this::followInTypeScript));
        drivers.forEach(driver -> clients.add((url, log, entries) -> followByDriver(driver, url, log, entries)));
        try (ConcurrentClients threads = new ConcurrentClients()) {
            for (Client client : clients) {
                Map.of(MOVING, MOVING_ENTRIES, LARGE, LARGE_ENTRIES)
                        .forEach((log, entries) -> threads.start(() -> {
                            try (SlowLink link =
                                    new SlowLink(node.url(), Duration.ofMillis(delayMillis), 1_000L * kilobits)) {
                                client.use(link.url(), log, entries);
                            }
                        }));
            }
            threads.awaitAll();
        }
    }

    private String command(String url, String... words) {
        return TestNetwork.command(TestNetwork.with(
                List.of(words),
                List.of(
                        "--rpc=" + url,
                        "--rpc-timeout=12s",
                        "--rpc-ca-file=" + files.authority(),
                        "--rpc-token-file=" + files.sharedToken())));
    }

    private void followByCommand(String url, String log, int entries) {
        assertThat(command(url, "log", "follow", log, "--limit=" + entries, "--chain=" + files.genesis()))
                .hasLineCount(entries);
        assertThat(command(url, "log", "read", log, "--limit=1")).hasLineCount(1);
    }

    private void export(String url, String log, int entries) throws Exception {
        Path file = Files.createTempDirectory(directory, "export").resolve("log");
        command(url, "log", "export", log, "--out=" + file);
        ClientPackages.succeed(shell, directory, """
                python3 -c 'import quorate
                whole = quorate.Verifier("%s").verify_export(open("%s", "rb"), "%s")
                assert whole.last - whole.first >= %d, whole'
                """.formatted(files.genesis(), file, log, entries / 4));
    }

    private void followByDriver(List<String> driver, String url, String log, int entries) throws Exception {
        assertFollows(
                TestNetwork.with(
                        driver,
                        List.of(
                                "--genesis=" + files.genesis(),
                                "--ca-file=" + files.authority(),
                                "--log=" + log,
                                "--oldest",
                                "--write=" + url,
                                "--token-file=" + files.sharedToken(),
                                "--read=" + url + "," + files.sharedToken())),
                entries);
    }

    private void followInTypeScript(String url, String log, int entries) throws Exception {
        assertFollows(
                List.of(
                        "node",
                        typeScript.toString(),
                        files.genesis().toString(),
                        log,
                        url,
                        files.sharedToken().toString()),
                entries);
    }

    private void assertFollows(List<String> command, int entries) throws Exception {
        Path errors = Files.createTempFile(directory, "follower", ".err");
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(errors.toFile());
        builder.environment()
                .putAll(Map.of(
                        "no_proxy",
                        "*",
                        "NODE_EXTRA_CA_CERTS",
                        files.authority().toString()));
        Process process = builder.start();
        try {
            var _ = process.onExit().orTimeout(4, TimeUnit.MINUTES).whenComplete((ended, late) -> process.destroy());
            List<Long> read = process.inputReader(UTF_8)
                    .lines()
                    .limit(entries)
                    .map(line -> Long.parseLong(line.split(" ", -1)[1]))
                    .toList();
            assertThat(read).as("%s: %s", command, Files.readString(errors)).hasSize(entries);
            assertThat(read)
                    .isEqualTo(LongStream.range(read.get(0), read.get(0) + entries)
                            .boxed()
                            .toList());
        } finally {
            process.destroyForcibly();
        }
    }
}
