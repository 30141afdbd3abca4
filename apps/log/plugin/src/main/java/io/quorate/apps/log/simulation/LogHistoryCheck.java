package io.quorate.apps.log.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.TextFormat;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.Result;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.Table;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto;
import io.quorate.modules.proto.LogProto.Append;
import io.quorate.modules.proto.LogProto.Call;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.modules.proto.LogProto.Trim;
import io.quorate.modules.proto.LogProto.Trimmed;
import io.quorate.modules.proto.LogProto.Usage;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.simulator.check.BlockCheck;
import io.quorate.simulator.check.CheckedProperty;
import io.quorate.simulator.check.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Replays the final calls of {@link LogWriters} on lists, by the rules of log.md, and compares each result and the
 * state with them. Of the module, it uses only the messages and the names of the tables.
 */
public final class LogHistoryCheck implements BlockCheck {
    private final Map<String, Model> logs = new TreeMap<>();
    private final Set<String> members = new TreeSet<>();
    private boolean changed;

    /** What this check finds violated. */
    public enum Property implements CheckedProperty {
        /** Each call has the result that it has on a list, in an order that agrees with what its sender had seen. */
        LOG_HISTORY,
        /** The tables have the entries, running hashes and usage that follow from the calls. */
        LOG_STATE;

        @Override
        public String text() {
            return this == LOG_HISTORY
                    ? "the history of a log is not linearizable"
                    : "the state of a log differs from its history";
        }
    }

    /** All entries that a log ever had. */
    private static final class Model {
        private final String name;
        private final List<Entry> entries = new ArrayList<>();
        private int trimmed;

        Model(String name) {
            this.name = name;
        }

        List<Entry> kept() {
            return entries.subList(trimmed, entries.size());
        }

        ByteString runningHash() {
            Hash hash = entries.isEmpty()
                    ? Sha256.hash(("quorate.log.name.v1" + name).getBytes(UTF_8))
                    : Sha256.hash("quorate.log.entry.v1".getBytes(UTF_8), Encoding.encode(entries.getLast()));
            return ByteString.copyFrom(hash.toBytes());
        }

        String key(Entry entry) {
            return String.format(Locale.ROOT, "%s/%019d", name, entry.getIndex());
        }

        long size(Entry entry) {
            String id = entry.getId().isEmpty() ? "" : String.join("/", name, entry.getMember(), entry.getId());
            return (long) entry.getSerializedSize() + key(entry).length() + id.length();
        }
    }

    LogHistoryCheck() {}

    @Override
    public void add(Block block, List<TransactionResult> results) {
        for (int at = 0; at < results.size(); at++) {
            Transaction transaction = block.transactions().get(at);
            List<byte[]> operations = transaction.operations();
            if (operations.size() == 1 && Operation.isFor(LogModule.NAME, operations.getFirst())) {
                add(block.header(), transaction, results.get(at));
            }
        }
    }

    private void add(BlockHeader block, Transaction transaction, TransactionResult result) {
        Call call = Encoding.decode(
                Call.getDefaultInstance(),
                Operation.envelope(transaction.operations().getFirst())
                        .getCall()
                        .toByteArray());
        String name =
                call.hasAppend() ? call.getAppend().getLog() : call.getTrim().getLog();
        String actual = outcome(result);
        // The workload of a module's test may use other logs, and a key may be revoked earlier in the block.
        if (!name.endsWith(LogSimulation.NAME) || actual.equals("KEY_REVOKED")) {
            return;
        }
        Model log = logs.computeIfAbsent(name, Model::new);
        String expected =
                call.hasAppend() ? append(log, call.getAppend(), block, transaction) : trim(log, call.getTrim(), block);
        compare(Property.LOG_HISTORY, "the result of " + text(call) + " in block " + block.height(), actual, expected);
        changed = true;
    }

    /** The code of the failure, or the result of the only call as text. */
    static String outcome(TransactionResult result) {
        return result instanceof TransactionResult.Ok ok
                ? text(Result.decode(
                        LogProto.Result.getDefaultInstance(), ok.results().getFirst()))
                : ((TransactionResult.Failed) result).code();
    }

