package io.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.cli.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Walks through the pages on recovery with four validators that have secret keys. It takes minutes.
 */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class RecoveryTest {
    private static final String START = "quorate --config node.toml";
    private static final Pattern FILE =
            Pattern.compile("(.*-)?data(/.*)?|passphrase|ballots|.*\\.(json|snapshot|toml)");
    private static final Pattern CALL =
            Pattern.compile("(validator|status|diagnose|kv|register|vote|open|commit|reveal|receipt)\\b.*");

    static final List<String> PAGES = List.of(
            "operate/recovery.md",
            "operate/lost-disk.md",
            "operate/lost-key.md",
            "operate/lost-machines.md",
            "operate/chain-restart.md",
            "operate/storage.md");

    /** The blocks of the pages, in order. */
    private enum Step {
        BACK_UP,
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

    @TempDir
    private Path directory = Path.of("");

    private final Machine one = new Machine("validator-1");
    private final Machine two = new Machine("validator-2");
    private final Machine three = new Machine("validator-3");
    private final Machine four = new Machine("validator-4");
    private final List<Machine> all = List.of(one, two, three, four);

    @BeforeEach
    void startANetworkWithBackups() throws Exception {
        assertThat(CommandResult.of(
                                "testnet",
                                "--validators",
                                "4",
                                "--epoch-duration",
                                "5s",
                                "--output",
                                directory.resolve("net").toString())
                        .status())
                .isZero();
        for (Machine machine : all) {
            String settings = Files.readString(machine.file("node.toml"));
            for (Machine peer : all) {
                settings = settings.replace("/dns4/" + peer.name + "/tcp/30333", "/ip4/127.0.0.1/tcp/" + peer.port);
            }
            Files.writeString(
                    machine.file("node.toml"),
                    settings + "listen-addr = \"127.0.0.1\"\nport = " + machine.port
                            + "\nrpc-port = " + machine.rpc.url().getPort() + "\nprometheus-port = " + TestPorts.free()
                            + "\n");
            machine.follow(Step.BACK_UP);
            machine.start("");
        }
        awaitBlocks(one, two, three, four);
        one.succeed("kv put colour blue");
    }

    @AfterEach
    void stop() {
        all.forEach(Machine::kill);
    }

    @Test
    void aDiskThenTwoMachinesThenAKeyAreReplaced() throws Exception {
        two.loseDisk();
        two.follow(Step.RESTORE);
        awaitBlocks(two);
        two.follow(Step.CHECK_VOTES);

        three.loseDisk();
        four.loseDisk();
        String diagnose = lines(Step.DIAGNOSE).get(0).substring("quorate ".length());
        Await.until("the halt", all::toString, () -> one.run(diagnose).status() == 1);
        assertThat(one.run(diagnose).out()).containsPattern("start validator-3.*validator-4");
        three.follow(Step.RESTORE);
        awaitBlocks(one, three); // so both restored validators sign
        four.follow(Step.RESTORE);
        awaitBlocks(four);

        four.kill();
        four.shell("rm data/keystore/validator.json data/keystore/node.json");
        four.followAsOwner(Step.NEW_NODE_KEY, one);
        four.follow(Step.NEW_KEY);
        awaitBlocks(four);
        Await.until(
                "the wrong key to be noticed",
                all::toString,
                () -> four.run(diagnose).out().contains("docs/operate/lost-key.md"));
        List<String> before = consensusKeys(four);
        four.followAsOwner(Step.REPLACE_KEY, one);
        Await.until(
                "the new key to be in the set",
                all::toString,
                () -> !consensusKeys(four).equals(before));
        Await.until(
                "the node to report that it has its key",
                all::toString,
                () -> !four.succeed("status").contains("without its key"));
        one.kill();
        awaitBlocks(four); // so the new key signs

        assertThat(four.succeed("kv get validator-1/colour")).contains("blue");
        JsonNode evidence = four.rpc.result("consensus.evidence", Map.of());
        assertThat(evidence.path("penaltyCount").asInt(-1)).isZero();
        assertThat(followed).containsAll(WITHOUT_RESTART);
    }

    @Test
    void twoSurvivorsAtDifferentHeightsRestartTheChain() throws Exception {
        one.succeed("register ann --prefix lunch");
        one.succeed("register ben");
        one.succeed("open chair --secret --total-instances 1 --commits-until 30s --reveals-until 1h");
        one.succeed("commit --instance ann --decision chair --value red --ballots ballots");
        one.succeed("receipt --key validator-1/colour --out before.json");
        two.kill();
        one.succeed("vote --instance ann --decision lunch --value soup");
        three.loseDisk();
        four.kill();
        one.kill();

        one.follow(Step.EXPORT);
        two.follow(Step.EXPORT);
        assertThat(Files.mismatch(one.file("last.snapshot"), two.file("last.snapshot")))
                .isNotNegative();
        two.shell("cp ../validator-1/last.snapshot .");
        for (Step step : List.of(Step.PLAN, Step.APPLY, Step.CHANGE_OVER)) {
            one.follow(step);
            two.follow(step);
        }
        awaitBlocks(one, two);

        assertThat(two.succeed("kv get validator-1/colour")).contains("blue");
        assertThat(one.run("vote --instance ann --decision lunch --value stew").err())
                .contains("ALREADY_VOTED");
        assertThat(one.succeed("vote --instance ben --decision lunch --value soup"))
                .contains("decided: \"soup\"");
        one.succeed("verify before.json --chain old-genesis.json");
        assertThat(one.run("verify before.json --chain genesis.json").status()).isEqualTo(1);
        one.succeed("receipt --key validator-1/colour --out after.json");
        one.succeed("verify after.json --chain genesis.json");

        four.start("");
        Await.until(
                "the old node to be refused",
                all::toString,
                () -> four.height() > 0 && four.log().contains("different chain"));
        assertThat(four.rpc.result("net.peers", Map.of()).path("count").asInt(-1))
                .isZero();
        four.kill();

        three.shell("tar -xzf backup.tar.gz; cp ../validator-1/{old-genesis.json,genesis.json,last.snapshot} .");
        three.follow(Step.FOLLOW);
        awaitBlocks(three);
        four.loseDisk();
        four.shell("tar -xzf backup.tar.gz; cp ../validator-1/genesis.json .");
        four.follow(Step.SYNC_SNAPSHOT);
        awaitBlocks(four);
        assertThat(three.succeed("kv get validator-1/colour")).contains("blue");
        assertThat(four.succeed("kv get validator-1/colour")).contains("blue");
        assertThat(four.run("validator join --base-path data --passphrase-file passphrase")
                        .err())
                .contains("no stake");

        Await.until(
                "the commit deadline",
                all::toString,
                () -> one.rpc
                        .result("system.get_state", Map.of("decision", "chair"))
                        .at("/decision/status")
                        .asText()
                        .equals("REVEALING"));
        assertThat(one.succeed("reveal --instance ann --decision chair --ballots ballots --old-chain old-genesis.json"))
                .contains("decided: \"red\"");

        one.kill();
        one.follow(Step.COPY_SNAPSHOT);
        one.follow(Step.CHECK_DISK);
        assertThat(followed).containsAll(EnumSet.complementOf(WITHOUT_RESTART));
    }

    private static List<String> consensusKeys(Machine machine) throws InterruptedException {
        return machine.rpc
                .result("consensus.validators", Map.of())
                .path("validators")
                .findValuesAsText("publicKey");
    }

    private List<String> lines(Step step) throws IOException {
        followed.add(step);
        List<String> blocks = new ArrayList<>();
        for (String page : PAGES) {
            blocks.addAll(Document.of(page).blocks("sh"));
        }
        assertThat(blocks).hasSameSizeAs(Step.values());
        return blocks.get(List.of(Step.values()).indexOf(step)).lines().toList();
    }

    /** Waits until these machines have final blocks above all that exist now. */
    private void awaitBlocks(Machine... machines) throws InterruptedException {
        long highest = 0;
        for (Machine machine : all) {
            highest = Math.max(highest, machine.height());
        }
        long goal = highest + 3;
        for (Machine machine : machines) {
            Await.until("blocks on " + machine.name, all::toString, () -> {
                assertThat(machine.process.orElseThrow().isAlive())
                        .as(machine::toString)
                        .isTrue();
                return machine.height() >= goal;
            });
        }
    }

    /** One organisation's node, in a directory as {@code quorate testnet} makes it. */
    private final class Machine {
        private final String name;
        private final int port = TestPorts.free();
        private final Rpc rpc = new Rpc(TestPorts.free());
        private Optional<NodeProcess> process = Optional.empty();

        Machine(String name) {
            this.name = name;
        }

        Path file(String file) {
            return directory.resolve("net").resolve(name).resolve(file);
        }

        /** Runs a block of the page. */
        void follow(Step step) throws IOException, InterruptedException {
            for (String line : lines(step)) {
                if (line.startsWith(START)) {
                    start(line.substring(START.length()));
                } else if (line.startsWith("quorate ")) {
                    succeed(line.substring("quorate ".length())
                            .replace("http://127.0.0.1:9944", rpc.url().toString()));
                } else {
                    shell(line);
                }
            }
        }

        /** Runs a block of the page with this member's owner key, through another member's node. */
        void followAsOwner(Step step, Machine carrier) throws IOException, InterruptedException {
            String owner = carrier.rpc
                    .result("member.get", Map.of("name", name))
                    .at("/member/owner")
                    .asText();
            Path files = directory.resolve("net/owners").resolve(name);
            String node = " --rpc " + carrier.rpc.url() + " --rpc-token-file " + carrier.file("data/rpc-token");
            for (String line : lines(step)) {
                succeed(line.substring("quorate ".length())
                        .replace("org-d", name)
                        .replace("OWNERKEY", owner)
                        .replace("owner/owner.json", files.resolve("owner.json").toString())
                        .replace("owner-passphrase", files.resolve("passphrase") + node));
            }
        }

        void shell(String line) throws IOException, InterruptedException {
            Programs.Ran ran = Shell.in(file("")).run(line);
            assertThat(ran.status()).as("%s: %s", line, ran).isZero();
        }

        CommandResult run(String line) {
            String node =
                    CALL.matcher(line).matches() ? " --rpc " + rpc.url() + " --rpc-token-file data/rpc-token" : "";
            return CommandResult.of(words(line + node).toArray(String[]::new));
        }

        String succeed(String line) {
            CommandResult result = run(line);
            assertThat(result.status()).as(() -> line + ": " + result + this).isZero();
            return result.out();
        }

        private List<String> words(String line) {
            return Stream.of(line.split(" ", -1))
                    .map(word -> FILE.matcher(word).matches() ? file(word).toString() : word)
                    .toList();
        }

        void start(String options) throws IOException {
            process = Optional.of(
                    NodeProcess.start(directory, name, words("--config node.toml --exit-with-parent" + options)));
        }

        void kill() {
            process.ifPresent(NodeProcess::close);
        }

        void loseDisk() throws IOException, InterruptedException {
            kill();
            shell("rm -r data genesis.json node.toml");
        }

        long height() throws InterruptedException {
            try {
                return rpc.answer("chain.head", Map.of()).at("/result/height").asLong();
            } catch (IOException e) {
                return 0;
            }
        }

        String log() {
            return process.map(node -> node.out() + node.err()).orElse("");
        }

        @Override
        public String toString() {
            return "\n" + name + ": " + process;
        }
    }
}
