package io.quorate.cli.devnet;

import io.quorate.cli.node.ParentWatch;
import io.quorate.cli.options.ExtendedCommand;
import io.quorate.cli.options.NewModuleOptions;
import io.quorate.cli.options.SchemeOption;
import io.quorate.cli.rpc.Credentials;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.status.LiveStatus;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Genesis;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code quorate devnet}: runs a whole network on this machine. */
@Command(
        name = "devnet",
        header = "Run several validators on this machine, with a demonstration.",
        description = {
            "",
            "Each validator runs in its own process. The default demonstration shows a block with its certificate, and"
                    + " ends with the slashing of dave. The validators then run until Ctrl-C stops them.",
            ""
        },
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate devnet",
            "  quorate devnet --validators 3 --demo none",
            "  quorate devnet --demo none --free-ports --write-profiles devnet.toml",
            "  quorate devnet --scheme ed25519+ml-dsa-65"
        })
public final class DevnetCommand implements Callable<Integer> {
    private static final int MAX_VALIDATORS = 50;
    private static final int DEFAULT_VALIDATORS = 4;

    private static final String CONSENSUS = "consensus";
    private static final String NONE = "none";

    private final Terminal terminal;
    private final List<Demonstration> demonstrations;
    private final OptionSpec demo;

    @Option(
            names = "--validators",
            paramLabel = "N",
            description =
                    "Number of validators. Default: as many as --base-path holds, or else " + DEFAULT_VALIDATORS + ".")
    private Optional<Integer> validators = Optional.empty();

    @Option(
            names = "--base-path",
            paramLabel = "DIR",
            description = "Data directory, reused across runs. Default: a temporary directory.")
    private Optional<Path> basePath = Optional.empty();

    @Option(names = "--keep", description = "Keep the temporary directory on exit.")
    private boolean keep;

    @Option(names = "--exit-after-demo", description = "Exit when the demonstration has ended.")
    private boolean exitAfterDemo;

    @Option(names = "--exit-with-parent", hidden = true, description = "Stop when standard input ends.")
    private boolean exitWithParent;

    @Mixin
    private final DevnetPorts ports = new DevnetPorts();

    @Option(
            names = "--write-profiles",
            paramLabel = "FILE",
            description = "Create this file, with a client profile for each member, once all validators take writes."
                    + " It must not exist, and is deleted on exit.")
    private Optional<Path> profilesFile = Optional.empty();

    @Mixin
    private SchemeOption votes = new SchemeOption();

    @Mixin
    private final NewModuleOptions modules = new NewModuleOptions();

    public DevnetCommand(Terminal terminal, List<Demonstration> demonstrations) {
        this.terminal = terminal;
        this.demonstrations = demonstrations;
        this.demo = demoOption(demonstrations);
    }

    /** The command with the options and help of the applications. */
    public CommandSpec specification() {
        return ExtendedCommand.of(this, demonstrations).addOption(demo);
    }

    private static OptionSpec demoOption(List<Demonstration> demonstrations) {
        List<String> names = new ArrayList<>(List.of(CONSENSUS));
        StringBuilder help = new StringBuilder("The demonstration. ");
        for (Demonstration each : demonstrations) {
            each.name().ifPresent(name -> {
                names.add(name);
                help.append(each.description()).append(' ');
            });
        }
        names.add(NONE);
        return OptionSpec.builder("--demo")
                .paramLabel(String.join("|", names))
                .description(help + "Default: " + CONSENSUS + ".")
                .type(String.class)
                .defaultValue(CONSENSUS)
                .converters(word -> names.stream()
                        .filter(word::equalsIgnoreCase)
                        .findFirst()
                        .orElseThrow(() -> new TypeConversionException(
                                "expected one of " + names.toString().toUpperCase(Locale.ROOT)
                                        + " (case-insensitive) but was '" + word + "'")))
                .build();
    }

