package io.quorate.cli.status;

import io.quorate.api.rpc.ConsensusAnswers.FindingLine;
import io.quorate.api.rpc.ConsensusAnswers.Health;
import io.quorate.cli.terminal.Columns;
import io.quorate.node.health.FindingCode;
import io.quorate.node.health.NodeSigning;
import java.util.ArrayList;
import java.util.List;

/**
 * Presents a node's findings in a terminal. The node has judged them, so codes of later releases are shown too.
 *
 * @param health result of {@code consensus.health}
 */
record Diagnosis(Health health) {
    private static final Columns TABLE = new Columns("%-11s %-11s %s");

    /** This long after the last block, peers that have been silent since then count as disconnected. */
    private static final long PARTITION_DETECTION_MILLIS = 15_000;

    /** Whether new blocks become final, and no fault of its key or signer keeps this node from taking part. */
    boolean finalizes() {
        return health.finalizing() && !NodeSigning.valueOf(health.signing()).isFault();
    }

    /** Whether the node finalizes and reports no fault of its own, such as a damaged database or an owner key beside it. */
    boolean isHealthy() {
        return health.finalizing()
                && health.healthy()
                && health.findings().stream().noneMatch(one -> one.level().equals("critical"));
    }

    /**
     * Whether to ask the node again: the last block is recent, but no quorum is connected. The chain may have just
     * halted, or this node may reach the validators through others. Further blocks decide it; one may have been in
     * flight.
     */
    boolean isUnclearSince(Diagnosis first) {
        if (health.findings().stream().anyMatch(one -> one.code().equals(FindingCode.STALLED.label()))) {
            // A node sees the halt a moment before it sees which validators have fallen silent.
            return health.sinceFinalizedMillis() < PARTITION_DETECTION_MILLIS;
        }
        return finalizes()
                && !health.quorumConnected()
                && health.finalizedHeight()
                        .isBefore(first.health.finalizedHeight().plus(2));
    }

    String summary() {
        return health.summary();
    }

    /** All remedies in one line. */
    String advice() {
        List<String> remedies = health.findings().stream()
                .flatMap(one -> one.remedy().stream())
                .distinct()
                .toList();
        return remedies.isEmpty() ? "nothing" : String.join("; ", remedies);
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(summary() + ".");
        lines.add("height      " + health.finalizedHeight()
                + (health.finalizing() ? ", final " + health.sinceFinalizedMillis() / 1_000 + " s ago" : ""));
        StatusText.haltLine(health).ifPresent(lines::add);
        lines.addAll(findingLines());
        if (health.findings().stream().allMatch(one -> one.remedy().isEmpty())) {
            lines.add("action      nothing");
        }
        return lines;
    }

    /** A line for each finding, and one for its remedy. */
    List<String> findingLines() {
        List<String> lines = new ArrayList<>();
        for (FindingLine finding : health.findings()) {
            lines.add(TABLE.row(finding.level(), finding.code(), finding.text()));
            finding.remedy().ifPresent(remedy -> lines.add(TABLE.row("", "action", remedy)));
        }
        return lines;
    }
}
