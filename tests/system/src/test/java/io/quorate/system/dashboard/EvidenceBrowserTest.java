package io.quorate.system.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.node.cluster.HostileReplica;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.system.support.BrowserScript;
import io.quorate.system.support.Misdeeds;
import io.quorate.system.support.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard's evidence in a real browser, with real signatures (monitor.md, Dashboard). */
class EvidenceBrowserTest {
    private final Map<String, String> ports = TestPorts.fixed();
    private final Instant begin = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    @TempDir
    Path directory;

    /** Blocks need both alice and bob. The others have no nodes, and only lend their keys. */
    private InProcessCluster prepare(String folder, String chain) throws IOException {
        InProcessCluster.Builder builder = InProcessCluster.in(directory.resolve(folder))
                .genesis(json ->
                        json.put("name", chain).put("time", begin.toString()).put("delta", "100ms"))
                .absentValidator(TestMember.of("alice"), 100_000)
                .absentValidator(TestMember.of("bob"), 100_000);
        for (String name : List.of("carol", "dave", "erin", "frank")) {
            builder.absentValidator(TestMember.of(name), 100);
        }
        return builder.prepare();
    }

    @Test
    void eachKindOfFaultIsExplainedAndNoneOutlivesItsChain() throws Exception {
        Path scripts = Files.createDirectory(directory.resolve("scripts"));
        BrowserScript.install(scripts);
        String url = "http://127.0.0.1:" + ports.get("rpc-port") + "/";
        try (InProcessCluster first = prepare("first", "faults");
                InProcessCluster again = prepare("again", "faults");
                InProcessCluster other = prepare("other", "other")) {
            assertThat(again.genesis().chain())
                    .isEqualTo(first.genesis().chain())
                    .isNotEqualTo(other.genesis().chain());
            first.start("alice", ports);
            first.start("bob");
            first.awaitBlocks(1);
            Misdeeds sign = new Misdeeds(first);
            first.stop("bob");
            gossip(first, sign.twoProposals("carol"));

            try (BrowserScript script = BrowserScript.start(scripts, "evidence.js", url)) {
                script.awaitRequest("let the chain go on");
                first.start("bob");
                script.done();

                script.awaitRequest("prove two other kinds of fault");
                submit(first, sign.finalizeAndNullify("dave"), sign.oversizedProposal("erin"));
                script.done();

                script.awaitRequest("prove four more faults");
                submit(first, sign.twoProposals("erin"), sign.twoProposals("frank"));
                submit(first, sign.oversizedProposal("carol"), sign.oversizedProposal("dave"));
                script.done();

                script.awaitRequest("prove a collusion");
                submit(first, sign.collusion("alice", "bob"));
                script.done();

                script.awaitRequest("stop the node");
                first.stop("bob");
                first.stop("alice");
                script.done();
                script.awaitRequest("start the node");
                first.start("alice", ports);
                script.done();

                script.awaitRequest("start the same genesis anew");
                first.stop("alice");
                again.start("alice", ports);
                script.done();

                script.awaitRequest("start another genesis");
                again.stop("alice");
                other.start("alice", ports);
                script.done();
                script.awaitSuccess();
            }
        }
    }

    private static void submit(InProcessCluster cluster, Evidence... all) throws InterruptedException {
        for (Evidence evidence : all) {
            cluster.succeed(cluster.node("alice").submit(new SubmitEvidence(evidence)));
        }
    }

    /** Only evidence that comes from a peer is pending. */
    private static void gossip(InProcessCluster cluster, Evidence evidence) throws Exception {
        TestMember keys = cluster.keys("frank");
        try (HostileReplica witness =
                new HostileReplica(cluster, "frank", keys.nodes().get(0), keys.consensus())) {
            witness.start(new Silent());
            cluster.await("alice holds the evidence", () -> {
                witness.network().broadcast(new Message.EvidenceMessage(evidence));
                return cluster.node("alice").node().consensus().evidence().contains(evidence);
            });
        }
    }

    private static final class Silent implements HostileReplica.Conduct {
        @Override
        public void send(List<PeerInfo> peers, Message message) {}

        @Override
        public boolean receive(PeerId peer, Message message) {
            return false;
        }
    }
}
