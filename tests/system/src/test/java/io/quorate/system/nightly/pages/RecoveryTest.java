package io.quorate.system.nightly.pages;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.quorate.network.LogCapture;
import io.quorate.node.cluster.Await;
import io.quorate.node.rpc.CounterModule;
import io.quorate.system.support.Document;
import io.quorate.system.support.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Walks through the pages on recovery with four validators that have secret keys. A machine that fails is a node that
 * stops; the test network tests crashes.
 */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class RecoveryTest {

    static final List<String> PAGES = List.of("operate/recovery.md", "operate/chain-restart.md", "operate/storage.md");

    private static final String UNPACK = "quorate key restore --in node.backup --passphrase-file passphrase\n";

    /** The blocks of the pages, in order. */
    private enum Step {
        BACK_UP,
        CHECK_BACKUP,
        RESTORE,
        CHECK_VOTES,
        NEW_NODE_KEY,
        NEW_KEY,
        REPLACE_KEY,
        DIAGNOSE,
        EXPORT,
        PLAN,
        APPLY,
        CHANGE_OVER,
        FOLLOW,
        SYNC_SNAPSHOT,
        COPY_SNAPSHOT,
        CHECK_DISK
    }

    /** The steps of the first test. The second follows all others. */
    private static final EnumSet<Step> WITHOUT_RESTART = EnumSet.range(Step.BACK_UP, Step.DIAGNOSE);

    private final Set<Step> followed = EnumSet.noneOf(Step.class);

    @AutoClose
    private final LogCapture log = new LogCapture("quorate", Level.INFO);

    private List<Machine> all = List.of();
    private Machine one;
    private Machine two;
    private Machine three;
    private Machine four;

    @BeforeEach
    void startANetworkWithBackups(@TempDir Path directory) throws Exception {
        all = Machine.testnet(directory, 4, Machine.SHORT_EPOCHS);
        one = all.get(0);
        two = all.get(1);
        three = all.get(2);
        four = all.get(3);
        for (Machine machine : all) {
            machine.follow(lines(Step.BACK_UP));
            machine.start(Map.of());
        }
        awaitBlocks(one, two, three, four);
        one.succeed("kv put colour blue");
    }

    @AfterEach
    void stop() {
        all.forEach(Machine::close);
    }

    @Test
    void aDiskThenTwoMachinesThenAKeyAreReplaced() throws Exception {
        String write = giveServicesTo(two);
        loseDisk(two);
        two.follow("rm tls-cert.pem tls-key.pem counter.jar");
        assertThat(two.follow(lines(Step.RESTORE))).contains("disabled  shop (write:validator-2/shop)");
        awaitBlocks(two);
        assertThat(two.run(write).err()).contains("quorate token create shop --confirm");
        two.succeed("token create --confirm-all");
        two.succeed(write);
        two.follow(lines(Step.CHECK_VOTES));

        startFromAnOldCopy(two);

        loseDisk(three);
        loseDisk(four);
        String diagnose = lines(Step.DIAGNOSE).strip().substring("quorate ".length());
        Await.until("the halt", all::toString, () -> one.run(diagnose).out().contains("no_quorum"));
        assertThat(one.run(diagnose).status()).isOne();
        assertThat(one.run(diagnose).out()).containsPattern("start validator-3.*validator-4");
        three.follow(lines(Step.RESTORE));
        awaitBlocks(one, three); // so both restored validators sign
        four.follow(lines(Step.RESTORE));
        awaitBlocks(four);

        four.close();
        four.follow("rm data/keystore/consensus.json data/keystore/node.json");
        followAsOwnerOfFour(Step.NEW_NODE_KEY);
        four.follow(lines(Step.NEW_KEY));
        awaitBlocks(four);
        Await.until(
                "the wrong key to be noticed",
                all::toString,
                () -> four.run(diagnose).out().contains("docs/operate/recovery.md#a-key-is-lost"));
        List<String> before = four.client().validators("publicKey");
        followAsOwnerOfFour(Step.REPLACE_KEY);
        Await.until(
                "the new key to be in the set",
                all::toString,
                () -> !four.client().validators("publicKey").equals(before));
        Await.until(
                "the node to report that it has its key",
                all::toString,
                () -> !four.succeed("status").contains("without its key"));
        one.close();
        awaitBlocks(four); // so the new key signs

        assertThat(four.succeed("kv get validator-1/colour")).contains("blue");
        four.client().assertNobodyIsPunished();
        assertThat(followed).containsAll(WITHOUT_RESTART);
    }

    @Test
    void twoSurvivorsAtDifferentHeightsRestartTheChain() throws Exception {
        one.succeed("instance register ann --prefix lunch");
        one.succeed("instance register ben");
        one.succeed("decision open chair --secret --total-instances 1 --commits-until 20s --reveals-until 1h");
        one.succeed("decision commit --instance ann --decision chair --value red --ballots ballots");
        one.succeed("receipt --key validator-1/colour --out before.receipt");
        two.close();
        one.succeed("vote --instance ann --decision lunch --value soup");
        loseDisk(three);
        four.close();
        one.close();

        one.follow(lines(Step.EXPORT));
        two.follow(lines(Step.EXPORT));
        assertThat(Files.mismatch(one.file("last.snapshot"), two.file("last.snapshot")))
                .isNotNegative();
        two.follow("cp ../validator-1/last.snapshot .");
        for (Step step : List.of(Step.PLAN, Step.APPLY, Step.CHANGE_OVER)) {
            one.follow(lines(step));
            two.follow(lines(step));
        }
        awaitBlocks(one, two);

        assertThat(two.succeed("kv get validator-1/colour")).contains("blue");
        assertThat(one.run("vote --instance ann --decision lunch --value stew").err())
                .contains("ALREADY_VOTED");
        assertThat(one.succeed("vote --instance ben --decision lunch --value soup"))
                .contains("decided: \"soup\"");
        one.succeed("verify before.receipt --chain old-genesis.json");
        assertThat(one.run("verify before.receipt --chain genesis.json").status())
                .isEqualTo(1);
        one.succeed("receipt --key validator-1/colour --out after.receipt");
        one.succeed("verify after.receipt --chain genesis.json");

        four.start(Map.of());
        Await.until(
                "the old node to be refused",
                all::toString,
                () -> log.lines().stream().anyMatch(line -> line.contains("different chain")));
        assertThat(four.client().result("net.peers", Map.of()).path("count").asInt(-1))
                .isZero();
        four.close();

        three.follow(UNPACK + "cp ../validator-1/{old-genesis.json,genesis.json,last.snapshot} .");
        three.follow(lines(Step.FOLLOW));
        awaitBlocks(three);
        loseDisk(four);
        four.follow(UNPACK + "cp ../validator-1/genesis.json .");
        four.follow(lines(Step.SYNC_SNAPSHOT));
        awaitBlocks(four);
        assertThat(three.succeed("kv get validator-1/colour")).contains("blue");
        assertThat(four.succeed("kv get validator-1/colour")).contains("blue");
        assertThat(four.run("validator join --base-path data --passphrase-file passphrase")
                        .err())
                .contains("no stake");

        Await.until(
                "the commit deadline",
                all::toString,
                () -> one.client()
                        .result("system.get_state", Map.of("decision", "chair"))
                        .at("/decision/status")
                        .asString()
                        .equals("REVEALING"));
        assertThat(
                        one.succeed(
                                "decision reveal --instance ann --decision chair --ballots ballots --old-chain old-genesis.json"))
                .contains("decided: \"red\"");

        one.close();
        one.follow(lines(Step.COPY_SNAPSHOT));
        one.follow(lines(Step.CHECK_DISK));
        assertThat(followed).containsAll(EnumSet.complementOf(WITHOUT_RESTART));
    }

    /** Adds TLS, a module's jar, an instance and its token, backs them up, and returns a command that needs all but the jar. */
    private String giveServicesTo(Machine machine) throws Exception {
        CounterModule.jar(machine.file("counter.jar"), CounterModule.class);
        machine.succeed("token create shop --scope write:shop --prefix shop- --out " + machine.file("shop.token"));
        machine.follow("""
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=node -addext subjectAltName=IP:127.0.0.1 -keyout tls-key.pem -out tls-cert.pem
                cp tls-cert.pem authority.pem; rm node.backup
                printf '%s\\n' 'rpc-tls-cert = "tls-cert.pem"' 'rpc-tls-key = "tls-key.pem"' 'module = ["counter.jar"]' >> node.toml
                """);
        machine.follow("echo rpc-port = " + machine.client().url().getPort() + " >> node.toml");
        assertThat(machine.follow(lines(Step.BACK_UP))).contains("left out  the signing journal");
        assertThat(machine.follow(lines(Step.CHECK_BACKUP))).contains("is complete and current");
        return "kv put shop-mode open --rpc "
                + machine.client().url().toString().replace("http:", "https:") + " --rpc-ca-file "
                + machine.file("authority.pem") + " --rpc-token-file " + machine.file("shop.token");
    }

    /** A block of the pages. */
    private String lines(Step step) throws IOException {
        followed.add(step);
        List<String> blocks = new ArrayList<>();
        for (String page : PAGES) {
            blocks.addAll(Document.of(page).blocks("sh"));
        }
        assertThat(blocks).hasSameSizeAs(Step.values());
        return blocks.get(List.of(Step.values()).indexOf(step));
    }

    /** Runs a block with the owner key of validator-4, through the node of another member. */
    private void followAsOwnerOfFour(Step step) throws IOException, InterruptedException {
        String owner = one.client()
                .result("member.get", Map.of("name", four.name()))
                .at("/member/owner")
                .asString();
        four.follow(lines(step).replace("org-d", four.name()).replace("OWNERKEY", owner), one);
    }

    private static void loseDisk(Machine machine) throws IOException, InterruptedException {
        machine.close();
        machine.follow("rm -r data genesis.json node.toml");
    }

    /** recovery.md, Starting from an old copy: first while the chain runs, and then while it needs this validator. */
    private void startFromAnOldCopy(Machine machine) throws IOException, InterruptedException {
        machine.close();
        machine.follow("cp -a data old-data");
        machine.start(Map.of());
        awaitBlocks(machine);

        machine.close();
        machine.follow("rm -r data && cp -a old-data data");
        machine.start(Map.of());
        awaitBlocks(machine);
        four.close();
        awaitBlocks(machine);

        machine.close();
        machine.follow("rm -r data && mv old-data data");
        machine.start(Map.of());
        awaitBlocks(machine);
        machine.follow(lines(Step.CHECK_VOTES));
        four.start(Map.of());
        awaitBlocks(four);
    }

    /** Waits until these machines have final blocks above all that exist now. */
    private void awaitBlocks(Machine... machines) throws InterruptedException {
        long highest = all.stream().mapToLong(Machine::height).max().orElseThrow();
        for (Machine machine : machines) {
            machine.awaitBlockAbove(highest + 2);
        }
    }
}
