package io.quorate.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.rpc.TokenAnswers.Token;
import io.quorate.cli.CommandResult;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.keystore.ScryptCost;
import io.quorate.node.config.PassphraseSource;
import io.quorate.node.health.Headroom;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.node.runtime.FileTrees;
import io.quorate.storage.BasePath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** recovery.md: {@code quorate key backup} and {@code restore}, on the files of a validator that has never run. */
class BackupCommandsTest {
    private static final String TLS_KEY = "the secret of the certificate";

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void createAValidator() throws IOException {
        run(0, "testnet --validators 1 --out DIR/net");
        Files.move(directory.resolve("net/validator-1"), directory.resolve("old"));
        Files.createDirectories(directory.resolve("old/data/journal"));
        Files.writeString(directory.resolve("old/data/journal/votes.json"), "votes");
        Files.writeString(directory.resolve("elsewhere.pem"), "the certificate");
        Files.writeString(directory.resolve("old/tls-key.pem"), TLS_KEY);
        Files.writeString(
                directory.resolve("old/node.toml"),
                "rpc-tls-key = 'tls-key.pem'\nrpc-tls-cert = '" + directory.resolve("elsewhere.pem") + "'\n",
                StandardOpenOption.APPEND);
        run(0, "key backup --config DIR/old/node.toml --out DIR/node.backup");
    }

    private String run(int status, String line) {
        CommandResult result =
                CommandResult.of(line.replace("DIR", directory.toString()).split(" "));
        assertThat(result.status()).as("%s: %s", line, result).isEqualTo(status);
        return result.out() + result.err();
    }

    private String restore(int status, String passphrase) {
        return run(
                status,
                "key restore --in DIR/node.backup --dir DIR/new --absolute-paths --passphrase-file DIR/" + passphrase);
    }

