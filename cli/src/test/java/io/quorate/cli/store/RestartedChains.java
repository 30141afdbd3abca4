package io.quorate.cli.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.module.Operation;
import io.quorate.cli.CommandResult;
import io.quorate.modules.values.KvCalls;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.TransactionResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

/** Runs the nodes and commands of a restart in one directory. */
public abstract class RestartedChains {
    @TempDir
    protected static Path directory = Path.of("");

    protected static ClusterNode start(String key, String chain, String base) throws IOException {
        return new ClusterNode(InProcessCluster.in(directory.resolve("cluster"))
                .developmentChain(directory.resolve(chain).toString())
                .prepare()
                .config(key, Map.of("base-path", directory.resolve(base).toString())));
    }

    protected static void put(ClusterNode node, String member, String... keys) throws Exception {
        for (String key : keys) {
            Operation put = KvCalls.put(member + "/" + key, Bytes.ofText("v".repeat(32_000)));
            assertThat(node.submit(put).get(2, TimeUnit.MINUTES).result()).isInstanceOf(TransactionResult.Ok.class);
        }
    }

    /** Runs a command line, in which an at sign begins the name of a file. */
    protected static CommandResult run(String line) {
        return CommandResult.of(Stream.of(line.split(" ", -1))
                .map(word -> word.replace("@", directory + "/"))
                .toArray(String[]::new));
    }

    protected static String succeed(String line) {
        CommandResult result = run(line);
        assertThat(result.status()).as("%s: %s", line, result).isZero();
        return result.out();
    }

    protected static String fail(String line) {
        CommandResult result = run(line);
        assertThat(result.status()).as("%s: %s", line, result).isPositive();
        assertThat(result.err()).hasLineCount(1);
        return result.err();
    }
}
