package io.quorate.system.nightly.pages;

import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.system.support.BrowserScript;
import io.quorate.system.support.Misdeeds;
import io.quorate.system.support.Rpc;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard's page of evidence while its node prunes the block of a slashing (monitor.md, Dashboard). */
class PrunedEvidenceBrowserTest {
    private static final int KEPT = 1_000;

    @Test
    void theOpenPageStopsLinkingToABlockThatIsPruned(@TempDir Path scripts, @TempDir Path directory) throws Exception {
        BrowserScript.install(scripts);
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .absentValidator(TestMember.of("alice"), 1_000_000)
                .absentValidator(TestMember.of("bob"), 100)
                .prepare()) {
            ClusterNode alice = cluster.start("alice");
            cluster.awaitBlocks(1);
            cluster.succeed(alice.submit(new SubmitEvidence(new Misdeeds(cluster).twoProposals("bob"))));
            cluster.awaitBlocks(KEPT + 10);
            try (BrowserScript script = BrowserScript.start(scripts, "pruned-evidence.js", alice.rpcUrl() + "/")) {
                script.awaitRequest("prune");
                new Rpc(alice).result("node.prune", Map.of("keep", KEPT));
                script.done();
                script.awaitSuccess();
            }
        }
    }
}
