package io.quorate.cli.instances;

import io.quorate.cli.options.CommandGroup;
import io.quorate.cli.terminal.Terminal;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code quorate instance}: manages instances, the named keys of a member's programs and people. */
@Command(
        name = "instance",
        header = "Register and revoke instances: the named keys of a member's programs and people.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {"", "Examples:", "  quorate instance register sensor-1", "  quorate instance revoke sensor-1"})
public final class InstanceCommand implements CommandGroup {
    private final Terminal terminal;

    public InstanceCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public List<Object> subcommands() {
        return List.of(new RegisterCommand(terminal), new RevokeCommand(terminal));
    }
}
