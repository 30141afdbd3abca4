package io.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The packages for Python and Go, against the vectors, scripted servers and real nodes. The test network runs them under faults. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClientPackagesTest {
    private Shell shell;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        shell = ClientPackages.withPython(Shell.in(directory));
    }

    @Test
    void thePythonPackagePassesItsChecksAndUnitTests() throws Exception {
        run(ClientPackages.PYTHON, """
                python3 -m ruff check --no-cache
                python3 -m ruff format --check --no-cache
                python3 -m mypy --cache-dir /dev/null
                python3 -m pytest -p no:cacheprovider
                """);
    }

    @Test
    void theGoPackagePassesItsChecksAndUnitTests() throws Exception {
        run(ClientPackages.GO, """
                test -z "$("$(go env GOROOT)/bin/gofmt" -l .)"
                go vet -tags network ./...
                go test -count=1 ./...
                """);
    }

    @Test
    void bothWorkWithRealNodesAndCatchAProxyThatAltersDropsOrSwapsAnEntry(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).developmentChain("local").start()) {
            // A node refuses to start with these variables, so only the tests get them.
            String environment = cluster.nodes().stream()
                    .map(ClusterNode::rpcUrl)
                    .collect(Collectors.joining(
                            ",", "QUORATE_GENESIS='" + cluster.genesisFile() + "' QUORATE_RPC=", " "));
            run(ClientPackages.PYTHON, environment + "python3 -m pytest -p no:cacheprovider tests/live");
            run(ClientPackages.GO, environment + "go test -count=1 -tags network -run 'Network|Example' ./...");
        }
    }

    private void run(Path directory, String lines) throws IOException, InterruptedException {
        ClientPackages.go();
        Programs.Ran ran = shell.run("cd '" + directory + "'\n" + lines);
        assertThat(ran.status()).as("%s: %s", lines, ran).isZero();
    }
}
