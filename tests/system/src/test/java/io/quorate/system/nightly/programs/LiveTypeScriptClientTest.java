package io.quorate.system.nightly.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apps.approvals.client.ApprovalResult;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.protocol.receipt.Check;
import io.quorate.system.support.Cli;
import io.quorate.system.support.Document;
import io.quorate.system.support.Programs;
import io.quorate.system.support.TypeScriptPackage;
import io.quorate.system.support.Walkthrough;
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

/** The second implementation of the formats, against the Java verifier, real nodes and a browser. */
class LiveTypeScriptClientTest {
    private static TypeScriptPackage copy;

    @AutoClose
    private static InProcessCluster local;

    /** The page builds the package and runs its example. */
    @BeforeAll
    static void followThePage(@TempDir Path directory) throws Exception {
        copy = new TypeScriptPackage(directory);
        local = InProcessCluster.in(directory.resolve("local"))
                .developmentChain("local")
                .start();
        Walkthrough.follow(Document.of("../sdk/typescript/README.md"), copy.shell(), local.nodes());
    }

    @Test
    void bothVerifiersAgreeOnMutatedReceiptsThatReachEveryCheck() throws Exception {
        Path cases = copy.shell().directory().resolve("mutated.jsonl");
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
        assertThat(copy.runTests("QUORATE_CASES='" + cases + "'", "test:agreement"))
                .contains(count + " cases agree");
    }

    @Test
    void itWritesAtOneValidatorAndReadsAtAnother() throws Exception {
        copy.runTests(environment(local), "test:network");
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
            copy.runTests(environment(cluster), "test:network");
            copy.runTests(environment(cluster) + " CHROMIUM='" + chromium + "'", "test:browser");
        }
    }

    private static String environment(InProcessCluster cluster) {
        return cluster.nodes().stream()
                .map(ClusterNode::rpcUrl)
                .collect(Collectors.joining(",", "QUORATE_GENESIS='" + cluster.genesisFile() + "' QUORATE_RPC=", ""));
    }
}
