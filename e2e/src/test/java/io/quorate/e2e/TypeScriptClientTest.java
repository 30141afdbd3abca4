package io.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.cli.CommandResult;
import io.quorate.cli.vectors.Vectors;
import io.quorate.client.Approval;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.protocol.receipt.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
        run("(cd '" + Path.of("..").toAbsolutePath() + "' && tar -c --exclude=typescript/{node_modules,build,dist}"
                + " typescript docs config/chains */src/main/proto .editorconfig) | tar -x");
        local = InProcessCluster.in(directory.resolve("local"))
                .developmentChain("local")
                .start();
        Walkthrough.follow(Document.of("build/typescript.md"), shell, local.nodes());
    }

    @Test
    void itPassesTheVectorsAndItsUnitTests() throws Exception {
        runTests("", "test");
    }

    @Test
    void itsSourcesAreFormatted() throws Exception {
        run("npm --prefix typescript run format:check");
    }

    @Test
    void bothVerifiersAgreeOnMutatedReceiptsThatReachEveryCheck() throws Exception {
        Path cases = shell.directory().resolve("mutated.jsonl");
        Map<String, Integer> verdicts = new MutatedReceipts(48).write(cases, MutatedReceipts.COUNT);

        assertThat(verdicts.keySet())
                .contains("proven", "approved", "invalid-policy")
                .containsAll(Stream.of(Check.values())
                        .map(check -> "refused " + check.id())
                        .toList())
                .containsAll(Stream.of(Approval.Demand.values())
                        .map(demand -> "unmet " + demand.id())
                        .toList());
        assertThat(runTests("QUORATE_CASES='" + cases + "'", "test:agreement")).contains("10000 cases agree");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "three for and one against",
                "the approver left after the vote",
                "withdrawn by an operator",
                "forged: signed by a consensus key"
            })
    void theVerifierInOneFilePrintsAndExportsWhatQuorateVerifyDoes(String name, @TempDir Path directory)
            throws Exception {
        Programs.require("ssh-keygen", "apt-get install openssh-client");
        JsonNode vector = Vectors.cases("policies").stream()
                .filter(candidate -> candidate.path("name").asText().equals(name))
                .findFirst()
                .orElseThrow();
        Files.write(directory.resolve("receipt"), Vectors.receipt(vector));
        Files.writeString(
                directory.resolve("policy.json"), vector.path("policy").asText());
        Files.writeString(directory.resolve("app.tar.gz"), "version 1.4.0");
        String options = " DIR/receipt --policy DIR/policy.json --file DIR/app.tar.gz --export DIR/out --decision "
                + vector.path("topic").asText() + " --chain "
                + shell.directory().resolve("docs/spec/vectors/genesis/basic.json");

        Programs.Ran node =
                shell.run("node typescript/dist/quorate-verify.mjs" + options.replace("DIR", directory.toString()));
        if (node.status() == 0) {
            List<String> commands = node.out()
                    .lines()
                    .filter(line -> line.startsWith("  ssh-keygen"))
                    .toList();
            assertThat(commands).hasSize(3);
            run("(cd '" + directory + "/out' &&" + String.join(" &&", commands) + " && mv ../out ../of-node)");
        }
        CommandResult java = Cli.run(directory, "verify" + options);

        assertThat(node.status()).isEqualTo(java.status());
        assertThat(withoutTheClaim(node.out())).isEqualTo(withoutTheClaim(java.out()));
        if (node.status() == 0) {
            run("diff -r '" + directory + "/out' '" + directory + "/of-node'");
        }
    }

    /** Only the Java verifier describes the content of a claim. */
    private static String withoutTheClaim(String out) {
        return out.replaceAll("(?m)^receipt .*(as of block \\d+ \\S+\\)).*", "$1");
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
        String out = run(environment + " npm --prefix typescript run " + script);
        assertThat(out).containsPattern("pass [1-9]").contains("skipped 0");
        return out;
    }

    private static String run(String line) throws IOException, InterruptedException {
        Programs.Ran ran = shell.run(line);
        assertThat(ran.status()).as("%s: %s", line, ran).isZero();
        return ran.out();
    }
}
