package io.quorate.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Production code reads no switch that exists for tests, because one that is set by accident changes a node silently. A
 * test passes its value as a parameter instead. These rules read the sources, since ArchUnit does not see the arguments
 * of a call.
 */
@Tag("gate")
class HiddenSwitchesTest {
    @Test
    void onlySystemPropertiesOfJavaAreRead() throws IOException {
        assertThat(
                        find(
                                "\\b(System(\\.|::)getPropert|Boolean(\\.|::)getBoolean|Integer(\\.|::)getInteger|Long(\\.|::)getLong)[^,;\\n]*?[,;\\n)]"))
                .filteredOn(use -> !use.matches("\\w+: System.getProperty\\(\"(java|os|sun|user)\\..*"))
                // It sets a property of its library.
                .containsExactlyInAnyOrder("CorrettoProvider: System.getProperties()");
    }

    @Test
    void theEnvironmentIsReadOnlyInKnownPlaces() throws IOException {
        assertThat(find("\\bgetenv(\\([^)]*\\))?"))
                .contains("Terminal: getenv()")
                // A tree without the applications has fewer.
                .isSubsetOf(
                        "CredentialOptions: getenv()",
                        "Credentials: getenv()", // the trusted network
                        "LaunchOptions: getenv()", // the settings of a node
                        "QuorateBuilder: getenv()", // the profiles
                        "RpcAccess: getenv()", // the proxy for the keys of issuers
                        "RpcConnection: getenv()", // the trusted network
                        "Session: getenv()", // the outgoing proxy
                        "StartBenchmark: getenv(ChildProcesses.JAVA_OPTIONS)", // only printed with its figures
                        "Terminal: getenv()",
                        "TokenFile: getenv(\"XDG_STATE_HOME\")",
                        "UserPath: getenv()", // the home directory
                        "WebhookClient: getenv()");
    }

    @Test
    void onlyTheKeystoreConstructsAScryptCost() throws IOException {
        assertThat(find("new ScryptCost"))
                .containsOnly(
                        "ScryptCost: new ScryptCost", "KeyFileFormat: new ScryptCost", "SealedFile: new ScryptCost");
    }

    /** Each match in the main sources of all modules, outside Javadoc, after the name of its class. */
    private static List<String> find(String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        List<String> found = new ArrayList<>();
        for (Path file : MainSources.all()) {
            String name = file.getFileName().toString().replace(".java", "");
            String code = Files.readString(file).replaceAll("(?m)^ *\\* .*", "");
            pattern.matcher(code).results().forEach(match -> found.add(name + ": " + match.group()));
        }
        return found;
    }
}
