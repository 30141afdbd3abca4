package io.quorate.storage.journal;

import static io.quorate.storage.StoredSamples.CHAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.storage.BasePath;
import io.quorate.storage.ChildProcess;
import io.quorate.storage.StoredSamples;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileSigningJournalTest {
    private static final JournalLimits SMALL = new JournalLimits(1 << 20, 64 * 1024);

    @TempDir
    Path directory;

    @Test
    void aNewJournalIsEmptyAndNeverFull() {
        FileSigningJournal journal = new CrashingJournal().open();
        assertThat(CrashingJournal.entries(journal)).isEmpty();
        assertThat(journal.isFull()).isFalse();
        journal.sync();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void keepsAllSyncedEntriesAcrossReopening(long seed) {
        Random random = new Random(seed);
        List<Entry> model = new ArrayList<>();
        try (BasePath base = BasePath.open(directory)) {
            for (int session = 0; session < 4; session++) {
                try (FileSigningJournal journal = FileSigningJournal.open(base, CHAIN, SMALL)) {
                    assertThat(CrashingJournal.entries(journal))
                            .as("seed " + seed)
                            .isEqualTo(model);
                    for (int step = 0; step < 100; step++) {
                        if (journal.isFull() || random.nextInt(30) == 0) {
                            model = StoredSamples.entries(random, random.nextInt(30));
                            journal.replace(model);
                            assertThat(journal.isFull()).isFalse();
                        } else {
                            List<Entry> more = StoredSamples.entries(random, random.nextInt(8));
                            more.forEach(journal::append);
                            journal.sync();
                            model.addAll(more);
                        }
                    }
                    // not synced, so it must be lost
                    journal.append(StoredSamples.entry(random));
                }
            }
        }
    }

    private static List<Entry> reopen(Path basePath, Consumer<FileSigningJournal> change) {
        try (BasePath base = BasePath.open(basePath);
                FileSigningJournal journal = FileSigningJournal.open(base, CHAIN, SMALL)) {
            List<Entry> entries = CrashingJournal.entries(journal);
            change.accept(journal);
            return entries;
        }
    }

    @Test
    void aCopyIsDoubtedUntilItIsReplacedAndAMovedJournalIsNot() throws IOException {
        List<Entry> floor = List.of(new Entry.Floor(Round.of(1, 2)));
        reopen(directory.resolve("first"), journal -> journal.replace(floor));
        Path moved = Files.move(directory.resolve("first"), directory.resolve("moved"));
        assertThat(reopen(moved, journal -> {})).isEqualTo(floor);

        Path file = moved.resolve("journal/current");
        Path backup = Files.copy(file, directory.resolve("backup"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.move(backup, file, StandardCopyOption.REPLACE_EXISTING);

        assertThat(reopen(moved, journal -> {})).containsExactly(floor.get(0), new Entry.Doubt());
        assertThat(reopen(moved, journal -> journal.replace(floor))).contains(new Entry.Doubt());
        assertThat(reopen(moved, journal -> journal.replace(List.of(new Entry.Doubt()))))
                .isEqualTo(floor);
        assertThat(reopen(moved, journal -> {})).containsExactly(new Entry.Doubt());
    }

    @Test
    void aBatchLargerThanThePreparedZerosIsWritten() {
        List<Entry> many = StoredSamples.entries(new Random(1), 30_000);
        try (BasePath base = BasePath.open(directory)) {
            try (FileSigningJournal journal = FileSigningJournal.open(base, CHAIN, SMALL)) {
                many.forEach(journal::append);
                journal.sync();
                assertThat(journal.isFull()).isTrue();
            }
            try (FileSigningJournal journal = FileSigningJournal.open(base, CHAIN, SMALL)) {
                assertThat(CrashingJournal.entries(journal)).isEqualTo(many);
                journal.replace(many);
                assertThat(journal.isFull())
                        .as("another rewrite would free nothing")
                        .isFalse();
            }
            try (FileSigningJournal journal = FileSigningJournal.open(base, CHAIN, SMALL)) {
                assertThat(CrashingJournal.entries(journal)).isEqualTo(many);
            }
        }
    }

    /** A node must be able to restart with a large journal. */
    @Test
    @Tag("full")
    void aJournalLargerThanMemoryIsRead() throws IOException {
        Random random = new Random(1);
        Transaction transaction = StoredSamples.transaction(random);
        Block empty = StoredSamples.block(random, new Height(7), new BlockId(StoredSamples.hash("parent")), Epoch.ZERO);
        Entry large = new Entry.Stored(
                Block.of(empty.header(), Collections.nCopies(1_500_000 / transaction.size(), transaction)));
        try (BasePath base = BasePath.open(directory);
                FileSigningJournal journal = FileSigningJournal.open(base, CHAIN, JournalLimits.DEFAULT)) {
            for (int i = 0; i < 100; i++) {
                journal.append(large);
            }
            journal.sync();
        }

        try (ChildProcess child = ChildProcess.start("read", directory)) {
            assertThat(child.readLine()).isEqualTo("100");
        }
    }

    @Test
    void aSyncNeedsOneWriteAndOneForce() {
        CrashingJournal disks = new CrashingJournal();
        FileSigningJournal journal = disks.open();
        disks.device.stopBefore(Integer.MAX_VALUE);
        StoredSamples.entries(new Random(1), 5).forEach(journal::append);
        assertThat(disks.device.operations()).isZero();
        journal.sync();
        assertThat(disks.device.operations()).isEqualTo(2);
        journal.sync();
        assertThat(disks.device.operations()).isEqualTo(2);
    }

    @Test
    void allCallsFailAfterAFailedWriteOrSync() {
        Entry entry = StoredSamples.entry(new Random(1));
        for (int operation = 1; operation <= 2; operation++) {
            CrashingJournal disks = new CrashingJournal();
            FileSigningJournal journal = disks.open();
            journal.append(entry);
            disks.device.failAt(operation);
            assertThatThrownBy(journal::sync)
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("no space left on device")
                    .hasMessageContaining("check the disk and its free space");
            assertThatThrownBy(journal::sync).isInstanceOf(StorageException.class);
            assertThatThrownBy(() -> journal.append(entry)).isInstanceOf(StorageException.class);
            assertThatThrownBy(() -> journal.replace(List.of(entry))).isInstanceOf(StorageException.class);
            assertThatThrownBy(() -> journal.recover(read -> {})).isInstanceOf(StorageException.class);
        }
    }

    @Test
    void aFailedReplacementLeavesTheOldOrTheNewJournal() {
        List<Entry> old = StoredSamples.entries(new Random(1), 3);
        List<Entry> fresh = StoredSamples.entries(new Random(2), 3);
        for (int operation = 1; operation <= 7; operation++) {
            CrashingJournal disks = CrashingJournal.with(old);
            FileSigningJournal journal = disks.open();
            disks.device.failAt(operation);
            assertThatThrownBy(() -> journal.replace(fresh))
                    .as("operation " + operation)
                    .isInstanceOf(StorageException.class);
            assertThatThrownBy(() -> journal.append(old.get(0))).isInstanceOf(StorageException.class);
            disks.device.restart();
            assertThat(disks.recover()).isIn(old, fresh);
        }
    }

    /** consensus.md, Before the first vote of a process: the other validators report the lost votes. */
    @Test
    void aMissingJournalIsReplacedByAnEmptyOne() throws IOException {
        CrashingJournal disks = CrashingJournal.with(StoredSamples.entries(new Random(1), 1));
        disks.files.delete(JournalFiles.CURRENT);
        Entry vote = StoredSamples.entry(new Random(2));

        FileSigningJournal fresh = disks.open();
        fresh.append(vote);
        fresh.sync();

        assertThat(disks.recover()).containsExactly(vote);
    }

    @Test
    void aMissingMarkerBesideAUsedJournalStopsTheNode() throws IOException {
        CrashingJournal disks = CrashingJournal.with(StoredSamples.entries(new Random(1), 1));
        disks.root.delete(BasePath.JOURNAL_MARKER);
        assertThatThrownBy(disks::open)
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("/disk/journal.id")
                .hasMessageContaining(CrashingJournal.ID.toString());
    }

    @Test
    void aMalformedMarkerStopsTheNode() {
        for (String text : List.of("", "signing journal", "signing journal 12", "signing journal " + "x".repeat(32))) {
            CrashingJournal disks = CrashingJournal.with(StoredSamples.entries(new Random(1), 1));
            disks.root.replace(BasePath.JOURNAL_MARKER, text.getBytes(StandardCharsets.UTF_8));
            assertThatThrownBy(disks::open)
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("/disk/journal.id does not name a journal: keep the journal");
        }
    }

    @Test
    void theJournalOfAnotherBasePathStopsTheNode() {
        CrashingJournal disks = CrashingJournal.with(StoredSamples.entries(new Random(1), 1));
        CrashingJournal other = new CrashingJournal();
        other.open(CHAIN, CrashingJournal.OTHER_ID);
        disks.files.replace(JournalFiles.CURRENT, other.bytes());
        assertThatThrownBy(disks::open)
                .isInstanceOf(StorageException.class)
                .hasMessageContainingAll("it is not this base path's", "Keep the journal")
                .hasMessageNotContaining("away");
    }

    @Test
    void theJournalOfAnotherChainStopsTheNode() {
        CrashingJournal disks = CrashingJournal.with(StoredSamples.entries(new Random(1), 1));
        assertThatThrownBy(() -> disks.open(StoredSamples.OTHER_CHAIN))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("belongs to chain " + CHAIN + ", not " + StoredSamples.OTHER_CHAIN);
    }

    @Test
    void aClosedJournalRefusesCalls() {
        FileSigningJournal journal = new CrashingJournal().open();
        journal.close();
        assertThatThrownBy(() -> journal.append(StoredSamples.entry(new Random(1))))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("closed");
    }

    @Test
    void theFormatMatchesTheGoldenFile() throws IOException {
        Random random = new Random(42);
        CrashingJournal disks = new CrashingJournal();
        FileSigningJournal journal = disks.open();
        List.of(
                        new Entry.Floor(Round.of(1, 2)),
                        new Entry.Signed(StoredSamples.vote(random)),
                        new Entry.Held(StoredSamples.certificate(random)))
                .forEach(journal::append);
        journal.sync();
        journal.append(new Entry.Stored(
                StoredSamples.block(random, new Height(7), new BlockId(StoredSamples.hash("parent")), Epoch.ZERO)));
        journal.sync();
        Path golden = Path.of("src/test/resources/golden/signing-journal.hex");
        assertThat(dump(disks.bytes())).isEqualTo(Files.readString(golden));
        assertThat(new String(disks.root.bytes(BasePath.JOURNAL_MARKER), StandardCharsets.US_ASCII))
                .isEqualTo("signing journal 0102030405060708090a0b0c0d0e0f10\n");
    }

    /** A hex dump with 32 bytes per line, without lines of zeros. */
    private static String dump(byte[] bytes) {
        StringBuilder out = new StringBuilder();
        byte[] zeros = new byte[32];
        for (int at = 0; at < bytes.length; at += 32) {
            byte[] line = Arrays.copyOfRange(bytes, at, at + 32);
            if (!Arrays.equals(line, zeros)) {
                out.append(String.format("%06x ", at))
                        .append(HexFormat.of().formatHex(line))
                        .append('\n');
            }
        }
        return out.append(String.format("%06x end%n", bytes.length)).toString();
    }

    @Test
    void noOtherFilesAreLeftInTheDirectory() throws IOException {
        try (BasePath base = BasePath.open(directory)) {
            try (FileSigningJournal journal = FileSigningJournal.open(base, CHAIN, SMALL)) {
                for (int i = 0; i < 10; i++) {
                    StoredSamples.entries(new Random(i), 1_000).forEach(journal::append);
                    journal.sync();
                    journal.replace(List.of());
                }
            }
            FileSigningJournal.open(base, CHAIN, SMALL).close();
            try (var files = Files.list(base.journal())) {
                assertThat(files.map(file -> file.getFileName().toString())).containsExactly("current");
            }
        }
    }
}
