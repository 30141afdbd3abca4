package io.quorate.system.verification;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.genesis.DevelopmentChains;
import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.protocol.codec.wire.Wire;
import io.quorate.system.support.ChildJava;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;

/** Verifies receipts of three real nodes with only the program and the genesis file. */
@TestInstance(Lifecycle.PER_CLASS)
class ReceiptsTest {
    /** Classes that a process would load if it used the network or opened a base path. */
    private static final List<String> NEVER_LOADED =
            List.of(" java.net.Socket ", " java.net.http.", " sun.nio.ch.Net ", " io.netty.", " org.rocksdb.");

    @AutoClose
    private InProcessCluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        // The pages name this chain.
        cluster = InProcessCluster.in(directory).developmentChain("local").start();
    }

    private Rpc alice() {
        return new Rpc(cluster.node("alice"));
    }

    private static Map<String, Object> parameters(Object... pairs) {
        Map<String, Object> parameters = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            parameters.put(pairs[i].toString(), pairs[i + 1]);
        }
        return parameters;
    }

    /** Fetches a receipt into a directory, with the genesis file beside it. */
    private void receipt(Path directory, String... about) throws Exception {
        Files.write(directory.resolve("genesis.json"), DevelopmentChains.bytes("local"));
        List<String> words = new ArrayList<>(List.of("receipt"));
        words.addAll(List.of(about));
        words.addAll(List.of("--rpc", alice().url().toString(), "--out", directory.resolve("receipt") + ""));
        CommandResult result = CommandResult.of(words.toArray(String[]::new));
        assertThat(result.status()).as(result.toString()).isZero();
    }

    private static List<String> verification(Path directory, String... more) {
        List<String> words = new ArrayList<>(List.of(
                "verify", directory.resolve("receipt") + "", "--chain", directory.resolve("genesis.json") + ""));
        words.addAll(List.of(more));
        return words;
    }

    private static CommandResult verify(Path directory, String... more) {
        return CommandResult.of(verification(directory, more).toArray(String[]::new));
    }

    private static JsonNode verified(Path directory, String... question) throws Exception {
        CommandResult result = verify(
                directory,
                Stream.concat(Stream.of("--json"), Stream.of(question)).toArray(String[]::new));
        assertThat(result.status()).as(result.toString()).isZero();
        assertThat(result.err()).isEmpty();
        return Rpc.JSON.readTree(result.out());
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aDecisionIsVerifiedOffline(@TempDir Path directory) throws Exception {
        for (String instance : List.of("r-1", "r-2")) {
            alice().result("system.register", parameters("instanceId", instance));
            alice().result(
                            "system.quorum.vote",
                            parameters("instanceId", instance, "decision", "proven", "value", "yes"));
        }
        receipt(directory, "--decision", "proven");
        Path loaded = directory.resolve("loaded.log");

        List<String> command = new ArrayList<>(List.of("/usr/bin/env", "-i"));
        command.add(ChildJava.PROGRAM);
        command.add("-Xlog:class+load:file=" + loaded);
        command.addAll(ChildJava.arguments(ChildJava.MAIN));
        command.addAll(verification(directory));

        Programs.Ran ran = Programs.run(directory, "", command);

        assertThat(ran.err()).isEmpty();
        assertThat(ran.out())
                .startsWith("proven: decision \"proven\" is DECIDED: \"yes\" with 2 votes, as of block ")
                .contains("finalized by voting power ")
                .contains("note: no trusted block given");
        assertThat(ran.status()).isZero();
        String classes = Files.readString(loaded);
        assertThat(classes).contains(" io.quorate.protocol.receipt.ReceiptVerifier ");
        assertThat(NEVER_LOADED).noneMatch(classes::contains);
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void theAbsenceOfADecisionIsProven(@TempDir Path directory) throws Exception {
        receipt(directory, "--decision", "nobody asked");

        JsonNode proven = verified(directory, "--decision=nobody asked", "--expect=absent");

        assertThat(proven.path("present").asBoolean(true)).isFalse();
        assertThat(proven.path("name").asString()).isEqualTo("nobody asked");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void onlyAnUnexecutedTransactionIsProvenAsUnexecuted(@TempDir Path directory) throws Exception {
        String executed = alice().result("kv.put", parameters("key", "executed", "value", "v"))
                .path("txId")
                .asString();
        String other = "5e".repeat(32);
        // The first period for executed transactions ends with the first block.
        long expiry = alice().result("chain.block", parameters("height", 1))
                        .path("timeMillis")
                        .asLong()
                - 1;

        receipt(
                directory,
                "--tx",
                other,
                "--expiry",
                Instant.ofEpochMilli(expiry).toString());
        JsonNode proven = verified(directory, "--tx=" + other, "--expiry=" + expiry, "--expect=absent");

        assertThat(proven.path("kind").asString()).isEqualTo("transaction");
        assertThat(proven.path("name").asString()).isEqualTo(other);
        assertThat(proven.path("absentIfExpiryMillis").asLong()).isEqualTo(expiry);
        Path receipt = directory.resolve("receipt");
        Wire.Receipt.Builder forged = Wire.Receipt.parseFrom(Files.readAllBytes(receipt)).toBuilder();
        forged.getUnexecutedBuilder().setExpiry(expiry + 3_600_000);
        Files.write(receipt, forged.build().toByteArray());
        CommandResult refused = verify(directory);
        assertThat(refused.out()).startsWith("REFUSED at check proof: ");
        assertThat(refused.status()).isEqualTo(1);

        receipt(directory, "--tx", executed, "--expiry", "" + expiry);
        assertThat(verified(directory).path("ok").asBoolean()).as("it did").isTrue();
        assertThat(alice().answer("chain.receipt", parameters("tx", other, "expiryMillis", expiry + 3_600_000))
                        .at("/error/data/code")
                        .asString())
                .isEqualTo("TOO_EARLY");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void transactionsAndKeysAreProvenAcrossEpochs(@TempDir Path directory) throws Exception {
        String id = alice().result("kv.put", parameters("key", "k", "value", "v"))
                .path("txId")
                .asString();
        // By then the validator set has changed, because weights change with each epoch.
        alice().await(
                        "epoch 3",
                        () -> alice().result("chain.head", Map.of())
                                        .path("epoch")
                                        .asLong()
                                >= 3);
        receipt(directory, "--tx", id);
        assertThat(verified(directory).path("ok").asBoolean()).isTrue();

        receipt(directory, "--key", "k");
        JsonNode key = verified(directory);

        assertThat(key.path("valueHex").asString()).isEqualTo("76");
        String pin = key.path("certifiedHeight").asString() + ":"
                + key.path("certifiedBlockId").asString();
        alice().awaitHeight(key.path("certifiedHeight").asLong() + 1);
        receipt(directory, "--key", "k", "--trusted", pin);
        CommandResult pinned = verify(directory, "--trusted", pin);
        assertThat(pinned.status()).as(pinned.toString()).isZero();
        assertThat(pinned.out()).doesNotContain("note:");
        CommandResult unpinned = verify(directory);
        assertThat(unpinned.status()).isEqualTo(1);
        assertThat(unpinned.out()).startsWith("REFUSED at check start: ");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aKeysProofMatchesTheHeadersStateRoot() throws Exception {
        alice().result("kv.put", parameters("key", "proof", "value", "x"));

        JsonNode proof = alice().result("kv.prove", parameters("key", "proof"));
        JsonNode none = alice().result("kv.prove", parameters("key", "no proof"));

        assertThat(proof.path("present").asBoolean()).isTrue();
        assertThat(none.path("present").asBoolean(true)).isFalse();
        JsonNode block = alice().result(
                        "chain.block", parameters("height", proof.path("height").asLong()));
        assertThat(block.path("stateRoot")).isEqualTo(proof.path("stateRoot"));
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void unprovableRequestsAreErrors() throws Exception {
        assertThat(alice().answer("chain.receipt", Map.of())
                        .path("error")
                        .path("code")
                        .asInt())
                .isEqualTo(-32602);
        assertThat(alice().answer("chain.receipt", parameters("decision", "a", "key", "b"))
                        .path("error")
                        .path("message")
                        .asString())
                .contains("exactly one");
        assertThat(alice().answer("chain.receipt", parameters("tx", "00".repeat(32)))
                        .path("error")
                        .path("code")
                        .asInt())
                .isEqualTo(-32003);
        assertThat(alice().answer("chain.receipt", parameters("key", "k", "from", 1_000_000))
                        .path("error")
                        .path("code")
                        .asInt())
                .isEqualTo(-32003);
    }
}
