package io.quorate.protocol.consensus;

import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The actions that consensus can take. They are performed in the order of the calls, and no message is sent before
 * everything that was persisted up to then is durable.
 */
public interface Effects {

    /**
     * Casts a vote: has it signed, writes it to the journal, and sends it to all peers. Returns false and does nothing
     * if this replica's key is not in the set, or if the vote would contradict an earlier one.
     *
     * @param signed gets the vote at most once: before this method returns, or in a later step of this epoch
     */
    boolean cast(VoteSubject subject, Consumer<Vote> signed);

    /** Casts the leader's notarize vote for its own, stored block in the same way, and sends both as a proposal. */
    boolean propose(Block block, VoteSubject subject, Optional<Certificate> entry, Consumer<Vote> signed);

    /** Sends a vote again that was cast and persisted earlier. */
    void resend(Vote vote);

    /** Sends one of this replica's own proposals again that was persisted earlier. */
    void resend(BlockProposal proposal, Optional<Certificate> entry);

    /** Sends a certificate to all again. */
    void resend(Certificate certificate);

    /** Persists a certificate that was formed here or received for the first time. */
    void storeCertificate(Certificate certificate);

    /** Persists a block that is not final, because this replica votes for it or holds a certificate of it. */
    void store(Block block);

    /** Arms a timer. */
    void arm(Timer timer, Duration delay);

    /** Keeps what is needed to serve the first proposal of a view. */
    void keepProposal(BlockProposal proposal);

    /**
     * Commits a final block. Blocks are committed in the order of their heights, each with its own finalization if it
     * has one.
     */
    void commit(Block block, Execution execution, Optional<Certificate> finalization, Optional<EpochStart> next);

    /** Stores the finalization of a committed block as the proof of its epoch. See consensus.md, Epoch proofs. */
    void storeProof(Certificate finalization);

    /** Closes every round up to that of a finalization that was applied: nothing is signed there any more. */
    void decided(Certificate finalization);

    /** Pools and sends evidence of misbehaviour, which may be known already. */
    void reportEvidence(Evidence evidence);
}
