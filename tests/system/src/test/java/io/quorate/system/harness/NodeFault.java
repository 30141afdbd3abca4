package io.quorate.system.harness;

import java.util.List;
import java.util.Locale;

/** What happens to some nodes for a while. */
record NodeFault(Kind kind, List<NodePlan> nodes) {
    enum Kind {
        /** The nodes get SIGKILL, and are started again. */
        KILL,
        /** The same, with a second SIGKILL during the start. */
        KILL_TWICE,
        /** The nodes get SIGTERM, and are started again. */
        STOP,
        /** The nodes get SIGSTOP, and later SIGCONT. */
        PAUSE,
        /** No packet passes between these nodes and the others. */
        PARTITION,
        /** The nodes get SIGKILL, lose their databases, and start again from a peer's snapshot. */
        LOSE_DATABASE,
        /** All disks discard what was not synced, and all nodes get SIGKILL. */
        POWER_LOSS,
        /** A validator is stopped, and a {@link LinkAttacker} floods the others with its keys. Then it is started again. */
        FLOOD,
        /** The same, and the attacker also withholds a large block and falls silent. */
        FLOOD_AND_WITHHOLD,
        /** The same as a flood, and in each of its turns the attacker withholds a large block from the next leader. */
        FLOOD_AND_WITHHOLD_PARENTS,
        /** The nodes get SIGTERM, and start again on the release that the manifest's key {@code upgrade} names. */
        UPGRADE;

        /** Its name in a manifest. */
        String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        boolean isAttack() {
            return this == FLOOD || this == FLOOD_AND_WITHHOLD || this == FLOOD_AND_WITHHOLD_PARENTS;
        }

        boolean endsProcess() {
            return this != PAUSE && this != PARTITION;
        }
    }

    @Override
    public String toString() {
        return kind.label() + " "
                + String.join(", ", nodes.stream().map(NodePlan::name).toList());
    }
}
