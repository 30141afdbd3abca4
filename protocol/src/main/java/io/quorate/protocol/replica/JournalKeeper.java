package io.quorate.protocol.replica;

import io.quorate.protocol.consensus.ConsensusState;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.safety.SafetyRules;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Keeps in the signing journal what a replica needs to continue after a crash: its votes, and the certificates and blocks
 * that justify them. When the journal is full, it moves the rest to the block store.
 */
final class JournalKeeper {
    /**
     * Certificates are normally written to the block store together with the next final block. If this many wait, they
     * are written without one.
     */
    private static final int MAX_UNARCHIVED = 4_096;

    /**
     * If the journal holds more blocks than this, compaction moves the empty ones to the block store. Empty blocks do
     * not count towards the block memory, so nothing else limits their number.
     */
    private static final int MAX_JOURNALED_BLOCKS = 1_024;

    /** After this many bytes of blocks, a full journal is compacted even if the floor has not risen. */
    private static final long COMPACTION_THRESHOLD_BYTES = 128L << 20;

    private final BlockStore store;
    private final Outbox outbox;
    private final EpochSigner signer;
    private final EvidenceGossip evidenceGossip;
    private final SigningJournal journal;
    /**
     * The safety rules are kept even without a key, so that a validator that runs without its key for a while does not
     * forget its votes.
     */
    private final SafetyRules safetyRules = new SafetyRules();

    private final List<Certificate> unarchived = new ArrayList<>();
    private Optional<Round> compactedAt = Optional.empty();
    private boolean isSilenced;

    /** Whether the journal may lack votes of the key, and whether it says so. They differ while it is empty, which needs no entry. */
    private boolean isInDoubt;

    private boolean holdsDoubt;

    /** The size of the blocks written since the journal was last compacted. */
    private long storedBytes;

    JournalKeeper(ReplicaServices services, EpochSigner signer, EvidenceGossip evidenceGossip) {
        this.store = services.ports().store();
        this.outbox = services.outbox();
        this.journal = services.journal();
        this.signer = signer;
        this.evidenceGossip = evidenceGossip;
    }

    SafetyRules safetyRules() {
        return safetyRules;
    }

    /**
     * Restores a certificate from the journal. The block store may lack it, so it is written with the next final block.
     */
    void restore(Certificate certificate) {
        keep(certificate);
    }

    void restore(Vote vote) {
        safetyRules.record(vote);
    }

    void raiseFloor(Round round) {
        safetyRules.raiseFloor(round);
    }

    /**
     * Journals a verified vote of this replica's key that this process did not cast, so that it never contradicts that
     * vote. Returns false if the vote is known or no longer matters.
     */
    boolean adopt(Vote vote) {
        // consensus.md, Before the first vote of a process: from now on the vote counts as if the journal had never
        // lost it.
        boolean isNew = safetyRules.adopt(vote);
        if (isNew) {
            signer.cancel(vote.subject()::contradicts);
            journal.append(new Entry.Signed(vote));
            outbox.requireSync();
        }
        return isNew;
    }

    /** Returns whether a vote of this replica's key with this subject would be new to the journal, and still matter. */
    boolean lacks(VoteSubject subject) {
        return safetyRules.lacks(subject);
    }

    /** Returns whether there is no record that anything was ever signed. */
    boolean hasSignedNothing() {
        return safetyRules.isEmpty();
    }

    void resume(Round round) {
        safetyRules.forget(round);
    }

    /** Journals that another node signs with this replica's key, so that a restart does not end the silence. */
    void recordSilence() {
        isSilenced = true;
        journal.append(Entry.Silenced.UNTIL_RESUMED);
        outbox.requireSync();
    }

    /** Notes that the journal is empty, so that a compaction does not make it look complete by giving it a floor. */
    void onEmptyJournal() {
        isInDoubt = true;
    }

    /** Journals that the journal may lack votes. This must precede every vote that would make it look complete. */
    void recordDoubt() {
        if (!holdsDoubt) {
            journal.append(new Entry.Doubt());
            outbox.requireSync();
        }
        restoreDoubt();
    }

