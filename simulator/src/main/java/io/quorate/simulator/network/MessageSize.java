package io.quorate.simulator.network;

import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Transaction;

/** Estimates the size of a message in bytes, for nodes with limited bandwidth. */
final class MessageSize {
    private static final int ENVELOPE = 120;
    private static final int HEADER = 400;

    private MessageSize() {}

    static int of(Message message) {
        if (message instanceof Message.ProposalMessage proposalMessage) {
            return ENVELOPE
                    + HEADER
                    + Block.bodySize(proposalMessage.proposal().block().transactions());
        }
        if (message instanceof Message.BlockResponse blockResponse) {
            return ENVELOPE + HEADER + Block.bodySize(blockResponse.block().transactions());
        }
        if (message instanceof Message.CertificateMessage certified) {
            return ENVELOPE
                    + certified.certificate().signatures().stream()
                            .mapToInt(Signature::length)
                            .sum();
        }
        if (message instanceof Message.TransactionsMessage passed) {
            return ENVELOPE
                    + passed.transactions().stream().mapToInt(Transaction::size).sum();
        }
        return ENVELOPE + (message instanceof Message.SnapshotMessage snapshot ? snapshot.content().length : 0);
    }
}
