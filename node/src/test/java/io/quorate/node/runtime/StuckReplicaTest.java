package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** node-limits.md, HTTP: no RPC call waits on the consensus thread, so a stuck or busy node always answers. */
class StuckReplicaTest {

    @TempDir
    Path directory;

    @Test
    void callsAreAnsweredWhileTheReplicasThreadIsStuck() throws Exception {

        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("alice")
                .start()) {
            ClusterNode server = cluster.node("alice");
            // The replica needs the lock of its inbox for each step.
            synchronized (server.node().parts.node.inbox) {
                cluster.await("the replica's thread is stuck", StuckReplicaTest::isReplicaBlocked);
                assertAnswered(server);
                assertThat(isReplicaBlocked()).as("the thread is still stuck").isTrue();
            }
        }
    }

    private static void assertAnswered(ClusterNode server) throws Exception {
        for (String method :
                List.of("chain.head", "consensus.state", "consensus.validators", "consensus.health", "net.peers")) {
            assertThat(call(server, method)).as(method).contains("\"result\"");
        }
    }

    private static boolean isReplicaBlocked() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals("replica") && thread.getState() == Thread.State.BLOCKED);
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
