package io.quorate.system.nightly.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Signs in at a node of a production chain with access tokens of npm's oidc-provider. */
class OpenIdProviderTest {
    @TempDir
    Path directory;

    @Test
    void anAccessTokenCountsOnlyForItsAudience() throws Exception {
        Path script = Programs.require("node", "install Node.js 26 or newer");
        Programs.npm(Path.of("src", "test", "npm"), directory, "package.json", "package-lock.json", "provider.mjs");
        Process provider = new ProcessBuilder(
                        script.toString(), directory.resolve("provider.mjs").toString())
                .redirectError(directory.resolve("provider.log").toFile())
                .start();
        try (BufferedReader output = provider.inputReader()) {
            String url = output.lines()
                    .filter(line -> line.startsWith("http"))
                    .findFirst()
                    .orElseThrow();
            Path issuers = Files.writeString(
                    directory.resolve("issuers.toml"), "[company]\nurl = '" + url + "'\naudience = 'quorate:alice'");
            try (InProcessCluster cluster = InProcessCluster.in(directory)
                    .validators("alice")
                    .production()
                    .setting("rpc-issuers-file", issuers.toString())
                    .start()) {
                String create = "token create shop --scope append:orders --issuer company --claim client_id=shop --rpc "
                        + cluster.node("alice").rpcUrl() + " --rpc-token-file " + cluster.tokenFile("alice");
                assertThat(CommandResult.of(create.split(" ")).status()).isZero();
                Rpc node = new Rpc(cluster.node("alice"));
                Map<String, String> entry = Map.of("log", "orders", "data", "first");

                assertThat(node.with(accessToken(url, "quorate:alice"))
                                .awaitResult("log.append", entry)
                                .path("log")
                                .asString())
                        .isEqualTo("alice/orders");
                assertThat(node.with(accessToken(url, "quorate:bob"))
                                .post(Rpc.body("log.append", entry))
                                .body())
                        .contains("aud lacks this node's audience");
            }
        } finally {
            provider.destroy();
        }
    }

    private static Optional<String> accessToken(String url, String audience) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/token"))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "grant_type=client_credentials&client_id=shop&client_secret=secret&resource=" + audience))
                .build();
        try (HttpClient client = Rpc.newHttpClient().build()) {
            String answer =
                    client.send(request, HttpResponse.BodyHandlers.ofString()).body();
            assertThat(answer).contains("access_token");
            return Rpc.JSON.readTree(answer).path("access_token").stringValueOpt();
        }
    }
}
