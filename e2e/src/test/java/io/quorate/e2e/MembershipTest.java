package io.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.chain.module.Operation;
import io.quorate.cli.CommandResult;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.QuorateClient;
import io.quorate.client.Submission;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.ledger.values.KvOperation;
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
    private static final Duration WAIT = Duration.ofSeconds(60);

    @TempDir
    private Path directory = Path.of("");

    private final List<String> blocks = new ArrayList<>();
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
        blocks.addAll(Document.of("membership.md").blocks("sh"));
        Path net = directory.resolve("net");
        succeed("testnet", "--validators", "4", "--epoch-duration", "5s", "--output", net.toString());
        for (int number = 1; number <= 4; number++) {
            start("validator-" + number);
        }
        List<Machine> founders = List.copyOf(machines);
        awaitSet("validator-1", "validator-2", "validator-3", "validator-4");

        AtomicBoolean ended = new AtomicBoolean();
        ExecutorService pool = Executors.newSingleThreadExecutor();
        try {
            ChainId chain = GenesisFile.read(net.resolve("genesis.json")).chain();
            Future<Integer> load = pool.submit(() -> write(founders.get(0).client(), chain, ended));

            Machine fifth = newcomer(5);
            admit(fifth, founders);
            String key = rotate(founders.get(3));
            awaitSet("validator-1", "validator-2", "validator-3", "validator-4", "validator-5");
            awaitVote("validator-4", key);

            List<Machine> present = List.copyOf(machines);
            List<Machine> two = List.of(newcomer(6), newcomer(7));
            for (Machine machine : two) {
                admit(machine, present);
            }
            awaitSet(IntStream.rangeClosed(1, 7)
                    .mapToObj(number -> "validator-" + number)
                    .toArray(String[]::new));

            for (Machine machine : machines.subList(0, 3)) {
                String said = run(3, machine, "");
                assertThat(said).containsPattern("the validator is out of the set from epoch \\d+");
            }
            awaitSet("validator-4", "validator-5", "validator-6", "validator-7");
            // Only those that joined sign now, with the one that stayed.
            long height = height(fifth);
            Await.until("blocks of the new set", this::toString, () -> height(fifth) > height + 3);

            ended.set(true);
            assertThat(load.get()).as("transactions, all final").isPositive();
            JsonNode evidence = fifth.client().result("consensus.evidence", Map.of());
            assertThat(evidence.path("penaltyCount").asInt(-1)).isZero();
        } finally {
            ended.set(true);
            pool.shutdownNow();
        }
    }

    /** signatures.md, Move a running chain to another scheme. */
    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void allValidatorsMoveToAnotherSchemeUnderLoad() throws Exception {
        blocks.addAll(Document.of("membership.md").blocks("sh"));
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
            ChainId chain = GenesisFile.read(net.resolve("genesis.json")).chain();
            Future<Integer> load = pool.submit(() -> write(machines.get(0).client(), chain, ended));
            assertThat(keyLengths()).containsOnly(32);
            assertThat(GenesisFile.read(net.resolve("genesis.json")).members())
                    .allMatch(member -> member.accountKey().length() == PublicKey.ADDRESS_BYTES);

            for (Machine machine : machines) {
                assertThat(run(4, machine, "")).containsPattern("key [0-9a-f]{3968} is active from epoch \\d+");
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
                    "--key=load",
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
    private static int write(Rpc client, ChainId chain, AtomicBoolean ended) throws Exception {
        QuorateClient node =
                new QuorateClient(RpcClient.at(client.url().toString()).connection());
        int count = 0;
        while (!ended.get()) {
            count++;
            Operation put = new KvOperation.PutValue("load", Bytes.of(new byte[] {(byte) count}), Optional.empty());
            Submission answer = node.submit(
                    new TransactionBuilder(chain, node.expiry(Duration.ofMinutes(5)))
                            .add(put)
                            .sign(DevelopmentKeys.EVE.account().signer()),
                    WAIT);
            assertThat(answer).as("write %s", count).isInstanceOf(Submission.Final.class);
        }
        return count;
    }

    /** The first two steps: a new organisation makes keys and starts a node. */
    private Machine newcomer(int number) throws IOException, InterruptedException {
        String name = "validator-" + number;
        Path files = Files.createDirectories(directory.resolve("net").resolve(name));
        Files.setPosixFilePermissions(
                Files.writeString(files.resolve("passphrase"), "the passphrase of " + name + "\n"),
                PosixFilePermissions.fromString("rw-------"));
        Files.copy(directory.resolve("net/genesis.json"), files.resolve("genesis.json"));
        runLines(blocks.get(0), files);
        return start(name);
    }

    /** The last two steps: a quorum grants stake, and the newcomer joins. */
    private void admit(Machine newcomer, List<Machine> present) throws IOException {
        String account = Rpc.JSON
                .readTree(succeed("key", "inspect", "--json", "--base-path", data(newcomer.files())))
                .path("accountPublicKey")
                .asText();
        String said = run(1, present.get(0), account);
        assertThat(said).contains("signed:   " + present.get(0).name() + "\n", "missing:  validator-2");
        int quorum = (2 * present.size() + 2) / 3;
        for (Machine machine : present.subList(1, quorum)) {
            assertThat(said).doesNotContain("granted:");
            said = run(1, machine, account);
        }
        assertThat(said).startsWith("granted: ");
        assertThat(run(1, present.get(quorum), account))
                .as("one more has no effect")
                .startsWith("granted: ");
        assertThat(run(2, newcomer, account)).containsPattern(newcomer.name() + " is active from epoch \\d+; epoch ");
    }

    /** Replaces the key of a running validator, and returns the new one. */
    private String rotate(Machine machine) {
        String said = run(4, machine, "");
        Matcher key =
                Pattern.compile("key ([0-9a-f]{64}) is active from epoch \\d+").matcher(said);
        assertThat(key.find()).as(said).isTrue();
        return key.group(1);
    }

    // ---- commands

    /** Runs a block of the page on a machine. */
    private String run(int block, Machine machine, String account) {
        String lines = blocks.get(block)
                .replace("ACCOUNTKEY", account)
                .replace("validator-5", machine.name())
                .replaceAll(
                        "(?m)^(quorate validator .*)$",
                        "$1 --rpc " + machine.client().url())
                .replaceAll(
                        "(?m)^quorate key rotate$",
                        "$0 --rpc " + machine.client().url() + " --rpc-token-file "
                                + machine.files().resolve("data/rpc-token"));
        return runLines(lines, machine.files());
    }

    private static String runLines(String lines, Path files) {
        StringBuilder out = new StringBuilder();
        for (String line : lines.strip().split("\n", -1)) {
            assertThat(line).startsWith("quorate ");
            out.append(succeed(Stream.of(line.substring("quorate ".length()).split(" ", -1))
                    .map(word -> word.equals("data") || word.equals("passphrase") ? files.resolve(word) + "" : word)
                    .toArray(String[]::new)));
        }
        return out.toString();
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
