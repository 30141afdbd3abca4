package io.quorate.system.nightly.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.support.BrowserScript;
import io.quorate.system.support.ClientPackages;
import io.quorate.system.support.Document;
import io.quorate.system.support.Programs;
import io.quorate.system.support.Shell;
import io.quorate.system.support.TestPorts;
import io.quorate.system.support.Walkthrough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the tutorial, and the pages that continue on its network, in one shell. Every node and every command is a
 * process of its own, and a script takes the reader's place at the browser.
 */
class TutorialTest {
    private static final Pattern PORT = Pattern.compile("\\b(3033[3-6]|994[4-7]|8000)\\b");
    private static final Pattern IN_BACKGROUND = Pattern.compile("(?m)^ *(.* &)$");
    private static final String STOPPED_NODE = "no votes arrive from org-d";
    private static final Pattern BROWSER = Pattern.compile("(?m)^chromium (.*) > browser.log 2>&1 &$");

    /** A step that fails must leave no process behind, and shows what the nodes have logged. */
    private static final String PRELUDE = """
            exec 2>&1
            TUTORIAL=$PWD
            trap 'status=$?; kill $(jobs -p) 2>/dev/null || true; wait; [ $status = 0 ] || tail */node.log' EXIT
            """;

    @TempDir
    private Path directory;

    @Test
    @Timeout(value = 11, unit = TimeUnit.MINUTES)
    void fourOrganisationsGetFromNothingToASharedLogAndAVerifiedApproval() throws Exception {
        for (String program : List.of("curl", "jq", "openssl", "python3", "chromium")) {
            Programs.require(program, "apt-get install " + program);
        }
        Programs.require("ssh-keygen", "apt-get install openssh-client");
        BrowserScript.install(directory);

        Document pages = new Document(Document.of("tutorial.md").text()
                + Document.of("build/python.md").text()
                + operatorSteps()
                + Document.of("../apps/approvals/docs/first-approval.md").text());

        String printed =
                Walkthrough.follow(pages, ClientPackages.withPython(Shell.in(directory)), TutorialTest::forThisMachine);

        assertThat(printed.lines().filter(line -> !line.endsWith(STOPPED_NODE)))
                .noneMatch(line -> line.contains("warning") || line.contains("Exception"));
    }

    /** The tutorial leaves the profile of a service as the default, and the operator's pages must work nevertheless. */
    private static String operatorSteps() throws IOException {
        StringBuilder steps = new StringBuilder("\n```sh\npushd $TUTORIAL/org-a\nquorate log share orders --close\n");
        for (String page : List.of("operate/membership.md", "operate/recovery.md")) {
            Document.of(page).blocks("sh").stream()
                    .filter(
                            block -> block.matches(
                                    "(?s)quorate (member set-addresses|proposal parameters|key (rotate|backup|restore .* --check)).*"))
                    .forEach(block -> steps.append(block.replace("owner/owner.json", "../offline/org-a/owner.json")
                            .replace("owner-passphrase", "../offline/org-a/passphrase --yes")
                            .replace("key rotate", "key rotate --rpc http://localhost:9944")));
        }
        return steps + "popd\n```\n";
    }

    /** Takes free ports. The timeout ends the background processes even if the shell is killed. */
    private static String forThisMachine(String script) {
        Map<String, String> ports = new HashMap<>();
        String moved = PORT.matcher(script)
                .replaceAll(port -> ports.computeIfAbsent(port.group(), usual -> String.valueOf(TestPorts.free())));
        // Without --foreground, timeout passes on only the first SIGHUP.
        return PRELUDE + IN_BACKGROUND.matcher(withScriptedBrowser(moved)).replaceAll("timeout --foreground 10m $1");
    }

    /** The shell reads the passkeys from the browser's script, and lets it approve just before the gate. */
    private static String withScriptedBrowser(String script) {
        return BROWSER.matcher(script)
                .replaceFirst(line -> Matcher.quoteReplacement("""
                        coproc HOME=$PWD timeout 10m node tutorial.js "$(command -v chromium)" %s
                        browser=$!
                        exec <&${COPROC[0]}
                        """.replace("%s", line.group(1))))
                .replace("\nquorate gate ", "\necho done >&${COPROC[1]}\nwait $browser\nquorate gate ");
    }
}
