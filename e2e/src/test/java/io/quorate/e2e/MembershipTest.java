package io.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.chain.module.Operation;
import io.quorate.cli.CommandResult;
import io.quorate.cli.options.KeyFiles;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.QuorateClient;
import io.quorate.client.Submission;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.values.KvOperation;
import io.quorate.node.config.GenesisFile;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ChainId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Walks through membership.md: the validators of a network with secret keys change under load. Eight processes take some
 * minutes for it.
 */
class MembershipTest {
    static final String PAGE = "operate/membership.md";

    private static final Duration WAIT = Duration.ofSeconds(60);

    @TempDir
    private Path directory = Path.of("");

    private final List<String> blocks = new ArrayList<>();
    private final List<String> followed = new ArrayList<>();
    private final List<Machine> machines = new ArrayList<>();
    private Optional<String> bootnode = Optional.empty();

    /** One organisation's node, in a directory as {@code quorate testnet} makes it. */
    private record Machine(String name, Path files, int rpc, NodeProcess process) {
        Rpc client() {
            return new Rpc(rpc);
        }
    }

    @AfterEach
    void stop() {
        machines.forEach(machine -> machine.process().close());
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void fourValidatorsBecomeSevenAndFourAgainUnderLoad() throws Exception {
        blocks.addAll(Document.of(PAGE).blocks("sh"));
        Path net = directory.resolve("net");
        succeed("testnet", "--validators", "4", "--epoch-duration", "5s", "--output", net.toString());
        assembleAndVerifyGenesis(net.resolve("members"));
        for (int number = 1; number <= 4; number++) {
            start("validator-" + number);
        }
        List<Machine> founders = List.copyOf(machines);
        awaitSet("validator-1", "validator-2", "validator-3", "validator-4");

        AtomicBoolean ended = new AtomicBoolean();
        ExecutorService pool = Executors.newSingleThreadExecutor();
        try {
            Future<Integer> load = pool.submit(() -> write(founders.get(0), ended));

            manageKeys(founders.get(1));
            Machine fifth = admit(5, founders);
            String key = rotate(founders.get(3));
            awaitSet("validator-1", "validator-2", "validator-3", "validator-4", "validator-5");
            awaitVote("validator-4", key);

            List<Machine> present = List.copyOf(machines);
            admit(6, present);
            admit(7, List.copyOf(machines));
            awaitSet(IntStream.rangeClosed(1, 7)
                    .mapToObj(number -> "validator-" + number)
                    .toArray(String[]::new));

            for (Machine machine : machines.subList(0, 3)) {
                assertThat(run("validator leave", machine, Map.of())).contains("out of the set");
            }
            awaitSet("validator-4", "validator-5", "validator-6", "validator-7");
            assertThatThrownBy(() -> run("validator join", founders.get(1), Map.of()))
                    .hasMessageContaining("MEMBER_LEFT");

            // Only those that joined sign now, with the one that stayed.
            long height = height(fifth);
            Await.until("blocks of the new set", this::toString, () -> height(fifth) > height + 3);

            ended.set(true);
            assertThat(load.get()).as("transactions, all final").isPositive();
            JsonNode evidence = fifth.client().result("consensus.evidence", Map.of());
            assertThat(evidence.path("penaltyCount").asInt(-1)).isZero();

            assertThat(run("proposal new --expel", fifth, Map.of("org-d", "validator-2")))
                    .containsPattern("expel .*validator-2");
            assertThat(run("proposal parameters", fifth, Map.of())).containsPattern("block.interval.*500");
            assertThat(followed).as("the blocks that were run").containsAll(blocks);
        } finally {
            ended.set(true);
            pool.shutdownNow();
        }
    }

    /** signatures.md, Move a running chain to another scheme. */
    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void allValidatorsMoveToAnotherSchemeUnderLoad() throws Exception {
        blocks.addAll(Document.of(PAGE).blocks("sh"));
        Path net = directory.resolve("net");
        succeed(
                "testnet",
                "--validators",
                "4",
                "--epoch-duration",
                "5s",
                "--scheme",
                "ed25519,ed25519+ml-dsa-65",
                "--output",
                net.toString());
        for (int number = 1; number <= 4; number++) {
            start("validator-" + number);
        }
        AtomicBoolean ended = new AtomicBoolean();
        ExecutorService pool = Executors.newSingleThreadExecutor();
        try {
            Future<Integer> load = pool.submit(() -> write(machines.get(0), ended));
            assertThat(keyLengths()).containsOnly(32);
            assertThat(GenesisFile.read(net.resolve("genesis.json")).members())
                    .allMatch(member -> member.accountKey().length() == PublicKey.ADDRESS_BYTES);

            for (Machine machine : machines) {
                assertThat(run("key rotate", machine, Map.of()))
                        .containsPattern("key [0-9a-f]{3968} is active from epoch \\d+");
            }
            Await.until(
                    "keys of the new scheme only",
                    this::toString,
                    () -> keyLengths().stream().allMatch(length -> length == 1984));
            long height = height(machines.get(3));
            Await.until("blocks of the new set", this::toString, () -> height(machines.get(3)) > height + 3);
            String receipt = directory.resolve("receipt.json").toString();
            succeed(
                    "receipt",
                    "--key=validator-1/load",
                    "--out=" + receipt,
                    "--rpc=" + machines.get(3).client().url());
            assertThat(succeed("verify", receipt, "--chain=" + net.resolve("genesis.json")))
                    .contains("signed with ed25519 and ed25519+ml-dsa-65");

            ended.set(true);
            assertThat(load.get()).as("transactions, all final").isPositive();
        } finally {
            ended.set(true);
            pool.shutdownNow();
        }
    }

    /** Lengths of the validators' keys, in bytes. */
    private List<Integer> keyLengths() throws InterruptedException {
        return machines
                .get(3)
                .client()
                .result("consensus.validators", Map.of())
                .path("validators")
                .findValuesAsText("publicKey")
                .stream()
                .map(key -> key.length() / 2)
                .toList();
    }

    /** Writes one value after the other. Each must become final. */
    private static int write(Machine machine, AtomicBoolean ended) throws Exception {
        ChainId chain =
                GenesisFile.read(machine.files().resolve("genesis.json")).chain();
        Signer operator = KeyFiles.load(
                "--key",
                machine.files().resolve("data/keystore/account.json"),
                Optional.of(machine.files().resolve("passphrase")),
                Terminal.system());
        QuorateClient node = new QuorateClient(
                RpcClient.at(machine.client().url().toString()).connection());
        int count = 0;
        while (!ended.get()) {
            count++;
            Operation put = new KvOperation.PutValue(
                    machine.name() + "/load", Bytes.of(new byte[] {(byte) count}), Optional.empty());
            Submission answer = node.submit(
                    new TransactionBuilder(chain, node.expiry(Duration.ofMinutes(5)))
                            .add(put)
                            .sign(operator),
                    WAIT);
            assertThat(answer).as("write %s", count).isInstanceOf(Submission.Final.class);
        }
        return count;
    }

    /** The ceremony, with the founders' member files. The network runs on their other genesis, which has short epochs. */
    private void assembleAndVerifyGenesis(Path members) {
        Map<String, String> files = Map.of(
                "org-a.json", members.resolve("validator-1.json").toString(),
                "org-b.json", members.resolve("validator-2.json").toString(),
                "org-c.json", members.resolve("validator-3.json").toString(),
                "org-d.json", members.resolve("validator-4.json").toString(),
                "genesis.json", directory.resolve("assembled.json").toString());
        runLines(block("genesis new"), "validator-2", files);
        assertThat(runLines(block("genesis verify"), "validator-1", files)).contains("owner = [", "bootnodes = [");
    }

    /** A new organisation writes its member file, a quorum admits it, and it starts its node and joins. */
    private Machine admit(int number, List<Machine> present) throws IOException, InterruptedException {
        String name = "validator-" + number;
        Path files = Files.createDirectories(directory.resolve("net").resolve(name));
        Files.createDirectories(ownerFiles(name));
        for (Path file : List.of(files.resolve("passphrase"), ownerFiles(name).resolve("passphrase"))) {
            Files.setPosixFilePermissions(
                    Files.writeString(file, "the passphrase in " + file + "\n"),
                    PosixFilePermissions.fromString("rw-------"));
        }
        Files.copy(directory.resolve("net/genesis.json"), files.resolve("genesis.json"));
        runLines(block("member new").replaceAll(" --address \\S+", ""), name, Map.of());

        String said = run(
                "proposal new --admit",
                present.get(0),
                Map.of("org-e.json", files.resolve("org-a.json").toString()));
        assertThat(said)
                .contains("admit member " + name, "approved: " + present.get(0).name() + "\n", "missing:  validator-2");
        Map<String, String> id =
                Map.of("ID", said.lines().findFirst().orElseThrow().substring("proposal ".length()));
        // A validator that joins meanwhile raises the quorum.
        for (int at = 1; !said.contains("status:   executed"); at++) {
            said = run("proposal show", present.get(at), id);
        }

        Machine newcomer = start(name);
        long height = height(present.get(0));
        Await.until(name + " to catch up", this::toString, () -> height(newcomer) > height);
        assertThat(run("validator join", newcomer, Map.of()))
                .containsPattern("is active from (epoch \\d+|a later epoch)");
        return newcomer;
    }

    /** An owner signs offline, adds the key of a second node, and revokes it. */
    private void manageKeys(Machine machine) throws InterruptedException {
        assertThat(run(
                        "member set-addresses",
                        machine,
                        Map.of("/dns4/node.org-a.example/tcp/30333", "/ip4/127.0.0.1/tcp/1")))
                .contains("final in block");
        String owner = machine.client()
                .result("member.get", Map.of("name", machine.name()))
                .at("/member/owner")
                .asText();
        Matcher key = Pattern.compile("add node key (\\p{XDigit}{64})")
                .matcher(run("key generate", machine, Map.of("OWNERKEY", owner)));
        assertThat(key.find()).isTrue();
        assertThat(run("member revoke-key", machine, Map.of("KEY", key.group(1))))
                .contains("final in block");
    }

    /** Replaces the key of a running validator, and returns the new one. */
    private String rotate(Machine machine) {
        String said = run("key rotate", machine, Map.of());
        Matcher key =
                Pattern.compile("key ([0-9a-f]{64}) is active from epoch \\d+").matcher(said);
        assertThat(key.find()).as(said).isTrue();
        return key.group(1);
    }

    // ---- commands

    /** The block of the page that begins with this command. */
    private String block(String command) {
        String found = blocks.stream()
                .filter(block -> block.startsWith("quorate " + command))
                .findFirst()
                .orElseThrow();
        followed.add(found);
        return found;
    }

    /** Runs a block of the page on a machine, with some of its words replaced. */
    private String run(String command, Machine machine, Map<String, String> words) {
        String node = " --rpc " + machine.client().url() + " --rpc-token-file data/rpc-token";
        String lines = block(command)
                .replaceAll("(?m)^quorate (?!key generate|member sign|member prove-key).*$", "$0" + node)
                .replace("member sign", "member sign --yes");
        return runLines(lines, machine.name(), words);
    }

    private String runLines(String lines, String member, Map<String, String> words) {
        StringBuilder out = new StringBuilder();
        for (String line : lines.strip().split("\n", -1)) {
            assertThat(line).startsWith("quorate ");
            out.append(succeed(Stream.of(line.substring("quorate ".length()).split(" ", -1))
                    .map(word -> words.getOrDefault(word, localized(word, member)))
                    .toArray(String[]::new)));
        }
        return out.toString();
    }

    private String localized(String word, String member) {
        return switch (word) {
            case "org-a" -> member;
            case "owner/owner.json" -> ownerFiles(member).resolve("owner.json").toString();
            case "owner-passphrase" -> ownerFiles(member).resolve("passphrase").toString();
            default ->
                word.matches("(second-)?data(/.*)?|passphrase|.*\\.json")
                        ? directory.resolve("net").resolve(member).resolve(word).toString()
                        : word;
        };
    }

    private Path ownerFiles(String member) {
        return directory.resolve("net/owners").resolve(member);
    }

    private static String succeed(String... words) {
        CommandResult result = CommandResult.of(words);
        assertThat(result.status()).as("%s: %s", List.of(words), result).isZero();
        return result.out();
    }

    private static String data(Path files) {
        return files.resolve("data").toString();
    }

    // ---- nodes

    private Machine start(String name) throws IOException, InterruptedException {
        Path files = directory.resolve("net").resolve(name);
        int port = TestPorts.free();
        int rpc = TestPorts.free();
        List<String> words = new ArrayList<>(List.of("--name", name, "--validator", "--exit-with-parent"));
        words.addAll(List.of("--chain", files.resolve("genesis.json").toString()));
        words.addAll(List.of("--base-path", data(files)));
        words.addAll(List.of("--passphrase-file", files.resolve("passphrase").toString()));
        words.addAll(List.of("--listen-addr", "127.0.0.1", "--port", port + "", "--rpc-port", rpc + ""));
        words.addAll(List.of("--prometheus-port", TestPorts.free() + ""));
        bootnode.ifPresent(address -> words.addAll(List.of("--bootnodes", address)));
        Machine machine = new Machine(name, files, rpc, NodeProcess.start(directory, name, words));
        machines.add(machine);
        Await.until(name + " to answer", this::toString, () -> {
            assertThat(machine.process().isAlive()).as(this::toString).isTrue();
            try {
                return machine.client().answer("chain.head", Map.of()).has("result");
            } catch (IOException e) {
                return false;
            }
        });
        if (bootnode.isEmpty()) {
            String peer = Rpc.JSON
                    .readTree(succeed("key", "inspect", "--json", "--base-path", data(files)))
                    .path("peerId")
                    .asText();
            bootnode = Optional.of("/ip4/127.0.0.1/tcp/" + port + "/p2p/" + peer);
        }
        return machine;
    }

    /** Waits until exactly these validators are the set, in any order, as the last machine sees it. */
    private void awaitSet(String... names) throws InterruptedException {
        Machine last = machines.get(machines.size() - 1);
        Await.until("the set " + List.of(names), this::toString, () -> {
            JsonNode set =
                    last.client().result("consensus.validators", Map.of()).path("validators");
            return Stream.of(names)
                    .sorted()
                    .toList()
                    .equals(set.findValuesAsText("name").stream().sorted().toList());
        });
    }

    /** Waits until the last machine has received a vote of a validator with this key. */
    private void awaitVote(String name, String key) throws InterruptedException {
        Machine last = machines.get(machines.size() - 1);
        Await.until("a vote of " + name + " with its new key", this::toString, () -> {
            for (JsonNode validator :
                    last.client().result("consensus.validators", Map.of()).path("validators")) {
                if (validator.path("publicKey").asText().equals(key)) {
                    assertThat(validator.path("name").asText()).isEqualTo(name);
                    return validator.has("lastVote");
                }
            }
            return false;
        });
    }

    private static long height(Machine machine) throws InterruptedException {
        return machine.client().result("chain.head", Map.of()).path("height").asLong();
    }

    @Override
    public String toString() {
        return machines.toString();
    }
}
