package io.quorate.system.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.LogCapture;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.TestPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

/** network.md, Discovery: a node can restart without its bootnode. Alice is the only bootnode of bob and charlie. */
class NodeRestartTest {
    private static final List<String> NAMES = List.of("alice", "bob", "charlie");

    private final Map<String, Map<String, String>> settings = new HashMap<>();

    @AutoClose
    private InProcessCluster cluster;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        cluster = InProcessCluster.in(directory)
                .validators(NAMES.toArray(String[]::new))
                .prepare();
        for (String name : NAMES) {
            Map<String, String> own = new HashMap<>(TestPorts.fixed());
            own.put(
                    "bootnodes",
                    name.equals("alice") ? "" : cluster.node("alice").address().toString());
            settings.put(name, own);
            start(name);
        }
        cluster.awaitConnected();
        cluster.awaitBlocks(1);
    }

    private void start(String name) {
        cluster.start(name, settings.get(name));
    }

    @Test
    void nodesFindEachOtherWhileTheBootnodeIsDownAndTheRestartedBootnodeFindsThem() throws Exception {
        NAMES.forEach(cluster::stop);

        start("bob");
        start("charlie");
        cluster.awaitConnected();
        cluster.awaitBlocks(3);

        start("alice");
        cluster.awaitConnected();
        cluster.awaitBlocks(2);
    }

    @Test
    void withADamagedPeerFileTheNodeUsesItsBootnode() throws Exception {
        cluster.stop("charlie");
        Path file = Files.writeString(cluster.basePath("charlie").resolve("net").resolve("peers"), "nonsense");

        try (LogCapture warnings = new LogCapture(Logger.ROOT_LOGGER_NAME)) {
            start("charlie");
            cluster.awaitConnected();

            assertThat(warnings.lines())
                    .filteredOn(line -> line.contains(file + " is damaged"))
                    .hasSize(1);
        }
    }
}
