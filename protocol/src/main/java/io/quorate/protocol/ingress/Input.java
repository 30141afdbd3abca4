package io.quorate.protocol.ingress;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.codec.SnapshotContent;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SignerReply;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.Vote;
import java.util.List;
import java.util.Optional;

/**
 * An input of a replica: everything that can change its state. Inputs are plain data, so the simulator can produce the
 * same ones as a node.
 */
public sealed interface Input {

    /** A peer has connected. The key is the consensus key that the peer has proved to hold, if any. */
    record Connected(PeerId peer, Optional<PublicKey> validator) implements Input {}

    /** A peer disconnected. */
    record Disconnected(PeerId peer) implements Input {}

    /** A timer fired. */
    record Fired(Timer timer) implements Input {}

    /** A remote signer has begun to serve this node. The signatures of its stored votes are verified. */
    record SignerOpened(List<SignerReply.HeldKey> keys) implements Input {
        public SignerOpened {
            keys = List.copyOf(keys);
        }
    }

    /** A remote signer has answered a request. The signature is verified. */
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

    /** A peer has sent an invalid message, for which it is penalized. */
    record InvalidMessage(PeerId from, PeerFault peerFault, String reason) implements Input {}

    /**
     * A peer's message that {@link Ingress} accepted.
     *
     * @param known whether the replica had the certificate of the message's subject already, or knew the offence that
     *     the message proves; of a status, whether the replica had come as far as its sender
     */
    record Received(PeerId from, Message message, boolean known, Content content) implements Input {
        /** Returns whether the message only repeats what the replica knows. It was not verified. */
        public boolean isRepeated() {
            return content instanceof Content.Repeated;
        }

        /**
         * Returns whether the message should wake the replica. Any other message waits for the next step, which comes
         * with the next tick at the latest.
         */
        public boolean isUrgent() {
            // In an idle network most messages are statuses, which can wait. A status that shows a
            // missing certificate cannot (consensus.md, Repair).
            return !isRepeated() && !(known && message instanceof Message.StatusMessage);
        }
    }

    /** What a message means for the replica, with the parts that ingress has verified. */
    sealed interface Content {

        /** Content that only repeats what the replica knows. It was not verified, and must not be trusted. */
        sealed interface Repeated extends Content {}

        /** A vote for a subject of which the replica holds a certificate. */
        record LateVote(Vote vote) implements Repeated {}

        /** A certificate for a subject of which the replica holds one, perhaps with other signers. */
        record KnownCertificate(Certificate certificate) implements Repeated {}

        /** Evidence of an offence that the replica knows. */
        record KnownEvidence(Evidence evidence) implements Repeated {}

        /** The vote of a {@link Message.VoteMessage}. */
        record NewVote(Verified<Vote> vote) implements Content {}

        /**
         * A vote that was not verified, because the verified votes before it are expected to complete its quorum. See
         * {@link ExpectedQuorums}.
         */
        record SurplusVote(Vote vote) implements Content {}

        /** The proposal of a {@link Message.ProposalMessage}, and the certificate with it if that is new and useful. */
        record NewProposal(Verified<CheckedProposal> proposal, Optional<Verified<Certificate>> entry)
                implements Content {}

        /**
         * The vote and the certificate of a proposal whose block was not verified, and must not be used. See {@link
         * ProposalFilter}.
         */
        record ProposalVote(Verified<Vote> vote, Optional<Verified<Certificate>> entry) implements Content {}

        /** The vote and the certificate of a proposal whose body is the sender's fault. The vote may be evidence. */
        record VoteWithBadBody(ProposalVote vote, PeerFault peerFault, String reason) implements Content {}

        /**
         * The vote and the certificate of a {@link Message.CompactProposal} whose names match its header.
         *
         * @param received the named transactions that peers have just delivered, which are not verified
         */
        record NewCompactProposal(
                Verified<Vote> vote, Optional<Verified<Certificate>> entry, List<Transaction> received)
                implements Content {}

        /** The transactions are not verified until their block is. */
        record RequestedTransactions(Message.BlockTransactions answer) implements Content {}

        /** The certificate of a {@link Message.CertificateMessage}. */
        record NewCertificate(Verified<Certificate> certificate) implements Content {}

        /**
         * The transactions of a {@link Message.TransactionsMessage} that have passed every {@link TransactionCheck}.
         */
        record NewTransactions(List<Verified<Transaction>> transactions) implements Content {
            public NewTransactions {
                transactions = List.copyOf(transactions);
            }
        }

        /** The block of a {@link Message.BlockResponse}, and its finalization if that is new. */
        record NewBlock(Verified<CheckedBlock> block, Optional<Verified<Certificate>> finalization)
                implements Content {}

        /**
         * A block of a range that no certificate of its own names. Only the finalization, if that is new, was verified.
         */
        record UnprovenBlock(Block block, Optional<Verified<Certificate>> finalization) implements Content {}

        /** The evidence of a {@link Message.EvidenceMessage}. */
        record NewEvidence(Verified<Evidence> evidence) implements Content {}

        /** The well-formed content of a {@link Message.SnapshotMessage}. */
        record Snapshot(SnapshotContent content) implements Content {}

        /** The status of the peer. A status is not signed, so it is only the peer's claim. */
        record PeerStatus(Status status) implements Content {}

        /** The peer asks for the certificates of a round, or for its votes if there is no certificate. */
        record VotesRequested(Round round) implements Content {}

        /** The peer asks for a block by its id. */
        record BlockRequested(Message.BlockRequest request) implements Content {}

        /** A validator that has started asks which of its votes this replica holds. Its signature is verified. */
        record HistoryRequested(Message.HistoryRequest request) implements Content {}

        /** A validator answers such a request. Its signature and the votes in the answer are verified. */
        record HistoryAnswered(Message.HistoryResponse response) implements Content {}

        /** The message is not meant for a replica. */
        record Ignored() implements Content {}
    }
}
