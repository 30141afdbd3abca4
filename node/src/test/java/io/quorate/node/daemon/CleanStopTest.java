package io.quorate.node.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.InProcessCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** storage.md, Background work. */
class CleanStopTest {
    @Test
    void aCleanStopLeavesNothingInTheLogOfTheDatabase(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).developmentChain("dev").prepare()) {
            cluster.start("alice");
            cluster.awaitBlocks(2);
            cluster.stop("alice");

            try (Stream<Path> files = Files.list(cluster.basePath("alice").resolve("db"))) {
                assertThat(files.filter(file -> file.toString().endsWith(".log")))
                        .isNotEmpty()
                        .allSatisfy(log -> assertThat(log).isEmptyFile());
            }
        }
    }
}
