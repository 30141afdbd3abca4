package io.quorate.apps.abci.core;

import io.quorate.apps.abci.proto.AdapterProto.CopyState;
import java.util.List;
import java.util.Optional;

/**
 * An adapter between two steps.
 *
 * @param state what the application has committed, as far as is known. Stored blocks above its height must not be shown
 * @param newest the newest index of the log that the adapter knows of
 * @param agreed the latest index at which this copy has been found equal to the agreed state; 0 for none
 * @param pooled how many transactions wait for their execution
 * @param findings the most important first
 */
public record AdapterStatus(CopyState state, long newest, long agreed, int pooled, List<AdapterFinding> findings) {
    /** Why the adapter answers no queries, and shows no blocks; empty if it does. */
    public Optional<AdapterFinding> refusal() {
        return findings.stream()
                .filter(finding -> finding.code().impact() == AdapterFinding.Impact.STOPPED
                        || finding.code() == AdapterFinding.Code.CATCHING_UP)
                .findFirst();
    }

    /** Why the adapter takes no transactions; empty if it does. */
    public Optional<AdapterFinding> notReady() {
        return findings.stream()
                .filter(finding -> finding.code().impact() != AdapterFinding.Impact.WARNING)
                .findFirst();
    }
}
