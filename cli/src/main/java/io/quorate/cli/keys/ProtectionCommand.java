package io.quorate.cli.keys;

import io.quorate.cli.options.BasePathOption;
import io.quorate.cli.options.ChainOption;
import io.quorate.cli.options.Force;
import io.quorate.cli.options.Rounds;
import io.quorate.cli.terminal.Draft;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.file.TextFile;
import io.quorate.crypto.keystore.KeyDescription;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.node.config.Chains;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.signer.SignerHome;
import io.quorate.node.signer.SignerJournal;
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
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
        header = "Manage a validator's signing history, which prevents double signing.",
        synopsisSubcommandLabel = "COMMAND",
        description = {
            "",
            "To move a validator: stop the old node permanently, export, copy the keys and the file,"
                    + " import, and start the new node.",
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
                throw OperatorException.failure("no signing journal in " + basePath() + ": check --base-path");
            }
        }

        Optional<PublicKey> validator() {
            Path keys = NodeKeys.directory(basePath());
            return Files.isDirectory(keys)
                    ? Keystore.open(keys).describe(KeyPurpose.CONSENSUS.id()).map(KeyDescription::publicKey)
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
                if (entry instanceof Entry.Signed || entry instanceof Entry.Floor || entry instanceof Entry.Doubt) {
                    votes.add(entry);
                } else if (entry.equals(Entry.Silenced.UNTIL_RESUMED)) {
                    throw OperatorException.failure(
                            "this validator has found another node with its key, whose votes its"
                                    + " history lacks: stop that node permanently, run quorate key protection resume, and repeat this command");
                }
            });
            return ProtectionFile.of(chainId(), validator(), votes);
        }
    }

    @Command(
            name = "export",
            header = "Export this validator's signing history to a new file.",
            footer = {
                "",
                "Example:",
                "  quorate key protection export --base-path DIR --chain mine.json --out history.json"
            })
    int exportHistory(
            @Mixin JournalOptions options,
            @Option(names = "--out", required = true, paramLabel = "FILE", description = "Output file; must not exist.")
                    Path file) {
        options.requireJournal();
        ProtectionFile history = options.history();
        String json = history.toJson().toPrettyString() + "\n";
        FileErrors.explain("cannot write " + file, () -> Draft.create(file, json.getBytes(StandardCharsets.UTF_8)));
        terminal.print("exported the signing history up to round " + history.highest() + " to " + file
                + ": do not start this node again; if you do, stop it and export again");
        return 0;
    }

    @Command(
            name = "import",
            header = "Import a signing history, so that this node never signs a conflicting vote.",
            footer = {
                "",
                "Example:",
                "  quorate key protection import --base-path DIR --chain mine.json --in history.json"
            })
    int importHistory(
            @Mixin JournalOptions options,
            @Option(names = "--in", required = true, paramLabel = "FILE", description = "The exported file.")
                    Path file) {
        ProtectionFile history = read(file);
        if (!history.chain().equals(options.chainId())) {
            throw OperatorException.failure(file + " belongs to chain " + history.chain() + ", not " + options.chainId()
                    + ": pass the --chain that it was exported from");
        }
        if (!Files.isDirectory(options.basePath())) {
            throw OperatorException.failure("base path " + options.basePath()
                    + " does not exist: check --base-path, or import the validator's keys there first (quorate key"
                    + " import)");
        }
        Optional<PublicKey> own = options.validator();
        if (own.isPresent() && history.validator().isPresent() && !own.equals(history.validator())) {
            throw OperatorException.failure(file + " belongs to consensus key "
                    + history.validator().get() + ", but the key in " + NodeKeys.directory(options.basePath()) + " is "
                    + own.get() + ": move the key first, or use the correct file");
        }
        Optional<PublicKey> key = own.or(history::validator);
        if (key.isEmpty() && !history.signed().isEmpty()) {
            throw OperatorException.failure("no consensus key found in " + file + " or in the keystore of "
                    + options.basePath() + ": import the key first (quorate key import)");
        }
        key.ifPresent(signer -> checkSignatures(options.genesis(), signer, history, file));
        int votes = options.with((base, journal) -> merge(journal, options.history(journal::recover), history));
        terminal.print("this node will not sign at or below round " + history.floor() + "; imported " + votes
                + " later votes, which it will resend and never contradict");
        return 0;
    }

    /** Other nodes would refuse a vote with a wrong signature, and penalize the node that sends it. */
    private static void checkSignatures(Genesis genesis, PublicKey signer, ProtectionFile history, Path file) {
        SignatureScheme scheme = Chains.votes(genesis);
        for (Vote vote : history.signed()) {
            if (!scheme.verify(signer, SigningBytes.of(genesis.chain(), vote.subject()), vote.signature())) {
                throw OperatorException.failure(file + " contains a vote, " + vote.subject() + ", that consensus key "
                        + signer + " did not sign: export it again");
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
        if (history.incomplete()) {
            journal.append(new Entry.Doubt());
        }
        journal.append(new Entry.Floor(floor));
        votes.forEach(vote -> journal.append(new Entry.Signed(vote)));
        journal.sync();
        return votes.size();
    }

    @Command(
            name = "resume",
            header = "Resume signing after a duplicate key was detected, or discard the votes of one round.",
            description = {
                "",
                "A validator stops signing when another node uses its key. Stop the"
                        + " other node permanently, then resume this one.",
                "",
                "With --round, the validator discards its votes of that round and may sign there again."
                        + " If other nodes have an old vote, the two prove equivocation: the validator is slashed"
                        + " and jailed permanently. Use it only if the chain has halted because this validator"
                        + " cannot vote either way.",
                "",
                "A signer has a journal of its own. Stop the node and the signer, and run this command for"
                        + " both: on the signer's host with --key-name.",
                ""
            },
            footer = {"", "Example:", "  quorate key protection resume --base-path DIR --chain mine.json"})
    int resume(
            @Mixin JournalOptions options,
            @Option(names = "--round", paramLabel = "EPOCH/VIEW", description = "The round whose votes to discard.")
                    Optional<String> round,
            @Option(
                            names = "--key-name",
                            paramLabel = "NAME",
                            description =
                                    "Discard the votes of this key at a signer. --base-path is then the signer's.")
                    Optional<String> keyName,
            @Mixin Force force) {
        Optional<Round> discarded = round.map(text -> Rounds.parse("--round", text));
        discarded.ifPresent(one -> force.accept(
                List.of("if another node holds a vote of this validator from round " + one
                        + ", a second vote there gets it slashed and jailed permanently"),
                terminal));
        if (keyName.isEmpty()) {
            resumeNode(options, discarded);
        } else if (discarded.isPresent()) {
            resumeSigner(options, keyName.get(), discarded.get());
        } else {
            throw OperatorException.usage("--key-name needs --round EPOCH/VIEW, as quorate diagnose prints it");
        }
        return 0;
    }

    private void resumeNode(JournalOptions options, Optional<Round> discarded) {
        options.requireJournal();
        boolean silenced = options.with((base, journal) -> {
            List<Entry> kept = new ArrayList<>();
            boolean[] found = {false};
            journal.recover(entry -> {
                boolean silence = entry instanceof Entry.Silenced;
                found[0] |= silence;
                if (entry instanceof Entry.Floor floor
                        && discarded.filter(one -> !one.isAfter(floor.round())).isPresent()) {
                    throw OperatorException.failure("this validator cannot sign at or below round " + floor.round()
                            + ", which the chain has passed: specify the round that quorate status shows");
                }
                boolean ofRound = entry instanceof Entry.Signed signed
                        && discarded.equals(Optional.of(signed.vote().subject().round()));
                if (!ofRound && !silence) {
                    kept.add(entry);
                }
            });
            discarded.ifPresent(one -> kept.add(new Entry.Resumed(one)));
            if (found[0]) {
                // The journal lacks the votes of the other node.
                kept.add(new Entry.Doubt());
            }
            journal.replace(kept);
            return found[0];
        });
        terminal.print(discarded
                .map(one -> "discarded the votes of round " + one
                        + ": this validator may sign there again unless the chain has passed it")
                .orElse(
                        silenced
                                ? "this validator will resume signing when it is started"
                                : "signing was not suspended: nothing changed"));
    }

    private void resumeSigner(JournalOptions options, String name, Round round) {
        try (SignerJournal journal = new SignerHome(options.basePath()).journal(name, options.chainId())) {
            List<Vote> discarded = journal.history().resume(round);
            if (discarded.isEmpty()) {
                throw OperatorException.failure("key " + name + " has no stored vote of round " + round
                        + ", and its floor is " + journal.history().floor() + ": check --round");
            }
            discarded.forEach(vote -> terminal.print(
                    "discarded " + vote.subject() + ": a vote that contradicts it is evidence of equivocation"));
        }
    }

    private static ProtectionFile read(Path file) {
        try {
            return ProtectionFile.parse(TextFile.read(file, MAX_BYTES));
        } catch (IOException e) {
            throw OperatorException.failure("cannot read " + file + ": " + FileErrors.reason(e), e);
        } catch (IllegalArgumentException e) {
            throw OperatorException.failure(file + " is not a valid signing history: " + e.getMessage());
        }
    }
}
