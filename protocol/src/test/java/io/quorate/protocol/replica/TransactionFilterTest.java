package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.memory.MemoryDisk;
import io.quorate.protocol.mempool.TransactionFilter;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TransactionFilterTest {
    private final TestChain chain = new TestChain(Duration.ofHours(1), 1);
    private final Transaction transaction = chain.transaction(1);
    private final MemoryBlockStore store = new MemoryBlockStore(new MemoryDisk());
    private final Application application = new LogApplication() {
        @Override
        public boolean isFutile(Transaction candidate, BlockTime now) {
            return now.isAfter(candidate.expiry());
        }
    };
    private final TransactionFilter filter = new TransactionFilter(application, store);

    @Test
    void aNewTransactionPassesUnlessTheDiskIsLow() {
        assertThat(filter.dropsUntrusted(transaction, BlockTime.EPOCH, false)).isFalse();
        assertThat(filter.dropsUntrusted(transaction, BlockTime.EPOCH, true)).isTrue();
    }

    @Test
    void aFutileTransactionIsDropped() {
        assertThat(filter.dropsUntrusted(transaction, transaction.expiry().plus(Duration.ofSeconds(1)), false))
                .isTrue();
    }

    @Test
    void aFinalizedTransactionIsDropped() {
        store.commit(GenesisBlock.of(chain.genesis, application));
        store.commit(new BlockStore.Commit(
                TestChain.holding(chain.block(chain.root, 1, 1), List.of(transaction), 1),
                List.of(new TransactionResult.Ok(transaction.id(), List.of())),
                new StateChanges(new TreeMap<>()),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of()));

        assertThat(filter.dropsUntrusted(transaction, BlockTime.EPOCH, false)).isTrue();
        assertThat(filter.dropsUntrusted(chain.transaction(2), BlockTime.EPOCH, false))
                .isFalse();
    }
}
