package io.quorate.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.cli.CommandResult;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.config.Chains;
import io.quorate.node.config.NodeKeys;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.storage.BasePath;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.journal.JournalLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** consensus.md, Persist before send: the signing history moves between machines. */
class ProtectionTest {
    private static final ChainId CHAIN = Chains.load("local").chain();
    private static final KeyEntry KEY =
            KeyEntry.generate(KeyPurpose.CONSENSUS, SignatureSchemes.ed25519(), new SecureRandom());
    private static final BlockId BLOCK = new BlockId(Sha256.hash(new byte[] {1}));

    @TempDir
    Path directory = Path.of("");

    private Path from = Path.of("");
    private Path to = Path.of("");
    private Path file = Path.of("");

    @BeforeEach
    void paths() throws IOException {
        from = directory.resolve("from");
        to = Files.createDirectory(directory.resolve("to"));
        file = directory.resolve("history.json");
    }

    private CommandResult run(String verb, Path base, String chain, String option) {
        return CommandResult.of(
                "key", "protection", verb, "--base-path", base.toString(), "--chain", chain, option, file.toString());
    }

    private static Vote vote(VoteSubject subject) {
        Signature signature = KEY.signer().sign(SigningBytes.of(CHAIN, subject));
        return new Vote(subject, new ValidatorIndex(0), signature);
    }

    private static Entry signed(VoteSubject subject) {
        return new Entry.Signed(vote(subject));
    }

    private static void storeKey(Path base, KeyEntry key) {
        Keystore.open(NodeKeys.directory(base)).store("consensus", key, Optional.empty());
    }

    private static List<Entry> journal(Path base, Entry... more) {
        try (BasePath open = BasePath.open(base);
                FileSigningJournal journal = FileSigningJournal.open(open, CHAIN, JournalLimits.DEFAULT)) {
            List<Entry> before = new ArrayList<>();
            journal.recover(before::add);
            for (Entry entry : more) {
                journal.append(entry);
            }
            journal.sync();
            return before;
        }
    }

    private static Entry floor(long epoch, long view) {
        return new Entry.Floor(Round.of(epoch, view));
    }

    /** A floor above the votes would forbid both the old votes and new ones. */
    @Test
    void anEmptyBasePathImportsTheVotes() {
        storeKey(from, KEY);
        Entry notarize = signed(VoteSubject.notarize(Round.of(1, 5), new View(4), BLOCK));
        Entry nullify = signed(VoteSubject.nullify(Round.of(1, 6)));
        journal(from, floor(1, 4), notarize, nullify);

        assertThat(run("export", from, "local", "--out").status()).isZero();
        CommandResult imported = run("import", to, "local", "--in");

        assertThat(imported.out()).contains("will not sign at or below round 1/4; imported 2 later votes");
        assertThat(journal(to)).containsExactly(floor(1, 4), notarize, nullify);
    }

    @Test
    void aHistoryThatMayLackVotesIsStillDoubtedAfterTheMove() {
        journal(from, floor(1, 4), new Entry.Doubt());

        assertThat(run("export", from, "local", "--out").status()).isZero();
        assertThat(run("import", to, "local", "--in").status()).isZero();

        assertThat(journal(to)).containsExactly(new Entry.Doubt(), floor(1, 4));
    }

    @Test
    void importKeepsTheVotesOfBothHistories() {
        storeKey(from, KEY);
        Entry old = signed(VoteSubject.nullify(Round.of(1, 3)));
        Entry other = signed(VoteSubject.nullify(Round.of(1, 6)));
        journal(from, floor(1, 2), old, other);
        Entry own = signed(VoteSubject.nullify(Round.of(2, 3)));
        journal(to, floor(1, 4), own);

        assertThat(run("export", from, "local", "--out").status()).isZero();
        assertThat(run("import", to, "local", "--in").status()).isZero();

        assertThat(journal(to)).containsExactly(floor(1, 4), own, floor(1, 4), other);
    }

    @Test
    void aVoteWithAWrongSignatureIsRefused() throws IOException {
        storeKey(from, KEY);
        journal(from, floor(1, 2), signed(VoteSubject.nullify(Round.of(1, 6))));
        assertThat(run("export", from, "local", "--out").status()).isZero();
        Files.writeString(file, Files.readString(file).replaceAll("\"view\" ?: ?6", "\"view\": 7"));

        CommandResult commandResult = run("import", to, "local", "--in");

        assertThat(commandResult.status()).isEqualTo(1);
        assertThat(commandResult.err()).contains(" did not sign");
    }

    @Test
    void aSilencedValidatorIsResumed() {
        Entry vote = signed(VoteSubject.nullify(Round.of(1, 6)));
        journal(from, floor(1, 4), vote, Entry.Silenced.UNTIL_RESUMED);
        assertThat(run("export", from, "local", "--out").err()).contains("has found another node with its key");

        CommandResult commandResult =
                CommandResult.of("key", "protection", "resume", "--base-path", from.toString(), "--chain", "local");

        assertThat(commandResult.out()).contains("will resume signing when it is started");
        assertThat(journal(from)).containsExactly(floor(1, 4), vote, new Entry.Doubt());
    }

