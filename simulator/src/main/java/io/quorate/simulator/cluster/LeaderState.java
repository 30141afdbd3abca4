package io.quorate.simulator.cluster;

import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.receipt.Outcome;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The state on which a Byzantine replica has last built a block. With it, an adversary can make other valid blocks for the same view. */
final class LeaderState {
    private record Base(MerkleState parent, BlockContext context) {}

    private Optional<Base> last = Optional.empty();

    /** Returns the application for that replica. */
    Application watching(Application application, Genesis genesis) {
        return new SharedGenesis(application, genesis) {
            @Override
            public Outcome propose(
                    MerkleState parent, BlockContext context, List<Transaction> body, LongSupplier workPerSource) {
                last = Optional.of(new Base(parent, context));
                return super.propose(parent, context, body, workPerSource);
            }
        };
    }

    /** Executes a body as that of a header, on the state of the last proposal or after the last final block. */
    Optional<Application.Execution> execute(
            Application application, MemoryBlockStore store, BlockHeader header, List<Transaction> body) {
        Optional<Base> afterHead = store.head()
                .filter(head -> head.block().id().equals(header.parent())
                        && head.epoch().epoch().equals(header.epoch()))
                .flatMap(head -> last.map(base -> new Base(
                        store.state(),
                        new BlockContext(
                                header.height(),
                                header.epoch(),
                                header.time(),
                                head.epoch().set(),
                                header.proposer(),
                                base.context().lastOfEpoch()
                                        && header.time().equals(base.context().time())))));
        return afterHead
                .or(() -> last.filter(base -> base.context().height().equals(header.height())
                        && base.context().time().equals(header.time())
                        && header.height().isAfter(store.height())))
                .map(base -> application.execute(base.parent(), base.context(), body))
                .filter(Application.Execution.class::isInstance)
                .map(Application.Execution.class::cast);
    }
}
