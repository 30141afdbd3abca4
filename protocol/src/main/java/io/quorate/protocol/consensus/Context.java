package io.quorate.protocol.consensus;

import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Round;

/** What all parts of consensus read: the ports, the blocks, the current epoch and the time. Only {@link Consensus} changes it. */
final class Context {
    private final ConsensusConfig config;
    private final ConsensusPorts ports;
    private final BlockTree tree;
    private EpochState epoch;
    private BlockTime now = BlockTime.EPOCH;
    private boolean isStarted;

    Context(ConsensusConfig config, ConsensusPorts ports, BlockTree tree, EpochState epoch) {
        this.config = config;
        this.ports = ports;
        this.tree = tree;
        this.epoch = epoch;
    }

    ConsensusConfig config() {
        return config;
    }

    ConsensusPorts ports() {
        return ports;
    }

    BlockTree tree() {
        return tree;
    }

    EpochState epoch() {
        return epoch;
    }

    /** Returns the state of the current view. */
    ViewState view() {
        return epoch.view(epoch.current());
    }

    /** Returns the time of the current step. */
    BlockTime now() {
        return now;
    }

    /** Returns false while the journal is being restored. */
    boolean isStarted() {
        return isStarted;
    }

    /** Returns whether this replica takes part. It does not in an epoch whose blocks it cannot execute. */
    boolean isActive() {
        return isStarted && epoch.isSupported();
    }

    boolean isValidator() {
        return epoch.self().isPresent();
    }

    boolean hasReachedHalt() {
        return config.hasReachedHalt(tree.head().height());
    }

    boolean isInCurrentEpoch(Round round) {
        return round.epoch().equals(epoch.epoch());
    }

    void start() {
        isStarted = true;
    }

    void beginStep(BlockTime time) {
        now = time;
    }

    void beginEpoch(EpochState next) {
        epoch = next;
    }
}
