package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.daemon.Servers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** install.md, Changing settings while it runs: an error about a setting says where the value came from. */
class SettingOriginsTest {
    @TempDir
    private Path directory = Path.of("");

    private Path file() {
        return directory.resolve("node.toml");
    }

    /** The error of a node that has these lines in its file, besides free ports and the base path {@code data}. */
    private String error(String lines, Map<String, String> environment, String options) throws IOException {
        String chain = lines.startsWith("chain") ? "" : "chain = 'dev'\n";
        Files.writeString(
                file(), "base-path = 'data'\nlisten-addr = '127.0.0.1'\nport = 0\nrpc-port = 0\n" + chain + lines);
        return error(environment, "--config " + file() + " " + options);
    }

    private static String error(Map<String, String> environment, String words) {
        CommandResult result = CommandResult.of(
                (config, keys, reload) -> Servers.start(config, keys).close(), environment, false, words.split(" "));
        assertThat(result.status()).as(result.toString()).isNotZero();
        return result.err().strip();
    }

    @Test
    void aMissingKeyNamesTheVariableThatOverridesTheBasePathOfTheFile() throws IOException {
        Map<String, String> environment =
                Map.of("QUORATE_BASE_PATH", directory.resolve("other").toString());

        assertThat(error("chain = 'local'\nvalidator = true", environment, ""))
                .contains("there is no consensus key in " + directory.resolve("other/keystore") + ": check --base-path")
                .endsWith("(base-path comes from QUORATE_BASE_PATH, which overrides " + file() + ")");
    }

    @Test
    void aMissingKeyInTheDefaultBasePathSaysThatItIsTheDefault() {
        Map<String, String> environment = Map.of("XDG_DATA_HOME", directory.toString());

        assertThat(error(environment, "--chain local --validator --port 0 --rpc-port 0"))
                .endsWith("(base-path has its default value)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            chain = 'locl'                 | chain
            chain = 'none.json'            | chain
            module = ['none.jar']          | module
            passphrase-file = 'none'       | passphrase-file
            rpc-tls-cert = 'cert.pem'      | rpc-tls-cert
            """)
    void aWrongValueInTheFileNamesTheFile(String line, String setting) throws IOException {
        assertThat(error(line, Map.of(), "")).contains(setting + " comes from " + file());
    }

    @Test
    void aTakenPortNamesItsVariable() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Map<String, String> environment = Map.of("QUORATE_PROMETHEUS_PORT", String.valueOf(taken.getLocalPort()));

            assertThat(error("", environment, "")).endsWith("(prometheus-port comes from QUORATE_PROMETHEUS_PORT)");
        }
    }

    @Test
    void twoEqualPortsNameBothOrigins() {
        assertThat(error(Map.of("QUORATE_RPC_PORT", "30333"), "--chain local"))
                .endsWith("(port has its default value; rpc-port comes from QUORATE_RPC_PORT)");
    }

    @Test
    void aWrongPassphraseNamesTheOptionThatGaveIt() throws IOException {
        String generate = "key generate --purpose node --base-path " + directory.resolve("data");
        Map<String, String> environment = Map.of("QUORATE_PASSPHRASE", "correct horse");
        CommandResult.of((config, keys, reload) -> {}, environment, false, generate.split(" "));
        Path secret = Files.writeString(directory.resolve("secret"), "another horse");
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));

        assertThat(error("chain = 'local'", environment, "--passphrase-file " + secret))
                .contains("wrong passphrase", "passphrase-file comes from --passphrase-file");
    }

    @Test
    void aMissingFileOfSettingsNamesTheVariableThatNamedIt() {
        assertThat(error(Map.of("QUORATE_CONFIG", file().toString()), "node")).endsWith("check QUORATE_CONFIG");
    }

    @Test
    void anErrorThatNamesTheOriginAndOnlyRecommendsOtherOptionsGetsNoRemark() {
        assertThat(error(Map.of("QUORATE_RPC_EXTERNAL", "true"), "--chain local"))
                .startsWith("quorate: QUORATE_RPC_EXTERNAL: ")
                .doesNotContain("comes from", "default value");
    }
}
