package io.quorate.apps.log.cli;

import io.quorate.cli.CommandEntry;
import io.quorate.cli.CommandPlugin;
import io.quorate.cli.audit.ReceiptCheck;
import io.quorate.cli.audit.ReceiptKind;
import io.quorate.cli.devnet.Demonstration;
import java.util.List;
import java.util.Optional;

/** What logs add to the command line. */
public final class LogCommands implements CommandPlugin {
    @Override
    public List<CommandEntry> commands() {
        return List.of(new CommandEntry("log", CommandEntry.Group.DATA, terminal -> new LogCommand(terminal)));
    }

    @Override
    public Optional<Demonstration> demonstration() {
        return Optional.of(new LogDemonstration());
    }

    @Override
    public Optional<ReceiptKind> receiptKind() {
        return Optional.of(new LogReceiptKind());
    }

    @Override
    public Optional<ReceiptCheck> receiptCheck() {
        return Optional.of(new LogReceiptCheck());
    }
}
