package io.quorate.apps.abci.cli;

import io.quorate.cli.CommandEntry;
import io.quorate.cli.CommandPlugin;
import java.util.List;

/** What the ABCI adapter adds to the command line. */
public final class AbciCommands implements CommandPlugin {
    @Override
    public List<CommandEntry> commands() {
        return List.of(new CommandEntry("abci", CommandEntry.Group.NODE, terminal -> new AbciCommand(terminal))
                .withFewSignatures());
    }
}
