package io.quorate.protocol.codec;

import com.google.protobuf.ByteString;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.SparseMerkleProof;
import io.quorate.protocol.codec.wire.Wire;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import java.util.List;
import java.util.Optional;

/** Converts receipts to protobuf and back. */
final class ReceiptForm {

    private ReceiptForm() {}

    // ---- to protobuf

    /** The receipt without its seal: the content that the seal covers. */
    static Wire.Receipt.Builder unsealed(Receipt receipt) {
        Wire.Receipt.Builder wire = Wire.Receipt.newBuilder();
        receipt.checkpoint()
                .ifPresent(checkpoint -> wire.setCheckpoint(Wire.Checkpoint.newBuilder()
                        .setHeader(bytes(checkpoint.header()))
                        .setSet(ToWire.validatorSet(checkpoint.set()))));
        wire.addAllSteps(toWire(receipt.steps()).getStepsList());
        receipt.descent().forEach(header -> wire.addDescent(bytes(header)));
        switch (receipt.claim()) {
            case Receipt.Entry entry -> wire.setEntry(entry(entry));
            case Receipt.Entries several -> {
                several.entries().forEach(entry -> wire.getEntriesBuilder().addEntries(entry(entry)));
                several.predecessors().forEach(value -> wire.getEntriesBuilder().addPredecessors(ToWire.shared(value)));
                several.runs().forEach(run -> wire.getEntriesBuilder().addRuns(run(run)));
            }
            case Receipt.Execution execution -> {
                wire.setExecution(Wire.ExecutionClaim.newBuilder()
                        .setResult(ByteString.copyFrom(execution.result().toBytes()))
                        .setIndex(execution.index())
                        .addAllSiblings(execution.siblings().stream()
                                .map(ReceiptForm::bytes)
                                .toList()));
                execution
                        .content()
                        .ifPresent(
                                content -> wire.getExecutionBuilder().setContent(ByteString.copyFrom(content.bytes())));
            }
            case Receipt.Unexecuted unexecuted -> wire.setUnexecuted(unexecuted(unexecuted));
        }
        return wire;
    }

    private static Wire.Run run(Receipt.Run run) {
        return Wire.Run.newBuilder()
                .addAllValues(run.values().stream().map(ToWire::shared).toList())
                .addAllSiblings(run.siblings().stream().map(ReceiptForm::bytes).toList())
                .addAllOpenings(run.openings().stream().map(ToWire::shared).toList())
                .build();
    }

    private static Wire.UnexecutedClaim unexecuted(Receipt.Unexecuted unexecuted) {
        Wire.UnexecutedClaim.Builder wire = Wire.UnexecutedClaim.newBuilder()
                .setId(bytes(unexecuted.id().hash()))
                .setExpiry(unexecuted.expiry().millis())
                .setEntry(entry(unexecuted.entry()));
        for (SparseMerkleProof gap : unexecuted.gaps()) {
            Wire.Gap.Builder each = Wire.Gap.newBuilder().addAllSiblings(hashes(gap));
            gap.other().ifPresent(leaf -> each.setOther(leaf(leaf)));
            wire.addGaps(each);
        }
        return wire.build();
    }

    static Wire.Receipt toWire(Receipt receipt) {
        return unsealed(receipt).setSeal(bytes(receipt.seal())).build();
    }

    static Wire.Steps toWire(List<Receipt.Step> steps) {
        Wire.Steps.Builder wire = Wire.Steps.newBuilder();
        for (Receipt.Step step : steps) {
            wire.addSteps(Wire.Step.newBuilder()
                    .setHeader(bytes(step.header()))
                    .setCertificate(ToWire.certificate(step.certificate()))
                    .setSet(ToWire.validatorSet(step.set())));
        }
        return wire.build();
    }

    private static Wire.EntryClaim entry(Receipt.Entry entry) {
        Wire.EntryClaim.Builder wire = Wire.EntryClaim.newBuilder()
                .setKind(entry.kind())
                .setName(entry.name())
                .addAllSiblings(hashes(entry.proof()));
        entry.value().ifPresent(value -> wire.setValue(ByteString.copyFrom(value)));
        entry.proof().other().ifPresent(leaf -> wire.setOther(leaf(leaf)));
        entry.parts().forEach(part -> wire.addParts(entry(part)));
        return wire.build();
    }

    private static List<ByteString> hashes(SparseMerkleProof proof) {
        return proof.siblings().stream().map(ReceiptForm::bytes).toList();
    }

    private static Wire.Leaf leaf(SparseMerkleProof.Leaf leaf) {
        return Wire.Leaf.newBuilder()
                .setKeyHash(bytes(leaf.keyHash()))
                .setValueHash(bytes(leaf.valueHash()))
                .build();
    }

