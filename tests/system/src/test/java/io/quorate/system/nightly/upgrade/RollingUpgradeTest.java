package io.quorate.system.nightly.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.Await;
import io.quorate.system.harness.AnsweredWrites;
import io.quorate.system.harness.Manifest;
import io.quorate.system.harness.NodeChecks;
import io.quorate.system.harness.NodeHost;
import io.quorate.system.harness.NodePlan;
import io.quorate.system.harness.ReleaseProgram;
import io.quorate.system.harness.TestNetwork;
import io.quorate.system.harness.TestNode;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * compatibility.md, The upgrade test: follows upgrade.md from the previous release to this one. It uses both releases
 * only as an operator can, through their commands, RPC and metrics.
 */
class RollingUpgradeTest {
    private static final String CHAIN = " --chain net/genesis.json";
    private static final String PASSPHRASE = " --passphrase-file net/validator-1/passphrase";
    private static final String SIGNER = " --base-path signer" + CHAIN + PASSPHRASE;

    /** With this Delta, a leader on a busy machine still proposes in time. Each put makes a block, so they are few. */
    private static final String MANIFEST = """
            chain = { delta = "1s", epoch-duration = "10s", force = true }
            defaults = { release = "previous", settings = { snapshot-interval = 10 } }
            nodes = { validator-1 = {}, validator-2 = {}, validator-3 = {}, validator-4 = {} }
            loads.puts.pause-ms = 2000
            """;

    @TempDir
    Path directory;

    private final int fullNodePort = TestPorts.free();
    private final int signerPort = TestPorts.free();
    private final int signerMetricsPort = TestPorts.free();
    private ReleaseProgram previous;
    private ReleaseProgram current;

    @AutoClose
    private TestNetwork network;

    @AutoClose
    private AnsweredWrites writes;

    @AutoClose
    private NodeProcess signer;

    @Test
    void aNetworkOfThePreviousReleaseIsUpgradedWhileItTakesWritesAndANodeCanGoBack() throws Exception {
        network = new TestNetwork(Manifest.parse(MANIFEST), directory);
        previous = network.release("previous");
        current = network.release("current");
        assertThat(current.version()).isNotEqualTo(previous.version());
        startNetwork();
        moveFirstValidatorToSigner();
        writes.awaitThrough(network.validators());

        upgrade(validator(1));
        upgrade(validator(2));
        // A quorum is three, so each block now needs the votes of both releases.
        long epoch = epoch();
        awaitBlocksOfAllValidators();
        assertNothingIsRemoved(validator(4), validator(2));
        assertCommandsWork(current, validator(4));
        assertCommandsWork(previous, validator(2));
        assertFullNodeContinuesSnapshot("fetched", "snapshot");
        transferSnapshotFile(previous, validator(4), current, "imported");
        assertFullNodeContinuesSnapshot("imported", "blocks");
        validator(4).rpc().await("a new epoch", () -> epoch() > epoch);

        upgrade(validator(3));
        upgrade(validator(4));
        upgradeSigner();
        transferSnapshotFile(current, validator(2), previous, "imported-back");

        current.ask(validator(1), "token create shop --scope write:shop --prefix orders --out shop.token");
        append(shop(), "first");

        // A kill leaves changes after the last checkpoint, which the previous release must recover.
        network.checkRunning();
        validator(1).kill();
        restart(validator(1), previous);
        assertThat(append(shop(), "second").path("log").asString()).isEqualTo("validator-1/orders");
        current.ask(validator(1), "receipt --log validator-1/orders --from 1 --to 2 --out orders.receipt");
        assertThat(current.succeed("verify orders.receipt" + CHAIN)).containsSubsequence("first", "second");
        awaitBlocksOfAllValidators();
        validator(2).stop();
        assertThat(previous.succeed("verify --base-path net/validator-2/data" + CHAIN))
                .startsWith("valid: ");
        restart(validator(2), current);
        shareLogAndUpgradeAgain();

        writes.finish();
        network.checkRunning();
        writes.check(network.readers());
        network.stopAndCheck();
        assertThat(current.succeed("verify --base-path net/validator-2/data" + CHAIN))
                .startsWith("valid: ");
    }

    /** The first validator shares the log while it is still on the previous release, and is upgraded afterwards. */
    private void shareLogAndUpgradeAgain() throws Exception {
        previous.ask(validator(1), "log share orders --writers validator-2 --retention 1h");
        upgrade(validator(1));

        Rpc node = validator(2).rpc();
        Map<String, String> third = Map.of("log", "validator-1/orders", "data", "third", "id", "third");
        long shared = validator(1).height();
        node.await("the new terms", () -> validator(2).height() >= shared);
        assertThat(node.awaitResult("log.append", third).path("index").asInt()).isEqualTo(3);
        assertThat(append(shop(), "first").path("outcome").asString()).isEqualTo("repeated");
        current.ask(validator(2), "log export validator-1/orders --out orders.export");
        assertThat(current.succeed("verify orders.export" + CHAIN)).containsSubsequence("first", "second", "third");
    }

