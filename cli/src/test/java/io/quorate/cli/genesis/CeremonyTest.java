package io.quorate.cli.genesis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.cli.CommandResult;
import io.quorate.cli.options.MemberFileOption;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Settings;
import io.quorate.protocol.types.Genesis;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** membership.md, Found a network. Organisation b assembles genesis, and would like to take the seat of a. */
class CeremonyTest {
    @TempDir
    private static Path directory = Path.of("");

    @BeforeAll
    static void holdTheCeremony() {
        for (String name : List.of("a", "b")) {
            succeed(memberNew(name, name) + " --address /dns4/" + name + ".example/tcp/30333");
        }
        succeed("genesis new --name mine --member @a.json --member @b.json=300 --out @genesis.json");
    }

    private static String memberNew(String name, String files) {
        return "member new --no-passphrase --name " + name
                + " --dir @X-home --owner-key @X-owner/owner.json --base-path @X --out @X.json".replace("X", files);
    }

    @Test
    void genesisVerifyConfirmsTheFoundersEntryAndSaysWhatComesNext() {
        Genesis genesis = GenesisFile.read(directory.resolve("genesis.json"));

        assertThat(succeed("genesis verify @genesis.json --member @a.json"))
                .contains("The entry of a is unchanged", genesis.chain().toString(), "block interval 5s, epoch 1h")
                .containsPattern("validator +a +stake 100 +25.0%")
                .containsPattern("validator +b +stake 300 +75.0%")
                .contains("\n  quorate --config node.toml\n");
    }

    /** A second read would wait for ever. */
    @Test
    @Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aFurtherNodeTakesItsFilesFromPipes() throws Exception {
        List<Process> writers = new ArrayList<>();
        try {
            for (String name : List.of("a.json", "genesis.json")) {
                String pipe = directory.resolve(name + ".pipe").toString();
                assertThat(new ProcessBuilder("mkfifo", pipe).start().waitFor()).isZero();
                writers.add(new ProcessBuilder("cp", directory.resolve(name).toString(), pipe).start());
            }

            succeed("member new-node --member @a.json.pipe --chain @genesis.json.pipe --dir @piped");

            assertThat(directory.resolve("piped/genesis.json"))
                    .hasSameBinaryContentAs(directory.resolve("genesis.json"));
        } finally {
            writers.forEach(Process::destroy);
        }
    }

    @Test
    void epochsThatOneValidatorCanFillNeedTheForceOfEveryFounder() {
        Stream.of("third", "fourth").forEach(name -> succeed(memberNew(name, name)));
        String founders = " --member @a.json --member @b.json --member @third.json --member @fourth.json";

        for (String line : List.of(
                "genesis new --epoch-duration 59s --out @short.json" + founders,
                "genesis verify @short.json --member @a.json")) {
            CommandResult refused = run(line);
            assertThat(refused.status()).isOne();
            assertThat(refused.err()).contains("an --epoch-duration of at least 1m", "add --force");
            assertThat(refused.out()).doesNotContain("wrote", "is unchanged");

            CommandResult forced = run(line + " --force");
            assertThat(forced.status()).as(forced.toString()).isZero();
            assertThat(forced.err()).contains("warning: with 4 validators and epochs of 59s");
        }
    }

    @Test
    void memberNewWritesEverythingThatANodeNeedsExceptForGenesisAndCertificate() throws IOException {
        String said = succeed("member new --name e --dir @made --owner-passphrase-file @made/owner-passphrase"
                + " --address /dns4/e.example/tcp/30444 --rpc-url https://e.example:9955");
        assertThat(said).contains("made/e.json to the founder", "certificate for e.example", "made/tls-key.pem");

        Path home = Files.move(directory.resolve("made"), directory.resolve("carried"));
        NodeConfig config = settings(home);

        assertThat(config.identity().name()).isEqualTo("e");
        assertThat(config.identity().validator()).isTrue();
        assertThat(config.identity().owners()).containsExactly(MemberFiles.owner(file("carried/e")));
        assertThat(config.identity().passphraseFile()).contains(home.resolve("passphrase"));
        assertThat(config.storage().basePath()).isEqualTo(home.resolve("data"));
        assertThat(config.network().listen()).isEqualTo(new InetSocketAddress("0.0.0.0", 30444));
        assertThat(config.rpc().isExposed()).isTrue();
        assertThat(config.rpc().listen().getPort()).isEqualTo(9955);
        assertThat(config.rpc().hosts()).containsExactly("e.example");
        assertThat(config.rpc().tls()).isPresent();
        assertThat(Files.readString(home.resolve("passphrase")))
                .hasSizeGreaterThan(32)
                .isNotEqualTo(Files.readString(home.resolve("owner-passphrase")));
    }

