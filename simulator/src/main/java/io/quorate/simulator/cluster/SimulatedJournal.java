package io.quorate.simulator.cluster;

import io.quorate.protocol.memory.JournalIndex;
import io.quorate.protocol.memory.Killed;
import io.quorate.protocol.memory.MemoryDisk;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.time.SeededRandom;
import io.quorate.storage.files.MemoryDirectory;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.journal.JournalFollower;
import io.quorate.storage.journal.JournalLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Runs the real signing journal on a simulated directory, whose file operations are calls to the machine's disk. The
 * checks learn what is durable from the synced bytes of that directory, and never from the journal itself.
 */
final class SimulatedJournal {
    /** A journal is full after about ten views, so that even short runs compact it. */
    private static final long FULL_BYTES = 32 * 1024;

    private static final long FULL_BYTES_PER_NODE = 256;

    /** With less, each new file would be extended and synced at once, which would hide a missing sync. */
    private static final long AHEAD_BYTES = 16 * 1024;

    private final String owner;
    private final MemoryDisk disk;
    private final Runnable onSync;
    private final ChainId chain;
    private final JournalLimits limits;
    private final SeededRandom random;
    private final JournalIndex index = new JournalIndex();
    private final Set<VoteSubject> unsyncedVotes = new LinkedHashSet<>();

    private MemoryDirectory directory = new MemoryDirectory(this::perform);
    private JournalFollower follower = new JournalFollower();
    private boolean indexOutdated;
    private boolean corrupt;
    private Optional<Killed> killed = Optional.empty();

    /** @param onSync takes the time of each sync that has something to write */
    SimulatedJournal(World world, String owner, MemoryDisk disk, Runnable onSync) {
        this.onSync = onSync;
        this.owner = owner;
        this.disk = disk;
        this.chain = world.genesis().chain();
        this.limits = new JournalLimits(
                FULL_BYTES + FULL_BYTES_PER_NODE * world.scenario().nodes(), AHEAD_BYTES);
        this.random = SeededRandom.of(world.scenario().seed(), "journal of " + owner);
    }

    /** Opens the journal for a new process. The journal must refuse its files if, and only if, they were corrupted. */
    SigningJournal open() {
        killed = Optional.empty();
        unsyncedVotes.clear();
        readAgain();
        SigningJournal opened;
        try {
            opened = FileSigningJournal.open(directory, chain, limits, this::maintain);
        } catch (StorageException e) {
            throw corrupt || e.getCause() instanceof IOException ? e : unreadable(e);
        }
        if (corrupt) {
            throw new Violation(Invariant.DURABILITY, owner + " opened a corrupt journal");
        }
        return new Watched(opened);
    }

    private void perform(Runnable operation) throws IOException {
        indexOutdated = true;
        try {
            disk.write(operation);
        } catch (StorageException e) {
            throw new IOException("No space left on device", e);
        } catch (Killed e) {
            killed = Optional.of(e);
            throw e;
        }
    }

    /** Runs background work at once. That work catches all exceptions, but a kill must end the whole process. */
    private void maintain(Runnable work) {
        work.run();
        if (killed.isPresent()) {
            throw killed.get();
        }
    }

    void losePower() {
        directory.losePower(random::below);
        readAgain();
    }

    /** Flips one bit of a stopped journal. */
    void corrupt() {
        if (!corrupt) {
            // The files are written anew, so that they exist and no power loss can undo the damage.
            write(entries());
            byte[] bytes = directory.bytes(JournalFollower.FILE);
            bytes[random.below(bytes.length)] ^= (byte) (1 << random.below(Byte.SIZE));
            corrupt = true;
        }
    }

    boolean isCorrupt() {
        return corrupt;
    }

    /** Replaces a stopped journal, as when a backup is restored. A corrupt one stays, since its node counts as lost. */
    void restore(List<SigningJournal.Entry> entries) {
        if (!corrupt) {
            write(entries);
        }
    }

    /** Writes the files elsewhere and copies them, so that the faults of the disk do not hit the operator. */
    private void write(List<SigningJournal.Entry> entries) {
        MemoryDirectory copy = new MemoryDirectory(Runnable::run);
        try (FileSigningJournal journal = FileSigningJournal.open(copy, chain, limits, Runnable::run)) {
            entries.forEach(journal::append);
            journal.sync();
        }
        directory = new MemoryDirectory(this::perform);
        copy.list().forEach(name -> directory.replace(name, copy.bytes(name)));
        readAgain();
    }

    /** What is synced. The result is valid until the next file operation. */
    JournalIndex durable() {
        if (indexOutdated) {
            read(follower, index::clear, index::add);
            indexOutdated = false;
        }
        return index;
    }

    /** The synced entries, oldest first. */
    List<SigningJournal.Entry> entries() {
        List<SigningJournal.Entry> entries = new ArrayList<>();
        read(new JournalFollower(), entries::clear, entries::add);
        return entries;
    }

    /** Whether a vote with this subject was appended, synced or not. */
    boolean isWritten(VoteSubject subject) {
        return unsyncedVotes.contains(subject) || durable().votes().contains(subject);
    }

    private void readAgain() {
        follower = new JournalFollower();
        indexOutdated = true;
    }

    private void read(JournalFollower from, Runnable reset, Consumer<SigningJournal.Entry> reader) {
        if (corrupt) {
            reset.run();
            return;
        }
        try {
            from.read(directory.durable(), reset, reader);
        } catch (StorageException e) {
            throw unreadable(e);
        }
    }

    private Violation unreadable(StorageException e) {
        return new Violation(Invariant.DURABILITY, owner + " cannot start after a crash: " + e.getMessage(), e);
    }

    /** Notes the votes that the journal has only buffered, which the directory cannot show. */
    private final class Watched implements SigningJournal {
        private final SigningJournal journal;
        private boolean isSynced = true;

        Watched(SigningJournal journal) {
            this.journal = journal;
        }

        @Override
        public void recover(Consumer<Entry> reader) {
            journal.recover(reader);
        }

        @Override
        public void append(Entry entry) {
            journal.append(entry);
            isSynced = false;
            if (entry instanceof Entry.Signed signed) {
                unsyncedVotes.add(signed.vote().subject());
            }
        }

        @Override
        public void sync() {
            if (!isSynced) {
                onSync.run();
            }
            isSynced = true;
            journal.sync();
            unsyncedVotes.clear();
        }

        @Override
        public boolean isFull() {
            return journal.isFull();
        }

        @Override
        public void replace(List<Entry> live) {
            journal.replace(live);
            unsyncedVotes.clear();
        }
    }
}
