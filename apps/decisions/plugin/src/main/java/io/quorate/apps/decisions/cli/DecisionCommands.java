package io.quorate.apps.decisions.cli;

import io.quorate.cli.CommandEntry;
import io.quorate.cli.CommandEntry.Group;
import io.quorate.cli.CommandPlugin;
import io.quorate.cli.audit.GateCondition;
import io.quorate.cli.audit.ReceiptCheck;
import io.quorate.cli.audit.ReceiptKind;
import io.quorate.cli.devnet.Demonstration;
import io.quorate.cli.status.LedgerSource;
import java.util.List;
import java.util.Optional;

/** What decisions add to the command line. */
public final class DecisionCommands implements CommandPlugin {
    @Override
    public List<CommandEntry> commands() {
        return List.of(
                new CommandEntry("decision", Group.APPLICATIONS, terminal -> new DecisionCommand(terminal)),
                new CommandEntry("vote", Group.APPLICATIONS, terminal -> new VoteCommand(terminal)));
    }

    @Override
    public Optional<ReceiptKind> receiptKind() {
        return Optional.of(new DecisionReceiptKind());
    }

    @Override
    public Optional<ReceiptCheck> receiptCheck() {
        return Optional.of(new DecisionReceiptCheck());
    }

    @Override
    public Optional<GateCondition> gateCondition() {
        return Optional.of(new DecisionGate());
    }

    @Override
    public Optional<LedgerSource> ledgerSource() {
        return Optional.of(new DecisionTotals());
    }

    @Override
    public Optional<Demonstration> demonstration() {
        return Optional.of(new DecisionDemonstration());
    }
}
