package io.quorate.apps.approvals.cli;

import io.quorate.cli.CommandEntry;
import io.quorate.cli.CommandEntry.Group;
import io.quorate.cli.CommandPlugin;
import io.quorate.cli.audit.GateCondition;
import io.quorate.cli.audit.ReceiptCheck;
import io.quorate.cli.audit.ReceiptKind;
import io.quorate.cli.devnet.Demonstration;
import io.quorate.cli.profiles.ClientSetting;
import io.quorate.cli.profiles.SavedSettings;
import java.util.List;
import java.util.Optional;

/** What approvals add to the command line. */
public final class ApprovalCommands implements CommandPlugin {
    @Override
    public List<CommandEntry> commands() {
        return List.of(
                new CommandEntry("policy", Group.APPLICATIONS, terminal -> new PolicyCommand(terminal)),
                new CommandEntry("request", Group.APPLICATIONS, terminal -> new RequestCommand(terminal)),
                new CommandEntry("approve", Group.APPLICATIONS, terminal -> new ApproveCommand(terminal)),
                new CommandEntry("reject", Group.APPLICATIONS, terminal -> new RejectCommand(terminal)),
                new CommandEntry("withdraw", Group.APPLICATIONS, terminal -> new WithdrawCommand(terminal)),
                new CommandEntry("approval", Group.APPLICATIONS, terminal -> new ApprovalCommand(terminal)),
                new CommandEntry(
                        "webhook",
                        Group.APPLICATIONS,
                        SavedSettings.Scope.NONE,
                        terminal -> new WebhookCommand(terminal)));
    }

    @Override
    public List<ClientSetting> savedOptions() {
        return List.of(
                new PolicySetting(),
                new ClientSetting(
                        "ssh-key",
                        ClientSetting.Kind.KEY,
                        "Your SSH key: a private key, or a public key whose private half is in ssh-agent."));
    }

    @Override
    public Optional<ReceiptKind> receiptKind() {
        return Optional.of(new ApprovalReceiptKind());
    }

    @Override
    public Optional<ReceiptCheck> receiptCheck() {
        return Optional.of(new ApprovalReceiptCheck());
    }

    @Override
    public Optional<GateCondition> gateCondition() {
        return Optional.of(new ApprovalGate());
    }

    @Override
    public Optional<Demonstration> demonstration() {
        return Optional.of(new ApprovalDemonstration.Releases());
    }

    @Override
    public Optional<String> nodeUrlSetting() {
        return Optional.of("dashboard-url");
    }
}
