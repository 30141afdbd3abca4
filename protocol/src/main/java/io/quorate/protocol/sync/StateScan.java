package io.quorate.protocol.sync;

import io.quorate.protocol.port.SnapshotLayout;
import io.quorate.protocol.port.StateRange;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** One pass over a snapshot: hands out the ranges of each level of the tree in turn, then those of the entries, then those of the records. */
final class StateScan {
    private final Restoration restoration;
    private final boolean resumes;
    private final Deque<StateRange> waiting = new ArrayDeque<>();
    private int inFlight;
    private int level;
    private Stage stage = Stage.TREE;

    private enum Stage {
        TREE,
        ENTRIES,
        RECORDS
    }

    /** @param resumes whether each range begins after the last of its keys that is staged */
    StateScan(Restoration restoration, boolean resumes) {
        this.restoration = restoration;
        this.resumes = resumes;
        begin(restoration.layout().treeLevel(0));
    }

    /** A range to request; empty while the next stage waits for replies. Must be followed by {@link #release}. */
    Optional<StateRange> take() {
        Optional<StateRange> range = Optional.ofNullable(waiting.poll());
        inFlight += range.isPresent() ? 1 : 0;
        return range;
    }

    /** A request has ended, and left this part of its range unanswered. */
    void release(Optional<StateRange> rest) {
        inFlight--;
        rest.ifPresent(waiting::addFirst);
        if (isDone() && stage == Stage.ENTRIES) {
            stage = Stage.RECORDS;
            begin(restoration.recordRanges());
        } else if (isDone() && stage == Stage.TREE) {
            SnapshotLayout layout = restoration.layout();
            boolean deeper = layout.treeLevel(level).stream()
                    .anyMatch(range -> restoration.last(range).isPresent());
            List<StateRange> below = layout.treeLevel(++level);
            stage = deeper && !below.isEmpty() ? Stage.TREE : Stage.ENTRIES;
            begin(stage == Stage.TREE ? below : layout.provenEntries());
        }
    }

    private void begin(List<StateRange> ranges) {
        ranges.forEach(range ->
                waiting.add(resumes ? restoration.last(range).map(range::after).orElse(range) : range));
    }

    boolean isDone() {
        return waiting.isEmpty() && inFlight == 0;
    }
}
