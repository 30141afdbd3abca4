package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.health.DiskHealth;
import io.quorate.node.runtime.Node;
import io.quorate.node.runtime.clients.FinalTransaction;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.SstFileReader;
import tools.jackson.databind.JsonNode;

/** storage.md, A damaged database. Alice has a flipped bit in an old block, and no block becomes final without her. */
class DamagedHistoryTest {
    @TempDir
    Path directory;

    private int values;

    @Test
    void aFlippedBitFailsOnlyTheRequestsForItsBlockUntilTheDatabaseIsReplaced() throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("alice", "bob")
                .fullNodes("dave")
                .start()) {
            Path database = cluster.basePath("alice").resolve("db");
            FinalTransaction old = write(cluster);
            // This start moves the blocks so far from the log into a table.
            cluster.restart("alice");
            write(cluster);
            cluster.stop("alice");
            String table = flipBitsInBlocks(database);

            ClusterNode alice = cluster.start("alice");
            write(cluster);
            String address = alice.address().toString();
            Node dave = cluster.start(
                            "dave", Map.of("bootnodes", "", "reserved-nodes", address, "reserved-only", "true"))
                    .node();
            cluster.await(
                    "alice has found the damage",
                    () -> !alice.node().health().disk().damage().isEmpty());
            write(cluster);
            dave.reserve(List.of(address, cluster.node("bob").address().toString()));
            cluster.await(
                    "dave has the old block from bob", () -> dave.durable().isAfter(old.height()));
            cluster.stop("dave");
            assertClientsAreTold(alice, old, table);
            write(cluster);

            cluster.stop("alice");
            Files.move(database, directory.resolve("db.damaged"));
            Node repaired = cluster.start("alice").node();
            write(cluster);
            assertThat(repaired.blocks().block(old.height())).contains(old.block());
            assertThat(repaired.health().disk()).extracting(DiskHealth::damage).isEqualTo(List.of());
            cluster.await(
                    "alice is healthy", () -> repaired.health().unhealthy().isEmpty());
        }
    }

    private void assertClientsAreTold(ClusterNode node, FinalTransaction old, String table) throws Exception {
        try (TestSocket socket = new TestSocket(node.rpcAddress())) {
            String id = old.block().transactions().get(old.index()).id().hash().toHex();
            for (JsonNode answer : List.of(
                    socket.call("chain.block", "{\"height\":" + old.height() + "}"),
                    socket.call("chain.receipt", "{\"tx\":\"" + id + "\"}"),
                    socket.call("tx.wait", "[\"" + id + "\"]"))) {
                assertThat(answer.at("/error/code").asInt())
                        .as("%s", answer)
                        .isEqualTo(ErrorCode.STORAGE_FAILED.number());
            }
            assertThat(socket.call("kv.get", "{\"key\":\"key0\"}").has("result"))
                    .isTrue();

            JsonNode health = socket.call("consensus.health", "{}").path("result");
            assertThat(health.at("/disk/0/problem").asString()).contains("damaged", table);
            assertThat(health.at("/disk/0/remedy").asString()).contains("move that directory away and start again");
            assertThat(health.toString()).doesNotContain(directory.toString());
            assertThat(status(node, "/health")).isEqualTo(503);
            assertThat(status(node, "/ready")).isEqualTo(200);
            assertThat(node.node().scrape()).contains("storage_damaged_files 1.0");

            socket.call("subscribe", "{\"topic\":\"blocks\",\"fromHeight\":1}");
            assertThat(socket.awaitClose()).isEqualTo(1011);
            assertThat(socket.closeReason()).contains("disk", "another node");
        }
    }

    private static int status(ClusterNode node, String path) throws Exception {
        URI uri = URI.create(node.rpcUrl() + path);
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private FinalTransaction write(InProcessCluster cluster) throws InterruptedException {
        ClusterNode alice = cluster.node("alice");
        cluster.await("alice is ready", () -> alice.node().health().notReady().isEmpty());
        return cluster.succeed(alice.write("key" + values++, "value"));
    }

    /**
     * Flips a bit in each 256 bytes of the blocks' data, so that no block escapes however many there are. Returns the
     * table's name.
     */
    private static String flipBitsInBlocks(Path database) throws Exception {
        try (Stream<Path> files = Files.list(database);
                Options options = new Options()) {
            for (Path table : files.filter(file -> file.toString().endsWith(".sst"))
                    .sorted()
                    .toList()) {
                try (SstFileReader reader = new SstFileReader(options)) {
                    reader.open(table.toString());
                    if (new String(reader.getTableProperties().getColumnFamilyName(), StandardCharsets.US_ASCII)
                            .equals("blocks")) {
                        byte[] bytes = Files.readAllBytes(table);
                        for (int at = 0; at < reader.getTableProperties().getDataSize(); at += 256) {
                            bytes[at] ^= 1;
                        }
                        Files.write(table, bytes);
                        return table.getFileName().toString();
                    }
                }
            }
        }
        throw new AssertionError("no table of blocks");
    }
}
