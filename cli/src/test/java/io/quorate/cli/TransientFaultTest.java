package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.daemon.Servers;
import io.quorate.node.signer.SignerHome;
import io.quorate.storage.BasePath;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * install.md, Exit status: a fault that can pass by itself ends a daemon with status 1, after which it is restarted,
 * and not with status 2.
 */
class TransientFaultTest {
    private static final String NODE = "--chain dev --base-path DIR/node --port 0 --rpc-port 0 --prometheus-port 0";
    private static final String SIGNER =
            "--chain dev --base-path DIR/signer --listen-addr 127.0.0.1 --port 0 --prometheus-port 0";

    @TempDir
    Path directory;

    private ServerSocket taken;

    @BeforeEach
    void takeAPort() throws IOException {
        taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void releaseThePort() throws IOException {
        taken.close();
    }

    private CommandResult run(String line) {
        String[] words = line.replace("DIR", directory.toString())
                .replace("TAKEN", String.valueOf(taken.getLocalPort()))
                .split(" +", -1);
        return CommandResult.of(
                (config, keys, reload) -> Servers.start(config, keys).close(), Map.of(), false, words);
    }

    /** The options with one of them replaced or added. */
    private static String with(String options, String option) {
        return (options.replaceFirst(option.split(" ", 2)[0] + " \\S+", "") + " " + option).strip();
    }

    private SignerHome createSigner() {
        assertThat(run("signer new-key --chain dev --base-path DIR/signer --key-name first")
                        .status())
                .isZero();
        return new SignerHome(directory.resolve("signer"));
    }

    private CommandResult runSigner(SignerHome home, String options) {
        return run("signer run --node " + home.peerId() + " " + options);
    }

    private static void assertRestarted(CommandResult result, String message) {
        assertThat(result.err()).contains(message);
        assertThat(result.status()).as(result.err()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --config DIR/unmounted/node.toml           | there is no configuration file
            --config DIR                               | cannot read configuration file
            --chain DIR/unmounted/genesis.json         | there is no genesis file
            --chain DIR                                | cannot read genesis file
            --module DIR/unmounted/module.jar          | cannot read module
            --passphrase-file DIR/unmounted/passphrase | cannot read passphrase file
            --base-path /dev/null/unwritable           | cannot create directory
            --listen-addr 192.0.2.1                    | cannot listen
            --port TAKEN                               | is in use
            --rpc-port TAKEN                           | is in use
            --prometheus-port TAKEN                    | is in use
            --rpc-tls-cert DIR/cert --rpc-tls-key DIR/key | cannot read
            """)
    void aNodeIsRestartedWhileAFileAnAddressOrAPortIsUnavailable(String option, String message) {
        assertRestarted(run(with(NODE, option)), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --chain DIR/unmounted/genesis.json         | there is no genesis file
            --passphrase-file DIR/unmounted/passphrase | cannot read passphrase file
            --base-path DIR/unmounted                  | there is no signer's key
            --listen-addr 192.0.2.1                    | cannot listen
            --listen-addr fe80::1%absent0              | cannot resolve
            --port TAKEN                               | is in use
            --prometheus-port TAKEN                    | is in use
            """)
    void aSignerIsRestartedWhileAFileAnAddressOrAPortIsUnavailable(String option, String message) {
        assertRestarted(runSigner(createSigner(), with(SIGNER, option)), message);
    }

    @ParameterizedTest
    @CsvSource({"journal, is missing", "keystore, holds no key"})
    void aSignerIsRestartedWhileAPartOfItsKeyIsNotMounted(String part, String message) throws IOException {
        SignerHome home = createSigner();
        Files.move(directory.resolve("signer/keys/first").resolve(part), directory.resolve("away"));

        assertRestarted(runSigner(home, SIGNER), message);
    }

    /** An agent that fetches secrets may have created the file, but not filled it yet. */
    @Test
    void anEmptyPinFileIsNotTriedAsAPin() throws IOException {
        CommandResult result = run("signer new-key --chain dev --base-path DIR/signer --key-name first"
                + " --pkcs11-library DIR/driver.so --token quorate --pin-file "
                + Files.createTempFile(directory, "pin", ""));

        assertRestarted(result, "holds no PIN");
    }

    @Test
    void bothAreRestartedWhileAnotherProcessHoldsTheLock() {
        SignerHome home = createSigner();
        try (BasePath node = BasePath.lock(directory.resolve("node"));
                BasePath key = BasePath.lock(directory.resolve("signer/keys/first"))) {
            assertRestarted(run(NODE), node.root() + " is in use");
            assertRestarted(runSigner(home, SIGNER), key.root() + " is in use");
        }
    }

    @Test
    void aPortThatTwoServersWantIsRefusedBeforeEitherStarts() throws IOException {
        Files.writeString(
                Files.createDirectory(directory.resolve("node")).resolve("metrics-port"), taken.getLocalPort() + "\n");

        assertThat(run("--chain dev --base-path DIR/node --port 0 --rpc-port TAKEN")
                        .err())
                .contains("--rpc-port and --prometheus-port are both");
        assertThat(runSigner(createSigner(), with(with(SIGNER, "--port TAKEN"), "--prometheus-port TAKEN"))
                        .err())
                .contains("--port and --prometheus-port are both");
    }

    @Test
    void neitherIsRestartedAfterAWrongSetting() {
        assertThat(run(with(NODE, "--port 70000")).status()).isEqualTo(2);
        assertThat(runSigner(createSigner(), with(SIGNER, "--port 70000")).status())
                .isEqualTo(2);
    }
}