    private String append(Model log, Append append, BlockHeader block, Transaction transaction) {
        String[] data = append.getData().toStringUtf8().split(" ", -1);
        String member = data[0];
        members.add(member);
        long index = log.entries.size() + 1L;
        if (index <= Long.parseLong(data[1])) {
            throw new Violation(Property.LOG_HISTORY, text(append) + " precedes an entry that its sender had seen");
        }
        for (Entry earlier : log.kept()) {
            if (!append.getId().isEmpty()
                    && earlier.getId().equals(append.getId())
                    && earlier.getMember().equals(member)) {
                return (earlier.getData().equals(append.getData()) ? "repeated: " : "conflict: ") + earlier.getIndex();
            }
        }
        if (append.hasIfIndex() && append.getIfIndex() != index) {
            return "unmet: " + index;
        }
        Entry entry = Entry.newBuilder()
                .setIndex(index)
                .setPreviousHash(log.runningHash())
                .setMember(member)
                .setKey(ByteString.copyFrom(transaction.sender().address().toBytes()))
                .setHeight(block.height().number())
                .setTime(block.time().millis())
                .setId(append.getId())
                .setData(append.getData())
                .build();
        if (usage(member).getBytes() + log.size(entry) > LogSimulation.MAX_BYTES) {
            return "STATE_QUOTA_EXCEEDED";
        }
        log.entries.add(entry);
        return "appended: " + index;
    }

    private static String trim(Model log, Trim trim, BlockHeader block) {
        if (log.entries.isEmpty()) {
            return "NO_SUCH_LOG";
        }
        int count = (int) log.kept().stream()
                .filter(entry -> entry.getIndex() < trim.getBefore())
                .filter(entry -> !log.name.startsWith("@")
                        || block.time().millis() - entry.getTime() > LogSimulation.RETENTION_MILLIS)
                .count();
        log.trimmed += count;
        return text(LogProto.Result.newBuilder()
                .setTrimmed(Trimmed.newBuilder().setCount(count).setOldest(log.trimmed + 1L)));
    }

    private Usage.Builder usage(String member) {
        Usage.Builder usage = Usage.newBuilder();
        for (Model log : logs.values()) {
            if (log.name.startsWith(member + "/") && !log.entries.isEmpty()) {
                usage.setLogs(usage.getLogs() + 1);
            }
            for (Entry entry : log.kept()) {
                if (entry.getMember().equals(member)) {
                    usage.setEntries(usage.getEntries() + 1).setBytes(usage.getBytes() + log.size(entry));
                }
            }
        }
        return usage;
    }

    @Override
    public void checkState(StateReader state) {
        if (!changed) {
            return;
        }
        changed = false;
        for (Model log : logs.values()) {
            Log.Builder head = Log.newBuilder()
                    .setOldest(log.trimmed + 1L)
                    .setNewest(log.entries.size())
                    .setHash(log.runningHash());
            compare(state, LogTables.LOGS, log.name, log.entries.isEmpty() ? Log.getDefaultInstance() : head);
            for (Entry entry : log.entries) {
                compare(
                        state,
                        LogTables.ENTRIES,
                        log.key(entry),
                        entry.getIndex() > log.trimmed ? entry : Entry.getDefaultInstance());
            }
        }
        members.forEach(member -> compare(state, LogTables.USAGE, member, usage(member)));
    }

    private static void compare(StateReader state, Table<?> table, String key, MessageOrBuilder expected) {
        compare(Property.LOG_STATE, table + " " + key, text(state.getOrDefault(table, key)), text(expected));
    }

    private static void compare(Property property, String what, String actual, String expected) {
        if (!actual.equals(expected)) {
            throw new Violation(property, what + " is {" + actual + "}, but must be {" + expected + "}");
        }
    }

    private static String text(MessageOrBuilder message) {
        return TextFormat.printer()
                .emittingSingleLine(true)
                .printToString(message)
                .strip();
    }
}
