package io.quorate.protocol.codec;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.codec.wire.Wire;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Proposal;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Encodes and decodes objects that are stored on disk or exported: see {@code wire.proto}. Thread-safe.
 *
 * <p>Every decoder throws {@code IllegalArgumentException} with a reason for malformed bytes, and no other exception.
 */
public final class StoredForms {
    private static final Schema SCHEMA = Limits.WIDEST.schema();

    private static final byte[] SEAL = "quorate.receipt.v1".getBytes(StandardCharsets.US_ASCII);

    private StoredForms() {}

    /** A block's bytes. */
    public static byte[] encode(Block block) {
        return ToWire.block(block).toByteArray();
    }

    /** Reads a block. Whether the body matches the header is not checked. */
    public static Block block(byte[] bytes) {
        return FromWire.block(Parsing.parse(bytes, SCHEMA.block(), Wire.Block.parser()));
    }

    /** Reads only the header of a block. The rest is not checked: it was when the block was written. */
    public static BlockHeader headerOf(byte[] block) {
        return BlockHeader.fromBytes(Parsing.firstField(block));
    }

    /** A certificate's bytes. */
    public static byte[] encode(Certificate certificate) {
        return ToWire.certificate(certificate).toByteArray();
    }

    /** Reads a certificate. */
    public static Certificate certificate(byte[] bytes) {
        return FromWire.certificate(Parsing.parse(bytes, SCHEMA.certificate(), Wire.Certificate.parser()));
    }

    /** A vote's bytes. */
    public static byte[] encode(Vote vote) {
        return ToWire.vote(vote).toByteArray();
    }

    /** Reads a vote. */
    public static Vote vote(byte[] bytes) {
        return FromWire.vote(Parsing.parse(bytes, SCHEMA.vote(), Wire.Vote.parser()));
    }

    /** A proposal's bytes. */
    public static byte[] encode(Proposal proposal) {
        return ToWire.proposal(proposal).toByteArray();
    }

    /** Reads a proposal. */
    public static Proposal proposal(byte[] bytes) {
        return FromWire.proposal(Parsing.parse(bytes, SCHEMA.proposal(), Wire.Proposal.parser()));
    }

    /** A validator set's bytes. */
    public static byte[] encode(ValidatorSet set) {
        return ToWire.validatorSet(set).toByteArray();
    }

    /** Reads a validator set. */
    public static ValidatorSet validatorSet(byte[] bytes) {
        return FromWire.validatorSet(Parsing.parse(bytes, SCHEMA.validatorSet(), Wire.ValidatorSet.parser()));
    }

    /** The bytes of a block's results, in ledger order. */
    public static byte[] encode(List<TransactionResult> results) {
        return ToWire.results(results).toByteArray();
    }

    /** Reads a block's results. */
    public static List<TransactionResult> results(byte[] bytes) {
        return FromWire.results(Parsing.parse(bytes, SCHEMA.results(), Wire.Results.parser()));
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
        Receipt receipt = ReceiptForm.fromWire(Parsing.parse(bytes, SCHEMA.receipt(), Wire.Receipt.parser()));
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
        return ReceiptForm.steps(Parsing.parse(bytes, SCHEMA.steps(), Wire.Steps.parser()));
    }

    /**
     * Computes a receipt's seal: SHA-256 over the tag "quorate.receipt.v1" and the receipt's bytes without the seal.
     */
    public static Hash seal(Receipt receipt) {
        return Sha256.hash(SEAL, ReceiptForm.unsealed(receipt).build().toByteArray());
    }

    /** Reads evidence. Signatures and limits are not checked. */
    public static Evidence evidence(byte[] bytes) {
        return FromWire.evidence(Parsing.parse(bytes, SCHEMA.evidence(), Wire.Evidence.parser()));
    }
}
