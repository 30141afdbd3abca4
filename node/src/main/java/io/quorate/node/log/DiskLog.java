package io.quorate.node.log;

import io.quorate.node.health.DiskHealth;
import io.quorate.node.health.NodeHealth;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the changes in the disk's health. Runs on the thread that samples the disk, since a stall may block all others.
 * Not thread-safe.
 */
public final class DiskLog {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.storage");

    private DiskHealth last = DiskHealth.GOOD;

    /** Logs what is new since the last call. */
    public void report(DiskHealth disk) {
        if (last.currentStall().isEmpty()) {
            disk.currentStall().ifPresent(stall -> LOG.warn("{}", withRemedy(stall.problem())));
        } else if (disk.currentStall().isEmpty()) {
            DiskHealth.Stall ended = last.currentStall().orElseThrow();
            LOG.warn(
                    "the disk responds again: a write to {} took {} s",
                    ended.target(),
                    ended.duration().toSeconds());
        }
        if (!disk.damage().equals(last.damage())) {
            disk.damage().stream()
                    .filter(found -> !last.damage().contains(found))
                    .forEach(found -> LOG.error("database error: {}", found.detail()));
            disk.damageProblem().ifPresent(problem -> LOG.error("{}", withRemedy(problem)));
        }
        last = disk;
    }

    private static String withRemedy(DiskHealth.Problem problem) {
        return problem.text() + NodeHealth.ADVICE + problem.remedy();
    }
}
