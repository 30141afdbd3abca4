package io.quorate.cli.audit;

import io.quorate.cli.options.ExtendedCommand;
import io.quorate.cli.options.ModuleOption;
import io.quorate.cli.options.TrustedOption;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.OfflineVerifier;
import io.quorate.crypto.file.SmallFile;
import io.quorate.crypto.provider.CorrettoProvider;
import io.quorate.node.config.Chains;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.receipt.TrustedBlock;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate verify}: checks a receipt, or a stopped node's disk, offline. */
@Command(
        name = "verify",
        header = "Verify a receipt offline against the genesis file, or a node's database and journal.",
        description = "%nPrints what is proven, or which check failed. A genuine receipt may be about anything, so name"
                + " its subject, as for quorate receipt."
                + " To decode an entry or a call of a module that an upgrade added or changed, pass its jar"
                + " with --module.%n",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:The file is genuine, and its answer is yes, or that of --expect.",
            "1:The file is not genuine, or is not about what the options name.",
            VerifyCommand.OTHER_ANSWER + ":The receipt is genuine, but its answer is no, or not that of --expect."
        },
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate verify colour.receipt --chain genesis.json --key acme/colour",
            "  quorate verify write.receipt --chain genesis.json --tx ID --expect failed",
            "  quorate verify --base-path /var/lib/quorate --chain genesis.json"
        })
public final class VerifyCommand implements Callable<Integer> {
    static final int OTHER_ANSWER = 3;

    /** Java checks about as many signatures as fit into this length in the time that the native library takes to load. */
    private static final int SMALL_BYTES = 32 << 10;

    private final Terminal terminal;
    private final List<ReceiptCheck> checks;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The receipt file.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--base-path",
            paramLabel = "DIR",
            description =
                    "Instead of a receipt, check all blocks, certificates, the state and the signing journal of a stopped node.")
    private Optional<Path> basePath = Optional.empty();

    @Option(
            names = "--chain",
            required = true,
            paramLabel = "GENESIS|NAME",
            description = "The chain's genesis file, or the name of a development chain.")
    private String chain = "";

    @Option(
            names = "--expect",
            paramLabel = "ANSWER",
            description = "Accept only this answer about the named subject: present or absent for an entry, and"
                    + " succeeded, failed, refused or absent for a transaction. Default: present or succeeded.")
    private Optional<String> expected = Optional.empty();

    @Mixin
    private final TrustedOption trusted = new TrustedOption();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Mixin
    private final ModuleOption modules = new ModuleOption();

    public VerifyCommand(Terminal terminal, List<ReceiptCheck> checks) {
        this.terminal = terminal;
        this.checks =
                Stream.concat(Stream.of(new SubjectCheck()), checks.stream()).toList();
    }

    /** The command with the options and help of the applications. */
    public CommandSpec specification() {
        return ExtendedCommand.of(this, checks);
    }

    @Override
    public Integer call() {
        if (file.isPresent() == basePath.isPresent()) {
            throw OperatorException.usage("verify: specify either a receipt file or --base-path DIR");
        }
        checks.forEach(check -> check.checkOptions(file.isPresent()));
        Optional<ReceiptCheck> asking = asking();
        if (file.filter(VerifyCommand::isSmall).isEmpty()) {
            CorrettoProvider.enable();
        }
        if (basePath.isPresent()) {
            return DiskCheck.run(terminal, basePath.get(), modules.load(Chains.load(chain)), trusted.block()) ? 0 : 1;
        }
        Genesis genesis = Chains.load(chain);
        ReceiptReport report = new ReceiptReport(genesis, modules.schemas(genesis), terminal, json, checks);
        Optional<TrustedBlock> trustedBlock = trusted.block();
        for (ReceiptCheck check : checks) {
            OptionalInt status = check.judge(() -> bytes(file.orElseThrow()), trustedBlock, report);
            if (status.isPresent()) {
                return status.getAsInt();
            }
        }
        byte[] content;
        try (BufferedInputStream in = new BufferedInputStream(Files.newInputStream(file.orElseThrow()))) {
            // Options decide before the file's format does, or its author could choose an easier question.
            for (ReceiptCheck check : checks) {
                boolean mayAnswer = expected.isEmpty() && asking.orElse(check).equals(check);
                OptionalInt status = mayAnswer ? check.judgeFile(in, trustedBlock, report) : OptionalInt.empty();
                if (status.isPresent()) {
                    return status.getAsInt();
                }
            }
            content = SmallFile.read(in, file.orElseThrow().toString(), Receipt.MAX_BYTES_WITH_PARTS);
        } catch (IOException e) {
            throw unreadable(file.orElseThrow(), e);
        }
        if (BlockReceipt.begins(content)) {
            if (asking.isPresent()) {
                throw OperatorException.failure("the file is at most the receipt of a block, which cannot answer "
                        + asking.get().question().orElseThrow());
            }
            return BlockReceipt.verify(content, trustedBlock, report) ? 0 : 1;
        }
        Outcome outcome = new OfflineVerifier(genesis).verify(content, trustedBlock);
        if (outcome instanceof Outcome.Unproven refused) {
            report.print(refused);
            return 1;
        }
        return answer((Outcome.Proven) outcome, report);
    }

    /** The check whose options name the subject, if any do. */
    private Optional<ReceiptCheck> asking() {
        List<String> questions =
                checks.stream().flatMap(check -> check.question().stream()).toList();
        if (questions.size() > 1) {
            throw OperatorException.usage(
                    "a file proves one thing: give only one of " + String.join(" and ", questions));
        }
        if (basePath.isPresent() && !questions.isEmpty()) {
            throw OperatorException.usage(questions.getFirst() + " requires a receipt file, not --base-path");
        }
        Optional<ReceiptCheck> asking =
                checks.stream().filter(check -> check.question().isPresent()).findFirst();
        // Anybody can prove that something else is absent, or make another transaction fail.
        expected.ifPresent(word -> asking.orElseThrow(() -> OperatorException.usage(
                        "--expect requires the subject of the receipt, such as --key KEY or --tx ID"))
                .checkExpected(word));
        return asking;
    }

    private int answer(Outcome.Proven proven, ReceiptReport report) {
        checks.forEach(check -> check.admit(proven, expected.equals(Optional.of(Answer.ABSENT.word()))));
        Answer answer = checks.stream()
                .flatMap(check -> check.answer(proven).stream())
                .findFirst()
                .orElseGet(() -> Answer.of(proven.claim(), report.schemas()));
        Optional<String> difference = answer.differenceFrom(expected);
        report.print(proven, answer, difference);
        return difference.isEmpty() ? 0 : OTHER_ANSWER;
    }

    /** The length of a pipe is unknown. */
    private static boolean isSmall(Path file) {
        return Files.isRegularFile(file) && file.toFile().length() <= SMALL_BYTES;
    }

    private static byte[] bytes(Path file) {
        try {
            return SmallFile.read(file, Receipt.MAX_BYTES_WITH_PARTS);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static OperatorException unreadable(Path file, IOException cause) {
        return OperatorException.usage(
                cause instanceof NoSuchFileException
                        ? "no such file: " + file
                        : "cannot read " + file + ": " + FileErrors.reason(cause));
    }
}
