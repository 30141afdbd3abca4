package io.quorate.apps.log.node;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Json;
import io.quorate.api.json.JsonStyle;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.log.client.LogEntry;
import io.quorate.apps.log.client.ReadEntry;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.log.HashedEntry;
import io.quorate.modules.log.LogEntries;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.log.LogTables;
import io.quorate.modules.proto.LogProto.Log;
import io.quorate.node.rpc.Arguments;
import io.quorate.node.rpc.Caller;
import io.quorate.node.rpc.RpcError;
import io.quorate.node.rpc.RpcException;
import io.quorate.node.rpc.access.Rights;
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
        return new RowTopic<>(LogModule.NAME, LogTopic.class, (given, caller) -> given.select(logs.of(caller), caller));
    }

    private RowTopic.Rows select(LogLookup logs, Caller caller) throws RpcException {
        String name = logs.nameToRead(
                "subscribe", caller, log.orElseThrow(() -> Arguments.invalid("log", "is required for the topic log")));
        Log head = logs.readable(logs.node().blocks().state(), name, fromIndex);
        return new Entries(logs, caller, name, fromIndex.orElse(head.getOldest()));
    }

    private static final class Entries implements RowTopic.Rows {
        /** Entries are stored in groups, so some are read ahead. */
        private static final int PAGE_ENTRIES = 64;

        private static final int PAGE_BYTES = 16 << 10;

        private final LogLookup logs;
        private final Rights rights;
        private final JsonStyle style;
        private final String log;
        private final long first;
        private final boolean discloses;
        private List<ReadEntry> page = List.of();

        Entries(LogLookup logs, Caller caller, String log, long first) {
            this.logs = logs;
            this.rights = caller.rights();
            this.style = caller.style();
            this.log = log;
            this.first = first;
            this.discloses = EntryReader.disclosesByDefault(logs, rights, log);
        }

        @Override
        public long first() {
            return first;
        }

        @Override
        public Optional<RowTopic.Row> read(BlockStore blocks, long index) throws RpcException {
            if (page.isEmpty() || page.getLast().index() < index) {
                Rights now = rights.current();
                if ((discloses ? now.missingToDecrypt(log) : now.missingToRead(log)).isPresent()) {
                    throw RpcError.of(
                                    ErrorCode.PERMISSION_DENIED,
                                    "the token has lost its scope for the log: ask the node's operator")
                            .asException();
                }
                List<HashedEntry> stored = blocks.read(
                        state -> new LogEntries(new TableReader(state), log).page(index, PAGE_ENTRIES, PAGE_BYTES));
                page = discloses && !stored.isEmpty() ? disclose(blocks, stored) : ReadEntry.undisclosed(stored);
                logs.traffic().read(log, page.size());
            }
            if (page.isEmpty()) {
                LogLookup.requireKept(LogTables.head(new TableReader(blocks.state()), log), index);
                return Optional.empty();
            }
            LogEntry entry = page.get((int) (index - page.getFirst().index())).shownIn(log);
            return Optional.of(new RowTopic.Row(entry.height(), Json.of(entry, style)));
        }

        private List<ReadEntry> disclose(BlockStore blocks, List<HashedEntry> stored) throws RpcException {
            try {
                return logs.privateLog(blocks.state(), log).disclose(stored);
            } catch (RpcException tooLongForAClose) {
                throw RpcError.of(
                                ErrorCode.NOT_FOUND,
                                "this node cannot decrypt entry "
                                        + stored.getFirst().index() + ": log.read says why")
                        .asException();
            }
        }
    }
}
