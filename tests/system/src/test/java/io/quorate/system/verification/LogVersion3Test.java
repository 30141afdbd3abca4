package io.quorate.system.verification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.apps.log.client.EntryHeader;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.cli.CommandResult;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.modules.log.LogCalls;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.protocol.types.Bytes;
import io.quorate.sdk.Appended;
import io.quorate.sdk.Event;
import io.quorate.sdk.Log;
import io.quorate.sdk.NamedProducer;
import io.quorate.sdk.ProvenEntry;
import io.quorate.sdk.Quorate;
import io.quorate.sdk.QuorateException;
import io.quorate.system.support.Rpc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Version 3 of the module log on real nodes, through the Java client and the commands. */
class LogVersion3Test {
    private static final String LOG = "alice/events";

    @TempDir
    private Path directory;

    @AutoClose
    private InProcessCluster cluster;

    private Quorate client(String member) {
        return Quorate.builder()
                .urls(cluster.node(member).rpcUrl())
                .genesis(cluster.genesis())
                .build();
    }

    private static Event event(int number) {
        return Event.of("event " + number).key("k" + number % 100).header("n", "" + number);
    }

    private static String succeed(String line) {
        CommandResult result = CommandResult.of(line.split(" "));
        assertThat(result.status()).as("%s: %s", line, result).isZero();
        return result.out();
    }

    @Test
    void aFreshBuiltInChainHasProducersThatResumeAndFence() throws Exception {
        cluster = InProcessCluster.in(directory).developmentChain("dev").start();
        try (Quorate byNode = client("alice");
                Quorate withKey = Quorate.builder()
                        .urls(cluster.node("alice").rpcUrl())
                        .developmentChain("dev")
                        .key(DevelopmentKeys.ALICE.operator().signer())
                        .build()) {
            NamedProducer old = byNode.log(LOG).producer("shop");
            old.append(10, event(1)).join();
            NamedProducer next = withKey.log(LOG).producer("shop");
            assertThat(next.lastSequence()).isEqualTo(10);

            assertThatThrownBy(old.append(11, event(2))::join).hasMessageContaining("another process");
            assertThatThrownBy(byNode::flush).isInstanceOf(QuorateException.class);
            assertThatIllegalArgumentException().isThrownBy(() -> next.append(10, event(2)));
            assertThat(next.append(12, event(2)).join().index()).isEqualTo(2);

            Appended unnamed = byNode.log(LOG).append(event(3)).join();
            for (Quorate again : List.of(byNode, withKey)) {
                assertThat(again.log(LOG).append(unnamed.id(), event(3)).join())
                        .isEqualTo(new Appended(3, unnamed.id(), Appended.Status.REPEATED));
            }
            assertThat(withKey.log(LOG).find("alice", unnamed.id())).contains(3L);
            assertThat(withKey.log(LOG).append(event(4)).join().index()).isEqualTo(4);

            NamedProducer replay = byNode.log(LOG).producer("shop");
            assertThat(replay.repeat(10, event(1)).join())
                    .isEqualTo(new Appended(1, "shop-10", Appended.Status.REPEATED));
            assertThatThrownBy(replay.repeat(12, event(9))::join).hasMessageContaining("other data");
            assertThatThrownBy(byNode.log(LOG).producer("shop").repeat(11, event(2))::join)
                    .hasMessageContaining("SEQUENCE_USED");
            NamedProducer last = byNode.log(LOG).producer("shop");
            assertThatIllegalArgumentException().isThrownBy(() -> last.repeat(13, event(5)));
            assertThat(last.append(13, event(5)).join().index()).isEqualTo(5);
        }
    }

    @Test
    void theCommandsTakeKeysAndHeadersAndExportAPart() throws Exception {
        cluster = InProcessCluster.in(directory).developmentChain("dev").start();
        String node = " --rpc " + cluster.node("alice").rpcUrl();
        Path lines = Files.writeString(directory.resolve("lines"), "a\nb\nc\n");
        succeed("log append " + LOG + " --lines --data-file " + lines + node);
        succeed("log append " + LOG + " d --entry-key k --header type=a=b" + node);
        succeed("log append " + LOG + " e" + node);

        assertThat(succeed("log read " + LOG + " --entry-key k --chain dev --json" + node))
                .hasLineCount(1)
                .contains("\"index\":4", "\"name\":\"type\",\"value\":\"a=b\"");
        String verify = "verify " + directory.resolve("part") + " --chain dev --log " + LOG;
        succeed("log export " + LOG + " --from 2 --to 4 --out " + directory.resolve("part") + node);
        assertThat(succeed(verify + " --from 2 --to 4")).contains("proven: entries 2 to 4", "a part");
        assertThat(CommandResult.of(verify.split(" ")).out()).contains("REFUSED");
    }

