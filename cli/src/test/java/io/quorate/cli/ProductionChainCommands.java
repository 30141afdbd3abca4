package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.rpc.CounterChain;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands on a chain that is not for development, and whose only member is alice. */
public abstract class ProductionChainCommands {
    protected static InProcessCluster cluster;

    @TempDir
    protected Path directory = Path.of("");

    private final ClusterNode node = cluster.node("alice");

    @BeforeAll
    protected static void start(@TempDir Path base) throws Exception {
        cluster = CounterChain.in(base).production().start();
    }

    @AfterAll
    protected static void stop() {
        cluster.close();
    }

    @BeforeEach
    protected void generateKeys() {
        for (String name : List.of("me", "next")) {
            assertThat(CommandResult.of(
                                    "key",
                                    "generate",
                                    "--purpose=instance",
                                    "--name=" + name,
                                    "--no-passphrase",
                                    "--base-path=" + directory)
                            .status())
                    .isZero();
        }
    }

    /** Runs a command line against the node. DIR is the directory; CHAIN, KEY and NEXT stand for options. */
    private CommandResult run(String line) {
        return CommandResult.of(Stream.concat(
                        Stream.of(line.split(" ")),
                        Stream.of("--rpc=" + node.rpcUrl(), "--rpc-token-file=" + cluster.tokenFile("alice")))
                .map(word -> switch (word) {
                    case "CHAIN" -> "--chain=" + cluster.genesisFile();
                    case "KEY" -> "--key-file=" + directory.resolve("keystore/me.json");
                    case "NEXT" -> "--key-file=" + directory.resolve("keystore/next.json");
                    default -> word.replace('\'', '"').replace("DIR", directory.toString());
                })
                .toArray(String[]::new));
    }

    protected String output(String line) {
        CommandResult result = run(line);
        assertThat(result.status()).as(result.err()).isZero();
        return result.out();
    }

    /** What a command that succeeds prints on standard error. */
    protected String messages(String line) {
        CommandResult result = run(line);
        assertThat(result.status()).as(result.err()).isZero();
        return result.err();
    }

    protected String error(String line) {
        CommandResult result = run(line);
        assertThat(result.status()).as(result.out()).isNotZero();
        assertThat(result.err()).hasLineCount(1);
        return result.err();
    }
}
