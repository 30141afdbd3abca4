package io.quorate.cli.keys;

import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** {@code quorate key restore --check}: shows whether a backup would restore a node as it is now. Writes nothing. */
record BackupCheck(BackupArchive backup, Terminal terminal) {
    private static final Columns LINE = new Columns("%-9s %s");
    private static final String CURRENT = "current";

    /**
     * Prints the state of each file.
     *
     * @param config the settings of the node to compare with
     * @throws OperatorException if the backup differs from that node's files
     */
    void run(Optional<Path> config) {
        if (config.isEmpty()) {
            backup.files().keySet().forEach(name -> LINE.print(terminal, "intact", name));
            terminal.print("the backup of " + backup.time() + " is intact. To see whether it is complete and current,"
                    + " add --config with the node's settings, on the node's machine");
            return;
        }
        SortedMap<String, String> states = compareWith(
                NodeFiles.of(config.get(), terminal.environment()).archive().files());
        states.forEach((name, state) -> LINE.print(terminal, state, name));
        if (!states.values().stream().allMatch(CURRENT::equals)) {
            throw OperatorException.failure(
                    "the backup of " + backup.time()
                            + " is out of date: leave the node's files as they are, and make a new one with quorate key backup, under another name");
        }
        terminal.print("the backup of " + backup.time() + " is complete and current");
    }

    private SortedMap<String, String> compareWith(Map<String, byte[]> live) {
        TreeSet<String> names = new TreeSet<>(live.keySet());
        names.addAll(backup.files().keySet());
        SortedMap<String, String> states = new TreeMap<>();
        for (String name : names) {
            if (!backup.files().containsKey(name)) {
                states.put(name, "missing");
            } else if (!live.containsKey(name)) {
                states.put(name, "obsolete");
            } else {
                states.put(name, Arrays.equals(live.get(name), backup.files().get(name)) ? CURRENT : "outdated");
            }
        }
        return states;
    }
}
