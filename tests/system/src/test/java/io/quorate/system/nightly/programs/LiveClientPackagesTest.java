package io.quorate.system.nightly.programs;

import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.ClientPackages;
import io.quorate.system.support.Shell;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packages for Python and Go, against real nodes. The test network runs them under faults. */
class LiveClientPackagesTest {
    @Test
    void bothWorkWithRealNodesAndCatchAProxyThatAltersDropsOrSwapsAnEntry(@TempDir Path directory) throws Exception {
        Shell shell = ClientPackages.withPython(Shell.in(directory));
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).developmentChain("local").start()) {
            // A node refuses to start with these variables, so only the tests get them.
            String environment = cluster.nodes().stream()
                    .map(ClusterNode::rpcUrl)
                    .collect(Collectors.joining(
                            ",", "QUORATE_GENESIS='" + cluster.genesisFile() + "' QUORATE_RPC=", " "));
            ClientPackages.succeed(
                    shell, ClientPackages.PYTHON, environment + "python3 -m pytest -p no:cacheprovider tests/live");
            ClientPackages.succeed(
                    shell,
                    ClientPackages.GO,
                    environment + "go test -count=1 -tags network -run 'Network|Example' ./...");
        }
    }
}
