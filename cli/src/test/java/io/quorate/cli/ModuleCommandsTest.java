package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Int64Value;
import io.quorate.api.json.Json;
import io.quorate.api.module.LoadedChain;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.Chains;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.config.Settings;
import io.quorate.node.rpc.CounterChain;
import io.quorate.node.rpc.CounterModule;
import io.quorate.node.runtime.Node;
import io.quorate.protocol.types.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The commands with a third party's module. */
@Tag("full")
class ModuleCommandsTest {
    private static InProcessCluster cluster;

    @BeforeAll
    static void start(@TempDir Path base) throws Exception {
        cluster = CounterChain.in(base).start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @TempDir
    private Path directory = Path.of("");

    private final ClusterNode counter = cluster.node("alice");

    /** Runs a command line, in which DIR, RPC, CHAIN and KEY stand for the directory and for those options. */
    private CommandResult run(String line) {
        String[] words = Stream.of(line.split(" "))
                .map(word -> switch (word) {
                    case "RPC" -> "--rpc=" + counter.rpcUrl();
                    case "CHAIN" -> "--chain=" + cluster.genesisFile();
                    case "KEY" ->
                        "--key-file="
                                + NodeKeys.directory(cluster.basePath("alice"))
                                        .resolve(KeyPurpose.OPERATOR.id() + ".json");
                    default -> word.replace('\'', '"').replace("DIR", directory.toString());
                })
                .toArray(String[]::new);
        return CommandResult.of(
                (config, keys, reload) -> Node.start(config, keys).close(), Map.of(), false, words);
    }

    private String output(String line) {
        CommandResult result = run(line);
        assertThat(result.status()).as(result.err()).isZero();
        return result.out();
    }

    private String error(String line) {
        CommandResult result = run(line);
        assertThat(result.status()).isNotZero();
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).hasLineCount(1);
        return result.err();
    }

    @BeforeEach
    void writeJarAndKey() throws IOException {
        CounterModule.jar(directory);
        CounterModule.unmeteredJar(directory.resolve("old.jar"), CounterModule.class);
        output("key generate --purpose instance --name me --no-passphrase --base-path DIR");
    }

    @ParameterizedTest
    @CsvSource({"a, RPC", "b, RPC KEY", "c, RPC KEY CHAIN"})
    void aCallShowsItsResultOrItsFailureWhoeverSigns(String name, String options) {
        assertThat(output("call counter '" + name + "' " + options))
                .matches("final in block \\d+: transaction \\p{XDigit}{64}\n\"1\"\n");
        assertThat(output("query counter '" + name + "' RPC")).isEqualTo("\"1\"\n");

        assertThat(error("call counter 'step' " + options)).contains("RESERVED: the name step is reserved");
        assertThat(error("call counter '' " + options)).contains("MALFORMED_OPERATION", "the name is empty");
        assertThat(error("call countr 'a' " + options)).contains("did you mean \"counter\"");
        assertThat(error("call kv {'putt':{}} " + options)).contains("expected {put:");
        assertThat(error("call kv { " + options)).contains("invalid JSON");
    }

    /** The first call is too long only together with the rest of its transaction. */
    @ParameterizedTest
    @ValueSource(ints = {Transaction.MAX_BYTES - 20, 200_000})
    void aCallThatIsTooLongForATransactionIsRefusedWithTheLimit(int length) {
        for (String options : List.of("RPC", "RPC KEY")) {
            assertThat(error("call counter '" + "x".repeat(length) + "' " + options))
                    .contains("65536", "bytes")
                    .doesNotContain("before you repeat");
        }
    }

    @Test
    void aRejectedQueryShowsTheModulesCode() {
        assertThat(error("query counter 'none' RPC")).contains("NO_COUNTER: there is no counter none");
    }

    @Test
    void receiptsOfAnEntryAndOfItsAbsenceVerifyWithoutTheJar() {
        output("receipt --table counter/counts --key d --out DIR/absent.receipt RPC");
        output("call counter 'd' RPC");
        output("receipt --table counter/counts --key d --out DIR/present RPC");

        assertThat(output("verify DIR/absent.receipt CHAIN --table counter/counts --key d --expect absent"))
                .contains("there is no counter/counts \"d\"");
        assertThat(output("verify DIR/present CHAIN")).contains("counter/counts \"d\" is \"1\"");
        assertThat(error("receipt --table counter/count --key d RPC")).contains("did you mean \"counter/counts\"");
        assertThat(error("receipt --table counter/counts RPC")).contains("--key");
    }