    @Test
    void everyFileReturnsToWhereTheSettingsExpectItButNotTheJournalOrThePassphrase() throws IOException {
        Files.delete(directory.resolve("elsewhere.pem"));

        restore(0, "old/passphrase");
        restore(0, "old/passphrase");

        for (String name : List.of("node.toml", "genesis.json", "tls-key.pem", "data/keystore/consensus.json")) {
            Path restored = directory.resolve("new/" + name);
            assertThat(restored).hasSameBinaryContentAs(directory.resolve("old/" + name));
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(restored)))
                    .isEqualTo("rw-------");
        }
        assertThat(directory.resolve("elsewhere.pem")).hasContent("the certificate");
        assertThat(directory.resolve("new/passphrase")).doesNotExist();
        assertThat(directory.resolve("new/data/journal")).doesNotExist();
    }

    @Test
    void nothingIsRestoredWithAnotherPassphraseFromADamagedFileOrOverAnotherFile() throws IOException {
        assertThat(restore(1, "net/owners/validator-1/passphrase")).contains("cannot decrypt");

        Files.writeString(directory.resolve("elsewhere.pem"), "a renewed certificate");
        assertThat(restore(1, "old/passphrase")).contains("elsewhere.pem exists");

        byte[] backup = Files.readAllBytes(directory.resolve("node.backup"));
        for (int length : List.of(backup.length - 1, 30)) {
            Files.write(directory.resolve("node.backup"), Arrays.copyOf(backup, length));
            assertThat(restore(1, "old/passphrase")).contains("the file is damaged");
        }
        Files.writeString(directory.resolve("node.backup"), "a tar archive");
        assertThat(restore(1, "old/passphrase")).contains("is not a file that quorate key backup has written");
        assertThat(directory.resolve("new")).doesNotExist();
    }

    @Test
    void nothingIsWrittenOutsideTheDirectoryUnlessTheCommandIsToldTo() throws IOException {
        Files.delete(directory.resolve("elsewhere.pem"));

        assertThat(run(1, "key restore --in DIR/node.backup --dir DIR/drill --passphrase-file DIR/old/passphrase"))
                .contains("elsewhere.pem", "--absolute-paths", "--check");

        assertThat(directory.resolve("elsewhere.pem")).doesNotExist();
        assertThat(directory.resolve("drill")).doesNotExist();
    }

    @Test
    void whatWasRemovedFromANodeThatHasRunReturnsOnlyByForce() throws IOException {
        BasePath.mark(directory.resolve("old/data"));
        Files.delete(directory.resolve("old/data/keystore/operator.json"));
        String restore =
                "key restore --in DIR/node.backup --dir DIR/old --absolute-paths --passphrase-file DIR/old/passphrase";

        assertThat(run(1, restore)).contains("nothing was changed", "operator.json");
        assertThat(run(0, restore + " --force"))
                .contains("restored  " + directory.resolve("old/data/keystore/operator.json"));
    }

    private void createToken(String name, Optional<Long> invitation) throws IOException {
        Token token = new Token(
                name, List.of("read"), 0, "operator", Optional.empty(), invitation.map(any -> "a/ann"), invitation);
        tokens("old").create(token, Tokens.hash(name), Optional.empty());
    }

    @Test
    void aTokenWithAnIssuerIsRestoredWithItsClaimsAndDisabled() throws IOException {
        Token token = new Token(
                "api",
                List.of("read"),
                0,
                "operator",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of("cluster"),
                Optional.of(List.of("sub=api")));
        tokens("old").create(token, Optional.empty(), Optional.empty());
        Files.delete(directory.resolve("node.backup"));
        run(0, "key backup --config DIR/old/node.toml --out DIR/node.backup");

        assertThat(restore(0, "old/passphrase")).contains("disabled  api (read) for JWTs of cluster with sub=api");
        assertThat(tokens("new").disabled()).containsExactly("api");
        tokens("new").confirm("api", Optional.empty());
        assertThat(tokens("new").list()).containsExactly(token);
        assertThat(tokens("new").disabled()).isEmpty();
    }

    @Test
    void aBackupHasTheFileOfIssuersAndNotTheAccessLog() throws IOException {
        Files.writeString(Files.createDirectory(directory.resolve("old/access")).resolve("access.log"), "{}");
        Files.writeString(directory.resolve("old/issuers.toml"), "# none yet");
        Path settings = directory.resolve("old/node.toml");
        Files.writeString(
                settings, "access-log = 'access'\nrpc-issuers-file = 'issuers.toml'\n" + Files.readString(settings));
        Files.delete(directory.resolve("node.backup"));
        run(0, "key backup --config DIR/old/node.toml --out DIR/node.backup");
        restore(0, "old/passphrase");

        assertThat(directory.resolve("new/issuers.toml")).hasContent("# none yet");
        assertThat(directory.resolve("new/access")).doesNotExist();
    }

    private Tokens tokens(String machine) {
        return Tokens.load(directory.resolve(machine + "/data/tokens"));
    }

    @Test
    void restoredTokensAreDisabledAlsoAfterAFurtherBackupAndAnInvitationIsLeftOut() throws IOException {
        createToken("ci", Optional.empty());
        createToken("ann-1", Optional.of(Long.MAX_VALUE));
        Files.delete(directory.resolve("node.backup"));
        run(0, "key backup --config DIR/old/node.toml --out DIR/node.backup");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(restore(0, "old/passphrase"))
                    .contains("disabled  ci (read)", "an invitation", "quorate token create --confirm-all");
        }

        assertThat(tokens("new").list()).extracting(Token::name).containsExactly("ci");
        assertThat(tokens("new").disabled()).containsExactly("ci");
        assertThat(directory.resolve("new/data/tokens")).isDirectoryNotContaining("glob:**.json");
        assertThat(tokens("new").headroom(Instant.now()))
                .filteredOn(Headroom::isShort)
                .singleElement()
                .satisfies(finding -> assertThat(finding.remedy()).contains("--confirm-all"));

        Files.copy(directory.resolve("old/passphrase"), directory.resolve("new/passphrase"));
        assertThat(run(0, "key backup --config DIR/new/node.toml --out DIR/second.backup"))
                .contains("data/tokens/disabled/ci.json");
        String second = "key restore --in DIR/second.backup --passphrase-file DIR/old/passphrase";
        run(0, second + " --dir DIR/third --absolute-paths");
        assertThat(tokens("third").disabled()).containsExactly("ci");

        tokens("new").confirm("ci", Optional.empty());
        assertThat(tokens("new").headroom(Instant.now())).noneMatch(Headroom::isShort);
        assertThat(run(0, second + " --check --config DIR/new/node.toml")).contains("is complete and current");
        assertThat(run(0, second + " --dir DIR/new --absolute-paths")).doesNotContain("disabled");
    }

    @Test
    void aTokenThatWasRevokedInABasePathReturnsThereOnlyDisabled() throws IOException {
        createToken("kept", Optional.empty());
        createToken("leaked", Optional.empty());
        run(0, "key backup --config DIR/old/node.toml --out DIR/both.backup");
        BasePath.mark(directory.resolve("old/data"));
        tokens("old").revoke("leaked");

        run(0, "key restore --in DIR/both.backup --dir DIR/old --absolute-paths --passphrase-file DIR/old/passphrase");

        assertThat(tokens("old").list()).hasSize(2);
        assertThat(tokens("old").disabled()).containsExactly("leaked");
    }

    @Test
    void aFileThatCannotBeReachedIsNotReportedAsRestored() throws IOException {
        Files.createSymbolicLink(
                Files.createDirectory(directory.resolve("new")).resolve("tls-key.pem"), Path.of("tls-key.pem"));

        assertThat(restore(1, "old/passphrase")).startsWith("quorate: nothing was restored: cannot reach");
    }

    @Test
    void theCheckSaysWhetherTheBackupIsCurrentAndWritesNothing() throws IOException {
        String check = "key restore --in DIR/node.backup --passphrase-file DIR/old/passphrase --check";
        assertThat(run(0, check)).contains("is intact");
        assertThat(run(0, check + " --config DIR/old/node.toml")).contains("is complete and current");

        Files.move(
                directory.resolve("old/data/keystore/consensus.json"),
                directory.resolve("old/data/keystore/consensus-next.json"));
        Files.writeString(directory.resolve("elsewhere.pem"), "a renewed certificate");
        List<String> before = FileTrees.describe(directory);

        assertThat(run(1, check + " --config DIR/old/node.toml"))
                .contains(
                        "missing   data/keystore/consensus-next.json",
                        "obsolete  data/keystore/consensus.json",
                        "outdated  /",
                        "out of date");
        assertThat(FileTrees.describe(directory)).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({
        "keystore/consensus.json, removed",
        "keystore/consensus.json, cut",
        "keystore/consensus.json, swapped",
        "keystore/operator.json, cut",
        "tokens/ci.json, cut"
    })
    void aFileThatTheNodeHasLostMakesNoBadBackupGoodAndNoGoodOneBad(String name, String fault) throws IOException {
        createToken("ci", Optional.empty());
        run(0, "key backup --config DIR/old/node.toml --out DIR/good.backup");
        Path file = directory.resolve("old/data/" + name);
        switch (fault) {
            case "removed" -> Files.delete(file);
            case "cut" -> Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 50));
            default -> Files.write(file, Files.readAllBytes(file.resolveSibling("node.json")));
        }
        assertThat(run(1, "key backup --config DIR/old/node.toml --out DIR/bad.backup"))
                .contains(name);
        try (Passphrase passphrase = PassphraseSource.read(Optional.of(directory.resolve("old/passphrase")), Map.of())
                .orElseThrow()) {
            // As an earlier release has written it.
            BackupArchive bad =
                    NodeFiles.of(directory.resolve("old/node.toml"), Map.of()).archive();
            Files.write(directory.resolve("bad.backup"), bad.seal(passphrase, ScryptCost.DEFAULT));
        }
        String restore = "key restore --passphrase-file DIR/old/passphrase --in DIR/";
        String check = " --check --config DIR/old/node.toml";

        for (String options : List.of(check, " --check", " --dir DIR/new --absolute-paths")) {
            assertThat(run(1, restore + "bad.backup" + options))
                    .containsPattern("cannot restore a working node: .*" + name);
        }
        assertThat(run(0, restore + "good.backup" + check)).contains("needed    data/" + name, "is usable. Keep it");
    }

    @Test
    void aBackupThatCouldNotRestoreTheNodeIsNotWritten() throws IOException {
        String backup = "key backup --config DIR/old/node.toml --out DIR/second.backup";
        Files.writeString(directory.resolve("old/passphrase"), "another passphrase");
        assertThat(run(1, backup)).contains("passphrase");

        Files.delete(directory.resolve("old/tls-key.pem"));
        assertThat(run(1, backup)).contains("tls-key.pem");
        assertThat(directory.resolve("second.backup")).doesNotExist();
    }
}
