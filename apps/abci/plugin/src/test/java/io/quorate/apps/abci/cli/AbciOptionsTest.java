package io.quorate.apps.abci.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.cli.CommandResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class AbciOptionsTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        abci --log shop                             | 2 | --log shop: expected the name of a shared log
        abci --log @a --app 127.0.0.1:26658         | 2 | expected an address such as tcp://
        abci --log @a --app tcp://localhost:70000   | 2 | with a port of at most 65535
        abci --log @a --listen 26657                | 2 | --listen 26657: expected HOST:PORT
        abci --log @a --listen 127.0.0.1:TAKEN      | 1 | is in use: choose another with --listen
        abci --log @a --idle-interval soon          | 2 | --idle-interval: "soon"
        abci --log @a --genesis missing.json        | 1 | cannot read --genesis missing.json
        abci --log @a --run=                        | 2 | --run is empty
        devnet --abci-port 1234                     | 2 | with --abci COMMAND
        devnet --abci-unix                          | 2 | with --abci COMMAND
        devnet --demo abci                          | 2 | with --abci COMMAND
        devnet --abci app --demo consensus          | 2 | --demo consensus cannot be combined
        devnet --abci app --abci-port 0             | 2 | --abci-port: give a number
        devnet --abci app --abci-port 65535         | 1 | no free port found
        devnet --abci app --abci-genesis pom.xml    | 2 | --abci-genesis pom.xml: it is not valid JSON
        """)
    void aMistakeIsReportedBeforeAnythingIsCreated(String line, int status, String message) throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String words = line.replace("TAKEN", String.valueOf(taken.getLocalPort())) + " --base-path "
                    + directory.resolve("base");
            CommandResult result = CommandResult.of(words.split(" "));

            assertThat(result.err()).hasLineCount(1).contains(message);
            assertThat(result.status()).isEqualTo(status);
            assertThat(directory).isEmptyDirectory();
        }
    }

    @Test
    void aDevnetGivesEachApplicationAFreePortOrASocketInItsAdaptersBasePath() {
        AbciDemonstration unix = CommandLine.populateCommand(new AbciDemonstration(), "--abci-unix");
        Path base = Path.of("/net/bob-abci");

        assertThat(new AbciDemonstration().applicationAddress(base, first -> 4711))
                .isEqualTo("tcp://127.0.0.1:4711");
        assertThat(unix.applicationAddress(base, first -> 4711)).isEqualTo("unix:///net/bob-abci/abci.sock");
        assertThatThrownBy(() -> unix.applicationAddress(base.resolve("x".repeat(100)), first -> 4711))
                .hasMessageEndingWith("at most 106 bytes: choose a shorter --base-path");
    }
}
