package io.quorate.simulator.cluster;

import io.quorate.protocol.evidence.Forensics;
import io.quorate.protocol.evidence.Witness;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import java.util.Optional;

/** Finds out who made a fork possible, after honest nodes lost agreement. */
final class ForkExamination {
    private static final long SECOND_MICROS = 1_000_000;
    private static final long MAX_WAIT_MICROS = 90 * SECOND_MICROS;
    private static final long VIEWS_UNTIL_FORK = 40;

    private final World world;
    private Optional<Forensics.Report> latest = Optional.empty();

    ForkExamination(World world) {
        this.world = world;
    }

    /** The result, if there was an examination. */
    Optional<Forensics.Report> result() {
        return latest;
    }

    /**
     * Whether a violation means a loss of agreement: contradicting certificates, or a node that stopped because it
     * learned of a finalization against its own.
     */
    static boolean isLossOfAgreement(Violation found) {
        return found.invariant() == Invariant.EXCLUSION
                || found.invariant() == Invariant.AGREEMENT
                || (found.invariant() == Invariant.RUNNING && found.getCause() instanceof IllegalStateException);
    }

    /**
     * Certificates that contradict each other may lead to a fork. Continues the run until there is one, and determines
     * from the disks of the honest nodes who made it possible. See consensus.md, Evidence (accountable safety).
     */
    void examine(Violation found) {
        world.checker().agreementIsLost();
        world.setProgressCheck(Optional.empty());
        for (SimulatedNode node : world.honest()) {
            world.checker().resumed(node.validator(), node.store().height());
        }
        long last = world.statistics().views() + VIEWS_UNTIL_FORK;
        long end = world.queue().now() + MAX_WAIT_MICROS;
        Forensics.Report report = report();
        while (report.forks().isEmpty()
                && world.statistics().views() < last
                && world.queue().now() < end
                && !world.queue().isEmpty()) {
            runOneSecond();
            report = report();
        }
        latest = Optional.of(report);
        for (Forensics.Finding finding : report.findings()) {
            int validator = world.keys().validator(finding.validator());
            world.statistics().accused(validator);
            world.checker()
                    .accused(
                            validator,
                            validator,
                            finding.evidence().round(),
                            "a fault found by forensics: " + finding.evidence());
        }
        if (!report.forks().isEmpty() && !report.implicatesOneThird() && !ownsTwoThirds()) {
            throw new Violation(Invariant.ACCOUNTABLE, found.getMessage() + "; named: " + report.findings());
        }
    }

    /** Continues the run for one second. */
    private void runOneSecond() {
        long until = world.queue().now() + SECOND_MICROS;
        while (world.queue().now() < until && !world.queue().isEmpty()) {
            world.queue().step();
        }
    }

    private Forensics.Report report() {
        return Forensics.examine(
                world.honest().stream().map(node -> Witness.of(node.store())).toList(),
                world.genesis().validators(),
                world.verifier());
    }

    private boolean ownsTwoThirds() {
        return 3 * world.scenario().byzantinePower() >= 2 * world.scenario().totalPower();
    }
}
