package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import io.quorate.chain.builtin.BuiltInCall;
import io.quorate.crypto.merkle.MerkleFrontier;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogProto.SharedLog;
import io.quorate.modules.proto.LogProto.Tree;
import io.quorate.modules.proto.LogProto.Usage;
import io.quorate.modules.proto.LogV2Proto.Terms;
import io.quorate.modules.proto.LogV3Proto.Batch;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import io.quorate.modules.proto.LogV3Proto.Placed;
import io.quorate.modules.proto.LogV3Proto.Producer;
import io.quorate.modules.proto.LogV3Proto.Repeated;
import io.quorate.modules.proto.LogV3Proto.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** log.md, Batches. One instance executes one call. */
final class BatchRules {
    private static final int WORK_PER_BATCH = 8_000;
    private static final int WORK_PER_ENTRY = 1_500;

    /** The work of adding an entry to an index, or of removing it. */
    static final int WORK_PER_INDEX = 3_000;

    // What an entry spends of the storage budget beyond its bytes in the call. An id may outlive its entry.
    private static final int BUDGET_PER_ENTRY = 16;
    private static final int BUDGET_PER_KEY = 32;
    private static final int BUDGET_PER_ID = 96;

    private final BuiltInCall context;
    private final Batch batch;
    private final String log;
    private final long maxBytes;
    private final Optional<Log> row;
    private final Usage.Builder usage;
    private final Entry.Builder shared;
    private final List<HashedEntry> added = new ArrayList<>();

    /** The log's row before the call, with the changes of its agreement. */
    private Log head;

    private Optional<SharedLog> sharedLog = Optional.empty();
    private Terms terms = Terms.getDefaultInstance();

    private BatchRules(BuiltInCall context, Batch batch) {
        this.context = context;
        this.batch = batch;
        this.log = batch.getLog();
        this.maxBytes = LogSettings.of(context).maxBytes();
        this.row = context.get(LogTables.LOGS, log);
        this.head = row.orElseGet(() -> LogTables.emptyHead(log));
        this.usage = context.getOrDefault(LogTables.USAGE, context.member()).toBuilder();
        this.shared = Entry.newBuilder()
                .setMember(context.member())
                .setKey(ByteString.copyFrom(context.sender().toBytes()))
                .setHeight(context.height().number())
                .setTime(context.time().millis())
                .setProducer(batch.getNumbering().getProducer());
    }

    /** The caller has checked the sender's key. */
    static Result execute(BuiltInCall context, Batch batch) {
        Optional<Producer> producer = Optional.empty();
        if (batch.hasNumbering()) {
            producer = Producers.require(context, batch.getLog(), batch.getNumbering());
            long last = producer.map(Producer::getLast).orElse(0L);
            if (last > batch.getNumbering().getPrevious()) {
                return Result.newBuilder().setOvertaken(last).build();
            }
        }
        return new BatchRules(context, batch).place(producer);
    }

    private Result place(Optional<Producer> producer) {
        LogEntries earlier = new LogEntries(context, log, head);
        Placed.Builder placed = Placed.newBuilder();
        for (NewEntry content : batch.getEntriesList()) {
            Optional<LogEntries.Use> use =
                    content.getId().isEmpty() ? Optional.empty() : earlier.useOf(context.member(), content.getId());
            if (use.isPresent() && !use.get().matches(content)) {
                placed.setConflict(use.get().index());
                break;
            }
            if (use.isPresent()) {
                placed.addRepeated(Repeated.newBuilder()
                        .setPosition(placed.getCount())
                        .setIndex(use.get().index()));
            } else if (isNumbered(content)) {
                if (placed.getCount() == 0) {
                    return Result.newBuilder()
                            .setOvertaken(reached(content).getLast())
                            .build();
                }
                break;
            } else if (added.isEmpty() && !admit()) {
                return Result.newBuilder().setUnmet(head.getNewest() + 1).build();
            } else if (!tryAdd(content)) {
                break;
            }
            placed.setCount(placed.getCount() + 1);
        }
        if (!added.isEmpty()) {
            placed.setFirst(added.getFirst().index());
            if (batch.hasNumbering()) {
                Producers.advance(context, log, added.getLast().entry(), producer, usage);
            }
            store();
        }
        return Result.newBuilder().setPlaced(placed).build();
    }

