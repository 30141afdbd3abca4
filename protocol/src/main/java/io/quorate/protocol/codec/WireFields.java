package io.quorate.protocol.codec;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.SparseMerkleProof;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.codec.wire.Wire;
import io.quorate.protocol.protobuf.FieldLimits;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorSet;

/** The limits of all strings and lists in {@code wire.proto}. */
final class WireFields {
    private WireFields() {}

    static FieldLimits within(Limits limits) {
        return new FieldLimits(Wire.getDescriptor())
                .bytes(Message.SnapshotMessage.MAX_BYTES, "Envelope.snapshot")
                .bytes(Hash.SIZE, "Subject.block", "BlockRequest.block", "BlockTransactions.block")
                .bytes(limits.positions(), "BlockRequest.positions")
                .list(limits.transactions(), Hash.SIZE, "CompactProposal.names")
                .bytes(
                        BlockHeader.BYTES,
                        "Block.header",
                        "CompactProposal.header",
                        "InvalidHeader.header",
                        "InvalidTransaction.header")
                .bytes(PublicKey.MAX_BYTES, "Validator.key", "HistoryQuery.validator", "HistoryResponse.responder")
                .bytes(
                        limits.signatureBytes(),
                        "Vote.signature",
                        "HistoryRequest.signature",
                        "HistoryResponse.signature")
                .bytes(Signers.byteLength(limits.validators()), "Signers.bitmap")
                .bytes(Transaction.MAX_BYTES, "InvalidTransaction.transaction")
                .list(limits.validators(), limits.signatureBytes(), "Certificate.signatures")
                .list(limits.transactions(), limits.evidenceTransaction(), "Block.transactions")
                .list(limits.transactions(), limits.evidenceTransaction(), "BlockTransactions.transactions")
                .list(Limits.MAX_FORWARDED, limits.evidenceTransaction(), "Transactions.transactions")
                .list(Status.MAX_MINORITY_SUBJECTS, "Status.dissent")
                .list(HistoryAnswer.MAX_VOTES, "HistoryResponse.votes")
                .list(Limits.MAX_PATH, Hash.SIZE, "InvalidTransaction.siblings")
                .list(ValidatorSet.LIMIT, "ValidatorSet.validators")
                // No length limit: results are read only from this node's own disk.
                .list(limits.transactions(), Integer.MAX_VALUE, "Results.results")
                .including(receipts());
    }

    private static FieldLimits receipts() {
        return new FieldLimits(Wire.getDescriptor())
                .bytes(Hash.SIZE, "Receipt.seal", "Leaf.key_hash", "Leaf.value_hash", "UnexecutedClaim.id")
                .bytes(BlockHeader.BYTES, "Checkpoint.header", "Step.header")
                .bytes(Receipt.MAX_KIND_BYTES, "EntryClaim.kind")
                .bytes(Receipt.MAX_NAME_BYTES, "EntryClaim.name")
                .bytes(Receipt.MAX_CONTENT_BYTES, "EntryClaim.value", "ExecutionClaim.result")
                .bytes(Transaction.MAX_BYTES, "ExecutionClaim.content")
                .list(Receipt.MAX_STEPS, "Receipt.steps")
                .list(Receipt.MAX_STEPS, "Steps.steps")
                .list(Receipt.MAX_DESCENT, BlockHeader.BYTES, "Receipt.descent")
                .list(Receipt.MAX_PARTS, "EntryClaim.parts")
                .list(Receipt.MAX_ENTRIES, "EntriesClaim.entries")
                .list(Receipt.MAX_ENTRIES, Receipt.MAX_CONTENT_BYTES, "EntriesClaim.predecessors")
                .list(Receipt.MAX_ENTRIES, "EntriesClaim.runs")
                .list(Receipt.MAX_ENTRIES, Receipt.MAX_CONTENT_BYTES, "Run.values")
                .list(Long.SIZE - 1, Hash.SIZE, "Run.siblings")
                .list(Receipt.MAX_ENTRIES, Receipt.OPENING_BYTES, "Run.openings")
                .list(Receipt.MAX_GAPS, "UnexecutedClaim.gaps")
                .list(SparseMerkleProof.MAX_DEPTH, Hash.SIZE, "EntryClaim.siblings")
                .list(SparseMerkleProof.MAX_DEPTH, Hash.SIZE, "Gap.siblings")
                .list(Limits.MAX_PATH, Hash.SIZE, "ExecutionClaim.siblings");
    }
}
