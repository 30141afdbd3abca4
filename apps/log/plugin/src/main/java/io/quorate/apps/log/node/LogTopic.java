package io.quorate.apps.log.node;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.api.json.Values;
import io.quorate.apps.log.client.LogEntry;
import io.quorate.chain.module.StateReader;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.feed.RowTopic;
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
                LogModule.NAME, LogTopic.class, (given, caller) -> given.select(logs.of(caller), caller.lean()));
    }

    private RowTopic.Rows select(LogLookup logs, boolean lean) throws RpcException {
        String name = logs.fullName(log.orElseThrow(() -> Arguments.invalid("log", "is required for the topic log")));
        Log head = logs.readable(logs.node().blocks().state(), name, fromIndex);
        return new Entries(name, fromIndex.orElse(head.getOldest()), lean);
    }

    private record Entries(String log, long first, boolean lean) implements RowTopic.Rows {
        @Override
        public Optional<RowTopic.Row> read(StateReader state, long index) throws RpcException {
            Optional<Entry> row = LogTables.entry(state, log, index);
            if (row.isEmpty()) {
                LogLookup.requireKept(LogTables.head(state, log), index);
            }
            return row.map(LogEntry::of)
                    .map(entry -> new RowTopic.Row(entry.height(), lean ? Json.lean(entry) : Json.of(entry)));
        }
    }
}
