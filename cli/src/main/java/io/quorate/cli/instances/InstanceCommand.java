package io.quorate.cli.instances;

import io.quorate.cli.terminal.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** {@code quorate instance}: manages instances, the named keys of a member's programs and people. */
@Command(
        name = "instance",
        header = "Register and revoke instances: the named keys of a member's programs and people.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {"", "Examples:", "  quorate instance register sensor-1", "  quorate instance revoke sensor-1"})
public final class InstanceCommand {
    private final Terminal terminal;

    public InstanceCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** The command with all its subcommands. */
    public CommandSpec specification() {
        return CommandSpec.forAnnotatedObject(this)
                .addSubcommand("register", new CommandLine(new RegisterCommand(terminal)))
                .addSubcommand("revoke", new CommandLine(new RevokeCommand(terminal)));
    }
}
