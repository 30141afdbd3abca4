package io.quorate.system.nightly.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.check.KeyValueHistory.Expected;
import io.quorate.simulator.check.KeyValueHistory.Request;
import io.quorate.storage.BasePath;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.journal.JournalLimits;
import io.quorate.system.harness.AnsweredWrites;
import io.quorate.system.harness.AppendLoad;
import io.quorate.system.harness.BurstLoad;
import io.quorate.system.harness.CommandLoad;
import io.quorate.system.harness.ConcurrentClients;
import io.quorate.system.harness.LinkAttack;
import io.quorate.system.harness.LogFollower;
import io.quorate.system.harness.Manifest;
import io.quorate.system.harness.NetworkFaults;
import io.quorate.system.harness.NodeChecks;
import io.quorate.system.harness.NodeReader;
import io.quorate.system.harness.ReleaseProgram;
import io.quorate.system.harness.SessionLoad;
import io.quorate.system.harness.SharedWriteLoad;
import io.quorate.system.harness.TestNetwork;
import io.quorate.system.harness.TestNode;
import io.quorate.system.harness.VoteLoad;
import io.quorate.system.support.Rpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Each check of the test network passes on a real node after one burst of each load, and fails once a fault is planted in that
 * node's answers or files.
 */
@EnabledOnOs(OS.LINUX)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PlantedFaultsTest {
    private static final String MANIFEST = """
            nodes.validator-1.settings.doppelganger-check = false
            [loads]
            puts.pause-ms = 100
            appends = { batches = 2, batch-size = 5 }
            votes.clients = 3
            sessions = {}
            shared-writes = { keys = 1, calls = 3 }
            """;

    @TempDir
    private static Path directory = Path.of("");

    private static TestNetwork network;
    private static TestNode node;
    private static AnsweredWrites puts;
    private static List<BurstLoad> loads;
    private static long height;

    @BeforeAll
    static void runLoads() throws Exception {
        network = new TestNetwork(Manifest.parse(MANIFEST), directory);
        network.start();
        node = network.nodes().get(0);
        puts = new AnsweredWrites(network, (through, latency) -> {});
        loads = network.manifest().loads().stream()
                .map(load -> load.apply(network))
                .toList();
        try (ConcurrentClients burst = new ConcurrentClients()) {
            for (BurstLoad load : loads) {
                load.prepare();
                load.burst(0, burst);
            }
            burst.awaitAll();
        }
        puts.awaitThrough(network.validators());
        puts.finish();

        height = network.checkRunning();
        puts.check(network.readers());
        for (BurstLoad load : loads) {
            load.check(network.readers(), height);
        }
    }

    @AfterAll
    static void stop() {
        puts.close();
        network.close();
    }

    /** The node, with a change to its results of one method, and one to its metrics. */
    private record FalsifiedNode(String method, Consumer<ObjectNode> fault, UnaryOperator<String> metricsFault)
            implements NodeReader {
        @Override
        public String name() {
            return "the falsified node";
        }

        @Override
        public JsonNode read(String called, Map<String, ?> parameters) throws InterruptedException {
            return falsified(called, node.read(called, parameters));
        }

        @Override
        public List<JsonNode> readAll(String called, List<? extends Map<String, ?>> parameters)
                throws InterruptedException {
            return node.readAll(called, parameters).stream()
                    .map(result -> falsified(called, result))
                    .toList();
        }

        private JsonNode falsified(String called, JsonNode result) {
            if (called.equals(method)) {
                fault.accept((ObjectNode) result);
            }
            return result;
        }

        @Override
        public String metrics() throws InterruptedException {
            return metricsFault.apply(node.metrics());
        }
    }

    private static List<NodeReader> falsify(String method, Consumer<ObjectNode> fault) {
        return List.of(new FalsifiedNode(method, fault, metrics -> metrics));
    }

    /** Changes a list in the results of a method, unless that list is empty. */
    private static List<NodeReader> falsifyList(String method, String pointer, Consumer<ArrayNode> fault) {
        return falsify(method, result -> {
            if (!result.at(pointer).isEmpty()) {
                fault.accept((ArrayNode) result.at(pointer));
            }
        });
    }

    private static ObjectNode first(ArrayNode list) {
        return (ObjectNode) list.get(0);
    }

    private static <T extends BurstLoad> T load(Class<T> kind) {
        return loads.stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .findFirst()
                .orElseThrow();
    }

    private static void assertFinds(String message, ThrowingCallable check) {
        assertThatThrownBy(check).hasMessageContaining(message);
    }

    private static void assertFinds(String message, Class<? extends BurstLoad> kind, List<NodeReader> nodes) {
        assertFinds(message, () -> load(kind).check(nodes, height));
    }

    @Test
    void aLostMovedOrAlteredValueIsFound() {
        String lost = "the height of the answered write";
        assertFinds(lost, () -> puts.check(falsifyList("kv.list", "/entries", ArrayNode::removeAll)));
        assertFinds(
                lost,
                () -> puts.check(falsify(
                        "kv.list",
                        page -> page.withArray("entries").forEach(entry -> ((ObjectNode) entry).put("height", 0)))));
        assertFinds(
                "the value of",
                () -> puts.check(
                        falsifyList("kv.list", "/entries", list -> first(list).put("value", "other"))));
    }

    @Test
    void aLostRepeatedReorderedOrAlteredEntryIsFound() {
        String misplaced = "the stored and the answered index";
        assertFinds(
                "the entries at",
                AppendLoad.class,
                falsifyList("log.read", "/entries", list -> list.remove(list.size() - 1)));
        assertFinds(
                misplaced,
                AppendLoad.class,
                falsifyList(
                        "log.read",
                        "/entries",
                        list -> list.add(first(list).deepCopy().put("index", list.size() + 1))));
        assertFinds(
                misplaced,
                AppendLoad.class,
                falsifyList(
                        "log.read",
                        "/entries",
                        list -> first(list).set("id", list.get(1).get("id"))));
        assertFinds(
                "the data of",
                AppendLoad.class,
                falsifyList("log.read", "/entries", list -> first(list).put("data", "other")));
        assertFinds("the repeated append", () -> load(AppendLoad.class).record("validator-1-0-0-0", 11));
    }

    @Test
    void aFollowerThatPrintsOtherEntriesIsFound() throws InterruptedException {
        List<String> entries = new ArrayList<>(
                node.read("log.read", Map.of("log", TestNetwork.LOG)).findValuesAsString("data"));
        try (LogFollower follower = LogFollower.start(network, network.validators())) {
            follower.check(entries);

            assertFinds("the lines of a follower", () -> follower.check(entries.subList(0, 9)));
            Collections.swap(entries, 3, 4);
            assertFinds("line 4 of a follower", () -> follower.check(entries));
        }
    }

    @Test
    void aLostRepeatedOrMiscountedVoteIsFound() {
        assertFinds(
                "the outcomes that were reported",
                VoteLoad.class,
                falsify("chain.block", block -> block.put("transactionCount", 0).putArray("transactions")));
        assertFinds(
                "is in the chain only once",
                VoteLoad.class,
                falsifyList("chain.block", "/transactions", list -> list.add(first(list))));
        assertFinds(
                "the votes of",
                VoteLoad.class,
                falsifyList("system.get_state", "/decision/votes", list -> list.add(list.remove(0))));
        assertFinds(
                "the result of",
                VoteLoad.class,
                falsify(
                        "system.get_state",
                        state -> state.withObjectProperty("decision").put("result", "other")));
    }

    /** In the manifest wide-area, stale reads are the planted fault for the checks of linearizability and sessions. */
    @Test
    void aHistoryThatDiffersFromTheChainIsFound() {
        assertFinds("the height of", SessionLoad.class, falsify("tx.get", found -> found.put("height", 0)));
        assertFinds(
                "the time of block", SessionLoad.class, falsify("chain.block", block -> block.put("timeMillis", 1)));
    }

    @Test
    void aReadThatMissesAnAnsweredWriteIsFound() throws IOException {
        SharedWriteLoad load = load(SharedWriteLoad.class);
        JsonNode created = Rpc.JSON.readTree("{\"result\": {\"created\": true, \"txId\": \"00\"}}");
        JsonNode missing = Rpc.JSON.readTree("{\"error\": {\"code\": " + ErrorCode.NOT_FOUND.number() + "}}");
        load.recordWrite("key", new Request.Put("value", new Expected.Anything()), load.now(), created);
        load.recordRead("key", load.now(), missing);

        assertFinds("are not linearizable", SharedWriteLoad.class, network.readers());
    }

    @Test
    void aForkIsFound() {
        for (String field : List.of("id", "stateRoot")) {
            NodeReader forked =
                    falsify("chain.block", block -> block.put(field, "00")).get(0);
            assertFinds("the blocks at height", () -> NodeChecks.checkAgreement(List.of(node, forked)));
        }
    }

    @Test
    void aPenaltyEvidenceOrACountedFaultIsFound() {
        assertFinds(
                "the evidence at",
                () -> NodeChecks.checkNobodyIsAccused(
                        falsify("consensus.evidence", found -> found.put("penaltyCount", 1))
                                .get(0)));
        assertFinds(
                "the evidence at",
                () -> NodeChecks.checkNobodyIsAccused(falsify(
                                "consensus.evidence",
                                found -> found.withArray("pending").addObject())
                        .get(0)));
        assertFinds(
                "peer_faults_total of",
                () -> NodeChecks.checkNobodyIsAccused(new FalsifiedNode(
                        "", none -> {}, metrics -> metrics + "peer_faults_total{fault=\"any\"} 1.0\n")));
    }

    @Test
    void aNodeThatRunsAnotherReleaseIsFound() {
        ReleaseProgram running = node.release();
        node.use(new ReleaseProgram(directory, running.command(), "0.0.0+0", true));
        try {
            assertFinds("the release of validator-1", node::awaitReady);
        } finally {
            node.use(running);
        }
    }

    @Test
    void aNodeThatHasExecutedAllBlocksDoesNotPassForOneFromASnapshot() {
        assertFinds("after a start from a snapshot", () -> NetworkFaults.checkStartedFromSnapshot(node));
    }

    @Test
    void aLateWriteAMissedTurnOrAnUnnamedFloodIsFound() throws InterruptedException {
        AnsweredWrites.Period period = new AnsweredWrites.Period(Duration.ZERO);
        period.add(node, true, 1);
        period.check(network.readers());
        period.add(node, false, 1);
        assertFinds("not final in time", () -> period.check(network.readers()));

        LinkAttack.checkTurns(node, network.readers(), 0, height);
        List<NodeReader> neverProposing = falsify("none", result -> {});
        assertFinds("half of its share", () -> LinkAttack.checkTurns(node, neverProposing, 0, height));

        assertThat(LinkAttack.namesFlood(network.readers(), "validator-1")).isFalse();
    }

    @Test
    void aDiskThatKeepsUnsyncedDataIsFound() throws IOException {
        NetworkFaults.writeControlFile(node);

        assertFinds("the unsynced bytes", () -> NetworkFaults.checkControlFileIsLost(node));
    }

    @Test
    void anErrorInTheOutputIsFound() throws IOException {
        Files.writeString(directory.resolve("validator-1.out"), "12:00 ERROR planted\n", StandardOpenOption.APPEND);
        assertFinds("the log of validator-1", node::checkOutput);
        node.excuseOutput();

        Files.writeString(directory.resolve("validator-1.err"), "planted\n", StandardOpenOption.APPEND);
        assertFinds("the standard error of validator-1", node::checkOutput);
        node.excuseOutput();
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void aNodeThatHasEndedAContradictingVoteAndADamagedDiskAreFound() throws Exception {
        network.stopAndCheck();
        assertFinds("has ended by itself", network::checkRunning);
        assertFinds("has ended by itself", () -> puts.awaitThrough(network.validators()));

        assertFinds("kv put", () -> new CommandLoad(network).checkFailover("validator-1/colour", 1, node, node));

        signContradiction();
        assertFinds("signed in one round", () -> network.checkJournal(node));

        try (Stream<Path> files = Files.walk(node.basePath().resolve("db"))) {
            for (Path file :
                    files.filter(each -> each.toString().contains("MANIFEST")).toList()) {
                Files.write(file, new byte[8], StandardOpenOption.WRITE);
            }
        }
        assertFinds("verify --base-path", () -> network.checkDisk(node));
    }

    /** The node's program is replaced by one that serves nothing, and that SIGTERM ends with the status 143. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aHaltOfLivingNodesAndAnUncleanStopAreFound() throws Exception {
        node.use(new ReleaseProgram(directory, List.of("sh", "-c", "exec cat"), "0.0.0+0", true));
        node.start();

        try (AnsweredWrites unanswered = new AnsweredWrites(network, (through, latency) -> {})) {
            assertFinds("waited in vain for a write", () -> unanswered.awaitThrough(network.validators(), 3));
        }
        assertFinds("ended with status 143", node::stop);
    }

    /** Adds a nullify vote to the journal, for a view in which the validator has signed a finalize vote. */
    private static void signContradiction() {
        try (BasePath base = BasePath.open(node.basePath());
                FileSigningJournal journal = FileSigningJournal.open(base, network.chain(), JournalLimits.DEFAULT)) {
            List<Vote> finalizing = new ArrayList<>();
            journal.recover(entry -> {
                if (entry instanceof Entry.Signed signed
                        && signed.vote().subject().kind() == VoteKind.FINALIZE) {
                    finalizing.add(signed.vote());
                }
            });
            assertThat(finalizing).isNotEmpty();
            Vote vote = finalizing.get(0);
            journal.append(new Entry.Signed(
                    new Vote(VoteSubject.nullify(vote.subject().round()), vote.validator(), vote.signature())));
            journal.sync();
        }
    }
}
