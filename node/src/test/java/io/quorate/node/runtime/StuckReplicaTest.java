package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.limits.ResourceScope;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.runtime.core.Inbox;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.types.PeerId;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** limits.md, HTTP: no RPC call waits on the consensus thread, so a stuck or busy node always answers. */
class StuckReplicaTest {
    private static final PeerId NOBODY = new PeerId("nobody");

    @TempDir
    Path directory;

    @Test
    void callsAreAnsweredWhileTheReplicasThreadIsStuck() throws Exception {
        CountDownLatch stuck = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).validators("alice").start()) {
            ClusterNode server = cluster.node("alice");
            Node node = server.node();
            node.parts.node.inbox.offer(
                    ResourceScope.validatorOf("nobody").connection(""),
                    Inbox.Lane.CONSENSUS,
                    new Input.Disconnected(NOBODY),
                    true,
                    () -> {
                        stuck.countDown();
                        awaitQuietly(release);
                    });
            assertThat(stuck.await(1, TimeUnit.MINUTES)).isTrue();
            assertAnswered(server);
            assertThat(release.getCount()).as("the thread is still stuck").isEqualTo(1);
            release.countDown();
        } finally {
            release.countDown();
        }
    }

    private static void assertAnswered(ClusterNode server) throws Exception {
        for (String method :
                List.of("chain.head", "consensus.state", "consensus.validators", "consensus.health", "net.peers")) {
            assertThat(call(server, method)).as(method).contains("\"result\"");
        }
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String call(ClusterNode server, String method) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server.rpcUrl()))
                .timeout(Duration.ofSeconds(30))
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + method + "\"}"))
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
