package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.genesis.DevelopmentChains;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Paths that no shell has expanded. */
class UserPathsTest {
    @TempDir
    private Path home = Path.of("");

    @TempDir
    private Path elsewhere = Path.of("");

    private CommandResult run(String line, Map<String, String> variables) {
        Map<String, String> environment = new TreeMap<>(variables);
        environment.put("HOME", home.toString());
        return CommandResult.of((config, keys, reload) -> {}, environment, false, line.split(" "));
    }

    private CommandResult withSetting(String setting) throws IOException {
        Path file = Files.writeString(elsewhere.resolve("node.toml"), setting);
        return run("--chain dev --print-config --config " + file, Map.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"~", "$HOME", "${HOME}"})
    void theHomeDirectoryIsMeantInEverySourceOfANodesSettings(String prefix) throws IOException {
        String line = "--chain dev --print-config";
        String expected = "# in " + home.resolve("x");
        Files.writeString(home.resolve("node.toml"), "base-path = 'x'");

        assertThat(run(line + " --base-path=" + prefix + "/x", Map.of()).out()).contains(expected);
        assertThat(run(line, Map.of("QUORATE_BASE_PATH", prefix + "/x")).out()).contains(expected);
        assertThat(run(line, Map.of("XDG_DATA_HOME", prefix + "/x")).out()).contains(expected);
        assertThat(run(line, Map.of("QUORATE_CONFIG", prefix + "/node.toml")).out())
                .contains(expected);
        assertThat(run(line + " --config=" + prefix + "/node.toml", Map.of()).out())
                .contains(expected);
        assertThat(withSetting("base-path = '" + prefix + "/x'").out()).contains(expected);
        assertThat(withSetting("module = ['a.jar', '" + prefix + "/b.jar']").out())
                .contains("[\"" + elsewhere.resolve("a.jar") + "\", \"" + home.resolve("b.jar") + "\"]");
    }

    @Test
    void anOwnerKeyGoesIntoTheHomeDirectory() {
        assertThat(run("member new --name a --no-passphrase --dir=~/a --owner-key=$HOME/safe/owner.json", Map.of())
                        .err())
                .isEmpty();
        assertThat(home.resolve("safe/owner.json")).exists();
        assertThat(home.resolve("a/node.toml")).content().contains("\"data\"");
    }

    @Test
    void profilesKnowTheHomeDirectory() throws IOException {
        Files.write(home.resolve("genesis.json"), DevelopmentChains.bytes("dev"));
        Files.writeString(home.resolve("client.toml"), "[profiles.a]\nchain = '$HOME/genesis.json'");

        assertThat(run("verify missing --profile a", Map.of("QUORATE_CLIENT_CONFIG", "~/client.toml"))
                        .err())
                .contains("verifying against " + home.resolve("genesis.json"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "genesis show $DIR/genesis.json",
                "genesis new --name x --member $DIR/a.json=5",
                "profile set a --key-file $DIR/key.json",
                "key generate --purpose node --no-passphrase --base-path=/home/$DIR/x",
                "key generate --purpose node --no-passphrase --base-path=~ann/x",
                "--chain dev --print-config --base-path=~/node-${DIR}"
            })
    void anyOtherNameForAShellIsRefused(String line) {
        CommandResult result = run(line, Map.of());

        assertThat(result.err()).contains("which only a shell expands", "begin the path with ~/");
        assertThat(result.status()).isEqualTo(2);
    }

    @Test
    void whatExistsMayHaveAnyName() throws IOException {
        Files.createDirectory(elsewhere.resolve("$DIR"));

        assertThat(withSetting("base-path = '$DIR/x'").out()).contains("# in " + elsewhere.resolve("$DIR/x"));
    }

    /** A validator must not lose its keys and its journal without a word. */
    @Test
    void dataInADirectoryNamedTildeIsNotPassedOver() throws IOException {
        Path literal = Files.createDirectories(elsewhere.resolve("~/x"));

        assertThat(withSetting("base-path = '~/x'").err())
                .contains(
                        "base-path: \"~/x\" is ambiguous",
                        literal.toString(),
                        home.resolve("x").toString());
        assertThat(withSetting("base-path = '" + literal + "'").out()).contains("# in " + literal);
    }
}
