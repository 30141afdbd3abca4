package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.memory.MemoryDisk;
import io.quorate.protocol.mempool.TransactionFilter;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.Checks;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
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
    private Optional<String> unsupported = Optional.empty();
    private int prepared;
    private final Application application = new LogApplication() {
        @Override
        public Checks checks(ReadableState state) {
            prepared++;
            return super.checks(state);
        }

        @Override
        public Optional<Rejection> checkAdmission(ReadableState last, BlockTime time, Transaction candidate) {
            return Optional.of(new Rejection("WITHHELD", "at " + time.millis()));
        }

        @Override
        public Optional<Rejection> unsupported(ReadableState state) {
            return unsupported.map(reason -> new Rejection(RejectionCode.UPGRADE_REQUIRED, reason));
        }
    };
    private final TransactionFilter filter = new TransactionFilter(application, store);

    @Test
    void aTransactionIsWithheldByTheTimeOfTheLastFinalBlock() {
        store.commit(GenesisBlock.of(chain.genesis, application));

        assertThat(filter.checkAdmission(transaction))
                .contains(new Rejection("WITHHELD", "at " + chain.genesis.time().millis()));
    }

    @Test
    void aNodeThatLacksAnUpgradeSaysSo() {
        store.commit(GenesisBlock.of(chain.genesis, application));
        unsupported = Optional.of("install the upgrade");

        assertThat(filter.checkAdmission(transaction))
                .contains(new Rejection("UPGRADE_REQUIRED", "install the upgrade"));
    }

    @Test
    void theChecksOfAStateArePreparedOnceAndEndWithTheNextBlock() {
        store.commit(GenesisBlock.of(chain.genesis, application));

        for (int number = 1; number <= 10; number++) {
            Transaction next = chain.transaction(number);
            assertThat(filter.checkInclusion(next, chain.genesis.time())).isEmpty();
            assertThat(filter.share(next)).isPresent();
            assertThat(filter.checkAdmission(next)).isPresent();
        }
        assertThat(prepared).isEqualTo(1);

        commitTransaction();
        assertThat(filter.share(transaction)).isPresent();
        assertThat(prepared).isEqualTo(2);
    }

    @Test
    void aFinalizedTransactionIsRecognized() {
        store.commit(GenesisBlock.of(chain.genesis, application));
        commitTransaction();

        assertThat(filter.isFinalized(transaction.id())).isTrue();
        assertThat(filter.isFinalized(chain.transaction(2).id())).isFalse();
    }

    private void commitTransaction() {
        store.commit(new BlockStore.Commit(
                TestChain.holding(chain.block(chain.root, 1, 1), List.of(transaction), 1),
                List.of(new TransactionResult.Ok(transaction.id(), List.of())),
                new StateChanges(new TreeMap<>()),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of()));
    }
}
