package io.quorate.cli.profiles;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandModels;
import io.quorate.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The options that reach a command that declares all settings (profiles.md). */
class SavedSettingsTest {
    /** With a second kind of key, as an application may add it. */
    private static final List<ClientSetting> KNOWN = Stream.concat(
                    ClientSetting.OF_PLATFORM.stream(),
                    Stream.of(new ClientSetting("ssh-key", ClientSetting.Kind.KEY, "")))
            .toList();

    private final Map<String, String> environment = new HashMap<>();
    private SavedSettings.Scope scope = SavedSettings.Scope.NETWORK_AND_IDENTITY;

    @TempDir
    private Path home = Path.of("");

    @BeforeEach
    void writeProfiles() throws IOException {
        environment.put("HOME", home.toString());
        Files.writeString(
                Files.createDirectories(home.resolve(".config/quorate")).resolve("client.toml"), """
                default = "work"
                [profiles.work]
                rpc = ["https://a", "https://b"]
                rpc-token-file = "token"
                rpc-ca-file = "/ca.pem"
                chain = "local"
                instance = "acme/ann"
                ssh-key = "~/id.pub"
                [profiles.keyless]
                rpc-token-file = "/token"
                chain = "dev"
                [profiles.lan]
                rpc = "http://d"
                trusted-network = true
                [profiles.other]
                rpc = "https://c"
                """);
    }

    private Map<String, String> options(String... words) {
        CommandSpec command = CommandSpec.create();
        for (ClientSetting setting : KNOWN) {
            command.addOption(OptionSpec.builder(setting.option())
                    .type(setting == ClientSetting.RPC ? String[].class : String.class)
                    .build());
        }
        CommandLine line = new CommandLine(command);
        new SavedSettings(new Terminal(System.in, System.out, System.err, environment, false), scope, KNOWN)
                .install(line);
        return line.parseArgs(words).matchedOptionsSet().stream()
                .filter(option -> !option.longestName().equals("--profile"))
                .collect(Collectors.toMap(OptionSpec::longestName, option -> String.join(",", option.stringValues())));
    }

    @Test
    void theDefaultProfileSuppliesItsOptionsWithAbsolutePaths() {
        assertThat(options())
                .isEqualTo(Map.of(
                        "--rpc", "https://a,https://b",
                        "--rpc-token-file", home + "/.config/quorate/token",
                        "--rpc-ca-file", "/ca.pem",
                        "--chain", "local",
                        "--instance", "acme/ann",
                        "--ssh-key", home + "/id.pub"));
    }

    @Test
    void anOptionOverridesAVariableWhichOverridesTheProfile() {
        environment.put("QUORATE_CLIENT_CHAIN", "local4");
        environment.put("QUORATE_CLIENT_INSTANCE", "");

        assertThat(options()).containsEntry("--chain", "local4").containsEntry("--instance", "acme/ann");
        assertThat(options("--chain", "dev")).containsEntry("--chain", "dev");
    }

    @Test
    void theOptionChoosesTheProfileBeforeTheVariable() {
        environment.put("QUORATE_PROFILE", "other");

        assertThat(options()).isEqualTo(Map.of("--rpc", "https://c"));
        assertThat(options("--profile", "work")).containsEntry("--chain", "local");
        assertThat(options("--profile=none")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--rpc https://c",
                "--rpc=http://a",
                "--rpc https://a,https://c",
                "--rpc https://a --rpc=https://c",
                "--rpc https://a.example.org",
                "--rpc https://a --profile keyless"
            })
    void theTokenAndAuthorityAreWithheldFromOtherUrls(String line) {
        assertThat(options(line.split(" "))).doesNotContainKeys("--rpc-token-file", "--rpc-ca-file");
    }

    @Test
    void anotherUrlInTheVariableGetsNoTokenAndIsStillVerified() {
        environment.put("QUORATE_CLIENT_RPC", "https://c");

        assertThat(options()).doesNotContainKey("--rpc-token-file").containsEntry("--chain", "local");
    }

    @Test
    void oneOfTheProfilesUrlsGetsItsToken() {
        assertThat(options("--rpc", "https://b/")).containsKeys("--rpc-token-file", "--rpc-ca-file");
    }

    @Test
    void aProfileTrustsTheNetworkOnlyForItsOwnUrlsAndTheVariableForAll() {
        assertThat(options("--profile", "lan")).containsEntry("--trusted-network", "true");
        assertThat(options("--profile", "lan", "--rpc", "http://e")).doesNotContainKey("--trusted-network");
        environment.put("QUORATE_CLIENT_TRUSTED_NETWORK", "1");
        assertThat(options()).doesNotContainKey("--trusted-network");
        environment.put("QUORATE_CLIENT_TRUSTED_NETWORK", "True\r");
        assertThat(options()).containsEntry("--trusted-network", "true");
    }

    @Test
    void aTokenInTheVariableOverridesTheProfilesFile() {
        environment.put("QUORATE_RPC_TOKEN", "secret");

        assertThat(options()).doesNotContainKey("--rpc-token-file");
    }

    @Test
    void aKeyOfOneKindReplacesASavedKeyOfTheOther() {
        assertThat(options("--key-file", "me.json")).doesNotContainKey("--ssh-key");
        environment.put("QUORATE_CLIENT_KEY_FILE", "me.json");
        assertThat(options()).containsKey("--key-file").doesNotContainKey("--ssh-key");
        assertThat(options("--ssh-key", "id")).doesNotContainKey("--key-file");
    }

    @Test
    void theSavedKeySignsOnlyForTheSavedInstance() {
        assertThat(options("--instance", "ann")).containsKey("--ssh-key");
        assertThat(options("--instance", "joann")).doesNotContainKey("--ssh-key");
        assertThat(options("--instance", "other/ann")).doesNotContainKey("--ssh-key");
    }

    @Test
    void aCommandGetsTheGenesisWhoeverSigns() {
        assertThat(options("--profile", "keyless")).containsOnlyKeys("--rpc-token-file", "--chain");
        assertThat(options("--profile", "keyless", "--key-file", "me.json")).containsEntry("--chain", "dev");
    }

    @Test
    void aCommandAboutOtherInstancesGetsNoIdentity() {
        scope = SavedSettings.Scope.NETWORK;

        assertThat(options()).containsOnlyKeys("--rpc", "--rpc-token-file", "--rpc-ca-file", "--chain");
    }

    @Test
    void onlyClientCommandsUseProfiles() {
        List<String> names = CommandModels.all().stream()
                .filter(command -> command.findOption("--profile") != null)
                .map(command -> command.qualifiedName().substring("quorate ".length()))
                .toList();

        assertThat(names)
                .contains("status", "receipt", "verify", "kv put", "instance register", "proposal approve")
                .noneMatch(name -> name.matches("(node|devnet|signer|key|genesis|testnet|restart|inspect"
                        + "|snapshot (export|import|verify)"
                        + "|forensics|bench|profile|member (new|sign|prove-key))\\b.*"));
    }
}
