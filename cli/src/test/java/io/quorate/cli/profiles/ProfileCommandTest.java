package io.quorate.cli.profiles;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.TokenFile;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code quorate profile}, and real commands that use what it saved (profiles.md). */
class ProfileCommandTest extends CommandsWithProfiles {
    @Test
    void aProfileIsEnoughToWriteAndToVerify() throws Exception {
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
            output("kv put lunch pizza");
            assertThat(error("kv put dinner soup")).as("the saved key signs").contains("prefixes");
            output("receipt --key lunch --out DIR/lunch.receipt");
            CommandResult verify = run("verify DIR/lunch.receipt");
            assertThat(verify.out()).startsWith("proven: ");
            assertThat(verify.err()).contains("verifying against " + cluster.genesisFile() + ", from profile \"work\"");

            assertThat(error("kv list lunch --rpc " + url.replaceFirst("/?$", "/other")))
                    .contains("the token and authority of profile \"work\" in FILE are used only for its own URLs");
        }
    }

    @Test
    void aTokenIsSavedForAnUnencryptedUrlOnlyOnATrustedNetwork() throws Exception {
        TokenFile.create(directory.resolve("token"), "0123456789abcdef");
        output("profile set lan --rpc https://a,http://b");
        assertThat(error("profile set lan --rpc-token-file DIR/token"))
                .contains("unencrypted to http://b", "https://", "--trusted-network");

        output("profile set lan --trusted-network");
        output("profile set lan --rpc-token-file DIR/token");
        assertThat(file()).content().contains("trusted-network = true");
        assertThat(output("profile set lan --unset trusted-network")).doesNotContain("trusted-network");

        write("[profiles.lan]\ntrusted-network = \"yes\"");
        assertThat(error("profile list")).contains("trusted-network must be true or false");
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
            work --key-file missing.json | --key-file missing.json: no such file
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
