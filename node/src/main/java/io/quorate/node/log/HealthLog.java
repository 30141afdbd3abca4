package io.quorate.node.log;

import io.quorate.node.health.Finding;
import io.quorate.node.health.FindingCode;
import io.quorate.node.health.Findings;
import io.quorate.node.health.Headroom;
import io.quorate.node.health.IsolationText;
import io.quorate.node.health.MemberProblem;
import io.quorate.node.health.NodeHealth;
import io.quorate.node.health.NodeSigning;
import io.quorate.node.health.Progress;
import io.quorate.node.health.ValidatorHealth;
import io.quorate.protocol.mempool.DivergenceIsolation.Isolated;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Logs the changes in a node's health, and repeats the warnings about lasting problems. Not thread-safe. */
public final class HealthLog {
    private static final Logger CONSENSUS = LoggerFactory.getLogger("quorate.consensus");
    private static final Logger NODE = LoggerFactory.getLogger("quorate.node");

    private final LogRateLimit stalls;
    private final LogRateLimit isolations;
    private final LogRateLimit skews;
    private final LogRateLimit shortages;
    private final LogRateLimit findings;
    private final QuorumLog quorum;
    private NodeSigning signing = NodeSigning.NO_VALIDATOR;
    private Optional<MemberProblem> loggedProblem = Optional.empty();
    private Set<String> flooding = Set.of();

    /** Paces repeated warnings by a monotonic clock. */
    public HealthLog(LongSupplier nanos) {
        this.stalls = new LogRateLimit(1, Duration.ofSeconds(10), nanos);
        this.isolations = new LogRateLimit(1, Duration.ofMinutes(10), nanos);
        this.skews = new LogRateLimit(1, Duration.ofHours(1), nanos);
        this.shortages = new LogRateLimit(1, Duration.ofHours(1), nanos);
        this.findings = new LogRateLimit(1, Duration.ofHours(1), nanos);
        this.quorum = new QuorumLog(nanos);
        stalls.tryLog("stall"); // a node that has just started gets one interval to find its peers
    }

    /** Logs what is new since the last call, or due again. The disk is left to {@link DiskLog}. */
    public void report(NodeHealth health) {
        quorum.report(health);
        if (health.overdue() && stalls.tryLog("stall")) {
            CONSENSUS.warn(
                    "{}{}",
                    health.reason().orElseThrow(),
                    health.remedy().map(NodeHealth.ADVICE::concat).orElse(""));
            health.missingBlocks().forEach(block -> CONSENSUS.warn("{}", block.text()));
        }
        if (health.progress() == Progress.BEFORE_GENESIS) {
            logFinding(FindingCode.GENESIS.found(health.reason().orElseThrow()));
        }
        // Before that, the node may know only an old state.
        if (health.progress() == Progress.FINALIZING
                || (health.progress() == Progress.STALLED && !health.peers().isEmpty())) {
            health.disagreement().ifPresent(this::logFinding);
        }
        if (health.signing() != signing) {
            signingChanged(health.signing());
        }
        health.memberProblem()
                .filter(found -> !loggedProblem.equals(Optional.of(found)))
                .ifPresent(found -> {
                    loggedProblem = Optional.of(found);
                    NODE.warn("{}; {}", found.problem(), found.remedy());
                });
        logIsolated(health.replica().isolated());

        health.clockSkew().ifPresent(skew -> logSkew("this machine's clock", skew));
        Set<String> before = flooding;
        flooding = new TreeSet<>();
        for (ValidatorHealth validator : health.validators()) {
            validator.clockSkew().ifPresent(skew -> logSkew("the clock of " + validator.name(), skew));
            validator.floodRate().ifPresent(rate -> {
                flooding.add(validator.name());
                if (!before.contains(validator.name())) {
                    NODE.warn(
                            "validator {} floods this node with {} signatures a second: see quorate diagnose",
                            validator.name(),
                            rate);
                }
            });
        }
    }

    /** Warns of each thing when it runs low and when it is exhausted, and then once an hour. */
    public void report(List<Headroom> all) {
        for (Headroom one : all) {
            if (one.isShort() && shortages.tryLog(one.resource() + " " + one.level())) {
                NODE.warn("{}{}{}", one.text(), NodeHealth.ADVICE, one.remedy());
            }
        }
    }

    /** Says what to do if peers refuse this node or a validator has a clone, and repeats that once an hour. */
    public void report(Findings judged) {
        judged.all().stream()
                .filter(one -> one.code() == FindingCode.REFUSED || one.code() == FindingCode.CLONE)
                .forEach(this::logFinding);
    }

    private void logFinding(Finding found) {
        // An expulsion is logged as a problem of the member.
        if (found.code() != FindingCode.EXPELLED && findings.tryLog(found.code().label())) {
            NODE.atLevel(found.code().isInfo() ? Level.INFO : Level.WARN)
                    .log(
                            "{}{}",
                            found.text(),
                            found.remedy().map(NodeHealth.ADVICE::concat).orElse(""));
        }
    }

    private void logIsolated(List<Isolated> isolated) {

        for (Isolated one : isolated) {
            String member = one.member();
            if (isolations.tryLog(member + " " + one.modules())) {
                CONSENSUS.warn(
                        "{}{}{}",
                        IsolationText.problem(member, one.modules()),
                        NodeHealth.ADVICE,
                        IsolationText.remedy(member, one.modules()));
            }
        }
    }

    private void signingChanged(NodeSigning next) {
        if (next == NodeSigning.WRONG_KEY) {
            NODE.warn("this validator {}; {}", next.text(), NodeSigning.WRONG_KEY_ADVICE);
        } else if (next.isOfSigner()) {
            NODE.warn("this validator {}; see quorate diagnose", next.text());
        } else if (signing.isOfSigner() && (next.isStarting() || next == NodeSigning.SIGNING)) {
            // LogObserver reports all other changes, since the replica knows their reasons and time limits.
            NODE.info("this validator {}", next.text());
        }
        signing = next;
    }

    private void logSkew(String clock, Duration ahead) {
        if (skews.tryLog(clock)) {
            CONSENSUS.warn(
                    "{} is {} s {} that of most validators: synchronise it",
                    clock,
                    String.format(Locale.ROOT, "%.1f", Math.abs(ahead.toMillis()) / 1e3),
                    ahead.isNegative() ? "behind" : "ahead of");
        }
    }
}