    @Test
    void aNewGenesisHasTheHashOfTheJarAndTheSettings() throws IOException {
        Files.writeString(directory.resolve("kv"), "{\"maxKeys\":3}");

        output("genesis new --development 1 --module DIR/counter.jar --module-settings counter=5"
                + " --module-settings kv=@DIR/kv --out DIR/new.json");

        JsonNode modules =
                Json.read(Files.readAllBytes(directory.resolve("new.json"))).get("modules");
        assertThat(modules.at("/0/settings/maxKeys").asInt()).isEqualTo(3);
        assertThat(modules.at("/1/settings").asInt()).isEqualTo(5);
        assertThat(output("genesis show DIR/new.json"))
                .contains("jar SHA-256 " + Sha256.hash(Files.readAllBytes(directory.resolve("counter.jar"))));
    }

    @Test
    void eachMachineOfATestnetHasTheJar() throws IOException {
        output("testnet --validators 1 --module DIR/counter.jar --module-settings counter=5 --out DIR/net");

        Path machine = directory.resolve("net/validator-1");
        Map<String, String> chain =
                Map.of("chain", machine.resolve("genesis.json").toString());
        NodeConfig config =
                NodeConfig.of(Settings.of(Optional.of(machine.resolve("node.toml")), Map.of(), chain), Map.of());
        LoadedChain loaded = Chains.load(
                config.genesis(),
                config.modules().stream().map(machine::resolve).toList());
        assertThat(loaded.genesis().modules().get(1).settings())
                .isEqualTo(Int64Value.of(5).toByteString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --module DIR/none.jar                                 | cannot read module
            --module DIR/keystore/me.json                         | it is not a jar
            --module DIR/counter.jar --module DIR/counter.jar     | module named counter
            --module DIR/counter.jar --module-settings counter=-1 | the step is negative
            --module-settings counter=1                           | unknown module "counter"
            --module-settings kv={"keys":1}                       | expected {maxKeys
            --module-settings kv=@DIR/none                        | cannot read
            """)
    void noChainIsWrittenWithAWrongModuleOrSetting(String options, String reason) {
        assertThat(error("genesis new --development 1 --out DIR/out " + options))
                .contains(reason);
        assertThat(error("testnet --validators 1 --out DIR/out " + options)).contains(reason);
        assertThat(directory.resolve("out")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "genesis new --development 1 --out DIR/out",
                "testnet --validators 1 --out DIR/out",
                "devnet --base-path DIR/out",
                "simulate",
                "proposal new --upgrade older --alice RPC"
            })
    void noNewChainOrUpgradeTakesAnUnmeteredJar(String command) {
        assertThat(error(command + " --module DIR/old.jar")).contains("old.jar", "compile it with --release 25");
        assertThat(directory.resolve("out")).doesNotExist();
    }

    @Test
    void anotherGenesisInTheBasePathDoesNotLetADevnetBeginWithAnUnmeteredJar() throws IOException {
        Files.copy(cluster.genesisFile(), directory.resolve("genesis.json"));

        assertThat(run("devnet --free-ports --validators 1 --base-path DIR --module DIR/old.jar")
                        .err())
                .contains("contains a chain with different validators, modules or settings");
    }

    @ParameterizedTest
    @CsvSource({
        "'', needs module counter version 1",
        "--module DIR/old.jar, old.jar has",
        "--module DIR/keystore/me.json, it is not a jar",
        "--module DIR/none.jar, cannot read module"
    })
    void aNodeWithoutItsModuleWritesNothing(String options, String reason) {
        assertThat(error("node CHAIN --alice --port 0 --base-path DIR/base " + options))
                .contains(reason);
        assertThat(directory.resolve("base")).doesNotExist();
    }

    @Test
    void simulateSendsRandomCallsAndItsTraceReplays() {
        CommandResult result = run("simulate --nodes 4 --faulty 1 --module DIR/counter.jar --trace DIR/run.trace");

        assertThat(result.status()).as(result.err()).isZero();
        assertThat(result.err()).containsPattern("Random calls of the modules: \\{.*OK=\\d+");
        output("replay DIR/run.trace");
    }

    @Test
    void devnetChecksTheSettingsBeforeItStartsAnything() {
        assertThat(error("devnet --base-path DIR/net --module-settings kv={'maxKeys':-1}"))
                .contains("module kv rejects its settings");
        assertThat(directory.resolve("net")).doesNotExist();
    }
}
