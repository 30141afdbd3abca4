package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Height;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** upgrade.md, Stopping all at one height. */
class HaltedNodeTest {
    @TempDir
    Path directory;

    @Test
    void aNodeHaltsAtTheHeightAndRejectsAPastOne() throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("alice")
                .prepare()) {
            for (Height height : List.of(new Height(3), new Height(4))) {
                ClusterNode alice = cluster.start("alice", Map.of("halt-height", height.toString()));
                assertThat(alice.node().halted().get(1, TimeUnit.MINUTES)).isEqualTo(height);
                assertThat(alice.head().height()).isEqualTo(height);
                cluster.stop("alice");
            }
            assertThatThrownBy(() -> cluster.start("alice", Map.of("halt-height", "3")))
                    .isInstanceOf(OperatorException.class)
                    .hasMessage("--halt-height 3 has been passed: this node is at height 4; raise or remove it");
        }
    }
}
