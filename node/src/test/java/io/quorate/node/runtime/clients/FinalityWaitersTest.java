package io.quorate.node.runtime.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.config.Chains;
import io.quorate.protocol.limits.NodeSize;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.Location;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** consensus.md, Persist before send: a transaction that was acknowledged to a client survives a crash. */
class FinalityWaitersTest {
    private static final Transaction TRANSACTION = transaction();
    private static final Block BLOCK = block();
    private static final List<TransactionResult> RESULTS =
            List.of(new TransactionResult.Ok(TRANSACTION.id(), List.of()));

    private static Transaction transaction() {
        Signer signer = SignatureSchemes.ed25519().signer(new byte[32]);
        Transaction.Draft draft = new Transaction.Draft(
                Chains.load("dev").chain(),
                signer.publicKey(),
                new Transaction.Salt(1, 2),
                new BlockTime(1_000),
                List.of(new byte[] {1}));
        return draft.signed(signer.sign(draft.signingBytes()));
    }

    private static Block block() {
        return Block.of(
                new BlockHeader(
                        BlockHeader.VERSION,
                        Chains.load("dev").chain(),
                        new Epoch(1),
                        new Height(1),
                        new BlockId(Hash.ZERO),
                        new ValidatorIndex(0),
                        new BlockTime(500),
                        1,
                        1,
                        TRANSACTION.size(),
                        Hash.ZERO,
                        Hash.ZERO,
                        Hash.ZERO,
                        Hash.ZERO,
                        Hash.ZERO),
                List.of(TRANSACTION));
    }

    /** A store with a block that is committed and readable, but not synced yet. */
    private BlockStore store() {
        return (BlockStore) Proxy.newProxyInstance(
                FinalityWaitersTest.class.getClassLoader(),
                new Class<?>[] {BlockStore.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "head" -> Optional.empty();
                    case "locate" -> Optional.of(new Location(new Height(1), 0));
                    case "oldest" -> Height.ZERO;
                    case "events" -> List.of();
                    case "finalization" -> Optional.empty();
                    case "block" -> {
                        blocksRead.incrementAndGet();
                        yield Optional.of(BLOCK);
                    }
                    case "results" -> Optional.of(RESULTS);
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private static FinalityWaiters waiters(BlockStore store, Executor afterWrite, Executor executor) {
        return new FinalityWaiters(store, new BlockCache(store, NodeSize.DEFAULT), afterWrite, executor);
    }

    private final AtomicInteger blocksRead = new AtomicInteger();
    private final FinalityWaiters finalityWaiters = waiters(store(), Runnable::run, Runnable::run);
    private final TransactionId id = TRANSACTION.id();

    @Test
    void aReadableButNotDurableTransactionIsNotReported() {
        assertThat(finalityWaiters.find(id)).isEmpty();
        assertThat(finalityWaiters.when(id)).isNotDone();
    }

    /** Under overload, all clients of a block ask for it again at another node. */
    @Test
    void aBlockIsDecodedOnceForAllWhoAskForItsTransactions() {
        finalityWaiters.onFinal(BLOCK, RESULTS);

        for (int i = 0; i < 100; i++) {
            assertThat(finalityWaiters.find(id)).map(FinalTransaction::result).contains(RESULTS.get(0));
        }

        assertThat(blocksRead).hasValue(1);
    }

    @Test
    void aWaitingCallerIsNotifiedOnceTheBlockIsDurable() {
        CompletableFuture<FinalTransaction> waiting = finalityWaiters.when(id);

        finalityWaiters.onFinal(BLOCK, RESULTS);

        assertThat(waiting).isCompletedWithValueMatching(found -> found.height().equals(new Height(1)));
    }

    @Test
    void aFinalBlockIsReportedOnlyAfterTheStoreHasWrittenIt() {
        List<Runnable> afterWrite = new ArrayList<>();
        FinalityWaiters waiters = waiters(store(), afterWrite::add, Runnable::run);
        CompletableFuture<FinalTransaction> waiting = waiters.when(id);

        waiters.finalized(Round.GENESIS, BLOCK, RESULTS, List.of(), Optional.empty());
        assertThat(waiting).isNotDone();
        assertThat(waiters.durable()).isEqualTo(Height.ZERO);
        afterWrite.forEach(Runnable::run);

        assertThat(waiting).isCompleted();
        assertThat(waiters.durable()).isEqualTo(BLOCK.height());
    }

    @Test
    void aDamagedIndexOfOldTransactionsDoesNotFailTheWaitForANewOne() {
        BlockStore damaged = (BlockStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {BlockStore.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("locate")) {
                        throw new StorageException("checksum mismatch");
                    }
                    return Optional.empty();
                });
        FinalityWaiters waiters = waiters(damaged, Runnable::run, Runnable::run);
        CompletableFuture<FinalTransaction> waiting = waiters.when(id);

        waiters.onFinal(BLOCK, RESULTS);

        assertThat(waiting).isCompleted();
    }

    @Test
    void noTaskRunsWhileNoListenerWantsIt() {
        AtomicInteger tasks = new AtomicInteger();
        AtomicInteger notified = new AtomicInteger();
        AtomicBoolean wanted = new AtomicBoolean();
        FinalityWaiters counted = waiters(store(), Runnable::run, task -> {
            tasks.incrementAndGet();
            task.run();
        });
        counted.listen(wanted::get, notified::incrementAndGet);

        counted.onFinal(BLOCK, RESULTS);
        assertThat(tasks).hasValue(0);
        wanted.set(true);
        counted.onFinal(BLOCK, RESULTS);

        assertThat(tasks).hasValue(1);
        assertThat(notified).hasValue(1);
    }

    @Test
    void aLaterCallerGetsTheResultAtOnce() {
        finalityWaiters.onFinal(BLOCK, RESULTS);

        assertThat(finalityWaiters.when(id)).isDone();
        assertThat(finalityWaiters.find(id)).isPresent();
    }
}
