package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Int64Value;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import io.quorate.api.module.ModuleJar;
import io.quorate.chain.governance.Configuration;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.ReadContext;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.UpgradePlan;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.rpc.CounterChain;
import io.quorate.node.rpc.CounterModule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** upgrade.md, Jars for Java 17. */
class UnmeteredJarsTest {
    @TempDir
    private Path directory = Path.of("");

    private InProcessCluster cluster;

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Version 2 of the counter. */
    public static final class SecondCounter implements ChainModule<Int64Value, StringValue, StringValue, StringValue> {
        @Override
        public ModuleSchema<Int64Value, StringValue, StringValue, StringValue> schema() {
            StringValue text = StringValue.getDefaultInstance();
            return ModuleSchema.of("counter", 2, Int64Value.of(1), text, text, text);
        }

        @Override
        public StringValue execute(CallContext context, StringValue call) {
            return StringValue.of("second");
        }

        @Override
        public Message query(ReadContext context, StringValue query) {
            return query;
        }
    }

    /** A module whose result differs between Java 17 and 25. */
    public static final class Printer implements ChainModule<StringValue, StringValue, StringValue, StringValue> {
        @Override
        public ModuleSchema<StringValue, StringValue, StringValue, StringValue> schema() {
            StringValue text = StringValue.getDefaultInstance();
            return ModuleSchema.of("printer", 1, text, text, text, text);
        }

        @Override
        public StringValue execute(CallContext context, StringValue call) {
            return StringValue.of(Double.toString(2e23));
        }

        @Override
        public Message query(ReadContext context, StringValue query) {
            return query;
        }
    }

    @Test
    void printingTheSettingsListsTheCallsThatDependOnJava() throws IOException {
        String printed = output("node --chain dev --print-config --base-path " + directory.resolve("base")
                + " --module " + unmetered(Printer.class).file()
                + " --module " + unmetered(CounterModule.class).file()
                + " --module " + CounterModule.jar(directory)
                + " --module " + directory.resolve("none.jar"));

        assertThat(printed.substring(printed.indexOf("# In effect")).lines())
                .allMatch(line -> line.startsWith("# "))
                .anyMatch(line -> line.contains("Printer.jar is not metered") && line.endsWith(": 1"))
                .anyMatch(line -> line.contains("UnmeteredJarsTest.java:") && line.contains("Double.toString"))
                .anyMatch(line -> line.contains("CounterModule.jar is not metered") && line.endsWith("none found"))
                .anyMatch(line -> line.endsWith("counter.jar is checked and metered"))
                .anyMatch(line -> line.contains("cannot read module"));
        assertThat(directory.resolve("base")).doesNotExist();
    }

    @Test
    @Tag("full")
    void aChainKeepsItsJarThroughOtherUpgradesAndHasAFindingUntilAMeteredOneReplacesIt() throws Exception {
        ModuleJar old = unmetered(CounterModule.class);
        Path second = CounterModule.jar(directory.resolve("second.jar"), SecondCounter.class);
        cluster = CounterChain.in(directory, old)
                .shortIntervals()
                .setting("module", old.file() + "," + second)
                .start();
        String propose = "proposal new --yes --owner-key " + cluster.ownerKeyFile("alice") + " --upgrade ";

        atNode(propose + "nothing");
        awaitUpgrade();

        assertThat(atNode("call counter \"a\"")).endsWith("\"1\"\n");
        assertThat(atNode("diagnose"))
                .containsPattern("warning +unmetered .*: counter")
                .contains("--release 25");

        atNode(propose + "counter-2 --module " + second);
        awaitUpgrade();

        assertThat(atNode("call counter \"a\"")).endsWith("\"second\"\n");
        assertThat(atNode("diagnose")).doesNotContain("unmetered");
    }

    @Test
    @Tag("full")
    void aNodeIsNotReadyForAnUnmeteredJarButExecutesAndReplaysItIfItsMemberWas() throws Exception {
        ModuleJar old = unmetered(CounterModule.class);
        cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("alice")
                .fullNodes("late")
                .setting("module", old.file().toString())
                .start();
        Action.Builder action = Action.newBuilder();
        action.getScheduleUpgradeBuilder()
                .setName("older")
                .setProtocolVersion(Configuration.PROTOCOL_VERSION)
                .addModules(Configuration.message(old.spec(new CounterModule().schema())));

        cluster.govern(action.build());
        cluster.awaitNextEpoch();

        assertThat(plan().orElseThrow().getReadyList()).isEmpty();
        assertThat(atNode("status")).containsPattern("this node is not ready: .* not metered: cancel it");
        assertThat(atNode("diagnose"))
                .containsPattern("low +this node is not ready for upgrade older")
                .doesNotContain("stops this node");

        // A node of the previous release would send this.
        cluster.succeed(cluster.node("alice")
                .submit(Governance.declareReady(
                        Proposals.id(plan().orElseThrow().getProposal()))));
        awaitUpgrade();

        assertThat(atNode("call counter \"a\"")).endsWith("\"1\"\n");
        cluster.start("late");
        cluster.awaitBlocks(1);
        cluster.assertSameChain();
    }

    private ModuleJar unmetered(Class<?> module) throws IOException {
        return ModuleJar.read(CounterModule.unmeteredJar(directory.resolve(module.getSimpleName() + ".jar"), module));
    }

    private Optional<UpgradePlan> plan() {
        return Configuration.upgrade(cluster.node("alice").node().blocks().state());
    }

    private void awaitUpgrade() throws InterruptedException {
        cluster.await("the upgrade is applied", () -> plan().isEmpty());
    }

    private String atNode(String line) {
        return output(line + " --rpc " + cluster.node("alice").rpcUrl());
    }

    private static String output(String line) {
        CommandResult result = CommandResult.of(line.split(" "));
        assertThat(result.status()).as(result.out() + result.err()).isZero();
        return result.out();
    }
}