    @Test
    void entriesSurviveSnapshotsOfPeersAndOfFilesAndARestartOfTheChain() throws Exception {
        cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("alice")
                .fullNodes("dave", "eve")
                .setting("snapshot-interval", "5")
                .prepare();
        cluster.start("alice");
        try (Quorate quorate = client("alice")) {
            Log log = quorate.log(LOG);
            var _ = log.append("first", "trimmed");
            IntStream.rangeClosed(2, 3_000).forEach(number -> log.append(event(number)));
            quorate.flush();
        }
        succeed("log trim " + LOG + " --before 250 --rpc "
                + cluster.node("alice").rpcUrl());
        cluster.awaitBlocks(12);

        ClusterNode dave = cluster.start("dave", Map.of("sync", "snapshot"));
        assertHasTheEntries("dave");
        assertThat(dave.node().blocks().oldest().number()).isPositive();
        cluster.stop("dave");

        String chain = " --chain " + cluster.genesisFile();
        Path file = directory.resolve("snapshot");
        succeed("verify --base-path " + cluster.basePath("dave") + chain);
        succeed("snapshot export --base-path " + cluster.basePath("dave") + chain + " --out " + file);
        succeed("snapshot import --base-path " + cluster.basePath("eve") + chain + " --in " + file);
        cluster.start("eve");
        assertHasTheEntries("eve");
        assertThat(cluster.basePath("eve").resolve("format")).content().contains("format 5");
        cluster.close();

        String source = " --old-chain " + cluster.genesisFile() + " --in " + file;
        String restarted = " --chain " + directory.resolve("new.json") + " --base-path " + directory.resolve("new");
        succeed("restart plan" + source + " --keep alice --out " + directory.resolve("new.json"));
        succeed("restart apply" + source + restarted);
        succeed("verify" + restarted);
    }

    /** The node must also agree with the validator on a block that repeats the id of a deleted entry. */
    private void assertHasTheEntries(String member) throws InterruptedException {
        cluster.succeed(cluster.node("alice")
                .submit(LogCalls.append(LOG, Bytes.ofText("trimmed"), Optional.of("first"), Optional.empty())));
        cluster.awaitHeight(cluster.node("alice").head().height());
        try (Quorate quorate = client(member)) {
            List<ProvenEntry> selected = quorate.log(LOG).readByKey("k7", 1, 1_000);
            assertThat(selected)
                    .map(ProvenEntry::text)
                    .isEqualTo(IntStream.range(3, 30)
                            .mapToObj(hundred -> "event " + hundred + "07")
                            .toList());
            assertThat(selected.getFirst().headers()).containsExactly(EntryHeader.of("n", "307"));
            assertThat(quorate.log(LOG).follow().poll(Duration.ZERO)).hasSize(2_751);
        }
    }

    @Test
    void aClientGoesOnAcrossTheUpgradeAndTheOldReleaseIsLockedOutOnlyThen() throws Exception {
        cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("alice")
                .genesis(json ->
                        json.putArray("modules").addObject().put("name", "log").put("version", 2))
                .start();
        try (Quorate quorate = client("alice")) {
            Log log = quorate.log(LOG);
            Appended old = log.append("old").join();
            assertThatThrownBy(() -> log.producer("shop")).hasMessageContaining("log=3");
            assertThat(cluster.basePath("alice").resolve("format")).content().contains("format 4");

            Action.Builder upgrade = Action.newBuilder();
            upgrade.getScheduleUpgradeBuilder()
                    .setName("log-3")
                    .setProtocolVersion(1)
                    .addModulesBuilder()
                    .setName("log")
                    .setVersion(3);
            cluster.govern(upgrade.build());
            Rpc rpc = new Rpc(cluster.node("alice"));
            while (rpc.result("log.get", Map.of("log", LOG))
                            .get("moduleVersion")
                            .asInt()
                    < 3) {
                cluster.awaitBlocks(1);
            }

            assertThat(log.append(old.id(), "old").join().status()).isEqualTo(Appended.Status.REPEATED);
            assertThat(log.append(event(2)).join().index()).isEqualTo(2);
            assertThat(log.find("alice", old.id())).contains(1L);
        }
        Path file = directory.resolve("export");
        succeed("log export " + LOG + " --out " + file + " --rpc "
                + cluster.node("alice").rpcUrl());
        assertThat(succeed("verify " + file + " --chain " + cluster.genesisFile()))
                .contains("proven: entries 1 to 2");
        assertThat(cluster.basePath("alice").resolve("format")).content().contains("format 5");
    }
}
