package io.quorate.node.rpc;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.DAVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.transport.Clocks;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.health.DiskHealth;
import io.quorate.node.rpc.builtin.InstanceKeys;
import io.quorate.node.rpc.server.RpcServer;
import io.quorate.node.runtime.LocalNodes;
import io.quorate.node.runtime.Node;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.types.Transaction;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.SstFileReader;

/** storage.md, A damaged database. Alice has a flipped bit in an old block, and no block becomes final without her. */
class DamagedHistoryTest {
    @TempDir
    Path directory;

    private int values;

    @Test
    void aFlippedBitFailsOnlyTheRequestsForItsBlockUntilTheDatabaseIsReplaced() throws Exception {
        LocalNodes nodes = new LocalNodes(directory);
        Path database = directory.resolve("alice/db");
        try (Node bob = LocalNodes.start(nodes.config(BOB, Map.of()))) {
            NodeConfig config = nodes.config(ALICE, LocalNodes.bootnodes(bob));
            FinalTransaction old;
            try (Node alice = LocalNodes.start(config)) {
                old = write(alice);
            }
            // This start moves the blocks so far from the log into a table.
            try (Node alice = LocalNodes.start(config)) {
                write(alice);
            }
            String table = flipBitsInBlocks(database);

            try (Node alice = LocalNodes.start(config)) {
                write(alice);
                String address = LocalNodes.bootnodes(alice).get("bootnodes");
                try (Node follower = LocalNodes.start(nodes.config(
                        DAVE, Map.of("validator", "false", "reserved-nodes", address, "reserved-only", "true")))) {
                    await(() -> !alice.health().disk().damage().isEmpty());
                    write(alice);
                    follower.reserve(List.of(address, LocalNodes.bootnodes(bob).get("bootnodes")));
                    await(() -> follower.durable().isAfter(old.height()));
                }
                assertClientsAreTold(alice, old, table);
                write(alice);
            }

            Files.move(database, directory.resolve("db.damaged"));
            try (Node alice = LocalNodes.start(config)) {
                write(alice);
                assertThat(alice.blocks().block(old.height())).contains(old.block());
                assertThat(alice.health().disk()).extracting(DiskHealth::damage).isEqualTo(List.of());
                await(() -> alice.health().unhealthy().isEmpty());
            }
        }
    }

    private void assertClientsAreTold(Node node, FinalTransaction old, String table) throws Exception {
        InstanceKeys keys = new InstanceKeys(
                Keystore.open(directory.resolve("instances")),
                Optional.empty(),
                ALICE.operator().signer(),
                SignatureSchemes.ed25519(),
                10);
        RpcConfig config = RpcConfig.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        try (RpcServer server = RpcServer.start(config, node, keys, Clocks.system());
                TestSocket socket = new TestSocket(server.address())) {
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
            assertThat(health.at("/disk/0/problem").asText()).contains("damaged", table);
            assertThat(health.at("/disk/0/remedy").asText()).contains("move that directory away and start again");
            assertThat(health.toString()).doesNotContain(directory.toString());
            assertThat(status(server, "/health")).isEqualTo(503);
            assertThat(status(server, "/ready")).isEqualTo(200);
            assertThat(node.scrape()).contains("storage_damaged_files 1.0");

            socket.call("subscribe", "{\"topic\":\"blocks\",\"fromHeight\":1}");
            assertThat(socket.awaitClose()).isEqualTo(1011);
            assertThat(socket.closeReason()).contains("disk", "another node");
        }
    }

    private static int status(RpcServer server, String path) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + server.address().getPort() + path);
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private FinalTransaction write(Node node) throws Exception {
        await(() -> node.failure().isDone() || node.health().notReady().isEmpty());
        assertThat(node.failure()).isNotDone();
        Transaction transaction = LocalNodes.value(node, values++);
        assertThat(node.submit(transaction).get(1, TimeUnit.MINUTES)).isEmpty();
        return node.whenFinal(transaction.id()).get(1, TimeUnit.MINUTES);
    }

    /** Flips a bit in each 256 bytes of the blocks' data, so that no block escapes however many there are. Returns the table's name. */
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

    private static void await(BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - start).as("time waited").isLessThan(TimeUnit.MINUTES.toNanos(1));
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }
}
