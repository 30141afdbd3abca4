package io.quorate.system.nightly.pages;

import static io.quorate.crypto.keystore.DevelopmentKeys.DAVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.OfflineVerifier;
import io.quorate.client.QuorateClient;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.cluster.Await;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.GenesisFile;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.system.support.ByzantineNode;
import io.quorate.system.support.Cli;
import io.quorate.system.support.Machine;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Runs networks of four validators with post-quantum signatures. */
class PostQuantumTest {
    private static final long SEED = 20251222;
    private static final int FLIPS = 2_000;

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"ed25519+ml-dsa-65", "ml-dsa-65", "falcon-1024", "ed25519+falcon-1024"})
    void aByzantineValidatorIsJailedAndADecisionProvenOffline(String scheme) throws Exception {
        Path genesis = directory.resolve("genesis.json");
        Cli.succeed("genesis new --development 4 --scheme " + scheme + Machine.SHORT_EPOCHS + " --out " + genesis);
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .developmentChain(genesis.toString())
                .absent("dave")
                .start()) {
            Rpc alice = new Rpc(cluster.node("alice"));
            ByzantineNode dave = ByzantineNode.start(cluster, DAVE, "equivocate");
            try (dave) {
                alice.await(
                        "an epoch without dave", () -> !alice.validators("name").contains("dave"));
            }
            JsonNode penalty = alice.result("consensus.evidence", Map.of())
                    .path("penalties")
                    .path(0);
            assertThat(penalty.path("name").asString()).isEqualTo("dave");
            assertThat(penalty.path("reason").asString()).isEqualTo("Equivocation");

            for (String instance : List.of("a", "b")) {
                JsonNode registered = alice.result("system.register", Map.of("instanceId", instance));
                assertThat(PublicKey.fromHex(registered.path("publicKey").asString())
                                .isHashedAddressIn(SignatureSchemes.byId(scheme).orElseThrow()))
                        .isTrue();
                assertThat(alice.result("system.register", Map.of("instanceId", instance))
                                .path("publicKey"))
                        .isEqualTo(registered.path("publicKey"));
                alice.result(
                        "system.quorum.vote", Map.of("instanceId", instance, "decision", "proven", "value", "yes"));
            }
            Path receipt = directory.resolve("receipt");
            run("receipt", "--decision", "proven", "--rpc", alice.url().toString(), "--out", receipt.toString());

            assertThat(verifiedOnABareRuntime(receipt, genesis))
                    .startsWith("proven: decision \"proven\" is DECIDED: \"yes\" with 2 votes")
                    .contains("signed with " + scheme);
            assertFlippedBitsAreRefused(new OfflineVerifier(GenesisFile.read(genesis)), Files.readAllBytes(receipt));
            assertCommandsSignWith(scheme, alice.url().toString());
        }
    }

    /** signatures.md, Move a running chain to another scheme. */
    @Test
    void allValidatorsMoveToAnotherSchemeUnderLoad() throws Exception {
        List<Machine> machines =
                Machine.testnet(directory, 4, Machine.SHORT_EPOCHS + " --scheme ed25519,ed25519+ml-dsa-65");
        Machine first = machines.get(0);
        Machine last = machines.get(3);
        try {
            machines.forEach(machine -> machine.start(Map.of()));
            first.awaitBlockAbove(1);
            assertThat(first.client().validators("publicKey")).allMatch(key -> key.length() == 64);
            assertThat(GenesisFile.read(first.file("genesis.json")).members())
                    .allMatch(member -> member.account().length() == PublicKey.ADDRESS_BYTES);

            QuorateClient client = new QuorateClient(
                    RpcClient.at(first.client().url().toString()).connection());
            try (WriteLoad load = new WriteLoad(client, first.name(), first.key("data/keystore/operator.json"))) {
                for (Machine machine : machines) {
                    assertThat(machine.succeed("key rotate"))
                            .containsPattern("key [0-9a-f]{3968} is active from epoch \\d+");
                }
                Await.until(
                        "keys of the new scheme only",
                        machines::toString,
                        () -> last.client().validators("publicKey").stream().allMatch(key -> key.length() == 3968));
                last.awaitBlockAbove(last.height() + 3);
                load.finish();
            }

            last.succeed("receipt --key validator-1/load-0 --out value.receipt");
            assertThat(last.succeed("verify value.receipt --chain genesis.json"))
                    .contains("signed with ed25519 and ed25519+ml-dsa-65");
        } finally {
            machines.forEach(Machine::close);
        }
    }

    private void assertCommandsSignWith(String scheme, String url) throws IOException {
        Path own = directory.resolve("own");
        String address = Rpc.JSON
                .readTree(run(
                        "key",
                        "generate",
                        "--purpose=instance",
                        "--scheme=" + scheme,
                        "--base-path=" + own,
                        "--no-passphrase",
                        "--json"))
                .path("publicKey")
                .asString();
        assertThat(address).hasSize(2 * PublicKey.ADDRESS_BYTES);
        assertThat(run(
                        "instance",
                        "register",
                        "own",
                        "--key-file=" + own.resolve("keystore/instance.json"),
                        "--rpc=" + url,
                        "--json"))
                .contains(address);
        assertThat(run("proposal", "new", "--set-stake=alice=1", "--bob", "--scheme=" + scheme, "--rpc=" + url))
                .contains("approved: bob");
        assertThat(CommandResult.of("validator", "leave", "--bob", "--rpc=" + url)
                        .err())
                .as("with the Ed25519 key of bob")
                .contains("no member has the key");
    }

    private String verifiedOnABareRuntime(Path receipt, Path genesis) throws Exception {
        Programs.Ran ran = Programs.run(
                directory,
                "",
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "--limit-modules=java.se,jdk.unsupported",
                        "--class-path=" + System.getProperty("java.class.path"),
                        "io.quorate.dist.Main",
                        "verify",
                        receipt.toString(),
                        "--chain=" + genesis));
        assertThat(ran.status()).as(ran.toString()).isZero();
        return ran.out();
    }

    private static void assertFlippedBitsAreRefused(OfflineVerifier verifier, byte[] receipt) {
        Random random = new Random(SEED);
        List<Check> checks = new ArrayList<>();
        for (int i = 0; i < FLIPS; i++) {
            int bit = random.nextInt(8 * receipt.length);
            byte[] flipped = receipt.clone();
            flipped[bit / 8] ^= (byte) (1 << (bit % 8));
            assertThat(verifier.verify(flipped, Optional.empty()))
                    .as("bit %d", bit)
                    .isInstanceOfSatisfying(Outcome.Unproven.class, refused -> {
                        assertThat(refused.reason()).isNotEmpty();
                        checks.add(refused.check());
                    });
        }
        // The seal would catch each change, but a forger can compute it. So other checks must come first.
        assertThat(checks).contains(Check.SIGNATURES, Check.SET);
        assertThat(Collections.frequency(checks, Check.SEAL)).isLessThan(FLIPS / 100);
    }

    private static String run(String... words) {
        CommandResult result = CommandResult.of(words);
        assertThat(result.status()).as(result.toString()).isZero();
        return result.out();
    }
}
