package io.quorate.crypto.keystore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeystoreTest {
    private static final ScryptCost CHEAP = new ScryptCost(2, 1, 1);
    private static final KeyEntry KEY = DevelopmentKeys.ALICE.consensus();

    @TempDir
    private Path temporary;

    private Path directory;
    private Keystore keystore;

    @BeforeEach
    void open() {
        directory = temporary.resolve("keys");
        keystore = Keystore.open(directory, CHEAP);
    }

    @Test
    void anEncryptedKeyIsLoadedWithItsPassphrase() {
        keystore.store("consensus", KEY, passphrase("correct horse"));
        assertThat(Keystore.open(directory).load("consensus", passphrase("correct horse")))
                .contains(KEY);
    }

    @Test
    void keysThatWereAddedOneByOneAreUnlockedWithOneDerivation() throws IOException {
        Files.writeString(directory.resolve("a-genesis.json"), "{}");
        List<String> names = List.of("node", "consensus", "operator");
        names.forEach(name -> Keystore.open(directory, CHEAP).store(name, KEY, passphrase("p")));

        Optional<Passphrase> passphrase = passphrase("p");
        names.forEach(name -> assertThat(keystore.load(name, passphrase)).contains(KEY));
        keystore.store("consensus-next", KEY, passphrase);

        assertThat(passphrase.orElseThrow().derivations()).isOne();
        assertThat(names.stream().map(name -> encrypted(name).nonce())).doesNotHaveDuplicates();
    }

    @Test
    void noSaltIsSharedBetweenPassphrasesCostsOrDirectories() {
        keystore.store("a", KEY, passphrase("p"));
        keystore.store("b", KEY, passphrase("another"));
        Keystore.open(directory, new ScryptCost(4, 1, 1)).store("c", KEY, passphrase("p"));
        keystore.subdirectory("below").store("d", KEY, passphrase("p"));

        assertThat(Stream.of("a", "b", "c", "below/d")
                        .map(name -> encrypted(name).salt()))
                .doesNotHaveDuplicates();
        assertThat(encrypted("c").cost().n()).isEqualTo(4);
        assertThat(keystore.load("b", passphrase("another"))).contains(KEY);
    }

    @Test
    void aPassphraseKeepsFewDerivedKeysAndNoneOnceItIsWiped() {
        Passphrase passphrase = passphrase("p").orElseThrow();
        byte[] salt = {-1};
        byte[] first = passphrase.key(salt, CHEAP);
        for (int other = 0; other < Passphrase.MAX_KEYS; other++) {
            var _ = passphrase.key(new byte[] {(byte) other}, CHEAP);
        }

        assertThat(passphrase.key(salt, CHEAP)).isEqualTo(first);
        assertThat(passphrase.derivations()).isEqualTo(Passphrase.MAX_KEYS + 2);
        passphrase.wipe();
        assertThatThrownBy(() -> passphrase.key(salt, CHEAP)).hasMessageContaining("wiped");
    }

    private StoredSeed.Encrypted encrypted(String name) {
        byte[] file = content(name).getBytes(StandardCharsets.UTF_8);
        return (StoredSeed.Encrypted) KeyFileFormat.read(file).orElseThrow().seed();
    }

    @Test
    void keysOfEverySchemeAreKept() {
        for (String id : SignatureSchemes.IDS) {
            SignatureScheme scheme = SignatureSchemes.byId(id).orElseThrow();
            KeyEntry made =
                    keystore.loadOrGenerate(id.replace('+', '_'), KeyPurpose.CONSENSUS, scheme, passphrase("p"));
            assertThat(made.scheme()).isSameAs(scheme);
            assertThat(keystore.load(id.replace('+', '_'), passphrase("p"))).contains(made);
            assertThat(keystore.describe(id.replace('+', '_')).orElseThrow().publicKey())
                    .isEqualTo(made.publicKey());
        }
    }

    @Test
    void aPlainKeyIsLoadedWithoutPassphrase() {
        keystore.store("consensus", KEY, Optional.empty());
        assertThat(keystore.load("consensus", Optional.empty())).contains(KEY);
        assertThat(content("consensus")).contains("none: for development chains only");
    }

    @Test
    void onlyAGeneratedPassphraseIsSparedTheCostOfScrypt() throws IOException {
        String generated = Passphrase.generate(new SecureRandom());
        Keystore costly = Keystore.open(directory, new ScryptCost(64, 1, 1));

        costly.store("generated", KEY, passphrase(generated + "\n"));
        costly.store("shortened", KEY, passphrase(generated.substring(0, generated.length() - 1)));
        costly.store("unmarked", KEY, passphrase(generated.substring(generated.length() - 64)));

        assertThat(costly.load("generated", passphrase(generated))).contains(KEY);
        assertThat(costOf("generated")).isEqualTo(ScryptCost.LEAST);
        assertThat(List.of(costOf("shortened").n(), costOf("unmarked").n())).containsOnly(64);
    }

    private ScryptCost costOf(String name) throws IOException {
        KeyFile file =
                KeyFileFormat.read(Files.readAllBytes(keystore.path(name))).orElseThrow();
        return ((StoredSeed.Encrypted) file.seed()).cost();
    }

    @Test
    void theDefaultCostWorks() {
        Keystore.open(directory).store("node", DevelopmentKeys.BOB.node(), passphrase("p"));
        assertThat(keystore.load("node", passphrase("p"))).contains(DevelopmentKeys.BOB.node());
        assertThat(content("node")).contains("\"n\" : 65536");
    }

    @Test
    void aPassphraseMayBeAnyText() {
        keystore.store("consensus", KEY, passphrase("größe 🔑 \0"));
        assertThat(keystore.load("consensus", passphrase("größe 🔑 \0"))).contains(KEY);
        assertRefused("consensus", passphrase("größe 🔒 \0"), "wrong passphrase");
    }

    @Test
    void aMissingKeyIsEmptyAndNoError() {
        assertThat(keystore.load("consensus", Optional.empty())).isEmpty();
        assertThat(keystore.describe("consensus")).isEmpty();
    }

    @Test
    void anEncryptedFileHoldsNoTraceOfTheSeed() {
        keystore.store("consensus", KEY, passphrase("p"));
        assertThat(content("consensus")).doesNotContain(HexFormat.of().formatHex(KEY.seed()));
    }

    @Test
    void aWrongPassphraseIsRefused() {
        keystore.store("consensus", KEY, passphrase("right"));
        assertRefused(
                "consensus",
                passphrase("wrong"),
                "wrong passphrase for the key file " + file("consensus") + ", or the file is corrupted");
    }

    @Test
    void anEncryptedKeyNeedsItsPassphrase() {
        keystore.store("consensus", KEY, passphrase("p"));
        assertRefused("consensus", Optional.empty(), "is encrypted: give its passphrase");
    }

    @Test
    void aPlainKeyIsRefusedIfAPassphraseIsGiven() {
        keystore.store("consensus", KEY, Optional.empty());
        assertRefused("consensus", passphrase("p"), "is not encrypted, though a passphrase was given");
    }

    @Test
    void aStoredKeyIsNeverOverwritten() {
        keystore.store("consensus", KEY, Optional.empty());
        assertThatThrownBy(() -> keystore.store("consensus", DevelopmentKeys.BOB.consensus(), Optional.empty()))
                .isInstanceOf(KeystoreException.class)
                .hasMessageContaining("exists already");
        assertThat(keystore.load("consensus", Optional.empty())).contains(KEY);
    }

    @Test
    void exactlyOneOfManyConcurrentStoresUnderOneNameSucceeds() throws Exception {
        List<KeyEntry> keys =
                Stream.of(DevelopmentKeys.values()).map(DevelopmentKeys::node).toList();
        ExecutorService threads = Executors.newFixedThreadPool(keys.size());
        try {
            for (int i = 0; i < 50; i++) {
                String name = "key" + i;
                List<Callable<Optional<KeyEntry>>> attempts = new ArrayList<>();
                for (KeyEntry key : keys) {
                    attempts.add(() -> stored(name, key));
                }
                List<KeyEntry> stored = new ArrayList<>();
                for (Future<Optional<KeyEntry>> attempt : threads.invokeAll(attempts)) {
                    attempt.get().ifPresent(stored::add);
                }
                assertThat(stored).as(name).hasSize(1);
                assertThat(keystore.load(name, Optional.empty())).as(name).contains(stored.get(0));
            }
        } finally {
            threads.shutdownNow();
        }
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files).hasSize(50); // no temporary file is left
        }
    }

    @Test
    void onlyTheOwnerCanAccessFilesAndDirectory() throws IOException {
        keystore.store("consensus", KEY, Optional.empty());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file("consensus"))))
                .isEqualTo("rw-------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
                .isEqualTo("rwx------");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-r-----", "rw--w----", "rw---x---", "rw----r--", "rw-----w-", "rw------x", "rwxrwxrwx"})
    void aFileThatOthersCanAccessIsRefusedWithTheFix(String mode) throws IOException {
        keystore.store("consensus", KEY, Optional.empty());
        Files.setPosixFilePermissions(file("consensus"), PosixFilePermissions.fromString(mode));
        assertRefused(
                "consensus",
                Optional.empty(),
                "it is open to others, who may have read it: run chmod 600 " + file("consensus")
                        + ", or mount it with mode 0400");
        assertThatThrownBy(() -> keystore.describe("consensus")).isInstanceOf(KeystoreException.class);
    }

    @Test
    void aReadOnlyFileIsLoaded() throws IOException {
        keystore.store("consensus", KEY, Optional.empty());
        Files.setPosixFilePermissions(file("consensus"), PosixFilePermissions.fromString("r--------"));
        assertThat(keystore.load("consensus", Optional.empty())).contains(KEY);
    }

    @Test
    void noOtherFilesAreLeftInTheDirectory() throws IOException {
        keystore.store("consensus", KEY, Optional.empty());
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files).containsExactly(file("consensus"));
        }
    }

    @Test
    void keysAreListedInOrderWithoutOtherFiles() throws IOException {
        keystore.store("consensus", KEY, Optional.empty());
        keystore.store("a.b-c_D9", DevelopmentKeys.BOB.node(), Optional.empty());
        Files.writeString(directory.resolve("notes.txt"), "");
        Files.writeString(directory.resolve("with space.json"), "");
        Files.writeString(directory.resolve(".json"), "");
        assertThat(keystore.list()).containsExactly("a.b-c_D9", "consensus");
    }

    @Test
    void aKeyIsDescribedWithoutItsPassphrase() {
        keystore.store("consensus", KEY, passphrase("p"));
        assertThat(keystore.describe("consensus"))
                .contains(new KeyDescription("consensus", KeyPurpose.CONSENSUS, "ed25519", KEY.publicKey(), true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a/b", "../x", "a b", "ä", "a\n", "a\0"})
    void aNameOutsideTheLimitsIsRefused(String name) {
        assertThatThrownBy(() -> keystore.load(name, Optional.empty()))
                .isInstanceOf(KeystoreException.class)
                .hasMessage("a key's name has 1 to 64 of the characters A-Z a-z 0-9 . _ -");
        assertThatThrownBy(() -> keystore.store("x".repeat(65), KEY, Optional.empty()))
                .isInstanceOf(KeystoreException.class);
    }

    @Test
    void aNameOfDotsDoesNotEscapeTheDirectory() {
        keystore.store("..", KEY, Optional.empty());
        assertThat(file("..").getParent()).isEqualTo(directory);
        assertThat(keystore.load("..", Optional.empty())).contains(KEY);
        assertThat(keystore.list()).containsExactly("..");
    }

    @Test
    void anUnknownSchemeIsNamedInTheError() throws IOException {
        rewrite("\"ed25519\"", "\"ed25520\"");
        assertRefused(
                "consensus", Optional.empty(), "is for the signature scheme ed25520, which this version does not know");
    }

    @Test
    void aDirectoryThatCannotBeCreatedGivesAOneLineError() throws IOException {
        Path taken = Files.writeString(temporary.resolve("taken"), "");
        assertThatThrownBy(() -> Keystore.open(taken.resolve("keys")))
                .isInstanceOf(KeystoreException.class)
                .hasMessageStartingWith("cannot create the keystore " + taken)
                .hasMessageNotContaining("\n");
    }

    @Test
    void aDirectoryInPlaceOfAKeyFileGivesAOneLineError() throws IOException {
        Files.createDirectory(
                file("consensus"), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        assertRefused("consensus", Optional.empty(), "cannot read the key file " + file("consensus"));
    }

    @Test
    void aFileAboveTheSizeLimitIsRefused() throws IOException {
        keystore.store("consensus", KEY, Optional.empty());
        Files.write(file("consensus"), new byte[KeyFileFormat.MAX_BYTES + 1]);
        assertRefused("consensus", Optional.empty(), "it is longer than ");
    }

    @Test
    void noToStringContainsASecret() {
        String seed = HexFormat.of().formatHex(KEY.seed());
        assertThat(KEY.toString())
                .isEqualTo("consensus key ed25519 " + KEY.publicKey())
                .doesNotContain(seed);
        assertThat(new StoredSeed.Plain(seed).toString()).doesNotContain(seed);
        assertThat(passphrase("secret").orElseThrow().toString()).doesNotContain("secret");
    }

    @Test
    void aWipedPassphraseIsRefused() {
        Passphrase passphrase = Passphrase.of("p".toCharArray());
        passphrase.close();
        assertThatThrownBy(() -> keystore.store("consensus", KEY, Optional.of(passphrase)))
                .isInstanceOf(IllegalStateException.class);
        assertThat(keystore.list()).isEmpty();
    }

    @Test
    void anEmptyPassphraseIsRefused() {
        assertThatThrownBy(() -> Passphrase.of(new char[0]))
                .isInstanceOf(KeystoreException.class)
                .hasMessageContaining("empty");
    }

    @Test
    void generatedKeysDiffer() {
        SecureRandom random = new SecureRandom();
        assertThat(KeyEntry.generate(KeyPurpose.NODE, SignatureSchemes.ed25519(), random))
                .isNotEqualTo(KeyEntry.generate(KeyPurpose.NODE, SignatureSchemes.ed25519(), random));
    }

    private Optional<KeyEntry> stored(String name, KeyEntry key) {
        try {
            keystore.store(name, key, Optional.empty());
            return Optional.of(key);
        } catch (KeystoreException e) {
            assertThat(e).hasMessageContaining("exists already");
            return Optional.empty();
        }
    }

    private void rewrite(String old, String replacement) throws IOException {
        keystore.store("consensus", KEY, Optional.empty());
        String before = content("consensus");
        assertThat(before).contains(old);
        Files.writeString(file("consensus"), before.replace(old, replacement));
    }

    private void assertRefused(String name, Optional<Passphrase> passphrase, String message) {
        assertThatThrownBy(() -> keystore.load(name, passphrase))
                .isInstanceOf(KeystoreException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("\n");
    }

    private Path file(String name) {
        return directory.resolve(name + ".json");
    }

    private String content(String name) {
        try {
            return Files.readString(file(name));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static Optional<Passphrase> passphrase(String text) {
        return Optional.of(Passphrase.of(text.toCharArray()));
    }

    @Test
    void byteOrderMarkAndLineEndingOfAPassphraseAreIgnored() {
        keystore.store("consensus", KEY, passphrase("abc\n"));

        assertThat(keystore.load("consensus", passphrase("abc"))).contains(KEY);
        assertThat(keystore.load("consensus", passphrase("\uFEFFabc\r\n"))).contains(KEY);
        assertThatThrownBy(() -> keystore.load("consensus", passphrase("abc ")))
                .hasMessageContaining("wrong passphrase");
    }

    @Test
    void keysLoadAfterKubernetesGaveTheVolumeToAGroup() throws IOException {
        keystore.store("encrypted", KEY, passphrase("p"));
        keystore.store("plain", KEY, Optional.empty());
        for (String name : keystore.list()) {
            Files.setPosixFilePermissions(
                    directory.resolve(name + ".json"), PosixFilePermissions.fromString("rw-rw----"));
        }
        assertThatThrownBy(() -> keystore.describe("encrypted")).hasMessageContaining("open to others");

        Files.setAttribute(directory, "unix:mode", Integer.parseInt("2770", 8));

        assertThat(keystore.load("encrypted", passphrase("p"))).contains(KEY);
        assertThat(keystore.load("plain", Optional.empty())).contains(KEY);
    }
}
