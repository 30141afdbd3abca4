package io.quorate.node.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Authorities;
import io.quorate.network.http.TestAuthority;
import io.quorate.network.http.TlsPaths;
import io.quorate.network.p2p.TestPeer;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.NodeConfig;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** monitor.md, Health checks: a supervisor can tell a node that fetches a snapshot from one that hangs. */
@Tag("full")
class LongStartTest {
    private final int port = TestPeer.freePort();
    private final int metricsPort = TestPeer.freePort();
    private HttpClient http;

    @Test
    void aNodeThatWaitsForASnapshotIsLiveButNotReadyAndThenServesOnTheSamePort(@TempDir Path directory)
            throws Exception {
        TestAuthority authority = new TestAuthority(directory, "authority");
        TlsPaths tls = authority.issue("EC");
        http = HttpClient.newBuilder()
                .sslContext(Authorities.read(authority.file()).context())
                .build();
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("alice")
                .fullNodes("dave")
                .prepare()) {
            Map<String, String> alice = Map.of("port", String.valueOf(TestPeer.freePort()), "snapshot-interval", "1");
            cluster.start("alice", alice);
            cluster.write("alice", "key");
            NodeConfig dave = cluster.config(
                    "dave",
                    Map.of(
                            "sync",
                            "snapshot",
                            "rpc-port",
                            String.valueOf(port),
                            "prometheus-port",
                            String.valueOf(metricsPort),
                            "rpc-tls-cert",
                            tls.certificate().toString(),
                            "rpc-tls-key",
                            tls.key().toString()));
            cluster.stop("alice");

            FutureTask<ClusterNode> start = new FutureTask<>(() -> new ClusterNode(dave));
            new Thread(start, "start").start();
            try {
                cluster.await("dave answers", this::isLive);
                assertThat(send(request("/health")).statusCode()).isEqualTo(503);
                assertThat(send(request("/ready")).statusCode()).isEqualTo(503);
                assertThat(call()).contains("-32005", "the node is fetching a snapshot");
                cluster.await("dave serves metrics", () -> metrics().contains("snapshot_sync_progress_ratio 0.0"));

                cluster.start("alice", alice);
                try (ClusterNode started = start.get(2, TimeUnit.MINUTES)) {
                    assertThat(started.rpcPort()).isEqualTo(port);
                    assertThat(isLive()).isTrue();
                    assertThat(call()).contains("\"result\"");
                    assertThat(metrics()).contains("snapshot_sync_progress_ratio 0.0", "finality_height");
                }
            } finally {
                start.cancel(true);
            }
        }
    }

    private boolean isLive() {
        try {
            return send(request("/live")).statusCode() == 200;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private String metrics() {
        try {
            return send(HttpRequest.newBuilder(URI.create("http://localhost:" + metricsPort + "/metrics")))
                    .body();
        } catch (IOException e) {
            return "";
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private String call() throws IOException, InterruptedException {
        String call = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"chain.head\"}";
        return send(request("/")
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(call)))
                .body();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("https://localhost:" + port + path));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
