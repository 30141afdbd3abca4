package io.quorate.api.module;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.api.module.Snippets.Snippet;
import io.quorate.api.module.rules.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class JarCheckTest {
    private static Snippets refused;

    @TempDir
    Path directory;

    @BeforeAll
    static void compile(@TempDir Path classes) throws IOException {
        refused = new Snippets("refused.snippets", 25, classes);
    }

    static List<Snippet> refused() {
        return refused.all();
    }

    @ParameterizedTest
    @MethodSource("refused")
    void aRefusalNamesThePlaceAndTheRemedy(Snippet snippet) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> refused.load(snippet))
                .withMessageContainingAll(
                        snippet.expected().replace("#", snippet.type()).split(" \\.\\.\\. "));
    }

    @Test
    void aJarForLaterRulesIsRefused() {
        ModuleJar jar =
                refused.jar(refused.all().getFirst(), Map.of("META-INF/MANIFEST.MF", "Quorate-Module-Rules: 2\n"));

        assertThatIllegalArgumentException()
                .isThrownBy(jar::check)
                .withMessageContaining("needs version 2 of the rules");
    }

    @Test
    void anOlderJarLoadsUncheckedAndListsItsCallsThatDependOnJava() throws IOException {
        Snippets old = new Snippets("unmetered.snippets", 17, directory);
        ModuleJar jar = old.jar(old.all().getFirst(), Map.of());

        assertThat(jar.isMetered()).isFalse();
        assertThat(jar.load()).hasSize(1);
        assertThat(jar.callsDependingOnJava())
                .extracting(Refusal::place, Refusal::subject)
                .map(each -> each.toList().getFirst() + " " + each.toList().getLast())
                .containsExactly(
                        "S0.run (S0.java:3) uses Double.toString(double)",
                        "S0.run (S0.java:4) uses Character.isLetter(char)",
                        "S0.run (S0.java:5) uses String.matches(String)");
    }

    @Test
    void aJarThatUnpacksBeyondTheLimitIsRefused() throws IOException {
        Path file = directory.resolve("large.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(file))) {
            out.setLevel(1);
            out.putNextEntry(new ZipEntry("zeros"));
            for (int mebibytes = 0; mebibytes <= 256; mebibytes++) {
                out.write(new byte[1 << 20]);
            }
        }

        assertThatIllegalArgumentException()
                .isThrownBy(ModuleJar.read(file)::check)
                .withMessageContaining("unpacks to more than 256 MiB");
    }
}
