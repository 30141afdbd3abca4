package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Int64Value;
import io.quorate.api.module.LoadedChain;
import io.quorate.api.module.ModuleJar;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.rpc.CounterModule;
import io.quorate.node.runtime.Node;
import io.quorate.node.runtime.StoppedNode;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands with a module that an upgrade has added, so that the genesis file does not describe it. */
class AddedModuleCommandsTest {
    @TempDir
    private Path directory = Path.of("");

    private static String output(String... words) {
        CommandResult result = CommandResult.of(
                (config, keys, reload) -> Node.start(config, keys).close(), Map.of(), false, words);
        assertThat(result.status()).as(result.err()).isZero();
        return result.out();
    }

    @Test
    void itsCallsAreSignedLocallyAndItsEntriesAndResultsAreDecoded() throws Exception {
        ModuleJar jar = ModuleJar.read(CounterModule.jar(directory));
        String module = "--module=" + jar.file();
        String entry = directory.resolve("entry.json").toString();
        String result = directory.resolve("result.json").toString();
        InProcessCluster cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("alice")
                .setting("module", jar.file().toString())
                .start();
        String chain = "--chain=" + cluster.genesisFile();
        try (cluster) {
            add(jar, cluster);
            String rpc = "--rpc=" + cluster.node("alice").rpcUrl();
            String key = "--key-file="
                    + NodeKeys.directory(cluster.basePath("alice")).resolve(KeyPurpose.OPERATOR.id() + ".json");

            String called = output("call", "counter", "\"a\"", rpc, key, chain);

            assertThat(called).matches("final in block \\d+: transaction \\p{XDigit}{64}\n\"1\"\n");
            assertThat(output("tx", called.split("\\s+")[5], rpc))
                    .containsPattern("call 1 +counter \"a\"\n +result +\"1\"");
            assertThat(output("tx", "list", "--module=counter", rpc))
                    .endsWith("alice  counter  ok\n")
                    .hasLineCount(1);
            output("receipt", "--table=counter/counts", "--key=a", "--out", entry, rpc);
            output("receipt", "--tx", called.split("\\s+")[5], "--out", result, rpc);
        }

        assertThat(output("verify", entry, chain, module)).contains("counter/counts \"a\" is \"1\"");
        assertThat(output("verify", entry, chain, module, "--json")).containsPattern("\"value\" ?: \"1\"");
        assertThat(output("verify", result, chain, module, "--json")).containsPattern("\"results\" ?: \\[\\s*\"1\"");
        assertThat(output("verify", result, chain, module))
                .containsPattern("call 1 +counter \"a\"\n +result +\"1\"")
                .doesNotContain("--module");
        assertThat(output("verify", result, chain)).contains("(unknown module \"counter\") \"0a0161\"", "--module");
        assertThat(output("verify", entry, chain))
                .contains(
                        "has the entry "
                                + HexFormat.of().formatHex(Int64Value.of(1).toByteArray()),
                        "--module");
        try (StoppedNode inspected =
                StoppedNode.open(LoadedChain.of(cluster.genesis(), List.of(jar)), cluster.basePath("alice"))) {
            assertThat(inspected.chain().schemas().table("counter/counts")).isPresent();
        }
    }

    private static void add(ModuleJar jar, InProcessCluster cluster) throws InterruptedException {
        Action.Builder action = Action.newBuilder();
        action.getScheduleUpgradeBuilder()
                .setName("counter")
                .setProtocolVersion(Configuration.PROTOCOL_VERSION)
                .addModules(Configuration.message(jar.spec(new CounterModule().schema())));
        cluster.govern(action.build());
        cluster.await(
                "the upgrade is applied",
                () -> Configuration.upgrade(
                                cluster.node("alice").node().blocks().state())
                        .isEmpty());
    }
}
