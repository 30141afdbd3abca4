package io.quorate.simulator.cluster;

import io.quorate.protocol.evidence.Offence;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import java.time.Duration;
import java.util.List;

/**
 * What faults and operators do to the disk of a stopped node: they damage, copy, replace and move it. The checks must
 * learn of each loss, or they would blame the node for what it has forgotten.
 */
final class DiskChanges {
    private final World world;
    private final SimulatedNode node;
    private final LostVotes lostVotes;

    private Round importedFloor = Round.GENESIS;

    DiskChanges(World world, SimulatedNode node, LostVotes lostVotes) {
        this.world = world;
        this.node = node;
        this.lostVotes = lostVotes;
    }

    /** If the checkpoint is damaged, the operator does what the error says, and starts the node again at once. */
    void recoverState() {
        try {
            node.deferredState().recover(node.number());
        } catch (StorageException e) {
            String why = "will not start, so its database is moved away: " + e.getMessage();
            world.report(observer -> observer.stopped(world.queue().now(), node.number(), why));
            replaceDisk(Duration.ZERO, why, new DiskCopy(node.journal().entries(), List.of(), Height.ZERO));
            node.deferredState().recover(node.number());
        }
    }

    /** Stops the node and damages a record of its journal: the next start must fail. */
    void corruptJournal() {
        node.kill(false, Duration.ofMillis(500), "is stopped, and its journal is corrupted");
        node.journal().corrupt();
    }

    /** Stops the node and damages its checkpoint. */
    void corruptCheckpoint(Duration down) {
        node.kill(false, down, "is stopped, and its checkpoint is corrupted");
        node.deferredState().disk().corrupt();
    }

    /** Copies the synced content of its disk. */
    DiskCopy copyDisk() {
        Height reported = world.checker().reported(node.validator());
        return new DiskCopy(
                node.journal().entries(),
                node.store().beginning(),
                node.store().copy(),
                node.prerequisites().fallbackHeight().filter(reported::isAfter).orElse(reported));
    }

    /** Stops the node if it runs, and replaces its disk. */
    void replaceDisk(Duration down, String why, DiskCopy other) {
        node.kill(true, down, why);
        node.journal().restore(other.journal());
        node.store().restore(other.beginning(), other.blocks());
        node.sync().ifPresent(SimulatedSync::replaceDisk);
        node.deferredState().replaceDisk();
        if (node.isHonest()) {
            lostVotes.diskReplaced();
            world.checker().rolledBack(node.validator(), other.reportedHeight());
            forgetLostProofs();
        }
    }

    void forgetLostProofs() {
        world.checker()
                .forgetProofs(offence -> world.honest().stream()
                        .anyMatch(one -> one.diskChanges().hasProof(offence)));
    }

    /** Moves the node to an empty disk, into which its exported signing history is imported. */
    void move(Duration down) {
        node.kill(false, down, "is moved to another disk");
        DiskCopy exported = copyDisk().signatures();
        for (SigningJournal.Entry entry : exported.journal()) {
            if (entry instanceof SigningJournal.Entry.Floor floor
                    && floor.round().isAfter(importedFloor)) {
                importedFloor = floor.round();
            }
        }
        replaceDisk(down, "", exported);
    }

    /** Whether an import forbids signing in a round. Only the old disk may have known that the round is final. */
    boolean isBarredByImport(Round round) {
        return !round.isAfter(importedFloor);
    }

    private boolean hasProof(Offence offence) {
        return node.penalties().has(offence)
                || node.journal().entries().stream()
                        .anyMatch(entry -> entry instanceof SigningJournal.Entry.PooledEvidence pooledEntry
                                && offence.isIn(Offence.of(pooledEntry.evidence())));
    }
}
