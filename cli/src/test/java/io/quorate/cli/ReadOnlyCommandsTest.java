package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.module.LoadedChain;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.Chains;
import io.quorate.node.runtime.FileTrees;
import io.quorate.node.runtime.FileTrees.Links;
import io.quorate.node.runtime.Node;
import io.quorate.node.runtime.StoppedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** storage.md, Links and read-only access: what inspects a base path changes nothing, in it or through it. */
@Tag("full")
class ReadOnlyCommandsTest {
    private static final List<String> COMMANDS = List.of(
            "forensics --chain CHAIN BASE",
            "verify --chain CHAIN --base-path BASE",
            "snapshot list --base-path BASE",
            "snapshot export --chain CHAIN --base-path BASE --out OUT/state",
            "snapshot export --chain CHAIN --base-path BASE --height 2 --out OUT/older",
            "restart plan --old-chain CHAIN --in OUT/state --keep alice --out OUT/new.json --old-base-path BASE",
            "snapshot verify --chain CHAIN --in OUT/state --old-base-path BASE",
            "restart apply --old-chain CHAIN --in OUT/state --chain OUT/new.json --base-path OUT/new --old-base-path BASE",
            "key list --base-path BASE",
            "key inspect --base-path BASE",
            "key protection export --chain CHAIN --base-path BASE --out OUT/history",
            "node --chain CHAIN --base-path BASE --print-config");

    @TempDir
    private static Path original = Path.of("");

    @TempDir
    private Path watched = Path.of("");

    @TempDir
    private Path out = Path.of("");

    @BeforeAll
    static void runANode() throws Exception {
        InProcessCluster.Builder dev = InProcessCluster.in(original)
                .developmentChain("dev")
                .setting("base-path", original.resolve("alice").toString());
        // The second run leaves its block in the write-ahead log, which a writer would recover.
        for (String halt : List.of("2", "3")) {
            try (InProcessCluster cluster = dev.prepare()) {
                Node node = cluster.start("alice", Map.of("halt-height", halt)).node();
                node.halted().get(2, TimeUnit.MINUTES);
                if (halt.equals("2")) {
                    node.takeSnapshot().get(2, TimeUnit.MINUTES);
                    node.keys().keystore().store("node", DevelopmentKeys.ALICE.node(), Optional.empty());
                }
            }
        }
        Files.writeString(original.resolve("alice/db/000001.sst"), "an obsolete table");
        Files.delete(original.resolve("alice/lock"));
    }

    private Path base() {
        return watched.resolve("base");
    }

    @ParameterizedTest
    @EnumSource
    void noCommandChangesAnything(Links links) throws IOException {
        links.copy(original.resolve("alice"), base(), watched.resolve("outside"));
        List<String> before = FileTrees.describe(watched);
        for (String chain : List.of("local", "dev")) {
            for (String line : COMMANDS) {
                CommandResult result = run(line, chain);
                assertThat(FileTrees.describe(watched)).as(line).containsExactlyElementsOf(before);
                if (chain.equals("dev")) {
                    assertThat(result.status()).as("%s: %s", line, result).isZero();
                }
            }
        }
        // quorate inspect
        StoppedNode.open(LoadedChain.of(Chains.load("dev")), base()).close();
        assertThat(FileTrees.describe(watched)).containsExactlyElementsOf(before);
    }

    @Test
    void aDeviceIsNotRead() throws IOException {
        FileTrees.copy(original.resolve("alice"), base());
        Files.createSymbolicLink(base().resolve("db/999999.log"), Path.of("/dev/null"));

        assertThat(run(COMMANDS.get(0), "dev").err()).contains("999999.log is not a regular file");
    }

    @Test
    void aLostJournalIsNotExportedAsAnEmptyHistory() throws IOException {
        FileTrees.copy(original.resolve("alice"), base());
        Files.delete(base().resolve("journal/current"));

        assertThat(run("key protection export --chain CHAIN --base-path BASE --out OUT/history", "dev")
                        .err())
                .contains("is missing");
        assertThat(base().resolve("journal")).isEmptyDirectory();
    }

    private CommandResult run(String line, String chain) {
        return CommandResult.of(Stream.of(line.split(" ", -1))
                .map(word -> word.replace("CHAIN", chain)
                        .replace("BASE", base().toString())
                        .replace("OUT", out.toString()))
                .toArray(String[]::new));
    }
}