    void restoreDoubt() {
        isInDoubt = true;
        holdsDoubt = true;
    }

    /** Ends the doubt. The sync of this step removes its entry by a compaction. */
    void resolveDoubt() {
        isInDoubt = false;
        if (holdsDoubt) {
            outbox.requireSync();
        }
    }

    /** Makes the step durable with one sync. If the journal is full, it is compacted to its live entries. */
    void sync(ConsensusState now) {
        journal.sync();
        // Compaction rewrites the whole journal, so it must gain something. Until the floor rises, it removes only
        // evicted blocks, and no votes or certificates.
        boolean gainsRoom = journal.isFull()
                && (storedBytes > COMPACTION_THRESHOLD_BYTES || !compactedAt.equals(Optional.of(now.closed())));
        if (gainsRoom || (holdsDoubt && !isInDoubt)) {
            compactedAt = Optional.of(now.closed());
            compactJournal(now);
        }
    }

    private void compactJournal(ConsensusState now) {
        // consensus.md, Persist before send: a certificate or block may leave the journal only if it is below a durable
        // finalization, or is itself durable in the block store. The store is therefore synced before the journal is
        // replaced.
        List<Block> blocks = now.journaled();
        Map<Boolean, List<Block>> leaves = blocks.stream()
                .collect(Collectors.partitioningBy(block -> blocks.size() > MAX_JOURNALED_BLOCKS
                        && block.transactions().isEmpty()));
        List<Block> leaving = leaves.getOrDefault(true, List.of());
        if (now.closed().isAfter(now.finalized()) || !leaving.isEmpty()) {
            archive(leaving);
        }
        store.sync();
        raiseFloor(now.closed());
        journal.replace(live(now, leaves.getOrDefault(false, List.of())));
        storedBytes = 0;
        holdsDoubt = isInDoubt;
    }

    /** Returns the journal entries that a replica needs to continue from here. */
    List<Entry> live(ConsensusState now) {
        return live(now, now.journaled());
    }

    private List<Entry> live(ConsensusState now, List<Block> blocks) {
        List<Entry> live = new ArrayList<>();
        // The floor may be above finality, because importing a signing history raises it to that history's floor.
        live.add(new Entry.Floor(safetyRules.floor()));
        if (isSilenced) {
            live.add(Entry.Silenced.UNTIL_RESUMED);
        }
        if (isInDoubt) {
            live.add(new Entry.Doubt());
        }
        safetyRules.resumed().forEach(round -> live.add(new Entry.Resumed(round)));
        safetyRules.votes().forEach(vote -> live.add(new Entry.Signed(vote)));
        blocks.forEach(block -> live.add(new Entry.Stored(block)));
        now.recentCertificates().forEach(certificate -> live.add(new Entry.Held(certificate)));
        evidenceGossip.pooled().forEach(evidence -> live.add(new Entry.PooledEvidence(evidence)));
        return live;
    }

    void storeCertificate(Certificate certificate) {
        journal.append(new Entry.Held(certificate));
        // consensus.md, Persist before send: this replica's next vote may depend on a notarization or nullification, so
        // these need a sync. A finalization can wait for the next one, because a quorum's finalize votes are on disk
        // and losing it changes no decision.
        if (certificate.kind() != VoteKind.FINALIZE) {
            outbox.requireSync();
        }
        keep(certificate);
    }

    private void keep(Certificate certificate) {
        if (unarchived.size() == MAX_UNARCHIVED) {
            archive(List.of());
        }
        unarchived.add(certificate);
    }

    private void archive(List<Block> unfinal) {
        store.archive(List.copyOf(unarchived), unfinal);
        unarchived.clear();
    }

    void store(Block block) {
        storedBytes += block.header().bodySize();
        journal.append(new Entry.Stored(block));
        outbox.requireSync();
    }

    /** Returns the certificates that the block store lacks, which the caller writes with a final block. */
    List<Certificate> takeUnarchived() {
        List<Certificate> taken = List.copyOf(unarchived);
        unarchived.clear();
        return taken;
    }
}
