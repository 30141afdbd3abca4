package io.quorate.cli.node;

import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.ScryptCost;
import io.quorate.node.config.KeySource;
import io.quorate.node.config.LogConfig;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.node.daemon.StartChecks;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.errors.Problems;
import io.quorate.node.log.StartupLog;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** {@code quorate node}: runs a node. Each setting is an option. */
@Command(
        name = "node",
        header = "Run a validator or a full node.",
        customSynopsis = "quorate [node] [--alice|--bob|--charlie|--dave|--eve|--ferdie] [--validator] [OPTIONS]",
        sortOptions = false,
        description = {
            "",
            "Precedence: built-in defaults < --config TOML < environment (QUORATE_RPC_PORT) < options.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  quorate --alice --validator --base-path /tmp/alice --chain local --port 30333 --rpc-port 9944",
            "  quorate --config node.toml --print-config"
        })
public final class NodeCommand implements Callable<Integer>, LogFormatSource {
    private static final String DEVELOPMENT_KEY = "development-key";

    private final Terminal terminal;
    private final ScryptCost keyCost;
    private final NodeRunner runner;
    private final CommandSpec specification;

    /** Empty until the settings have been read. */
    private Optional<Settings> effective = Optional.empty();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "A TOML file with settings, named like the options; see config/node.example.toml.")
    private Optional<Path> config = Optional.empty();

    @Option(
            names = "--print-config",
            description = "Print all settings with their sources, and exit. For each module's jar that is not metered,"
                    + " also list the calls that depend on the version of Java.")
    private boolean printConfig;

    @Option(names = "--exit-with-parent", hidden = true, description = "Stop when standard input ends.")
    private boolean exitWithParent;

    public NodeCommand(Terminal terminal, NodeRunner runner, ScryptCost keyCost) {
        this.terminal = terminal;
        this.keyCost = keyCost;
        this.runner = runner;
        this.specification = CommandSpec.forAnnotatedObject(this);
        for (DevelopmentKeys keys : DevelopmentKeys.values()) {
            specification.addOption(OptionSpec.builder("--" + keys.id())
                    .description("Use the public development keys of " + keys.id() + ".")
                    .type(boolean.class)
                    .arity("0")
                    .build());
        }
        for (Setting<?> setting : Setting.all()) {
            if (!setting.name().equals(DEVELOPMENT_KEY)) {
                specification.addOption(option(setting));
            }
        }
    }

    private static OptionSpec option(Setting<?> setting) {
        String remark = setting.isFlag()
                ? ""
                : setting.byDefault()
                        .filter(text -> !text.isEmpty())
                        .map(text -> " Default: " + text + ".")
                        .orElse("");
        OptionSpec.Builder option = OptionSpec.builder("--" + setting.name()).description(setting.help() + remark);
        if (setting.isFlag()) {
            option.type(boolean.class).arity("0");
        } else if (setting.isList()) {
            option.type(String[].class).paramLabel(setting.placeholder());
        } else {
            option.type(String.class).paramLabel(setting.placeholder());
        }
        return option.build();
    }

    public CommandSpec specification() {
        return specification;
    }

    @Override
    public Integer call() throws InterruptedException {
        Map<String, String> options = options();
        Problems problems = new Problems();
        Settings settings = Settings.read(config, terminal.environment(), options, problems);
        effective = Optional.of(settings);
        if (!printConfig && problems.isEmpty()) {
            // Before the chain is read, which loads native code. The check below reports the log's problems.
            Logging.configure(NodeConfig.log(settings, new Problems()));
            StartupLog.writeVersion();
        }
        NodeConfig node = checked(settings, problems);
        if (printConfig) {
            terminal.out().print(settings.toToml());
            terminal.print("# In effect: " + node.identity().name() + " on chain "
                    + node.genesis().name() + " (" + node.genesis().chain() + ")");
            terminal.print("# in " + node.storage().basePath());
            node.modules().forEach(file -> terminal.print(JarComments.of(file)));
            return 0;
        }
        if (exitWithParent) {
            ParentWatch.start(terminal.in(), () -> System.exit(0)); // runs the shutdown hooks, like SIGTERM
        }
        runner.run(node, KeySource.of(node, terminal.environment(), keyCost), () -> reloadConfig(options));
        return 0;
    }

    /** Returns the configuration, or refuses the start with all problems that can be found. */
    private NodeConfig checked(Settings settings, Problems problems) {
        // After a misspelt setting, the files and ports that would be examined may not be the ones that were meant.
        boolean understood = problems.isEmpty();
        Optional<NodeConfig> node = NodeConfig.draft(settings, terminal.environment(), problems);
        if (!problems.isEmpty() && understood && !printConfig) {
            node.ifPresent(
                    draft -> StartChecks.run(draft, KeySource.of(draft, terminal.environment(), keyCost), problems));
        }
        problems.requireNone();
        return node.orElseThrow();
    }

    /**
     * The end of the message of a failure of this command, which says where the settings that it is about came from.
     */
    public String explanation(Throwable failure) {
        return effective
                .map(settings -> settings.originsOf(String.valueOf(failure.getMessage())))
                .orElse("");
    }

    @Override
    public LogConfig.Format logFormat() {
        return NodeConfig.log(effective.orElseGet(this::logSettings), new Problems())
                .format();
    }

    /** What the command line and the environment say about the log, after a failure that left the file unread. */
    private Settings logSettings() {
        Map<String, String> environment = new TreeMap<>(terminal.environment());
        environment.remove(Settings.CONFIG_VARIABLE);
        String format = specification.findOption("--log-format").getValue();
        Map<String, String> options = format == null ? Map.of() : Map.of("log-format", format);
        return Settings.read(Optional.empty(), environment, options, new Problems());
    }

    /** Reads all settings again. Only the file can have changed. */
    private NodeConfig reloadConfig(Map<String, String> options) {
        Settings settings = Settings.of(config, terminal.environment(), options);
        try {
            return NodeConfig.of(settings, terminal.environment());
        } catch (OperatorException e) {
            String message = String.valueOf(e.getMessage());
            throw OperatorException.usage(message + settings.originsOf(message));
        }
    }

    private Map<String, String> options() {
        Map<String, String> given = new TreeMap<>();
        List<String> keys = Stream.of(DevelopmentKeys.values())
                .map(DevelopmentKeys::id)
                .filter(id -> isGiven("--" + id))
                .toList();
        if (keys.size() > 1) {
            throw OperatorException.usage("--" + String.join(" and --", keys) + " are mutually exclusive");
        }
        keys.forEach(id -> given.put(DEVELOPMENT_KEY, id));
        for (Setting<?> setting : Setting.all()) {
            String option = "--" + setting.name();
            if (!isGiven(option)) {
                continue;
            }
            Object value = specification.findOption(option).getValue();
            given.put(
                    setting.name(), value instanceof String[] items ? String.join(",", items) : String.valueOf(value));
        }
        return given;
    }

    private boolean isGiven(String option) {
        return specification.commandLine().getParseResult().hasMatchedOption(option);
    }
}