    @Test
    void resumeForgetsTheVotesOfOneRound() {
        Entry kept = signed(VoteSubject.nullify(Round.of(1, 6)));
        journal(from, signed(VoteSubject.nullify(Round.of(1, 5))), kept);
        assertThat(CommandResult.of(
                                "key",
                                "protection",
                                "resume",
                                "--base-path",
                                from.toString(),
                                "--chain",
                                "local",
                                "--round",
                                "1/5")
                        .err())
                .contains("nothing was changed", "slashed", "--force");

        CommandResult commandResult = CommandResult.of(
                "key",
                "protection",
                "resume",
                "--base-path",
                from.toString(),
                "--chain",
                "local",
                "--round",
                "1/5",
                "--force");

        assertThat(commandResult.status()).isZero();
        assertThat(journal(from)).containsExactly(kept, new Entry.Resumed(Round.of(1, 5)));
        CommandResult mistyped = CommandResult.of(
                "key", "protection", "resume", "--base-path", from.toString(), "--chain", "local", "--round", "5");
        assertThat(mistyped.status()).isEqualTo(2);
        assertThat(mistyped.err()).contains("expected EPOCH/VIEW");
    }

    @Test
    void aRoundBelowTheFloorCannotBeResumed() {
        journal(from, floor(1, 4));

        CommandResult refused = CommandResult.of(
                "key",
                "protection",
                "resume",
                "--base-path",
                from.toString(),
                "--chain",
                "local",
                "--round",
                "1/4",
                "--force");

        assertThat(refused.status()).isEqualTo(1);
        assertThat(refused.err()).contains("cannot sign at or below round 1/4");
        assertThat(journal(from)).containsExactly(floor(1, 4));
    }

    @Test
    void aHistoryOfAnotherChainOrKeyIsRefused() {
        journal(from, floor(1, 4));
        for (Path base : List.of(from, to)) {
            Keystore.open(NodeKeys.directory(base))
                    .store(
                            "consensus",
                            KeyEntry.generate(KeyPurpose.CONSENSUS, SignatureSchemes.ed25519(), new SecureRandom()),
                            Optional.empty());
        }
        assertThat(run("export", from, "local", "--out").status()).isZero();

        CommandResult otherChain = run("import", to, "local4", "--in");
        assertThat(otherChain.status()).isEqualTo(1);
        assertThat(otherChain.err()).contains("history.json belongs to chain " + CHAIN + ", not ");
        CommandResult otherKey = run("import", to, "local", "--in");
        assertThat(otherKey.status()).isEqualTo(1);
        assertThat(otherKey.err()).contains("history.json belongs to consensus key ");
        assertThat(FileSigningJournal.isIn(to)).isFalse();
    }

    @Test
    void aMissingBasePathIsAnError() {
        journal(from, floor(1, 4));
        assertThat(run("export", from, "local", "--out").status()).isZero();

        CommandResult commandResult = run("import", directory.resolve("tto"), "local", "--in");

        assertThat(commandResult.status()).isEqualTo(1);
        assertThat(commandResult.err())
                .contains("does not exist: check --base-path")
                .contains("tto");
        assertThat(directory.resolve("tto")).doesNotExist();
    }

    @Test
    void exportWithoutAJournalIsAnError() {
        CommandResult commandResult = run("export", from, "local", "--out");

        assertThat(commandResult.status()).isEqualTo(1);
        assertThat(commandResult.err()).startsWith("quorate: no signing journal in ");
        assertThat(Files.exists(from)).isFalse();
    }

    @Test
    void aJournalInUseIsNotExported() {
        journal(from, floor(1, 4));
        try (BasePath running = BasePath.open(from)) {
            assertThat(run("export", running.root(), "local", "--out").err()).contains(" is in use by ");
        }
    }

    @Test
    void exportDoesNotOverwriteAFile() throws IOException {
        journal(from, floor(1, 4));
        Files.writeString(file, "mine");

        assertThat(run("export", from, "local", "--out").status()).isEqualTo(1);
        assertThat(Files.readString(file)).isEqualTo("mine");
    }

    @Test
    void aWrittenHistoryReadsTheSame() {
        ProtectionFile history = new ProtectionFile(
                CHAIN,
                Optional.empty(),
                Round.of(1, 4),
                List.of(
                        vote(VoteSubject.notarize(Round.of(1, 5), new View(4), BLOCK)),
                        vote(VoteSubject.finalize(Round.of(1, 5), new View(4), BLOCK)),
                        vote(VoteSubject.nullify(Round.of(1, 6)))),
                true);

        assertThat(ProtectionFile.parse(bytes(history))).isEqualTo(history);
        assertThat(history.highest()).isEqualTo(Round.of(1, 6));
    }

    private static byte[] bytes(ProtectionFile history) {
        return history.toJson().toString().getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void anInvalidHistoryIsRefused() {
        String good = new String(
                bytes(new ProtectionFile(
                        CHAIN,
                        Optional.empty(),
                        Round.of(1, 4),
                        List.of(vote(VoteSubject.nullify(Round.of(1, 6)))),
                        false)),
                StandardCharsets.UTF_8);
        for (String bad : List.of(
                "",
                "[]",
                "{}",
                good + good,
                good.replace("\"floor\"", "\"floor\":{\"epoch\":9,\"view\":9},\"floor\""),
                good.replace("history-1", "history-2"),
                good.replace("\"floor\"", "\"flor\""),
                good.replace("nullify", "abstain"),
                good.replace("\"view\":6", "\"view\":-6"),
                good.replace("\"view\":6", "\"view\":6,\"height\":1"),
                good.replace("\"signed\":[", "\"signed\":[5,"))) {
            assertThatThrownBy(() -> ProtectionFile.parse(bad.getBytes(StandardCharsets.UTF_8)))
                    .as(bad)
                    .isInstanceOf(IllegalArgumentException.class);
        }
        long seed = 8;
        Random random = new Random(seed);
        for (int i = 0; i < 2_000; i++) {
            byte[] bytes = good.getBytes(StandardCharsets.UTF_8);
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            try {
                assertThat(ProtectionFile.parse(bytes).highest()).isNotNull();
            } catch (IllegalArgumentException e) {
                assertThat(e.getMessage()).as("seed %d, run %d", seed, i).isNotNull();
            }
        }
    }
}
