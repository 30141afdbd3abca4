package io.quorate.cli.keys;

import io.quorate.cli.options.BasePathOption;
import io.quorate.cli.options.ChainOption;
import io.quorate.cli.terminal.CliJson;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.file.SmallFile;
import io.quorate.crypto.keystore.KeyDescription;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.node.config.Chains;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.config.OperatorException;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Vote;
import io.quorate.storage.BasePath;
import io.quorate.storage.journal.FileSigningJournal;
import io.quorate.storage.journal.JournalLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate key protection}: moves a validator's signing history from one machine to another. */
@Command(
        name = "protection",
        header = "Move what a validator has signed to another machine, so that it never signs the contrary.",
        synopsisSubcommandLabel = "COMMAND",
        description = {
            "",
            "Stop the old node for good, export, move the keys and the file, import, start the new node.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  quorate key protection export --base-path OLD --chain mine.json --out history.json",
            "  quorate key protection import --base-path NEW --chain mine.json --in history.json"
        })
record ProtectionCommand(Terminal terminal) {
    private static final int MAX_BYTES = 64 << 20;

    static final class JournalOptions {
        @Mixin
        private final BasePathOption node = new BasePathOption();

        @Mixin
        private final ChainOption chain = new ChainOption();

        Path basePath() {
            return node.path();
        }

        Genesis genesis() {
            return chain.genesis();
        }

        ChainId chainId() {
            return genesis().chain();
        }

        void requireJournal() {
            if (!FileSigningJournal.isIn(basePath())) {
                throw OperatorException.failure("there is no signing journal in " + basePath() + ": check --base-path");
            }
        }

        Optional<PublicKey> validator() {
            Path keys = NodeKeys.directory(basePath());
            return Files.isDirectory(keys)
                    ? Keystore.open(keys).describe(KeyPurpose.VALIDATOR.id()).map(KeyDescription::publicKey)
                    : Optional.empty();
        }

        /** Opens the journal, and locks the base path meanwhile so that no node can use it. */
        <T> T with(BiFunction<BasePath, FileSigningJournal, T> work) {
            try (BasePath base = BasePath.lock(basePath())) {
                FileSigningJournal.verify(base, chainId());
                try (FileSigningJournal journal = FileSigningJournal.open(base, chainId(), JournalLimits.DEFAULT)) {
                    return work.apply(base, journal);
                }
            } catch (StorageException e) {
                throw OperatorException.failure(String.valueOf(e.getMessage()), e);
            }
        }

        /** Reads the history, and changes nothing. */
        ProtectionFile history() {
            try (BasePath base = BasePath.openReadOnly(basePath())) {
                return history(reader -> FileSigningJournal.read(base, chainId(), reader));
            } catch (StorageException e) {
                throw OperatorException.failure(String.valueOf(e.getMessage()), e);
            }
        }

        ProtectionFile history(Consumer<Consumer<Entry>> journal) {
            List<Entry> votes = new ArrayList<>();
            journal.accept(entry -> {
                if (entry instanceof Entry.Signed || entry instanceof Entry.Floor) {
                    votes.add(entry);
                }
            });
            return ProtectionFile.of(chainId(), validator(), votes);
        }
    }

    @Command(
            name = "export",
            header = "Write what this validator signed to a new file.",
            footer = {
                "",
                "Example:",
                "  quorate key protection export --base-path DIR --chain mine.json --out history.json"
            })
    int exportHistory(
            @Mixin JournalOptions options,
            @Option(names = "--out", required = true, paramLabel = "FILE", description = "Must not exist yet.")
                    Path file) {
        options.requireJournal();
        ProtectionFile history = options.history();
        String json = CliJson.pretty(history.toJson()) + "\n";
        FileErrors.explain("cannot write " + file, () -> Files.writeString(file, json, StandardOpenOption.CREATE_NEW));
        terminal.print("wrote what was signed up to round " + history.highest() + " to " + file
                + ": never start this base path again, or export anew when it has stopped");
        return 0;
    }

    @Command(
            name = "import",
            header = "Take over what a validator signed elsewhere, so that this base path never contradicts it.",
            footer = {
                "",
                "Example:",
                "  quorate key protection import --base-path DIR --chain mine.json --in history.json"
            })
    int importHistory(
            @Mixin JournalOptions options,
            @Option(names = "--in", required = true, paramLabel = "FILE", description = "What export wrote.")
                    Path file) {
        ProtectionFile history = read(file);
        if (!history.chain().equals(options.chainId())) {
            throw OperatorException.failure(file + " is of chain " + history.chain() + ", not " + options.chainId()
                    + ": give the --chain that it was exported from");
        }
        if (!Files.isDirectory(options.basePath())) {
            throw OperatorException.failure("there is no base path " + options.basePath()
                    + ": check --base-path, or make the validator's keys there first (quorate key import)");
        }
        Optional<PublicKey> own = options.validator();
        if (own.isPresent() && history.validator().isPresent() && !own.equals(history.validator())) {
            throw OperatorException.failure(file + " is of validator key "
                    + history.validator().get() + ", but the key in " + NodeKeys.directory(options.basePath()) + " is "
                    + own.get() + ": move the key first, or take the right file");
        }
        Optional<PublicKey> key = own.or(history::validator);
        if (key.isEmpty() && !history.signed().isEmpty()) {
            throw OperatorException.failure("whose votes these are is in neither " + file + " nor a keystore of "
                    + options.basePath() + ": move the validator's key there first (quorate key import)");
        }
        key.ifPresent(signer -> checkSignatures(options.genesis(), signer, history, file));
        int votes = options.with((base, journal) -> merge(journal, options.history(journal::recover), history));
        terminal.print("this base path signs nothing at or below round " + history.floor() + ", and took over " + votes
                + " votes above it: it sends them again, and never contradicts them");
        return 0;
    }

