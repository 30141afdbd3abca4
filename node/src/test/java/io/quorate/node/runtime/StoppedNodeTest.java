package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.module.LoadedChain;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.Chains;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** storage.md, Looking into a stopped node. */
class StoppedNodeTest {
    @TempDir
    Path directory;

    private Map<Path, Hash> content(Path below) throws IOException {
        Map<Path, Hash> content = new TreeMap<>();
        try (Stream<Path> files = Files.walk(below)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                content.put(file, Sha256.hash(Files.readAllBytes(file)));
            }
        }
        return content;
    }

    @Test
    void stoppedNodeServesTheChainWithoutChangingAnyFile() throws Exception {
        InProcessCluster cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("alice")
                .prepare();
        Path base = cluster.basePath("alice");
        try (cluster) {
            Node node = cluster.start("alice", Map.of("halt-height", "3")).node();
            assertThat(node.halted().get(1, TimeUnit.MINUTES)).isEqualTo(new Height(3));
            assertThatThrownBy(() -> StoppedNode.open(LoadedChain.of(cluster.genesis()), base))
                    .isInstanceOf(OperatorException.class)
                    .hasMessageContaining("in use");
        }
        Map<Path, Hash> before = content(base.resolve("db"));
        try (StoppedNode node = StoppedNode.open(LoadedChain.of(cluster.genesis()), base)) {
            assertThat(node.consensus().head().height()).isEqualTo(new Height(3));
            assertThat(node.blocks().block(new Height(2))).isPresent();
            assertThat(node.durable()).isEqualTo(new Height(3));
            assertThat(node.health().unhealthy()).isPresent();
            Transaction empty = new TransactionBuilder(cluster.genesis().chain(), BlockTime.EPOCH)
                    .sign(cluster.keys("alice").operator().signer());
            assertThat(node.submit(empty).get())
                    .hasValueSatisfying(refusal -> assertThat(refusal.message()).contains("stopped"));
        }
        assertThat(content(base.resolve("db"))).isEqualTo(before);
        assertThatThrownBy(() -> StoppedNode.open(LoadedChain.of(Chains.load("local")), base))
                .hasMessageContaining("holds chain");
        assertThatThrownBy(() -> StoppedNode.open(LoadedChain.of(cluster.genesis()), directory.resolve("none")))
                .hasMessageContaining("not a node's base path");
        assertThat(directory.resolve("none")).doesNotExist();
    }
}
