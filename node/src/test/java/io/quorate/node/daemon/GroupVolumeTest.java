package io.quorate.node.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.TokenFile;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.node.runtime.FileTrees;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** install.md, Files with secrets: whatever a node has written is accepted in the modes that Kubernetes gives it. */
@Tag("full")
class GroupVolumeTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void aUsedBasePathStillWorksAfterKubernetesGaveItToAGroup() throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("a")
                .production()
                .setting("snapshot-interval", "1")
                .start()) {
            Path base = cluster.basePath("a");
            cluster.write("a", "before");
            cluster.node("a").node().keys().consensus().next().orElseThrow();
            cluster.stop("a");
            Token token = new Token(
                    "ci", List.of("read"), 0, Tokens.OPERATOR, Optional.empty(), Optional.empty(), Optional.empty());
            Tokens.load(base.resolve("tokens")).create(token, "1".repeat(64), Optional.empty());
            String operatorToken = TokenFile.read(base.resolve("rpc-token"));

            FileTrees.applyFsGroup(base);

            assertThat(TokenFile.read(base.resolve("rpc-token"))).isEqualTo(operatorToken);
            cluster.start("a");
            cluster.write("a", "after");
        }
    }
}
