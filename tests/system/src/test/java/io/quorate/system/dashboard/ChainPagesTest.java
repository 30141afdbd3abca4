package io.quorate.system.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.cli.CommandResult;
import io.quorate.client.TransactionBuilder;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.values.KvCalls;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.runtime.Node;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.storage.BasePath;
import io.quorate.storage.Records;
import io.quorate.storage.rocks.Column;
import io.quorate.storage.rocks.Database;
import io.quorate.storage.rocks.RocksLimits;
import io.quorate.system.support.BrowserScript;
import io.quorate.system.support.Rpc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** reading.md: what the dashboard's pages and the commands say of blocks, transactions and decisions of one chain. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(Lifecycle.PER_CLASS)
class ChainPagesTest {
    private static final String LOG = "alice/orders";
    private static final String MIXED = "252 calls succeeded, 2 rejected (conflict), 1 rejected (unmet), 1 repeated";

    @AutoClose
    private InProcessCluster cluster;

    private Path directory;
    private ClusterNode alice;
    private Rpc rpc;
    private FinalTransaction texts;
    private FinalTransaction conflict;
    private FinalTransaction unmet;
    private FinalTransaction repeated;
    private FinalTransaction mixed;
    private long emptyBlock;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        BrowserScript.install(directory);
        cluster = InProcessCluster.in(Files.createDirectory(directory.resolve("nodes")))
                .validators("alice", "bob")
                .fullNodes("eve")
                .genesis(json -> json.put("blockInterval", "300ms"))
                .prepare();
        alice = cluster.start("alice");
        cluster.start("bob");
        rpc = new Rpc(alice);
        cluster.awaitBlocks(3);
        emptyBlock = firstHeight(height ->
                alice.node().blocks().header(new Height(height)).orElseThrow().transactionCount() == 0);
        texts = send(List.of(
                append("first", "{\"say\": \"a\\b\"} 👍"),
                append("text", "0xff"),
                LogCalls.append(LOG, Bytes.of(new byte[] {(byte) 0xff})),
                append("long", "word ".repeat(12_287) + "last.")));
        conflict = send(List.of(append("first", "other")));
        unmet = send(List.of(appendAsFirst()));
        repeated = send(List.of(append("text", "0xff")));
        mixed = send(IntStream.rangeClosed(1, 256)
                .mapToObj(number -> switch (number) {
                    case 100, 256 -> append("first", "other");
                    case 150 -> appendAsFirst();
                    case 200 -> append("text", "0xff");
                    default -> append("id-" + number, "entry " + number);
                })
                .toList());
    }

    private long firstHeight(LongPredicate wanted) {
        return LongStream.rangeClosed(1, alice.head().height().number())
                .filter(wanted)
                .findFirst()
                .orElseThrow();
    }

    private static Operation append(String id, String data) {
        return LogCalls.append(LOG, Bytes.ofText(data), Optional.of(id), Optional.empty());
    }

    private static Operation appendAsFirst() {
        return LogCalls.append(LOG, Bytes.ofText("late"), Optional.empty(), Optional.of(1L));
    }

    private Transaction signed(List<Operation> calls, Duration lifetime) {
        TransactionBuilder builder = new TransactionBuilder(
                cluster.genesis().chain(), new BlockTime(System.currentTimeMillis()).plus(lifetime));
        calls.forEach(builder::add);
        return builder.sign(alice.node().keys().operator().signer());
    }

    private FinalTransaction send(List<Operation> calls) throws InterruptedException {
        return cluster.succeed(alice.submit(signed(calls, Duration.ofMinutes(5))));
    }

    private static String id(FinalTransaction found) {
        return found.result().transaction().toString();
    }

    private String output(String line) {
        return output(line, 0);
    }

    private String output(String line, int status) {
        CommandResult result = CommandResult.of((line + " --rpc " + alice.rpcUrl()).split(" ", -1));
        assertThat(result.status()).as("%s", result).isEqualTo(status);
        return result.out();
    }

    private CommandResult verify(Path file, String... options) {
        List<String> words = new ArrayList<>(List.of(
                "verify", file.toString(), "--chain", cluster.genesisFile().toString()));
        words.addAll(List.of(options));
        return CommandResult.of(words.toArray(String[]::new));
    }

    private String blockId(long height) {
        return alice.node()
                .blocks()
                .header(new Height(height))
                .orElseThrow()
                .id()
                .toString();
    }

    @Test
    void noCommandSaysThatARejectedAppendSucceeded() {
        Path file = directory.resolve("tx.receipt");
        Map.of(conflict, "rejected (conflict)", unmet, "rejected (unmet)", repeated, "repeated", mixed, MIXED)
                .forEach((sent, outcome) -> {
                    assertThat(output("tx " + id(sent), outcome.equals("repeated") ? 0 : 6))
                            .startsWith("EXECUTED: " + outcome + " in block ");
                    String row = id(sent) + "  alice  log.append  " + outcome + "\n";
                    assertThat(output("tx list --module log")).contains(row);
                    assertThat(output("block " + sent.height())).contains(row);
                    output("receipt --result-only --tx " + id(sent) + " --out " + file);
                    assertThat(verify(file).out()).contains("was executed: " + outcome + ", as of");
                });
        assertThat(output("tx " + id(conflict), 6))
                .contains("Nothing was appended: entry 1 has this id with other data.");
        assertThat(output("tx " + id(texts)))
                .startsWith("EXECUTED: succeeded in block ")
                .contains("\"data\":\"0xff\"", "\"data\":{\"hex\":\"ff\"}");
    }

    /** Returns the id of a new proposal that has failed. */
    private String failProposal() throws InterruptedException {
        Action.Builder stake = Action.newBuilder();
        stake.getSetStakeBuilder().setMember("nobody").setStake(5);
        OwnerAction approval = OwnerAction.newBuilder()
                .setApprove(cluster.proposal(stake.build()))
                .build();
        cluster.request("alice", approval);
        cluster.request("bob", approval);
        cluster.awaitBlocks(1);
        return Proposals.id(approval.getApprove()).toString();
    }

    /** Returns the id of an open proposal that replaces the settings of a module. */
    private String proposeQuota() throws InterruptedException {
        Action.Builder action = Action.newBuilder();
        action.getSetParametersBuilder()
                .addSettingsBuilder()
                .setModule("kv")
                .setSettings(
                        KvProto.Settings.newBuilder().setMaxKeys(1_234).build().toByteString());
        Proposal proposal = cluster.proposal(action.build());
        cluster.request("alice", OwnerAction.newBuilder().setApprove(proposal).build());
        return Proposals.id(proposal).toString();
    }

    @Test
    void theLastApprovalOfAProposalThatFailsSaysSo() throws Exception {
        failProposal();

        assertThat(output("tx list --module governance"))
                .contains("alice  governance.ownerRequest  ok\n", "bob  governance.ownerRequest  proposal failed\n");
    }

    @Test
    void theReceiptOfABlockProvesThatBlockAndNothingElse() throws Exception {
        Path file = directory.resolve("command.receipt");
        for (long height : List.of(0L, emptyBlock)) {
            output("receipt --block " + height + " --out " + file);
            assertThat(verify(file).out()).startsWith("proven: block " + height + " has the id " + blockId(height));
        }
        assertThat(verify(file, "--json").out()).contains("\"kind\" : \"block\"", blockId(emptyBlock));
        assertThat(verify(file, "--log", LOG).status()).isEqualTo(1);
        assertThat(verify(file, "--trusted", emptyBlock + ":" + blockId(0)).out())
                .startsWith("REFUSED");
        assertThat(CommandResult.of("verify", file.toString(), "--chain", "local")
                        .out())
                .startsWith("REFUSED at check chain");

        String trusted = texts.height() + ":" + texts.block().id();
        output("receipt --block " + mixed.height() + " --trusted " + trusted + " --out " + file);
        assertThat(verify(file, "--trusted", trusted).out())
                .startsWith("proven")
                .doesNotContain("no trusted block");

        output("receipt --block " + mixed.height() + " --out " + file);
        ObjectNode forged = (ObjectNode) Json.read(Files.readAllBytes(file));
        forged.putArray("descent")
                .add(Bytes.of(texts.block().header().toBytes()).toString());
        for (String content : List.of(forged.toString(), "{}", "{\"steps\":\"00\",\"descent\":[]}", "{")) {
            CommandResult refused = verify(Files.writeString(file, content));
            assertThat(refused.out()).as("%s", refused).startsWith("REFUSED");
            assertThat(refused.status()).isEqualTo(1);
        }
    }

    @Test
    @Order(Integer.MAX_VALUE) // if it fails, the chain stays halted
    void thePagesShowEveryStateOfABlockAndATransaction() throws Exception {
        Path receipt = directory.resolve("page.receipt");
        String proposal = output("proposal show " + failProposal());
        String open = output("proposal show " + proposeQuota());
        String member = output("member show alice");
        send(List.of(appendAsFirst()));
        cluster.stop("bob");
        List<Transaction> crowd = IntStream.range(0, 220)
                .mapToObj(number ->
                        signed(List.of(KvCalls.put("alice/" + number, Bytes.ofText("x"))), Duration.ofMinutes(9)))
                .toList();
        List<CompletableFuture<FinalTransaction>> sent =
                crowd.stream().map(alice::submit).toList();
        Transaction doomed = submitTooLate();
        ObjectNode given = Json.object()
                .put("proposal", proposal)
                .put("openProposal", open)
                .put("member", member)
                .put("texts", id(texts))
                .put("conflict", id(conflict))
                .put("conflictHeight", conflict.height().number())
                .put("repeated", id(repeated))
                .put("mixed", id(mixed))
                .put("mixedOutcome", MIXED)
                .put("emptyBlock", emptyBlock)
                .put("receipt", receipt.toString())
                .put("pending", crowd.get(110).id().toString())
                .put("doomed", doomed.id().toString());
        Path late = directory.resolve("late.json");
        try (BrowserScript script =
                BrowserScript.start(directory, "chain.js", alice.rpcUrl() + "/", given.toString(), late.toString())) {
            script.awaitRequest("let the chain go on");
            cluster.await(
                    "its expiry passes",
                    () -> System.currentTimeMillis() > doomed.expiry().millis());
            cluster.start("bob");
            cluster.succeed(sent.get(110));
            script.done();

            script.awaitRequest("start a node that prunes");
            long uncertified = mixed.height().number() + 3;
            ClusterNode eve = startWithoutCertificate("eve", new Height(uncertified));
            Node pruned = eve.node();
            pruned.removeOld((int) (pruned.durable().number() - uncertified + 2))
                    .get(1, TimeUnit.MINUTES);
            Files.writeString(
                    late,
                    Json.object()
                            .put("url", eve.rpcUrl() + "/")
                            .put("uncertified", uncertified)
                            .put("oldest", pruned.blocks().oldest().number())
                            .toString());
            script.done();
            script.awaitSuccess();
        }
        assertThat(verify(receipt).out())
                .startsWith("proven: block " + emptyBlock + " has the id " + blockId(emptyBlock));
    }

    /** No schedule of real nodes reliably makes a block final only through its descendant, but a store shows nothing else of that. */
    private ClusterNode startWithoutCertificate(String member, Height height) throws Exception {
        cluster.start(member);
        cluster.awaitHeight(height.plus(3));
        cluster.stop(member);
        try (BasePath base = BasePath.open(cluster.basePath(member));
                Database database = Database.open(base.database(), base.libraryFallback(), RocksLimits.SMALL);
                Database.Changes changes = database.new Changes()) {
            changes.delete(Column.CERTIFICATES, Records.key(height));
            changes.writeDurably();
        }
        return cluster.start(member);
    }

    /** A transaction that stays pending while the chain has halted, and that is in no proposal. */
    private Transaction submitTooLate() throws Exception {
        rpc.await(
                "alice gives up the view",
                () -> rpc.result("consensus.recent", Map.of("rounds", 1))
                        .findValuesAsString("kind")
                        .contains("nullify"));
        for (int attempt = 0; attempt < 10; attempt++) {
            Transaction transaction =
                    signed(List.of(KvCalls.put("alice/late", Bytes.ofText("x"))), Duration.ofSeconds(2));
            var refusal = alice.node().submit(transaction).get(1, TimeUnit.MINUTES);
            refusal.ifPresent(why -> assertThat(why.code()).isEqualTo("EXPIRED"));
            // The node shows its mempool a little late. If it has dropped the transaction by then, that stays unknown.
            Map<String, String> asked = Map.of("id", transaction.id().toString(), "consistency", "stale");
            Rpc.Check isPending =
                    () -> rpc.result("tx.get", asked).path("status").asString().equals("PENDING");
            rpc.await(
                    "it is pending or has expired",
                    () -> isPending.holds()
                            || System.currentTimeMillis() > transaction.expiry().millis());
            if (isPending.holds()) {
                return transaction;
            }
        }
        throw new AssertionError("no transaction was pending");
    }

    @Test
    void everyDecisionCanBeReachedAndHasTheRuleThatTheCommandPrints() throws Exception {
        List<String> all = List.of("alice/a", "alice/b", "alice/c");
        rpc.results(
                "system.register",
                all.stream().map(name -> Map.of("instanceId", name)).toList());
        vote("alice/a", "the oldest? " + "x".repeat(100), "v".repeat(4_000) + " end");
        rpc.results(
                "system.quorum.open",
                IntStream.range(0, 18)
                        .mapToObj(number -> Map.of("decision", "filler-" + number))
                        .toList());
        new Rpc(cluster.node("bob")).result("system.register", Map.of("instanceId", "bob/a"));
        cluster.awaitBlocks(1);
        List<String> staked = List.of("alice/a", "bob/a");
        open(Map.of("decision", "plurality", "instances", staked, "quorum", "plurality", "weighting", "stake"));
        vote("alice/a", "plurality", "soup");
        open(Map.of("decision", "supermajority", "instances", staked, "quorum", "supermajority", "weighting", "stake"));
        vote("alice/a", "supermajority", "soup");
        open(Map.of("decision", "groups", "quorum", "groups", "groups", List.of(all.subList(0, 2), all.subList(2, 3))));
        vote("alice/a", "groups", "soup");
        vote("alice/b", "groups", "soup");
        open(Map.of("decision", "split"));
        for (String instance : all) {
            vote(instance, "split", "for " + instance);
        }
        vote("alice/a", "lunch", "soup");
        vote("alice/b", "lunch", "soup");
        long hour = alice.head().time().plus(Duration.ofHours(1)).millis();
        open(Map.of(
                "decision",
                "secret",
                "ballot",
                "secret",
                "commitDeadlineMillis",
                hour,
                "revealDeadlineMillis",
                hour + 3_600_000));
        rpc.result(
                "system.quorum.commit",
                Map.of("instanceId", "alice/a", "decision", "secret", "commitment", "ab".repeat(32)));
        // On a busy machine the deadline can pass before the decision opens.
        rpc.await(
                "a decision opens just before its deadline",
                () -> rpc.answer(
                                "system.quorum.open",
                                Map.of("decision", "expired", "deadlineMillis", System.currentTimeMillis() + 2_000))
                        .has("result"));

        ObjectNode printed = Json.object();
        for (String topic : List.of("plurality", "supermajority", "groups", "lunch", "secret")) {
            printed.put(topic, output("decision show " + topic));
        }
        try (BrowserScript script =
                BrowserScript.start(directory, "decisions.js", alice.rpcUrl() + "/", printed.toString())) {
            script.awaitSuccess();
        }
    }

    private void open(Map<String, ?> rules) throws InterruptedException {
        rpc.result("system.quorum.open", rules);
    }

    private void vote(String instance, String topic, String value) throws InterruptedException {
        rpc.result("system.quorum.vote", Map.of("instanceId", instance, "decision", topic, "value", value));
    }
}
