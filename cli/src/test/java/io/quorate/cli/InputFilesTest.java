package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.genesis.DevelopmentChains;
import io.quorate.node.config.Chains;
import io.quorate.node.config.TokenFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Limits on files that commands read: their length, and the permissions of files with secrets. */
class InputFilesTest {
    @TempDir
    private Path directory = Path.of("");

    private CommandResult run(String words) {
        return CommandResult.of(words.replace("DIR", directory.toString()).split(" "));
    }

    /** /dev/zero reports a size of 0 bytes, but reading it never ends. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "verify /dev/zero --chain dev",
                "verify x --chain /dev/zero",
                "genesis show /dev/zero",
                "--config /dev/zero",
                "replay /dev/zero",
                "key import --purpose node --base-path DIR --no-passphrase --in /dev/zero",
                "key generate --purpose node --base-path DIR --passphrase-file /dev/zero",
                "key protection import --base-path DIR --chain dev --in /dev/zero",
                "forensics --chain dev --rpc http://127.0.0.1:1 --rpc-token-file /dev/zero"
            })
    void anEndlessFileIsRefused(String words) {
        CommandResult commandResult = run(words);

        assertThat(commandResult.err())
                .contains("/dev/zero")
                .contains("longer than")
                .hasLineCount(1);
        assertThat(commandResult.status()).isNotZero();
    }

    @ParameterizedTest
    @CsvSource({"rw-------, 0", "r--------, 0", "rw-r-----, 1", "rw----r--, 1"})
    void aPassphraseFileThatOthersCanReadIsRefused(String mode, int status) throws IOException {
        Path file = Files.writeString(directory.resolve("passphrase"), "correct horse\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));

        CommandResult commandResult =
                run("key generate --purpose node --base-path DIR --passphrase-file DIR/passphrase");

        assertThat(commandResult.status()).as(commandResult.toString()).isEqualTo(status);
        assertThat(commandResult.err().contains("run chmod 600 " + file)).isEqualTo(status != 0);
    }

    @Test
    void aSpaceAfterAPassphraseIsNamedAsTheCause() throws IOException {
        saveWithMark("passphrase", "correct horse\n", UTF_8);
        run("key generate --purpose node --base-path DIR --passphrase-file DIR/passphrase");
        saveWithMark("passphrase", "correct horse \n", UTF_8);

        assertThat(run("key export --name node --base-path DIR --passphrase-file DIR/passphrase --out DIR/seed")
                        .err())
                .contains("wrong passphrase", "ends with a space");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[NaN]", "// a remark"})
    void aSyntaxErrorRecommendsNoSettingOfTheParser(String text) throws IOException {
        Files.writeString(directory.resolve("genesis.json"), text);

        assertThat(run("genesis show DIR/genesis.json").err())
                .contains("invalid JSON")
                .doesNotContain("Feature");
    }

    @Test
    void aSeedFileThatOthersCanReadIsRefused() throws IOException {
        Path file = Files.writeString(directory.resolve("seed"), "ab".repeat(32));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        String words = "key import --purpose node --base-path DIR --no-passphrase --in DIR/seed";

        assertThat(run(words).err()).contains("run chmod 600 " + file);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        assertThat(run(words).status()).isZero();
    }

    /** Otherwise nobody could vote for {@code @home}, because picocli would read a file of that name. */
    @Test
    void anArgumentThatStartsWithAtIsNotReadAsAFile() throws IOException {
        Path file = Files.writeString(directory.resolve("words"), "--help");

        CommandResult commandResult = run("status @" + file);

        assertThat(commandResult.err()).contains("@" + file);
        assertThat(commandResult.out()).isEmpty();
    }

    /** Writes a file that only its owner may read, as an editor does that adds a byte order mark. */
    private Path saveWithMark(String name, String text, Charset encoding) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "\uFEFF" + text, encoding);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aByteOrderMarkChangesNeitherAChainNorASettingNorASecret() throws IOException {
        saveWithMark("genesis.json", new String(DevelopmentChains.bytes("dev"), UTF_8), UTF_8);
        saveWithMark("node.toml", "chain = \"genesis.json\"\r\n", UTF_8);
        saveWithMark("seed", "ab".repeat(32) + "\r\n", UTF_8);

        assertThat(run("--config DIR/node.toml --tmp --print-config").out())
                .contains(Chains.load("dev").chain().toString());
        assertThat(run("key import --purpose node --base-path DIR --no-passphrase --in DIR/seed")
                        .err())
                .isEmpty();
        assertThat(TokenFile.read(saveWithMark("token", "0123456789abcdef\r\n", UTF_8)))
                .isEqualTo("0123456789abcdef");
    }

    @Test
    void aGenesisFileInUtf16IsTheSameChain() throws IOException {
        saveWithMark("genesis.json", new String(DevelopmentChains.bytes("dev"), UTF_8), UTF_16LE);

        assertThat(run("genesis show DIR/genesis.json").out())
                .contains(Chains.load("dev").chain().toString());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--config DIR/file",
                "member sign DIR/file",
                "proposal new --admit DIR/file --stake 1 --alice",
                "key import --purpose node --base-path DIR --no-passphrase --in DIR/file",
                "key generate --purpose node --base-path DIR --passphrase-file DIR/file",
                "key protection import --base-path DIR --chain dev --in DIR/file",
                "status --rpc-token-file DIR/file",
                "status --rpc-ca-file DIR/file"
            })
    void aFileInUtf16IsRefusedInPlainWords(String words) throws IOException {
        Path file = saveWithMark("file", "{}", UTF_16LE);

        assertThat(run(words).err()).contains(file.toString(), "it is encoded in UTF-16: save it as UTF-8");
    }
}
