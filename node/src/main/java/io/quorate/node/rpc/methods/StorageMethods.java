package io.quorate.node.rpc.methods;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.rpc.NodeAnswers.Pruned;
import io.quorate.api.rpc.NodeAnswers.Snapshot;
import io.quorate.api.rpc.NodeAnswers.SnapshotCopy;
import io.quorate.api.rpc.NodeAnswers.SnapshotList;
import io.quorate.api.rpc.NodeAnswers.Stored;
import io.quorate.api.rpc.NodeAnswers.StoredSnapshot;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.RpcFunction;
import io.quorate.node.rpc.Workers;
import io.quorate.node.rpc.access.Scope;
import io.quorate.node.runtime.NodeService;
import io.quorate.node.runtime.NodeService.Removal;
import io.quorate.protocol.port.StorageException;
import io.quorate.protocol.types.Block;
import io.quorate.storage.snapshot.Snapshots;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/** The methods that show and maintain the store. */
final class StorageMethods {
    private static final int MIN_KEPT = NodeConfig.Storage.MIN_KEPT;

    private final NodeService node;
    private final Workers workers;

    StorageMethods(NodeService node, Workers workers) {
        this.node = node;
        this.workers = workers;
    }

    @RpcFunction(value = "node.snapshot", errors = ErrorCode.STORAGE_FAILED, scope = Scope.ADMIN)
    @Doc("Copies the running node's database into a new base path, without keys or signing journal. The newest "
            + Snapshots.KEPT + " are kept. The node also offers its current state to peers that sync from a snapshot.")
    CompletableFuture<RpcAnswer<Snapshot>> snapshot() {
        return answer(node.takeSnapshot(), this::snapshotOf);
    }

    @RpcFunction(value = "node.snapshots", errors = ErrorCode.STORAGE_FAILED, scope = Scope.ADMIN, idempotent = true)
    @Doc("The snapshots on the node's disk, and the one that it offers to peers.")
    SnapshotList snapshots() throws RpcException {
        try {
            List<SnapshotCopy> copies = node.snapshots().stream()
                    .map(copy -> new SnapshotCopy(
                            copy.path().toString(),
                            copy.height(),
                            copy.created().toEpochMilli()))
                    .toList();
            return new SnapshotList(copies, node.offeredSnapshot());
        } catch (StorageException e) {
            throw error(e).asException();
        }
    }

    @RpcFunction(value = "chain.storage", errors = ErrorCode.STORAGE_FAILED, scope = Scope.READ)
    @Doc(
            "What the node stores: the size of its database, its blocks and its snapshots. consensus.health has the free space.")
    Stored storage() throws RpcException {
        try {
            List<StoredSnapshot> copies = node.snapshots().stream()
                    .map(copy ->
                            new StoredSnapshot(copy.height(), copy.created().toEpochMilli()))
                    .toList();
            return new Stored(node.databaseBytes(), node.oldestKept(), node.durable(), copies, node.offeredSnapshot());
        } catch (StorageException e) {
            // The message names paths, which are only for the operator.
            throw RpcError.of(ErrorCode.STORAGE_FAILED, "cannot read the base path: run quorate snapshot list")
                    .asException();
        }
    }

    @RpcFunction(value = "node.prune", errors = ErrorCode.STORAGE_FAILED, scope = Scope.ADMIN)
    @Doc(
            "Deletes old blocks with their transactions and results. Receipts of the current state still verify from genesis."
                    + " Call it again while more is true.")
    CompletableFuture<RpcAnswer<Pruned>> prune(
            @Doc("how many of the newest blocks to keep, at least " + MIN_KEPT) @Values(min = MIN_KEPT) long keep) {
        return answer(node.removeOld(keep), StorageMethods::prunedOf);
    }

    private <T, R> CompletableFuture<RpcAnswer<R>> answer(CompletableFuture<T> work, Function<T, R> result) {
        return work.handleAsync(
                (done, failure) -> failure == null
                        ? new RpcAnswer.Result<>(result.apply(done))
                        : new RpcAnswer.Failure<>(error(failure)),
                workers::finish);
    }

    private static RpcError error(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof StorageException) {
            return RpcError.of(ErrorCode.STORAGE_FAILED, String.valueOf(cause.getMessage()));
        }
        if (cause instanceof RejectedExecutionException) {
            return RpcError.of(ErrorCode.OVERLOADED, "too many storage maintenance tasks are queued: retry later");
        }
        throw new IllegalStateException("store maintenance failed", cause);
    }

    private Snapshot snapshotOf(Snapshots.Taken taken) {
        Block head = taken.head().block();
        return new Snapshot(
                taken.path().toString(), head.height(), head.id(), head.header().stateRoot(), node.offeredSnapshot());
    }

    private static Pruned prunedOf(Removal removal) {
        return new Pruned(removal.oldest(), removal.removed(), removal.more());
    }
}
