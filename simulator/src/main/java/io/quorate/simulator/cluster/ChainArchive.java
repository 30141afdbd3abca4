package io.quorate.simulator.cluster;

import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The first commit of each height on any node, for checks that need blocks which a node has pruned or never had. */
final class ChainArchive {
    private final Map<Height, Commit> commits = new TreeMap<>();
    private final Map<Epoch, ValidatorSet> sets = new TreeMap<>();

    void add(Commit commit) {
        commits.putIfAbsent(commit.block().height(), commit);
        commit.next().ifPresent(start -> sets.putIfAbsent(start.epoch(), start.set()));
    }

    Optional<Commit> at(Height height) {
        return Optional.ofNullable(commits.get(height));
    }

    Optional<ValidatorSet> set(Epoch epoch) {
        return Optional.ofNullable(sets.get(epoch));
    }
}
