package io.quorate.simulator.check;

import io.quorate.protocol.consensus.ConsensusConfig;
import io.quorate.protocol.evidence.EvidencePool;
import io.quorate.protocol.mempool.MempoolConfig;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Misbehaviour;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Status.VoteHoldings;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ViewHoldings;
import io.quorate.protocol.types.VoteKind;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks the sizes of a replica's collections, as far as they are visible from outside. */
record ReplicaBounds(int node) {
    /** consensus.md, Windows: two different subjects for each validator, round and kind. */
    private static final int MAX_SUBJECTS_PER_KIND = 2;

    /** Maximum number of blocks that are not final. */
    private static final int MAX_BLOCKS = 1_024;

    /** The contents of a replica's collections, and its current round. */
    record Held(
            Round round,
            int pendingTransactions,
            long pendingBytes,
            long blocks,
            List<Evidence> evidence,
            List<ViewHoldings> views) {
        static Held of(ReplicaSnapshot snapshot, List<SigningJournal.Entry> live) {
            return new Held(
                    snapshot.round(),
                    snapshot.pendingTransactions(),
                    snapshot.pendingBytes(),
                    live.stream()
                            .filter(SigningJournal.Entry.Stored.class::isInstance)
                            .count(),
                    snapshot.evidence(),
                    snapshot.views());
        }
    }

    /** Throws a {@link Violation} if a collection exceeds its limit. */
    void check(Held held, MempoolConfig mempool) {
        if (held.pendingTransactions() > mempool.transactions() || held.pendingBytes() > mempool.bytes()) {
            throw exceeded(
                    held.pendingTransactions() + " transactions of " + held.pendingBytes() + " bytes are pending");
        }
        if (held.blocks() > MAX_BLOCKS) {
            throw exceeded(held.blocks() + " blocks are held that are not final");
        }
        checkEvidence(held.evidence());
        held.views().forEach(view -> checkVotes(held.round(), view));
    }

    private void checkEvidence(List<Evidence> pooled) {
        record Author(Epoch epoch, ValidatorIndex validator) {}
        if (pooled.size() > EvidencePool.CAPACITY) {
            throw exceeded(pooled.size() + " pieces of evidence are pooled");
        }
        Map<Author, Integer> invalid = new LinkedHashMap<>();
        for (Evidence evidence : pooled) {
            if (evidence.misbehaviour() == Misbehaviour.INVALID_PROPOSAL) {
                Author author =
                        new Author(evidence.round().epoch(), evidence.accused().getFirst());
                if (invalid.merge(author, 1, Integer::sum) > 1) {
                    throw exceeded("the pool holds more than one invalid proposal of validator "
                            + author.validator() + " in epoch "
                            + evidence.round().epoch());
                }
            }
        }
    }

    private void checkVotes(Round at, ViewHoldings view) {
        if (view.view().number() > at.view().number() + ConsensusConfig.WINDOW
                && !view.votes().isEmpty()) {
            throw exceeded("in round " + at + " votes of view " + view.view() + " are held");
        }
        Map<VoteKind, TreeMap<Integer, Integer>> counts = new EnumMap<>(VoteKind.class);
        for (VoteHoldings holding : view.votes()) {
            TreeMap<Integer, Integer> of =
                    counts.computeIfAbsent(holding.subject().kind(), unknown -> new TreeMap<>());
            for (int i = holding.voters().nextAfter(-1);
                    i >= 0;
                    i = holding.voters().nextAfter(i)) {
                if (of.merge(i, 1, Integer::sum) > MAX_SUBJECTS_PER_KIND) {
                    throw exceeded("of validator " + i + " more than " + MAX_SUBJECTS_PER_KIND
                            + " votes of a kind in view " + view.view() + " are held");
                }
            }
        }
    }

    private Violation exceeded(String observed) {
        return new Violation(Invariant.BOUNDED, "node " + node + ": " + observed);
    }
}
