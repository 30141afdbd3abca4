package io.quorate.system.nightly.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.Cli;
import io.quorate.system.support.MemberProcess;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** metering.md: ordinary bugs in the escrow example are refused, or fail alone on four validator processes while other writes go on. */
class PlantedEscrowBugsTest {
    private static final Path EXAMPLE = Path.of("target/examples/escrow").toAbsolutePath();
    private static final String[] MEMBERS = {"alice", "bob", "charlie", "dave"};

    /** Settling {@code call/N} runs bug N, and settling {@code upkeep/N} has each later block run it. */
    private static final String PLANTED = """
            @Override
            public Hold execute(CallContext context, Call call) {
                String[] parts = call.getSettle().split("/");
                if (parts[0].equals("upkeep")) {
                    context.put(BALANCES, "bug", Balance.newBuilder().setAmount(Long.parseLong(parts[1])).build());
                    return Hold.getDefaultInstance();
                }
                bug(parts[0].equals("call") ? Long.parseLong(parts[1]) : 0);
                return sound(context, call);
            }

            @Override
            public void beginBlock(io.quorate.chain.module.WriteContext context) {
                bug(context.getOrDefault(BALANCES, "bug").getAmount());
            }

            private static void bug(long number) {
                %s
            }

            private Hold sound(CallContext context, Call call) {
            """;

    @TempDir
    private Path directory;

    @AutoClose
    private InProcessCluster cluster;

    private final List<MemberProcess> validators = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        for (MemberProcess validator : validators) {
            validator.close();
        }
    }

    @Test
    void aJarThatIteratesAHashSetFoundsNoChain() throws IOException {
        Path jar = planted(
                "for (String each : new java.util.HashSet<>(java.util.List.of(\"a\"))) { NO_FUNDS.with(each); }");

        assertThat(Cli.run(directory, genesis(jar)).err())
                .containsPattern("example.escrow.Escrow.bug \\(Escrow.java:\\d+\\) uses new HashSet.*LinkedHashSet");
        assertThat(directory.resolve("genesis.json")).doesNotExist();
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void aLoopAHugeArrayAndARecursionFailAloneInACallAndInUpkeep() throws Exception {
        Path jar = planted("""
                while (number == 1) {}
                if (number == 2) { NO_FUNDS.with(new byte[2_000_000_000].length); }
                if (number == 3) { bug(number); }
                """);
        Cli.succeed(directory, genesis(jar));
        JsonNode modules = Rpc.JSON.readTree(directory.resolve("genesis.json")).required("modules");
        cluster = InProcessCluster.in(Files.createDirectory(directory.resolve("network")))
                .validators(MEMBERS)
                .genesis(json -> json.set("modules", modules))
                .setting("module", jar.toString())
                .prepare();
        for (String member : MEMBERS) {
            validators.add(new MemberProcess(cluster, member));
            validators.getLast().start("--bootnodes", validators.getFirst().address());
        }
        for (MemberProcess validator : validators) {
            validator.client().awaitStatus("/ready", 200);
        }

        List<String> codes = List.of("WORK_LIMIT_EXCEEDED", "WORK_LIMIT_EXCEEDED", "MODULE_ERROR");
        for (int bug = 1; bug <= codes.size(); bug++) {
            assertThat(settle("call/" + bug)).isEqualTo(codes.get(bug - 1));
            everyMemberWrites("after-call-" + bug);
            assertThat(settle("upkeep/" + bug)).isEmpty();
            everyMemberWrites("during-upkeep-" + bug);
            assertThat(settle("upkeep/0")).isEmpty();
        }

        Rpc.assertSameChain(validators.stream().map(MemberProcess::client).toList());
        for (MemberProcess validator : validators) {
            assertThat(validator.process().out()).contains("module escrow", "beginBlock");
        }
        validators.getFirst().client().assertNobodyIsPunished();
    }

    private static String genesis(Path jar) {
        return "genesis new --development 4 --out DIR/genesis.json --module " + jar;
    }

    /** The code of the failure, or the empty string. */
    private String settle(String id) throws IOException, InterruptedException {
        return validators
                .getFirst()
                .client()
                .answer("module.call", Map.of("module", "escrow", "call", Map.of("settle", id)))
                .at("/error/data/code")
                .asString("");
    }

    private void everyMemberWrites(String key) throws IOException, InterruptedException {
        for (MemberProcess validator : validators) {
            assertThat(validator
                            .client()
                            .result("kv.put", Map.of("key", key, "value", "1"))
                            .has("height"))
                    .isTrue();
        }
    }

    /** The example's jar, with statements that run for a number. */
    private Path planted(String statements) throws IOException {
        String sound = Files.readString(EXAMPLE.resolve("src/main/java/example/escrow/Escrow.java"));
        String faulty = sound.replace(
                "@Override\n    public Hold execute(CallContext context, Call call) {", PLANTED.formatted(statements));
        assertThat(faulty).isNotEqualTo(sound);
        Path source = Files.writeString(directory.resolve("Escrow.java"), faulty);
        Path jar = Files.copy(EXAMPLE.resolve("target/escrow.jar"), directory.resolve("escrow.jar"));
        String classes = directory.resolve("classes").toString();
        tool("javac", "-proc:none", "-cp", jar + ":" + Shell.classPath(), "-d", classes, source.toString());
        tool("jar", "--update", "--file", jar.toString(), "-C", classes, ".");
        return jar;
    }

    private static void tool(String name, String... arguments) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }
}
