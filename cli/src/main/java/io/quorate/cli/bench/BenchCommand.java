package io.quorate.cli.bench;

import io.quorate.api.text.Durations;
import io.quorate.cli.bench.BenchOptions.Pace;
import io.quorate.cli.options.KeyFiles;
import io.quorate.cli.rpc.CredentialOptions;
import io.quorate.cli.rpc.Credentials;
import io.quorate.cli.terminal.Draft;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.RpcConnection;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code quorate bench}: puts load on a network and prints the measurement. The exit status is 1 if no transaction
 * became final.
 */
@Command(
        name = "bench",
        header = "Generate load over RPC, and measure latency and throughput.",
        description = {
            "Transactions are signed locally and write random values. On a development chain the public"
                    + " operator keys of its members sign them; any other chain needs --key-file. Latency is measured"
                    + " from a transaction's scheduled send time until the node reports it final and durable. With"
                    + " --clients, each client sends its next transaction when the previous one is final (closed"
                    + " loop); with --rate, transactions are sent at a fixed rate (open loop).",
            "",
            "A node that has just started is slower until Java has compiled its code, which can take minutes. The"
                    + " report says so if a node was still compiling."
        },
        footer = {
            "",
            "Examples:",
            "  quorate bench                                       one client against the local node",
            "  quorate bench --rate 2000 --duration 30s --rpc http://127.0.0.1:9944 --rpc http://127.0.0.1:9945",
            "  quorate bench --key-file net/validator-1/data/keystore/operator.json \\",
            "      --passphrase-file net/validator-1/passphrase      on a network of quorate testnet",
            "  quorate bench --node-signs --clients 600",
            "  quorate bench --clients 64 --operations 16 --json --out result.json"
        })
public final class BenchCommand implements Callable<Integer> {
    private static final int MAX_OPERATIONS = 256;
    private static final int MAX_SENDERS = 10_000;
    private static final int OPEN_SENDERS = 16;

    private static final double MAX_RATE = 1_000_000;

    /** Below the default limit of connections to a node, 1,000. */
    static final int MAX_CLIENTS_PER_NODE = 900;

    private static final Duration MIN_DURATION = Duration.ofMillis(100);
    private static final Duration MAX_DURATION = Duration.ofHours(24);

    /** The maximum wait of {@code tx.submit}. */
    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(60);

