package io.quorate.api.rpc;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.SparseMerkleProof;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.receipt.BlockProof;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/** The results of the methods {@code chain.*}. */
public final class ChainAnswers {
    private ChainAnswers() {}

    public record FirstBlock(
            @Doc("the epoch") Epoch epoch,

            @Doc("height of the last block before the epoch")
            Height height,

            @Doc("its id") BlockId blockId,

            @Doc("its block time, in milliseconds since 1970")
            BlockTime timeMillis,

            @Doc("hash of the validator set, as in block headers")
            Hash validatorsHash,

            @Doc("the validator set, in its stored form") Bytes validators,

            @Doc("header of that block, which contains the set's hash")
            Optional<Bytes> header,

            @Doc("finalization certificate of that block, in its stored form")
            Optional<Bytes> finalization) {}

    public record Certificates(
            @Doc("in the order of their rounds") List<StoredCertificate> certificates) {}

    public record StoredCertificate(
            @Doc("epoch of the votes") Epoch epoch,
            @Doc("view of the votes") View view,
            @Doc("notarize, nullify or finalize") String kind,
            @Doc("the certificate, in its stored form") Bytes certificate) {}

    public record Header(
            @Doc("its height") Height height,
            @Doc("its id") BlockId id,
            @Doc("id of the parent block") BlockId parentId,
            @Doc("the epoch it was proposed in") Epoch epoch,
            @Doc("the index of its first proposer") ValidatorIndex proposer,
            @Doc("block time, in milliseconds since 1970") BlockTime timeMillis,
            @Doc("number of transactions") int transactionCount,

            @Doc("total number of operations") int operationCount,

            @Doc("length of the transactions in bytes") int bodyBytes,
            @Doc("Merkle root of its transactions") Hash transactionsRoot,
            @Doc("Merkle root of the transaction results") Hash resultsRoot,
            @Doc("root of the state after it") Hash stateRoot,
            @Doc("hash of the set that finalizes it") Hash validatorsHash,
            @Doc("hash of the next set") Hash nextValidatorsHash,

            @Doc("the header's canonical bytes, which the id hashes")
            Bytes header) {
        public static Header of(BlockHeader header) {
            return new Header(
                    header.height(),
                    header.id(),
                    header.parent(),
                    header.epoch(),
                    header.proposer(),
                    header.time(),
                    header.transactionCount(),
                    header.operationCount(),
                    header.bodySize(),
                    header.transactionsRoot(),
                    header.resultsRoot(),
                    header.stateRoot(),
                    header.validators(),
                    header.nextValidators(),
                    Bytes.of(header.toBytes()));
        }
    }

    public record Head(
            Header header,

            @Doc("lowest height from which all blocks are stored: see node.prune")
            Height oldestHeight) {}

    public record BlockPage(
            Header header,
            @Doc("the requested page of its transactions") List<TransactionLine> transactions) {}

    /** The result of {@code chain.blocks}. */
    public record RecentBlocks(
            @Doc("newest first") List<BlockLine> blocks,

            @Doc("toHeight for the next page, if this node has older blocks")
            Optional<Height> next) {}

    public record BlockLine(
            @Doc("its height") Height height,
            @Doc("its id") BlockId id,
            @Doc("block time, in milliseconds since 1970") BlockTime timeMillis,
            @Doc("its first proposer") NamedValidator leader,
            @Doc("number of transactions") int transactionCount,

            @Doc("the signers of its finalization; absent if it is final through a descendant")
            Optional<List<NamedValidator>> signers,

            @Doc("the size of the validator set of that finalization")
            Optional<Integer> validators) {}

    /** The result of {@code chain.find}. */
    public record FoundIds(
            @Doc("the final blocks with that prefix, at most 10")
            List<FoundBlock> blocks,

            @Doc("the transactions in final blocks with that prefix, at most 10")
            List<TransactionId> transactions) {}

    public record FoundBlock(
            @Doc("its id") BlockId id, @Doc("its height") Height height) {}

    public record TransactionLine(
            @Doc("its id") TransactionId id,
            @Doc("the key that signed it") PublicKey sender,
            @Doc("its length") int bytes,
            @Doc("whether it succeeded") Optional<Boolean> ok) {}

