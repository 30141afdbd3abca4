package io.quorate.protocol.consensus;

import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.EpochRules;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.NullifyReason;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The actions that consensus can take. They are performed in the order of the calls, and no message is sent before
 * everything that was persisted up to then is durable.
 */
public interface Effects {
    /** Returns the rules for the block after the last one that was committed. */
    EpochRules rules();

    /**
     * Casts a vote: has it signed, writes it to the journal, and sends it to all peers. Returns false and does nothing
     * if this replica's key is not in the set, or if the vote would contradict an earlier one.
     *
     * @param signed gets the vote at most once: before this method returns, or in a later step of this epoch
     */
    boolean cast(VoteSubject subject, Consumer<Vote> signed);

    /** Casts the leader's notarize vote for its own, stored block in the same way, and sends both as a proposal. */
    boolean propose(Block block, VoteSubject subject, Optional<Certificate> entry, Consumer<Vote> signed);

    /** Returns this replica's own votes of an epoch that are in the journal, above its floor. */
    List<Vote> signedIn(Epoch epoch);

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

    /** Reports the first proposal of a view. */
    void seen(BlockProposal proposal);

    /** Arms a timer. */
    void arm(Timer timer, Duration delay);

    /** Requests certificates of a round, first from {@code likely} if given. Repeated calls are cheap. */
    void requestCertificates(Round round, Optional<ValidatorIndex> likely);

    /** Requests the proposal of a round, first from a validator that has voted for it. */
    void requestProposal(Round round, ValidatorIndex voter);

    /** Requests a block, first from {@code likely} if given. Repeated calls are cheap. */
    void requestBlock(BlockId block, Optional<ValidatorIndex> likely);

    /** Returns false if neither this replica nor, by its status, any of its peers is connected to a validator. */
    boolean mayReach(ValidatorIndex validator);

    /** Returns whether the store holds a block as final. */
    boolean isFinal(BlockId block);

    /**
     * Commits a final block. Blocks are committed in the order of their heights, each with its own finalization if it
     * has one.
     */
    void commit(Block block, Execution execution, Optional<Certificate> finalization, Optional<EpochStart> next);

    /** Returns the validator set of an epoch, or nothing if the store lacks it or cannot read it. */
    Optional<ValidatorSet> storedSet(Epoch epoch);

    /** Returns the finalization that is stored as the proof of an epoch, if there is one and it can be read. */
    Optional<Certificate> storedProof(Epoch epoch);

    /** Stores the finalization of a committed block as the proof of its epoch. See consensus.md, Epoch proofs. */
    void storeProof(Certificate finalization);

    /** Reports that a finalization was applied, so that every round up to its own is decided. */
    void decided(Certificate finalization);

    /**
     * Reports that a view was entered, and tells its leader about pending transactions. Returns whether there are any.
     */
    boolean enter(Round round, ValidatorIndex leader, Optional<Certificate> by, List<Block> inFlight, BlockTime now);

    /** Tells the leader of a round that this replica has started its timers. */
    void pass(Round round, ValidatorIndex leader);

    /** Returns the pending transactions in the order in which a block should take them. */
    Iterable<Transaction> pending();

    /** Returns whether much fewer transactions are pending than lately, not counting those of blocks that are not final. */
    boolean expectsMoreTransactions(int inFlight);

    /** Removes transactions from the mempool, because this replica's block could hold none of them. */
    void dropPending(List<Transaction> transactions);

    /** Reports evidence of misbehaviour, which may be known already. */
    void reportEvidence(Evidence evidence);

    /** Reports that a vote was counted for the first time. */
    void counted(Vote vote);

    /** Reports that a proposal is invalid, so that this replica will vote to nullify its view. */
    void invalid(BlockProposal proposal, Rejection rejection);

    /** Reports that a view up to the current one was nullified, and why this replica gave it up. */
    void nullified(Round round, ValidatorIndex leader, NullifyReason reason);

    /** Reports that a block which this replica built with these transactions was notarized. */
    void proposalAccepted(Round round, List<Transaction> transactions);

    /**
     * Reports that the view of such a block was nullified, and that more than a third of the power never voted for the
     * block.
     */
    void proposalRejected(Round round, List<Transaction> transactions, BlockTime now);

    /**
     * Reports that this replica leads a round but could not execute its own block, which is a bug. The culprit must be
     * removed from the pending transactions. If there is no culprit, nothing is proposed.
     */
    void proposalFailed(Round round, Optional<Transaction> culprit, String reason);
}
