package io.quorate.protocol.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Round;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A crash keeps the synced data and a prefix of the rest. */
class MemoryDiskTest {
    private final MemoryDisk disk = new MemoryDisk();
    private final MemorySigningJournal journal = new MemorySigningJournal(disk, 100);

    private static Entry entry(long view) {
        return new Entry.Floor(Round.of(1, view));
    }

    @Test
    void aCrashKeepsSyncedEntriesAndAnyPrefixOfTheOthers() {
        for (int kept = 0; kept <= 2; kept++) {
            MemorySigningJournal one = new MemorySigningJournal(disk, 100);
            one.append(entry(1));
            one.sync();
            one.append(entry(2));
            one.append(entry(3));
            assertThat(one.unsynced()).isEqualTo(2);

            one.crash(kept);

            assertThat(one.entries())
                    .isEqualTo(List.of(entry(1), entry(2), entry(3)).subList(0, 1 + kept));
        }
    }

    @Test
    void aKillComesEitherBeforeOrAfterTheEffectOfASync() {
        journal.append(entry(1));
        disk.killAfter(0);
        assertThatThrownBy(journal::sync).isInstanceOf(Killed.class);
        assertThat(journal.entries()).isEmpty();
        disk.killAfter(1);
        assertThatThrownBy(journal::sync).isInstanceOf(Killed.class);
        assertThat(journal.entries()).containsExactly(entry(1));
    }

    @Test
    void aFullDiskRefusesEntries() {
        disk.fill();
        assertThatThrownBy(() -> journal.append(entry(1))).isInstanceOf(StorageException.class);
        disk.recover();
        journal.append(entry(1));
        journal.sync();
        assertThat(journal.entries()).hasSize(1);
    }
}