    public record Finalization(
            @Doc("the requested height") Height height,

            @Doc("the height of the block that is certified")
            Height certifiedHeight,

            @Doc("its id") BlockId blockId,
            @Doc("the epoch of the votes") Epoch epoch,
            @Doc("the view of the votes") View view,
            @Doc("the parent view in the votes") View parentView,
            @Doc("the size of the validator set") int validators,

            @Doc("indexes of the validators that signed, in set order")
            List<Integer> signers,

            @Doc("their signatures, in the same order") List<Signature> signatures,

            @Doc("the validator set of that epoch, if the node has it")
            Optional<List<WeightedValidator>> set) {
        public static Finalization of(
                Height height, Height certified, Certificate certificate, Optional<List<WeightedValidator>> set) {
            return new Finalization(
                    height,
                    certified,
                    certificate.subject().block(),
                    certificate.round().epoch(),
                    certificate.view(),
                    certificate.subject().parentView(),
                    certificate.signers().setSize(),
                    IntStream.iterate(
                                    certificate.signers().nextAfter(-1),
                                    index -> index >= 0,
                                    certificate.signers()::nextAfter)
                            .boxed()
                            .toList(),
                    certificate.signatures(),
                    set);
        }
    }

    public record WeightedValidator(
            NamedValidator validator,
            @Doc("its voting power") VotingPower power) {}

    /** The result of {@code chain.proof}. */
    public record EncodedProof(
            @Doc("the trusted block, if the steps begin there")
            Optional<EncodedCheckpoint> checkpoint,

            @Doc("the certified headers with their validator sets: the message Steps of wire.proto")
            Bytes steps,

            @Doc("the headers from the block up to the parent of the last certified one")
            List<Bytes> descent) {

        public static EncodedProof of(BlockProof proof) {
            return new EncodedProof(
                    proof.checkpoint()
                            .map(start -> new EncodedCheckpoint(
                                    Bytes.of(start.header().toBytes()), Bytes.of(StoredForms.encode(start.set())))),
                    Bytes.of(StoredForms.encodeSteps(proof.steps())),
                    proof.descent().stream()
                            .map(header -> Bytes.of(header.toBytes()))
                            .toList());
        }

        /**
         * Decodes the proof without verifying it.
         *
         * @throws IllegalArgumentException if it is malformed
         */
        public BlockProof decode() {
            return new BlockProof(
                    checkpoint.map(start -> new Receipt.Checkpoint(
                            BlockHeader.fromBytes(start.header().toBytes()),
                            StoredForms.validatorSet(start.validators().toBytes()))),
                    StoredForms.steps(steps.toBytes()),
                    descent.stream()
                            .map(header -> BlockHeader.fromBytes(header.toBytes()))
                            .toList());
        }
    }

    public record EncodedCheckpoint(
            @Doc("its header") Bytes header,
            @Doc("its validator set, in its stored form") Bytes validators) {}

    /** The result of {@code chain.receipt}. */
    public record EncodedReceipt(
            @Doc("the content of a receipt file") Bytes receipt) {
        public static EncodedReceipt of(Receipt receipt) {
            return new EncodedReceipt(Bytes.of(StoredForms.encode(receipt)));
        }

        /**
         * Decodes the receipt without verifying it.
         *
         * @throws IllegalArgumentException if it is malformed
         */
        public Receipt decode() {
            return StoredForms.receipt(receipt.toBytes());
        }
    }

    public record KeyProof(
            @Doc("the key") String key,
            @Doc("height of the block with this state") Height height,
            @Doc("its id") BlockId blockId,
            @Doc("the root in its header") Hash stateRoot,
            @Doc("key of the entry in the state") Bytes stateKey,
            @Doc("whether there is an entry") boolean present,
            @Doc("its bytes, if there is one") Optional<byte[]> entry,

            @Doc("sibling hashes along the path, from the root down") @Values(max = SparseMerkleProof.MAX_DEPTH)
            List<Hash> siblings,

            @Doc("if another leaf is at the key's position: its keyHash and valueHash")
            Optional<ObjectNode> other,

            @Doc(AsOf.DOC) AsOf asOf) {}
}
