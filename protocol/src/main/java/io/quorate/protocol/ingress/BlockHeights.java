package io.quorate.protocol.ingress;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockDefect;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Rejection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Recognizes impossible heights without the block tree, which belongs to the replica's thread. A block's id covers its
 * height, so no peer can make this class refuse a block that could extend the chain. Thread-safe.
 */
final class BlockHeights {
    private static final int MAX_BLOCKS = 1_024;

    private final Supplier<Height> finalized;
    private final Map<BlockId, Height> recent = new LinkedHashMap<>();

    BlockHeights(Supplier<Height> finalized) {
        this.finalized = finalized;
    }

    /** Returns why a block's height is impossible, if that is known, and remembers it for the block's children. */
    synchronized Optional<Rejection> check(Block block) {
        remember(block);
        Height height = block.height();
        if (!height.isAfter(finalized.get())) {
            return Rejection.because(BlockDefect.WRONG_PARENT, "height " + height + " is final already");
        }
        return Optional.ofNullable(recent.get(block.header().parent()))
                .filter(parent -> parent.number() != height.number() - 1)
                .map(parent -> new Rejection(
                        BlockDefect.WRONG_PARENT, "height " + height + " on a parent of height " + parent));
    }

    synchronized void remember(Block block) {
        recent.put(block.id(), block.height());
        if (recent.size() > MAX_BLOCKS) {
            recent.remove(recent.keySet().iterator().next());
        }
    }
}
