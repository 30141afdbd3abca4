package io.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apps.approvals.client.ApprovalResult;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.protocol.receipt.Check;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The second implementation of the formats, against the vectors, the Java verifier and real nodes. */
class TypeScriptClientTest {
    private static Shell shell;

    @AutoClose
    private static InProcessCluster local;

    /** The page builds the package and runs its example, here in a copy of the repository that has no Java. */
    @BeforeAll
    static void followThePage(@TempDir Path directory) throws Exception {
        Programs.require("npm", "apt-get install nodejs npm");
        shell = Shell.in(directory);
        run("(cd '" + Path.of("../..").toAbsolutePath() + "' && tar -c"
                + " --exclude=sdk/typescript/{node_modules,build,dist}"
                + " {node,apps/*/plugin}/src/main/resources apps/*/core/src/main/proto"
                + " dist/src/apps/resources/META-INF/quorate/chain-ids.properties"
                + " sdk/typescript docs config/chains */src/main/proto .editorconfig) | tar -x");
        local = InProcessCluster.in(directory.resolve("local"))
                .developmentChain("local")
                .start();
        Walkthrough.follow(Document.of("build/typescript.md"), shell, local.nodes());
    }

    @Test
    void itPassesTheVectorsAndItsUnitTests() throws Exception {
        Programs.require("ssh-keygen", "apt-get install openssh-client");
        runTests("", "test");
    }

    @Test
    void itsSourcesAndTheDashboardsScriptsAreFormatted() throws Exception {
        run("npm --prefix sdk/typescript run format:check");
    }

    @Test
    void theDashboardsScriptsPassTheCompilersChecks() throws Exception {
        run("npm --prefix sdk/typescript run lint:dashboard");
    }

    @Test
    void bothVerifiersAgreeOnMutatedReceiptsThatReachEveryCheck() throws Exception {
        Path cases = shell.directory().resolve("mutated.jsonl");
        List<String> wanted = new ArrayList<>(List.of("proven", "approved APPROVED"));
        Stream.of(
                        "WAITING",
                        "REJECTED",
                        "EXPIRED",
                        "CANCELLED",
                        "LAPSED OPENER_KEY_STOLEN",
                        "LAPSED POLICY_AMENDED",
                        "LAPSED DEADLINE_PASSED",
                        "LAPSED LATER_ATTEMPT",
                        "LAPSED TOO_FEW_KEYS")
                .forEach(status -> wanted.add("unapproved " + status));
        Stream.of(ApprovalResult.Cause.values()).forEach(cause -> wanted.add("unapproved " + cause.id()));
        Stream.of(Check.values()).forEach(check -> wanted.add("refused " + check.id()));

        Map<String, Integer> verdicts = new MutatedReceipts(48).write(cases, wanted);

        assertThat(verdicts.keySet()).containsAll(wanted);
        int count = verdicts.values().stream().mapToInt(Integer::intValue).sum();
        assertThat(runTests("QUORATE_CASES='" + cases + "'", "test:agreement")).contains(count + " cases agree");
    }

    @Test
    void itWritesAtOneValidatorAndReadsAtAnother() throws Exception {
        runTests(environment(local), "test:network");
    }

    @Test
    void aNodeExecutesTransactionsOfEachSchemeAndOfABrowser(@TempDir Path directory) throws Exception {
        Path chromium = Programs.require("chromium", "apt-get install --no-install-recommends chromium");
        // The early time lets the chain prove at once that an expired transaction has not executed.
        Cli.succeed(
                directory,
                "genesis new --development 1 --scheme ed25519,ml-dsa-65,ed25519+ml-dsa-65 --time 2025-01-01T00:00:00Z --out DIR/genesis.json");
        Path file = directory.resolve("genesis.json");
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).developmentChain(file.toString()).start()) {
            runTests(environment(cluster), "test:network");
            runTests(environment(cluster) + " CHROMIUM='" + chromium + "'", "test:browser");
        }
    }

    private static String environment(InProcessCluster cluster) {
        return cluster.nodes().stream()
                .map(ClusterNode::rpcUrl)
                .collect(Collectors.joining(",", "QUORATE_GENESIS='" + cluster.genesisFile() + "' QUORATE_RPC=", ""));
    }

    private static String runTests(String environment, String script) throws IOException, InterruptedException {
        String out = run(environment + " npm --prefix sdk/typescript run " + script);
        assertThat(out).containsPattern("pass [1-9]").contains("skipped 0");
        return out;
    }

    private static String run(String line) throws IOException, InterruptedException {
        Programs.Ran ran = shell.run(line);
        assertThat(ran.status()).as("%s: %s", line, ran).isZero();
        return ran.out();
    }
}
