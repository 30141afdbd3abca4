package io.quorate.cli.approvals;

import io.quorate.cli.terminal.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** {@code quorate policy}. */
@Command(
        name = "policy",
        header = "Write a policy: whose signatures make an approval.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {"", "Example:", "  quorate policy create --min-groups 3 > policy.json"})
public final class PolicyCommand {
    private final Terminal terminal;

    public PolicyCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** The command with all its subcommands. */
    public CommandSpec specification() {
        return CommandSpec.forAnnotatedObject(this)
                .addSubcommand("create", new CommandLine(new CreatePolicyCommand(terminal)));
    }
}
