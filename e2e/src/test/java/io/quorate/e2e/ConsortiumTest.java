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
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.values.KvOperation;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.config.GenesisFile;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The life of a network of organisations, with real processes and secret keys, under load: ceremony, admission, a leaked
 * key, a parameter, an upgrade with one node late, an expulsion, and a new node that executes all of it.
 */
class ConsortiumTest {
    private static final Path ESCROW =
            Path.of("target/examples/escrow/target/escrow.jar").toAbsolutePath();
    private static final List<String> FOUNDERS = List.of("org-a", "org-b", "org-c", "org-d");

    @TempDir
    private Path directory;

    private final Map<String, Host> hosts = new LinkedHashMap<>();
    private final AtomicBoolean ended = new AtomicBoolean();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final ExecutorService clients = Executors.newCachedThreadPool();
    private Future<?> load;
    private Path genesis;
    private Path secondVersion;

    /** The files, ports and process of one node. */
    private final class Host {
        final String name;
        final Path files;
        final int port = TestPorts.free();
        final Rpc rpc = new Rpc(TestPorts.free());
        NodeProcess process;
        String ownerKey = "owner.json";

        Host(String name) throws IOException {
            this.name = name;
            this.files = Files.createDirectories(directory.resolve(name));
            Files.setPosixFilePermissions(
                    Files.writeString(file("passphrase"), "the passphrase of " + name + "\n"),
                    PosixFilePermissions.fromString("rw-------"));
            hosts.put(name, this);
        }

        Path file(String path) {
            return files.resolve(path);
        }

        String keystore() {
            return " --base-path " + file("data") + " --passphrase-file " + file("passphrase");
        }

        /** Runs a command against this node. */
        String run(String command) {
            return quorate(command + " --rpc " + rpc.url());
        }

        /** Runs a command as this member's owner, through the node of org-a. */
        String asOwner(String command) {
            return host("org-a")
                    .run(command + " --owner-key " + file(ownerKey) + " --passphrase-file " + file("passphrase"));
        }

        Signer key(String file) {
            return KeyFiles.load("--key", file(file), Optional.of(file("passphrase")), Terminal.system());
        }

        QuorateClient client() {
            return new QuorateClient(RpcClient.at(rpc.url().toString()).connection());
        }

        void start(String options, Path... jars) throws IOException, InterruptedException {
            if (process != null) {
                process.requestStop();
                process.awaitEnd();
            }
            String words = "--name " + name + " --exit-with-parent --chain " + genesis + keystore()
                    + " --listen-addr 127.0.0.1 --port " + port
                    + " --rpc-port " + rpc.url().getPort() + " --prometheus-port 0 " + options
                    + Stream.of(jars).map(jar -> " --module " + jar).collect(Collectors.joining());
            process = NodeProcess.start(directory, name, List.of(words.split(" ", -1)));
        }

        long height() throws InterruptedException {
            assertThat(process.isAlive()).as("%s", process).isTrue();
            try {
                return rpc.answer("chain.head", Map.of()).at("/result/height").asLong();
            } catch (IOException e) {
                return 0;
            }
        }

        void awaitNewBlock() throws InterruptedException {
            long target = host("org-a").height();
            // How long it takes to catch up depends on the load, so only a lack of progress fails.
            for (long reached = height(); reached <= target; reached = height()) {
                long last = reached;
                await(name + " to pass block " + last, () -> height() > last);
            }
        }

        /** Restarts the validator with both jars. The next one may stop only once this one votes again. */
        void upgrade() throws IOException, InterruptedException {
            start("--validator", ESCROW, secondVersion);
            awaitVoting();
        }

        void awaitVoting() throws InterruptedException {
            awaitNewBlock();
            await(
                    name + " to sign",
                    () -> rpc.result("consensus.health", Map.of())
                            .path("signing")
                            .asText()
                            .equals("SIGNING"));
        }

        /** Reads this node's own state, also while no block becomes final. */
        JsonNode read(String method, Map<String, Object> parameters) throws InterruptedException {
            Map<String, Object> all = new LinkedHashMap<>(parameters);
            all.put("consistency", "stale");
            return rpc.result(method, all);
        }

