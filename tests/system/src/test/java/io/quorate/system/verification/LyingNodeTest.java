package io.quorate.system.verification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.ChainAnswers.EncodedReceipt;
import io.quorate.apps.decisions.client.AboutDecision;
import io.quorate.apps.decisions.client.DecisionAnswers;
import io.quorate.chain.module.Encoding;
import io.quorate.cli.CommandResult;
import io.quorate.cli.PartialAnswers;
import io.quorate.client.About;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.QuorateClient;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.Chains;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.codec.wire.Wire;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.system.support.Rpc;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/**
 * Tests that a client with the genesis file detects a lying node. A proxy forges the answers of a real node of the
 * chain {@code dev}. The commands must print the truth, or report the lie in one line.
 */
@TestInstance(Lifecycle.PER_CLASS)
class LyingNodeTest {
    private static final Genesis GENESIS = Chains.load("dev");

    /** The instance whose key signs. It may write every key of its member. */
    private static final String INSTANCE = "alice/me";

    private Path directory = Path.of("");
    private @Nullable LyingNode lyingNode;
    private int nameCount;

    @AutoClose
    private InProcessCluster cluster;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        cluster = InProcessCluster.in(directory).developmentChain("dev").start();
        lyingNode = new LyingNode(new Rpc(cluster.node("alice")));
        CommandResult commandResult = CommandResult.of(
                "key",
                "generate",
                "--purpose",
                "instance",
                "--name",
                "me",
                "--base-path",
                directory.toString(),
                "--no-passphrase");
        assertThat(commandResult.status()).as(commandResult.toString()).isZero();
        succeeds("instance", "register", INSTANCE, "--prefix", "");
    }

    @AfterAll
    void stop() {
        if (lyingNode != null) {
            lyingNode.close();
        }
    }

    @AfterEach
    void stopLying() {
        byzantine().stopLying();
    }

    private LyingNode byzantine() {
        return Optional.ofNullable(lyingNode).orElseThrow();
    }

    private String name(String kind) {
        return kind + "-" + nameCount++;
    }

    private String newKey() {
        return "alice/" + name("key");
    }

    /** Runs a command that signs locally and verifies against genesis. */
    private CommandResult runVerified(String... words) {
        return runSigned("dev", words);
    }

    private CommandResult runSigned(String chain, String... words) {
        return runAt(byzantine().url(), chain, words);
    }

    private CommandResult runAt(String urls, String chain, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--key-file", directory.resolve("keystore/me.json").toString(), "--rpc", urls));
        if (!chain.isEmpty()) {
            all.addAll(List.of("--chain", chain));
        }
        return CommandResult.of(all.toArray(String[]::new));
    }

    private String succeeds(String... words) {
        CommandResult commandResult = runVerified(words);
        assertThat(commandResult.err()).isEmpty();
        assertThat(commandResult.status()).isZero();
        return commandResult.out();
    }

    /** Checks that the command printed no result and one line of error. Returns that line. */
    private static String refused(CommandResult commandResult) {
        assertThat(commandResult.out()).isEmpty();
        assertThat(commandResult.err().lines()).as(commandResult.toString()).hasSize(1);
        assertThat(commandResult.err()).startsWith("quorate: ").doesNotContain("unexpectedly");
        assertThat(commandResult.err()).doesNotContainPattern("[\\p{Cc}&&[^\\n\\r]]");
        assertThat(commandResult.status()).as(commandResult.toString()).isEqualTo(1);
        return commandResult.err();
    }

    /** Forges the receipts of transactions, and not the one for the sender's key, which a command fetches first. */
    private void changeTransactionReceipts(Consumer<Wire.Receipt.Builder> forgery) {
        changeReceipts(receipt -> {
            if (receipt.hasExecution()) {
                forgery.accept(receipt);
            }
        });
    }

    private void changeReceipts(Consumer<Wire.Receipt.Builder> forgery) {
        byzantine().change("chain.receipt", result -> {
            Wire.Receipt.Builder receipt = receiptIn(result).toBuilder();
            forgery.accept(receipt);
            return Json.of(new EncodedReceipt(Bytes.of(receipt.build().toByteArray())));
        });
    }

    private static Wire.Receipt receiptIn(JsonNode result) {
        return Encoding.decode(
                Wire.Receipt.getDefaultInstance(),
                Json.parse(result, EncodedReceipt.class).receipt().toBytes());
    }

    private static TransactionResult resultIn(Wire.Receipt.Builder receipt) {
        return ((Receipt.Execution)
                        StoredForms.receipt(receipt.build().toByteArray()).claim())
                .result();
    }

    private static void setResult(Wire.Receipt.Builder receipt, TransactionResult result) {
        receipt.getExecutionBuilder().setResult(ByteString.copyFrom(result.toBytes()));
    }

    private static ObjectNode in(JsonNode result, String pointer) {
        return (ObjectNode) result.at(pointer);
    }

    @Test
    void theHeightAndResultComeFromTheReceipt() throws Exception {
        byzantine().change("tx.submit", result -> {
            result.put("height", 999_999);
            in(result, "/receipt").putArray("results").add("00");
            return result;
        });
        String key = newKey();

        String out = succeeds("kv", "put", key, "v");

        long height = byzantine().honestAnswer("tx.submit").at("/result/height").asLong();
        assertThat(out).isEqualTo("created \"" + key + "\" in block " + height + System.lineSeparator());
    }

    @Test
    void aFailureReportedAsSuccessIsDetected() {
        String[] vote = {"vote", "--instance", INSTANCE, "--decision", name("topic"), "--value", "yes"};
        succeeds(vote);
        byzantine().change("tx.submit", result -> {
            result.putObject("receipt").put("ok", true).putArray("results").add("00");
            return result;
        });

        assertThat(refused(runVerified(vote))).contains("ALREADY_VOTED");
    }

    @Test
    void aSuccessReportedAsFailureIsDetected() {
        byzantine().change("tx.submit", result -> {
            result.putObject("receipt")
                    .put("ok", false)
                    .put("operation", 0)
                    .put("module", "kv")
                    .put("code", "NOT_OWNER")
                    .put("details", "02");
            return result;
        });
        String key = newKey();

        assertThat(succeeds("kv", "put", key, "v")).startsWith("created \"" + key);
    }

    /** A gate opens only for a proven result, also if the node invents the whole decision. */
    @Test
    void gateRejectsAResultThatTheNodeInvented() {
        String topic = name("topic");
        succeeds("vote", "--instance", INSTANCE, "--decision", topic, "--value", "no", "--total-instances", "2");
        ObjectNode invented = Json.object();
        invented.putObject("decision").put("status", "DECIDED").put("result", "yes");
        byzantine()
                .answer(
                        "system.get_state",
                        "{\"result\":" + PartialAnswers.complete(invented, DecisionAnswers.State.class) + "}");
        for (String each : List.of(topic, name("unopened"))) {
            CommandResult gate = CommandResult.of(
                    "gate",
                    each,
                    "--any-rules",
                    "--expect",
                    "yes",
                    "--timeout",
                    "0s",
                    "--chain",
                    "dev",
                    "--rpc",
                    byzantine().url());

            assertThat(gate.status()).as(gate.toString()).isEqualTo(3);
            assertThat(gate.out()).startsWith("TIMED OUT: ").doesNotContain("yes");
            assertThat(gate.err()).contains(each.equals(topic) ? "is OPEN, votes: 1" : "has not been opened yet");
        }
    }

    @Test
    void aGateShowsTheRealVotersEvenIfTheNodeNamesOthers() {
        String topic = decided();
        byzantine().change("system.get_state", result -> {
            in(result, "/decision/votes/0").put("instanceId", "alice/real-approver");
            return result;
        });

        CommandResult gate = gate(topic, "--any-rules");

        assertThat(gate.status()).as(gate.toString()).isZero();
        assertThat(gate.out()).contains("not checked", INSTANCE).doesNotContain("real-approver");
        assertThat(gate(topic).status()).as("without --any-rules").isEqualTo(2);
    }

    @Test
    void aGatePassesOnlyWithAllVotesAndVerifyShowsThem() {
        String topic = decided();
        String receipt = directory.resolve("decision.receipt").toString();

        assertThat(gate(topic, "--any-rules", "--receipt", receipt).status()).isZero();
        assertThat(CommandResult.of("verify", receipt, "--chain", "dev").out())
                .containsPattern("vote +" + INSTANCE + " +\"yes\"");

        changeReceipts(sent -> sent.getEntryBuilder().removeParts(0));
        CommandResult omitted = gate(topic, "--any-rules");
        assertThat(omitted.status()).as(omitted.toString()).isEqualTo(4);
        assertThat(omitted.err()).contains("failed verification at check parts");
    }

    /** Returns the topic of a new decision that one vote has decided. */
    private String decided() {
        String topic = "alice/" + name("topic");
        succeeds("vote", "--instance", INSTANCE, "--decision", topic, "--value", "yes", "--total-instances", "1");
        return topic;
    }

    private CommandResult gate(String topic, String... more) {
        List<String> words = new ArrayList<>(List.of(
                "gate",
                topic,
                "--expect",
                "yes",
                "--timeout",
                "0s",
                "--chain",
                "dev",
                "--rpc",
                byzantine().url()));
        words.addAll(List.of(more));
        return CommandResult.of(words.toArray(String[]::new));
    }

    @Test
    void anAnswerWithoutAReceiptMeansNotFinal() {
        byzantine().change("tx.submit", result -> result.retain("id").put("status", "PENDING"));

        assertThat(refused(runVerified("kv", "put", newKey(), "v"))).contains("PENDING", "quorate tx ");
    }

    @Test
    void theAnswerOrReceiptOfAnotherTransactionIsRefused() {
        succeeds("kv", "put", newKey(), "other");
        JsonNode other = byzantine().honestAnswer("tx.submit").path("result");
        Wire.Receipt otherReceipt =
                receiptIn(byzantine().honestAnswer("chain.receipt").path("result"));
        byzantine().change("tx.submit", result -> other);
        assertThat(refused(runVerified("kv", "put", newKey(), "v"))).contains("a different transaction");

        byzantine().stopLying();
        changeTransactionReceipts(receipt -> receipt.clear().mergeFrom(otherReceipt));
        assertThat(refused(runVerified("kv", "put", newKey(), "v"))).contains("does not match the request");

        // The same receipt, with the id of the requested transaction.
        changeTransactionReceipts(receipt -> {
            TransactionId asked = resultIn(receipt).transaction();
            receipt.clear().mergeFrom(otherReceipt);
            setResult(receipt, new TransactionResult.Ok(asked, ((TransactionResult.Ok) resultIn(receipt)).results()));
        });
        assertThat(refused(runVerified("kv", "put", newKey(), "v"))).contains("failed verification at check");
    }

    @Test
    void aCommandAsksTheNextNodeAfterAForgedReceiptOrAnUnprovenError() {
        List<Runnable> lies = List.of(
                () -> changeReceipts(receipt -> receipt.setSeal(flipped(receipt.getSeal(), 0))),
                () -> byzantine().answer("chain.receipt", "{\"error\":{\"code\":-32602,\"message\":\"no\"}}"));
        for (Runnable lie : lies) {
            lie.run();
            String key = newKey();
            refused(runVerified("kv", "put", key, "v"));
            int asked = byzantine().calls("chain.receipt");

            String both = byzantine().url() + "," + cluster.node("alice").rpcUrl();
            CommandResult result = runAt(both, "dev", "kv", "put", key, "v");

            assertThat(result.status()).as(result.toString()).isZero();
            assertThat(result.out()).contains(key);
            assertThat(byzantine().calls("chain.receipt")).isGreaterThan(asked);
        }
    }

    /** Each forgery changes one part of a true receipt. */
    @Test
    void aForgedReceiptIsRefusedWithTheFailedCheck() {
        Map<String, Consumer<Wire.Receipt.Builder>> forgeries = new LinkedHashMap<>();
        forgeries.put(
                "the result",
                receipt -> setResult(
                        receipt, new TransactionResult.Ok(resultIn(receipt).transaction(), List.of(new byte[1]))));
        forgeries.put(
                "whether it succeeded",
                receipt -> setResult(
                        receipt,
                        new TransactionResult.Failed(
                                resultIn(receipt).transaction(), 0, "kv", "NOT_OWNER", new byte[] {2})));
        forgeries.put("the height", receipt -> changeHeaders(receipt, 51));
        forgeries.put("the time", receipt -> changeHeaders(receipt, 89));
        forgeries.put("the chain", receipt -> changeHeaders(receipt, 4));
        forgeries.put("the state", receipt -> changeHeaders(receipt, 172));
        forgeries.put(
                "a signature",
                receipt -> receipt.getStepsBuilder(0)
                        .getCertificateBuilder()
                        .setSignatures(0, ByteString.fromHex("33".repeat(64))));
        forgeries.put("the seal", receipt -> receipt.setSeal(flipped(receipt.getSeal(), 0)));
        forgeries.forEach((what, forgery) -> {
            changeTransactionReceipts(forgery);
            assertThat(refused(runVerified("kv", "put", newKey(), "v")))
                    .as(what)
                    .contains("the node's receipt for transaction ", "before retrying, check quorate tx ")
                    .containsPattern("failed verification at check [a-z]+: ");
        });
    }

    /** Flips a bit of each header. See encodings.md, Headers, for the offsets. */
    private static void changeHeaders(Wire.Receipt.Builder receipt, int offset) {
        receipt.getStepsBuilderList().forEach(step -> step.setHeader(flipped(step.getHeader(), offset)));
        for (int i = 0; i < receipt.getDescentCount(); i++) {
            receipt.setDescent(i, flipped(receipt.getDescent(i), offset));
        }
    }

    private static ByteString flipped(ByteString original, int offset) {
        byte[] bytes = original.toByteArray();
        bytes[offset] ^= 1;
        return ByteString.copyFrom(bytes);
    }

    @Test
    void aReceiptOfAnotherChainIsRefused() {
        // The transaction is signed for the given chain, whatever chain the node reports.
        byzantine().change("chain.head", head -> {
            StringBuilder header = new StringBuilder(head.get("header").asString());
            return head.put("header", header.replace(8, 72, "55".repeat(32)).toString());
        });
        String key = newKey();
        assertThat(succeeds("kv", "put", key, "v")).startsWith("created \"" + key);
        byzantine().stopLying();

        assertThat(refused(runSigned("local", "kv", "put", newKey(), "v")))
                .contains("failed verification at check chain");
    }

    /** The commands open, commit and reveal also verify the decision they print. */
    @Test
    void aForgedOrOutdatedDecisionIsNotShown() throws Exception {
        byzantine().change("system.get_state", result -> {
            in(result, "/decision")
                    .put("result", "forged")
                    .put("status", "DECIDED")
                    .put("voteCount", 77);
            return result;
        });
        String topic = name("topic");
        String opened = succeeds(
                "decision",
                "open",
                topic,
                "--secret",
                "--total-instances",
                "1",
                "--commits-until",
                "30m",
                "--reveals-until",
                "1h");
        assertThat(opened).contains("COMMITTING").doesNotContain("forged");
        JsonNode old = byzantine().honestAnswer("chain.receipt").path("result");
        assertThat(receiptIn(old).getEntry().getKind()).isEqualTo("decision");

        String[] commit = {
            "decision",
            "commit",
            "--instance",
            INSTANCE,
            "--decision",
            topic,
            "--value",
            "gold",
            "--ballots",
            directory.resolve("ballots").toString()
        };
        byzantine().lie("chain.receipt", (exchange, truth) -> {
            boolean decision = truth.has("result")
                    && receiptIn(truth.path("result")).getEntry().getKind().equals("decision");
            ObjectNode answer = truth.asObject().deepCopy();
            LyingNode.body(exchange, (decision ? answer.set("result", old) : answer).toString());
        });
        assertThat(refused(runVerified(commit))).contains("only as of block ");

        changeReceipts(receipt -> {
            if (receipt.getEntry().getKind().equals("decision")) {
                receipt.getEntryBuilder().setValue(flipped(receipt.getEntry().getValue(), 0));
            }
        });
        assertThat(refused(runVerified(commit)))
                .contains("the decision \"" + topic + "\"")
                .contains("failed verification at check");
    }

    @Test
    void aForgedChainTimeIsRefused() {
        for (String time : List.of("4000000000000", "9223372036854775807", "-1", "\"noon\"", "1e300")) {
            byzantine().change("chain.head", head -> head.putRawValue("timeMillis", new RawValue(time)));
            for (String[] words : List.of(
                    new String[] {"kv", "put", newKey(), "v"},
                    new String[] {"decision", "open", name("topic"), "--until", "1h"})) {
                assertThat(refused(runVerified(words))).as(time).contains("time");
            }
        }
    }

    /** Forges every call of the command, before and after the transaction is signed. */
    @Test
    void malformedAnswersAreReportedInOneLine() {
        List<String> garbage = List.of(
                "",
                "null",
                "7",
                "[]",
                "{}",
                "{\"result\":null}",
                "{\"result\":{}}",
                "{\"result\":[]}",
                "{\"result\":{\"id\":7,\"height\":\"x\",\"timeMillis\":{}}}",
                "{\"error\":7}",
                "{\"error\":{}}",
                "{\"error\":{\"code\":\"x\",\"message\":\"a\\u001b[2Jb\\nquorate: done\",\"data\":7}}",
                "<html>\n<body>\u001b[31mhello</body></html>",
                "{\"result\":" + "[".repeat(100_000),
                "\u0000\u0001\u0002\u00ff");
        for (String method : List.of("chain.head", "tx.submit", "chain.receipt")) {
            for (String text : garbage) {
                byzantine().answer(method, text);
                refused(runVerified("kv", "put", newKey(), "v"));
            }
            byzantine().stopLying();
        }
    }

    @Test
    void truncatedAndEndlessAnswersAreRefused() {
        byzantine().lie("chain.receipt", (exchange, truth) -> {
            byte[] whole = truth.toString().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, whole.length);
            exchange.getResponseBody().write(whole, 0, whole.length / 2);
            exchange.getResponseBody().flush();
            throw new IOException("cut off");
        });
        refused(runVerified("kv", "put", newKey(), "v"));

        byzantine().lie("chain.receipt", (exchange, truth) -> {
            exchange.sendResponseHeaders(200, 0);
            byte[] spaces = " ".repeat(1 << 16).getBytes(StandardCharsets.UTF_8);
            while (true) {
                exchange.getResponseBody().write(spaces);
            }
        });
        assertThat(refused(runVerified("kv", "put", newKey(), "v"))).contains("the response exceeds");
    }

    /** Without a genesis file the client trusts the node, but malformed answers are still errors. */
    @Test
    void malformedResultsAreRefusedWithoutGenesisToo() {
        for (String results : List.of("[]", "[\"\"]", "[\"ff\"]", "[\"xyz\"]", "[7]", "7", "[\"0100\",\"0100\"]")) {
            byzantine().change("tx.submit", result -> {
                in(result, "/receipt").set("results", Rpc.JSON.readTree(results));
                return result;
            });
            refused(runSigned("", "kv", "put", newKey(), "v"));
        }
    }

    /** The same checks through the client library. */
    @Test
    void theClientLibraryDetectsForgeriesToo() throws Exception {
        QuorateClient client = QuorateClient.at(byzantine().url());
        OfflineVerifier verifier = new OfflineVerifier(GENESIS);
        String topic = name("topic");
        Transaction transaction = new TransactionBuilder(GENESIS.chain(), client.expiry(Duration.ofMinutes(2)))
                .add(QuorumCalls.vote(INSTANCE, topic, "yes", Optional.of(1)))
                .sign(Keystore.open(directory.resolve("keystore"))
                        .load("me", Optional.empty())
                        .orElseThrow()
                        .signer());
        client.submit(transaction, Duration.ofSeconds(30));
        About about = new AboutDecision(topic);
        assertThat(verifier.verify(client.receipt(about, Optional.empty()), Optional.empty()))
                .isInstanceOf(Outcome.Proven.class);

        // The decision's record contains the text "yes".
        String yes = Bytes.ofText("yes").toString();
        String nay = Bytes.ofText("nay").toString();
        changeReceipts(receipt -> {
            String value = Bytes.of(receipt.getEntry().getValue().toByteArray()).toString();
            assertThat(value).contains(yes);
            receipt.getEntryBuilder().setValue(ByteString.fromHex(value.replace(yes, nay)));
        });
        assertThat(verifier.verify(client.receipt(about, Optional.empty()), Optional.empty()))
                .isInstanceOf(Outcome.Unproven.class);

        byzantine().change("tx.wait", result -> result.put("id", "66".repeat(32)));
        assertThatThrownBy(() -> client.await(transaction, Duration.ZERO))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("a different transaction");
        byzantine().change("tx.wait", result -> result.put("height", -1));
        assertThatThrownBy(() -> client.await(transaction, Duration.ZERO)).isInstanceOf(IOException.class);
        byzantine().change("chain.head", head -> head.put("timeMillis", 4_000_000_000_000L));
        assertThatThrownBy(() -> client.expiry(Duration.ofMinutes(2)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("ahead of the local clock");
    }
}
