package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.InProcessCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command line with all applications, which share {@code receipt}, {@code verify} and {@code gate}. */
@Tag("full")
class LinkedCommandsTest extends CommandHelpTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        vote --instance a --decison x --value y | vote: unknown option --decison; did you mean --decision? (see quorate vote --help)
        receipt                            | receipt: specify exactly one of --log, --request, --decision, --key, --tx, --block
        receipt --key a --tx b             | receipt: specify exactly one of --log, --request, --decision, --key, --tx, --block
        receipt --request a --decision b   | receipt: specify exactly one of --log, --request, --decision, --key, --tx, --block
        gate a                             | gate: specify either --policy PIN, which says whose approval counts, or --any-rules to accept the result of a decision
        gate a --any-rules --policy p      | gate: specify either --policy PIN, which says whose approval counts, or --any-rules to accept the result of a decision
        gate a --any-rules --file f        | --file, --path, --subject, --max-age and --accept-older-versions require --policy
        gate a --policy p --expect yes     | --expect requires --any-rules
        """)
    void aWrongOptionIsReportedInOneLineWithTheFix(String line, String message) {
        assertThat(CommandResult.of(line.split(" ")))
                .isEqualTo(new CommandResult(2, "", "quorate: " + message + System.lineSeparator()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"-hotfix", "-h", "--help", "-vh", "-hv", "-h=true", "--help=true", "--hel", "-V", "--version"})
    void aNameThatLooksLikeAnOptionIsAUsageError(String name) {
        for (String line : List.of(
                "gate NAME --policy PIN --chain dev --timeout 0s",
                "gate --policy PIN --chain dev --timeout 0s NAME",
                "gate release NAME",
                "NAME gate release",
                "verify receipt --chain dev --policy PIN --request NAME",
                "approval show NAME --policy PIN")) {
            CommandResult result = CommandResult.of(
                    line.replace("NAME", name).replace("PIN", "0".repeat(64)).split(" "));

            assertThat(result.status()).as(line).isEqualTo(2);
            assertThat(result.out()).as(line).isEmpty();
        }
    }

    @Test
    void aGateCannotStartFromATrustedBlockWithoutTheGenesis() {
        CommandResult result = CommandResult.of("gate", "topic", "--expect", "yes", "--trusted", "1:" + "0".repeat(64));

        assertThat(result.status()).isEqualTo(2);
        assertThat(result.err()).contains("requires --chain");
    }

    @Test
    void onlyClientCommandsUseProfiles() {
        assertThat(CommandModels.all())
                .filteredOn(command -> command.findOption("--profile") != null)
                .map(command -> command.qualifiedName())
                .contains("quorate vote", "quorate approve", "quorate gate")
                .noneMatch(name -> name.contains("webhook"));
    }

    @Test
    void aSavedPinIsUsedOnlyWhereARequestIsMeant() {
        assertThat(withSavedPin("gate a")).contains("--policy requires --chain", "verifying against the pin");
        assertThat(withSavedPin("verify none --chain dev --request=a")).contains("verifying against the pin");
        assertThat(withSavedPin("verify none --chain dev")).isEqualTo("quorate: no such file: none\n");
        assertThat(withSavedPin("gate a --any-rules --file f")).endsWith("require --policy\n");
    }

    private static String withSavedPin(String line) {
        Map<String, String> environment = Map.of("QUORATE_CLIENT_POLICY", "0".repeat(64));
        return CommandResult.of((config, keys, reload) -> {}, environment, false, line.split(" "))
                .err();
    }

    @Test
    void theQuotasOfApplicationsHaveMetrics(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster =
                InProcessCluster.in(directory).validators("acme").start()) {
            for (String resource : List.of("quorum_decisions", "quorum_bytes", "approvals_bytes")) {
                String series = "headroom_level{resource=\"" + resource + "\"} 0.0";
                cluster.await(series, () -> cluster.node("acme").node().scrape().contains(series));
            }
        }
    }

    @Test
    void aNewMemberGetsTheUrlForTheLinksInNotifications(@TempDir Path directory) {
        String line = "member new --name e --dir @ --owner-passphrase-file @/owner-passphrase"
                + " --address /dns4/e.example/tcp/30444 --rpc-url https://e.example:9955";

        CommandResult result =
                CommandResult.of(line.replace("@", directory.toString()).split(" "));

        assertThat(result.status()).as(result.err()).isZero();
        assertThat(directory.resolve("node.toml")).content().contains("dashboard-url = \"https://e.example:9955\"");
    }
}
