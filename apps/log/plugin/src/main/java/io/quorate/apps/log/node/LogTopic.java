package io.quorate.apps.log.node;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.api.json.JsonStyle;
import io.quorate.api.json.Values;
import io.quorate.apps.log.client.LogEntry;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.log.HashedEntry;
import io.quorate.modules.log.LogEntries;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.feed.RowTopic;
import io.quorate.protocol.port.BlockStore;
import java.util.List;
import java.util.Optional;

/** The topic {@code log} of {@code subscribe}, with its parameters. */
record LogTopic(
        @Doc("the log's name; required for the topic log") @Values(min = 1, max = LogNames.MAX_LENGTH)
        Optional<String> log,

        @Doc("for the topic log, in place of fromHeight: the first index to send")
        @Values(min = 1, fallback = "the oldest")
        Optional<Long> fromIndex) {
    static RowTopic<LogTopic> of(LogLookup logs) {
        return new RowTopic<>(
                LogModule.NAME, LogTopic.class, (given, caller) -> given.select(logs.of(caller), caller.style()));
    }

    private RowTopic.Rows select(LogLookup logs, JsonStyle style) throws RpcException {
        String name = logs.fullName(log.orElseThrow(() -> Arguments.invalid("log", "is required for the topic log")));
        Log head = logs.readable(logs.node().blocks().state(), name, fromIndex);
        return new Entries(name, fromIndex.orElse(head.getOldest()), style);
    }

    private static final class Entries implements RowTopic.Rows {
        /** Entries are stored in groups, so some are read ahead. */
        private static final int PAGE_ENTRIES = 64;

        private static final int PAGE_BYTES = 16 << 10;

        private final String log;
        private final long first;
        private final JsonStyle style;
        private List<HashedEntry> page = List.of();

        Entries(String log, long first, JsonStyle style) {
            this.log = log;
            this.first = first;
            this.style = style;
        }

        @Override
        public long first() {
            return first;
        }

        @Override
        public Optional<RowTopic.Row> read(BlockStore blocks, long index) throws RpcException {
            if (page.isEmpty() || page.getLast().index() < index) {
                page = blocks.read(
                        state -> new LogEntries(new TableReader(state), log).page(index, PAGE_ENTRIES, PAGE_BYTES));
            }
            if (page.isEmpty()) {
                LogLookup.requireKept(LogTables.head(new TableReader(blocks.state()), log), index);
                return Optional.empty();
            }
            LogEntry entry = LogEntry.of(page.get((int) (index - page.getFirst().index())));
            return Optional.of(new RowTopic.Row(entry.height(), Json.of(entry, style)));
        }
    }
}
