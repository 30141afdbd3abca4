package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.memory.MemoryDisk;
import io.quorate.protocol.mempool.TransactionFilter;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.tree.TreeNode;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class TransactionFilterTest {
    private final TestChain chain = new TestChain(Duration.ofHours(1), 1);
    private final Transaction transaction = chain.transaction(1);
    private final MemoryBlockStore store = new MemoryBlockStore(new MemoryDisk());
    private Optional<String> unsupported = Optional.empty();
    private final Application application = new LogApplication() {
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
    void whatAdmissionReadsIsAlsoReadFromTheNewestStateButDecidedOnTheSnapshot() {
        StateKey key = StateKey.of("needed");
        List<StateKey> cached = new ArrayList<>();
        MerkleState newest = new MerkleState() {
            @Override
            public Optional<byte[]> get(StateKey read) {
                cached.add(read);
                return Optional.of(new byte[1]);
            }

            @Override
            public <T> T readTree(Function<TreeNode, T> reader) {
                return store.state().readTree(reader);
            }
        };
        BlockStore ahead = (BlockStore) Proxy.newProxyInstance(
                BlockStore.class.getClassLoader(),
                new Class<?>[] {BlockStore.class},
                (proxy, method, arguments) ->
                        method.getName().equals("state") ? newest : method.invoke(store, arguments));
        Application reading = new LogApplication() {
            @Override
            public Optional<Rejection> checkAdmission(ReadableState last, BlockTime time, Transaction candidate) {
                return last.get(key).map(value -> new Rejection("WITHHELD", "it has a value"));
            }
        };
        store.commit(GenesisBlock.of(chain.genesis, reading));

        assertThat(new TransactionFilter(reading, ahead).checkAdmission(transaction))
                .isEmpty();
        assertThat(cached).containsExactly(key);
    }

    @Test
    void aFinalizedTransactionIsRecognized() {
        store.commit(GenesisBlock.of(chain.genesis, application));
        store.commit(new BlockStore.Commit(
                TestChain.holding(chain.block(chain.root, 1, 1), List.of(transaction), 1),
                List.of(new TransactionResult.Ok(transaction.id(), List.of())),
                new StateChanges(new TreeMap<>()),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of()));

        assertThat(filter.isFinalized(transaction.id())).isTrue();
        assertThat(filter.isFinalized(chain.transaction(2).id())).isFalse();
    }
}
