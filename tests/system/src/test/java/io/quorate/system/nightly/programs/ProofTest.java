package io.quorate.system.nightly.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.protocol.types.VotingPower;
import io.quorate.system.support.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Has Coq check the proof of safety, in a copy of its directory. See docs/spec/proof.md. */
class ProofTest {
    private static final Path SOURCES = Path.of("../..", "proof");

    /** Each module needs only those before it. */
    private static final List<String> MODULES = List.of("Model", "Safety", "ExampleRun");

    private static final Pattern THEOREM = Pattern.compile("(?m)^\\s*(?:Theorem|Lemma) (\\w+)");

    @TempDir
    Path directory;

    @BeforeEach
    void copySources() throws IOException {
        try (Stream<Path> files = Files.list(SOURCES)) {
            assertThat(files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".v")))
                    .containsExactlyInAnyOrderElementsOf(
                            MODULES.stream().map(module -> module + ".v").toList());
        }
        for (String module : MODULES) {
            Files.copy(SOURCES.resolve(module + ".v"), source(module));
        }
    }

    @Test
    void everyTheoremIsProvedWithoutAxioms() throws Exception {
        checkProof();
    }

    @Test
    void theModelHasTheQuorumRuleOfTheCode() throws Exception {
        StringBuilder goals = new StringBuilder("From Coq Require Import Arith Lia List.\n");
        goals.append("From Quorate Require Import Model.\nImport ListNotations.\n");
        for (int total = 1; total <= 9; total++) {
            for (int power = 0; power <= total; power++) {
                boolean isQuorum = new VotingPower(power).isQuorumOf(new VotingPower(total));
                goals.append("Goal " + (isQuorum ? "" : "~ ") + "quorum [(0, " + power + "); (1, " + (total - power)
                        + ")] (Nat.eqb 0). Proof. unfold quorum, total. simpl. lia. Qed.\n");
            }
        }
        Files.writeString(source("Quorums"), goals);

        compile("Model");
        compile("Quorums");
    }

    @Test
    void anAdmittedStepFailsTheCheck() throws Exception {
        edit("Safety", "exact (h3 _ _ _ _ _ Hhonest Hnullify Hfinalize).\n    Qed.", "Admitted.");

        assertThatThrownBy(this::checkProof).hasMessageContainingAll("Axioms:", "step_3");
    }

    @Test
    void aQuorumOfOneHalfFailsTheCheck() throws Exception {
        edit("Model", "3 * power set signers >= 2 * total set", "2 * power set signers > total set");

        assertThatThrownBy(this::checkProof).hasMessageContainingAll("Safety.v", "Error");
    }

    private void checkProof() throws IOException, InterruptedException {
        List<String> theorems = new ArrayList<>();
        for (String module : MODULES) {
            compile(module);
            THEOREM.matcher(Files.readString(source(module)))
                    .results()
                    .forEach(theorem -> theorems.add(module + "." + theorem.group(1)));
        }
        assertThat(theorems).contains("Safety.safety", "ExampleRun.example_satisfies_the_hypotheses");

        // Coq accepts admitted steps and axioms, but lists them among the assumptions of each theorem that uses them.
        // The two definitions compile only if the main theorems state what Model.v says, and have no further premise.
        StringBuilder audit = new StringBuilder("""
                From Quorate Require Model Safety ExampleRun.
                Definition claim : Model.Claim := Safety.safety.
                Definition not_vacuous : Model.hypotheses ExampleRun.example :=
                  ExampleRun.example_satisfies_the_hypotheses.
                """);
        // A tuple has the assumptions of all its parts, and Coq walks the libraries that they share only once.
        audit.append("Definition theorems := (@" + String.join(", @", theorems) + ").\nPrint Assumptions theorems.\n");
        Files.writeString(source("Audit"), audit);

        assertThat(compile("Audit").lines()).containsExactly("Closed under the global context");
    }

    /** Compiles a module, and returns what Coq prints. */
    private String compile(String module) throws IOException, InterruptedException {
        Path coqc = Programs.require("coqc", "apt-get install --no-install-recommends coq");
        // Coq writes a cache into its working directory.
        List<String> command =
                List.of("env", "-C", directory.toString(), coqc.toString(), "-Q", ".", "Quorate", module + ".v");
        Programs.Ran ran = Programs.run(directory, "", command);
        assertThat(ran.status()).as("%s", ran).isZero();
        return ran.out();
    }

    private void edit(String module, String from, String to) throws IOException {
        String text = Files.readString(source(module));
        assertThat(text).containsOnlyOnce(from);
        Files.writeString(source(module), text.replace(from, to));
    }

    private Path source(String module) {
        return directory.resolve(module + ".v");
    }
}
