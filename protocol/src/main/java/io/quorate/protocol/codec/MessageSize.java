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
                + switch (message) {
                    case Message.ProposalMessage sent ->
                        of(sent.proposal().block(), sent.entry())
                                + sent.proposal().vote().signature().length();
                    case Message.BlockResponse response -> of(response.block(), response.finalization());
                    case Message.CompactProposal sent ->
                        BlockHeader.BYTES
                                + (long) sent.names().size() * (Hash.SIZE + FIELD_BYTES)
                                + sent.vote().signature().length()
                                + sent.entry().map(MessageSize::of).orElse(0L);
                    case Message.BlockTransactions answer -> of(answer.transactions());
                    case Message.BlockRequest request -> request.positions().length();
                    case Message.VoteMessage sent -> sent.vote().signature().length();
                    case Message.CertificateMessage sent -> of(sent.certificate());
                    case Message.TransactionsMessage sent -> of(sent.transactions());
                    case Message.SnapshotMessage snapshot -> snapshot.content().length;
                    case Message.StatusMessage _,
                            Message.VoteRequest _,
                            Message.RangeRequest _,
                            Message.EvidenceMessage _,
                            Message.HistoryRequest _,
                            Message.HistoryResponse _ -> 0;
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
