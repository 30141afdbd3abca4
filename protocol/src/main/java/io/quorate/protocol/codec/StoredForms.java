package io.quorate.protocol.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.codec.wire.Wire;
import io.quorate.protocol.protobuf.FieldLimits;
import io.quorate.protocol.protobuf.StrictReader;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Encodes and decodes objects that are stored on disk or exported: see {@code wire.proto}. Thread-safe.
 *
 * <p>Every decoder throws {@code IllegalArgumentException} with a reason for malformed bytes, and no other exception.
 */
public final class StoredForms {
    private static final FieldLimits FIELDS = WireFields.within(Limits.WIDEST);
    private static final StrictReader<Wire.Block> BLOCK = StrictReader.of(Wire.Block.getDefaultInstance(), FIELDS);
    private static final StrictReader<Wire.Certificate> CERTIFICATE =
            StrictReader.of(Wire.Certificate.getDefaultInstance(), FIELDS);
    private static final StrictReader<Wire.Vote> VOTE = StrictReader.of(Wire.Vote.getDefaultInstance(), FIELDS);
    private static final StrictReader<Wire.Proposal> PROPOSAL =
            StrictReader.of(Wire.Proposal.getDefaultInstance(), FIELDS);
    private static final StrictReader<Wire.ValidatorSet> VALIDATOR_SET =
            StrictReader.of(Wire.ValidatorSet.getDefaultInstance(), FIELDS);
    private static final StrictReader<Wire.Results> RESULTS =
            StrictReader.of(Wire.Results.getDefaultInstance(), FIELDS);
    private static final StrictReader<Wire.Receipt> RECEIPT =
            StrictReader.of(Wire.Receipt.getDefaultInstance(), FIELDS);
    private static final StrictReader<Wire.Steps> STEPS = StrictReader.of(Wire.Steps.getDefaultInstance(), FIELDS);
    private static final StrictReader<Wire.Evidence> EVIDENCE =
            StrictReader.of(Wire.Evidence.getDefaultInstance(), FIELDS);

    private static final byte[] SEAL = "quorate.receipt.v1".getBytes(StandardCharsets.US_ASCII);

    private StoredForms() {}

    /** A block's bytes. */
    public static byte[] encode(Block block) {
        return ToWire.block(block).toByteArray();
    }

    /** Reads a block. Whether the body matches the header is not checked. */
    public static Block block(byte[] bytes) {
        return FromWire.block(BLOCK.read(bytes));
    }

    /** Reads only the header of a block. The rest is not checked: it was when the block was written. */
    public static BlockHeader headerOf(byte[] block) {
        try {
            CodedInputStream in = CodedInputStream.newInstance(block);
            FromWire.require(
                    in.readTag() == (Wire.Block.HEADER_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED),
                    "a block does not begin with its header");
            return BlockHeader.fromBytes(in.readByteArray());
        } catch (IOException e) {
            throw new IllegalArgumentException("the header of a block is malformed", e);
        }
    }

    /** A certificate's bytes. */
    public static byte[] encode(Certificate certificate) {
        return ToWire.certificate(certificate).toByteArray();
    }

    /** Reads a certificate. */
    public static Certificate certificate(byte[] bytes) {
        return FromWire.certificate(CERTIFICATE.read(bytes));
    }

    /** A vote's bytes. */
    public static byte[] encode(Vote vote) {
        return ToWire.vote(vote).toByteArray();
    }

    /** Reads a vote. */
    public static Vote vote(byte[] bytes) {
        return FromWire.vote(VOTE.read(bytes));
    }

    /** A proposal's bytes. */
    public static byte[] encode(BlockProposal proposal) {
        return ToWire.proposal(proposal).toByteArray();
    }

    /** Reads a proposal. */
    public static BlockProposal proposal(byte[] bytes) {
        return FromWire.proposal(PROPOSAL.read(bytes));
    }

    /** A validator set's bytes. */
    public static byte[] encode(ValidatorSet set) {
        return ToWire.validatorSet(set).toByteArray();
    }

    /** Reads a validator set. */
    public static ValidatorSet validatorSet(byte[] bytes) {
        return FromWire.validatorSet(VALIDATOR_SET.read(bytes));
    }

    /** The bytes of a block's results, in ledger order. */
    public static byte[] encode(List<TransactionResult> results) {
        return ToWire.results(results).toByteArray();
    }

    /** Reads a block's results. */
    public static List<TransactionResult> results(byte[] bytes) {
        return FromWire.results(RESULTS.read(bytes));
    }

    /**
     * The bytes of evidence. Each proof has one encoding: the first reporter of a fault is determined by these bytes.
     */
    public static byte[] encode(Evidence evidence) {
        return ToWire.evidence(evidence).toByteArray();
    }

    /** A receipt's bytes: its protobuf form. */
    public static byte[] encode(Receipt receipt) {
        return ReceiptForm.toWire(receipt).toByteArray();
    }

    /** Reads a receipt. Only its format is checked. */
    public static Receipt receipt(byte[] bytes) {
        requireLength(bytes, Receipt.MAX_BYTES_WITH_PARTS);
        Receipt receipt = ReceiptForm.fromWire(RECEIPT.read(bytes));
        requireLength(bytes, receipt.maxBytes());
        return receipt;
    }

    private static void requireLength(byte[] receipt, int limit) {
        if (receipt.length > limit) {
            throw new IllegalArgumentException("a receipt has at most " + limit + " bytes");
        }
    }

    /** Encodes certified headers. */
    public static byte[] encodeSteps(List<Receipt.Step> steps) {
        return ReceiptForm.toWire(steps).toByteArray();
    }

    /** Reads certified headers. Only their format is checked. */
    public static List<Receipt.Step> steps(byte[] bytes) {
        return ReceiptForm.steps(STEPS.read(bytes));
    }

    /**
     * Computes a receipt's seal: SHA-256 over the tag "quorate.receipt.v1" and the receipt's bytes without the seal.
     */
    public static Hash seal(Receipt receipt) {
        return Sha256.hash(SEAL, ReceiptForm.unsealed(receipt).build().toByteArray());
    }

    /** Reads evidence. Signatures and limits are not checked. */
    public static Evidence evidence(byte[] bytes) {
        return FromWire.evidence(EVIDENCE.read(bytes));
    }
}
