package io.quorate.node.log;

import io.quorate.node.health.NodeHealth;
import io.quorate.node.health.Progress;
import io.quorate.node.health.Tolerance;
import io.quorate.node.health.ValidatorHealth;
import io.quorate.protocol.types.VotingPower;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns when absent validators have left the chain one failure away from a halt, and says when that is over. Not thread-safe. */
final class QuorumLog {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.consensus");

    private enum Margin {
        SAFE,
        NONE,
        LOST
    }

    /** A validator can connect and disconnect as often as it likes. */
    private final LogRateLimit lines;

    private Margin logged = Margin.SAFE;

    QuorumLog(LongSupplier nanos) {
        this.lines = new LogRateLimit(6, Duration.ofMinutes(1), nanos);
    }

    void report(NodeHealth health) {
        // A node that starts or is behind does not know who votes. A halt has warnings of its own, which repeat.
        if (health.progress() != Progress.FINALIZING) {
            logged = health.progress() == Progress.STALLED && health.overdue() ? Margin.LOST : logged;
            return;
        }
        List<ValidatorHealth> absent =
                health.validators().stream().filter(one -> !votes(one)).toList();
        VotingPower total = health.replica().epoch().set().total();
        VotingPower present = health.power(QuorumLog::votes);
        List<VotingPower> powers = health.validators().stream()
                .filter(QuorumLog::votes)
                .map(ValidatorHealth::power)
                .toList();
        Margin margin = Margin.SAFE;
        if (present.compareTo(total.leastQuorum()) < 0) {
            margin = Margin.LOST;
        } else if (!absent.isEmpty() && Tolerance.crashesAmong(powers, total) == 0) {
            margin = Margin.NONE;
        }
        if (margin == logged || !lines.tryLog("margin")) {
            return;
        }
        String power = "the voting validators have power " + present + " of " + total + ", and a quorum needs "
                + total.leastQuorum();
        String missing = "no votes arrive from "
                + absent.stream().map(ValidatorHealth::name).collect(Collectors.joining(", "));
        boolean resumed = logged == Margin.LOST;
        switch (margin) {
            case LOST -> LOG.warn("{}, so the chain halts: {}", missing, power);
            case NONE ->
                LOG.warn(
                        "{}{}, so one more failure would halt the chain: {}",
                        resumed ? "a quorum votes again, but " : "",
                        missing,
                        power);
            case SAFE ->
                LOG.info(
                        "{}{}: {}",
                        resumed ? "a quorum votes again, and " : "",
                        absent.isEmpty() ? "no validator is missing any more" : "the chain tolerates a failure again",
                        power);
        }
        logged = margin;
    }

    private static boolean votes(ValidatorHealth validator) {
        return validator.isPresent() && validator.silence().isEmpty();
    }
}
