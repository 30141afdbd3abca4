package io.quorate.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.Expel;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.cli.CommandResult;
import io.quorate.network.LogCapture;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ArrayNode;

/** monitor.md, What runs out: on real nodes, from the first write to the refusal. */
@Tag("full")
class RunningOutTest {
    private static final String WRITE = "kv put junk " + "x".repeat(10_000);

    @TempDir
    Path directory;

    private static CommandResult run(String line, String nodes) {
        return CommandResult.of((line + " --rpc " + nodes).split(" ", -1));
    }

    private static String succeed(String line, String nodes) {
        CommandResult result = run(line, nodes);
        assertThat(result.status()).as(result.err()).isZero();
        return result.out();
    }

    private static void awaitLevel(InProcessCluster cluster, String resource, int level) throws InterruptedException {
        String series = "headroom_level{resource=\"" + resource + "\"} " + level + ".0";
        cluster.await(series, () -> cluster.node("acme").node().scrape().contains(series));
    }

    @Test
    void aBudgetIsAnnouncedBeforeItIsUsedUpAndReadsOutlastIt() throws Exception {
        try (LogCapture log = new LogCapture("quorate.node");
                InProcessCluster cluster = InProcessCluster.in(directory)
                        .validators("acme", "bank")
                        .genesis(genesis -> genesis.putObject("storageBudget")
                                .put("bytes", 100_000)
                                .put("period", "24h"))
                        .start()) {
            ClusterNode acme = cluster.node("acme");
            String own = acme.rpcUrl();
            String other = cluster.node("bank").rpcUrl();
            succeed("kv put release 7", own);
            assertThat(run("diagnose", own).out()).doesNotContain("budget");

            for (int i = 0; i < 2; i++) {
                succeed(WRITE, own);
            }
            awaitLevel(cluster, "storage_budget", 1);
            assertThat(run("diagnose", own).out())
                    .containsPattern("low +the storage budget of member acme has 5\\d,\\d+ of 100,000 bytes left")
                    .contains("storage-budget-period");
            assertThat(log.lines()).anyMatch(line -> line.contains("the storage budget of member acme has 5"));
            assertThat(run("diagnose", other).out()).doesNotContain("budget");

            CommandResult write;
            do {
                write = run(WRITE, own);
            } while (write.status() == 0);
            assertThat(write.err()).contains("BUDGET_EXHAUSTED");
            awaitLevel(cluster, "storage_budget", 2);
            assertThat(run("diagnose", own).out())
                    .containsPattern("exhausted +the storage budget of member acme has 0 ");
            assertThat(log.lines()).anyMatch(line -> line.contains("the storage budget of member acme has 0 "));
            cluster.assertSameChain();
            assertThat(run("diagnose", other).out()).contains("of a storage budget left: acme");

            String twice = own + "," + own.replace("127.0.0.1", "localhost");
            for (String read : List.of(
                    "kv get release",
                    "kv get acme/junk",
                    "member list",
                    "member show acme",
                    "proposal list",
                    "receipt --key release --out " + directory.resolve("receipt"))) {
                succeed(read, twice);
            }
            assertThat(run("kv get acme/junk --consistency linearizable", own).err())
                    .contains("BUDGET_EXHAUSTED");
        }
    }

    @Test
    void theLimitOfOpenProposalsIsAnnounced() throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).validators("acme", "bank").start()) {
            Action expel = Action.newBuilder()
                    .setExpel(Expel.newBuilder().setMember("bank"))
                    .build();
            for (int i = 0; i < 25; i++) {
                cluster.request(
                        "acme",
                        OwnerAction.newBuilder()
                                .setApprove(cluster.proposal(expel))
                                .build());
            }

            assertThat(run("diagnose", cluster.node("acme").rpcUrl()).out())
                    .containsPattern("low +the list of open proposals .* has 7 of 32 places left");
            assertThat(run("diagnose", cluster.node("bank").rpcUrl()).out()).doesNotContain("open proposals");
        }
    }

    @Test
    void aQuotaIsAnnouncedBeforeItRefusesAndEverythingHasAMetric() throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("acme")
                .genesis(genesis -> {
                    ArrayNode modules = genesis.putArray("modules");
                    modules.addObject()
                            .put("name", "kv")
                            .put("version", 1)
                            .putObject("settings")
                            .put("maxKeys", "5");
                })
                .start()) {
            ClusterNode acme = cluster.node("acme");
            for (int i = 0; i < 4; i++) {
                assertThat(run("diagnose", acme.rpcUrl()).out()).doesNotContain("quota");
                cluster.write("acme", "key" + i);
            }

            assertThat(run("diagnose", acme.rpcUrl()).out())
                    .containsPattern("low +the quota of member acme in the module kv has 1 of 5 keys left")
                    .contains("raise the limit with quorate proposal new");
            awaitLevel(cluster, "kv_keys", 1);
            assertThat(acme.node().scrape()).contains("headroom_ratio{resource=\"kv_keys\"} 0.2");
            for (String resource : List.of(
                    "kv_bytes",
                    "members",
                    "service_keys",
                    "instance_keys",
                    "added_keys",
                    "stored_instance_keys",
                    "tokens",
                    "token_lifetime")) {
                awaitLevel(cluster, resource, 0);
            }
            assertThat(acme.node().scrape()).contains("headroom_level{resource=\"disk\"}");
        }
    }
}
