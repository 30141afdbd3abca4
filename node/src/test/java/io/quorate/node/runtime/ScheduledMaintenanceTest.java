package io.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.Signature;
import io.quorate.network.LogCapture;
import io.quorate.node.config.Chains;
import io.quorate.node.config.NodeConfig;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.sync.Retention;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.rocks.RocksLimits;
import io.quorate.storage.snapshot.Snapshots;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** network.md, Snapshots, pruning: the node makes snapshots and removes old blocks by itself. */
class ScheduledMaintenanceTest {
    private static final int KEPT = NodeConfig.Storage.MIN_KEPT;
    private static final int BLOCKS = KEPT + Maintenance.MIN_SURPLUS + 50;

    @TempDir
    Path directory;

    private final Genesis genesis = Chains.load("local");

    @Test
    void theNodeKeepsTheNewestBlocksAndMakesSnapshots() throws Exception {
        AtomicReference<Height> durable = new AtomicReference<>(Height.ZERO);
        NodeConfig.Storage settings = new NodeConfig.Storage(
                directory, false, Optional.of(KEPT), BLOCKS - 10, NodeConfig.Sync.BLOCKS, false, Optional.empty());
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), RocksLimits.SMALL);
                Maintenance maintenance = new Maintenance(
                        store,
                        new Snapshots(base, store, genesis.chain()),
                        durable::get,
                        genesis::blockInterval,
                        settings,
                        0)) {
            fill(store, BLOCKS);
            durable.set(new Height(KEPT + 900));
            maintenance.startDue(demand(durable.get(), false));
            // Tasks run in order, so this one ends after those that were started.
            assertThat(maintenance.removeOld(BLOCKS).get(1, TimeUnit.MINUTES).oldest())
                    .as("too few surplus blocks")
                    .isEqualTo(Height.ZERO);
            assertThat(directory.resolve("snapshots")).doesNotExist();

            durable.set(new Height(BLOCKS - 1));
            maintenance.startDue(demand(durable.get(), true));
            assertThat(maintenance.removeOld(BLOCKS).get(1, TimeUnit.MINUTES).oldest())
                    .as("an absent validator may need the blocks, which are a millisecond apart")
                    .isEqualTo(Height.ZERO);

            maintenance.startDue(demand(durable.get(), false));
            assertThat(maintenance.removeOld(BLOCKS).get(1, TimeUnit.MINUTES).oldest())
                    .isEqualTo(new Height(BLOCKS - KEPT));
            assertThat(directory.resolve("snapshots/" + (BLOCKS - 1))).isDirectory();
        }
    }

    @Test
    void theOldestKeptBlockOutlastsAllBatchesOfThePruningThatHasBegun() throws Exception {
        Height target = new Height(2L * Maintenance.MIN_SURPLUS + 100);
        int blocks = (int) target.number() + KEPT + 50;
        AtomicReference<Height> durable = new AtomicReference<>(new Height(target.number() + KEPT - 1));
        NodeConfig.Storage settings = new NodeConfig.Storage(
                directory, false, Optional.of(KEPT), 2 * blocks, NodeConfig.Sync.BLOCKS, false, Optional.empty());
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), RocksLimits.SMALL);
                Maintenance maintenance = new Maintenance(
                        store,
                        new Snapshots(base, store, genesis.chain()),
                        durable::get,
                        genesis::blockInterval,
                        settings,
                        0)) {
            fill(store, blocks);

            maintenance.startDue(demand(durable.get(), false));
            assertThat(maintenance.removeOld(blocks).get(1, TimeUnit.MINUTES).oldest())
                    .as("the first batch")
                    .isLessThan(target);
            assertThat(maintenance.oldestKept()).isEqualTo(target);

            durable.set(new Height(blocks - 1));
            maintenance.startDue(demand(durable.get(), false));
            assertThat(maintenance.removeOld(blocks).get(1, TimeUnit.MINUTES).oldest())
                    .as("although the chain has grown")
                    .isEqualTo(target);
        }
    }

    @Test
    void aFailedRemovalIsLoggedAndRepeatedLater() throws Exception {
        Supplier<Height> durable = () -> new Height(BLOCKS - 1);
        NodeConfig.Storage settings = new NodeConfig.Storage(
                directory, false, Optional.of(1), 2 * BLOCKS, NodeConfig.Sync.BLOCKS, false, Optional.empty());
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), RocksLimits.SMALL)) {
            fill(store, BLOCKS);
        }
        try (LogCapture log = new LogCapture("quorate.storage");
                BasePath base = BasePath.open(directory);
                RocksBlockStore store = RocksBlockStore.openReadOnly(base, genesis.chain(), RocksLimits.SMALL);
                Maintenance maintenance = new Maintenance(
                        store,
                        new Snapshots(base, store, genesis.chain()),
                        durable,
                        genesis::blockInterval,
                        settings,
                        0)) {

            for (int call = 0; call <= Maintenance.RETRY_TICKS; call++) {
                maintenance.startDue(demand(durable.get(), false));
                // Tasks run in order, so this one ends after the one that was started.
                maintenance.removeOld(BLOCKS).get(1, TimeUnit.MINUTES);
            }
            assertThat(log.lines()).as("at the first call and the last").hasSize(2);
        }
    }

    @Test
    void onANearlyFullDiskSnapshotsAreDeletedAndNoneIsTaken() throws Exception {
        NodeConfig.Storage settings = new NodeConfig.Storage(
                directory, false, Optional.empty(), 1, NodeConfig.Sync.BLOCKS, false, Optional.empty());
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), RocksLimits.SMALL);
                Maintenance maintenance = new Maintenance(
                        store,
                        new Snapshots(base, store, genesis.chain()),
                        () -> Height.ZERO,
                        genesis::blockInterval,
                        settings,
                        0)) {
            fill(store, 3);
            maintenance.takeSnapshot(() -> {}).get(1, TimeUnit.MINUTES);
            assertThat(Snapshots.in(directory)).hasSize(1);

            maintenance.startDue(new Retention.Demand(new Height(2), Optional.empty(), false, true));

            assertThat(maintenance.takeSnapshot(() -> {}))
                    .failsWithin(Duration.ofMinutes(1))
                    .withThrowableThat()
                    .withMessageContaining("the disk is nearly full");
            assertThat(Snapshots.in(directory)).isEmpty();
        }
    }

    @Test
    void noSnapshotIsStillBeingWrittenAfterClosing() throws Exception {
        NodeConfig.Storage settings = new NodeConfig.Storage(
                directory, false, Optional.empty(), 1_000, NodeConfig.Sync.BLOCKS, false, Optional.empty());
        try (BasePath base = BasePath.open(directory);
                RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), RocksLimits.SMALL)) {
            fill(store, 2);
            Maintenance maintenance = new Maintenance(
                    store,
                    new Snapshots(base, store, genesis.chain()),
                    () -> Height.ZERO,
                    genesis::blockInterval,
                    settings,
                    0);
            Thread closing = Thread.currentThread();
            CountDownLatch begun = new CountDownLatch(1);
            CompletableFuture<?> snapshot = maintenance.takeSnapshot(() -> {
                begun.countDown();
                // Like RocksDB's native code, the task goes on after the interrupt of closing.
                while (!Thread.interrupted()) {
                    LockSupport.park();
                }
                while (closing.getState() == Thread.State.RUNNABLE) {
                    Thread.onSpinWait();
                }
                // On a busy machine, a real copy can take longer than closing waits.
                throw new CancellationException();
            });
            begun.await();

            maintenance.close();

            assertThat(snapshot).isDone();
        }
    }

    @Test
    void aSnapshotThatAStopInterruptsIsNotReportedAsAFaultOfTheDisk() throws Exception {
        NodeConfig.Storage settings = new NodeConfig.Storage(
                directory, false, Optional.empty(), 1, NodeConfig.Sync.BLOCKS, false, Optional.empty());
        try (LogCapture log = new LogCapture("quorate.storage");
                BasePath base = BasePath.open(directory);
                RocksBlockStore store = RocksBlockStore.open(base, genesis.chain(), RocksLimits.SMALL)) {
            fill(store, 2);
            Maintenance maintenance = new Maintenance(
                    store,
                    new Snapshots(base, store, genesis.chain()),
                    () -> Height.ZERO,
                    genesis::blockInterval,
                    settings,
                    0);
            AtomicReference<Thread> worker = new AtomicReference<>();
            maintenance.takeSnapshot(() -> worker.set(Thread.currentThread())).get(1, TimeUnit.MINUTES);

            // The snapshot has to wait for this reader.
            store.writeState(view -> {
                maintenance.startDue(demand(new Height(1), false));
                while (!Arrays.toString(worker.get().getStackTrace()).contains("writeState")) {
                    Thread.yield();
                }
                maintenance.close();
            });
            worker.get().join();

            assertThat(log.lines())
                    .allMatch(line -> line.startsWith("created snapshot") || line.startsWith("stopping before"));
        }
    }

    private static Retention.Demand demand(Height durable, boolean validatorLagging) {
        return new Retention.Demand(durable, Optional.empty(), validatorLagging, false);
    }

    /** Commits empty blocks, each with a finalization. */
    private void fill(RocksBlockStore store, int blocks) {
        BlockId parent = VoteSubject.NO_BLOCK;
        for (int height = 0; height < blocks; height++) {
            Hash hash = genesis.chain().hash();
            BlockHeader header = new BlockHeader(
                    BlockHeader.VERSION,
                    genesis.chain(),
                    new Epoch(height == 0 ? 0 : 1),
                    new Height(height),
                    parent,
                    new ValidatorIndex(0),
                    new BlockTime(height),
                    0,
                    0,
                    0,
                    hash,
                    hash,
                    Hash.ZERO,
                    hash,
                    hash);
            Block block = Block.of(header, List.of());
            parent = block.id();
            Optional<EpochStart> next = height > 0
                    ? Optional.empty()
                    : Optional.of(new EpochStart(
                            new Epoch(1), parent, Height.ZERO, header.time(), hash, genesis.validators()));
            store.commit(new Commit(
                    block,
                    List.of(),
                    StateChanges.NONE,
                    List.of(),
                    Optional.of(finalization(parent, 1 + height)),
                    next,
                    List.of()));
        }
        store.sync();
    }

    private static Certificate finalization(BlockId block, int view) {
        BitSet signers = new BitSet();
        signers.set(0);
        return new Certificate(
                VoteSubject.finalize(Round.of(1, view), View.ZERO, block),
                Signers.of(1, signers),
                List.of(Signature.of(new byte[64])));
    }
}
