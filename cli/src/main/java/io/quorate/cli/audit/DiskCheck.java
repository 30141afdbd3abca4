package io.quorate.cli.audit;

import io.quorate.api.module.LoadedChain;
import io.quorate.cli.options.BasePathOption;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.node.config.Chains;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.snapshot.StoreCheck;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Genesis;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.rocks.DatabaseDamage;
import io.quorate.storage.rocks.RocksLimits;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Checks the database and the signing journal of a stopped node, and shows the progress. */
final class DiskCheck {
    private static final long PROGRESS_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Terminal terminal;
    private long lastProgressNanos = System.nanoTime();

    private DiskCheck(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Prints the result; false if something is wrong. */
    static boolean run(Terminal terminal, Path path, LoadedChain chain, Optional<TrustedBlock> trusted) {
        Genesis genesis = chain.genesis();
        SignatureScheme votes = Chains.votes(genesis);
        try (BasePath base = BasePath.openReadOnly(BasePathOption.existing(path));
                RocksBlockStore store = RocksBlockStore.openReadOnly(base, genesis.chain(), RocksLimits.SMALL)) {
            trusted.ifPresent(trustedBlock -> TrustedOption.requireIn(store, path, trustedBlock));
            DiskCheck check = new DiskCheck(terminal);
            StoreCheck.Report report = StoreCheck.run(store, chain, votes, trusted, check::show);
            FileSigningJournal.verify(base, genesis.chain());
            terminal.print("valid: blocks " + report.from() + " to " + report.to() + " with " + report.transactions()
                    + " transactions and " + report.certificates() + " certificates, and the state with "
                    + report.entries() + " entries, verified " + TrustedOption.from(trusted));
            if (report.to().isAfter(report.proven())) {
                terminal.print("note: the blocks above " + report.proven()
                        + " have no finalization certificate here, which can happen after a crash: they and the"
                        + " state are not proven final");
            }
            TrustedOption.note(trusted, terminal);
            return true;
        } catch (StoreCheck.InconsistencyException e) {
            terminal.show("INVALID: " + e.getMessage());
            terminal.print("to replace " + path.resolve("db") + ": " + DatabaseDamage.REPLACE);
            return false;
        } catch (StorageException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        }
    }

    private void show(StoreCheck.Progress progress) {
        long now = System.nanoTime();
        if (now - lastProgressNanos >= PROGRESS_INTERVAL_NANOS) {
            lastProgressNanos = now;
            terminal.err()
                    .println(progress.what() + ": " + progress.done()
                            + progress.of().map(all -> " of " + all).orElse(" so far"));
        }
    }
}
