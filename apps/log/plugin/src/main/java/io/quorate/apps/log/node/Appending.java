package io.quorate.apps.log.node;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.LogFailuresV3;
import io.quorate.modules.log.LogModuleV3;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.proto.LogV3Proto;
import io.quorate.modules.proto.LogV3Proto.Batch;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import io.quorate.modules.proto.LogV3Proto.Numbering;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcAnswer;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.methods.RpcRegistry;
import io.quorate.node.rpc.methods.SignedCalls;
import io.quorate.protocol.port.ReadableState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Signs and sends the entries of one call (log.md, What a node sends). Each method answers with the outcomes of the first entries, at least one.
 *
 * @param template the log and the conditions
 * @param existed whether the log is known to exist
 * @param sealer present if the entries are encrypted, by that one
 */
record Appending(
        RpcRegistry rpc, Caller caller, Signer signer, Batch template, boolean existed, Optional<PrivateLog> sealer) {

    /** Further attempts for entries whose log has got other readers before they were executed. */
    private static final int MAX_RESEALS = 3;

    /** One of the ways to send entries. */
    interface Way {
        CompletableFuture<RpcAnswer<List<Appended>>> send(Appending appending, List<NewEntry> entries)
                throws RpcException;
    }

    /** Sends entries, after it has encrypted them if the log is private. Nothing else may take a caller's entries to the other methods. */
    CompletableFuture<RpcAnswer<List<Appended>>> send(LogLookup logs, List<NewEntry> entries, Way way)
            throws RpcException {
        return LogNames.isPrivate(template.getLog())
                ? sendSealed(logs, entries, way, MAX_RESEALS)
                : way.send(this, entries);
    }

    private CompletableFuture<RpcAnswer<List<Appended>>> sendSealed(
            LogLookup logs, List<NewEntry> plain, Way way, int reseals) throws RpcException {
        rpc.calls().requireCurrent();
        logs.requireBatches();
        ReadableState state = rpc.node().blocks().state();
        // An envelope names the member that signs it, which is another than the node's if that has adopted it.
        PrivateLog log = new PrivateLog(
                logs.keys(),
                state,
                template.getLog(),
                EarlierAppends.memberOf(state, signer).or(logs.names()::member));
        Batch sealed = template.toBuilder().setGeneration(log.generation()).build();
        return way.send(new Appending(rpc, caller, signer, sealed, true, Optional.of(log)), log.seal(plain))
                .thenCompose(answer -> reseals > 0 && Steps.hasFailed(answer, LogFailuresV3.GENERATION_CHANGED)
                        ? new Steps(rpc.reads(), caller).onWorker(() -> sendSealed(logs, plain, way, reseals - 1))
                        : CompletableFuture.completedFuture(answer));
    }

    private EarlierAppends earlier() {
        return new EarlierAppends(rpc.node().blocks(), template.getLog(), signer, sealer);
    }

    CompletableFuture<RpcAnswer<List<Appended>>> one(NewEntry entry) throws RpcException {
        Operation append = append(entry);
        EarlierAppends earlier = earlier();
        if (earlier.countToSend(List.of(entry)) == 0) {
            List<Appended> found = earlier.ofIds(List.of(entry));
            // Clients accept another index than ifIndex only from a transaction.
            if (!found.isEmpty()
                    && (!template.hasIfIndex()
                            || found.getFirst().index().equals(Optional.of(template.getIfIndex())))) {
                return answered(found);
            }
        }
        return orElse(
                rpc.calls().send(caller, signer, append, true, done -> outcomes(List.of(done))),
                () -> earlier.ofIds(List.of(entry)));
    }

    private Operation append(NewEntry entry) throws RpcException {
        return Arguments.valid("ifRevision", () -> BatchCalls.append(template, entry));
    }

    CompletableFuture<RpcAnswer<List<Appended>>> withIds(List<NewEntry> entries, boolean hasBatches)
            throws RpcException {
        EarlierAppends earlier = earlier();
        int count = earlier.countToSend(entries);
        List<Appended> found = count == 0 ? earlier.ofIds(entries) : List.of();
        if (!found.isEmpty()) {
            return answered(found);
        }
        // If the first has the id of a temporary producer without a row, only the chain can decide on it.
        List<NewEntry> sent = count == 0 ? entries : entries.subList(0, count);
        if (hasBatches) {
            List<Batch> batches = BatchCalls.divide(template, sent, signer.publicKey());
            return orElse(
                    rpc.calls()
                            .sendInOrder(
                                    caller,
                                    signer,
                                    operations(batches),
                                    false,
                                    done -> isWhole(batches, done),
                                    this::outcomes),
                    () -> earlier.ofIds(entries));
        }
        List<Operation> appends = new ArrayList<>();
        for (NewEntry entry : sent) {
            appends.add(append(entry));
        }
        // A conflict fails no transaction, so the entries after it would be appended and leave a gap.
        return orElse(
                rpc.calls()
                        .sendInOrder(
                                caller,
                                signer,
                                appends,
                                true,
                                done -> done.stream()
                                        .allMatch(each -> result(each).hasAppended()
                                                || result(each).hasRepeated()),
                                this::outcomes),
                () -> earlier.ofIds(entries));
    }

    CompletableFuture<RpcAnswer<List<Appended>>> numbered(List<NewEntry> entries) throws RpcException {
        EarlierAppends earlier = earlier();
        Numbering numbering = template.getNumbering();
        Supplier<List<Appended>> found = () -> earlier.ofNumbers(numbering, entries);
        long last = earlier.lastOf(numbering).orElse(0L);
        if (last > numbering.getPrevious()) {
            return orElse(answered(List.of()), found);
        }
        List<Batch> batches = BatchCalls.divide(template, entries, signer.publicKey());
        List<Operation> operations = operations(batches);
        // A batch that shares its transaction has no place in its series, so it must be its turn.
        return orElse(
                        batches.size() == 1 && last == numbering.getPrevious()
                                ? rpc.calls()
                                        .send(
                                                caller,
                                                signer,
                                                operations.getFirst(),
                                                true,
                                                done -> outcomes(List.of(done)))
                                : rpc.calls()
                                        .sendAtOnce(
                                                caller,
                                                signer,
                                                operations,
                                                done -> isWhole(batches, done),
                                                this::outcomes),
                        found)
                .thenApply(answer -> answer instanceof RpcAnswer.Failure<List<Appended>> failed
                        ? new RpcAnswer.Failure<>(withLast(failed.error(), earlier))
                        : answer);
    }

    /** A batch that waits for earlier numbers only times out. */
    private RpcError withLast(RpcError error, EarlierAppends earlier) {
        long last = earlier.lastOf(template.getNumbering()).orElse(0L);
        return error.code() == ErrorCode.NOT_FINAL_IN_TIME
                        && last < template.getNumbering().getPrevious()
                ? new RpcError(
                                error.code(),
                                error.message() + ". It waits for the entries after the producer's number " + last,
                                error.data())
                        .with("lastSequence", last)
                : error;
    }

    private static List<Operation> operations(List<Batch> batches) throws RpcException {
        return Arguments.valid(
                "ifRevision", () -> batches.stream().map(BatchCalls::batch).toList());
    }

    /** Whether the last of the executed batches is in the log with all its entries. */
    private static boolean isWhole(List<Batch> batches, List<SignedCalls.Executed> done) {
        return result(done.getLast()).getPlaced().getCount()
                == batches.get(done.size() - 1).getEntriesCount();
    }

    private List<Appended> outcomes(List<SignedCalls.Executed> all) {
        return all.stream()
                .map(done -> Appended.allOf(template.getLog(), result(done), done.height(), done.id(), existed))
                .takeWhile(some -> !some.isEmpty())
                .flatMap(List::stream)
                .toList();
    }

    static LogV3Proto.Result result(SignedCalls.Executed done) {
        return Result.decode(LogModuleV3.SCHEMA.result(), done.result().toBytes());
    }

    private static CompletableFuture<RpcAnswer<List<Appended>>> answered(List<Appended> outcomes) {
        return CompletableFuture.completedFuture(new RpcAnswer.Result<>(outcomes));
    }

    /** No outcome means that a producer has used the first entry's number. */
    private CompletableFuture<RpcAnswer<List<Appended>>> orElse(
            CompletableFuture<RpcAnswer<List<Appended>>> sent, Supplier<List<Appended>> search) {
        return sent.thenApply(answer -> {
            if (!(answer instanceof RpcAnswer.Result<List<Appended>> done)
                    || !done.value().isEmpty()) {
                return answer;
            }
            List<Appended> found = search.get();
            return found.isEmpty() ? new RpcAnswer.Failure<>(numberUsed()) : new RpcAnswer.Result<>(found);
        });
    }

    private RpcError numberUsed() {
        RpcError error =
                RpcError.of(ErrorCode.NOT_FOUND, LogAnswers.SEQUENCE_USED).with("code", LogReason.SEQUENCE_USED.name());
        return earlier()
                .lastOf(template.getNumbering())
                .map(last -> error.with("lastSequence", last))
                .orElse(error);
    }
}
