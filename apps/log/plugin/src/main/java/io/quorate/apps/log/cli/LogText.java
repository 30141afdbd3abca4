package io.quorate.apps.log.cli;

import io.quorate.api.text.Durations;
import io.quorate.apps.log.client.LogAnswers.ListedLog;
import io.quorate.cli.options.When;
import io.quorate.cli.terminal.Columns;
import io.quorate.cli.terminal.Terminal;
import io.quorate.modules.log.LogNames;
import io.quorate.protocol.types.BlockTime;
import java.time.Duration;

/** Describes a log for people. */
final class LogText {
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
    private static final Columns FIELDS = new Columns("%-10s %s");

    private LogText() {}

    static void print(ListedLog log, Terminal terminal) {
        FIELDS.print(terminal, "log", log.log());
        FIELDS.print(terminal, "entries", log.newest() < log.oldest() ? "none" : log.oldest() + " to " + log.newest());
        FIELDS.print(terminal, "writers", members(log));
        log.readers()
                .ifPresent(readers -> FIELDS.print(
                        terminal,
                        "readers",
                        String.join(", ", readers) + " (private, generation "
                                + log.generation().orElse(0L) + ")"));
        FIELDS.print(terminal, "retention", retention(log) + afterwards(log));
        log.keptUntilMillis()
                .ifPresent(time -> FIELDS.print(
                        terminal,
                        "warning",
                        "earlier entries have a longer retention time, so no new entry can be deleted before "
                                + When.seconds(new BlockTime(time))));
        log.revision().ifPresent(revision -> FIELDS.print(terminal, "revision", revision));
    }

    static String members(ListedLog log) {
        return log.members().isEmpty() ? "none (closed)" : String.join(", ", log.members());
    }

    static String retention(ListedLog log) {
        return log.retentionMillis()
                .map(millis -> millis % DAY_MILLIS == 0
                        ? millis / DAY_MILLIS + "d"
                        : Durations.format(Duration.ofMillis(millis)))
                .orElse("-");
    }

    private static String afterwards(ListedLog log) {
        if (log.retentionMillis().isEmpty()) {
            return LogNames.isShared(log.log()) ? " (nobody may trim)" : " (the owner may trim at any time)";
        }
        return log.expire().orElse(false)
                ? ", after which the chain deletes an entry"
                : ", after which any writer may trim an entry";
    }
}
