package io.quorate.protocol.receipt;

import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Receipt.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The proof that a block is final: a {@link Receipt} without a claim. The components are those of a receipt. Only sizes
 * are checked here: see {@link ReceiptVerifier}.
 */
public record BlockProof(Optional<Receipt.Checkpoint> checkpoint, List<Step> steps, List<BlockHeader> descent) {

    /**
     * Copies the lists.
     *
     * @throws IllegalArgumentException if one is longer than in a receipt, or there is no step
     */
    public BlockProof {
        if (steps.isEmpty() || steps.size() > Receipt.MAX_STEPS || descent.size() > Receipt.MAX_DESCENT) {
            throw new IllegalArgumentException("the proof of a block has no certificate, or too many headers");
        }
        steps = List.copyOf(steps);
        descent = List.copyOf(descent);
    }

    static BlockProof of(Receipt receipt) {
        return new BlockProof(receipt.checkpoint(), receipt.steps(), receipt.descent());
    }

    /** The certified block that finalizes the proven one: the same block, or a descendant. */
    public Step last() {
        return steps.getLast();
    }

    /** The header of the block that is proven final. */
    public BlockHeader proven() {
        return descent.isEmpty() ? last().header() : descent.getFirst();
    }

    List<BlockHeader> headers() {
        List<BlockHeader> headers = new ArrayList<>();
        checkpoint.ifPresent(start -> headers.add(start.header()));
        steps.forEach(step -> headers.add(step.header()));
        headers.addAll(descent);
        return headers;
    }
}
