package io.quorate.system.nightly.pages;

import static io.quorate.system.support.ProductionNetwork.AS_OWNER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.QuorateClient;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.LogCapture;
import io.quorate.node.cluster.Await;
import io.quorate.system.support.Document;
import io.quorate.system.support.Machine;
import io.quorate.system.support.Shell;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows membership.md through the life of a network of organisations with secret keys, under load: ceremony, keys,
 * admission, a parameter, an upgrade with one node late, an expulsion, the departure of the founders, and a new node
 * that executes all of it.
 */
class ConsortiumTest {
    static final String PAGE = "operate/membership.md";

    private static final Path ESCROW =
            Path.of("target/examples/escrow/target/escrow.jar").toAbsolutePath();
    private static final List<String> FOUNDERS = List.of("org-a", "org-b", "org-c", "org-d");
    private static final String OPERATOR_KEY = "data/keystore/operator.json";

    @TempDir
    private Path directory;

    @AutoClose
    private final LogCapture log = new LogCapture("quorate", Level.INFO);

    private final Map<String, Machine> machines = new LinkedHashMap<>();
    private final Set<String> followed = new HashSet<>();
    private List<String> blocks;
    private Map<String, String> bothVersions;

    @AfterEach
    void stop() {
        machines.values().forEach(Machine::close);
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void organisationsGovernTheirNetworkWithoutLosingAWrite() throws Exception {
        blocks = Document.of(PAGE).blocks("sh");
        Path secondVersion = buildSecondVersion();
        bothVersions = Map.of("module", ESCROW + "," + secondVersion);
        holdTheCeremony();

        try (WriteLoad load =
                new WriteLoad(client("org-a"), "org-a", at("org-a").key(OPERATOR_KEY))) {
            manageKeys(at("org-b"));
            admit("org-e", "org-a", "org-b", "org-c");
            rotateTheConsensusKey(at("org-c"));
            upgradeWithOneNodeLate(secondVersion);
            expelAMemberThatResists();
            replaceTheFounders();
            changeTheBlockInterval();
            syncANewNodeFromGenesis(load.finish());
        }
        assertThat(followed).as("the blocks that were run").containsAll(blocks);
    }

    private void holdTheCeremony() throws Exception {
        Machine assembler = newMember("org-a");
        for (String name : FOUNDERS.subList(1, 4)) {
            Files.copy(newMember(name).file(name + ".json"), assembler.file(name + ".json"));
        }
        assembler.follow(block("genesis new") + Machine.SHORT_EPOCHS + " --module " + ESCROW
                + " --module-settings escrow={\"balances\":{\"org-a\":100}}");
        for (String name : FOUNDERS) {
            giveGenesis(at(name));
            assertThat(at(name).follow(block("genesis verify").replace("org-a", name) + " --force"))
                    .contains("quorate --config node.toml --module escrow.jar");
            // The node that takes the load is never restarted, so it has the jar of the upgrade from the start.
            at(name).start(name.equals("org-a") ? bothVersions : Map.of("module", ESCROW.toString()));
        }
        for (String name : FOUNDERS) {
            awaitVoting(at(name));
        }
    }

    /**
     * An owner signs offline, and revokes an operator key that has leaked. Another member's node carries the requests.
     */
    private void manageKeys(Machine machine) throws Exception {
        String offline = block("member set-addresses")
                .replace("/dns4/node.org-a.example/tcp/30333", machine.address())
                .replace("org-a", machine.name());
        assertThat(machine.follow(offline, at("org-a"))).contains("final in block");

        machine.follow(addKey(machine), at("org-a"));
        Signer leaked = machine.key("second-" + OPERATOR_KEY);
        WriteLoad.put(client("org-a"), leaked, machine.name() + "/stolen");

        machine.follow(
                block("member revoke-key").replace("KEY", leaked.publicKey().toHex()), at("org-a"));
        assertThatThrownBy(() -> WriteLoad.put(client("org-a"), leaked, machine.name() + "/stolen"))
                .hasMessageContaining("was revoked");
    }

    /** The node of a newcomer is refused until a quorum has admitted it. It then catches up and joins. */
    private void admit(String name, String... quorum) throws Exception {
        Machine newcomer = newMember(name);
        giveGenesis(newcomer);
        long refusals = logged("refused by the peer");
        // It has no bootnodes, and finds the founders by the addresses in their member files.
        newcomer.start(bothVersions);
        await("the refusal of the unknown node", () -> logged("refused by the peer") > refusals);
        assertThat(newcomer.height()).isZero();

        String proposed = at(quorum[0])
                .follow(block("proposal new --admit")
                        .replace("org-e.json", newcomer.file(name + ".json").toString()));
        assertThat(proposed)
                .contains("admit member " + name, "approved: " + quorum[0] + "\n", "missing:  " + quorum[1]);
        approve(proposed, Arrays.copyOfRange(quorum, 1, quorum.length));

        newcomer.awaitBlockAbove(at("org-a").height());
        await(
                "the node to report that it has caught up",
                () -> newcomer.client()
                        .result("consensus.health", Map.of())
                        .path("finalizing")
                        .asBoolean());
        assertThat(newcomer.follow(block("validator join")))
                .containsPattern("is active from (epoch \\d+|a later epoch)");
        await(
                name + " in the set",
                () -> at("org-a").client().validators("name").contains(name));
        awaitVoting(newcomer);
    }

    private void rotateTheConsensusKey(Machine machine) throws Exception {
        String said = machine.follow(block("key rotate"));
        Matcher key =
                Pattern.compile("key ([0-9a-f]{64}) is active from epoch \\d+").matcher(said);
        assertThat(key.find()).as(said).isTrue();

        await(
                "a vote with the new key",
                () -> at("org-a")
                        .client()
                        .result("consensus.validators", Map.of())
                        .path("validators")
                        .valueStream()
                        .anyMatch(validator ->
                                validator.path("publicKey").asString().equals(key.group(1))
                                        && validator.path("name").asString().equals(machine.name())
                                        && validator.has("lastVote")));
    }

    private void upgradeWithOneNodeLate(Path jar) throws Exception {
        Machine first = at("org-a");
        Machine late = at("org-c");
        String proposed = first.succeed("proposal new --upgrade escrow-2 --at 0s --force --module " + jar + AS_OWNER);
        approveBy(
                block("proposal show").replace("proposal approve", "proposal approve --force"),
                proposed,
                "org-b",
                "org-d",
                "org-e");
        await(
                "the warning of a node without the jar",
                () -> logged("upgrade escrow-2 needs version 2 of module escrow") > 0);
        await("the upgrade in the status", () -> late.run("status").out().contains("escrow-2"));
        assertThat(balance(first, "org-e")).isZero();

        upgrade(at("org-b"));
        upgrade(at("org-d"));
        await("the migration", () -> balance(first, "org-e") == 7);
        long upgraded = first.height();
        first.awaitBlockAbove(upgraded + 5);
        assertThat(late.client().height()).as("it serves what it has").isBetween(1L, upgraded);
        late.client()
                .await(
                        "the upgrade in /health",
                        () -> late.client().get("/health").body().contains("escrow-2"));
        upgrade(late);
    }

    /** Restarts a validator with both jars. The next one may stop only once this one votes again. */
    private void upgrade(Machine machine) throws InterruptedException {
        machine.close();
        machine.start(bothVersions);
        awaitVoting(machine);
    }

    /**
     * It keeps writing, proposes to expel another member, changes its owner key halfway, and keeps its node running.
     */
    private void expelAMemberThatResists() throws Exception {
        Machine rogue = at("org-d");
        try (WriteLoad flood = new WriteLoad(client("org-b"), "org-d", rogue.key(OPERATOR_KEY))) {
            String proposed = at("org-a").follow(block("proposal new --expel"));
            assertThat(proposed).containsPattern("expel .*org-d");
            String revenge = id(rogue.succeed("proposal new --expel org-a" + AS_OWNER));
            String newOwner = "new-" + OPERATOR_KEY;
            rogue.succeed("key generate --purpose operator --base-path new-data --passphrase-file passphrase");
            rogue.succeed("member prove-key --key-file " + newOwner
                    + " --passphrase-file passphrase --role owner --member org-d --out owner-proof.json");
            rogue.succeed("member replace-owner owner-proof.json" + AS_OWNER);
            rogue.succeed("proposal approve " + revenge + " --owner-key " + newOwner + " --passphrase-file passphrase");
            flood.awaitWrites();
            approve(proposed, "org-b", "org-c", "org-e");

            awaitSet("org-a", "org-b", "org-c", "org-e");
            assertThatThrownBy(() -> WriteLoad.put(client("org-b"), rogue.key(OPERATOR_KEY), "org-d/late"))
                    .hasMessageContaining("member org-d, which was expelled");
            await(
                    "the end of its connections",
                    () -> !at("org-a").succeed("peers").contains("org-d"));
            assertThat(at("org-a").succeed("proposal show " + revenge)).contains("open");
        }
        rogue.close();
    }

    /** In the end only validators that genesis does not know sign. */
    private void replaceTheFounders() throws Exception {
        admit("org-f", "org-a", "org-b", "org-c");
        for (String founder : FOUNDERS.subList(0, 3)) {
            assertThat(at(founder).follow(block("validator leave"))).contains("the validator is out");
        }
        awaitSet("org-e", "org-f");
        assertThatThrownBy(() -> at("org-b").follow(block("validator join"))).hasMessageContaining("MEMBER_LEFT");
        at("org-e").awaitBlockAbove(at("org-e").height() + 3);
    }

    private void changeTheBlockInterval() throws Exception {
        String said = at("org-e").follow(block("proposal parameters"));
        assertThat(said).containsPattern("block.interval.*200");
        approve(said, "org-f");
        await("the new block interval", () -> blockInterval(at("org-c")) == 500);
    }

    /** It is a second node of org-e, which genesis does not know, and has the first as its only bootnode. */
    private void syncANewNodeFromGenesis(int writes) throws Exception {
        Machine sponsor = at("org-e");
        assertThat(sponsor.follow(
                        block("member new-node").replace("org-a", "org-e") + "\n" + block("member add-key second")))
                .contains("final in block");
        Machine archive = new Machine(sponsor.file(""), "second");
        machines.put("archive", archive);
        archive.start(bothVersions);
        archive.awaitBlockAbove(sponsor.height());

        assertThat(archive.client()
                        .results(
                                "kv.get",
                                IntStream.range(0, writes)
                                        .mapToObj(
                                                number -> Map.of("key", "org-a/load-" + number, "consistency", "stale"))
                                        .toList()))
                .allMatch(found -> found.path("value").asString().equals("x"));
        assertThat(balance(archive, "org-e")).isEqualTo(7);
        assertThat(blockInterval(archive)).isEqualTo(500);
        assertThat(archive.client()
                        .result("chain.head", Map.of())
                        .path("oldestHeight")
                        .asLong(-1))
                .isBetween(0L, 1L);
        archive.client().assertNobodyIsPunished();
    }

    // ---- the steps of the page

    /** The block of the page that begins with this command. */
    private String block(String command) {
        String found = blocks.stream()
                .filter(block -> block.startsWith("quorate " + command))
                .findFirst()
                .orElseThrow(() -> new AssertionError(PAGE + " has no block for quorate " + command));
        followed.add(found);
        return found.strip();
    }

    /** A new organisation writes its files. Its node serves only its own machine: {@link TutorialTest} has TLS. */
    private Machine newMember(String name) throws IOException, InterruptedException {
        Machine machine = new Machine(directory, name);
        machines.put(name, machine);
        machine.follow(block("member new")
                .replace("/dns4/node.org-a.example/tcp/30333", machine.address())
                .replace("org-a", name)
                .replaceFirst("--rpc-url \\S+", Matcher.quoteReplacement("--dir " + machine.file(""))));
        return machine;
    }

    private void giveGenesis(Machine machine) throws IOException {
        // This copies nothing if the machine is that of org-a.
        Files.copy(at("org-a").file("genesis.json"), machine.file("genesis.json"));
    }

    /** The lines that add an operator key to a member. */
    private String addKey(Machine machine) throws InterruptedException {
        String owner = machine.client()
                .result("member.get", Map.of("name", machine.name()))
                .at("/member/owner")
                .asString();
        return block("key generate").replace("org-a", machine.name()).replace("OWNERKEY", owner);
    }

    /** These members approve a proposal, and only the last approval executes it. The node of org-a carries them. */
    private void approve(String proposed, String... members) throws IOException, InterruptedException {
        approveBy(block("proposal show"), proposed, members);
    }

    private void approveBy(String commands, String proposed, String... members)
            throws IOException, InterruptedException {
        String said = "";
        for (String member : members) {
            assertThat(said).doesNotContain("executed");
            said = at(member).follow(commands.replace("ID", id(proposed)), at("org-a"));
        }
        assertThat(said).contains("status:   executed");
    }

    /** The id in the output of {@code proposal new}. */
    private static String id(String proposed) {
        Matcher id = Pattern.compile("(?m)^proposal (\\p{XDigit}{64})$").matcher(proposed);
        assertThat(id.find()).as(proposed).isTrue();
        return id.group(1);
    }

    // ---- the nodes

    private Machine at(String name) {
        return machines.get(name);
    }

    private QuorateClient client(String name) {
        return new QuorateClient(
                RpcClient.at(at(name).client().url().toString()).connection());
    }

    private static long blockInterval(Machine machine) throws InterruptedException {
        return machine.client()
                .result("chain.parameters", Map.of("consistency", "stale"))
                .findPath("blockIntervalMillis")
                .asLong();
    }

    private static long balance(Machine machine, String member) throws InterruptedException {
        return machine.client()
                .result(
                        "module.query",
                        Map.of("module", "escrow", "query", Map.of("balance", member), "consistency", "stale"))
                .findPath("amount")
                .asLong();
    }

    private long logged(String part) {
        return log.lines().stream().filter(line -> line.contains(part)).count();
    }

    private void awaitVoting(Machine machine) throws InterruptedException {
        machine.awaitBlockAbove(at("org-a").height());
        await(
                machine.name() + " to sign",
                () -> machine.client()
                        .result("consensus.health", Map.of())
                        .path("signing")
                        .asString()
                        .equals("SIGNING"));
    }

    private void awaitSet(String... names) throws InterruptedException {
        await(
                "the set " + List.of(names),
                () -> Set.copyOf(at("org-a").client().validators("name")).equals(Set.of(names)));
    }

    private void await(String what, Await.Condition condition) throws InterruptedException {
        Await.until(what, machines::toString, condition);
    }

    /** The example's jar with version 2 of its module, whose migration gives org-e a balance. */
    private Path buildSecondVersion() throws IOException {
        String source = Files.readString(Path.of("../../examples/escrow/src/main/java/example/escrow/Escrow.java"))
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
                                "25",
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
