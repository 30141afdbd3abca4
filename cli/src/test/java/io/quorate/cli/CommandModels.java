package io.quorate.cli;

import io.quorate.cli.terminal.Terminal;
import io.quorate.node.cluster.TestKeyCost;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The models from which picocli parses command lines and prints help. */
public final class CommandModels {
    private CommandModels() {}

    /** Every command, followed by its subcommands. */
    public static List<CommandSpec> all() {
        Command.Context context =
                new Command.Context(Terminal.system(), (config, keys, reloadConfig) -> {}, TestKeyCost.CHEAP);
        return Stream.of(Command.values())
                .flatMap(command -> withSubcommands(Program.commandLine(command, context)))
                .toList();
    }

    private static Stream<CommandSpec> withSubcommands(CommandLine line) {
        // Picocli finds annotated methods by reflection, whose order is unspecified.
        return Stream.concat(
                Stream.of(line.getCommandSpec()),
                line.getSubcommands().keySet().stream()
                        .sorted()
                        .map(line.getSubcommands()::get)
                        .flatMap(CommandModels::withSubcommands));
    }
}
