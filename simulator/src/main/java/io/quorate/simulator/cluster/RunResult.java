package io.quorate.simulator.cluster;

import io.quorate.protocol.evidence.Forensics;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.scenario.Scenario;
import java.util.List;
import java.util.Optional;

/**
 * The result of a run.
 *
 * @param views number of views
 * @param viewsAfterHeal number of views after the network healed
 * @param height the finalized height
 * @param heightAtHeal the finalized height when the network healed
 * @param transactions number of finalized transactions
 * @param messages number of delivered messages
 * @param crashes how often a node stopped
 * @param peerFaults how often a peer was penalized for a fault
 * @param answers number of responses in the key-value history
 * @param accused validators with proven contradictions
 * @param punished validators with a penalty on chain
 * @param lost honest nodes that can never start again
 * @param virtualMicros duration in virtual time
 * @param violation the violated invariant, if there is one
 * @param forensics after contradicting certificates, the findings from the disks of all honest nodes
 * @param fingerprint equal for equal runs
 */
public record RunResult(
        Scenario scenario,
        long views,
        long viewsAfterHeal,
        long height,
        long heightAtHeal,
        long transactions,
        long messages,
        long crashes,
        long peerFaults,
        long answers,
        List<Integer> accused,
        List<Integer> punished,
        List<Integer> lost,
        long virtualMicros,
        Optional<Violation> violation,
        Optional<Forensics.Report> forensics,
        long fingerprint) {
    /** Copies the lists. */
    public RunResult {
        accused = List.copyOf(accused);
        punished = List.copyOf(punished);
        lost = List.copyOf(lost);
    }

    /** Whether every invariant held. */
    public boolean isGood() {
        return violation.isEmpty();
    }
}
