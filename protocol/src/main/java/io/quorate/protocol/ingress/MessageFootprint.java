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
    /** The memory of a message without its transactions and signatures. */
    private static final long MESSAGE_BYTES = 512;

    /** The memory of a vote, or of a subject with its voters. */
    private static final long VOTE_BYTES = 384;

    /** The memory of a hash in a list. */
    private static final long NAME_BYTES = 80;

    /** The numbers above include a signature of this length. */
    private static final int SHORT_SIGNATURE_BYTES = 64;

    private MessageFootprint() {}

    /**
     * Returns the estimated memory use in bytes. It is computed from the actual content, not from what a block's header
     * states.
     */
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
        return switch (message) {
            case Message.ProposalMessage proposal ->
                bytes(proposal.proposal().block().transactions())
                        + proposal.entry().map(MessageFootprint::bytes).orElse(0L);
            case Message.BlockResponse response ->
                bytes(response.block().transactions())
                        + response.finalization().map(MessageFootprint::bytes).orElse(0L);
            case Message.CompactProposal proposal ->
                MESSAGE_BYTES
                        + proposal.names().size() * NAME_BYTES
                        + proposal.entry().map(MessageFootprint::bytes).orElse(0L);
            case Message.BlockTransactions answer -> bytes(answer.transactions());
            case Message.BlockRequest request ->
                MESSAGE_BYTES + request.positions().length();
            case Message.HistoryRequest request ->
                MESSAGE_BYTES + request.query().validator().length() + excess(request.signature());
            case Message.HistoryResponse response -> {
                List<Vote> votes = response.answer().votes();
                yield MESSAGE_BYTES + votes.size() * VOTE_BYTES + excess(votes) + excess(response.signature());
            }
            case Message.TransactionsMessage sent -> bytes(sent.transactions());
            case Message.CertificateMessage sent -> bytes(sent.certificate());
            case Message.EvidenceMessage sent -> bytes(sent.evidence());
            case Message.StatusMessage sent -> bytes(sent.status());
            case Message.VoteMessage _, Message.VoteRequest _, Message.RangeRequest _, Message.SnapshotMessage _ ->
                MESSAGE_BYTES;
        };
    }

    private static long bytes(Status status) {
        return MESSAGE_BYTES + (long) status.minorityVotes().size() * VOTE_BYTES;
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