    /** Other nodes would refuse a vote with a wrong signature, and penalize the node that sends it. */
    private static void checkSignatures(Genesis genesis, PublicKey signer, ProtectionFile history, Path file) {
        SignatureScheme scheme = Chains.votes(genesis);
        for (Vote vote : history.signed()) {
            if (!scheme.verify(signer, SigningBytes.of(genesis.chain(), vote.subject()), vote.signature())) {
                throw OperatorException.failure(file + " holds a vote, " + vote.subject() + ", that validator key "
                        + signer + " did not sign: export it anew");
            }
        }
    }

    /** Merges another history into the journal: raises the floor, and adds the votes above it. */
    private static int merge(FileSigningJournal journal, ProtectionFile own, ProtectionFile history) {
        // consensus.md, Persist before send: the votes themselves are copied. Raising the floor above them instead
        // would forbid both the old votes and new ones, and could stop a chain that needs this validator.
        Round floor = own.floor().isAfter(history.floor()) ? own.floor() : history.floor();
        List<Vote> votes = history.signed().stream()
                .filter(vote -> vote.subject().round().isAfter(floor))
                .filter(vote -> !own.signed().contains(vote))
                .toList();
        journal.append(new Entry.Floor(floor));
        votes.forEach(vote -> journal.append(new Entry.Signed(vote)));
        journal.sync();
        return votes.size();
    }

    @Command(
            name = "resume",
            header = "Let a silenced validator sign again, or forget what it signed in one round.",
            description = {
                "",
                "A validator falls silent when another node runs with its key, until the next epoch. Stop that other node for"
                        + " good, then resume this one.",
                "",
                "With --round it forgets what it signed in that round, and may sign there anew. If others hold the old vote, the"
                        + " two prove equivocation: the validator loses stake and is jailed for good. Use it only where the chain"
                        + " stands still because this validator can vote neither way.",
                ""
            },
            footer = {"", "Example:", "  quorate key protection resume --base-path DIR --chain mine.json"})
    int resume(
            @Mixin JournalOptions options,
            @Option(names = "--round", paramLabel = "EPOCH/VIEW", description = "The round to forget.")
                    Optional<String> round) {
        options.requireJournal();
        Optional<Round> forgotten = round.map(ProtectionCommand::round);
        boolean silenced = options.with((base, journal) -> {
            List<Entry> kept = new ArrayList<>();
            boolean[] found = {false};
            journal.recover(entry -> {
                boolean silence = entry instanceof Entry.Silenced;
                found[0] |= silence;
                if (entry instanceof Entry.Floor floor
                        && forgotten.filter(one -> !one.isAfter(floor.round())).isPresent()) {
                    throw OperatorException.failure("this validator signs nothing up to round " + floor.round()
                            + ", as the chain is past it: give the round that quorate status shows");
                }
                boolean ofRound = entry instanceof Entry.Signed signed
                        && forgotten.equals(Optional.of(signed.vote().subject().round()));
                if (!ofRound && !silence) {
                    kept.add(entry);
                }
            });
            forgotten.ifPresent(one -> kept.add(new Entry.Resumed(one)));
            journal.replace(kept);
            return found[0];
        });
        terminal.print(forgotten
                .map(one -> "this validator forgot what it signed in round " + one
                        + ", and may sign there anew unless the chain is past it")
                .orElse(
                        silenced
                                ? "this validator signs again once it is started"
                                : "this validator was not silenced: nothing changed"));
        return 0;
    }

    private static Round round(String text) {
        String[] parts = text.split("/", -1);
        try {
            if (parts.length == 2) {
                return Round.of(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
            }
        } catch (IllegalArgumentException e) {
            // reported below
        }
        throw OperatorException.usage("--round: '" + text + "' is no round: give epoch and view, as in 12/345");
    }

    private static ProtectionFile read(Path file) {
        try {
            return ProtectionFile.parse(SmallFile.read(file, MAX_BYTES));
        } catch (IOException e) {
            throw OperatorException.failure("cannot read " + file + ": " + FileErrors.reason(e), e);
        } catch (IllegalArgumentException e) {
            throw OperatorException.failure(file + " is no signing history: " + e.getMessage());
        }
    }
}