    /** Retries, because a call may time out while a leader is missing. */
    private static JsonNode append(Rpc node, String data) throws InterruptedException {
        return node.awaitResult("log.append", Map.of("log", "orders", "data", data, "id", data));
    }

    /** Calls the first validator with the token for writes. */
    private Rpc shop() throws IOException {
        return validator(1)
                .rpc()
                .with(Optional.of(
                        Files.readString(directory.resolve("shop.token")).strip()));
    }

    /** The first validator has a signer. Only the fourth accepts full nodes, so they get everything from it. */
    private void startNetwork() throws Exception {
        assertThat(file("net/genesis.json").path("development").asBoolean()).isFalse();
        String signerId = peerId(previous.succeed("signer new-key --key-name first" + SIGNER));
        String fullNodeId = peerId(previous.succeed("key generate --purpose node --base-path full-node" + PASSPHRASE));
        validator(1).set("signer", "/ip4/127.0.0.1/tcp/" + signerPort + "/p2p/" + signerId);
        validator(4).set("reserved-nodes", "/ip4/127.0.0.1/tcp/" + fullNodePort + "/p2p/" + fullNodeId);
        startSigner(previous);
        network.start();
        writes = new AnsweredWrites(network, (node, latency) -> {});
    }

    /** Afterwards the node cannot vote or propose without the signer. */
    private void moveFirstValidatorToSigner() throws Exception {
        JsonNode founder = file("net/genesis.json").requiredAt("/validators/0");
        String oldKey = founder.required("consensusKey").asString();
        previous.succeed("signer prove --key-name first --for rotation --out rotation.json --old-key " + oldKey
                + " --account " + founder.required("account").asString() + SIGNER);
        Rpc node = validator(1).rpc();
        assertThat(node.validators("publicKey")).contains(oldKey);
        signerHttp().await("the node's session", () -> signerMetrics().contains("signer_serving 1"));
        previous.ask(validator(1), "key rotate --proof rotation.json");
        node.await("the rotation", () -> !node.validators("publicKey").contains(oldKey));
    }

    private void startSigner(ReleaseProgram release) throws Exception {
        signer = release.start(
                "signer",
                "signer run --listen-addr 127.0.0.1 --port " + signerPort + " --prometheus-port " + signerMetricsPort
                        + " --node " + network.files().peerId("validator-1") + SIGNER);
        signerHttp().awaitStatus("/metrics", 200);
        // A signer does not report its version, but the name of its jar does.
        assertThat(Files.readString(Path.of("/proc/" + signer.pid() + "/cmdline")))
                .contains("-" + release.version().replaceFirst("\\+.*", ".jar"));
    }

    private void upgradeSigner() throws Exception {
        Set<String> metrics = OfferedNames.metrics(signerMetrics());
        signer.requestStop();
        signer.awaitEnd();
        startSigner(current);
        validator(1).awaitReady();
        assertThat(OfferedNames.metrics(signerMetrics())).containsAll(metrics);
    }

    private void upgrade(TestNode node) throws Exception {
        // The counters of faults end with the process.
        network.checkRunning();
        node.stop();
        restart(node, current);
    }

    /** While the node is down, a write needs the votes of all the others. The node must then fetch that block. */
    private void restart(TestNode stopped, ReleaseProgram release) throws Exception {
        writes.awaitThrough(
                network.validators().stream().filter(node -> node != stopped).toList());
        stopped.use(release);
        stopped.start();
        stopped.awaitReady();
        writes.awaitThrough(network.validators());
    }

    /** Waits until each validator has proposed a further block with transactions, and that block is final. */
    private void awaitBlocksOfAllValidators() throws Exception {
        TestNode node = validator(4);
        AtomicLong height = new AtomicLong(network.checkRunning());
        Set<Integer> proposers = new TreeSet<>();
        Await.until("blocks of all validators", () -> "proposers: " + proposers + "\n" + network.nodes(), () -> {
            if (height.get() < node.height()) {
                JsonNode block = node.read("chain.block", Map.of("height", height.incrementAndGet()));
                if (block.required("transactionCount").asInt() > 0) {
                    proposers.add(block.required("proposer").asInt());
                }
            }
            return proposers.size() == network.validators().size();
        });
    }

