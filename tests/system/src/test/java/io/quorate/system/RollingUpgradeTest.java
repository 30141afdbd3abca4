package io.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * compatibility.md, The upgrade test: follows upgrade.md from the previous release to this one. It uses both releases
 * only as an operator can, through their commands, RPC and metrics.
 */
class RollingUpgradeTest {
    private static final String CHAIN = " --chain net/genesis.json";
    private static final String PASSPHRASE = " --passphrase-file net/validator-1/passphrase";
    private static final String SIGNER = " --base-path signer" + CHAIN + PASSPHRASE;

    @TempDir
    Path directory;

    private final List<ReleaseNode> validators = new ArrayList<>();
    private final AnsweredWrites writes = new AnsweredWrites();
    private final int fullNodePort = TestPorts.free();
    private final int signerPort = TestPorts.free();
    private final int signerMetricsPort = TestPorts.free();
    private ReleaseProgram previous;
    private ReleaseProgram current;
    private NodeProcess signer;

    @AfterEach
    void stop() {
        writes.close();
        validators.forEach(ReleaseNode::close);
        if (signer != null) {
            signer.close();
        }
    }

    @Test
    void aNetworkOfThePreviousReleaseIsUpgradedWhileItTakesWritesAndANodeCanGoBack() throws Exception {
        previous = ReleaseProgram.previous(directory);
        current = ReleaseProgram.current(directory);
        assertThat(current.version()).isNotEqualTo(previous.version());
        foundNetwork();
        moveFirstValidatorToSigner();
        writes.awaitThrough(validators);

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

        current.ask(validator(1).rpc(), "token create shop --scope write:shop --prefix orders --out shop.token");

        // A kill leaves changes after the last checkpoint, which the previous release must recover.
        validator(1).kill();
        restart(validator(1), previous);
        assertThat(shop().answer("kv.put", Map.of("key", "orders", "value", "v"))
                        .at("/error/message")
                        .asText())
                .as("the previous release knows the token, but does not let it write")
                .contains("which token \"shop\" lacks");
        awaitBlocksOfAllValidators();

        writes.finish();
        Rpc.assertSameChain(validators.stream().map(ReleaseNode::rpc).toList());
        for (ReleaseNode node : validators) {
            writes.assertStoredBy(node);
            node.assertAccusesNobody();
        }
        validator(2).stop();
        assertThat(previous.succeed("verify --base-path net/validator-2/data" + CHAIN))
                .startsWith("valid: ");
        validator(2).start(current);

        addLogWithoutFirstValidator();
        upgradeFirstValidatorTooLate();
    }

    private void addLogWithoutFirstValidator() throws Exception {
        Rpc node = validator(3).rpc();
        JsonNode refusal = node.answer("log.append", order("early")).required("error");
        assertThat(refusal.at("/data/code").asText()).isEqualTo("NO_LOG_MODULE");
        assertThat(refusal.path("message").asText()).contains("--built-in log=1");

        current.ask(node, "proposal new --upgrade add-log --built-in log=1" + owner(2));
        String id = node.result("proposal.list", Map.of())
                .requiredAt("/proposals/0/id")
                .asText();
        current.ask(node, "proposal approve " + id + owner(3));
        previous.ask(node, "proposal approve " + id + owner(1));
        node.await("the upgrade", () -> node.answer("log.list", Map.of()).has("result"));

        assertThat(append(node, "first").path("index").asLong()).isEqualTo(1);
    }

    private void upgradeFirstValidatorTooLate() throws Exception {
        ReleaseNode late = validator(1);
        late.rpc()
                .await(
                        "the stop",
                        () -> late.rpc()
                                .result("consensus.health", Map.of())
                                .path("progress")
                                .asText()
                                .equals("UPGRADE_REQUIRED"));
        assertThat(late.rpc().result("consensus.health", Map.of()).toString())
                .contains(
                        "stopped at height " + late.rpc().height(), "needs version 1 of module log: install a release");

        late.stop();
        late.start(current);
        late.awaitReady();

        // Each block now needs the vote of the late validator.
        validator(4).stop();
        assertThat(append(shop(), "own").path("log").asText()).isEqualTo("validator-1/orders");
        JsonNode second = append(validator(3).rpc(), "second");
        late.rpc().awaitHeight(second.required("height").asLong());
        current.ask(late.rpc(), "receipt --log validator-3/orders --from 1 --to 2 --out orders.receipt");
        assertThat(current.succeed("verify orders.receipt" + CHAIN)).containsSubsequence("first", "second");
        late.assertAccusesNobody();
    }

