package io.quorate.apps.abci.cli;

import io.quorate.cli.CommandEntry;
import io.quorate.cli.CommandPlugin;
import io.quorate.cli.devnet.Demonstration;
import io.quorate.cli.profiles.SavedSettings;
import java.util.List;
import java.util.Optional;

/** What the ABCI adapter adds to the command line. */
public final class AbciCommands implements CommandPlugin {
    @Override
    public List<CommandEntry> commands() {
        return List.of(new CommandEntry(
                "abci",
                CommandEntry.Group.APPLICATIONS,
                SavedSettings.Scope.NONE,
                terminal -> new AbciCommand(terminal)));
    }

    @Override
    public Optional<Demonstration> demonstration() {
        return Optional.of(new AbciDemonstration());
    }
}
