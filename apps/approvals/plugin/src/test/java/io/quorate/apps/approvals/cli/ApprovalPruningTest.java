package io.quorate.apps.approvals.cli;

import static io.quorate.apps.approvals.cli.Organisations.FILE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.chain.module.Encoding;
import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.receipt.TrustedBlock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands on a chain whose nodes prune blocks, and whose attempts can be pruned at their deadlines. */
@Tag("full")
class ApprovalPruningTest {
    private static InProcessCluster cluster;
    private Organisations all;

    @BeforeAll
    static void start(@TempDir Path base) throws Exception {
        cluster = InProcessCluster.in(base)
                .shortIntervals()
                .validators("alice", "bob", "charlie")
                .genesis(json -> {
                    json.putArray("modules")
                            .addObject()
                            .put("name", "approvals")
                            .put("version", 1)
                            .putObject("settings")
                            .put("retentionSeconds", 0);
                    json.withArray("modules").addObject().put("name", "kv").put("version", 1);
                })
                .start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void publish(@TempDir Path directory) throws IOException {
        all = new Organisations(cluster, directory, "");
    }

    @Test
    void theTrustedBlockThatStatusPrintsOutlastsPruningAndAnotherEndsTheGateAtOnce() throws Exception {
        all.request("v1", all.ann, all.ben);
        cluster.awaitNextEpoch();
        cluster.awaitBlocks(2);
        String recommended = Json.read(Encoding.utf8(all.ci.output("status --json")))
                .path("trustedBlock")
                .asString();
        NodeService node = cluster.node("alice").node();
        TrustedBlock arbitrary = TrustedBlock.of(node.blocks()
                .header(TrustedBlock.parse(recommended).height().next())
                .orElseThrow());
        cluster.awaitNextEpoch();
        cluster.await("the block is pruned", () -> {
            node.removeOld(1).join();
            return node.blocks().oldest().isAfter(arbitrary.height());
        });

        assertThat(all.ci.output("gate v1 --trusted " + recommended + FILE)).contains("proven from the trusted block");

        CommandResult removed = all.ci.run("gate v1 --trusted " + arbitrary + FILE, "");
        assertThat(removed.status()).isEqualTo(4);
        assertThat(removed.err()).contains("was removed from this node", "quorate status");
        String failover = " --rpc " + cluster.node("alice").rpcUrl() + ","
                + cluster.node("bob").rpcUrl();
        assertThat(all.ci.output("gate v1 --trusted " + arbitrary + FILE + failover))
                .startsWith("APPROVED");
    }

    @Test
    void onlyAttemptsThatWereNeverApprovedArePrunedAndTheirNumbersStayUsed() throws Exception {
        all.request("kept", all.ann, all.ben);
        all.request("waiting");
        all.ci.output("request late --until 3s" + FILE);
        all.ci.output("request missed --until 3s" + FILE);
        assertThat(all.ci.run("gate missed" + FILE, "").out()).contains("LAPSED: its deadline passed");
        cluster.awaitBlocks(2);

        try (UnreliableProxy proxy = new UnreliableProxy(cluster.node("alice").rpcUrl())) {
            AtomicInteger sent = new AtomicInteger();
            proxy.loseCalls(call -> call.contains("approvals.send") && sent.incrementAndGet() > 1);

            CommandResult part = all.ci.run("approval prune --json --rpc " + proxy.url(), "");

            assertThat(part.status()).isOne();
            assertThat(part.err()).contains("has pruned 1 attempt so far");
            assertThat(part.out()).containsIgnoringWhitespaces("\"pruned\":1", "\"more\":true");
        }
        assertThat(all.ci.output("approval prune")).isEqualTo("pruned 1 attempt\n");

        assertThat(all.ci.output("approval list").lines())
                .map(line -> line.split("\"")[1])
                .containsExactly("kept", "waiting");
        assertThat(all.ci.output("request missed" + FILE)).startsWith("requested \"missed\" (attempt 2)");
    }
}
