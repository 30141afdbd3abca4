package io.quorate.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.support.Programs;
import io.quorate.system.support.TypeScriptPackage;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The second implementation of the formats against the vectors, and the checks of its sources and the dashboard's. */
class TypeScriptClientTest {
    private static final String PAGE = "node/src/main/resources/io/quorate/node/dashboard/quorate-verify.html";

    private static TypeScriptPackage copy;
    private static Path root;

    @BeforeAll
    static void install(@TempDir Path directory) throws Exception {
        root = directory;
        copy = new TypeScriptPackage(directory);
        copy.run("npm --prefix sdk/typescript ci --ignore-scripts");
        copy.run("npm --prefix sdk/typescript run build");
    }

    @Test
    void itPassesTheVectorsAndItsUnitTests() throws Exception {
        Programs.require("ssh-keygen", "apt-get install openssh-client");
        copy.runTests("", "test");
    }

    @Test
    void theVerifiersWebPageIsWhatItsSourcesBuild() throws Exception {
        Files.delete(root.resolve(PAGE));
        copy.run("npm --prefix sdk/typescript run page");
        assertThat(Files.mismatch(root.resolve(PAGE), Path.of("../..", PAGE)))
                .as("%s is stale: run npm ci, npm run build and npm run page in sdk/typescript", PAGE)
                .isEqualTo(-1);
    }

    @Test
    void itsSourcesAndTheDashboardsScriptsAreFormatted() throws Exception {
        copy.run("npm --prefix sdk/typescript run format:check");
    }

    @Test
    void theDashboardsScriptsPassTheCompilersChecks() throws Exception {
        copy.run("npm --prefix sdk/typescript run lint:dashboard");
    }

    @Test
    void theBenchmarksDriverPassesTheCompilersChecks() throws Exception {
        copy.run("npm --prefix sdk/typescript run lint:benchmark");
    }
}
