package io.quorate.node.signer;

import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.safety.KeyHistory;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Round;
import io.quorate.storage.BasePath;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.journal.JournalLimits;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The open journal of one key of a signer. Its directory is locked. Every failure to open is an
 * {@link OperatorException}.
 */
public record SignerJournal(BasePath base, FileSigningJournal file, KeyHistory history) implements AutoCloseable {
    /**
     * All votes lie within the initial length, so a truncation that loses one is noticed. A signer cannot ask peers for
     * it.
     */
    private static final JournalLimits LIMITS = new JournalLimits(2L << 20, 4L << 20);

    /** Begins a journal, where there is none. */
    static void create(Path directory, ChainId chain, Round floor) {
        try (BasePath base = lock(directory)) {
            if (FileSigningJournal.exists(base)) {
                throw OperatorException.usage("there is a journal in " + base.journal()
                        + ": only if the signer refuses it, move that directory away");
            }
            try (FileSigningJournal file = FileSigningJournal.open(base, chain, LIMITS)) {
                KeyHistory.begin(file, floor);
            }
        } catch (StorageException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        }
    }

    /** Unlike a node, a signer cannot ask anybody what it signed. So it never begins a journal by itself. */
    static SignerJournal open(Path directory, ChainId chain) {
        BasePath base = lock(directory);
        Optional<FileSigningJournal> file = Optional.empty();
        try {
            if (!FileSigningJournal.exists(base)) {
                throw OperatorException.failure(lost(base, "missing")); // its disk may not be mounted yet
            }
            FileSigningJournal opened = FileSigningJournal.open(base, chain, LIMITS);
            file = Optional.of(opened);
            return new SignerJournal(
                    base,
                    opened,
                    KeyHistory.recover(opened).orElseThrow(() -> OperatorException.usage(lost(base, "empty"))));
        } catch (RuntimeException e) {
            file.ifPresent(FileSigningJournal::close);
            base.close();
            if (e instanceof StorageException storage) {
                if (FileSigningJournal.isMismatch(storage)) {
                    throw OperatorException.usage(String.valueOf(e.getMessage()));
                }
                throw FileSigningJournal.isDamage(storage)
                        ? OperatorException.usage(lost(base, "damaged"))
                        : OperatorException.failure(String.valueOf(e.getMessage()), e);
            }
            throw e;
        }
    }

    private static BasePath lock(Path directory) {
        try {
            return BasePath.lock(directory);
        } catch (StorageException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        }
    }

    private static String lost(BasePath base, String state) {
        return "the signing journal in " + base.journal() + " is " + state
                + ", so it is unknown what this key signed: see quorate signer recover --help";
    }

    @Override
    public void close() {
        try (base) {
            file.close();
        }
    }
}