    private final Terminal terminal;
    private final PrintStream out;
    private final PrintStream err;
    private final boolean interactive;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--rpc",
            paramLabel = "URL",
            defaultValue = "http://127.0.0.1:9944",
            description = "RPC URL of a node. May be repeated; if a node stops, its load fails over to the"
                    + " next. Default: http://127.0.0.1:9944.")
    private List<String> rpc = List.of();

    @Mixin
    private final CredentialOptions access = new CredentialOptions();

    @Option(
            names = "--clients",
            paramLabel = "N",
            description =
                    "Number of closed-loop clients; with --rate, number of senders. Default: 1; with" + " --rate, 16.")
    private Optional<Integer> clients = Optional.empty();

    @Option(names = "--rate", paramLabel = "R", description = "Total transactions per second (open loop).")
    private Optional<Double> rate = Optional.empty();

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description =
                    "Sign with this operator or instance key, and write under MEMBER/bench/ or the instance's first"
                            + " prefix. The values stay, and count against the member's quota. May be repeated.")
    private List<Path> keyFiles = List.of();

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "File with the passphrase of --key-file: one for all keys, or one for each. Default:"
                    + " QUORATE_PASSPHRASE, or a prompt.")
    private List<Path> passphraseFiles = List.of();

    @Option(
            names = "--node-signs",
            description = "Call kv.put, which each node signs with its operator key, and write under MEMBER/bench-."
                    + " Each call counts as a transaction, although calls may share one. They do not fail over.")
    private boolean nodeSigns;

    @Option(
            names = "--size",
            paramLabel = "BYTES",
            defaultValue = "32",
            description = "Size of each value. Default: 32.")
    private int size;

    @Option(
            names = "--operations",
            paramLabel = "N",
            defaultValue = "1",
            description = "Writes per transaction, 1 to 256. Default: 1.")
    private int operations;

    @Option(
            names = "--keys",
            paramLabel = "N",
            defaultValue = "1000",
            description = "Number of distinct keys that each client overwrites. Default: 1000.")
    private int keys;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            defaultValue = "10s",
            description = "How long to measure. Default: 10s.")
    private String duration = "";

    @Option(
            names = "--warmup",
            paramLabel = "TIME",
            defaultValue = "3s",
            description = "Unmeasured warm-up period; with --rate, the load ramps up during its first half."
                    + " Default: 3s.")
    private String warmup = "";

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "10s",
            description = "Finality timeout per transaction. Default: 10s.")
    private String timeout = "";

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Option(names = "--out", paramLabel = "FILE", description = "Also write the result to this file as JSON.")
    private Optional<Path> file = Optional.empty();

    /** Creates the command for picocli. Progress is shown only on an interactive terminal. */
    public BenchCommand(Terminal terminal) {
        this.terminal = terminal;
        this.out = terminal.out();
        this.err = terminal.err();
        this.interactive = terminal.interactive();
    }

    @Override
    public Integer call() throws InterruptedException {
        BenchOptions options = options();
        file.ifPresent(BenchCommand::checkWritable);
        Instant time = Instant.now();
        try (Interruption interruption = Interruption.listen()) {
            BenchRun.Finished run =
                    BenchRun.run(options, note -> err.println("quorate: " + note), this::show, interruption);
            clear();
            BenchReport benchReport = new BenchReport(command(), time, MachineInfo.local(), options, run);
            if (json) {
                out.println(benchReport.json());
            } else {
                benchReport.lines().forEach(out::println);
            }
            out.flush();
            file.ifPresent(path -> write(path, benchReport.json()));
            if (run.measurement().counts().finals() == 0) {
                throw OperatorException.failure(benchReport.failure());
            }
            return 0;
        }
    }

    private String command() {
        List<String> words = new ArrayList<>(List.of("quorate", "bench"));
        Optional.ofNullable(spec.commandLine())
                .map(line -> line.getParseResult())
                .ifPresent(result -> words.addAll(result.originalArgs()));
        return String.join(" ", words);
    }

    private BenchOptions options() {
        List<String> problems = new ArrayList<>();
        List<RpcConnection.Node> nodes = new ArrayList<>();
        Credentials credentials = access.credentials();
        Credentials.refusePasswords(rpc);
        for (String url : rpc) {
            try {
                nodes.add(credentials.at(url));
            } catch (OperatorException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        int senders = clients.orElse(rate.isPresent() ? OPEN_SENDERS : 1);
        if (rate.isPresent()) {
            check(problems, senders >= 1 && senders <= MAX_SENDERS, "--clients", "between 1 and " + MAX_SENDERS);
            double perSecond = rate.get();
            check(problems, perSecond > 0 && perSecond <= MAX_RATE, "--rate", "above 0 and at most 1000000");
        } else {
            int maxClients = MAX_CLIENTS_PER_NODE * Math.max(1, rpc.size());
            check(
                    problems,
                    senders >= 1 && senders <= maxClients,
                    "--clients",
                    "between 1 and " + maxClients + " (" + MAX_CLIENTS_PER_NODE + " per --rpc)");
        }
        check(problems, size >= 0 && size <= 32_768, "--size", "between 0 and 32768");
        check(
                problems,
                operations >= 1 && operations <= MAX_OPERATIONS,
                "--operations",
                "between 1 and " + MAX_OPERATIONS);
        check(
                problems,
                !nodeSigns || (operations == 1 && keyFiles.isEmpty()),
                "--node-signs",
                "used without --operations and --key-file");
        check(problems, keys >= 1, "--keys", "at least 1");
        check(
                problems,
                passphraseFiles.size() == keyFiles.size() || passphraseFiles.size() <= Math.min(1, keyFiles.size()),
                "--passphrase-file",
                "given once for all --key-file, or once for each");
        BenchOptions.Times times = new BenchOptions.Times(
                time(problems, "--warmup", warmup, Duration.ZERO, MAX_DURATION),
                time(problems, "--duration", duration, MIN_DURATION, MAX_DURATION));
        Duration transactionTimeout = time(problems, "--timeout", timeout, MIN_DURATION, MAX_TIMEOUT);
        if (!problems.isEmpty()) {
            throw OperatorException.usage(problems);
        }
        Pace pace = rate.<Pace>map(Pace.Open::new).orElseGet(() -> new Pace.Closed(senders));
        return new BenchOptions(
                nodes,
                pace,
                senders,
                signers(),
                nodeSigns,
                new BenchWorkload.Shape(size, operations, keys),
                times,
                transactionTimeout);
    }

    private List<Signer> signers() {
        return IntStream.range(0, keyFiles.size())
                .mapToObj(at -> KeyFiles.load(
                        "--key-file",
                        keyFiles.get(at),
                        passphraseFiles.stream()
                                .skip(passphraseFiles.size() > 1 ? at : 0)
                                .findFirst(),
                        terminal))
                .toList();
    }

    private static void check(List<String> problems, boolean good, String option, String range) {
        if (!good) {
            problems.add(option + " must be " + range);
        }
    }

    private static Duration time(List<String> problems, String option, String text, Duration min, Duration max) {
        try {
            Duration time = Durations.parse(text);
            check(
                    problems,
                    time.compareTo(min) >= 0 && time.compareTo(max) <= 0,
                    option,
                    "between " + Durations.format(min) + " and " + Durations.format(max));
            return time;
        } catch (IllegalArgumentException e) {
            problems.add(option + ": \"" + text + "\" " + e.getMessage());
            return min;
        }
    }

    /** Called before the run, so that no measurement is lost because its file cannot be written. */
    private static void checkWritable(Path path) {
        Path parent = path.toAbsolutePath().getParent();
        if (parent == null
                || !Files.isWritable(parent)
                || Files.isDirectory(path)
                || (FileErrors.exists(path) && !Files.isWritable(path))) {
            throw OperatorException.failure(
                    "--out: cannot write " + path + ": choose a file in an existing, writable directory");
        }
    }

    private static void write(Path path, String json) {
        try {
            Draft.replace(path, (json + System.lineSeparator()).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw OperatorException.failure("--out: cannot write " + path + ": " + e.getMessage(), e);
        }
    }

    private void show(BenchRun.Progress now) {
        if (interactive && !json) {
            String rate = now.measuring()
                    ? String.format(Locale.ROOT, "%10.1f final/s", now.finalsPerSecond())
                    : "       warming up";
            err.print(String.format(Locale.ROOT, "\r%6.0f s %s %8d pending ", now.seconds(), rate, now.pending()));
            err.flush();
        }
    }

    private void clear() {
        if (interactive && !json) {
            err.print("\r" + " ".repeat(44) + "\r");
            err.flush();
        }
    }
}
