package io.quorate.cli;

import io.quorate.cli.profiles.SavedSettings;
import io.quorate.cli.terminal.Terminal;
import java.util.function.Function;

/**
 * A command of {@code quorate}, before its class is loaded.
 *
 * @param name the word that selects it, which no other command may have
 * @param group its section in {@code quorate --help}
 * @param savedSettings which options it receives from a profile and from variables
 * @param factory creates a picocli command with a header: an annotated object, which may be a {@code CommandGroup}, or a
 *     {@code CommandSpec}. Write it as a
 *     lambda, because a reference to a constructor loads the class at once.
 */
public record CommandEntry(
        String name, Group group, SavedSettings.Scope savedSettings, Function<Terminal, Object> factory) {
    /** The sections of {@code quorate --help}, in their order there. */
    public enum Group {
        NODE("Run and monitor a node"),
        DATA("Write, read and prove data"),
        NETWORK("Found and govern a network"),
        KEYS("Manage keys"),
        RECOVERY("Back up and recover"),
        TESTING("Test"),
        APPLICATIONS("Applications");

        private final String heading;

        Group(String heading) {
            this.heading = heading;
        }

        String heading() {
            return heading;
        }

        SavedSettings.Scope savedSettings() {
            return this == DATA || this == APPLICATIONS
                    ? SavedSettings.Scope.NETWORK_AND_IDENTITY
                    : SavedSettings.Scope.NONE;
        }
    }

    /** A command that receives all saved settings in the groups of data and applications, and none in the others. */
    public CommandEntry(String name, Group group, Function<Terminal, Object> factory) {
        this(name, group, group.savedSettings(), factory);
    }
}