    /** Whether an id names an entry that a temporary producer has appended. */
    private boolean isNumbered(NewEntry content) {
        return ProducerNames.parseId(content.getId())
                .filter(named -> named.sequence() <= reached(content).getLast())
                .isPresent();
    }

    private Producer reached(NewEntry content) {
        return Producers.find(
                        context,
                        log,
                        context.member(),
                        ProducerNames.parseId(content.getId()).orElseThrow().producer())
                .orElse(Producer.getDefaultInstance());
    }

    /** The rules before the first new entry. Returns whether that gets the index which the call demands. */
    private boolean admit() {
        sharedLog = LogAccess.requireMemberIfShared(context, log);
        if (sharedLog.isEmpty()) {
            if (LogNames.isPrivate(log)) {
                PrivacyRules.requireGeneration(context, log, batch.getGeneration());
            }
            terms = LogTerms.requireWriter(context, log);
            if (batch.hasIfRevision() && batch.getIfRevision() != terms.getRevision()) {
                throw LogFailuresV2.TERMS_CHANGED.reject(terms.getRevision());
            }
        }
        if (batch.hasIfIndex() && batch.getIfIndex() != head.getNewest() + 1) {
            return false;
        }
        if (row.isEmpty() && sharedLog.isEmpty()) {
            AppendRules.countLog(context, usage);
        }
        return true;
    }

    /** An entry that does not fit ends the batch, and fails it only if it is the first. */
    private boolean tryAdd(NewEntry content) {
        HashedEntry next = added.isEmpty()
                ? HashedEntry.of(
                        shared,
                        head.getNewest() + 1,
                        head.getHash(),
                        batch.getNumbering().getPrevious(),
                        content)
                : HashedEntry.of(
                        shared,
                        added.getLast().index() + 1,
                        added.getLast().link(),
                        added.getLast().entry().getSequence(),
                        content);
        int size = next.encoded().length;
        context.chargeWork(
                WORK_PER_ENTRY + (long) AppendRules.WORK_PER_BYTE * size + WORK_PER_INDEX * indexes(next.entry()));

        if (usage.getBytes() + size > maxBytes) {
            if (added.isEmpty()) {
                throw LogFailures.STATE_QUOTA_EXCEEDED.reject(maxBytes);
            }
            return false;
        }
        if (sharedLog.isPresent() && (added.isEmpty() || sharedLog.get().hasAttestation())) {
            if (!added.isEmpty() && WindowRules.isFull(context, sharedLog.get(), head.getAgreement())) {
                return false;
            }
            head = WindowRules.admit(context, sharedLog.get(), head, next.index());
        }
        ProducerNames.parseId(content.getId())
                .ifPresent(named -> Producers.seal(context, log, named.producer(), usage));
        usage.setEntries(usage.getEntries() + 1).setBytes(usage.getBytes() + size);
        context.spendBudget(BUDGET_PER_ENTRY
                + (content.getId().isEmpty() ? 0 : BUDGET_PER_ID)
                + (content.getEntryKey().isEmpty() ? 0 : BUDGET_PER_KEY));
        added.add(next);
        return true;
    }

    /** The number of indexes that have an entry of their own for this one. */
    static long indexes(Entry entry) {
        return (entry.getId().isEmpty() ? 0L : 1L) + (entry.getEntryKey().isEmpty() ? 0 : 1);
    }

    private void store() {
        context.chargeWork(WORK_PER_BATCH);
        MerkleFrontier frontier = LogTree.frontier(context, log, head);
        for (HashedEntry entry : added) {
            LogTree.add(context, log, frontier, entry);
            LogIndexes.addEntry(context, log, entry.entry());
        }
        LogTree.storeFrontier(context, log, frontier);
        Log after = head.toBuilder()
                .setNewest(added.getLast().index())
                .setHash(added.getLast().link())
                .setTree(Tree.newBuilder()
                        .setFirst(added.getLast().index() + 1 - frontier.size())
                        .setRoot(ByteString.copyFrom(frontier.root().toBytes())))
                .build();
        for (List<HashedEntry> segment : Segments.cut(after, added)) {
            Segments.write(context, log, segment);
            LogIndexes.addSegment(context, log, segment.getLast().entry());
        }
        context.put(LogTables.LOGS, log, after);
        context.put(LogTables.USAGE, context.member(), usage.build());
        if (terms.getExpire() && terms.getDue() == 0) {
            Expiry.storeTerms(context, log, terms);
        }
    }
}
