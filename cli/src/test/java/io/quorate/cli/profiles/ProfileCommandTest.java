package io.quorate.cli.profiles;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.InProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code quorate profile}, and real commands that use what it saved (profiles.md). */
class ProfileCommandTest {
    private final Map<String, String> environment = new HashMap<>();

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void chooseTheFile() {
        environment.put("XDG_CONFIG_HOME", directory.toString());
    }

    private Path file() {
        return directory.resolve("quorate/client.toml");
    }

    private void write(String toml) throws IOException {
        Files.createDirectories(directory.resolve("quorate"));
        Files.writeString(file(), toml);
    }

    private CommandResult run(String line) {
        return CommandResult.of(
                (config, keys, reload) -> {},
                environment,
                false,
                line.replace("DIR", directory.toString()).split(" "));
    }

    private String output(String line) {
        CommandResult result = run(line);
        assertThat(result.status()).as(result.err()).isZero();
        return result.out();
    }

    private String error(String line) {
        CommandResult result = run(line);
        assertThat(result.status()).as(result.out()).isNotZero();
        assertThat(result.err()).hasLineCount(1);
        return result.err().replace(file().toString(), "FILE");
    }

    @Test
    void aProfileIsEnoughToVoteAndToVerify() throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory.resolve("cluster"))
                .validators("alice")
                .production()
                .start()) {
            String url = String.valueOf(cluster.node("alice").rpcUrl());
            output("key generate --purpose=instance --name=ann --no-passphrase --base-path=DIR");
            output("profile set work --rpc " + url + " --rpc-token-file " + cluster.tokenFile("alice") + " --chain "
                    + cluster.genesisFile() + " --instance alice/ann --key-file DIR/keystore/ann.json");

            output("instance register ann --prefix lunch --key-file DIR/keystore/ann.json");
            // This would fail if it registered the profile's key a second time.
            output("instance register bob");
            assertThat(output("vote --decision alice/lunch --value pizza --total-instances 1"))
                    .contains("decided: \"pizza\"");
            CommandResult gate = run("gate alice/lunch --expect pizza --any-rules --receipt DIR/decision.receipt");
            assertThat(gate.out()).contains("(proven from genesis only)");
            assertThat(gate.err()).contains("verifying against " + cluster.genesisFile() + ", from profile \"work\"");
            output("verify DIR/decision.receipt");

            assertThat(error("kv get lunch --rpc " + url.replaceFirst("/?$", "/other")))
                    .contains("the token and authority of profile \"work\" in FILE are used only for its own URLs");
        }
    }

    @Test
    void setChangesOnlyWhatItNamesAndKeepsOneKey() throws IOException {
        write("[profiles.work]\nchain = 'genesis.json'\nkey-file = 'me.json'\ninstance = 'ann'");
        Files.writeString(directory.resolve("it's.pub"), "");

        output("profile set work --rpc https://a,https://b --ssh-key DIR/it's.pub --unset instance");

        assertThat(output("profile show work").replace(directory.toString(), "DIR"))
                .isEqualTo("""
                        profile "work" in DIR/quorate/client.toml
                          rpc             https://a,https://b
                          chain           DIR/quorate/genesis.json
                          ssh-key         DIR/it's.pub
                        """);
        assertThat(file()).content().contains("chain = 'genesis.json'");
    }

    @Test
    void theFirstProfileIsTheDefaultUntilAnotherIsChosen() {
        assertThat(output("profile set work --rpc https://a")).contains("it is the default");
        assertThat(output("profile set empty")).contains("use it with --profile empty");
        assertThat(output("profile list")).isEqualTo("empty\nwork   https://a  (default)\n");

        output("profile set work --no-default");
        assertThat(error("profile show")).contains("no profile is in use");
        output("profile set empty --default");
        assertThat(output("profile show")).startsWith("profile \"empty\"");
        output("profile remove empty");
        assertThat(output("profile list")).isEqualTo("work  https://a\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            work --rpc node:9944 | --rpc node:9944: expected a URL
            work --chain genesis.json | there is no genesis file genesis.json
            work --ssh-key missing.pub | --ssh-key missing.pub: no such file
            work --ssh-key pom.xml --key-file pom.xml | key-file and ssh-key are mutually exclusive
            work --unset chian | did you mean "chain"?
            none | is not "none"
            a.b | a name has 1 to 40 of
            """)
    void setSavesNothingThatIsUnusable(String arguments, String message) {
        assertThat(error("profile set " + arguments)).contains(message);
        assertThat(file()).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            profiles.work.chian = "dev" | profile "work" in FILE: unknown key "chian"; did you mean "chain"?
            profiles.work.chain = 7 | profile "work" in FILE: chain must be one line of text
            profiles.work.rpc = [] | profile "work" in FILE: rpc must be one line of text
            profiles.rpc = "https://a" | FILE: write each profile as a section
            rpc = "https://a" | FILE: unknown key "rpc"
            default = "work" | the default profile: there is no profile "work" in FILE
            default = | FILE is not valid TOML
            """)
    void anErrorInTheFileIsOneLineAndDoesNotPreventHelp(String toml, String message) throws IOException {
        write(toml);

        assertThat(error("status")).startsWith("quorate: " + message);
        assertThat(output("status --help")).contains("--profile");
    }

    @Test
    void anErrorNamesTheSourceOfTheValue() throws IOException {
        write("profiles.work.rpc = 'node'");

        assertThat(error("status --profile work")).contains("--rpc node", "(--rpc from profile \"work\" in FILE)");
        assertThat(error("status --profile wrok")).contains("--profile: there is no", "did you mean \"work\"?");
        assertThat(error("peers --profile work ban x")).contains("write --profile after ban");
        environment.put("QUORATE_CLIENT_RPC", "other");
        assertThat(error("status")).contains("(--rpc from QUORATE_CLIENT_RPC)");
        environment.put("QUORATE_PROFILE", "wrok");
        assertThat(error("status")).contains("QUORATE_PROFILE: there is no profile");
        environment.put("QUORATE_CLIENT_CHIAN", "dev");
        assertThat(error("status")).contains("did you mean \"QUORATE_CLIENT_CHAIN\"?");
    }

    @Test
    void aMissingFileIsAnErrorIfTheVariableNamesIt() {
        environment.put("QUORATE_CLIENT_CONFIG", file().toString());

        assertThat(error("status")).contains("there is no file FILE: check QUORATE_CLIENT_CONFIG");
    }

    @Test
    void aNodeIgnoresTheFileAndTheVariables() throws IOException {
        write("not TOML");
        environment.putAll(Map.of("QUORATE_PROFILE", "work", "QUORATE_CLIENT_CHAIN", "missing.json"));

        output("node --chain dev --base-path DIR/node");
    }
}
