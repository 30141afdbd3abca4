package io.quorate.apps.approvals.cli;

import io.quorate.cli.options.CommandGroup;
import io.quorate.cli.terminal.Terminal;
import java.util.List;
import picocli.CommandLine.Command;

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
public final class PolicyCommand implements CommandGroup {
    private final Terminal terminal;

    public PolicyCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public List<Object> subcommands() {
        return List.of(
                new CreatePolicyCommand(terminal),
                new ShowPolicyCommand(terminal),
                new AmendPolicyCommand(terminal),
                new RevokePolicyKeyCommand(terminal),
                new LiftRevocationCommand(terminal));
    }
}
