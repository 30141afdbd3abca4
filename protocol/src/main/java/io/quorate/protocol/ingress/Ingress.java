package io.quorate.protocol.ingress;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The ingress of a replica: turns each message of a peer into an input, or holds it until its epoch begins.
 *
 * <p>Runs on other threads than the replica's, so that invalid messages cost the replica nothing. Thread-safe.
 */
public final class Ingress {
    /** The memory for held messages where no budget is given, as in a simulation. */
    static final long HELD_BYTES = 24L << 20;

    private final MessageVerifier verifier;
    private final Knowledge replica;
    private final HeldMessages held;
    private final TransactionAdmission admission;

    /**
     * What a replica knows already, so that messages about it are not verified again. May be slightly out of date: then
     * a message is verified needlessly, or a block is fetched that came with its proposal.
     */
    public interface Knowledge {
        /** The known validator sets. */
        EpochSets epochSets();

        /** Whether a certificate with this subject is held. */
        boolean holds(Subject subject);

        /** Whether the offence that this unverified evidence claims to prove is known. */
        boolean knows(Evidence evidence);

        /** The round of the finalized head. */
        Round finalized();

        /** The current round. Its epoch is never before the latest of {@link #epochSets}. */
        Round round();

        /** The leader of a round; empty if the round is outside the window in which proposals are accepted. */
        Optional<ValidatorIndex> leader(Round round);

        /** The mempool refuses transactions that expire before this time. */
        BlockTime time();
    }

    /** The memory that held messages may take. */
    public interface Memory {
        /** Reports that they take this many bytes now; false if that is too many. Never false for fewer than before. */
        boolean resize(long bytes);
    }

    /** The ingress of a replica that shares its memory with nothing else. */
    public Ingress(Verifier verifier, Predicate<PublicKey> own, Knowledge replica, TransactionCheck check) {
        this(verifier, own, replica, check, bytes -> bytes <= HELD_BYTES);
    }

    /**
     * The ingress of one replica.
     *
     * @param own whether a key is one of the replica's; votes of these keys are always verified
     */
    public Ingress(
            Verifier verifier, Predicate<PublicKey> own, Knowledge replica, TransactionCheck check, Memory memory) {
        this.verifier =
                new MessageVerifier(verifier, own, new ProposalFilter(replica), new ExpectedQuorums(own, replica));
        this.replica = replica;
        this.held = new HeldMessages(memory);
        this.admission = new TransactionAdmission(verifier, check);
    }

    /** Whether {@link #receive} reads the state and runs modules for this message, and so may take long. */
    public static boolean readsState(Message message) {
        return message instanceof Message.TransactionsMessage batch
                && !batch.transactions().isEmpty();
    }

    /**
     * Reduces a message to what is still useful. For rounds at or below finality, only the vote of a proposal is, since
     * it may prove an equivocation. So an old proposal costs one signature check. Expired transactions cost none; they
     * are not a fault, since the sender may have been paused, or its clock may differ.
     */
    public Message reduce(Message message) {
        if (message instanceof Message.TransactionsMessage batch) {
            BlockTime time = replica.time();
            // consensus.md, Idle: the round counts even if no transaction is left
            return new Message.TransactionsMessage(
                    batch.round(),
                    batch.transactions().stream()
                            .filter(transaction -> !time.isAfter(transaction.expiry()))
                            .toList());
        }
        return message instanceof Message.ProposalMessage proposalMessage
                        && !proposalMessage.proposal().round().isAfter(replica.finalized())
                ? new Message.VoteMessage(proposalMessage.proposal().vote())
                : message;
    }

    /** Number of signatures that {@link #receive} would check now, at most. Checks none itself. */
    public int cost(Message message) {
        return verifier.cost(message, isKnown(message));
    }

    /**
     * Verifies a message. The input is {@link Input.Received} or {@link Input.InvalidMessage}. It is empty if the message
     * belongs to an epoch whose validator set is unknown: then the message is held if it may become useful.
     */
    public Optional<Input> receive(PeerId from, Message received) {
        return receive(from, received, AdmissionMeter.NONE);
    }

