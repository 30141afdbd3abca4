package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsTest {
    @TempDir
    Path directory = Path.of("");

    @Test
    void pathsInAFileAreRelativeToIt() throws IOException {
        Settings settings = settings(
                toml("base-path = \"data\"\nchain = \"genesis.json\"\npassphrase-file = \"/etc/secret\""),
                Map.of(),
                Map.of());
        assertThat(settings.get(Setting.BASE_PATH)).isEqualTo(directory.resolve("data"));
        assertThat(settings.get(Setting.CHAIN))
                .isEqualTo(directory.resolve("genesis.json").toString());
        assertThat(settings.get(Setting.PASSPHRASE_FILE)).isEqualTo(Path.of("/etc/secret"));
        assertThat(settings(toml("chain = \"local\""), Map.of(), Map.of()).get(Setting.CHAIN))
                .isEqualTo("local");
    }

    private Optional<Path> toml(String text) throws IOException {
        return Optional.of(Files.writeString(directory.resolve("node.toml"), text));
    }

    private static Settings settings(
            Optional<Path> file, Map<String, String> environment, Map<String, String> options) {
        return Settings.of(file, environment, options);
    }

    @Test
    void anEmptyVariableIsLikeNone() {
        Map<String, String> empty = Setting.all().stream().collect(Collectors.toMap(Setting::variable, setting -> ""));
        Map<String, String> withConfig = new HashMap<>(empty);
        withConfig.put("QUORATE_CONFIG", "");

        assertThat(settings(Optional.empty(), withConfig, Map.of()).toToml())
                .isEqualTo(settings(Optional.empty(), Map.of(), Map.of()).toToml());
    }

    @Test
    void theFileOverridesTheDefaults() throws IOException {
        Settings all = settings(Optional.empty(), Map.of(), Map.of());

        assertThat(all.get(Setting.RPC_PORT)).isEqualTo(9944);
        assertThat(all.origin(Setting.RPC_PORT)).isEqualTo("default");

        Optional<Path> file = toml("rpc-port = 1");
        assertThat(settings(file, Map.of(), Map.of()).get(Setting.RPC_PORT)).isEqualTo(1);
        assertThat(settings(file, Map.of(), Map.of()).origin(Setting.RPC_PORT)).endsWith("node.toml: rpc-port");
    }

    @Test
    void optionsOverrideTheEnvironmentWhichOverridesTheFile() throws IOException {
        Optional<Path> file = toml("rpc-port = 1\nport = 1\nprometheus-port = 1");
        Map<String, String> environment = Map.of("QUORATE_RPC_PORT", "2", "QUORATE_PORT", "2");
        Map<String, String> options = Map.of("rpc-port", "3");

        Settings result = settings(file, environment, options);

        assertThat(result.get(Setting.RPC_PORT)).isEqualTo(3);
        assertThat(result.origin(Setting.RPC_PORT)).isEqualTo("--rpc-port");
        assertThat(result.get(Setting.PORT)).isEqualTo(2);
        assertThat(result.origin(Setting.PORT)).isEqualTo("QUORATE_PORT");
        assertThat(result.get(Setting.PROMETHEUS_PORT)).isEqualTo(1);
    }

    @Test
    void theEnvironmentMayNameTheFile() throws IOException {
        Path file = toml("name = \"seven\"").orElseThrow();

        Settings result = settings(Optional.empty(), Map.of("QUORATE_CONFIG", file.toString()), Map.of());

        assertThat(result.get(Setting.NAME)).isEqualTo("seven");
    }

    @Test
    void listsComeFromTomlArraysAndFromCommas() throws IOException {
        assertThat(settings(toml("log = [\"warn\", \"p2p=debug\"]"), Map.of(), Map.of())
                        .get(Setting.LOG))
                .containsExactly("warn", "p2p=debug");
        assertThat(settings(Optional.empty(), Map.of("QUORATE_LOG", "warn, p2p=debug"), Map.of())
                        .get(Setting.LOG))
                .containsExactly("warn", "p2p=debug");
    }

    @Test
    void anUnknownKeyInTheFileIsAnErrorThatSuggestsTheNearestOne() throws IOException {
        Optional<Path> file = toml("rpc-prot = 1");

        assertThatThrownBy(() -> settings(file, Map.of(), Map.of()))
                .isInstanceOf(OperatorException.class)
                .hasMessageEndingWith("node.toml: unknown key \"rpc-prot\"; did you mean \"rpc-port\"?")
                .extracting(e -> ((OperatorException) e).exitStatus())
                .isEqualTo(2);
    }

    @Test
    void anUnknownVariableIsAnErrorThatSuggestsTheNearestOne() {
        assertThatThrownBy(() -> settings(Optional.empty(), Map.of("QUORATE_RPC_PROT", "1"), Map.of()))
                .hasMessage("environment variable QUORATE_RPC_PROT is unknown; did you mean \"QUORATE_RPC_PORT\"?");
    }

    @Test
    void variablesThatAreNotSettingsAreIgnored() {
        Map<String, String> environment = Map.of(
                "PATH", "/bin",
                "QUORATE_PASSPHRASE", "x",
                "QUORATE_JAVA_OPTS", "-Xmx1g");

        assertThat(settings(Optional.empty(), environment, Map.of()).get(Setting.PORT))
                .isEqualTo(30333);
    }

    @Test
    void allProblemsAreReportedAtOnceWithTheirOrigin() throws IOException {
        Optional<Path> file = toml("port = 70000\nlog-format = \"yaml\"");

        assertThatThrownBy(() -> settings(file, Map.of("QUORATE_TMP", "perhaps"), Map.of("listen-addr", "localhost")))
                .hasMessageContaining("node.toml: port: \"70000\" is not a port: give a number from 0 to 65535")
                .hasMessageContaining("node.toml: log-format: \"yaml\" is neither text nor json")
                .hasMessageContaining("QUORATE_TMP: \"perhaps\" is neither true nor false")
                .hasMessageContaining("--listen-addr: \"localhost\" is not an IP address, such as 0.0.0.0 or ::1");
    }

    @Test
    void aHaltHeightMayBeLargerThanAnInt() throws IOException {
        assertThat(settings(toml("halt-height = 123456789012"), Map.of(), Map.of())
                        .toToml())
                .contains("halt-height = 123456789012 ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            halt-height = 123456789012345678901234 | is too large: give a number from 1 to 9007199254740991
            snapshot-interval = 123456789012       | is too large: give a number from 1 to 1000000000
            pruning = 123456789012                 | is too large
            uplink = -1                            | is too small
            port = 123456789012                    | is not a port
            name = ['a', 'b']                      | name takes one value, not a list
            bootnodes = [['/ip4/192.0.2.1/tcp/1']] | bootnodes is a list of values, which cannot hold lists or sections
            [[bootnodes]]                          | bootnodes is a list of values, which cannot hold lists or sections
            """)
    void aValueThatCannotBeUsedIsRefusedWithTheTrueReason(String line, String reason) throws IOException {
        Optional<Path> file = toml(line);

        assertThatThrownBy(() -> settings(file, Map.of(), Map.of())).hasMessageContaining(reason);
    }

    @Test
    void badTomlIsReportedInOneLineWithItsPosition() throws IOException {
        Optional<Path> file = toml("port = 1\nname = ?\n");

        assertThatThrownBy(() -> settings(file, Map.of(), Map.of()))
                .hasMessageContaining("is not valid TOML: ")
                .hasMessageContaining("(line 2, column ")
                .hasMessageNotContaining("\n");
    }

    @Test
    void aMissingFileIsReportedInOneLine() {
        assertThatThrownBy(() -> settings(Optional.of(directory.resolve("none.toml")), Map.of(), Map.of()))
                .hasMessage("there is no configuration file " + directory.resolve("none.toml") + ": check --config");
    }

    @Test
    void basePathAndTmpExcludeEachOtherInOneLayer() {
        assertThatThrownBy(() -> settings(Optional.empty(), Map.of(), Map.of("tmp", "true", "base-path", "/x")))
                .hasMessage("--base-path and --tmp are mutually exclusive: use only one");
    }

    @Test
    void theHigherLayerDecidesBetweenBasePathAndTmp() {
        Settings temporary = settings(Optional.empty(), Map.of("QUORATE_BASE_PATH", "/x"), Map.of("tmp", "true"));
        Settings lasting = settings(Optional.empty(), Map.of("QUORATE_TMP", "true"), Map.of("base-path", "/x"));

        assertThat(temporary.get(Setting.TMP)).isTrue();
        assertThat(temporary.find(Setting.BASE_PATH)).isEmpty();
        assertThat(lasting.get(Setting.TMP)).isFalse();
        assertThat(lasting.get(Setting.BASE_PATH)).isEqualTo(Path.of("/x"));
    }

    @Test
    void thePrintedSettingsCanBeReadAgain() throws IOException {
        Settings first = settings(
                Optional.empty(),
                Map.of("QUORATE_NAME", "a \"quoted\" \\ name"),
                Map.of("log", "warn,p2p=debug", "base-path", "/x"));

        Settings again = settings(toml(first.toToml()), Map.of(), Map.of());

        assertThat(again.get(Setting.NAME)).isEqualTo("a \"quoted\" \\ name");
        assertThat(again.get(Setting.LOG)).containsExactly("warn", "p2p=debug");
        assertThat(first.toToml())
                .contains("# QUORATE_NAME")
                .contains("# --base-path")
                .contains("# default");
    }

    @Test
    void theVariablesOfKubernetesServicesAreIgnored() {
        Map<String, String> links = Map.of(
                "QUORATE_PORT",
                "tcp://10.0.0.1:1",
                "QUORATE_RPC_PORT",
                "tcp://10.0.0.2:2",
                "QUORATE_SERVICE_HOST",
                "10.0.0.1",
                "QUORATE_0_SERVICE_PORT_RPC",
                "2",
                "QUORATE_PORT_5353_UDP_ADDR",
                "10.0.0.1");

        assertThat(settings(Optional.empty(), links, Map.of()).get(Setting.RPC_PORT))
                .isEqualTo(9944);
    }

    @Test
    void anEmptyPassphraseVariableIsLikeNone() {
        assertThat(PassphraseSource.read(Optional.empty(), Map.of(PassphraseSource.VARIABLE, "")))
                .isEmpty();
    }
}
