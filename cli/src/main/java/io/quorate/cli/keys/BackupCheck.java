package io.quorate.cli.keys;

import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.crypto.keystore.KeyPurpose;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.errors.OperatorException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** {@code quorate key restore --check}: shows whether a backup would restore a node that works. Writes nothing. */
record BackupCheck(LoadedBackup backup, Terminal terminal) {
    private static final Columns LINE = new Columns("%-9s %s");
    private static final String DAMAGED = "damaged";
    private static final String CURRENT = "current";

    /** The backup has the file, and the node's own is damaged or lost. */
    private static final String NEEDED = "needed";

    /**
     * Prints the state of each file.
     *
     * @throws OperatorException if the backup is unusable
     */
    void run() {
        backup.files()
                .keySet()
                .forEach(name -> LINE.print(terminal, backup.isDamaged(name) ? DAMAGED : "intact", name));
        requireUsable();
        terminal.print(title()
                + " is intact. To see whether it is complete and current, and has the keys that the chain knows,"
                + " add --config with the node's settings, on the node's machine");
    }

    /**
     * Prints how each file compares with that of a node, and with the chain.
     *
     * @param live the files of that node
     * @throws OperatorException if the backup is unusable or out of date
     */
    void run(NodeConfig node, LoadedBackup live) throws InterruptedException {
        List<PublicKey> own = Stream.of(live, backup)
                .flatMap(files -> Stream.of(KeyPurpose.NODE, KeyPurpose.OPERATOR)
                        .flatMap(purpose -> files.key(files.file(purpose.id())).stream()))
                .toList();
        Optional<ChainKeys> chain = ChainKeys.of(node, own);
        TreeSet<String> names = new TreeSet<>(live.files().keySet());
        names.addAll(backup.files().keySet());
        List<String> needed = new ArrayList<>();
        boolean current = true;
        for (String name : names) {
            String state = state(name, live, chain);
            LINE.print(terminal, state, name);
            if (state.equals(NEEDED)) {
                needed.add(name);
            } else {
                current &= state.equals(CURRENT);
            }
        }
        List<String> problems = new ArrayList<>(backup.problems(LoadedBackup.needsConsensusKey(node)));
        chain.ifPresent(keys -> problems.addAll(keys.problems(backup, node)));
        String keep = needed.isEmpty()
                ? ""
                : ". Keep it: the node has lost or damaged its own " + String.join(", ", needed)
                        + ". To get that back, see docs/operate/recovery.md";
        requireNone(problems, keep);
        if (!current) {
            throw OperatorException.failure(title() + " is out of date"
                    + (needed.isEmpty()
                            ? ": leave the node's files as they are, and make a new one with quorate key backup, under another name"
                            : keep));
        }
        terminal.print(title()
                + (needed.isEmpty() ? " is complete and current" : " is usable" + keep)
                + (chain.isEmpty() ? ". The node has not run yet, so the keys were not compared with the chain" : ""));
    }

    private String state(String name, LoadedBackup live, Optional<ChainKeys> chain) {
        Map<String, byte[]> saved = backup.files();
        Map<String, byte[]> present = live.files();
        if (!saved.containsKey(name)) {
            return "missing";
        }
        if (backup.isDamaged(name)) {
            return DAMAGED;
        }
        boolean lost = backup.key(name)
                .filter(key ->
                        !live.has(key) && chain.map(keys -> keys.uses(key)).orElse(!present.containsKey(name)))
                .isPresent();
        if (lost || live.isDamaged(name)) {
            return NEEDED;
        }
        if (!present.containsKey(name)) {
            return "obsolete";
        }
        return Arrays.equals(present.get(name), saved.get(name)) ? CURRENT : "outdated";
    }

    /** Judges the backup by itself. */
    void requireUsable() {
        requireNone(backup.problems(backup.needsConsensusKey(terminal.environment())), "");
    }

    private void requireNone(List<String> problems, String more) {
        if (!problems.isEmpty()) {
            throw OperatorException.failure(title() + " cannot restore a working node: " + String.join("; ", problems)
                    + ". If the node works, make a new one with quorate key backup; otherwise try an earlier one, or see"
                    + " docs/operate/recovery.md#a-key-is-lost" + more);
        }
    }

    private String title() {
        return "the backup of " + backup.archive().time();
    }
}