    private static ByteString bytes(BlockHeader header) {
        return ByteString.copyFrom(header.toBytes());
    }

    private static ByteString bytes(Hash hash) {
        return ByteString.copyFrom(hash.toBytes());
    }

    // ---- from protobuf

    static Receipt fromWire(Wire.Receipt wire) {
        return new Receipt(
                wire.hasCheckpoint() ? Optional.of(checkpoint(wire.getCheckpoint())) : Optional.empty(),
                wire.getStepsList().stream().map(ReceiptForm::step).toList(),
                wire.getDescentList().stream().map(ReceiptForm::header).toList(),
                claim(wire),
                hash(wire.getSeal()));
    }

    private static Receipt.Checkpoint checkpoint(Wire.Checkpoint wire) {
        FromWire.require(wire.hasSet(), "a checkpoint has no set");
        return new Receipt.Checkpoint(header(wire.getHeader()), FromWire.validatorSet(wire.getSet()));
    }

    static List<Receipt.Step> steps(Wire.Steps wire) {
        FromWire.require(wire.getStepsCount() > 0, "a list of steps is empty");
        return wire.getStepsList().stream().map(ReceiptForm::step).toList();
    }

    private static Receipt.Step step(Wire.Step wire) {
        FromWire.require(wire.hasCertificate() && wire.hasSet(), "a step has no certificate or no set");
        return new Receipt.Step(
                header(wire.getHeader()),
                FromWire.certificate(wire.getCertificate()),
                FromWire.validatorSet(wire.getSet()));
    }

    private static Receipt.Claim claim(Wire.Receipt wire) {
        return switch (wire.getClaimCase()) {
            case ENTRY -> entry(wire.getEntry());
            case ENTRIES ->
                new Receipt.Entries(
                        wire.getEntries().getEntriesList().stream()
                                .map(ReceiptForm::entry)
                                .toList(),
                        arrays(wire.getEntries().getPredecessorsList()),
                        wire.getEntries().getRunsList().stream()
                                .map(run -> new Receipt.Run(
                                        arrays(run.getValuesList()),
                                        hashes(run.getSiblingsList()),
                                        arrays(run.getOpeningsList())))
                                .toList());
            case EXECUTION -> execution(wire.getExecution());
            case UNEXECUTED -> unexecuted(wire.getUnexecuted());
            case CLAIM_NOT_SET -> throw new IllegalArgumentException("a receipt has no claim");
        };
    }

    private static List<byte[]> arrays(List<ByteString> wire) {
        return wire.stream().map(ByteString::toByteArray).toList();
    }

    private static Receipt.Execution execution(Wire.ExecutionClaim wire) {
        return new Receipt.Execution(
                TransactionResult.fromBytes(wire.getResult().toByteArray()),
                wire.getIndex(),
                hashes(wire.getSiblingsList()),
                wire.getContent().isEmpty()
                        ? Optional.empty()
                        : Optional.of(Transaction.fromBytes(wire.getContent().toByteArray())));
    }

    private static Receipt.Entry entry(Wire.EntryClaim wire) {
        return new Receipt.Entry(
                wire.getKind(),
                wire.getName(),
                wire.hasValue() ? Optional.of(wire.getValue().toByteArray()) : Optional.empty(),
                new SparseMerkleProof(
                        hashes(wire.getSiblingsList()),
                        wire.hasOther() ? Optional.of(leaf(wire.getOther())) : Optional.empty()),
                wire.getPartsList().stream().map(ReceiptForm::entry).toList());
    }

    private static Receipt.Unexecuted unexecuted(Wire.UnexecutedClaim wire) {
        FromWire.require(wire.hasEntry(), "a proof of non-execution lacks its state entry");
        return new Receipt.Unexecuted(
                new TransactionId(hash(wire.getId())),
                new BlockTime(wire.getExpiry()),
                entry(wire.getEntry()),
                wire.getGapsList().stream()
                        .map(gap -> new SparseMerkleProof(
                                hashes(gap.getSiblingsList()),
                                gap.hasOther() ? Optional.of(leaf(gap.getOther())) : Optional.empty()))
                        .toList());
    }

    private static SparseMerkleProof.Leaf leaf(Wire.Leaf wire) {
        return new SparseMerkleProof.Leaf(hash(wire.getKeyHash()), hash(wire.getValueHash()));
    }

    private static List<Hash> hashes(List<ByteString> wire) {
        return wire.stream().map(ReceiptForm::hash).toList();
    }

    private static Hash hash(ByteString wire) {
        return Hash.of(wire.toByteArray());
    }

    private static BlockHeader header(ByteString wire) {
        return BlockHeader.fromBytes(wire.toByteArray());
    }
}
