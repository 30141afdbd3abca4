package io.quorate.system.remedies;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.Await;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.health.FindingCode;
import io.quorate.node.health.NodeSigning;
import io.quorate.protocol.types.Height;
import io.quorate.system.support.Advice;
import io.quorate.system.support.AlertingPrometheus;
import io.quorate.system.support.ByzantineNode;
import io.quorate.system.support.Cli;
import io.quorate.system.support.Rpc;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** findings.md on real nodes, and the alerts of a slashed validator in a real Prometheus. */
class NodeFindingsTest {
    /** The short epochs of these tests are too short for a fourth validator of a production chain. */
    private static final String FORCE = " --force";

    @TempDir
    Path directory;

    private static List<String> codes(ClusterNode node) throws InterruptedException {
        return new Rpc(node)
                .result("consensus.health", Map.of())
                .required("findings")
                .findValuesAsString("code");
    }

    /** Waits for a finding, and returns what {@code quorate status} then prints. */
    private static String awaitFinding(ClusterNode node, String code) throws InterruptedException {
        Supplier<String> status = () -> Cli.run("status --rpc " + node.rpcUrl()).out();
        Await.until("the finding " + code, status, () -> codes(node).contains(code));
        return status.get();
    }

    @Test
    void aSlashedValidatorRaisesAlertsAlsoAfterARestartUntilItIsReplaced() throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("alice", "bob", "charlie", "dave")
                .absent("dave")
                .production()
                .genesis(json -> json.put("delta", "250ms"))
                .start()) {
            ClusterNode alice = cluster.node("alice");
            jailAndUnjail(cluster);
            Advice tombstoned = misbehave(cluster, "equivocate", "tombstoned");
            assertThat(forensics(cluster, tombstoned)).contains("dave");
            tombstoned.says("restart this node without --validator");
            cluster.assertSameChain();
            ClusterNode dave = cluster.restart("dave");

            assertPrometheusBlamesOnlyDave(alice, dave);
            Rpc own = new Rpc(dave);
            own.awaitStatus("/ready", 200);
            assertThat(own.get("/live").status()).isEqualTo(200);
            assertThat(own.get("/health").status()).isEqualTo(503);
            assertThat(own.get("/health").json().path("code").asString()).isEqualTo("tombstoned");
            CommandResult diagnosis = Cli.run("diagnose --rpc " + dave.rpcUrl());
            assertThat(diagnosis.status()).isOne();
            assertThat(diagnosis.out()).startsWith("This validator is jailed permanently.");

            cluster.stop("dave");
            new Rpc(cluster.start("dave", Map.of("validator", "false"))).awaitStatus("/health", 200);

            Cli.succeed("kv put still here --rpc " + cluster.node("dave").rpcUrl());
            assertThat(awaitFinding(alice, "tolerance")).contains("dave was slashed and jailed permanently");
            admitReplacement(cluster);
            Await.until(
                    "the end of the finding",
                    alice.node()::scrape,
                    () -> !codes(alice).contains("tolerance"));
            assertThat(new Rpc(alice).validators("name")).containsExactlyInAnyOrder("alice", "bob", "charlie", "dave2");
        }
    }

    /** Lets dave misbehave until he has left the set, then starts his honest node, and returns what that advises. */
    private static Advice misbehave(InProcessCluster cluster, String behaviour, String code) throws Exception {
        Rpc alice = new Rpc(cluster.node("alice"));
        ByzantineNode offender = ByzantineNode.start(cluster, "dave", behaviour);
        try (offender) {
            alice.await("an epoch without dave", () -> !alice.validators("name").contains("dave"));
        }
        return Advice.await(new Rpc(cluster.start("dave")), code, "");
    }

    private static String forensics(InProcessCluster cluster, Advice advice) {
        return Cli.run(advice.command(
                        "forensics --chain CHAIN --rpc URL",
                        "CHAIN",
                        cluster.genesisFile().toString(),
                        "URL",
                        cluster.node("dave").rpcUrl()))
                .out();
    }

    private void jailAndUnjail(InProcessCluster cluster) throws Exception {
        Advice jailed = misbehave(cluster, "bad-transaction", "jailed");
        // Evidence of a further fault may become final after dave has left the set, and jails him for that epoch too.
        for (ClusterNode node : cluster.nodes()) {
            Rpc rpc = new Rpc(node);
            rpc.await(
                    "all evidence is final",
                    () -> rpc.result("consensus.evidence", Map.of())
                            .required("pending")
                            .isEmpty());
        }
        jailed.says("from epoch");
        cluster.awaitNextEpoch();
        assertThat(forensics(cluster, jailed)).contains("dave");

        Cli.succeed(jailed.command(
                        "validator unjail --base-path DIR",
                        "DIR",
                        cluster.basePath("dave").toString()) + passphrase(cluster) + FORCE + " --rpc "
                + cluster.node("dave").rpcUrl());

        cluster.await(
                "dave signs again", () -> cluster.node("dave").node().health().signing() == NodeSigning.SIGNING);
        cluster.stop("dave");
    }

    private static String passphrase(InProcessCluster cluster) {
        return " --passphrase-file " + cluster.settings("alice").get("passphrase-file");
    }

    /** membership.md, Replace a tombstoned validator. */
    private void admitReplacement(InProcessCluster cluster) throws Exception {
        String rpc = " --rpc " + cluster.node("alice").rpcUrl() + FORCE;
        String basePath = passphrase(cluster) + " --base-path " + directory.resolve("nodes/dave2");
        Cli.succeed("member new --name dave2 --dir " + directory + " --owner-key " + cluster.ownerKeyFile("dave2")
                + basePath + passphrase(cluster).replace("--pass", "--owner-pass"));
        String proposed = Cli.succeed("proposal new --json --yes --stake 100 --admit " + directory.resolve("dave2.json")
                + " --owner-key " + cluster.ownerKeyFile("alice") + rpc);
        Cli.succeed("proposal approve --yes "
                + Rpc.JSON.readTree(proposed).path("id").asString() + " --owner-key " + cluster.ownerKeyFile("bob")
                + rpc);
        cluster.start("dave2");
        Cli.succeed("validator join" + basePath + rpc);
    }

    @Test
    void aForgottenOptionAndADepartureAreFoundButAMembersFullNodeIsInOrder() throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("alice", "bob", "charlie")
                .absent("charlie")
                .fullNodes("sentry")
                .start()) {
            ClusterNode sentry = cluster.start("sentry");
            assertThat(awaitFinding(cluster.start("charlie", Map.of("validator", "false")), "voting_off"))
                    .doesNotContain("start charlie");
            cluster.await(
                    "the metric",
                    () -> cluster.node("charlie")
                            .node()
                            .scrape()
                            .contains("consensus_signing{reason=\"voting_off\"} 0.0"));
            new Rpc(sentry).awaitStatus("/health", 200);
            assertThat(sentry.node().health().disagreement()).isEmpty();
            assertThat(sentry.metric("consensus_signing")).isEmpty();

            ClusterNode charlie = cluster.node("charlie");
            cluster.await(
                    "charlie is not ready for this reason",
                    () -> charlie.node()
                            .health()
                            .notReady()
                            .filter(found -> found.code() == FindingCode.VOTING_OFF)
                            .isPresent());
            new Rpc(charlie).awaitStatus("/ready", 503);
            Cli.succeed("validator leave --yes --owner-key " + cluster.ownerKeyFile("charlie") + " --rpc "
                    + charlie.rpcUrl());
            new Rpc(charlie).awaitStatus("/health", 200);
            new Rpc(charlie).awaitStatus("/ready", 200);
            cluster.stop("charlie");
            awaitFinding(cluster.start("charlie"), "left");
        }
    }

    @Test
    void aRefusedNodeSaysWhyWithoutAnAddressAndTheOtherSideFindsNothing() throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory.resolve("one"))
                        .shortIntervals()
                        .validators("alice")
                        .setting("peers", "members")
                        .start();
                InProcessCluster other = InProcessCluster.in(directory.resolve("other"))
                        .shortIntervals()
                        .validators("acme", "bank")
                        .prepare()) {
            ClusterNode alice = cluster.node("alice");
            ClusterNode stranger = cluster.start("stranger", Map.of("validator", "false"));
            ClusterNode foreign =
                    other.start("acme", Map.of("reserved-nodes", alice.address().toString()));

            assertThat(awaitFinding(stranger, "refused"))
                    .contains("Peers refuse this node", "refused by alice: its node key belongs to no member");
            assertThat(awaitFinding(foreign, "refused")).contains("different chains");
            assertThat(new Rpc(foreign).result("consensus.health", Map.of()).toString())
                    .doesNotContain("127.0.0.1");
            assertThat(codes(alice)).doesNotContain("refused", "declined");
        }
    }

    @Test
    void anArchiveNodeWhosePeerHasPrunedSaysWhichBlockItLacksAndWhomItHasAsked() throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("alice")
                .fullNodes("archive")
                .start()) {
            ClusterNode archive = cluster.start("archive", Map.of("pruning", "archive"));
            cluster.awaitBlocks(1);
            cluster.stop("archive");
            Height next = archive.head().height().next();
            for (int i = 0; i < 20; i++) {
                cluster.write("alice", "key" + i);
            }
            assertThat(cluster.node("alice")
                            .node()
                            .removeOld(1)
                            .get(1, TimeUnit.MINUTES)
                            .oldest())
                    .isGreaterThan(next);

            assertThat(awaitFinding(cluster.start("archive", Map.of("pruning", "archive")), "lacks_block"))
                    .containsPattern("this node lacks block \\d+, and has asked alice");
        }
    }

    private void assertPrometheusBlamesOnlyDave(ClusterNode alice, ClusterNode dave) throws Exception {
        try (AlertingPrometheus prometheus = new AlertingPrometheus(
                directory, List.of(alice, dave), alerts -> alerts.replaceAll("for: \\w+", "for: 0s"))) {
            for (String query : List.of(
                    "ALERTS{alertstate='firing',instance='dave',alertname='ValidatorRemoved',code='tombstoned'}",
                    "ALERTS{alertstate='firing',instance='dave',alertname='ValidatorDoesNotSign'}",
                    "consensus_signing{instance='dave',reason='tombstoned'}",
                    "ALERTS{alertstate='firing',instance='alice',alertname='FaultToleranceLost'}",
                    "validator_status{instance='alice',validator='dave',status='tombstoned'}",
                    "validator_stake{instance='alice',validator='dave'} < 100",
                    "validator_stake{instance='alice',validator='bob'} == 100",
                    "absent(ALERTS{instance='alice',alertname=~'Validator.*'})")) {
                Await.until(
                        query,
                        dave.node()::scrape,
                        () -> !prometheus.query(query).isEmpty());
            }
        }
    }
}
