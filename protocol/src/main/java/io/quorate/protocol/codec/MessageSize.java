package io.quorate.protocol.codec;

import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Transaction;
import java.util.List;
import java.util.Optional;

/** Estimates the length of a message on the wire, without encoding it. */
public final class MessageSize {
    /** The frame, the envelope and a subject. */
    private static final int ENVELOPE_BYTES = 120;

    /** The tag and length of a transaction or a signature. */
    private static final int FIELD_BYTES = 4;

    private MessageSize() {}

    /** Returns the estimate in bytes. Statuses, requests, evidence and signing histories count as an envelope only. */
    public static long of(Message message) {
        return ENVELOPE_BYTES
                + switch (message.kind()) {
                    case PROPOSAL -> {
                        Message.ProposalMessage sent = (Message.ProposalMessage) message;
                        yield of(sent.proposal().block(), sent.entry())
                                + sent.proposal().vote().signature().length();
                    }
                    case BLOCK_RESPONSE -> {
                        Message.BlockResponse response = (Message.BlockResponse) message;
                        yield of(response.block(), response.finalization());
                    }
                    case COMPACT_PROPOSAL -> {
                        Message.CompactProposal sent = (Message.CompactProposal) message;
                        yield BlockHeader.BYTES
                                + (long) sent.names().size() * (Hash.SIZE + FIELD_BYTES)
                                + sent.vote().signature().length()
                                + sent.entry().map(MessageSize::of).orElse(0L);
                    }
                    case BLOCK_TRANSACTIONS -> of(((Message.BlockTransactions) message).transactions());
                    case BLOCK_REQUEST ->
                        ((Message.BlockRequest) message).positions().length();
                    case VOTE ->
                        ((Message.VoteMessage) message).vote().signature().length();
                    case CERTIFICATE -> of(((Message.CertificateMessage) message).certificate());
                    case TRANSACTIONS -> of(((Message.TransactionsMessage) message).transactions());
                    case SNAPSHOT -> ((Message.SnapshotMessage) message).content().length;
                    case STATUS, VOTE_REQUEST, RANGE_REQUEST, EVIDENCE, HISTORY_REQUEST, HISTORY_RESPONSE -> 0;
                };
    }

    private static long of(Block block, Optional<Certificate> certificate) {
        return BlockHeader.BYTES + of(block.transactions()) + (certificate.isPresent() ? of(certificate.get()) : 0);
    }

    private static long of(List<Transaction> transactions) {
        return Block.bodySize(transactions) + (long) FIELD_BYTES * transactions.size();
    }

    private static long of(Certificate certificate) {
        return certificate.signatureBytes()
                + (long) FIELD_BYTES * certificate.signatures().size();
    }
}
