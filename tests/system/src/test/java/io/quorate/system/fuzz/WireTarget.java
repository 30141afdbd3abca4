package io.quorate.system.fuzz;

import static io.quorate.system.fuzz.Oracles.canonical;

import com.google.protobuf.InvalidProtocolBufferException;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.codec.WireCodec;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.wire.TransactionWire;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** The messages of peers, and the evidence and transactions that also travel alone. */
final class WireTarget implements FuzzTarget {
    @Override
    public List<byte[]> seeds() throws IOException {
        return GoldenSeeds.of("{message-*,evidence-*,transaction}");
    }

    @Override
    public boolean accepts(byte[] input) {
        return canonical(input, WireCodec::decode, WireCodec::encode).isPresent()
                | canonical(input, StoredForms::evidence, StoredForms::encode).isPresent()
                | canonical(input, Transaction::fromBytes, WireTarget::rebuilt).isPresent();
    }

    /** A transaction keeps the bytes that it was read from, so only its fields show what our reader made of them. */
    private static byte[] rebuilt(Transaction transaction) {
        try {
            ByteBuffer salt = TransactionWire.TransactionBody.parseFrom(
                            TransactionWire.Transaction.parseFrom(transaction.bytes())
                                    .getBody())
                    .getSalt()
                    .asReadOnlyByteBuffer();
            return new Transaction.Draft(
                            transaction.chain(),
                            transaction.key(),
                            new Transaction.Salt(salt.getLong(), salt.getLong()),
                            transaction.expiry(),
                            transaction.operations())
                    .signed(transaction.signature())
                    .bytes();
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError("Protobuf refuses a transaction that we accept", e);
        }
    }
}
