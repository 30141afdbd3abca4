package io.quorate.cli;

import io.quorate.api.application.Applications;
import io.quorate.api.text.Nearest;
import io.quorate.api.text.PrintableText;
import io.quorate.api.version.BuildInfo;
import io.quorate.cli.node.LogFormatSource;
import io.quorate.cli.node.Logging;
import io.quorate.cli.node.NodeCommand;
import io.quorate.cli.node.NodeRunner;
import io.quorate.cli.options.CommandGroup;
import io.quorate.cli.profiles.SavedSettings;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.SystemText;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.KeystoreException;
import io.quorate.crypto.keystore.ScryptCost;
import io.quorate.crypto.provider.CorrettoProvider;
import io.quorate.node.config.LogConfig;
import io.quorate.node.config.UserPath;
import io.quorate.node.daemon.Daemon;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.port.StorageException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Runs a command, and reports every failure as one line and an exit status. */
public final class Program {
    private static final int HELP_WIDTH = 110;
    private static final int MAX_MESSAGE = 4_000;

    static {
        // Picocli would search all jars for Groovy, and load types that no option has.
        System.setProperty("picocli.disable.closures", "true");
        System.setProperty("picocli.converters.excludes", "java\\.(sql|time)\\..*");
    }

    private Program() {}

    /** Runs the command line of this process on its terminal, and returns the exit status. */
    public static int run(String[] args) {
        Terminal terminal = Terminal.system();
        List<String> words = Arrays.asList(args);
        try {
            SystemText.check(words, terminal.environment());
            Command.Context context = context(terminal, Daemon::run, ScryptCost.DEFAULT);
            if (args.length > 0 && !args[0].startsWith("-") && !Command.usesManySignatures(args[0])) {
                CorrettoProvider.disable();
            }
            return executeAndCheckOutput(words, context);
        } catch (RuntimeException | Error e) {
            return failed(e, words, terminal);
        }
    }

    /**
     * Runs the command line and returns the exit status. Never throws.
     *
     * @param keyCost with which the new keys of members and nodes are encrypted
     */
    public static int run(String[] args, Terminal terminal, NodeRunner runner, ScryptCost keyCost) {
        List<String> words = Arrays.asList(args);
        try {
            return executeAndCheckOutput(words, context(terminal, runner, keyCost));
        } catch (RuntimeException | Error e) {
            return failed(e, words, terminal);
        }
    }

    static Command.Context context(Terminal terminal, NodeRunner runner, ScryptCost keyCost) {
        return new Command.Context(terminal, runner, keyCost, Applications.all(CommandPlugin.class));
    }

    private static int failed(Throwable failure, List<String> words, Terminal terminal) {
        return failed(failure, "", LogConfig.Format.TEXT, words, terminal);
    }

    /**
     * Prints the failure in one line and returns the exit status.
     *
     * @param origins says where the settings that the failure is about came from
     */
    private static int failed(
            Throwable failure, String origins, LogConfig.Format format, List<String> words, Terminal terminal) {
        boolean verbose = words.contains("-v") || words.contains("--verbose");
        int status = failure instanceof OperatorException operator ? operator.exitStatus() : 1;
        boolean expected = failure instanceof OperatorException
                || failure instanceof KeystoreException
                || failure instanceof StorageException;
        String message = oneLine(failure.getMessage() + origins);
        if (failure instanceof InterruptedException) {
            Thread.currentThread().interrupt();
            message = "interrupted";
        } else if (!expected) {
            message = oneLine(UnexpectedFailure.explain(failure)) + (verbose ? "" : " (use -v for a stack trace)");
        }
        if (format == LogConfig.Format.JSON) {
            terminal.err().print(Logging.jsonError(message, verbose ? Optional.of(failure) : Optional.empty()));
            return status;
        }
        terminal.err().println("quorate: " + message);
        if (verbose) {
            failure.printStackTrace(terminal.err());
        }
        return status;
    }

    /** Help and raw data are written past {@link Terminal#print}. */
    private static int executeAndCheckOutput(List<String> words, Command.Context context) {
        int status = execute(words, context);
        if (status == 0) {
            context.terminal().requireWritten();
        }
        return status;
    }

    private static int execute(List<String> words, Command.Context context) {
        String first = words.isEmpty() ? "" : words.get(0);
        if (List.of("-h", "--help", "help", "-V", "--version").contains(first)) {
            return overview(words, context);
        }
        boolean named = !first.isEmpty() && !first.startsWith("-");
        CommandEntry command =
                Command.find(named ? first : "node", context).orElseThrow(() -> unknownCommand(first, context));
        SavedSettings saved = new SavedSettings(context.terminal(), command.savedSettings(), context.settings());
        CommandLine line = commandLine(command, words.size() > 1 ? words.get(1) : "", context, saved);
        line.setParameterExceptionHandler((e, arguments) -> failed(
                e.getCause() instanceof OperatorException cause
                        ? cause
                        : OperatorException.usage(
                                new UsageProblem(e, List.of(arguments), named ? List.of() : names(context)).text()),
                "",
                logFormat(e.getCommandLine()),
                words,
                context.terminal()));
        line.setExecutionExceptionHandler((e, at, result) -> failed(
                e,
                at.getCommand() instanceof NodeCommand node ? node.explanation(e) : saved.explanation(),
                logFormat(at),
                words,
                context.terminal()));
        try {
            return line.execute(words.subList(named ? 1 : 0, words.size()).toArray(new String[0]));
        } finally {
            line.getOut().flush();
        }
    }

    private static LogConfig.Format logFormat(CommandLine line) {
        return line.getCommand() instanceof LogFormatSource command ? command.logFormat() : LogConfig.Format.TEXT;
    }

