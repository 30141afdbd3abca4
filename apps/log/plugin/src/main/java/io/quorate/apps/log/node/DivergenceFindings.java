package io.quorate.apps.log.node;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.log.AttestRules;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto.Agreement;
import io.quorate.modules.proto.LogProto.Attester;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.node.health.Finding;
import io.quorate.protocol.port.ReadableState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Names the members whose programs have other states than the rest (log.md, Attest). Thread-safe. */
final class DivergenceFindings {
    /// A member's [copy of a program](docs/build/recipes.md#replicate-a-program) has diverged, or the copies
    /// disagree so much that no state can be agreed.
    static final String LABEL = "attestation";

    private volatile List<Finding> findings = List.of();

    List<Finding> current() {
        return findings;
    }

    /** Reads the state, so that a health check need not wait for the disk. */
    void update(LogLookup logs) {
        ReadableState state = logs.node().blocks().state();
        findings = logs.module(state).stream()
                .flatMap(module -> LogLookup.settings(module).getSharedList().stream())
                .filter(SharedLog::hasAttestation)
                .flatMap(shared -> of(new TableReader(state), shared).stream())
                .toList();
    }

    private static List<Finding> of(StateReader state, SharedLog shared) {
        String log = shared.getName();
        Agreement agreement = LogTables.head(state, log).getAgreement();
        List<Finding> found = new ArrayList<>();
        Map<ByteString, Integer> votes = new TreeMap<>(ByteString.unsignedLexicographicalComparator());
        int undecided = 0;
        for (String member : shared.getMembersList()) {
            Attester attester = LogTables.attester(state, log, member);
            if (attester.getDivergedAt() > 0) {
                found.add(Finding.warning(
                        LABEL,
                        "the program of " + member + " has diverged from the agreed state of " + log,
                        member + " must stop it, restore its state, and attest again; log.agreement shows the index"));
            }
            if (AttestRules.isPending(attester, agreement)) {
                votes.merge(attester.getDigest(), 1, Integer::sum);
            } else {
                undecided++;
            }
        }
        if (!votes.isEmpty()
                && !AttestRules.isQuorum(
                        (long) Collections.max(votes.values()) + undecided, shared.getMembersCount())) {
            found.add(Finding.warning(
                    LABEL,
                    "the programs of " + log + " disagree at entry " + agreement.getDue()
                            + ", and no digest can reach a quorum",
                    "compare the digests in log.agreement, repair the programs, and attest again"));
        }
        return found;
    }
}