        String log() {
            return process.out() + process.err();
        }

        @Override
        public String toString() {
            return String.valueOf(process);
        }
    }

    @AfterEach
    void stop() {
        ended.set(true);
        clients.shutdownNow();
        hosts.values().stream().filter(host -> host.process != null).forEach(host -> host.process.close());
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void fourOrganisationsGovernTheirNetworkWithoutLosingAWrite() throws Exception {
        secondVersion = buildSecondVersion();
        holdTheCeremony();
        load = clients.submit(this::write);

        admitAFifth();
        revokeALeakedKey();
        changeTheBlockInterval();
        upgradeWithOneNodeLate();
        expelAMemberThatResists();

        ended.set(true);
        load.get();
        syncANewNodeFromGenesis();
    }

    private void holdTheCeremony() throws Exception {
        genesis = directory.resolve("genesis.json");
        StringBuilder members = new StringBuilder();
        for (String name : FOUNDERS) {
            members.append(" --member ").append(writeMemberFile(new Host(name)));
        }
        quorate("genesis new --name consortium --epoch-duration 5s --block-interval 1s --module " + ESCROW
                + " --module-settings escrow={\"balances\":{\"org-a\":100}}" + members + " --out " + genesis);
        for (String name : FOUNDERS) {
            quorate("genesis verify " + genesis + " --member " + host(name).file("member.json"));
        }
        // The members find each other by the addresses in their files. The node that takes the load is never restarted.
        host("org-a").start("--validator", ESCROW, secondVersion);
        for (String name : FOUNDERS.subList(1, 4)) {
            host(name).start("--validator", ESCROW);
        }
        for (String name : FOUNDERS) {
            host(name).awaitVoting();
        }
    }

    private Path writeMemberFile(Host host) {
        quorate("member new --name " + host.name + " --address /ip4/127.0.0.1/tcp/" + host.port + " --owner-key "
                + host.file("owner.json") + " --owner-passphrase-file " + host.file("passphrase") + host.keystore()
                + " --out " + host.file("member.json"));
        return host.file("member.json");
    }

    private void admitAFifth() throws Exception {
        Host fifth = new Host("org-e");
        Path file = writeMemberFile(fifth);
        fifth.start("--validator", ESCROW, secondVersion);
        await("the refusal of the unknown node", () -> fifth.log().contains("refused by the peer"));

        decide("--admit " + file + " --stake 100", "org-a", "org-b", "org-c");

        fifth.awaitNewBlock();
        fifth.run("validator join" + fifth.keystore());
        awaitSet("org-a", "org-b", "org-c", "org-d", "org-e");
    }

    private void revokeALeakedKey() throws Exception {
        Host victim = host("org-b");
        quorate("key generate --purpose account --base-path " + victim.file("laptop") + " --passphrase-file "
                + victim.file("passphrase"));
        String file = "laptop/keystore/account.json";
        Signer leaked = victim.key(file);
        victim.asOwner("member add-key " + prove(victim, file, "operator"));
        assertThat(put(host("org-a").client(), leaked, "org-b/stolen")).isInstanceOf(Submission.Final.class);

        // The owner key stays offline, and another member's node carries the request.
        Path request = victim.file("request.json");
        Path signed = victim.file("signed.json");
        victim.run("member revoke-key " + leaked.publicKey().toHex() + " --member org-b --out " + request);
        quorate("member sign " + request + " --yes --chain " + genesis + " --owner-key " + victim.file("owner.json")
                + " --passphrase-file " + victim.file("passphrase") + " --out " + signed);
        host("org-a").run("member submit " + signed);

        assertThatThrownBy(() -> put(host("org-a").client(), leaked, "org-b/stolen"))
                .hasMessageContaining("was revoked");
    }

    private Path prove(Host host, String keyFile, String role) throws InterruptedException {
        String owner = host("org-a")
                .rpc
                .result("member.get", Map.of("name", host.name))
                .at("/member/owner")
                .asText();
        Path proof = host.file(role + "-proof.json");
        quorate("member prove-key --key " + host.file(keyFile) + " --passphrase-file " + host.file("passphrase")
                + " --role " + role + " --member " + host.name + (role.equals("owner") ? "" : " --owner " + owner)
                + " --out " + proof);
        return proof;
    }

    private void changeTheBlockInterval() throws Exception {
        decide("--set block-interval=400ms", "org-b", "org-c", "org-d", "org-e");

        await("the new block interval", () -> blockInterval(host("org-c")) == 400);
    }

    private static long blockInterval(Host host) throws InterruptedException {
        return host.read("chain.parameters", Map.of())
                .findPath("blockIntervalMillis")
                .asLong();
    }

    private void upgradeWithOneNodeLate() throws Exception {
        Host late = host("org-c");
        decide("--upgrade escrow-2 --module " + secondVersion, "org-a", "org-b", "org-d", "org-e");
        await(
                "the warning of the late node",
                () -> late.log().contains("upgrade escrow-2 needs version 2 of module escrow"));
        assertThat(late.run("status")).contains("escrow-2");
        assertThat(balance(host("org-a"), "org-e")).isZero();

        host("org-e").awaitVoting();
        host("org-b").upgrade();
        host("org-d").upgrade();
        await("the migration", () -> balance(host("org-a"), "org-e") == 7);

        long upgraded = host("org-a").height();
        await("blocks without the late node", () -> host("org-a").height() > upgraded + 5);
        assertThat(late.height()).as("it serves what it has").isBetween(1L, upgraded);
        assertThat(late.rpc.get("/health").body()).contains("escrow-2");
        late.upgrade();
    }

    private static long balance(Host host, String member) throws InterruptedException {
        return host.read("module.query", Map.of("module", "escrow", "query", Map.of("balance", member)))
                .findPath("amount")
                .asLong();
    }

    /** It writes without pause, proposes to expel another, changes its owner key halfway, and keeps its node running. */
    private void expelAMemberThatResists() throws Exception {
        Host rogue = host("org-d");
        Signer operator = rogue.key("data/keystore/account.json");
        Future<?> flood = clients.submit(() -> {
            QuorateClient client = host("org-b").client();
            while (true) {
                put(client, operator, "org-d/noise");
            }
        });
        String id = propose("--expel org-d", "org-a");
        String revenge = propose("--expel org-a", "org-d");
        quorate("key generate --purpose account --base-path " + rogue.file("new") + " --passphrase-file "
                + rogue.file("passphrase"));
        rogue.asOwner("member replace-owner " + prove(rogue, "new/keystore/account.json", "owner"));
        rogue.ownerKey = "new/keystore/account.json";
        rogue.asOwner("proposal approve " + revenge);

        approve(id, "org-b", "org-c", "org-e");

        assertThatThrownBy(flood::get).hasMessageContaining("member org-d, which was expelled");
        awaitSet("org-a", "org-b", "org-c", "org-e");
        await("the end of its connections", () -> !host("org-a").run("peers").contains("org-d"));
        assertThat(host("org-a").run("proposal show " + revenge)).contains("open");
        rogue.process.kill();
    }

    /** Its only bootnode is that of org-e, which genesis does not know. */
    private void syncANewNodeFromGenesis() throws Exception {
        Host fresh = new Host("archive");
        Host sponsor = host("org-e");
        Files.copy(
                sponsor.file("passphrase"),
                fresh.file("passphrase"),
                StandardCopyOption.REPLACE_EXISTING,
                StandardCopyOption.COPY_ATTRIBUTES);
        quorate("key generate --purpose node" + fresh.keystore());
        sponsor.asOwner("member add-key "
                + prove(sponsor, fresh.file("data/keystore/node.json").toString(), "node"));
        String bootnode = "/ip4/127.0.0.1/tcp/" + sponsor.port + "/p2p/"
                + PeerIds.of(sponsor.key("data/keystore/node.json").publicKey());

        fresh.start("--bootnodes " + bootnode, ESCROW, secondVersion);
        fresh.awaitNewBlock();

        assertThat(acknowledged).hasPositiveValue();
        for (int number = 0; number < acknowledged.get(); number++) {
            assertThat(fresh.read("kv.get", Map.of("key", "org-a/load-" + number))
                            .path("value")
                            .asText())
                    .as("write %s", number)
                    .isEqualTo("x");
        }
        assertThat(balance(fresh, "org-e")).isEqualTo(7);
        assertThat(blockInterval(fresh)).isEqualTo(400);
        assertThat(fresh.rpc.result("chain.head", Map.of()).path("oldestHeight").asLong(-1))
                .isBetween(0L, 1L);
        assertThat(fresh.rpc
                        .result("consensus.evidence", Map.of())
                        .path("penaltyCount")
                        .asInt(-1))
                .isZero();
    }

    // ---- load

    /** Writes one new key after the other. Each must become final and succeed. */
    private Void write() throws Exception {
        Signer operator = host("org-a").key("data/keystore/account.json");
        QuorateClient client = host("org-a").client();
        while (!ended.get()) {
            assertThat(put(client, operator, "org-a/load-" + acknowledged.get()))
                    .isInstanceOf(Submission.Final.class);
            acknowledged.incrementAndGet();
        }
        return null;
    }

    private Submission put(QuorateClient client, Signer sender, String key) throws Exception {
        Operation put = new KvOperation.PutValue(key, Bytes.of(new byte[] {'x'}), Optional.empty());
        Transaction transaction = new TransactionBuilder(
                        GenesisFile.read(genesis).chain(), client.expiry(Duration.ofMinutes(5)))
                .add(put)
                .sign(sender);
        return client.submit(transaction, Duration.ofMinutes(1));
    }

    // ---- commands

    private void decide(String actions, String opener, String... others) {
        approve(propose(actions, opener), others);
    }

    private String propose(String actions, String opener) {
        return host(opener)
                .asOwner("proposal new " + actions)
                .lines()
                .findFirst()
                .orElseThrow()
                .substring("proposal ".length());
    }

    private void approve(String id, String... members) {
        String said = "";
        for (String member : members) {
            assertThat(said).doesNotContain("executed");
            said = host(member).asOwner("proposal approve " + id);
        }
        assertThat(said).contains("executed");
    }

    private static String quorate(String line) {
        CommandResult result = CommandResult.of(line.split(" ", -1));
        assertThat(result.status()).as("%s: %s", line, result).isZero();
        return result.out();
    }

    private Host host(String name) {
        return hosts.get(name);
    }

    private void awaitSet(String... names) throws InterruptedException {
        await(
                "the set " + List.of(names),
                () -> List.of(names)
                        .equals(host("org-a")
                                .rpc
                                .result("consensus.validators", Map.of())
                                .path("validators")
                                .findValuesAsText("name")));
    }

    private void await(String what, Await.Condition condition) throws InterruptedException {
        Await.until(what, hosts::toString, condition);
    }

    /** The example's jar with version 2 of its module, whose migration gives org-e a balance. */
    private Path buildSecondVersion() throws IOException {
        String source = Files.readString(Path.of("../examples/escrow/src/main/java/example/escrow/Escrow.java"))
                .replaceFirst("NAME,\\s+1,", "NAME, 2,")
                .replaceFirst(
                        "@Override",
                        "public void migrate(Store store, int from) { add(store, \"org-e\", 7); } @Override");
        Path build = Files.createDirectories(directory.resolve("escrow-2"));
        Path file = Files.writeString(build.resolve("Escrow.java"), source);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "--release",
                                "17",
                                "-cp",
                                ESCROW + ":" + Shell.classPath(),
                                file.toString()))
                .isZero();
        Path jar = Files.copy(ESCROW, directory.resolve("escrow-2.jar"));
        try (FileSystem zip = FileSystems.newFileSystem(jar)) {
            Files.copy(
                    build.resolve("Escrow.class"),
                    zip.getPath("example/escrow/Escrow.class"),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        return jar;
    }
}