    @Test
    void theAssemblerIsToldIfTheFoundersAreTooFewToTolerateADishonestOne() {
        assertThat(succeed("genesis new --member @a.json --member @b.json --out @two.json"))
                .contains("A single dishonest validator can halt this chain", "is down or restarts");
    }

    @Test
    void withoutAnRpcUrlTheNodeServesOnlyItsOwnMachine() throws IOException {
        NodeConfig config = settings(directory.resolve("b-home"));

        assertThat(config.rpc().isExposed()).isFalse();
        assertThat(config.storage().basePath()).isEqualTo(directory.resolve("b"));
    }

    @Test
    void aNameBelowLocalhostIsAcceptedWithoutExposingTheNode() throws IOException {
        succeed("member new --name e --dir @near --owner-passphrase-file @near/secret"
                + " --rpc-url https://e.localhost:9955");
        NodeConfig config = settings(directory.resolve("near"));

        assertThat(config.rpc().isExposed()).isFalse();
        assertThat(config.rpc().hosts()).containsExactly("e.localhost");
    }

    @Test
    void memberNewOverwritesNoSettingsAndInventsNoPassphraseForExistingKeys() {
        assertThat(fail("member new --name other --dir @a-home")).contains("node.toml already exists");
        assertThat(fail(memberNew("a", "a"))).contains("a.json already exists", "node.toml already exists");
        assertThat(fail("member new --name a --dir @again --base-path @a --owner-passphrase-file @again/secret"))
                .contains("cannot read passphrase file");
        assertThat(directory.resolve("again/passphrase")).doesNotExist();
    }

    @Test
    void aScriptIsToldWhichOptionGivesTheOwnersPassphrase() {
        assertThat(fail("member new --name e --dir @script")).contains("pass --owner-passphrase-file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://e.example:9944", "https://e.example", "https://e.example:9944/rpc", "e.example"})
    void aWrongRpcUrlIsRefusedBeforeAnythingIsWritten(String url) {
        assertThat(fail("member new --no-passphrase --name e --dir @wrong --rpc-url " + url))
                .contains("expected https://HOST:PORT");
        assertThat(directory.resolve("wrong")).doesNotExist();
    }

    private static NodeConfig settings(Path home) throws IOException {
        Files.copy(directory.resolve("genesis.json"), home.resolve("genesis.json"));
        return NodeConfig.of(Settings.of(Optional.of(home.resolve("node.toml")), Map.of(), Map.of()), Map.of());
    }

    @Test
    void theOwnerKeyIsNotAmongTheNodesKeys() {
        Keystore keystore = Keystore.open(directory.resolve("a/keystore"));

        assertThat(keystore.list()).containsExactly("consensus", "node", "operator", "reader");
        assertThat(MemberFiles.keys(file("a"), Role.OPERATOR))
                .containsExactly(keystore.describe("operator").orElseThrow().publicKey());
        assertThat(fail(memberNew("c", "inside").replace("inside-owner", "inside/keystore")))
                .contains("inside the base path");
        assertThat(fail(memberNew("c", "reuse").replace("reuse-owner/owner", "a/keystore/operator")))
                .contains("each role needs a key of its own");
    }

    @Test
    void theAssemblerCannotPutItsOwnKeyBesideAnothersValidator() throws IOException {
        succeed(memberNew("a", "thief"));
        JsonNode thief = Json.read(Files.readAllBytes(directory.resolve("thief.json")));
        String account = thief.at("/keys/0/key").asString();

        assertThat(forged(entry -> entry.put("account", account))).contains("its owner key is not this account");
        assertThat(forged(entry -> entry.put("account", account).remove("file")))
                .contains("only a development chain has founders without a member file");
        assertThat(forged(entry -> entry.put("account", account).set("file", thief)))
                .contains("does not have this consensusKey");
        assertThat(forged(entry ->
                        entry.put("account", account).withArray("/file/keys").set(0, thief.at("/keys/0"))))
                .contains("has not signed this member file");
    }