    private void assertNothingIsRemoved(TestNode older, TestNode newer) throws Exception {
        Set<String> methods = OfferedNames.rpc(older.rpc().result("rpc.discover", Map.of()));
        assertThat(methods).contains("kv.put parameter 1 value: string", "net.peers result.peers[].id: string");
        methods.removeAll(OfferedNames.rpc(newer.rpc().result("rpc.discover", Map.of())));
        assertThat(methods)
                .as("what was removed from RPC, but for a deprecated field that no node sent")
                .allMatch(name -> name.startsWith("system.instances result.instances[].vote"));

        assertThat(OfferedNames.settings(previous.succeed("--chain dev --print-config")))
                .contains("chain", "signer")
                .isSubsetOf(OfferedNames.settings(current.succeed("--chain dev --print-config")));

        // Some metrics appear only when a node has run for a while.
        Set<String> metrics = OfferedNames.metrics(older.metrics());
        assertThat(metrics).contains("finality_height", "network_peers{direction}");
        Await.until("the metrics of the previous release", () -> "removed: " + metrics, () -> {
            metrics.removeAll(OfferedNames.metrics(newer.metrics()));
            return metrics.isEmpty();
        });
    }

    /** Runs the commands of one release against a node of the other, and verifies the receipts that the node builds. */
    private void assertCommandsWork(ReleaseProgram client, TestNode server) throws Exception {
        assertThat(client.ask(server, "status")).contains("validator-3");
        JsonNode put = Rpc.JSON.readTree(client.ask(server, "kv put colour blue --json"));
        String transaction = put.required("txId").asString();
        assertThat(client.ask(server, "kv get colour")).contains("blue");
        assertThat(client.ask(server, "tx " + transaction)).contains("block " + put.required("height"));

        String value = server.name() + "-value.receipt";
        client.ask(server, "receipt --key " + server.name() + "/colour --out " + value);
        assertThat(client.succeed("verify " + value + CHAIN)).contains("colour", "blue");
        String executed = server.name() + "-transaction.receipt";
        client.ask(server, "receipt --tx " + transaction + " --out " + executed);
        assertThat(client.succeed("verify " + executed + CHAIN)).contains("was executed and succeeded");
        if (client.equals(previous)) {
            current.ask(server, "receipt --tx " + transaction + " --result-only --out " + executed);
            assertThat(previous.succeed("verify " + executed + CHAIN)).contains("was executed and succeeded");
        }
    }

    private void transferSnapshotFile(ReleaseProgram from, TestNode source, ReleaseProgram to, String name)
            throws Exception {
        String export = "snapshot export --base-path net/" + source.name() + "/data --out " + name + ".snapshot";
        Programs.Ran exported;
        int attempts = 0;
        // A snapshot cannot be exported if its block happens to have no certificate of its own.
        do {
            writes.awaitThrough(List.of(source));
            source.rpc().result("node.snapshot", Map.of());
            exported = from.run(export + CHAIN);
        } while (exported.status() != 0 && ++attempts < 5);
        assertThat(exported.status()).as(exported.toString()).isZero();
        to.succeed("snapshot import --base-path net/" + name + "/data --in " + name + ".snapshot" + CHAIN);
    }

    private void assertFullNodeContinuesSnapshot(String name, String sync) throws Exception {
        // The full nodes run one after the other, so they can share a key and a port.
        List<String> copy = List.of(
                "cp",
                "-aT",
                directory + "/full-node",
                network.files().basePath(name).toString());
        Files.createDirectories(network.files().basePath(name));
        assertThat(Programs.run(directory, "", copy).err()).isEmpty();
        Map<String, String> settings = Map.of(
                "port",
                Integer.toString(fullNodePort),
                "sync",
                sync,
                "reserved-only",
                "true",
                "reserved-nodes",
                validator(4).address());
        NodePlan plan =
                new NodePlan(name, NodePlan.Role.FULL, "validator-1", "current", false, Optional.empty(), settings);
        try (TestNode node = new TestNode(plan, NodeHost.LOOPBACK, network.files(), current)) {
            node.start();
            node.awaitReady();
            // A node that gets no snapshot falls back to executing all blocks.
            assertThat(node.oldestHeight()).as(node::toString).isGreaterThan(1);
            writes.check(List.of(node));
            NodeChecks.checkNobodyIsAccused(node);
        }
    }

    private TestNode validator(int number) {
        return network.validators().get(number - 1);
    }

    private long epoch() throws InterruptedException {
        return validator(4)
                .rpc()
                .result("chain.head", Map.of())
                .required("epoch")
                .asLong();
    }

    private Rpc signerHttp() {
        return new Rpc(signerMetricsPort, signer);
    }

    private String signerMetrics() throws InterruptedException {
        return signerHttp().scrape();
    }

    private static String peerId(String text) {
        return text.replaceFirst("(?s).*(12D3KooW\\w+).*", "$1");
    }

    private JsonNode file(String path) throws IOException {
        return Rpc.JSON.readTree(directory.resolve(path).toFile());
    }
}