    /** Retries, because a call may time out while a leader is missing. */
    private static JsonNode append(Rpc node, String data) throws InterruptedException {
        AtomicReference<JsonNode> answer = new AtomicReference<>();
        node.await("the entry " + data, () -> {
            answer.set(node.answer("log.append", order(data)));
            return answer.get().has("result");
        });
        return answer.get().required("result");
    }

    private static Map<String, String> order(String data) {
        return Map.of("log", "orders", "data", data, "id", data);
    }

    private static String owner(int validator) {
        String files = "net/owners/validator-" + validator;
        return " --yes --owner-key " + files + "/owner.json --passphrase-file " + files + "/passphrase";
    }

    /** Calls the first validator with the token for writes. */
    private Rpc shop() throws IOException {
        return validator(1)
                .rpc()
                .with(Optional.of(
                        Files.readString(directory.resolve("shop.token")).strip()));
    }

    /** The first validator has a signer. Only the fourth accepts full nodes, so they get everything from it. */
    private void foundNetwork() throws Exception {
        List<String> ports =
                Stream.generate(TestPorts::free).limit(4).map(String::valueOf).toList();
        // With this delta, a leader on a busy machine still proposes in time.
        previous.succeed("testnet --validators 4 --hosts 127.0.0.1 --out net --delta 1s --epoch-duration 10s --ports "
                + String.join(",", ports));
        assertThat(file("net/genesis.json").path("development").asBoolean()).isFalse();
        String signerId = peerId(previous.succeed("signer new-key --key-name first" + SIGNER));
        String fullNodeId = peerId(previous.succeed("key generate --purpose node --base-path full-node" + PASSPHRASE));
        List<String> options = List.of(
                " --signer /ip4/127.0.0.1/tcp/" + signerPort + "/p2p/" + signerId,
                "",
                "",
                " --reserved-nodes /ip4/127.0.0.1/tcp/" + fullNodePort + "/p2p/" + fullNodeId);
        startSigner(previous);
        for (String own : options) {
            String name = "validator-" + (validators.size() + 1);
            validators.add(new ReleaseNode(
                    previous, name, "--config net/" + name + "/node.toml --snapshot-interval 10" + own));
        }
        for (ReleaseNode node : validators) {
            node.awaitReady();
            writes.startThrough(node);
        }
    }

    /** Afterwards the node cannot vote or propose without the signer. */
    private void moveFirstValidatorToSigner() throws Exception {
        JsonNode founder = file("net/genesis.json").requiredAt("/validators/0");
        String oldKey = founder.required("consensusKey").asText();
        previous.succeed("signer prove --key-name first --for rotation --out rotation.json --old-key " + oldKey
                + " --account " + founder.required("account").asText() + SIGNER);
        Rpc node = validator(1).rpc();
        assertThat(node.validators("publicKey")).contains(oldKey);
        signerHttp().await("the node's session", () -> signerMetrics().contains("signer_serving 1"));
        previous.ask(node, "key rotate --proof rotation.json");
        node.await("the rotation", () -> !node.validators("publicKey").contains(oldKey));
    }

