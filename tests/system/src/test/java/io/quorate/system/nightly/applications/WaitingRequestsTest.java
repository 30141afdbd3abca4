package io.quorate.system.nightly.applications;

import static io.quorate.modules.proto.ApprovalsProto.Choice.APPROVE;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.quorate.apps.approvals.node.TestPolicy;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.network.LogCapture;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.Rpc;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a node tells its operator of the requests that wait for its member (approvers.md, Requests that wait). */
class WaitingRequestsTest {
    private static final String WAITING = "approval_requests_waiting";
    private static final String LONGEST_WAIT = "approval_longest_wait_seconds";

    @Test
    void onlyTheMemberThatIsAskedLogsAndCountsARequestAlsoAfterARestartOrATheft(@TempDir Path directory)
            throws Exception {
        try (LogCapture log = new LogCapture("quorate.requests", Level.INFO);
                InProcessCluster cluster = InProcessCluster.in(directory)
                        .validators("acme", "bank")
                        .setting("policies", "bank/releases")
                        .start()) {
            Rpc bank = new Rpc(cluster.node("bank"));
            TestPolicy pinned = publish(cluster, "bank/releases");
            TestPolicy bait = publish(cluster, "bank/bait");
            Opening request = pinned.request("v2");
            bank.result("approvals.relay", bait.open(bait.request("bait")));
            assertThat(metric(cluster, WAITING)).isZero();

            bank.result("approvals.relay", pinned.open(request));

            cluster.await("the request is logged", () -> !requests(log).isEmpty());
            assertThat(metric(cluster, WAITING)).isEqualTo(1);
            cluster.await("the request ages", () -> metric(cluster, LONGEST_WAIT) > 1);
            assertThat(cluster.node("bank").metric(WAITING)).hasValue(0);
            assertThat(requests(log))
                    .singleElement()
                    .asString()
                    .startsWith(
                            "request \"v2\" (attempt 1) of policy bank/releases waits for a vote of \"ann\", \"ben\", \"cat\"");

            cluster.restart("acme");
            cluster.await("the request is logged again", () -> requests(log).size() == 2);

            // The people of acme vote through the node of bank.
            bank.result("approvals.relay", pinned.vote("ann", APPROVE, request, 1));
            bank.result("approvals.relay", pinned.vote("ben", APPROVE, request, 1));
            cluster.await("nothing waits", () -> metric(cluster, WAITING) == 0 && metric(cluster, LONGEST_WAIT) == 0);

            new Rpc(cluster.node("acme")).result("approvals.send", pinned.revoke("ann", true));
            cluster.await("the request waits again", () -> requests(log).size() == 3);
            assertThat(requests(log).get(2)).contains("waits for a vote of \"cat\", until");
            assertThat(metric(cluster, WAITING)).isEqualTo(1);
        }
    }

    private static TestPolicy publish(InProcessCluster cluster, String name) throws InterruptedException {
        TestPolicy policy =
                new TestPolicy(cluster.genesis().chain(), name, List.of("acme", "acme", "acme"), Instant.now());
        new Rpc(cluster.node("bank")).result("approvals.send", policy.publish());
        return policy;
    }

    /** The nodes also warn of the pinned policy until it is published. */
    private static List<String> requests(LogCapture log) {
        return log.lines().stream().filter(line -> line.startsWith("request ")).toList();
    }

    private static double metric(InProcessCluster cluster, String name) {
        return cluster.node("acme").metric(name).orElseThrow();
    }
}
