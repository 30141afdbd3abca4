package io.quorate.cli.store;

import io.quorate.api.module.LoadedChain;
import io.quorate.api.rpc.NodeAnswers.Snapshot;
import io.quorate.api.rpc.NodeAnswers.SnapshotCopy;
import io.quorate.api.rpc.NodeAnswers.SnapshotList;
import io.quorate.cli.options.BasePathOption;
import io.quorate.cli.options.ChainOption;
import io.quorate.cli.options.CommandGroup;
import io.quorate.cli.options.ModuleOption;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.rpc.ClientOptions;
import io.quorate.cli.rpc.ExpectedChain;
import io.quorate.cli.terminal.Draft;
import io.quorate.cli.terminal.Scratch;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.snapshot.SnapshotFile;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.sync.SnapshotVerifier;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.rocks.RocksLimits;
import io.quorate.storage.snapshot.Snapshots;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate snapshot}: the snapshots of a node, and the files that other nodes start from. */
@Command(
        name = "snapshot",
        addMethodSubcommands = false,
        header = "Create, list, export, import or verify snapshots of the state.",
        synopsisSubcommandLabel = "COMMAND",
        description = {
            "",
            "A node takes snapshots automatically, in snapshots/ under its base path. A new node can"
                    + " fetch one from its peers with --sync snapshot, or start from an exported file.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  quorate snapshot create",
            "  quorate snapshot list",
            "  quorate snapshot export --base-path DIR --chain mine.json --out state.snapshot",
            "  quorate snapshot import --base-path NEW --chain mine.json --in state.snapshot",
            "  quorate snapshot verify --chain mine.json --in state.snapshot"
        })
public record SnapshotCommand(Terminal terminal) implements CommandGroup {
    @Command(
            name = "create",
            header = "Make a running node take a snapshot now, and offer it to its peers.",
            footer = {"", "Example:", "  quorate snapshot create"})
    int create(@Mixin ClientOptions node, @Mixin ExpectedChain chain) throws InterruptedException {
        Snapshot taken = node.client().call("node.snapshot", Snapshot.class);
        if (!node.printed(taken, terminal)) {
            terminal.show("created a snapshot of block " + taken.height() + " in " + taken.path());
            terminal.show("block id    " + taken.blockId());
            terminal.show("state root  " + taken.stateRoot());
            taken.offeredHeight().ifPresent(height -> terminal.show(offer(height)));
        }
        return 0;
    }

    @Command(
            name = "list",
            header = "List the snapshots of a node, oldest first.",
            footer = {"", "Examples:", "  quorate snapshot list", "  quorate snapshot list --base-path DIR"})
    int list(
            @Mixin ClientOptions node,
            @Option(
                            names = "--base-path",
                            paramLabel = "DIR",
                            description = "Read this base path instead of calling a node, which may then be stopped.")
                    Optional<Path> base)
            throws InterruptedException {
        SnapshotList list =
                base.isPresent() ? onDisk(base.get()) : node.client().call("node.snapshots", SnapshotList.class);
        if (node.printed(list, terminal)) {
            return 0;
        }
        for (SnapshotCopy copy : list.snapshots()) {
            Instant created = Instant.ofEpochMilli(copy.createdMillis()).truncatedTo(ChronoUnit.SECONDS);
            terminal.show("height " + copy.height() + "  created " + created + "  " + copy.path());
        }
        if (list.snapshots().isEmpty()) {
            terminal.show("no snapshots yet: a node takes one every --snapshot-interval blocks, and when you run"
                    + " quorate snapshot create");
        } else if (base.isEmpty() && list.offeredHeight().isEmpty()) {
            terminal.show("the node offers no snapshot to its peers: run quorate snapshot create");
        }
        list.offeredHeight().ifPresent(height -> terminal.show(offer(height)));
        return 0;
    }

    private static String offer(Height height) {
        return "the node offers the state of block " + height + " to peers that start with --sync snapshot";
    }

    private static SnapshotList onDisk(Path base) {
        try {
            List<SnapshotCopy> copies = Snapshots.list(BasePathOption.existing(base)).stream()
                    .map(copy -> new SnapshotCopy(
                            copy.path().toString(),
                            copy.height(),
                            copy.created().toEpochMilli()))
                    .toList();
            return new SnapshotList(copies, Optional.empty());
        } catch (StorageException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        }
    }

