package io.quorate.protocol.receipt;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleProof;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.BlockStore.Location;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds receipts from a node's block store. It only reads, and reads a bounded number of blocks. May be called from
 * any thread that may read the store.
 */
public final class ReceiptBuilder {
    private final BlockStore store;
    private final Genesis genesis;

    /** Builds receipts of one chain. */
    public ReceiptBuilder(BlockStore store, Genesis genesis) {
        this.store = store;
        this.genesis = genesis;
    }

    /** The result of building a receipt. */
    public sealed interface Built {
        /** A receipt. */
        record Ready(Receipt receipt) implements Built {}

        /** Neither the block nor a descendant has a finalization in the store yet; try again in a moment. */
        record NotCertified(Height height) implements Unavailable {}

        /** The receipt cannot be built as requested; {@code reason} is for people. */
        record Impossible(String reason) implements Unavailable {}
    }

    /** The result of building the proof of a block. */
    public sealed interface BuiltProof {

        /** A proof. */
        record Ready(BlockProof proof) implements BuiltProof {}
    }

    /** Why there is neither a receipt nor a proof. */
    public sealed interface Unavailable extends Built, BuiltProof {}

    /** The claim that a final transaction was executed, and the block that holds it. */
    public record Executed(Height height, Receipt.Execution claim) {}

    /** The claim that a stored transaction was executed. */
    public static Optional<Executed> claim(BlockStore store, Location location) {
        return store.results(location.height())
                .filter(results -> location.index() < results.size())
                .map(results -> {
                    List<byte[]> leaves =
                            results.stream().map(TransactionResult::toBytes).toList();
                    MerkleProof path = MerkleTree.prove(leaves, location.index());
                    return new Executed(
                            location.height(),
                            new Receipt.Execution(results.get(location.index()), location.index(), path.siblings()));
                });
    }

    /**
     * Builds the receipt of a claim.
     *
     * @param height the height of the header that the claim is proven under
     * @param checkpoint the height of a block that the reader trusts; genesis if empty
     */
    public Built build(Height height, Receipt.Claim claim, Optional<Height> checkpoint) {
        BuiltProof built = prove(height, checkpoint);
        if (built instanceof Unavailable unavailable) {
            return unavailable;
        }
        BlockProof proof = ((BuiltProof.Ready) built).proof();
        Receipt unsealed = new Receipt(proof.checkpoint(), proof.steps(), proof.descent(), claim, Hash.ZERO);
        Receipt receipt = unsealed.sealed(StoredForms.seal(unsealed));
        int length = StoredForms.encode(receipt).length;
        return length <= receipt.maxBytes()
                ? new Built.Ready(receipt)
                : new Built.Impossible("the receipt would have " + length + " bytes, more than " + receipt.maxBytes()
                        + ": begin at a later block");
    }

    /**
     * Builds the proof that a block is final.
     *
     * @param checkpoint the height of a block that the reader trusts; genesis if empty
     */
    public BuiltProof prove(Height height, Optional<Height> checkpoint) {
        Optional<BlockHeader> anchor = Optional.empty();
        if (checkpoint.isPresent()) {
            anchor = header(checkpoint.get());
            if (anchor.isEmpty() || checkpoint.get().equals(Height.ZERO)) {
                return new Built.Impossible(
                        checkpoint.get().equals(Height.ZERO) || !store.oldest().isAfter(checkpoint.get())
                                ? "no block is final here at height " + checkpoint.get()
                                : "the trusted block " + checkpoint.get()
                                        + " was removed from this node: ask one that keeps it, or trust a later block that ends an epoch, which pruning keeps (quorate status prints the latest)");
            }
        }
        // A trusted block above the claim's block must lie between that and the certified block.
        long minHeight =
                Math.max(height.number(), checkpoint.map(Height::number).orElse(0L));
        Optional<BlockHeader> certified = certifiedFrom(minHeight);
        if (certified.isEmpty()) {
            return new Built.NotCertified(new Height(minHeight));
        }
        Height top = certified.get().height();
        if (top.number() - height.number() > Receipt.MAX_DESCENT) {
            return new Built.Impossible(
                    "block " + height + " lies more than " + Receipt.MAX_DESCENT + " blocks below block " + minHeight);
        }
        List<BlockHeader> descent = new ArrayList<>();
        for (long number = height.number(); number < top.number(); number++) {
            Optional<BlockHeader> header = header(new Height(number));
            if (header.isEmpty()) {
                return new Built.Impossible(removed(number));
            }
            descent.add(header.get());
        }
        Optional<Receipt.Checkpoint> start = anchor.filter(
                        header -> header.height().number() < height.number())
                .map(header -> new Receipt.Checkpoint(header, setOf(header)));
        Optional<List<Step>> steps = steps(start, certified.get());
        if (steps.isEmpty()) {
            if (start.isEmpty() && lacksPathFromGenesis()) {
                return new Built.Impossible(
                        "this node began with a snapshot that was not proven from genesis: begin at a "
                                + "block that it keeps, or ask an archive node");
            }
            return new Built.Impossible("the validators changed so often that the path from "
                    + (start.isPresent() ? "that block" : "genesis") + " takes more than " + Receipt.MAX_STEPS
                    + " steps or " + Receipt.MAX_BYTES_WITH_PARTS + " bytes: begin at a later block");
        }
        return new BuiltProof.Ready(new BlockProof(start, steps.get(), descent));
    }

