package io.quorate.protocol.ingress;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.SignerReply;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.Vote;
import java.util.List;
import java.util.Optional;

/** An input of a replica. Inputs are plain data, so that they can be recorded and replayed. */
public sealed interface Input {
    /** A peer connected; {@code validator} is the consensus key that it proved to hold, if any. */
    record Connected(PeerId peer, Optional<PublicKey> validator) implements Input {}

    /** A peer disconnected. */
    record Disconnected(PeerId peer) implements Input {}

    /** A timer fired. */
    record Fired(Timer timer) implements Input {}

    /** The signer began to serve this node. The signatures of its stored votes are verified. */
    record SignerOpened(List<SignerReply.HeldKey> keys) implements Input {
        public SignerOpened {
            keys = List.copyOf(keys);
        }
    }

    /** The signer answered a request. The signature is verified. */
    record Signed(SigningRequest request, Signature signature) implements Input {}

    /**
     * Transactions of clients that have passed every {@link TransactionCheck}. They are added together: if a block has
     * room for all of them, it holds all or none.
     */
    record Submitted(List<Verified<Transaction>> transactions) implements Input {
        public Submitted {
            transactions = List.copyOf(transactions);
        }
    }

    /** A peer's message is invalid. */
    record InvalidMessage(PeerId from, PeerFault peerFault, String reason) implements Input {}

    /**
     * A peer's message that {@link Ingress} accepted.
     *
     * @param known whether the replica had the certificate of the message's subject already, or knew the offence that
     *     the message proves
     */
    record Received(PeerId from, Message message, boolean known, Content content) implements Input {
        /** Whether the message only repeats what the replica knows. It was not verified. */
        public boolean isRepeated() {
            return known && content instanceof Content.Unverified;
        }

        /** Whether to wake the replica. Otherwise the message may wait for the next step, at the latest for a tick. */
        public boolean isUrgent() {
            // In an idle network most messages are statuses, and their answers can wait.
            return !isRepeated() && !(message instanceof Message.StatusMessage);
        }
    }

    /** The verified parts of a message. */
    sealed interface Content {
        /** The message has no parts to verify, or it is a {@linkplain Received#isRepeated repeated} one. */
        record Unverified() implements Content {}

        /** The vote of a {@link Message.VoteMessage}. */
        record NewVote(Verified<Vote> vote) implements Content {}

        /** An unverified vote that the replica is not expected to need, given the verified ones before it. */
        record SurplusVote(Vote vote) implements Content {}

        /** The proposal of a {@link Message.ProposalMessage}, and the certificate with it if that is new and useful. */
        record NewProposal(Verified<CheckedProposal> proposal, Optional<Verified<Certificate>> entry)
                implements Content {}

        /** The same without the block, which was not verified and must not be used. */
        record ProposalVote(Verified<Vote> vote, Optional<Verified<Certificate>> entry) implements Content {}

        /** The certificate of a {@link Message.CertificateMessage}. */
        record NewCertificate(Verified<Certificate> certificate) implements Content {}

        /** The transactions of a {@link Message.TransactionsMessage} that have passed every {@link TransactionCheck}. */
        record NewTransactions(List<Verified<Transaction>> transactions) implements Content {
            public NewTransactions {
                transactions = List.copyOf(transactions);
            }
        }

        /** The block of a {@link Message.BlockResponse}, and its finalization if that is new. */
        record NewBlock(Verified<CheckedBlock> block, Optional<Verified<Certificate>> finalization)
                implements Content {}

        /** The evidence of a {@link Message.EvidenceMessage}. */
        record NewEvidence(Verified<Evidence> evidence) implements Content {}

        /** The well-formed content of a {@link Message.SnapshotMessage}. */
        record Snapshot(SnapshotContent content) implements Content {}
    }
}
