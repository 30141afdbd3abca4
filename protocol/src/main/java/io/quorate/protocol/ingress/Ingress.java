package io.quorate.protocol.ingress;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.VoteSubject;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Turns each message of a peer into an input of the replica.
 *
 * <p>Ingress runs on other threads than the replica, so that signatures are checked in parallel and invalid messages
 * cost the replica nothing. Thread-safe.
 */
public final class Ingress {

    private final MessageVerifier verifier;
    private final Knowledge replica;

    private final TransactionAdmission admission;
    private final BlockHeights heights;

    /**
     * What a replica knows already, so that messages about it are not verified again. The answers may be slightly out
     * of date. At worst a message is then verified needlessly, or a block is fetched although it came with its
     * proposal.
     */
    public interface Knowledge {
        /** Returns the known validator sets. */
        EpochSets epochSets();

        /** Returns whether a certificate with this subject is held. */
        boolean holds(VoteSubject subject);

        /** Returns whether the offence that this unverified evidence claims to prove is known. */
        boolean knows(Evidence evidence);

        /** Returns the round of the finalized head. */
        Round finalized();

        /** Returns the height of the finalized head. */
        Height height();

        /** Returns the current round. Its epoch is never before the latest of {@link #epochSets}. */
        Round round();

        /**
         * Returns the leader of a round, or nothing if the round is outside the window in which proposals are accepted.
         */
        Optional<ValidatorIndex> leader(Round round);

        /** Returns the replica's time. The mempool rejects transactions that expire before it. */
        BlockTime time();
    }

    /**
     * Creates the ingress of one replica.
     *
     * @param own whether a key is one of the replica's; votes of these keys are always verified
     */
    public Ingress(Verifier verifier, Predicate<PublicKey> own, Knowledge replica, TransactionCheck check) {
        this.heights = new BlockHeights(replica::height);
        this.verifier = new MessageVerifier(
                verifier.pausing(), own, new ProposalFilter(replica), new ExpectedQuorums(own, replica), heights);
        this.replica = replica;

        this.admission = new TransactionAdmission(verifier, check);
    }

    /** Returns whether {@link #receive} reads the state and runs modules for this message, and so may take long. */
    public static boolean readsState(Message message) {
        return message instanceof Message.TransactionsMessage batch
                && !batch.transactions().isEmpty();
    }

    /**
     * Removes the parts of a message that are no longer useful, before they cost a signature check.
     *
     * <p>Of a proposal for a round at or below finality only the vote remains, because it may prove an equivocation.
     * Expired transactions are removed. They are not a fault, because the sender may have been paused, or its clock may
     * differ.
     */
    public Message reduce(Message message) {
        if (message instanceof Message.TransactionsMessage batch) {
            BlockTime time = replica.time();
            return new Message.TransactionsMessage(
                    batch.round(),
                    batch.transactions().stream()
                            .filter(transaction -> !time.isAfter(transaction.expiry()))
                            .toList());
        }
        boolean isProposal = message instanceof Message.ProposalMessage || message instanceof Message.CompactProposal;
        if (isProposal && !message.carriedVote().orElseThrow().subject().round().isAfter(replica.finalized())) {
            return new Message.VoteMessage(message.carriedVote().orElseThrow());
        }
        return message;
    }

    /** Returns the most signatures that {@link #receive} would check for a message now. This method checks none. */
    public int cost(Message message) {
        return verifier.cost(message, isKnown(message));
    }

    /** Verifies a message without a pause and without a charge, and returns its {@linkplain #input input}. */
    public Optional<Input> receive(PeerId from, Message received) {
        return input(from, verify(from, received, AdmissionMeter.NONE).resumeUntil(() -> false));
    }

    /**
     * Begins to verify a message, and charges {@code meter} for the admission of transactions. The verdict may be
     * paused.
     */
    public VerificationResult<Input.Received> verify(PeerId from, Message received, AdmissionMeter meter) {
        Message message = reduce(received);
        return message instanceof Message.TransactionsMessage batch
                ? admit(from, batch, meter)
                : verifier.verify(from, message, isKnown(message), replica.epochSets());
    }

    /**
     * Returns {@link Input.Received} or {@link Input.InvalidMessage} for a verdict, or nothing if it is undecided or
     * paused.
     */
    public static Optional<Input> input(PeerId from, VerificationResult<Input.Received> verdict) {
        if (verdict instanceof VerificationResult.Accepted<Input.Received> accepted) {
            return Optional.of(accepted.verified().value());
        }
        if (verdict instanceof VerificationResult.Invalid<Input.Received> rejected) {
            return Optional.of(new Input.InvalidMessage(from, rejected.peerFault(), rejected.reason()));
        }
        return Optional.empty();
    }

    /** Returns the latest epoch whose messages can be verified. */
    public Epoch latestEpoch() {
        return replica.epochSets().latest();
    }

    private VerificationResult<Input.Received> admit(
            PeerId from, Message.TransactionsMessage batch, AdmissionMeter meter) {
        return admission.admit(batch.transactions(), replica.time(), meter).map(admitted -> {
            List<Transaction> kept = admitted.value().transactions().stream()
                    .map(Verified::value)
                    .toList();
            return new Input.Received(
                    from, new Message.TransactionsMessage(batch.round(), kept), false, admitted.value());
        });
    }

    /** Notes a final block, and forgets the checks of its transactions, which the state now rejects as replays. */
    public void finalized(Block block) {
        admission.finalized(block);
        heights.remember(block);
    }

    private boolean isKnown(Message message) {
        if (message instanceof Message.StatusMessage shown) {
            return !shown.status().round().isAfter(replica.round())
                    && !shown.status().finalizedRound().isAfter(replica.finalized());
        }
        return message instanceof Message.EvidenceMessage evidenceMessage
                ? replica.knows(evidenceMessage.evidence())
                : certified(message).filter(replica::holds).isPresent();
    }

    /** Returns the subject of a vote or certificate, or of the certificate that comes with a proposal or a block. */
    private static Optional<VoteSubject> certified(Message message) {
        return switch (message) {
            case Message.VoteMessage sent -> Optional.of(sent.vote().subject());
            case Message.CertificateMessage sent ->
                Optional.of(sent.certificate().subject());
            case Message.ProposalMessage _, Message.CompactProposal _ ->
                message.entry().map(Certificate::subject);
            case Message.BlockResponse response -> response.finalization().map(Certificate::subject);
            case Message.TransactionsMessage _,
                    Message.StatusMessage _,
                    Message.BlockTransactions _,
                    Message.VoteRequest _,
                    Message.BlockRequest _,
                    Message.RangeRequest _,
                    Message.EvidenceMessage _,
                    Message.HistoryRequest _,
                    Message.HistoryResponse _,
                    Message.SnapshotMessage _ -> Optional.empty();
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
}
