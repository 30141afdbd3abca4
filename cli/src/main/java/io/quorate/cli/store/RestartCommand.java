package io.quorate.cli.store;

import io.quorate.api.text.Nearest;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.members.Members;
import io.quorate.cli.genesis.FounderOptions;
import io.quorate.cli.genesis.GenesisText;
import io.quorate.cli.genesis.ParameterOptions;
import io.quorate.cli.genesis.ShortEpochs;
import io.quorate.cli.options.BasePathOption;
import io.quorate.cli.options.ChainOption;
import io.quorate.cli.options.CommandGroup;
import io.quorate.cli.options.Force;
import io.quorate.cli.options.ModuleOption;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Draft;
import io.quorate.cli.terminal.Scratch;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.config.Chains;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.snapshot.ChainRestart;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.sync.SnapshotVerifier;
import io.quorate.protocol.types.Genesis;
import io.quorate.storage.BasePath;
import io.quorate.storage.journal.FileSigningJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate restart}: chain-restart.md, More than a third is lost for good. */
@Command(
        name = "restart",
        addMethodSubcommands = false,
        header = "Restart a chain that has permanently lost its quorum.",
        synopsisSubcommandLabel = "COMMAND",
        description = "%nCreates a new chain with a different validator set from the last final state of the"
                + " old one. This is a last resort: read docs/operate/chain-restart.md first.%n",
        footer = {"", "Examples:", RestartCommand.PLAN, RestartCommand.APPLY})
public record RestartCommand(Terminal terminal) implements CommandGroup {
    private static final Columns VALIDATORS = new Columns("%-11s %-12s stake %-8s key %s account %s");

    static final String PLAN =
            "  quorate restart plan --old-chain old.json --in last.snapshot --keep a,b --out new.json";
    static final String APPLY =
            "  quorate restart apply --old-chain old.json --in last.snapshot --chain new.json --base-path NEW";

    /** The options that name the old chain and its last state. */
    static final class Source {
        @Option(names = "--old-chain", required = true, paramLabel = "FILE", description = "The old genesis file.")
        private String chain = "";

        @Option(
                names = "--in",
                required = true,
                paramLabel = "FILE",
                description = "The last state of the old chain: see quorate snapshot export.")
        private Path file = Path.of("");

        @Mixin
        private final SnapshotTrustOptions trust = new SnapshotTrustOptions();

        @Mixin
        private final ModuleOption modules = new ModuleOption();

        SnapshotVerifier verifier() {
            return trust.verifier(Chains.load(chain));
        }

        ChainRestart open(SnapshotVerifier verifier, Path scratch) {
            try {
                return FileErrors.explain(
                        "cannot read " + file,
                        () -> ChainRestart.from(file, modules.load(verifier.genesis()), verifier, scratch));
            } catch (IllegalArgumentException e) {
                throw OperatorException.failure(file + " was rejected: " + e.getMessage(), e);
            }
        }
    }

    @Command(
            name = "plan",
            header = "Write the genesis file of the new chain. No node is changed.",
            description = "%nThe new chain keeps all members and modules, and the parameters in force unless you"
                    + " replace them. --member adds a validator. If a member of that name exists, the file replaces"
                    + " that member's owner, operator and node keys. The same block and options produce the same"
                    + " file.%n",
            sortOptions = false,
            footer = {"", "Example:", PLAN})
    int plan(
            @Mixin Source source,
            @Option(
                            names = "--keep",
                            paramLabel = "NAME[,NAME...]",
                            description = "Old validators to keep, with their keys and stake.")
                    Optional<String> kept,
            @Mixin FounderOptions added,
            @Mixin ParameterOptions changes,
            @Option(names = "--out", required = true, paramLabel = "FILE", description = "Output file; must not exist.")
                    Path out,
            @Mixin Force force) {
        if (kept.isEmpty() && added.isEmpty()) {
            throw OperatorException.usage("restart plan: no validators specified: pass --keep or --member");
        }
        SnapshotVerifier verifier = source.verifier();
        List<Genesis.Member> members = new ArrayList<>(added.founders(Chains.votes(verifier.genesis())));
        // The scratch directory is created next to the output file, because the system's temporary directory may be
        // too small for the state.
        try (Scratch scratch = FileErrors.explain("cannot write " + out, () -> Scratch.beside(out));
                ChainRestart restart = source.open(verifier, scratch.path())) {
            List<Genesis.Member> old = restart.validators();
            kept.stream()
                    .flatMap(names -> Stream.of(names.split(",", -1)))
                    .forEach(name -> members.add(named(old, name)));
            byte[] bytes = restart.plan(members, changes.applyTo(restart.parameters()));
            Genesis genesis = GenesisFile.parse(bytes, out.toString());
            force.accept(ShortEpochs.harmOf(genesis), terminal);
            FileErrors.explain("cannot write " + out, () -> Draft.create(out, bytes));
            show(genesis, restart);
            showTrust(verifier);
            terminal.print("wrote " + out + ": compare the chain id with the other operators");
            return 0;
        } catch (StorageException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        }
    }

