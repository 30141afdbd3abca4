package io.quorate.apps.log.client;

import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogModuleV3;
import io.quorate.modules.log.ProducerNames;
import io.quorate.modules.proto.LogV3Proto;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The operations of one transaction by which a client appends with its own key.
 *
 * @param entries the first of those that it was offered
 */
public record AppendTransaction(String log, List<NewEntry> entries, List<Operation> operations) {
    /**
     * Takes as many entries as fit. If the chain has no batches, it retires their temporary producer.
     *
     * @param ifIndex the index that the only entry must get
     * @throws IllegalArgumentException if the chain's version cannot take the first entry
     */
    public static AppendTransaction of(
            String log,
            List<NewEntry> offered,
            Optional<Long> ifIndex,
            AppendConditions conditions,
            boolean hasBatches,
            PublicKey sender) {
        if (!hasBatches) {
            offered.getFirst().producer().ifPresent(LogProducer::retire);
            List<NewEntry> entries = BatchAppender.fitting(log, offered, 1).stream()
                    .takeWhile(entry -> BatchCalls.suitsVersion2(withId(entry)))
                    .toList();
            if (entries.isEmpty()) {
                throw new IllegalArgumentException(LogAnswers.NO_BATCHES);
            }
            return new AppendTransaction(
                    log,
                    entries,
                    entries.stream()
                            .map(entry -> BatchCalls.append(log, withId(entry), ifIndex, conditions.ifRevision()))
                            .toList());
        }
        List<NewEntry> entries =
                BatchAppender.fitting(log, offered, BatchCalls.MAX_ENTRIES / Transaction.MAX_OPERATIONS);
        LogV3Proto.Batch.Builder template = LogV3Proto.Batch.newBuilder().setLog(log);
        ifIndex.ifPresent(template::setIfIndex);
        conditions.ifRevision().ifPresent(template::setIfRevision);
        Optional<LogProducer> producer = entries.getFirst().producer();
        producer.ifPresent(known -> template.getNumberingBuilder()
                .setProducer(known.name())
                .setSession(known.session())
                .setPrevious(known.lastAppended()));
        List<LogV3Proto.NewEntry> contents = new ArrayList<>();
        long last = template.getNumbering().getPrevious();
        for (NewEntry entry : entries) {
            long sequence = entry.place().map(NewEntry.Place::sequence).orElse(0L);
            contents.add(
                    producer.isPresent()
                            ? entry.content().setGap(sequence - last - 1).build()
                            : withId(entry));
            last = sequence;
        }
        LogV3Proto.Batch batch =
                BatchCalls.divide(template.build(), contents, sender).getFirst();
        return new AppendTransaction(
                log, entries.subList(0, batch.getEntriesCount()), List.of(BatchCalls.batch(batch)));
    }

    private static LogV3Proto.NewEntry withId(NewEntry entry) {
        return entry.content().setId(entry.id()).build();
    }

    /**
     * The outcomes of the first entries. There are none if the first has the id of a temporary producer's entry, which the caller must look up.
     *
     * @throws IllegalArgumentException if the result is not that of these operations
     */
    public List<Appended> outcomes(TransactionResult.Ok done, Height height, boolean existed) {
        List<Appended> outcomes = done.results().stream()
                .flatMap(result -> Appended.allOf(
                        log, Result.decode(LogModuleV3.SCHEMA.result(), result), height, done.transaction(), existed)
                        .stream())
                .toList();
        if (outcomes.size() > entries.size()
                || !outcomes.stream()
                        .allMatch(each -> each.index()
                                .or(each::conflictIndex)
                                .or(each::nextIndex)
                                .isPresent())) {
            throw new IllegalArgumentException("the reported result of transaction " + done.transaction()
                    + " does not match the operation that was sent");
        }
        return outcomes;
    }

    /** The entries that an executed operation has sent to a log. Those of a producer have the ids that it gives them, and no gaps. */
    public static List<LogV3Proto.NewEntry> entriesOf(byte[] operation, String log) {
        LogV3Proto.Call call = callOf(operation).orElse(LogV3Proto.Call.getDefaultInstance());
        LogV3Proto.Batch batch = call.hasAppend() ? BatchCalls.asBatch(call.getAppend()) : call.getBatch();
        List<LogV3Proto.NewEntry> entries = new ArrayList<>();
        long sequence = batch.getNumbering().getPrevious();
        for (LogV3Proto.NewEntry entry :
                batch.getLog().equals(log) ? batch.getEntriesList() : List.<LogV3Proto.NewEntry>of()) {
            sequence += 1 + entry.getGap();
            entries.add(
                    batch.hasNumbering()
                            ? entry.toBuilder()
                                    .clearGap()
                                    .setId(new ProducerNames.Numbered(
                                                    batch.getNumbering().getProducer(), sequence)
                                            .id())
                                    .build()
                            : entry);
        }
        return entries;
    }

    /**
     * The call in an operation of any version of the module; empty for another module.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Optional<LogV3Proto.Call> callOf(byte[] operation) {
        return Operation.isFor(LogModule.NAME, operation)
                ? Optional.of(Encoding.decode(
                        LogModuleV3.SCHEMA.call(),
                        Operation.envelope(operation).getCall().toByteArray()))
                : Optional.empty();
    }
}