    @Override
    public Integer call() throws InterruptedException {
        int existing = basePath.map(Devnet::validatorsIn).orElse(0);
        int count = validators.orElse(existing > 0 ? existing : DEFAULT_VALIDATORS);
        if (count < 1 || count > MAX_VALIDATORS) {
            throw OperatorException.usage("--validators " + count + ": must be between 1 and " + MAX_VALIDATORS);
        }
        if (keep && basePath.isPresent()) {
            throw OperatorException.usage("--keep cannot be combined with --base-path, which is never deleted");
        }
        ports.check(count);
        SignatureScheme scheme = votes.scheme();
        String name = demonstrationName();
        Optional<Demonstration> chosen = named(Optional.of(name)).stream().findFirst();
        List<String> members = IntStream.range(0, count).mapToObj(Devnet::name).toList();
        chosen.ifPresent(demonstration -> modules.addDefaults(demonstration.prepare(members)));
        if (basePath.filter(Devnet::hasGenesis).isPresent()) {
            modules.describeExistingChain();
        }
        modules.check("devnet");
        Optional<DevnetProfiles> profiles = profilesFile.map(file -> new DevnetProfiles(terminal, file));
        Path directory = directory();
        Devnet devnet = new Devnet(terminal, directory, basePath.isEmpty() && !keep, scheme, modules, profiles);
        Thread stopper = new Thread(devnet::close, "devnet-stop");
        Runtime.getRuntime().addShutdownHook(stopper);
        if (exitWithParent) {
            ParentWatch.start(terminal.in(), () -> System.exit(0));
        }
        try (devnet) {
            Genesis genesis = devnet.start(
                    count, ports, chosen.map(Demonstration::nodeOptions).orElse(List.of()));
            List<DemoNode> nodes = devnet.validators().stream()
                    .map(validator -> new DemoNode(validator, terminal))
                    .toList();
            // Names differ between the runs on one base path.
            String run = Long.toString(System.currentTimeMillis() / 1000, 36);
            Demonstration.Stage stage =
                    new Demonstration.Stage(terminal, genesis, nodes, run, directory, !exitAfterDemo, devnet);
            if (chosen.isPresent()) {
                chosen.get().run(stage);
            } else if (name.equals(CONSENSUS)) {
                new ConsensusDemonstration(stage, devnet.bootnode(), named(Optional.empty())).run();
            } else {
                nodes.getFirst().awaitNewBlock();
            }
            if (!exitAfterDemo) {
                watch(devnet);
            }
            return 0;
        }
    }

    private String demonstrationName() {
        String given = demo.getValue();
        String name = demonstrations.stream()
                .filter(Demonstration::isRequested)
                .flatMap(each -> each.name().stream())
                .findFirst()
                .orElse(given);
        if (!name.equals(given) && !demo.originalStringValues().isEmpty()) {
            throw OperatorException.usage(
                    "--demo " + given + " cannot be combined with the options of the demonstration " + name);
        }
        return name;
    }

    private List<Demonstration> named(Optional<String> name) {
        return demonstrations.stream().filter(each -> each.name().equals(name)).toList();
    }

    /** Shows the status of the first validator that answers, until the devnet is closed. */
    private void watch(Devnet devnet) throws InterruptedException {
        List<String> urls =
                devnet.validators().stream().map(ValidatorProcess::rpcUrl).toList();
        terminal.print("Dashboard  " + urls.getFirst() + "/ (each validator serves one at its RPC address)");
        terminal.print("Metrics    " + devnet.validators().getFirst().metricsUrl());
        terminal.print("Press Ctrl-C to stop all validators.");
        LiveStatus live = LiveStatus.inOneLine(terminal, RpcClient.at(urls, Credentials.DEFAULT));
        live.run(() -> {
            devnet.exitMessages().forEach(live::announce);
            if (devnet.allExited()) {
                throw OperatorException.failure("all validators have stopped");
            }
            return !devnet.isClosed();
        });
    }

    private Path directory() {
        return basePath.map(path -> FileErrors.explain(
                        "cannot use base path " + path, () -> Files.createDirectories(path.toAbsolutePath())))
                .orElseGet(() -> FileErrors.explain(
                        "cannot create a temporary directory", () -> Files.createTempDirectory("quorate-devnet-")));
    }
}
