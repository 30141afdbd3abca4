package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.terminal.Terminal;
import io.quorate.node.cluster.TestKeyCost;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The models from which picocli parses command lines and prints help. */
public final class CommandModels {
    private CommandModels() {}

    /** The commands by name, in the order of the help. */
    public static Map<String, CommandSpec> byName() {
        Command.Context context =
                Program.context(Terminal.system(), (config, keys, reloadConfig) -> {}, TestKeyCost.CHEAP);
        Map<String, CommandSpec> models = new LinkedHashMap<>();
        for (CommandEntry command : Command.all(context)) {
            assertThat(models.put(
                            command.name(),
                            Program.commandLine(command, context).getCommandSpec()))
                    .as("another command %s", command.name())
                    .isNull();
        }
        return models;
    }

    /** Every command, followed by its subcommands. */
    public static List<CommandSpec> all() {
        return byName().values().stream()
                .flatMap(command -> withSubcommands(command.commandLine()))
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
