package io.quorate.simulator.cluster;

import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.port.StagingStore.Beginning;
import io.quorate.protocol.types.Height;
import java.util.List;
import java.util.Optional;

/**
 * A copy of a node's disk.
 *
 * @param reportedHeight the height up to which the node had reported blocks to its clients by then, with durable
 *     finalizations
 */
record DiskCopy(List<Entry> journal, Optional<Beginning> beginning, List<Commit> blocks, Height reportedHeight) {
    static final DiskCopy EMPTY = new DiskCopy(List.of(), List.of(), Height.ZERO);

    DiskCopy {
        journal = List.copyOf(journal);
        blocks = List.copyOf(blocks);
    }

    DiskCopy(List<Entry> journal, List<Commit> blocks, Height reportedHeight) {
        this(journal, Optional.empty(), blocks, reportedHeight);
    }

    /** Only the entries that {@code quorate key protection export} exports. */
    DiskCopy signatures() {
        List<Entry> signatures = journal.stream()
                .filter(entry ->
                        entry instanceof Entry.Signed || entry instanceof Entry.Floor || entry instanceof Entry.Doubt)
                .toList();
        return new DiskCopy(signatures, List.of(), Height.ZERO);
    }
}