    private static List<String> names(Command.Context context) {
        return Command.all(context).stream().map(CommandEntry::name).toList();
    }

    private static OperatorException unknownCommand(String word, Command.Context context) {
        return OperatorException.usage(
                "unknown command \"" + word + "\"; " + Nearest.hint(word, names(context)) + " (see quorate --help)");
    }

    static CommandLine commandLine(CommandEntry command, Command.Context context) {
        return commandLine(
                command,
                "",
                context,
                new SavedSettings(context.terminal(), command.savedSettings(), context.settings()));
    }

    /** @param subcommand the word after the command; empty text if there is none */
    private static CommandLine commandLine(
            CommandEntry command, String subcommand, Command.Context context, SavedSettings saved) {
        Terminal terminal = context.terminal();
        Object object = command.factory().apply(terminal);
        if (object instanceof NodeCommand node) {
            object = node.specification();
        } else if (object instanceof CommandGroup group) {
            object = group.specification(subcommand);
        }
        CommandLine line = new CommandLine(object);
        saved.install(line);
        addCommonOptions(line);
        line.registerConverter(Path.class, text -> UserPath.of(text, Path.of(""), terminal.environment()));
        // Otherwise picocli would replace an argument that starts with @ by the content of a file.
        line.setExpandAtFiles(false);
        // Otherwise picocli would read a name such as -hotfix as -h and further options.
        line.setPosixClusteredShortOptionsAllowed(false);
        line.setExecutionStrategy(parsed -> {
            requireHelpAlone(parsed);
            return new CommandLine.RunLast().execute(parsed);
        });
        line.setCommandName("quorate " + command.name());
        line.setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8));
        line.setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8));
        line.setColorScheme(CommandLine.Help.defaultColorScheme(
                terminal.colour() ? CommandLine.Help.Ansi.ON : CommandLine.Help.Ansi.OFF));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setUsageHelpWidth(HELP_WIDTH);
        return line;
    }

    /** Help exits with 0, which a script that has passed {@code --help} as a name would take for a positive verdict. */
    private static void requireHelpAlone(CommandLine.ParseResult parsed) {
        List<CommandLine> commands = parsed.asCommandLineList();
        int subcommands = commands.size() - 1;
        List<String> arguments =
                parsed.originalArgs().stream().skip(subcommands).toList();
        if (commands.stream().anyMatch(CommandLine::isUsageHelpRequested)
                && !arguments.equals(List.of("--help"))
                && !arguments.equals(List.of("-h"))) {
            throw new ParameterException(commands.get(subcommands), "-h and --help take no other arguments");
        }
    }

    private static void addCommonOptions(CommandLine line) {
        line.getCommandSpec()
                .addOption(OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .description("Show this help.")
                        .build())
                .addOption(OptionSpec.builder("-v", "--verbose")
                        .type(boolean.class)
                        .description("Print a stack trace on failure.")
                        .build());
        line.getSubcommands().values().forEach(Program::addCommonOptions);
    }

    private static int overview(List<String> words, Command.Context context) {
        Terminal terminal = context.terminal();
        String first = words.get(0);
        boolean version = first.equals("-V") || first.equals("--version");
        if (words.size() > (version ? 1 : 2)) {
            throw OperatorException.usage(
                    version
                            ? first + " takes no arguments"
                            : first + " takes only the name of a command: write quorate "
                                    + String.join(" ", words.subList(1, words.size())) + " --help");
        }
        if (version) {
            terminal.print("quorate " + BuildInfo.CURRENT);
            return 0;
        }
        Optional<CommandEntry> about = words.size() > 1 ? Command.find(words.get(1), context) : Optional.empty();
        if (about.isPresent()) {
            commandLine(about.get(), context).usage(terminal.out());
            return 0;
        }
        terminal.print("Usage: quorate [COMMAND] [OPTIONS]      (default command: node)");
        terminal.print("");
        terminal.print("Quorate is a peer-to-peer validator node with Byzantine fault tolerance. A known group of");
        terminal.print("organisations that do not trust each other run it to agree on one ordered log.");
        List<CommandEntry> commands = Command.all(context);
        for (CommandEntry.Group group : CommandEntry.Group.values()) {
            List<CommandEntry> listed =
                    commands.stream().filter(each -> each.group() == group).toList();
            if (listed.isEmpty()) {
                continue;
            }
            terminal.print("");
            terminal.print(group.heading() + ":");
            for (CommandEntry command : listed) {
                Object object = command.factory().apply(terminal);
                String[] header = object instanceof CommandSpec specification
                        ? specification.usageMessage().header()
                        : object.getClass()
                                .getAnnotation(CommandLine.Command.class)
                                .header();
                new Columns("  %-10s %s").print(terminal, command.name(), header[0]);
            }
        }
        terminal.print("");
        terminal.print("Examples:");
        terminal.print("  quorate devnet                        run four local validators and a demonstration");
        terminal.print("  quorate --chain dev --tmp             run a single validator with temporary storage");
        terminal.print("  quorate COMMAND --help                show help for a command");
        return 0;
    }

    /**
     * Makes a text of any origin, even from a malicious node, safe to print: one line, limited length, no control
     * characters, and no password of a URL that was typed in the wrong place.
     */
    private static String oneLine(String text) {
        String line =
                PrintableText.of(text.strip().replaceAll("\\s*\\R\\s*", " ")).replaceAll("://\\S{1,1000}@", "://");
        return line.length() <= MAX_MESSAGE ? line : line.substring(0, MAX_MESSAGE) + "...";
    }
}
