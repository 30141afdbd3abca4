package io.quorate.chain.slashing;

import io.quorate.chain.module.Operation;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.Evidence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the evidence behind the penalties on the chain. */
public final class RecordedEvidence {
    private RecordedEvidence() {}

    /** The evidence of all penalties whose blocks are stored, newest first. */
    public static List<Evidence> all(BlockStore blocks) {
        ReadableState state = blocks.state();
        List<Evidence> found = new ArrayList<>();
        for (long number = SlashRecords.count(state) - 1; number >= 0; number--) {
            SlashRecords.at(state, number).flatMap(slash -> of(slash, blocks)).ifPresent(found::add);
        }
        return found;
    }

    /** The evidence of a penalty, if its block is stored. */
    public static Optional<Evidence> of(Slash slash, BlockStore blocks) {
        return blocks.block(slash.height())
                .flatMap(block -> block.transactions().stream()
                        .filter(transaction -> transaction.id().equals(slash.transaction()))
                        .findFirst())
                .map(transaction -> Operation.envelope(transaction.operations().getFirst()))
                .map(operation -> SubmitEvidence.decode(operation.getCall()).evidence());
    }
}
