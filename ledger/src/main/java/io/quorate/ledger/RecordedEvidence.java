package io.quorate.ledger;

import io.quorate.chain.staking.Slash;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.types.Evidence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the evidence on which the penalties on the chain rest. */
public final class RecordedEvidence {
    private RecordedEvidence() {}

    /** The evidence of all penalties whose blocks are stored, newest first. */
    public static List<Evidence> all(BlockStore blocks) {
        LedgerQueries queries = new LedgerQueries(blocks.state());
        List<Evidence> found = new ArrayList<>();
        for (int offset = 0; offset < queries.slashCount(); offset += LedgerQueries.MAX_PAGE) {
            queries.slashes(offset, LedgerQueries.MAX_PAGE)
                    .forEach(slash -> of(slash, blocks).ifPresent(found::add));
        }
        return found;
    }

    /** The evidence of a penalty, if its block is stored. */
    public static Optional<Evidence> of(Slash slash, BlockStore blocks) {
        return blocks.block(slash.height())
                .flatMap(block -> block.transactions().stream()
                        .filter(transaction -> transaction.id().equals(slash.transaction()))
                        .findFirst())
                .map(transaction -> Operation.decode(transaction.operations().get(0)))
                .filter(Operation.SubmitEvidence.class::isInstance)
                .map(operation -> ((Operation.SubmitEvidence) operation).evidence());
    }
}
