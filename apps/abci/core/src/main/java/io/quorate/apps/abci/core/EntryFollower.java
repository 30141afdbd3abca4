package io.quorate.apps.abci.core;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.core.AdapterFinding.Code;
import io.quorate.apps.abci.core.AttestedLog.Done;
import io.quorate.apps.abci.core.AttestedLog.Failed;
import io.quorate.apps.abci.core.AttestedLog.FinalEntry;
import io.quorate.apps.abci.core.AttestedLog.Reply;
import io.quorate.apps.abci.core.AttestedLog.SkipRange;
import io.quorate.apps.abci.proto.AbciProto.AbciRequest;
import io.quorate.apps.abci.proto.AbciProto.BlockRequest;
import io.quorate.apps.abci.proto.AbciProto.FinalizeResponse;
import io.quorate.apps.abci.proto.AbciProto.NoFields;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.BatchPart;
import io.quorate.apps.abci.proto.AdapterProto.CopyState;
import io.quorate.apps.abci.proto.AdapterProto.EntryOutcome;
import io.quorate.apps.abci.proto.AdapterProto.EntryRecord;
import io.quorate.apps.abci.proto.AdapterProto.UnfinishedBatch;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Reads the log, and turns its entries into calls of the application (adapter.md, Following the log). */
final class EntryFollower {
    /** The most entries of one turn, and so the most blocks for which a new transaction waits for its check. */
    private static final int PAGE = 32;

    private final SessionContext context;
    private final Consumer<AbciBlock> onCommit;
    private final Runnable wake;
    private final Deque<FinalEntry> page = new ArrayDeque<>();

    private CopyState state;
    private List<SkipRange> skips = List.of();
    private Optional<FinalEntry> executing = Optional.empty();
    private boolean paused = true;
    private boolean truncated;

    /** @param wake is called when entries have arrived */
    EntryFollower(SessionContext context, CopyState state, Consumer<AbciBlock> onCommit, Runnable wake) {
        this.context = context;
        this.state = state;
        this.onCommit = onCommit;
        this.wake = wake;
    }

    static boolean isTrimmed(Reply<?> reply) {
        return reply instanceof Failed<?> failed && failed.code().equals("TRIMMED");
    }

    CopyState state() {
        return state;
    }

    /** The entry on which the application is working. */
    Optional<FinalEntry> executing() {
        return executing;
    }

    boolean hasWork() {
        return !page.isEmpty();
    }

    /**
     * Takes the log's current skips. Reading begins only here, also after the node was away, so that none is missed.
     */
    void resume(List<SkipRange> all) {
        skip(all);
        if (paused) {
            paused = false;
            read();
        }
    }

    private void read() {
        long from = state.getIndex() + 1;
        context.effects.log().read(from, PAGE, reply -> {
            if (reply instanceof Done<List<FinalEntry>> done) {
                page.addAll(done.value());
                if (page.isEmpty()) {
                    read();
                } else {
                    wake.run();
                }
            } else if (isTrimmed(reply)) {
                context.report(Code.LOG_TRIMMED, "this copy needs entry " + from + ", which has been trimmed");
            } else {
                paused = true;
            }
        });
    }

    /** Skips are only ever added. The copy stops if one comes too late. */
    private void skip(List<SkipRange> all) {
        if (all.size() <= skips.size()) {
            return;
        }
        Stream<EntryRecord> begun = executing.stream()
                .filter(entry -> isSkipped(all, entry))
                .map(entry -> record(entry, state, EntryOutcome.EXECUTED).build());
        Stream.concat(all.stream().skip(skips.size()).flatMap(this::applied), begun)
                .min(Comparator.comparingLong(EntryRecord::getIndex))
                .ifPresent(first -> context.report(
                        Code.SKIPPED_ENTRY,
                        "the members have skipped entry " + first.getIndex() + ", which this copy took up after height "
                                + first.getHeightBefore()));
        skips = all;
    }

    /** A malformed entry has changed nothing, so it does not matter whether it is skipped. */
    private Stream<EntryRecord> applied(SkipRange skip) {
        return LongStream.rangeClosed(skip.first(), Math.min(skip.last(), state.getIndex()))
                .mapToObj(index -> context.store.entry(index).orElseThrow())
                .filter(entry -> skip.covers(entry.getIndex(), entry.getMember()))
                .filter(entry ->
                        entry.getOutcome() != EntryOutcome.SKIPPED && entry.getOutcome() != EntryOutcome.MALFORMED);
    }

    private static boolean isSkipped(List<SkipRange> skips, FinalEntry entry) {
        return skips.stream().anyMatch(skip -> skip.covers(entry.index(), entry.member()));
    }

    /** Works through the entries that have arrived. */
    void turn(Runnable done) {
        if (!truncated) {
            // Only now is it known that the log still has the entries from which these blocks are made again.
            context.store.truncate(state.getHeight());
            truncated = true;
        }
        if (context.isStopped()) {
            done.run();
        } else if (page.isEmpty()) {
            read();
            done.run();
        } else {
            apply(page.remove(), () -> turn(done));
        }
    }

