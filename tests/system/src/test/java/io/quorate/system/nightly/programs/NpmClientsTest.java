package io.quorate.system.nightly.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Rpc;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a real node with JSON-RPC and WebSocket clients from npm. */
class NpmClientsTest {
    private static final Path SOURCES = Path.of("src", "test", "npm");

    @Test
    void thirdPartyClientsWork(@TempDir Path directory) throws Exception {
        Path script = Programs.require("node", "install Node.js 26 or newer");
        Programs.npm(SOURCES, directory, "package.json", "package-lock.json", "clients.js");

        try (InProcessCluster cluster =
                InProcessCluster.in(directory).developmentChain("dev").start()) {
            String url = new Rpc(cluster.node("alice")).url().toString();

            Programs.Ran ran = Programs.run(
                    directory,
                    "",
                    List.of(script.toString(), directory.resolve("clients.js").toString(), url));

            assertThat(ran.status()).as(ran.toString()).isZero();
            cluster.awaitBlocks(1);
        }
    }
}
