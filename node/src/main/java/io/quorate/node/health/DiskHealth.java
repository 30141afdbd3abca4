package io.quorate.node.health;

import io.quorate.storage.rocks.DatabaseDamage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What is wrong with a node's disk. The texts name no paths, as any client may read them.
 *
 * @param stall the write that blocks the replica now, or else the last one that did so recently
 * @param damage the parts of the database that could not be read
 */
public record DiskHealth(Optional<Stall> stall, List<DatabaseDamage> damage) {
    public static final DiskHealth GOOD = new DiskHealth(Optional.empty(), List.of());

    public DiskHealth {
        damage = List.copyOf(damage);
    }

    /** A problem and its remedy, in words for the operator. */
    public record Problem(String text, String remedy) {}

    /**
     * A write that blocked the replica.
     *
     * @param target what it wrote to
     * @param endedAgo empty while it still blocks
     */
    public record Stall(String target, Duration duration, Optional<Duration> endedAgo) {
        public Problem problem() {
            long seconds = duration.toSeconds();
            return new Problem(
                    endedAgo.map(ago -> "the disk was stalled until " + ago.toSeconds() + " s ago: a write to " + target
                                    + " took " + seconds + " s")
                            .orElse("the disk is stalled: a write to " + target + " has not returned for " + seconds
                                    + " s"),
                    "check the disk of the base path (dmesg, iostat -x, the volume's I/O limits); after a stall the node"
                            + " catches up by itself");
        }
    }

    /** The stall, if it blocks the replica now. */
    public Optional<Stall> currentStall() {
        return stall.filter(known -> known.endedAgo().isEmpty());
    }

    /** The damage, if there is any. Only proven corruption is a reason to replace the database. */
    public Optional<Problem> damageProblem() {
        if (damage.isEmpty()) {
            return Optional.empty();
        }
        String parts = damage.stream().map(DatabaseDamage::part).collect(Collectors.joining(", "));
        return Optional.of(
                damage.stream().anyMatch(DatabaseDamage::corrupt)
                        ? new Problem(
                                "the database is damaged (" + parts + "): requests for the damaged data fail",
                                "check the disk. When the chain can do without this node, stop it and replace db in its"
                                        + " base path: " + DatabaseDamage.REPLACE)
                        : new Problem(
                                "the database had I/O errors (" + parts + "): requests for that data may fail",
                                "fix the I/O error that the node's log shows, then restart the node; if the disk is"
                                        + " failing, see docs/operate/recovery.md#a-disk-is-lost"));
    }

    /** The stall and the damage. */
    public List<Problem> problems() {
        return Stream.concat(stall.map(Stall::problem).stream(), damageProblem().stream())
                .toList();
    }
}
