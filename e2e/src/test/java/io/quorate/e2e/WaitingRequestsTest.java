package io.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.quorate.network.LogCapture;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.health.WaitingRequests;
import io.quorate.node.rpc.builtin.WaitingRequestReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a node tells its operator of the requests that wait for its member (monitor.md, Requests that wait). */
class WaitingRequestsTest {
    private static final String WAITING = "approval_requests_waiting";
    private static final String LONGEST_WAIT = "approval_longest_wait_seconds";

    @TempDir
    Path directory;

    @Test
    void onlyTheMemberThatIsAskedLogsAndCountsARequestAlsoAfterARestart() throws Exception {
        try (LogCapture log = new LogCapture("quorate.requests", Level.INFO);
                InProcessCluster cluster = InProcessCluster.in(directory)
                        .validators("acme", "bank")
                        .start()) {
            assertThat(cluster.node("acme").metric(WAITING)).hasValue(0);
            register(cluster.node("acme"), "ann", "art");
            cluster.awaitBlocks(1);
            Rpc bank = new Rpc(cluster.node("bank"));

            bank.result("system.quorum.open", opening("bank/v2", "acme/ann", "acme/art"));

            cluster.await("the request is logged", () -> !log.lines().isEmpty());
            assertThat(cluster.node("acme").metric(WAITING)).hasValue(1);
            cluster.await("the request ages", () -> metric(cluster, LONGEST_WAIT) > 1);
            assertThat(cluster.node("bank").metric(WAITING)).hasValue(0);
            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .startsWith("request \"bank/v2\" of member bank waits for a vote of acme/ann, acme/art, without");

            cluster.restart("acme");
            cluster.await("the request is logged again", () -> log.lines().size() == 2);

            bank.result("system.quorum.cancel", Map.of("decision", "bank/v2"));
            cluster.await("nothing waits", () -> metric(cluster, WAITING) == 0 && metric(cluster, LONGEST_WAIT) == 0);
        }
    }

    @Test
    void aMemberThatOpensTooManyRequestsDoesNotHideThoseOfOthers() throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).validators("acme", "bank").start()) {
            ClusterNode acme = cluster.node("acme");
            register(acme, "ann", "art", "ava");
            new Rpc(acme)
                    .results(
                            "system.quorum.open",
                            IntStream.range(0, 40)
                                    .mapToObj(number -> opening("acme/" + number, "ann", "art", "ava"))
                                    .toList());

            cluster.assertSameChain();
            new Rpc(cluster.node("bank"))
                    .result("system.quorum.open", opening("bank/v2", "acme/ann", "acme/art", "acme/ava"));
            cluster.assertSameChain();
            WaitingRequests all = read(acme, 120);
            WaitingRequests some = read(acme, 30);

            assertThat(all.complete()).isTrue();
            assertThat(all.requests())
                    .hasSize(41)
                    .allMatch(request -> request.instances().equals(List.of("acme/ann", "acme/art", "acme/ava")));
            assertThat(some.complete()).isFalse();
            assertThat(some.requests())
                    .hasSize(11)
                    .last()
                    .extracting(WaitingRequests.Request::topic)
                    .isEqualTo("bank/v2");
        }
    }

    private static WaitingRequests read(ClusterNode node, int maxVotes) {
        return new WaitingRequestReader(
                        node.node(), node.node().keys().operator().publicKey(), maxVotes)
                .read();
    }

    private static double metric(InProcessCluster cluster, String name) {
        return cluster.node("acme").metric(name).orElseThrow();
    }

    private static void register(ClusterNode node, String... instances) throws InterruptedException {
        for (String instance : instances) {
            new Rpc(node).result("system.register", Map.of("instanceId", instance));
        }
    }

    private static Map<String, Object> opening(String topic, String... electors) {
        return Map.of("decision", topic, "instances", List.of(electors), "request", Map.of("description", "Ship it?"));
    }
}
