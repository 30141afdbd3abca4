package io.quorate.protocol.replica;

import io.quorate.protocol.consensus.Consensus;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Round;
import java.util.List;

/** Gives each entry of the journal back to the parts that held it before the restart. */
record JournalRestorer(
        Consensus consensus, JournalKeeper keeper, EvidenceGossip evidenceGossip, KeyGuard keyGuard, BlockStore store)
        implements Entry.Visitor {
    /**
     * The number of certificates that are read from the store at a time. A page must be larger than one round, which
     * has at most three.
     */
    private static final int ARCHIVE_PAGE = 64;

    void restore(Entry entry) {
        entry.accept(this);
    }

    @Override
    public void onSigned(Entry.Signed entry) {
        keeper.restore(entry.vote());
        consensus.restore(entry.vote());
    }

    @Override
    public void onHeld(Entry.Held entry) {
        keeper.restore(entry.certificate());
        consensus.restore(entry.certificate());
    }

    @Override
    public void onStored(Entry.Stored entry) {
        consensus.restore(entry.block());
    }

    @Override
    public void onPooledEvidence(Entry.PooledEvidence entry) {
        evidenceGossip.restore(entry.evidence());
    }

    @Override
    public void onSilenced(Entry.Silenced entry) {
        keyGuard.restoreSilence(entry);
    }

    @Override
    public void onResumed(Entry.Resumed entry) {
        keeper.resume(entry.round());
    }

    @Override
    public void onDoubt(Entry.Doubt entry) {
        keyGuard.restoreDoubt();
    }

    @Override
    public void onFloor(Entry.Floor entry) {
        keeper.raiseFloor(entry.round());
        restoreArchived(entry.round());
    }

    /**
     * Restores what compaction has moved from the journal to the block store: the certificates between finality and the
     * floor, and empty blocks.
     */
    private void restoreArchived(Round floor) {
        // consensus.md, Persist before send: this replica's votes depend on these certificates, so it must still be
        // able to serve them.
        Round from = consensus.state().finalized();
        boolean more = floor.isAfter(from);
        while (more) {
            List<Certificate> page = store.certificates(from, ARCHIVE_PAGE).stream()
                    .filter(certificate -> !certificate.round().isAfter(floor))
                    .toList();
            page.forEach(consensus::restore);
            more = page.size() == ARCHIVE_PAGE;
            if (more) {
                from = page.get(ARCHIVE_PAGE - 1).round();
            }
        }
        store.unfinal(consensus::restore);
    }
}
