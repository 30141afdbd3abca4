package io.quorate.protocol.codec;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.protocol.codec.wire.Wire;
import io.quorate.protocol.protobuf.StrictReader;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.MessageKind;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorSet;

/**
 * The maximum encoded length of each kind of message. It follows from the signature length of the chain's scheme, the
 * largest validator set, and the largest block that any epoch may allow. It is checked before anything is allocated
 * (network.md, Defence). Immutable, thread-safe.
 *
 * <p>The sums are upper bounds: a field takes its tag (1 byte) and a length (at most 5) or a number (at most 10).
 */
public final class Limits {
    /** Maximum body size that an epoch may allow, in bytes. */
    public static final int MAX_BODY_BYTES = Transaction.MAX_EVIDENCE_BYTES;

    /** Length of the shortest transaction, in bytes: the fixed parts and one empty operation. */
    public static final int MIN_TRANSACTION_BYTES = 156;

    /** Maximum number of transactions in a {@code TransactionsMessage}. */
    public static final int MAX_FORWARDED = Message.TransactionsMessage.MAX_COUNT;

    /** Maximum size of all transactions in a {@code TransactionsMessage}, in bytes; a single one may be longer. */
    public static final int MAX_FORWARDED_BYTES = Message.TransactionsMessage.MAX_BYTES;

    /** Maximum number of blocks in a {@code RangeRequest}. */
    public static final int MAX_RANGE = 1_000;

    /** Maximum length of a Merkle path: a header's transaction count has 31 bits. */
    static final int MAX_PATH = 31;

    /** Limits that hold for any chain: the longest signature of any scheme, and the largest body. */
    public static final Limits WIDEST =
            new Limits(Signature.MAX_BYTES, MAX_BODY_BYTES, MAX_BODY_BYTES / MIN_TRANSACTION_BYTES, ValidatorSet.LIMIT);

    private static final int NUMBER = 1 + 10;

    /**
     * Upper bound of what surrounds evidence in a transaction with an Ed25519 key: expiry, lengths, module and call.
     */
    private static final int EVIDENCE_ENVELOPE = MIN_TRANSACTION_BYTES + 64;

    private final int signatureBytes;
    private final int bodyBytes;
    private final int transactions;
    private final int validators;
    private final StrictReader<Wire.Envelope> reader;

    private Limits(int signatureBytes, int bodyBytes, int transactions, int validators) {
        this.signatureBytes = signatureBytes;
        this.bodyBytes = bodyBytes;
        this.transactions = transactions;
        this.validators = validators;
        this.reader = StrictReader.of(Wire.Envelope.getDefaultInstance(), WireFields.within(this));
    }

    /**
     * The limits of a chain with this signature scheme of votes. A message may be of any epoch, so they hold for all.
     */
    public static Limits of(SignatureScheme scheme) {
        return new Limits(
                scheme.signatureLength(), MAX_BODY_BYTES, Parameters.MAX_LIMITS.transactions(), ValidatorSet.LIMIT);
    }

    /**
     * Maximum length of a transaction with evidence, in bytes, on a chain with this signature scheme of votes. Each
     * epoch must allow a body of at least this size, since otherwise some misbehaviour could not be punished.
     */
    public static int evidenceTransaction(SignatureScheme votes) {
        return new Limits(votes.signatureLength(), 0, 0, ValidatorSet.LIMIT).evidenceTransaction();
    }

    /** Maximum length of an encoded message of a kind, in bytes. */
    public int bytes(MessageKind kind) {
        return field(
                switch (kind) {
                    case PROPOSAL -> field(proposal()) + field(certificate());
                    case VOTE -> vote();
                    case CERTIFICATE -> certificate();
                    case TRANSACTIONS ->
                        field(round())
                                + MAX_FORWARDED * field(0)
                                + Math.max(MAX_FORWARDED_BYTES, evidenceTransaction());
                    case STATUS -> status();
                    case VOTE_REQUEST -> round();
                    case BLOCK_REQUEST -> field(Hash.SIZE) + field(positions()) + NUMBER;
                    case COMPACT_PROPOSAL ->
                        field(BlockHeader.BYTES)
                                + transactions * field(Hash.SIZE)
                                + field(vote())
                                + field(certificate());
                    case BLOCK_TRANSACTIONS -> block();
                    case RANGE_REQUEST -> 2 * NUMBER;
                    case BLOCK_RESPONSE -> field(block()) + field(certificate()) + field(0);
                    case EVIDENCE -> evidence();
                    case HISTORY_REQUEST -> historyQuery() + field(signatureBytes);
                    case HISTORY_RESPONSE ->
                        historyQuery()
                                + field(PublicKey.MAX_BYTES)
                                + field(round())
                                + NUMBER
                                + HistoryAnswer.MAX_VOTES * field(vote())
                                + field(signatureBytes);
                    case SNAPSHOT -> Message.SnapshotMessage.MAX_BYTES;
                });
    }

    /** Maximum length of an encoded message of any kind, in bytes. */
    public int bytes() {
        int most = 0;
        for (MessageKind kind : MessageKind.values()) {
            most = Math.max(most, bytes(kind));
        }
        return most;
    }

    StrictReader<Wire.Envelope> reader() {
        return reader;
    }

    int signatureBytes() {
        return signatureBytes;
    }

    int transactions() {
        return transactions;
    }

    int positions() {
        return (transactions + Byte.SIZE - 1) / Byte.SIZE;
    }

    int validators() {
        return validators;
    }

    int round() {
        return 2 * NUMBER;
    }

    int subject() {
        return 2 * NUMBER + field(round()) + field(Hash.SIZE);
    }

    int vote() {
        return field(subject()) + NUMBER + field(signatureBytes);
    }

    int signers() {
        return NUMBER + field(Signers.byteLength(validators));
    }

    int certificate() {
        return field(subject()) + field(signers()) + validators * field(signatureBytes);
    }

    int block() {
        return field(BlockHeader.BYTES) + transactions * field(0) + bodyBytes;
    }

    int proposal() {
        return field(block()) + field(vote());
    }

    /** Maximum length of evidence: two of the largest certificates, or the longest transaction with its Merkle path. */
    private int evidence() {
        int path = field(vote())
                + field(BlockHeader.BYTES)
                + NUMBER
                + MAX_PATH * field(Hash.SIZE)
                + field(Transaction.MAX_BYTES);
        return field(Math.max(path, 2 * field(certificate())));
    }

    /**
     * Maximum length of a transaction with evidence, rounded up to whole KiB. A long key and its signature fit too:
     * each of the 2,000 signatures of the evidence takes 3 bytes less than {@link #field} counts.
     */
    int evidenceTransaction() {
        return (EVIDENCE_ENVELOPE + evidence() + 1023) / 1024 * 1024;
    }

    private int historyQuery() {
        return field(field(PublicKey.MAX_BYTES) + 2 * NUMBER + field(round()));
    }

    int voteHoldings() {
        return field(subject()) + field(signers());
    }

    private int status() {
        return 2 * field(round()) + NUMBER + field(signers()) + Status.MAX_MINORITY_SUBJECTS * field(voteHoldings());
    }

    private static int field(int bytes) {
        return 1 + 5 + bytes;
    }
}
