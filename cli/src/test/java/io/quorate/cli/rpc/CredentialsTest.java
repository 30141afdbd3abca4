package io.quorate.cli.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.cli.CommandResult;
import io.quorate.client.RpcConnection;
import io.quorate.node.config.TokenFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** rpc-access.md, Commands and clients. */
class CredentialsTest {
    private static final String URL = "https://node.example.org";
    private static final Map<String, String> ENVIRONMENT = Map.of("QUORATE_RPC_TOKEN", "from-the-variable\n");

    @TempDir
    Path directory;

    @Test
    void aTokenFilePrecedesTheVariableAndIsFollowedWhileTheCommandRuns() throws Exception {
        Path file = directory.resolve("token");
        TokenFile.create(file, "before-the-restart");
        RpcConnection.Node node =
                Credentials.of(Optional.of(file), Optional.empty(), ENVIRONMENT).at(URL);
        assertThat(node.token().get()).contains("before-the-restart");

        Files.delete(file);
        assertThat(node.token().get()).contains("before-the-restart");
        TokenFile.create(file, "after-the-restart");
        assertThat(node.token().get()).contains("after-the-restart");
    }

    @Test
    void aJwtInPlaceOfAPathIsInNoError() {
        Path jwt = Path.of("eyJhbGciOiJFUzI1NiJ9." + "e30".repeat(2_000) + ".c2ln");

        assertThatThrownBy(() -> Credentials.of(Optional.of(jwt), Optional.empty(), Map.of()))
                .hasMessage("--rpc-token-file takes the path of a file, not the token itself");
    }

    @Test
    void anotherMachineGetsOnlyATokenThatTheUserGave() {
        assertThat(Credentials.DEFAULT.at(URL + ":9944").token().get()).isEmpty();
        assertThat(Credentials.of(Optional.empty(), Optional.empty(), ENVIRONMENT)
                        .at(URL)
                        .token()
                        .get())
                .contains("from-the-variable");
    }

    @Test
    void errorsSayWhatIsWrongAndShowNoSecret() throws Exception {
        assertThatThrownBy(() ->
                        Credentials.of(Optional.empty(), Optional.empty(), Map.of("QUORATE_RPC_TOKEN", "my secret")))
                .hasMessageStartingWith("QUORATE_RPC_TOKEN is not a token")
                .hasMessageNotContaining("my secret");
        assertThatThrownBy(() -> Credentials.DEFAULT.at("ftp://host?token=secret"))
                .hasMessageStartingWith("--rpc ftp://host: expected a URL");
        Path text = Files.writeString(directory.resolve("ca.pem"), "no certificate");
        assertThatThrownBy(() -> Credentials.of(Optional.empty(), Optional.of(text), Map.of()))
                .hasMessageContainingAll("--rpc-ca-file", "not a list of PEM certificates");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status --rpc URL",
                "bench --rpc URL",
                "forensics --chain dev --rpc URL",
                "profile set work --rpc URL",
                "status URL"
            })
    void aPasswordInAUrlIsRefusedAndNeverPrinted(String line) throws Exception {
        Map<String, String> environment = Map.of(
                "QUORATE_CLIENT_CONFIG",
                Files.createFile(directory.resolve("client.toml")).toString());
        for (String password : List.of("secret", "secret,secret", "1/secret")) {
            String[] words = line.replace("URL", "http://me:" + password + "@127.0.0.1:1")
                    .split(" ");

            CommandResult result = CommandResult.of((config, keys, reload) -> {}, environment, false, words);

            assertThat(result.err())
                    .contains(
                            line.contains("--rpc")
                                    ? "must not contain a user name or password"
                                    : "unexpected argument");
            assertThat(result.out() + result.err()).doesNotContain("secret");
        }
    }
}
