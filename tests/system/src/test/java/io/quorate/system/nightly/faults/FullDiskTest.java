package io.quorate.system.nightly.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.Await;
import io.quorate.storage.snapshot.Snapshots;
import io.quorate.system.harness.AnsweredWrites;
import io.quorate.system.harness.LoopDisks;
import io.quorate.system.harness.Manifest;
import io.quorate.system.harness.TestNetwork;
import io.quorate.system.harness.TestNode;
import io.quorate.system.support.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** storage.md, A nearly full disk. One validator of four has an ext4 file system of 2 GiB, which another file fills. */
@EnabledOnOs(OS.LINUX)
class FullDiskTest {
    private static final Manifest MANIFEST = Manifest.parse("""
            [nodes]
            validator-1 = {}
            validator-2 = {}
            validator-3 = {}
            validator-4 = {}

            [loads]
            puts = { pause-ms = 100, bytes = 32768 }
            """);

    @TempDir
    Path directory;

    @Test
    void snapshotsGiveWayBeforeWritesAndAFullDiskLosesNothing() throws Exception {
        Optional<String> obstacle = LoopDisks.obstacle(directory);
        Assumptions.assumeTrue(obstacle.isEmpty(), () -> obstacle.orElseThrow());
        try (LoopDisks disks = LoopDisks.create(directory);
                TestNetwork network = new TestNetwork(MANIFEST, Files.createDirectory(directory.resolve("network")))) {
            TestNode node = network.nodes().get(0);
            disks.moveToNewDisk(node.basePath());
            network.start();
            try (AnsweredWrites writes = new AnsweredWrites(network, (through, nanos) -> {})) {
                writes.awaitThrough(network.nodes());
                TestNetwork.command(TestNetwork.with(List.of("snapshot", "create"), node.rpcOptions()));
                assertThat(Snapshots.in(node.basePath())).hasSize(1);
                long reserve = node.read("consensus.health", Map.of())
                        .requiredAt("/diskSpace/reserveBytes")
                        .asLong();

                leaveFree(node, reserve + reserve / 5);
                Await.until(
                        "the snapshot's deletion",
                        node::toString,
                        () -> Snapshots.list(node.basePath()).isEmpty());
                writes.awaitThrough(List.of(node));

                leaveFree(node, reserve / 2);
                Await.until("DISK_FULL", node::toString, () -> isRefused(node));

                fill(node);
                assertThat(node.awaitFailure())
                        .containsIgnoringCase("no space left")
                        .contains("restart the node");
                node.excuseOutput();
                network.checkJournal(node);
                writes.awaitThrough(network.nodes().subList(1, 4));

                Files.delete(ballast(node));
                node.start();
                node.awaitReady();
                writes.awaitThrough(network.nodes());
                writes.finish();
                network.checkRunning();
                writes.check(network.readers());
            }
            network.stopAndCheck();
        }
    }

    private static boolean isRefused(TestNode node) throws InterruptedException {
        try {
            JsonNode answer = node.rpc().answer("kv.put", Map.of("key", "probe", "value", "x"));
            return answer.at("/error/data/code").asString().equals("DISK_FULL");
        } catch (IOException e) {
            throw new AssertionError(node.toString(), e);
        }
    }

    private static Path ballast(TestNode node) {
        return node.basePath().resolve("../ballast");
    }

    private void leaveFree(TestNode node, long bytes) throws IOException, InterruptedException {
        long length = ballast(node).toFile().length() + node.basePath().toFile().getUsableSpace() - bytes;
        assertThat(allocate(node, length).status()).isZero();
    }

    /** A request that is too large takes all that is left, including the blocks that are reserved for root. */
    private void fill(TestNode node) throws IOException, InterruptedException {
        assertThat(allocate(node, 4L << 30).err()).contains("No space left");
    }

    private Programs.Ran allocate(TestNode node, long length) throws IOException, InterruptedException {
        return Programs.run(
                directory,
                "",
                List.of("fallocate", "-l", Long.toString(length), ballast(node).toString()));
    }
}
