package io.quorate.protocol.ingress;

import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.Vote;
import java.util.List;

/** Estimates how much memory a message takes while it waits in a buffer. */
public final class MessageFootprint {
    /** Memory of a message without its transactions and signatures. */
    private static final long MESSAGE_BYTES = 512;

    /** Memory of a vote, or of a subject with its voters. */
    private static final long VOTE_BYTES = 384;

    /** The numbers above include a signature of this length. */
    private static final int SHORT_SIGNATURE_BYTES = 64;

    private MessageFootprint() {}

    /** Estimated memory use in bytes. It is computed from the actual content, not from what a block's header states. */
    public static long of(Message message) {
        return content(message)
                + message.carriedVote().map(vote -> excess(vote.signature())).orElse(0L);
    }

    private static long excess(Signature signature) {
        return Math.max(0, signature.length() - SHORT_SIGNATURE_BYTES);
    }

    private static long excess(List<Vote> votes) {
        return votes.stream().mapToLong(vote -> excess(vote.signature())).sum();
    }

    private static long content(Message message) {
        if (message instanceof Message.ProposalMessage proposalMessage) {
            return bytes(proposalMessage.proposal().block().transactions())
                    + proposalMessage.entry().map(MessageFootprint::bytes).orElse(0L);
        } else if (message instanceof Message.BlockResponse blockResponse) {
            return bytes(blockResponse.block().transactions())
                    + blockResponse.finalization().map(MessageFootprint::bytes).orElse(0L);
        } else if (message instanceof Message.TransactionsMessage transactionsMessage) {
            return bytes(transactionsMessage.transactions());
        } else if (message instanceof Message.CertificateMessage certificateMessage) {
            return bytes(certificateMessage.certificate());
        } else if (message instanceof Message.EvidenceMessage evidenceMessage) {
            return bytes(evidenceMessage.evidence());
        } else if (message instanceof Message.HistoryResponse historyResponse) {
            List<Vote> votes = historyResponse.answer().votes();
            return MESSAGE_BYTES + votes.size() * VOTE_BYTES + excess(votes) + excess(historyResponse.signature());
        } else if (message instanceof Message.HistoryRequest request) {
            return MESSAGE_BYTES + request.query().validator().length() + excess(request.signature());
        } else if (message instanceof Message.StatusMessage statusMessage) {
            return bytes(statusMessage.status());
        }
        return MESSAGE_BYTES;
    }

    private static long bytes(Status status) {
        long subjects = status.dissent().size()
                + status.views().stream().mapToLong(view -> view.votes().size()).sum();
        return MESSAGE_BYTES + (status.views().size() + subjects) * VOTE_BYTES;
    }

    private static long bytes(Evidence evidence) {
        if (evidence instanceof Evidence.InvalidTransaction invalid) {
            return bytes(List.of(invalid.transaction()));
        } else if (evidence instanceof Evidence.ConflictingCertificates certificates) {
            return bytes(certificates.first()) + bytes(certificates.second());
        }
        return MESSAGE_BYTES + excess(evidence.votes());
    }

    private static long bytes(List<Transaction> transactions) {
        long bytes = MESSAGE_BYTES;
        for (Transaction transaction : transactions) {
            bytes += transaction.footprint();
        }
        return bytes;
    }

    private static long bytes(Certificate certificate) {
        return MESSAGE_BYTES
                + certificate.signatures().stream()
                        .mapToLong(signature -> MESSAGE_BYTES / 8 + signature.length())
                        .sum();
    }
}
