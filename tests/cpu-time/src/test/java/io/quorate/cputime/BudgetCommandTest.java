package io.quorate.cputime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** testing.md, The budget. */
class BudgetCommandTest {
    private static final double BUILD_SECONDS = 300;

    @TempDir
    Path root;

    private String budget = """
              500  tests/system
              300  (build)
              200  apps/log/core

              450  tests/system NetworkTest
               50  tests/system PageTest
              198  apps/log/core LogTest
            """;

    /** The seconds of the reports that a run leaves, by module and class. */
    private final Map<String, Double> run = new TreeMap<>(Map.of(
            "tests/system NetworkTest", 450.0,
            "tests/system PageTest", 50.0,
            "apps/log/core LogTest", 198.0,
            "apps/log/core SmallTest", 2.0));

    private String printed = "";

    @ParameterizedTest
    @ValueSource(doubles = {0.4, 1, 2.5})
    void theSameTestsPassOnAFasterOrSlowerMachine(double slowness) throws IOException {
        assertThat(check(slowness)).as(printed).isZero();
    }

    @Test
    void aClassThatIsNoFasterOnAMachineOfTwiceTheSpeedPasses() throws IOException {
        run.put("tests/system PageTest", 100.0);

        assertThat(check(0.5)).as(printed).isZero();
    }

    @Test
    void anUnlistedClassMayTakeOnlyASmallShare() throws IOException {
        run.put("tests/system NewTest", 10.0);
        assertThat(check(1)).as(printed).isZero();

        run.put("tests/system NewTest", 20.0);
        assertThat(check(1)).isOne();
        assertThat(printed).contains("tests/system NewTest took 2.0 % of the CPU time. The budget does not list it");
    }

    @Test
    void aListedClassMayNotTakeFarMoreThanItsShare() throws IOException {
        run.put("tests/system PageTest", 150.0);

        assertThat(check(1)).isOne();
        assertThat(printed)
                .contains(
                        "PageTest took 13.6 % of the CPU time. Its share of the budget is 5.0 %, so it may take 11.5 %.")
                .doesNotContain("NetworkTest took");
    }

    @Test
    void manySmallClassesCountAgainstTheirModule() throws IOException {
        for (int i = 0; i < 20; i++) {
            run.put("apps/log/core Small" + i + "Test", 10.0);
        }

        assertThat(check(1)).isOne();
        assertThat(printed).contains("apps/log/core took 33.3 %").doesNotContain("Test took");
    }

    @Test
    void theNewTableIsAtTheSpeedOfTheOldOneAndLetsTheRunPass() throws IOException {
        run.put("tests/system NewTest", 100.0);
        assertThat(check(0.5)).isOne();

        budget = printed.substring(printed.lastIndexOf("# Modules"));

        assertThat(budget)
                .contains("1100 CPU seconds in all", "450  tests/system NetworkTest", "100  tests/system NewTest")
                .doesNotContain("SmallTest");
        assertThat(check(0.5)).as(printed).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"tests/system 500", "7  tests/system PageTest"})
    void aMalformedOrRepeatedLineIsNamed(String line) throws IOException {
        budget += line;

        assertThat(check(1)).isEqualTo(2);
        assertThat(printed).containsPattern("Correct .*budget.txt: .*tests/system");
    }

    private int check(double slowness) throws IOException {
        double all = BUILD_SECONDS;
        for (Map.Entry<String, Double> report : run.entrySet()) {
            Path file = root.resolve(report.getKey().replace(" ", "/target/surefire-reports/io.quorate.") + ".cpu");
            Files.createDirectories(file.getParent());
            Files.writeString(file, report.getValue() * slowness + "\n");
            all += report.getValue();
        }
        Path file = Files.writeString(root.resolve("budget.txt"), budget);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int status = BudgetCommand.run(
                new PrintStream(out, true, UTF_8),
                List.of(root.toString(), String.valueOf(Math.round(all * slowness)), file.toString()));
        printed = out.toString(UTF_8);
        return status;
    }
}