    @Command(
            name = "export",
            header = "Write a snapshot to a file that another node can start from.",
            description = {
                "",
                "Exports the latest snapshot of a running node, or the current state of a stopped one.",
                ""
            },
            footer = {"", "Example:", "  quorate snapshot export --base-path DIR --chain mine.json --out state.snapshot"
            })
    int export(
            @Mixin BasePathOption base,
            @Mixin ChainOption chain,
            @Mixin TrustedOption trusted,
            @Option(
                            names = "--height",
                            paramLabel = "N",
                            description = "Export the snapshot at this height: see quorate snapshot list.")
                    Optional<Long> height,
            @Option(names = "--out", required = true, paramLabel = "FILE", description = "Output file; must not exist.")
                    Path file) {
        Path path = base.existing();
        Genesis genesis = chain.genesis();
        if (FileErrors.exists(file)) {
            throw OperatorException.failure("cannot write " + file + ": it already exists");
        }
        try (BasePath source = height.map(number -> open(path, number)).orElseGet(() -> newest(path));
                RocksBlockStore store = RocksBlockStore.openReadOnly(source, genesis.chain(), RocksLimits.SMALL)) {
            trusted.block().ifPresent(trustedBlock -> TrustedOption.requireIn(store, source.root(), trustedBlock));
            BlockHeader header =
                    FileErrors.explain("cannot write " + file, () -> write(store, genesis, trusted.block(), file));
            terminal.print("wrote the state of block " + header.height() + " (" + header.id() + ") to " + file);
            return 0;
        } catch (StorageException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        }
    }

    private static BlockHeader write(RocksBlockStore store, Genesis genesis, Optional<TrustedBlock> trusted, Path file)
            throws IOException {
        try (Draft draft = Draft.ofNew(file)) {
            BlockHeader header = SnapshotFile.write(store, genesis, trusted, draft.path());
            draft.publish();
            return header;
        }
    }

    private static BasePath open(Path path, long height) {
        List<Path> known = FileErrors.explain("cannot read " + path, () -> Snapshots.in(path));
        return known.stream()
                .filter(snapshot -> snapshot.endsWith(Long.toString(height)))
                .findFirst()
                .map(BasePath::openReadOnly)
                .orElseThrow(() -> OperatorException.failure(
                        "no snapshot at height " + height + ": see quorate snapshot list --base-path " + path));
    }

    /** The base path itself, or its newest snapshot if a node uses it. */
    private static BasePath newest(Path path) {
        BasePath.checkFormat(path); // a snapshot is no remedy for another format
        try {
            return BasePath.openReadOnly(path);
        } catch (StorageException inUse) {
            List<Path> known = FileErrors.explain("cannot read " + path, () -> Snapshots.in(path));
            if (known.isEmpty()) {
                throw new StorageException(
                        inUse.getMessage()
                                + "; or take a snapshot with quorate snapshot create, which can be exported while the node runs",
                        inUse);
            }
            return BasePath.openReadOnly(known.getLast());
        }
    }

    @Command(
            name = "import",
            header = "Verify a snapshot file, and initialize a new base path from it.",
            footer = {"", "Example:", "  quorate snapshot import --base-path NEW --chain mine.json --in state.snapshot"
            })
    int importFile(
            @Mixin BasePathOption base,
            @Mixin ChainOption chain,
            @Mixin SnapshotTrustOptions trust,
            @Mixin ModuleOption modules,
            @Option(names = "--in", required = true, paramLabel = "FILE", description = "The exported snapshot file.")
                    Path file) {
        SnapshotVerifier verifier = trust.verifier(chain.genesis());
        BlockHeader header = restore(file, modules.load(verifier.genesis()), verifier, base.path());
        terminal.print(base.path() + " was initialized with the state of block " + header.height() + " (" + header.id()
                + "), verified " + TrustedOption.from(verifier.start())
                + "; start a node there to sync the later blocks");
        TrustedOption.note(verifier.start(), terminal);
        return 0;
    }

    @Command(
            name = "verify",
            header = "Verify that a file contains the complete state of a finalized block.",
            description = {"", "This writes the state to a temporary directory, which is deleted at the end.", ""},
            footer = {"", "Example:", "  quorate snapshot verify --chain mine.json --in state.snapshot"})
    int verify(
            @Mixin ChainOption chain,
            @Mixin SnapshotTrustOptions trust,
            @Mixin ModuleOption modules,
            @Option(names = "--in", required = true, paramLabel = "FILE", description = "The exported snapshot file.")
                    Path file) {
        Genesis genesis = chain.genesis();
        SnapshotVerifier verifier = trust.verifier(genesis);
        try (Scratch temporary = Scratch.temporary()) {
            BlockHeader header = restore(file, modules.load(verifier.genesis()), verifier, temporary.path());
            terminal.print("valid: the complete state of block " + header.height() + " (" + header.id() + ") of chain "
                    + genesis.name() + ", verified " + TrustedOption.from(verifier.start()));
            TrustedOption.note(verifier.start(), terminal);
            return 0;
        }
    }

    private static BlockHeader restore(Path file, LoadedChain chain, SnapshotVerifier verifier, Path path) {
        try (BasePath base = BasePath.lock(path)) {
            if (base.hasDatabase()) {
                throw OperatorException.failure(path + " already contains blocks: choose another --base-path");
            }
            FileSigningJournal.verify(base, verifier.genesis().chain());
            return FileErrors.explain("cannot read " + file, () -> SnapshotFile.restore(file, chain, verifier, base));
        } catch (StorageException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        } catch (IllegalArgumentException e) {
            throw OperatorException.failure(file + " was rejected: " + e.getMessage(), e);
        }
    }
}