    /**
     * The certified headers that lead from genesis to a block with its own finalization, through the block that an
     * epoch began with, unless that is genesis. Empty if they are too many or too long for a receipt, as no reader
     * takes them.
     */
    public Optional<List<Step>> path(BlockHeader block, EpochStart epoch) {
        return wholePath(block, epoch).filter(steps -> StoredForms.encodeSteps(steps).length <= Receipt.MAX_BYTES);
    }

    /**
     * The end of a {@link #path}: the block that the epoch began with, unless that is genesis, and the block itself.
     */
    public List<Step> endOfPath(BlockHeader block, EpochStart epoch) {
        if (epoch.height().equals(Height.ZERO) || epoch.height().equals(block.height())) {
            return List.of(step(block));
        }
        return List.of(step(header(epoch.height()).orElseThrow()), step(block));
    }

    /**
     * The certified headers that lead from the validators of an epoch to a later block with its own finalization: see
     * {@link ReceiptVerifier#links}. None if that block's own is enough, if they are too long, or if the store lacks
     * epochs between.
     */
    public List<Step> link(Epoch from, BlockHeader block) {
        if (!from.isBefore(block.epoch())
                || store.origin().stream()
                        .anyMatch(step -> from.isBefore(step.header().epoch()))) {
            return List.of();
        }
        return store.epoch(from)
                .flatMap(start -> extend(
                        new ArrayList<>(),
                        new Trust(start.height(), from, start.set(), start.set().hash()),
                        block))
                .filter(steps -> steps.size() > 1 && StoredForms.encodeSteps(steps).length <= Receipt.MAX_BYTES)
                .orElse(List.of());
    }

    private Optional<List<Step>> wholePath(BlockHeader block, EpochStart epoch) {
        List<Step> end = endOfPath(block, epoch);
        return steps(Optional.empty(), end.getFirst().header())
                .map(steps ->
                        Stream.concat(steps.stream(), end.stream().skip(1)).toList())
                .filter(steps -> steps.size() <= Receipt.MAX_STEPS);
    }

    private static String removed(long height) {
        return "block " + height + " was removed from this node: ask one that keeps it";
    }

    /** Looks up certificates before headers: most blocks have no certificate, and reading a block is expensive. */
    private Optional<BlockHeader> certifiedFrom(long minHeight) {
        long head = store.head().map(known -> known.block().height().number()).orElse(-1L);
        for (long number = minHeight; number <= Math.min(head, minHeight + Receipt.MAX_DESCENT); number++) {
            Height height = new Height(number);
            Optional<BlockHeader> header = store.finalization(height).isPresent() ? header(height) : Optional.empty();
            if (header.filter(block -> ownFinalization(block).isPresent()).isPresent()) {
                return header;
            }
        }
        return Optional.empty();
    }

    /**
     * The certified headers from the start of trust to the target, with as long strides as possible; empty if they are
     * too many, or the store lacks some.
     */
    private Optional<List<Step>> steps(Optional<Receipt.Checkpoint> start, BlockHeader target) {
        Trust trust = start.map(checkpoint -> Trust.of(checkpoint.header(), checkpoint.set()))
                .orElseGet(() -> Trust.of(genesis));
        List<Step> origin = start.isEmpty() ? store.origin() : List.of();
        if (origin.isEmpty() || firstReached(trust, nearest(target)).isPresent()) {
            return extend(new ArrayList<>(), trust, target);
        }
        // The epochs before the snapshot are not here.
        if (lacksPathFromGenesis()) {
            return Optional.empty();
        }
        for (int i = 0; i < origin.size(); i++) {
            if (origin.get(i).header().equals(target)) {
                return Optional.of(origin.subList(0, i + 1));
            }
        }
        Step last = origin.getLast();
        return extend(new ArrayList<>(origin), Trust.of(last.header(), last.set()), target);
    }

