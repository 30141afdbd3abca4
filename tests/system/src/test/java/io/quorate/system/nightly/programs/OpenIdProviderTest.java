package io.quorate.system.nightly.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.node.cluster.Await;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.sdk.Log;
import io.quorate.sdk.LogConsumer;
import io.quorate.sdk.Quorate;
import io.quorate.system.harness.PackageDriver;
import io.quorate.system.support.ClientPackages;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.TypeScriptPackage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Signs in at a node of a production chain with access tokens of npm's oidc-provider. */
class OpenIdProviderTest {
    private static final Path NPM = Path.of("src", "test", "npm");
    private static final String AUDIENCE = "quorate:alice";
    private static final String LOG = "alice/orders";
    private static final String HEAD = Rpc.body("chain.head", Map.of());

    @TempDir
    static Path directory;

    private static String script;
    private static String issuer;
    private static Rpc node;

    @AutoClose
    private static NodeProcess provider;

    @AutoClose
    private static InProcessCluster cluster;

    private final Path tokenFile = directory.resolve("shop.jwt");

    /** The ids of the entries of the log, which are also their data. */
    private final List<String> ids = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        script = Programs.require("node", "install Node.js 26 or newer").toString();
        Path home = Files.createDirectory(directory.resolve("provider"));
        Programs.npm(NPM, home, "package.json", "package-lock.json", "provider.mjs");
        provider = NodeProcess.startCommand(home, "provider", List.of(script, home + "/provider.mjs"));
        Await.until(
                "the provider's URL", provider::toString, () -> provider.out().matches("(?ms).*^http\\S+\n.*"));
        issuer = provider.out()
                .lines()
                .filter(line -> line.startsWith("http"))
                .findFirst()
                .orElseThrow();
        Path issuers = Files.writeString(
                directory.resolve("issuers.toml"), "[company]\nurl = '" + issuer + "'\naudience = '" + AUDIENCE + "'");
        cluster = InProcessCluster.in(directory)
                .validators("alice")
                .production()
                .setting("rpc-issuers-file", issuers.toString())
                .setting("access-log", directory.resolve("access").toString())
                .start();
        node = new Rpc(cluster.node("alice"));
        // A subscription to blocks needs the scope read.
        String create =
                "token create shop --scope append:orders --scope read --issuer company --claim client_id=shop --rpc "
                        + url() + " --rpc-token-file " + cluster.tokenFile("alice");
        assertThat(CommandResult.of(create.split(" ")).status()).isZero();
    }

    @Test
    void anAccessTokenCountsOnlyForItsAudience() throws Exception {
        node.with(accessToken(AUDIENCE)).awaitResult("chain.head", Map.of());

        assertThat(node.with(accessToken("quorate:bob")).post(HEAD).body()).contains("aud lacks this node's audience");
    }

    /** Unlike an expiry, a change of the provider's key ends a JWT when the test wants, on any machine. */
    @Test
    void everyClientGoesOnWhenItsJwtIsReplaced() throws Exception {
        Optional<String> first = renewTokenFile();
        node.with(first).awaitResult("log.append", Map.of("log", LOG, "id", "opening", "data", "opening"));
        ids.add("opening");
        try (PackageDriver typescript = typescript();
                PackageDriver python = driver("python");
                PackageDriver go = driver("go");
                NodeProcess appender = command("append", "--lines", "--id=command");
                NodeProcess follower = command("follow");
                Quorate java = Quorate.builder()
                        .urls(url())
                        .genesis(cluster.genesisFile())
                        .tokenFile(tokenFile)
                        .build()) {
            Log log = java.log(LOG);
            Clients clients = new Clients(List.of(typescript, python, go), appender, follower, log, log.follow());
            appendAndFollow(clients, false);
            appendAndFollow(clients, true);

            assertThat(node.with(first).postOnce(HEAD).body())
                    .doesNotContain("result")
                    .contains("key");
            typescript.await("a second subscription", () -> subscriptions() > 1);
            long height = node.height();
            typescript.await("block " + height, () -> typescript.lines("block").size() >= height);
            assertThat(typescript.lines("block"))
                    .startsWith(LongStream.rangeClosed(1, height)
                            .mapToObj(Long::toString)
                            .toArray(String[]::new));
            assertThat(python.err() + go.err())
                    .as("refusals, which these drivers outlast")
                    .doesNotContain("HTTP 401", "status 401");
        }
    }

    private record Clients(
            List<PackageDriver> drivers, NodeProcess appender, NodeProcess follower, Log log, LogConsumer consumer) {}

    /** Each client appends an entry, and must then have followed all entries. */
    private void appendAndFollow(Clients clients, boolean withNewKeys) throws Exception {
        int followed = withNewKeys ? ids.size() : 0;
        for (PackageDriver driver : clients.drivers()) {
            String id = prepare("package-" + ids.size(), withNewKeys);
            assertThat(driver.append(id, id)).isEqualTo(ids.size());
        }
        String id = prepare("java-" + ids.size(), withNewKeys);
        assertThat(clients.log().append(id, id).get().index()).isEqualTo(ids.size());
        clients.appender().send(prepare(withNewKeys ? "command-2" : "command-1", withNewKeys));

        NodeProcess follower = clients.follower();
        Await.until(
                "the entries of the commands",
                () -> clients.appender() + "\n" + follower,
                () -> follower.out().lines().toList().equals(ids));
        for (PackageDriver driver : clients.drivers()) {
            driver.check(ids);
        }
        List<String> polled = new ArrayList<>();
        while (followed + polled.size() < ids.size()) {
            clients.consumer().poll(Duration.ofSeconds(1)).forEach(entry -> polled.add(entry.text()));
        }
        assertThat(polled).isEqualTo(ids.subList(followed, ids.size()));
    }

    /** The node pauses between two fetches of the keys, so the next append has to wait for a new one. */
    private String prepare(String id, boolean withNewKey) throws IOException, InterruptedException {
        if (withNewKey) {
            post("/replace-key", "");
            renewTokenFile();
        }
        ids.add(id);
        return id;
    }

    private static long subscriptions() {
        try (Stream<String> lines = Files.lines(directory.resolve("access/access.log"))) {
            return lines.filter(line -> line.contains("\"method\":\"subscribe\",\"outcome\":\"ok\""))
                    .count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private PackageDriver driver(String language) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(ClientPackages.driver(language, directory));
        command.addAll(List.of(
                "--genesis=" + cluster.genesisFile(),
                "--log=" + LOG,
                "--write=" + url(),
                "--token-file=" + tokenFile,
                "--read=" + url() + "," + tokenFile));
        return new PackageDriver(language, command, directory);
    }

    private PackageDriver typescript() throws IOException, InterruptedException {
        TypeScriptPackage copy = new TypeScriptPackage(Files.createDirectory(directory.resolve("copy")));
        copy.run("npm --prefix sdk/typescript ci --ignore-scripts && npm --prefix sdk/typescript run build");
        Path driver =
                Files.copy(NPM.resolve("driver.mjs"), copy.shell().directory().resolve("sdk/typescript/driver.mjs"));
        List<String> command =
                List.of(script, driver.toString(), cluster.genesisFile().toString(), LOG, url(), tokenFile.toString());
        return new PackageDriver("typescript", command, directory);
    }

    private NodeProcess command(String name, String... options) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                "log",
                name,
                LOG,
                "--chain=" + cluster.genesisFile(),
                "--rpc=" + url(),
                "--rpc-token-file=" + tokenFile));
        words.addAll(List.of(options));
        return NodeProcess.start(directory, name, words);
    }

    private static String url() {
        return cluster.node("alice").rpcUrl();
    }

    private Optional<String> renewTokenFile() throws IOException, InterruptedException {
        Optional<String> jwt = accessToken(AUDIENCE);
        assertThat(jwt.orElseThrow()).hasSizeGreaterThan(4_096);
        PrivateFile.replace(tokenFile, jwt.orElseThrow().getBytes(StandardCharsets.UTF_8));
        return jwt;
    }

    private static Optional<String> accessToken(String audience) throws IOException, InterruptedException {
        String answer = post(
                "/token", "grant_type=client_credentials&client_id=shop&client_secret=secret&resource=" + audience);
        assertThat(answer).contains("access_token");
        return Rpc.JSON.readTree(answer).path("access_token").stringValueOpt();
    }

    private static String post(String path, String form) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(issuer + path))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form))
                .build();
        try (HttpClient client = Rpc.newHttpClient().build()) {
            return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
        }
    }
}
