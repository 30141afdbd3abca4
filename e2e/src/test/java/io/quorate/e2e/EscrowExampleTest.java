package io.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.node.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jar of examples/escrow on four validators, with the commands of docs/build/modules.md. */
class EscrowExampleTest {
    private static final Path JAR =
            Path.of("target/examples/escrow/target/escrow.jar").toAbsolutePath();

    @TempDir
    private Path directory;

    private final List<Member> members =
            Stream.of(DevelopmentKeys.values()).limit(4).map(Member::of).toList();
    private final Member alice = members.get(0);
    private final Member dave = members.get(3);
    private final Map<Member, NodeProcess> nodes = new LinkedHashMap<>();
    private Shell shell;

    @AfterEach
    void stop() {
        nodes.values().forEach(NodeProcess::close);
    }

    @Test
    void itSurvivesKillsPruningAndSnapshotSyncAndAFaultyModuleBesideIt() throws Exception {
        shell = Shell.in(directory);
        FaultyModule.writeJar(directory.resolve("faulty.jar"));
        run("quorate genesis new --development 4 --out genesis.json --module '" + JAR + "' --module faulty.jar"
                + " --module-settings 'escrow={\"balances\": {\"alice\": 100}}'");
        startAll();
        run(documented("quorate register"));

        faultsFailTheirTransactionsOnly();
        growBeyondTheRetainedBlocks();
        for (NodeProcess node : nodes.values()) {
            node.kill();
        }
        startAll();
        pruneAndRestoreDaveFromASnapshot();

        assertThat(run(documented("quorate vote"))).contains("\"status\":\"PAID\"", "{\"amount\":\"30\"}");
        assertThat(run(documented("quorate receipt")))
                .contains("proven: escrow/holds \"alice/order-1\" is {", "\"status\":\"PAID\"");
        theJavaClientVerifiesThePayoutAtTheRestoredNode();
        aNodeWithAnotherResultStopsAndIsNotSlashed();
    }

    private void faultsFailTheirTransactionsOnly() throws Exception {
        assertThat(failure("escrow", Map.of("settle", "no id"))).isEqualTo("MALFORMED_OPERATION");
        assertThat(failure("escrow", Map.of("settle", "alice/order-1"))).isEqualTo("UNDECIDED");
        assertThat(failure("faulty", "throw")).isEqualTo("MODULE_ERROR");
        assertThat(failure("faulty", "exhaust")).isEqualTo("WORK_LIMIT_EXCEEDED");
        await("the exception in the log", () -> log(alice).contains("IllegalStateException: a planted bug"));
    }

    private void growBeyondTheRetainedBlocks() throws Exception {
        long target = height(alice) + NodeConfig.Storage.MIN_KEPT + 50;
        for (int writes = 0; height(alice) < target; writes++) {
            assertThat(writes).as("writes").isLessThan(2 * NodeConfig.Storage.MIN_KEPT);
            alice.client().answer("kv.put", Map.of("key", "filler", "value", "x"));
        }
    }

    private void pruneAndRestoreDaveFromASnapshot() throws Exception {
        for (Member member : members) {
            assertThat(member.client()
                            .result("node.prune", Map.of("keep", NodeConfig.Storage.MIN_KEPT))
                            .path("removed")
                            .asInt())
                    .isPositive();
        }
        nodes.get(dave).kill();
        Files.move(directory.resolve("dave/db"), directory.resolve("lost-db"));
        start(dave, "--sync", "snapshot");
        awaitReady(dave);
        assertThat(dave.client()
                        .result("chain.head", Map.of())
                        .path("oldestHeight")
                        .asLong())
                .isGreaterThan(50);
    }

    private void theJavaClientVerifiesThePayoutAtTheRestoredNode() throws Exception {
        long paid = height(alice);
        await("the payout at dave", () -> height(dave) >= paid);
        assertThat(run("'" + ChildJava.PROGRAM + "' -cp '" + JAR + ":" + Shell.classPath() + "' example.escrow.Settle "
                        + dave.client().url() + " genesis.json alice/order-1"))
                .contains("proven: PAID");
    }

    private void aNodeWithAnotherResultStopsAndIsNotSlashed() throws Exception {
        alice.client()
                .answer(
                        "module.call",
                        Map.of(
                                "module",
                                "faulty",
                                "call",
                                Long.toString(nodes.get(dave).pid())));

        assertThat(nodes.get(dave).awaitEnd()).isOne();
        assertThat(log(dave)).contains("differs from the certified one", "a module is not deterministic");
        long stopped = height(alice);
        await("blocks without dave", () -> height(alice) >= stopped + 5);
        JsonNode evidence = alice.client().result("consensus.evidence", Map.of());
        assertThat(evidence.get("penaltyCount").asInt()).isZero();
        assertThat(evidence.get("pending")).isEmpty();
    }

    private void startAll() throws Exception {
        for (Member member : members) {
            start(member);
        }
        for (Member member : members) {
            awaitReady(member);
        }
    }

    private void start(Member member, String... more) throws IOException {
        List<String> words = new ArrayList<>(member.words(
                directory.resolve("genesis.json").toString(),
                directory.resolve(member.name()).toString()));
        String peers = members.stream()
                .filter(other -> !other.equals(member))
                .map(Member::address)
                .collect(Collectors.joining(","));
        words.addAll(List.of(
                "--module",
                JAR.toString(),
                "--module",
                directory.resolve("faulty.jar").toString()));
        words.addAll(List.of("--bootnodes", peers, "--prometheus-port", "0", "--snapshot-interval", "500"));
        words.addAll(List.of(more));
        nodes.put(member, NodeProcess.start(directory, member.name(), words));
    }

    private void awaitReady(Member member) throws InterruptedException {
        await(member.name() + " to be ready", () -> {
            try {
                return member.client().get("/ready").status() == 200;
            } catch (IOException e) {
                return false;
            }
        });
    }

    private void await(String what, Await.Condition condition) throws InterruptedException {
        Await.until(what, nodes::toString, condition);
    }

    private String failure(String module, Object call) throws IOException, InterruptedException {
        return alice.client()
                .answer("module.call", Map.of("module", module, "call", call))
                .at("/error/data/code")
                .asText();
    }

    private static long height(Member member) throws InterruptedException {
        return member.client().result("chain.head", Map.of()).path("height").asLong();
    }

    private String log(Member member) {
        return nodes.get(member).out() + nodes.get(member).err();
    }

    /** The tutorial's block with this command, sent to alice. */
    private String documented(String command) throws IOException {
        List<String> blocks = Document.of("build/modules.md").blocks("sh");
        assertThat(blocks).as("the blocks that this test runs").hasSize(3);
        return blocks.stream()
                .filter(each -> each.contains(command))
                .findFirst()
                .orElseThrow()
                .replace("net/genesis.json", "genesis.json")
                .replaceAll(
                        "quorate (?!verify)\\w+", "$0 --rpc " + alice.client().url());
    }

    private String run(String lines) throws IOException, InterruptedException {
        Programs.Ran ran = shell.run(lines);
        assertThat(ran.status()).as("%s%n%s", lines, ran).isZero();
        return ran.out();
    }
}