    private static Genesis.Member named(List<Genesis.Member> old, String name) {
        List<Genesis.Member> found =
                old.stream().filter(member -> member.name().equals(name)).toList();
        if (found.size() > 1) {
            throw OperatorException.usage(
                    "--keep " + name + ": several validators have this name; pass its member file with --member");
        }
        return found.stream()
                .findFirst()
                .orElseThrow(() -> OperatorException.usage("--keep " + name + ": unknown or jailed validator; "
                        + Nearest.hint(
                                name, old.stream().map(Genesis.Member::name).toList())));
    }

    @Command(
            name = "apply",
            header = "Initialize a new base path with the initial state of the new chain.",
            description =
                    "%nChecks that the new genesis has the certified state and the rules of the old chain, apart from the"
                            + " parameters that you pass. After an"
                            + " interruption, run it again.%n",
            sortOptions = false,
            footer = {"", "Example:", APPLY})
    int apply(
            @Mixin Source source,
            @Mixin ChainOption chain,
            @Mixin BasePathOption base,
            @Mixin ParameterOptions changes,
            @Mixin Force force) {
        Genesis genesis = chain.genesis();
        if (genesis.restart().isEmpty()) {
            throw OperatorException.usage(
                    "--chain is not a restarted chain: pass the file that quorate restart plan wrote");
        }
        force.accept(ShortEpochs.harmOf(genesis), terminal);
        SnapshotVerifier verifier = source.verifier();
        try {
            initialize(base.path(), genesis, source, verifier, changes);
        } catch (StorageException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        }
        showTrust(verifier);
        terminal.print(base.path() + " has the initial state of the new chain");
        return 0;
    }

    private void initialize(
            Path path, Genesis genesis, Source source, SnapshotVerifier verifier, ParameterOptions changes) {
        try (BasePath target = BasePath.lock(path)) {
            if (target.hasDatabase()) {
                throw OperatorException.failure(
                        path + " already contains blocks: start the node if they belong to the new"
                                + " chain, or choose another --base-path");
            }
            FileSigningJournal.verify(target, genesis.chain()); // the node would refuse that of the old chain
            Path scratch = target.root().resolve("restarting");
            Scratch.delete(scratch);
            try (ChainRestart restart = source.open(verifier, scratch)) {
                restart.apply(source.modules.load(genesis), changes.applyTo(restart.parameters()), target);
                show(genesis, restart);
            } catch (IOException e) {
                throw OperatorException.failure("cannot write " + target.database() + ": " + FileErrors.reason(e), e);
            } finally {
                Scratch.delete(scratch);
            }
        }
    }

    private void showTrust(SnapshotVerifier verifier) {
        terminal.print("the snapshot is verified " + TrustedOption.from(verifier.start()));
        TrustedOption.note(verifier.start(), terminal);
    }

    private void show(Genesis genesis, ChainRestart restart) {
        List<Genesis.Member> old = restart.validators();
        terminal.print(GenesisText.line(genesis.restart().orElseThrow()));
        for (Genesis.Member member : genesis.members()) {
            boolean wasValidator = old.stream().map(Genesis.Member::account).anyMatch(member.account()::equals);
            show(old.contains(member) ? "kept" : wasValidator ? "changed" : "new", member);
            MemberFiles.of(member)
                    .map(MemberFiles::owner)
                    .ifPresent(owner -> terminal.print("  owner     " + owner
                            + restart.members()
                                    .find(member.name())
                                    .map(known -> Members.key(known.getOwner()))
                                    .filter(before -> !before.equals(owner))
                                    .map(before -> " replaces " + before)
                                    .orElse("")));
        }
        old.stream()
                .filter(member ->
                        genesis.members().stream().map(Genesis.Member::account).noneMatch(member.account()::equals))
                .forEach(member -> show("removed", member));
        GenesisText.lines(genesis.parameters()).forEach(terminal::print);
        terminal.print("chain id    " + genesis.chain());
    }

    private void show(String change, Genesis.Member member) {
        VALIDATORS.print(
                terminal,
                change,
                member.name(),
                member.stake(),
                member.consensusKey().address(),
                member.account());
    }
}
