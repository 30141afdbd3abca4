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
        record NotCertified(Height height) implements Built {}

        /** The receipt cannot be built as requested; {@code reason} is for people. */
        record Impossible(String reason) implements Built {}
    }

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
        Optional<BlockHeader> pinned = Optional.empty();
        if (checkpoint.isPresent()) {
            pinned = header(checkpoint.get());
            if (pinned.isEmpty() || checkpoint.get().equals(Height.ZERO)) {
                return new Built.Impossible(
                        checkpoint.get().equals(Height.ZERO) || !store.oldest().isAfter(checkpoint.get())
                                ? "no block is final here at height " + checkpoint.get()
                                : removed(checkpoint.get().number()));
            }
        }
        // A pinned block above the claim's block must lie between that and the certified block.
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
        Optional<Receipt.Checkpoint> start = pinned.filter(
                        header -> header.height().number() < height.number())
                .map(header -> new Receipt.Checkpoint(header, set(header.epoch())));
        Optional<List<Step>> steps = steps(start, certified.get());
        if (steps.isEmpty()) {
            return new Built.Impossible("the validators changed so often that the path from "
                    + (start.isPresent() ? "that block" : "genesis") + " takes more than " + Receipt.MAX_STEPS
                    + " steps: begin at a later block");
        }
        Receipt unsealed = new Receipt(start, steps.get(), descent, claim, Hash.ZERO);
        Receipt receipt = unsealed.sealed(StoredForms.seal(unsealed));
        int length = StoredForms.encode(receipt).length;
        return length <= receipt.maxBytes()
                ? new Built.Ready(receipt)
                : new Built.Impossible("the receipt would have " + length + " bytes, more than " + receipt.maxBytes()
                        + ": begin at a later block");
    }

    /**
     * The certified headers that lead from genesis to a block with its own finalization, through the block that an epoch
     * began with, unless that is genesis. Empty if they are too many or too long for a receipt, as no reader takes them.
     */
    public Optional<List<Step>> path(BlockHeader block, EpochStart epoch) {
        return wholePath(block, epoch).filter(steps -> StoredForms.encodeSteps(steps).length <= Receipt.MAX_BYTES);
    }

    /**
     * The certified headers that lead from the validators of an epoch to a later block with its own finalization: see {@link
     * ReceiptVerifier#links}. None if that block's own is enough, if they are too long, or if the store lacks epochs between.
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
        if (epoch.height().equals(Height.ZERO)) {
            return Optional.of(List.of(step(block)));
        }
        BlockHeader boundary = header(epoch.height()).orElseThrow();
        if (boundary.equals(block)) {
            return steps(Optional.empty(), block);
        }
        return steps(Optional.empty(), boundary)
                .filter(steps -> steps.size() < Receipt.MAX_STEPS)
                .map(steps ->
                        Stream.concat(steps.stream(), Stream.of(step(block))).toList());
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
     * The certified headers from the start of trust to the target, with as long strides as possible; empty if too many.
     */
    private Optional<List<Step>> steps(Optional<Receipt.Checkpoint> start, BlockHeader target) {
        List<Step> origin = start.isEmpty() ? store.origin() : List.of();
        for (int i = 0; i < origin.size(); i++) {
            if (origin.get(i).header().equals(target)) {
                return Optional.of(origin.subList(0, i + 1));
            }
        }
        Trust trust = start.map(checkpoint -> Trust.of(checkpoint.header(), checkpoint.set()))
                .orElseGet(() -> Trust.of(genesis));
        List<Step> steps = new ArrayList<>();
        if (!origin.isEmpty() && !reaches(trust, step(target))) {
            // The epochs before the snapshot are not here.
            steps.addAll(origin);
            Step last = origin.get(origin.size() - 1);
            trust = Trust.of(last.header(), last.set());
        }
        return extend(steps, trust, target);
    }

    private Optional<List<Step>> extend(List<Step> steps, Trust start, BlockHeader target) {
        Trust trust = start;
        while (steps.size() < Receipt.MAX_STEPS) {
            Step step = nextStep(trust, target);
            steps.add(step);
            if (step.header().equals(target)) {
                return Optional.of(steps);
            }
            trust = Trust.of(step.header(), step.set());
        }
        return Optional.empty();
    }

    /**
     * The next step: the target if its set is trusted already. Otherwise the last block of a later epoch, found by
     * halving the distance; at worst that of the next epoch, whose set the trusted block names.
     */
    private Step nextStep(Trust trust, BlockHeader target) {
        Step last = step(target);
        if (reaches(trust, last)) {
            return last;
        }
        for (long far = target.epoch().number() - trust.epoch().number() - 1; far >= 1; far /= 2) {
            Step step = step(lastOf(trust.epoch().plus(far)));
            if (reaches(trust, step)) {
                return step;
            }
        }
        // Only the last block of an epoch names the next epoch's set.
        BlockHeader named = lastOf(trust.epoch());
        Step step = step(
                named.height().number() > trust.height().number()
                        ? named
                        : lastOf(trust.epoch().next()));
        if (!reaches(trust, step)) {
            throw new IllegalStateException("block " + step.header().height()
                    + " is not of the validator set that the last trusted block names");
        }
        return step;
    }

    private static boolean reaches(Trust trust, Step step) {
        return trust.reaches(step.header(), step.set(), step.certificate().signers());
    }

    private Step step(BlockHeader header) {
        Certificate certificate = ownFinalization(header)
                .orElseThrow(() -> new IllegalStateException("block " + header.height() + " has no finalization"));
        return new Step(header, certificate, set(header.epoch()));
    }

    /**
     * The last block of an epoch that has ended. It always has its own finalization: no block follows it in its epoch.
     */
    private BlockHeader lastOf(Epoch epoch) {
        return header(start(epoch.next()).height()).orElseThrow();
    }

    private ValidatorSet set(Epoch epoch) {
        return start(epoch).set();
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