    private void startSigner(ReleaseProgram release) throws Exception {
        signer = release.start(
                "signer",
                "signer run --listen-addr 127.0.0.1 --port " + signerPort + " --prometheus-port " + signerMetricsPort
                        + " --node " + peerId(address(1)) + SIGNER);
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

    private void upgrade(ReleaseNode node) throws Exception {
        node.stop();
        restart(node, current);
    }

    /** While the node is down, a write needs the votes of all the others. The node must then fetch that block. */
    private void restart(ReleaseNode stopped, ReleaseProgram release) throws Exception {
        writes.awaitThrough(validators.stream().filter(node -> node != stopped).toList());
        stopped.start(release);
        stopped.awaitReady();
        writes.awaitThrough(validators);
    }

    /** Waits until each validator has proposed a further block with transactions, and that block is final. */
    private void awaitBlocksOfAllValidators() throws Exception {
        Rpc node = validator(4).rpc();
        AtomicLong height = new AtomicLong(
                Rpc.assertSameChain(validators.stream().map(ReleaseNode::rpc).toList()));
        Set<Integer> proposers = new TreeSet<>();
        Await.until("blocks of all validators", () -> "proposers: " + proposers + "\n" + validators, () -> {
            if (height.get() < node.height()) {
                JsonNode block = node.result("chain.block", Map.of("height", height.incrementAndGet()));
                if (block.required("transactionCount").asInt() > 0) {
                    proposers.add(block.required("proposer").asInt());
                }
            }
            return proposers.size() == validators.size();
        });
    }

    private void assertNothingIsRemoved(ReleaseNode older, ReleaseNode newer) throws Exception {
        Set<String> methods = OfferedNames.rpc(older.rpc().result("rpc.discover", Map.of()));
        assertThat(methods).contains("kv.put parameter 1 value: string", "net.peers result.peers[].id: string");
        methods.removeAll(OfferedNames.rpc(newer.rpc().result("rpc.discover", Map.of())));
        assertThat(methods).as("what was removed from RPC").isEmpty();

        assertThat(OfferedNames.settings(previous.succeed("--print-config")))
                .contains("chain", "signer")
                .isSubsetOf(OfferedNames.settings(current.succeed("--print-config")));

        // Some metrics appear only when a node has run for a while.
        Set<String> metrics = OfferedNames.metrics(older.metrics());
        assertThat(metrics).contains("finality_height", "network_peers{direction}");
        Await.until("the metrics of the previous release", () -> "removed: " + metrics, () -> {
            metrics.removeAll(OfferedNames.metrics(newer.metrics()));
            return metrics.isEmpty();
        });
    }

    /** Runs the commands of one release against a node of the other, and verifies the receipts that the node builds. */
    private void assertCommandsWork(ReleaseProgram client, ReleaseNode server) throws Exception {
        Rpc node = server.rpc();
        assertThat(client.ask(node, "status")).contains("validator-3");
        JsonNode put = Rpc.JSON.readTree(client.ask(node, "kv put colour blue --json"));
        String transaction = put.required("txId").asText();
        assertThat(client.ask(node, "kv get colour")).contains("blue");
        assertThat(client.ask(node, "tx " + transaction)).contains("block " + put.required("height"));

        String value = server.name() + "-value.receipt";
        client.ask(node, "receipt --key " + server.name() + "/colour --out " + value);
        assertThat(client.succeed("verify " + value + CHAIN)).contains("colour", "blue");
        String executed = server.name() + "-transaction.receipt";
        client.ask(node, "receipt --tx " + transaction + " --out " + executed);
        assertThat(client.succeed("verify " + executed + CHAIN)).contains("was executed and succeeded");
        if (client.equals(previous)) {
            current.ask(node, "receipt --tx " + transaction + " --result-only --out " + executed);
            assertThat(previous.succeed("verify " + executed + CHAIN)).contains("was executed and succeeded");
        }
    }

    private void transferSnapshotFile(ReleaseProgram from, ReleaseNode source, ReleaseProgram to, String name)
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
        to.succeed("snapshot import --base-path " + name + " --in " + name + ".snapshot" + CHAIN);
    }

    private void assertFullNodeContinuesSnapshot(String name, String sync) throws Exception {
        // The full nodes run one after the other, so they can share a key and a port.
        List<String> copy = List.of("cp", "-aT", directory + "/full-node", directory + "/" + name);
        assertThat(Programs.run(directory, "", copy).err()).isEmpty();
        String options = "--base-path " + name + " --port " + fullNodePort + " --sync " + sync
                + " --reserved-only --reserved-nodes " + address(4) + PASSPHRASE + CHAIN;
        try (ReleaseNode node = new ReleaseNode(current, name, options)) {
            node.awaitReady();
            // A node that gets no snapshot falls back to executing all blocks.
            assertThat(node.rpc()
                            .result("chain.head", Map.of())
                            .required("oldestHeight")
                            .asLong())
                    .as(node::toString)
                    .isGreaterThan(1);
            writes.assertStoredBy(node);
            node.assertAccusesNobody();
        }
    }

    private ReleaseNode validator(int number) {
        return validators.get(number - 1);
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
        return ReleaseNode.scrape(signerHttp());
    }

    private String address(int validator) throws IOException {
        return file("net/members/validator-" + validator + ".json")
                .requiredAt("/addresses/0")
                .asText();
    }

    private static String peerId(String text) {
        return text.replaceFirst("(?s).*(12D3KooW\\w+).*", "$1");
    }

    private JsonNode file(String path) throws IOException {
        return Rpc.JSON.readTree(directory.resolve(path).toFile());
    }
}
