package io.quorate.protocol.port;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.NullifyReason;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SigningChange;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.util.List;
import java.util.Optional;

/** Is notified of events, for logs, metrics and clients. Methods must return at once, and cannot affect the replica. */
public interface Observer {
    /** A view was entered; {@code leader} leads it. */
    default void entered(Round round, ValidatorIndex leader, Optional<Certificate> by) {}

    /**
     * A proposal of this round was seen for the first time, or made by this replica. Only the leader's signature is
     * checked: every field of the header may be false.
     */
    default void proposed(Round round, ValidatorIndex leader, Block block) {}

    /** This replica cast a vote. */
    default void cast(Vote vote) {}

    /** A vote of any validator was counted. */
    default void counted(Vote vote) {}

    /**
     * A vote was received from its author, but its subject had a certificate already. It was neither verified nor
     * counted, and only shows that its author is alive.
     */
    default void heard(Vote vote) {}

    /** A certificate was formed or received. */
    default void certified(Certificate certificate) {}

    /** A view was nullified. Views that the replica only passes while it catches up are not reported. */
    default void nullified(Round round, ValidatorIndex leader, NullifyReason reason) {}

    /** This validator has begun or stopped to sign, or waits for something else or for another time before it signs. */
    default void signingChanged(SigningChange change) {}

    /** This replica refused to sign a vote, since it would contradict an earlier one. */
    default void refused(VoteSubject subject, Rejection rejection) {}

    /** The proposal that {@code leader} signed was found invalid. Its header may name anybody. */
    default void invalid(Round round, ValidatorIndex leader, Block block, Rejection rejection) {}

    /**
     * This replica leads a round but could not execute its own block, which is a bug. The culprit is dropped from the
     * pending transactions. Without a culprit, nothing is proposed.
     */
    default void unproposable(Round round, Optional<TransactionId> culprit, String reason) {}

    /** A validator is proven to have misbehaved. Called once for each offence that is not on chain yet. */
    default void evidenceFound(Evidence evidence) {}

    /** The offence that this verified evidence proves is known: further evidence of it need not be verified. */
    default void known(Evidence evidence) {}

    /**
     * A block became final; called in height order, once clients may be told. The block and this replica's votes are
     * durable, but the finalization need not be: see consensus.md, Persist before send.
     */
    default void finalized(
            Round round,
            Block block,
            List<TransactionResult> results,
            List<Application.Event> events,
            Optional<Certificate> certificate) {}

    /** Another node runs with this replica's key, so this replica stops signing; {@code proof} says why. */
    default void silenced(String proof) {}

    /** The halt height is final, and a quorum has reported it: the replica may be stopped. */
    default void halted(Height height) {}

    /** A client's transaction was added to the mempool, or refused. */
    default void submitted(TransactionId id, Optional<Rejection> rejection) {}

    /** A transaction of a client or a peer was added to the mempool. */
    default void pooled(Transaction transaction) {}
}
