package io.quorate.cli.members;

import io.quorate.cli.terminal.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** {@code quorate member}: the commands about members and their keys. */
@Command(
        name = "member",
        header = "Write a member file.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Example:",
            "  quorate member new --name acme --owner-key owner/owner.json --base-path data --out acme.json"
        })
public final class MemberCommand {
    private final Terminal terminal;

    public MemberCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** The command with all its subcommands. */
    public CommandSpec specification() {
        return CommandSpec.forAnnotatedObject(this)
                .addSubcommand("new", new CommandLine(new NewMemberCommand(terminal)));
    }
}
