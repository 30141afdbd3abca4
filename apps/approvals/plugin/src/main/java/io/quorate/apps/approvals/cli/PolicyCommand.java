package io.quorate.apps.approvals.cli;

import io.quorate.cli.terminal.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** {@code quorate policy}. */
@Command(
        name = "policy",
        header = "Publish, show or amend a policy, which says whose signatures make an approval.",
        synopsisSubcommandLabel = "COMMAND",
        description =
                "%nA policy lives on the chain, and changes only when its own people approve an amendment. Verifiers know it by its pin, which is the hash of any of its versions.%n",
        footer = {
            "",
            "Examples:",
            "  quorate policy create policy.toml",
            "  quorate policy show --policy acme/releases",
            "  quorate policy amend --remove acme/ann --add-person acme/dan=dan.pub"
        })
public final class PolicyCommand {
    private final Terminal terminal;

    public PolicyCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** The command with all its subcommands. */
    public CommandSpec specification() {
        return CommandSpec.forAnnotatedObject(this)
                .addSubcommand("create", new CommandLine(new CreatePolicyCommand(terminal)))
                .addSubcommand("show", new CommandLine(new ShowPolicyCommand(terminal)))
                .addSubcommand("amend", new CommandLine(new AmendPolicyCommand(terminal)))
                .addSubcommand("revoke", new CommandLine(new RevokePolicyKeyCommand(terminal)))
                .addSubcommand("lift", new CommandLine(new LiftRevocationCommand(terminal)));
    }
}
