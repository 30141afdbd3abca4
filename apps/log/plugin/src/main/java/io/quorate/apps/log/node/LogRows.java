package io.quorate.apps.log.node;

import io.quorate.chain.store.TableKeys;
import io.quorate.modules.log.LogTables;
import io.quorate.protocol.port.StateSnapshot;
import java.util.List;

/** Scans the table of logs. */
final class LogRows {
    /** Above every character of a name. */
    private static final String END = "~";

    /** More than a row of the table takes with its key. */
    private static final int MAX_ROW_BYTES = 512;

    private LogRows() {}

    /** The names with a prefix that follow a cursor, in their order. They include the next {@code count}. */
    static List<String> names(StateSnapshot state, String prefix, String cursor, int count) {
        byte[] from = TableKeys.of(LogTables.LOGS, cursor).successor();
        byte[] to = TableKeys.of(LogTables.LOGS, prefix + END).toBytes();
        return state.entries(from, to, count * MAX_ROW_BYTES).stream()
                .map(row -> TableKeys.path(row.key()).orElseThrow().substring((LogTables.LOGS + "/").length()))
                .toList();
    }
}