    /** Nodes accept such a genesis, as all its signatures are valid. */
    @Test
    void anEntryWithOtherKeysOrNoneIsFoundByItsFounder() {
        succeed(memberNew("a", "double"));
        succeed("genesis new --member @double.json --member @b.json --out @doubled.json");
        succeed("genesis new --member @b.json --out @alone.json");

        assertThat(fail("genesis verify @doubled.json --member @a.json"))
                .contains("do not use", MemberFiles.owner(file("double")).toHex());
        assertThat(fail("genesis verify @alone.json --member @a.json")).contains("has no founder a");
    }

    @Test
    void genesisVerifyRejectsKindsOfGenesisThatNeedNoMemberFiles() throws IOException {
        String account = MemberFiles.keys(file("b"), Role.CONSENSUS).get(0).toHex();
        ObjectNode development = genesis().put("development", true);
        development.withObject("/validators/0").put("account", account).remove("file");
        ObjectNode restarted = genesis();
        restarted.withObject("/validators/0").put("account", account);
        String hash = "00".repeat(32);
        restarted
                .putObject("restart")
                .put("chain", hash)
                .put("height", 1)
                .put("block", hash)
                .put("stateRoot", hash);

        assertThat(verify(development)).contains("the entry of a", account);
        assertThat(verify(restarted)).contains("is of a restarted chain");
    }

    @Test
    void aChangedMemberFileIsRefused() throws IOException {
        Files.writeString(
                directory.resolve("moved.json"),
                Files.readString(directory.resolve("a.json")).replace("a.example", "b.example"));

        assertThat(fail("genesis new --member @moved.json")).contains("has not signed this member file");
        assertThat(fail("genesis new --member @genesis.json")).contains("member file", "keys: is missing");
    }

    @Test
    void aMemberWithoutAValidatorHasNoConsensusKeyAndIsNoFounder() throws IOException {
        succeed(memberNew("auditor", "auditor") + " --no-validator");

        assertThat(MemberFiles.keys(file("auditor"), Role.CONSENSUS)).isEmpty();
        assertThat(settings(directory.resolve("auditor-home")).identity().validator())
                .isFalse();
        assertThat(fail("genesis new --member @auditor.json")).contains("admit it later, by a proposal");
    }

    @Test
    void aDevelopmentChainMayHaveFurtherFounders() {
        assertThat(succeed("genesis new --development 1 --member @a.json=7")).contains("\"alice\"", "\"stake\" : 7");
    }

    @Test
    void theCeremonyWorksWithLongKeys() {
        String scheme = " --scheme ed25519+ml-dsa-65";
        succeed(memberNew("long", "long") + scheme);
        succeed("genesis new --member @long.json --out @long-genesis.json" + scheme);

        assertThat(succeed("genesis verify @long-genesis.json --member @long.json"))
                .contains("is unchanged");
        assertThat(fail("genesis new --member @long.json")).contains("not made for the chain's scheme, ed25519");
        assertThat(fail(memberNew("a", "a").replace("@a.json", "@unfit.json").replace("a-home", "unfit") + scheme))
                .contains("do not fit");
    }

    private static MemberFile file(String name) {
        return MemberFileOption.read(directory.resolve(name + ".json"));
    }

    private static ObjectNode genesis() throws IOException {
        return (ObjectNode) Json.read(Files.readAllBytes(directory.resolve("genesis.json")));
    }

    /** Why genesis is refused with a changed entry of a, by its founder and by every node. */
    private static String forged(Consumer<ObjectNode> change) throws IOException {
        ObjectNode genesis = genesis();
        change.accept(genesis.withObject("/validators/0"));
        String refusal = verify(genesis);
        assertThat(fail("node --tmp --chain @forged.json"))
                .isEqualTo(refusal.stripTrailing() + " (chain comes from --chain)\n");
        return refusal;
    }

    private static String verify(ObjectNode genesis) throws IOException {
        Files.writeString(directory.resolve("forged.json"), genesis.toString());
        return fail("genesis verify @forged.json --member @a.json");
    }

    /** Runs a command line, in which an at sign begins the name of a file. */
    private static CommandResult run(String line) {
        return CommandResult.of(Stream.of(line.split(" ", -1))
                .map(word -> word.replace("@", directory + "/"))
                .toArray(String[]::new));
    }

    private static String succeed(String line) {
        CommandResult result = run(line);
        assertThat(result.status()).as("%s: %s", line, result).isZero();
        return result.out();
    }

    private static String fail(String line) {
        CommandResult result = run(line);
        assertThat(result.status()).as("%s: %s", line, result).isPositive();
        assertThat(result.err()).hasLineCount(1);
        return result.err();
    }
}