    /** Like {@link #receive(PeerId, Message)}, and charges for the admission of pending transactions. */
    public Optional<Input> receive(PeerId from, Message received, AdmissionMeter meter) {
        Message message = reduce(received);
        EpochSets sets = replica.epochSets();
        Verdict<Input.Received> verdict = message instanceof Message.TransactionsMessage batch
                ? admit(from, batch, meter)
                : verifier.verify(from, message, isKnown(message), sets);
        if (verdict instanceof Verdict.Accepted<Input.Received> accepted) {
            return Optional.of(accepted.verified().value());
        }
        if (verdict instanceof Verdict.Invalid<Input.Received> rejected) {
            return Optional.of(new Input.InvalidMessage(from, rejected.peerFault(), rejected.reason()));
        }
        HeldMessages.Held early = new HeldMessages.Held(
                ((Verdict.Undecided<Input.Received>) verdict).epoch(), from, message, MessageFootprint.of(message));
        if (!HeldMessages.isUseful(early.epoch(), sets.latest(), message)) {
            return Optional.empty();
        }
        held.add(early);
        // The epoch may have begun in the meantime, and its held messages may be taken already.
        return !early.epoch().isAfter(replica.epochSets().latest()) && held.remove(early)
                ? receive(from, message)
                : Optional.empty();
    }

    private Verdict<Input.Received> admit(PeerId from, Message.TransactionsMessage batch, AdmissionMeter meter) {
        return admission.admit(batch.transactions(), replica.time(), meter).map(admitted -> {
            List<Transaction> kept = admitted.value().transactions().stream()
                    .map(Verified::value)
                    .toList();
            return new Input.Received(
                    from, new Message.TransactionsMessage(batch.round(), kept), false, admitted.value());
        });
    }

    /** Called when a block became final, so that its transactions need no longer be remembered. */
    public void finalized(Block block) {
        admission.finalized(block);
    }

    private boolean isKnown(Message message) {
        return message instanceof Message.EvidenceMessage accusation
                ? replica.knows(accusation.evidence())
                : certified(message).filter(replica::holds).isPresent();
    }

    /** The subject of a message, or of the certificate that comes with it. */
    private static Optional<Subject> certified(Message message) {
        return switch (message.kind()) {
            case VOTE -> Optional.of(((Message.VoteMessage) message).vote().subject());
            case CERTIFICATE ->
                Optional.of(((Message.CertificateMessage) message).certificate().subject());
            case PROPOSAL -> ((Message.ProposalMessage) message).entry().map(Certificate::subject);
            case BLOCK_RESPONSE ->
                ((Message.BlockResponse) message).finalization().map(Certificate::subject);
            case TRANSACTIONS,
                    STATUS,
                    VOTE_REQUEST,
                    BLOCK_REQUEST,
                    RANGE_REQUEST,
                    EVIDENCE,
                    HISTORY_REQUEST,
                    HISTORY_RESPONSE,
                    SNAPSHOT -> Optional.empty();
        };
    }

    /**
     * Decodes a message for snapshot sync, which also runs without a replica. Its proofs are verified there, since they
     * depend on what was asked. The input is {@link Input.Received} or {@link Input.InvalidMessage}.
     */
    public static Input snapshot(PeerId from, Message.SnapshotMessage message) {
        try {
            return new Input.Received(
                    from, message, false, new Input.Content.Snapshot(SnapshotContent.decode(message.content())));
        } catch (IllegalArgumentException e) {
            return new Input.InvalidMessage(from, PeerFault.MALFORMED, String.valueOf(e.getMessage()));
        }
    }

    /** Hands out the held messages in order of arrival. Call this when an epoch begins, and receive them again. */
    public void releaseHeld(BiConsumer<PeerId, Message> each) {
        held.takeAll().forEach(message -> each.accept(message.from(), message.message()));
    }

    /** Drops the held messages of a disconnected peer. */
    public void forget(PeerId peer) {
        held.forget(peer);
    }

    /** Number of messages held for a future epoch. */
    public int held() {
        return held.count();
    }

    /** Number of messages that were dropped so far, since too many were held. */
    public long dropped() {
        return held.dropped();
    }
}