    private boolean lacksPathFromGenesis() {
        return store.origin().stream()
                .limit(1)
                .anyMatch(first -> !Trust.of(genesis).reaches(first));
    }

    /** Reads a few records for each step, and stops when the steps are too many or too long for any receipt. */
    private Optional<List<Step>> extend(List<Step> steps, Trust start, BlockHeader target) {
        List<Step> nearest = nearest(target);
        Trust trust = start;
        long maxStride = Long.MAX_VALUE;
        long bytes = 0;
        while (steps.size() < Receipt.MAX_STEPS && bytes <= Receipt.MAX_BYTES_WITH_PARTS) {
            Optional<Step> near = firstReached(trust, nearest);
            Step step = near.isPresent() ? near.get() : stride(trust, target.epoch(), maxStride);
            steps.add(step);
            if (step.header().equals(target)) {
                return Optional.of(steps);
            }
            // Where the validators change quickly, searching the whole distance for each step would only multiply the
            // reads.
            maxStride = 2
                    * Math.max(1, step.header().epoch().number() - trust.epoch().number());
            bytes += step.certificate().signatureBytes();
            trust = Trust.of(step.header(), step.set());
        }
        return Optional.empty();
    }

    /**
     * The steps that are tried first, best first: the target, the proof of its epoch, and those of the epochs 1, 2, 4
     * and so on before it.
     */
    private List<Step> nearest(BlockHeader target) {
        List<Step> steps = new ArrayList<>(List.of(step(target)));
        for (long back = 0; back < target.epoch().number(); back = Math.max(1, 2 * back)) {
            store.epochProof(target.epoch().plus(-back))
                    .filter(proof -> proof.header().height().isBefore(target.height()))
                    .ifPresent(steps::add);
        }
        return steps;
    }

    /** The first of some steps that follows from the trusted block. A proof of that block's own epoch gains nothing. */
    private static Optional<Step> firstReached(Trust trust, List<Step> candidates) {
        Step first = candidates.getFirst();
        return candidates.stream()
                .filter(step -> step.equals(first) || step.header().epoch().isAfter(trust.epoch()))
                .filter(trust::reaches)
                .findFirst();
    }

    /**
     * A step towards a later epoch: the last block or the proof of an epoch between, found by halving the distance. At
     * worst it is the last block of the next epoch, whose set the trusted block names.
     */
    private Step stride(Trust trust, Epoch target, long maxStride) {
        for (long far = Math.min(maxStride, target.number() - trust.epoch().number() - 1); far >= 1; far /= 2) {
            Epoch epoch = trust.epoch().plus(far);
            Optional<Step> step = Optional.of(step(lastOf(epoch)))
                    .filter(trust::reaches)
                    .or(() -> store.epochProof(epoch).filter(trust::reaches));
            if (step.isPresent()) {
                return step.get();
            }
        }
        // Only the last block of an epoch names the next epoch's set.
        BlockHeader named = lastOf(trust.epoch());
        Step step = step(
                named.height().number() > trust.height().number()
                        ? named
                        : lastOf(trust.epoch().next()));
        if (!trust.reaches(step)) {
            throw new IllegalStateException("block " + step.header().height()
                    + " is not of the validator set that the last trusted block names");
        }
        return step;
    }

    private Step step(BlockHeader header) {
        Certificate certificate = ownFinalization(header)
                .orElseThrow(() -> new IllegalStateException("block " + header.height() + " has no finalization"));
        return new Step(header, certificate, setOf(header));
    }

    /**
     * The last block of an epoch that has ended. It always has its own finalization: no block follows it in its epoch.
     */
    private BlockHeader lastOf(Epoch epoch) {
        return header(start(epoch.next()).height()).orElseThrow();
    }

    /** Of the epoch that ended before its snapshot, a restored store has the set only in the snapshot's proof. */
    private ValidatorSet setOf(BlockHeader header) {
        return store.epoch(header.epoch())
                .map(EpochStart::set)
                .or(() -> store.origin().stream()
                        .filter(step -> step.header().equals(header))
                        .map(Step::set)
                        .findFirst())
                .orElseGet(() -> start(header.epoch()).set());
    }

    private EpochStart start(Epoch epoch) {
        return store.epoch(epoch)
                .orElseThrow(() -> new IllegalStateException("epoch " + epoch + " is missing in the store"));
    }

    private Optional<BlockHeader> header(Height height) {
        return store.header(height);
    }

    private Optional<Certificate> ownFinalization(BlockHeader header) {
        return store.finalization(header.height())
                .filter(certificate -> certificate.subject().block().equals(header.id()));
    }
}