    private void apply(FinalEntry entry, Runnable then) {
        CopyState.Builder next = state.toBuilder().setIndex(entry.index()).setEntryHash(CopyStates.bytes(entry.hash()));
        Optional<BatchPart> part =
                BatchFormat.decodePart(entry.data()).filter(each -> isExpected(entry.member(), each));
        if (isSkipped(skips, entry)) {
            pass(next.build(), record(entry, state, EntryOutcome.SKIPPED), then);
        } else if (part.isEmpty()) {
            pass(next.build(), record(entry, state, EntryOutcome.MALFORMED), then);
        } else {
            join(entry, part.get(), next, then);
        }
    }

    private boolean isExpected(String member, BatchPart part) {
        UnfinishedBatch open = state.getUnfinishedOrDefault(member, UnfinishedBatch.getDefaultInstance());
        return part.getNumber() == 1
                || (part.getBatch() == open.getBatch()
                        && part.getCount() == open.getCount()
                        && part.getNumber() == open.getIndexesCount() + 1);
    }

    private void join(FinalEntry entry, BatchPart part, CopyState.Builder next, Runnable then) {
        List<Long> earlier = part.getNumber() == 1
                ? List.of()
                : state.getUnfinishedOrThrow(entry.member()).getIndexesList();
        if (part.getNumber() < part.getCount()) {
            UnfinishedBatch open = UnfinishedBatch.newBuilder()
                    .setBatch(part.getBatch())
                    .setCount(part.getCount())
                    .addAllIndexes(earlier)
                    .addIndexes(entry.index())
                    .build();
            pass(
                    next.putUnfinished(entry.member(), open).build(),
                    record(entry, state, EntryOutcome.PARTIAL).setPart(part.getData()),
                    then);
            return;
        }
        ByteString start = ByteString.copyFrom(earlier.stream()
                .map(index -> context.store.entry(index).orElseThrow().getPart())
                .toList());
        Optional<List<ByteString>> txs = BatchFormat.decodeBatch(start.concat(part.getData()), state.getParams());
        next.removeUnfinished(entry.member());
        if (txs.isEmpty()) {
            pass(next.build(), record(entry, state, EntryOutcome.REJECTED), then);
        } else {
            process(entry, next.build(), txs.get(), then);
        }
    }

    private void process(FinalEntry entry, CopyState next, List<ByteString> txs, Runnable then) {
        BlockRequest block = CopyStates.propose(state, entry, txs);
        executing = Optional.of(entry);
        context.consensus(AbciRequest.newBuilder().setProcessProposal(block), response -> {
            if (context.isStopped()) {
                return;
            }
            switch (response.getProcessProposal().getStatus()) {
                case ACCEPT -> execute(entry, next, block, then);
                case REJECT -> pass(next, record(entry, state, EntryOutcome.REJECTED), then);
                default ->
                    context.report(
                            Code.APPLICATION_FAULT,
                            "the application has neither accepted nor rejected entry " + entry.index());
            }
        });
    }

    private void execute(FinalEntry entry, CopyState next, BlockRequest request, Runnable then) {
        context.store.setBlockOpen(true);
        context.consensus(AbciRequest.newBuilder().setFinalizeBlock(request), response -> {
            FinalizeResponse results = response.getFinalizeBlock();
            if (results.getTxResultsCount() != request.getTxsCount()) {
                context.report(
                        Code.APPLICATION_FAULT,
                        "the application has returned " + results.getTxResultsCount() + " results for the "
                                + request.getTxsCount() + " transactions of entry " + entry.index());
            } else if (!isSkipped(skips, entry)) {
                commit(entry, CopyStates.executed(next, request, results), then);
            }
        });
    }

    /** The results are durable first, because an application cannot tell them again once it has committed. */
    private void commit(FinalEntry entry, AbciBlock block, Runnable then) {
        EntryRecord record =
                record(entry, block.getAfter(), EntryOutcome.EXECUTED).build();
        context.store.putEntry(record);
        context.store.putBlock(block);
        context.consensus(AbciRequest.newBuilder().setCommit(NoFields.getDefaultInstance()), response -> {
            context.store.setBlockOpen(false);
            advance(block.getAfter(), record);
            onCommit.accept(block);
            then.run();
        });
    }

    /** Ends an entry that makes no block. */
    private void pass(CopyState next, EntryRecord.Builder outcome, Runnable then) {
        EntryRecord record = outcome.build();
        context.store.putEntry(record);
        advance(next, record);
        then.run();
    }

    private void advance(CopyState next, EntryRecord record) {
        state = next;
        executing = Optional.empty();
        context.effects.followed(record);
    }

    private EntryRecord.Builder record(FinalEntry entry, CopyState after, EntryOutcome outcome) {
        return EntryRecord.newBuilder()
                .setIndex(entry.index())
                .setMember(entry.member())
                .setOutcome(outcome)
                .setHeightBefore(state.getHeight())
                .setDigest(after.getDigest());
    }
}
