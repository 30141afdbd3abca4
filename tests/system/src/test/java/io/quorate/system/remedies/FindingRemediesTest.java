package io.quorate.system.remedies;

import static io.quorate.system.support.ProductionNetwork.AS_OPERATOR;
import static io.quorate.system.support.ProductionNetwork.AS_OWNER;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.system.support.Advice;
import io.quorate.system.support.Document;
import io.quorate.system.support.Machine;
import io.quorate.system.support.ProductionNetwork;
import io.quorate.system.support.Rpc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Causes each finding whose remedy is a command or an option, on one production chain, and follows the remedy. The
 * findings that need another chain are followed by {@link NodeFindingsTest} (slashing), {@code ClonedMachineTest},
 * {@code RecoveryTest} (lost keys and machines) and {@code ConsortiumTest} (upgrades).
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FindingRemediesTest {
    private static final String PASSPHRASE = " --passphrase-file passphrase";
    private static final Map<String, String> AT_ONCE = Map.of("doppelganger-check", "false");

    private ProductionNetwork network;
    private Path directory;

    @BeforeAll
    void start(@TempDir Path shared) throws Exception {
        directory = shared;
        network = new ProductionNetwork(directory);
    }

    @AfterEach
    void whatWorkedBeforeStillWorks() throws InterruptedException {
        network.assertWorks();
    }

    @AfterAll
    void stop() {
        network.close();
    }

    @Test
    void aValidatorIsRestartedWithTheSettingsThatItLacked() throws Exception {
        Machine machine = network.machine(4);
        machine.restart(Map.of("validator", "false"));
        Advice.await(machine.client(), "voting_off", "").says("restart this one with --validator");

        machine.restart(Map.of("validator", "true", "owner", owner(network.machine(1)), "doppelganger-check", "false"));
        Advice.await(machine.client(), "member", owner(machine)).says("add it to the setting and restart the node");
        Advice.awaitNone(machine.client(), "voting_off", "");

        machine.restart(AT_ONCE);
        network.awaitBlocks();
        Advice.awaitNone(machine.client(), "member", "");
    }

    @Test
    void aValidatorThatHasLeftReturns() throws Exception {
        Machine machine = network.machine(4);
        machine.succeed("validator leave" + AS_OWNER);
        Advice left = Advice.await(machine.client(), "left", "");

        network.pass(left.command("proposal new --set-stake validator-4=N", "N", "100"));
        Advice outside = Advice.await(machine.client(), "not_joined", "has not asked to join");
        String join = "validator join --base-path DIR";
        assertThat(outside.command(join)).isEqualTo(left.command(join));
        // The epochs of this network are too short for four validators.
        machine.succeed(left.command(join, "DIR", "data") + PASSPHRASE + " --force");

        Advice.awaitNone(machine.client(), "not_joined", "");
        Advice.awaitNone(machine.client(), "joining", "");
        network.awaitNextEpoch();
    }

    @Test
    void aBanIsLifted() throws Exception {
        Machine machine = network.machine(1);
        machine.succeed("peers ban validator-4");
        Advice banned = Advice.await(machine.client(), "banned", "");

        machine.succeed(banned.command("peers unban validator-4"));

        Advice.awaitNone(machine.client(), "banned", "");
        machine.client()
                .await("the connection", () -> machine.node().node().peers().size() == 3);
    }

    @Test
    void aRevokedOperatorKeyIsReplaced() throws Exception {
        Machine machine = network.machine(4);
        String file = "data/keystore/operator.json";
        machine.succeed("member revoke-key " + machine.key(file).publicKey().toHex() + AS_OWNER);
        Advice.await(machine.client(), "member", "was revoked").says("docs/operate/recovery.md#a-key-is-lost");

        machine.close();
        Files.delete(machine.file(file));
        machine.follow(
                Document.of("operate/recovery.md").blocks("sh").stream()
                        .filter(block -> block.contains("--purpose node"))
                        .findFirst()
                        .orElseThrow()
                        .replace(" node ", " operator ")
                        .replace("node.json", "operator.json")
                        .replace("org-d", machine.name())
                        .replace("OWNERKEY", owner(machine)),
                network.machine(1));
        machine.start(AT_ONCE);

        Advice.awaitNone(machine.client(), "member", "");
        network.awaitBlocks();
        machine.succeed("kv put after new-key");
    }

    @Test
    void aFullQuotaIsRaisedAndTheSharedLogStaysOpen() throws Exception {
        Machine machine = network.machine(2);
        machine.succeed("log append own " + "x".repeat(4_000));
        network.pass("proposal new --module-settings log={\"maxBytes\":\"4000\"}");
        Advice full = Advice.await(machine.client(), "exhausted", "in the module log");
        assertThat(machine.run("log append own more").status()).isOne();

        network.pass(full.command("proposal new --module-settings 'log={\"maxBytes\":\"N\"}'", "N", "5000000"));

        Advice.awaitNone(machine.client(), "exhausted", "module log");
        machine.succeed("log append own more");
    }

    @Test
    void aSpentStorageBudgetRefillsFasterAndNoOtherRunsLow() throws Exception {
        Machine machine = network.machine(3);
        network.pass("proposal new --set storage-budget-bytes=300000");
        network.awaitNextEpoch();
        String write = "kv put junk " + "x".repeat(30_000);
        CommandResult written;
        do {
            written = machine.run(write);
        } while (written.status() == 0);
        assertThat(written.err()).contains("propose a shorter storage-budget-period");
        String shorten = "proposal new --set storage-budget-period=DURATION";
        Advice.await(network.machine(1).client(), "low", "left: validator-3").says(shorten);

        network.pass(
                Advice.await(machine.client(), "exhausted", "storage budget").command(shorten, "DURATION", "1s"));

        Advice.awaitNone(machine.client(), "exhausted", "budget");
        Advice.awaitNone(network.machine(1).client(), "low", "budget");
        machine.succeed(write);
    }

    @Test
    void proposalsThatWillNotPassAreWithdrawn() throws Exception {
        Machine machine = network.machine(2);
        List<String> open = new ArrayList<>();
        while (!machine.run("diagnose").out().contains("open proposals")) {
            open.add(machine.succeed(
                    "proposal new --json --force --set-stake validator-2=" + (200 + open.size()) + AS_OWNER));
        }

        String id = Rpc.JSON.readTree(open.get(0)).path("id").asString();
        machine.succeed(
                Advice.await(machine.client(), "low", "open proposals").command("proposal withdraw ID", "ID", id)
                        + AS_OWNER);

        Advice.awaitNone(machine.client(), "low", "open proposals");
    }

    @Test
    void aTokenThatExpiresSoonIsReplaced() throws Exception {
        Machine machine = network.machine(4);
        machine.succeed("token create old --scope read --expires 2d --out " + machine.file("old.token"));
        machine.close();
        machine.follow("sed -Ei 's/(\"createdMillis\" *: *)[0-9]+/\\11/' data/tokens/old*");
        machine.start(AT_ONCE);
        Advice expiring = Advice.await(machine.client(), "low", "expire soon");

        assertThat(machine.succeed(expiring.command("token list"))).contains("old");
        machine.succeed("token create new --scope read --expires 90d --out " + machine.file("new.token"));
        machine.succeed("token revoke old");

        Advice.awaitNone(machine.client(), "low", "expire soon");
        machine.succeed("status --rpc-token-file " + machine.file("new.token"));
        double refused = machine.node().metric("rpc_refused_tokens_total").orElse(0);
        assertThat(machine.run("status --rpc-token-file " + machine.file("old.token"))
                        .status())
                .isOne();
        assertThat(machine.node().metric("rpc_refused_tokens_total").orElseThrow())
                .isGreaterThan(refused);
    }

    /** It comes last, because the validators remove their blocks. */
    @Test
    @Order(Integer.MAX_VALUE)
    @SuppressWarnings("try") // a machine can start again after it was closed
    void aFurtherNodeGetsAKeyThenAnotherAndThenASnapshot() throws Exception {
        Machine member = network.machine(1);
        Map<String, String> archive = Map.of("name", "archive", "validator", "false", "pruning", "archive");
        try (Machine further = new Machine(directory.resolve("net"), "further")) {
            further.follow("cp -a ../validator-1/{genesis.json,node.toml,passphrase,owner,owner-passphrase} .");
            further.start(archive);
            addNodeKey(further, Advice.await(further.client(), "refused", "belongs to no member"));
            further.awaitBlockAbove(member.height());

            String file = "data/keystore/node.json";
            member.succeed("member revoke-key " + further.key(file).publicKey().toHex() + AS_OWNER);
            further.restart(archive);
            Advice revoked = Advice.await(further.client(), "refused", "is revoked");
            assertThat(network.machine(2).succeed(revoked.command("member show") + " validator-1"))
                    .containsPattern("member +validator-1, active");
            further.close();
            Files.delete(further.file(file));
            further.succeed(revoked.command("key generate --purpose node") + AS_OPERATOR);
            addNodeKey(further, revoked);

            for (int number = 1; number <= 4; number++) {
                network.machine(number)
                        .succeed("snapshot create --rpc "
                                + network.machine(number).client().url());
                network.machine(number).node().node().removeOld(1).get(1, TimeUnit.MINUTES);
            }
            for (String metric : List.of("snapshots_saved_total", "snapshot_offered_height", "storage_size_bytes")) {
                member.client().await(metric, () -> member.node().metric(metric).orElseThrow() > 0);
            }
            further.start(archive);
            Advice.await(further.client(), "left_behind", "").says("start it once with --discard-history");
            further.restart(
                    Map.of("name", "archive", "validator", "false", "pruning", "archive", "discard-history", "true"));
            // The daemon would restart by itself.
            further.node().node().restored().get(2, TimeUnit.MINUTES);
            further.restart(archive);
            further.awaitBlockAbove(member.height());
            assertThat(further.succeed("log read @orders")).contains("one");
        }
    }

    private void addNodeKey(Machine further, Advice advice) throws Exception {
        Machine member = network.machine(1);
        Files.deleteIfExists(further.file("proof.json"));
        further.succeed(advice.command("member prove-key --role node") + " --key-file data/keystore/node.json"
                + PASSPHRASE + " --member validator-1 --owner " + owner(member) + " --out proof.json");
        further.follow("quorate " + advice.command("member add-key") + " proof.json" + AS_OWNER, member);
    }

    private String owner(Machine machine) throws InterruptedException {
        return network.machine(1)
                .client()
                .result("member.get", Map.of("name", machine.name()))
                .at("/member/owner")
                .asString();
    }
}
