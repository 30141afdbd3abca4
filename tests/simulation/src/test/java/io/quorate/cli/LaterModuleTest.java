package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Json;
import io.quorate.api.module.ModuleJar;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.store.TableReader;
import io.quorate.cli.options.NewModuleOptions;
import io.quorate.client.OfflineVerifier;
import io.quorate.modules.log.LogTables;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.Chains;
import io.quorate.node.rpc.CounterModule;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/**
 * The log was built in after release 0.3.0, so a chain may have it from genesis, get it later, or have a jar of its
 * name.
 */
@Tag("full")
class LaterModuleTest {
    @TempDir
    private Path directory = Path.of("");

    private CommandResult run(String line) {
        return CommandResult.of(
                (config, keys, reload) -> {},
                Map.of(),
                false,
                line.replace('\'', '"').replace("DIR", directory.toString()).split(" "));
    }

    private String output(String line) {
        CommandResult result = run(line);
        assertThat(result.status()).as(result.err()).isZero();
        return result.out();
    }

    private JsonNode modules(String file) throws IOException {
        return Json.read(Files.readAllBytes(directory.resolve(file))).get("modules");
    }

    /** Calls the module, and returns what {@code verify} says about the transaction. */
    private String callAndVerify(InProcessCluster cluster, String call) {
        String rpc = " --rpc " + cluster.node("alice").rpcUrl();
        String id = output("call log " + call + rpc).split("\\s+", -1)[5];
        output("receipt --out DIR/tx --tx " + id + rpc);
        return output("verify DIR/tx --chain " + cluster.genesisFile());
    }

    @Test
    void onlyADevelopmentChainBeginsWithASharedLog() throws IOException {
        output("genesis new --development 2 --out DIR/development.json");
        output("testnet --validators 1 --out DIR/net");

        assertThat(modules("development.json").at("/3/settings/shared"))
                .hasToString("[{'name':'@shared','members':['alice','bob'],'retentionMillis':'0'}]".replace('\'', '"'));
        assertThat(modules("net/validator-1/genesis.json").at("/3/settings/shared"))
                .hasToString("[]");
    }

    @Test
    void aDevnetOfAnEarlierReleaseKeepsItsVersionOfTheLogAndItsUnmeteredJar() throws IOException {
        Path jar = CounterModule.unmeteredJar(directory.resolve("old.jar"), CounterModule.class);
        Genesis local = Chains.load("local");
        ModuleSpec second = new ModuleSpec("log", 2, ByteString.EMPTY, Optional.empty());
        List<ModuleSpec> founding = List.of(second, ModuleJar.read(jar).spec(new CounterModule().schema()));
        NewModuleOptions options = CommandLine.populateCommand(new NewModuleOptions(), "--module", jar.toString());

        options.describeExistingChain();

        assertThat(options.developmentSpecsLike(local.withModules(founding))).isEqualTo(founding);
    }

    @Test
    void theCallsOfABuiltInModuleThatAnUpgradeAddedAreDecoded() throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("alice")
                .genesis(json -> json.remove("modules"))
                .start()) {
            CommandResult early = run(
                    "log append l entry --json --rpc " + cluster.node("alice").rpcUrl());
            assertThat(early.status()).isNotZero();
            assertThat(early.out() + early.err()).contains("NO_LOG_MODULE", "--built-in log=3");

            GovernanceProto.Action.Builder action = GovernanceProto.Action.newBuilder();
            action.getScheduleUpgradeBuilder()
                    .setName("log")
                    .setProtocolVersion(Configuration.PROTOCOL_VERSION)
                    .addModulesBuilder()
                    .setName("log")
                    .setVersion(1);
            cluster.govern(action.build());
            cluster.await(
                    "the upgrade is applied",
                    () -> Configuration.upgrade(
                                    cluster.node("alice").node().blocks().state())
                            .isEmpty());

            assertThat(callAndVerify(cluster, "{'append':{'log':'alice/l'}}"))
                    .contains("log.append", "\"appended\":\"1\"");
            assertThat(output("block --rpc " + cluster.node("alice").rpcUrl() + " "
                            + LogTables.entry(
                                            new TableReader(cluster.node("alice")
                                                    .node()
                                                    .blocks()
                                                    .state()),
                                            "alice/l",
                                            1)
                                    .orElseThrow()
                                    .getHeight()))
                    .contains("log.append");
            assertThat(new OfflineVerifier(cluster.genesis()).schemas().table("log/entries"))
                    .isPresent();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"[]", "[{'name':'log','version':1,'settings':{'shared':[{'name':'@old','members':['alice']}]}}]"
            })
    void theAdvisedUpgradeGivesAProductionChainVersionTwoAndKeepsItsSharedLogs(String modules) throws Exception {
        JsonNode founding = Json.read(modules.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("alice")
                .production()
                .genesis(json -> json.set("modules", founding))
                .start()) {
            String rpc = " --rpc " + cluster.node("alice").rpcUrl() + " --rpc-token-file " + cluster.tokenFile("alice");
            String share = "log share own --retention 1d" + rpc;
            String advice = run(share).err().strip().replaceFirst(".* with quorate ", "");

            output(advice.replace("NAME", "log-2") + " --yes --owner-key " + cluster.ownerKeyFile("alice") + rpc);

            cluster.await("the log is shared", () -> run(share).status() == 0);
            assertThat(output("log list" + rpc).contains("@old")).isEqualTo(modules.contains("@old"));
        }
    }

    @Test
    void aJarOfTheSameNameRunsAndIsVerifiedInPlaceOfTheBuiltInModule() throws Exception {
        Path jar = CounterModule.jar(directory.resolve("log.jar"), ForeignLogModule.class);
        output("genesis new --development 1 --module DIR/log.jar --module-settings log='x' --out DIR/own.json");
        JsonNode modules = modules("own.json");
        InProcessCluster cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("alice")
                .genesis(json -> json.set("modules", modules))
                .setting("module", jar.toString())
                .start();
        try (cluster) {
            assertThat(callAndVerify(cluster, "'hello'")).containsPattern("log \"hello\"\n +result +\"noted\"");
            output("receipt --table log/logs --key alice/last --out DIR/row --rpc "
                    + cluster.node("alice").rpcUrl());
        }

        String chain = " --chain " + cluster.genesisFile();
        assertThat(output("verify DIR/row" + chain)).contains("log/logs \"alice/last\" is \"hello\"");
        output("verify --module DIR/log.jar --base-path " + cluster.basePath("alice") + chain);
        assertThat(run("simulate --module DIR/log.jar").err()).contains("the simulator runs the built-in module log");
    }
}
