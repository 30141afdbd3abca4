package io.quorate.protocol.replica;

import io.quorate.protocol.consensus.Consensus;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Vote;
import java.util.List;

/** Gives each entry of the journal back to the parts that held it before the restart. */
record JournalRestorer(
        Consensus consensus, JournalKeeper keeper, EvidenceGossip evidenceGossip, KeyGuard keyGuard, BlockStore store) {
    /**
     * The number of certificates that are read from the store at a time. A page must be larger than one round, which
     * has at most three.
     */
    private static final int ARCHIVE_PAGE = 64;

    void restore(Entry entry) {
        switch (entry) {
            case Entry.Signed(Vote vote) -> {
                keeper.restore(vote);
                consensus.restore(vote);
            }
            case Entry.Held(Certificate certificate) -> {
                keeper.restore(certificate);
                consensus.restore(certificate);
            }
            case Entry.Stored stored -> consensus.restore(stored.block());
            case Entry.PooledEvidence pooled -> evidenceGossip.restore(pooled.evidence());
            case Entry.Silenced silenced -> keyGuard.restoreSilence(silenced);
            case Entry.Resumed(Round round) -> keeper.resume(round);
            case Entry.Doubt _ -> keyGuard.restoreDoubt();
            case Entry.Floor(Round floor) -> {
                keeper.raiseFloor(floor);
                restoreArchived(floor);
            }
        }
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
