package io.quorate.protocol.fetch;

import io.quorate.protocol.limits.Party;
import io.quorate.protocol.types.BlockId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A block that a replica has been looking for without success. It is only reported, and no rule depends on it.
 *
 * @param id empty for the block after the replica's head, which is requested by its height
 * @param asked the names of the parties that were asked for it, in their order; empty if none was connected
 */
public record MissingBlock(Optional<BlockId> id, List<String> asked) {
    public MissingBlock {
        asked = List.copyOf(asked);
    }

    /** Returns the report of a block for which these parties were asked. */
    public static MissingBlock of(Optional<BlockId> id, Set<Party> asked) {
        return new MissingBlock(id, asked.stream().map(Party::toString).toList());
    }
}
