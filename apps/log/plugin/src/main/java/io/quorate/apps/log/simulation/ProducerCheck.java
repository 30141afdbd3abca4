package io.quorate.apps.log.simulation;

import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.module.StateReader;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.log.HashedEntry;
import io.quorate.modules.log.LogEntries;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogModuleV3;
import io.quorate.modules.proto.LogV3Proto;
import io.quorate.modules.proto.LogV3Proto.Batch;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.simulator.check.BlockCheck;
import io.quorate.simulator.check.Violation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks that the entries of each {@link BatchWriter} are in its log once and in their order, with their proofs, and that no batch fails for its order. */
final class ProducerCheck implements BlockCheck {
    /** The last number of each log's producer. */
    private final Map<String, Long> reached = new TreeMap<>();

    @Override
    public void add(Block block, List<TransactionResult> results) {
        for (int at = 0; at < results.size(); at++) {
            List<byte[]> operations = block.transactions().get(at).operations();
            if (operations.size() == 1 && Operation.isFor(LogModule.NAME, operations.getFirst())) {
                Batch batch = Encoding.decode(
                                LogModuleV3.SCHEMA.call(),
                                Operation.envelope(operations.getFirst())
                                        .getCall()
                                        .toByteArray())
                        .getBatch();
                if (batch.getLog().endsWith("/" + BatchWriter.LOG)) {
                    add(batch, results.get(at));
                }
            }
        }
    }

    private void add(Batch batch, TransactionResult result) {
        if (result instanceof TransactionResult.Failed failed && failed.code().equals("KEY_REVOKED")) {
            return;
        }
        long last = reached.getOrDefault(batch.getLog(), 0L);
        long previous = batch.getNumbering().getPrevious();
        LogV3Proto.Result.Builder expected = LogV3Proto.Result.newBuilder();
        if (previous == last) {
            expected.getPlacedBuilder().setCount(batch.getEntriesCount()).setFirst(last + 1);
            reached.put(batch.getLog(), batch.getNumbering().getLast());
        } else {
            expected.setOvertaken(last);
        }
        if (previous > last
                || !(result instanceof TransactionResult.Ok ok)
                || !Result.decode(LogModuleV3.SCHEMA.result(), ok.results().getFirst())
                        .equals(expected.build())) {
            throw new Violation(
                    LogHistoryCheck.Property.LOG_HISTORY,
                    "the batch of " + batch.getLog() + " after " + previous + " has a wrong result at the number "
                            + last);
        }
    }

    @Override
    public void checkState(StateReader state) {
        reached.forEach((log, last) -> {
            LogEntries entries = new LogEntries(state, log);
            List<HashedEntry> kept = entries.page(entries.head().getOldest(), Integer.MAX_VALUE, Integer.MAX_VALUE);
            if (entries.head().getNewest() != last
                    || !kept.stream().allMatch(ProducerCheck::isInPlace)
                    || !kept.stream()
                            .limit(1)
                            .allMatch(oldest -> LogEntries.proves(
                                    entries.head(), oldest.index(), Hash.of(oldest.hash()), entries.path(oldest)))) {
                throw new Violation(
                        LogHistoryCheck.Property.LOG_STATE,
                        log + " must have the numbers up to " + last + " in their order");
            }
        });
    }

    private static boolean isInPlace(HashedEntry entry) {
        return entry.entry().getSequence() == entry.index()
                && entry.entry().getData().toStringUtf8().equals(Long.toString(entry.index()));
    }
}
