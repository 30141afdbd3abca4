package io.quorate.apps.log.cli;

import io.quorate.api.json.Json;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.LogAnswers.ListedLog;
import io.quorate.apps.log.client.LogAnswers.LogList;
import io.quorate.chain.module.Names;
import io.quorate.cli.rpc.NameHint;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.modules.log.LogNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the log that somebody may have meant. Any own log can be read and appended to, so a wrong name is no error. */
record SimilarLogs(RpcClient client) {
    private static final int MAX_SHOWN = 3;

    /** What to add to the statement that nothing was ever appended to the log with this full name. */
    String hint(String log) throws InterruptedException {
        if (LogNames.isShared(log)) {
            return "";
        }
        List<String> similar = named(Names.local(log))
                .filter(other -> !other.equals(log))
                .limit(MAX_SHOWN)
                .toList();
        return similar.isEmpty() ? NameHint.of(client, log) : "; did you mean " + String.join(" or ", similar) + "?";
    }

    /** The shared log whose name is that of this own log, but for the {@code @}. */
    Optional<String> shared(String log) throws InterruptedException {
        return named(Names.local(log)).filter(LogNames::isShared).findFirst();
    }

    private Stream<String> named(String local) throws InterruptedException {
        return NameHint.ask(client, "log.list", Json.object().put("limit", LogAnswers.MAX_PAGE), LogList.class).stream()
                .flatMap(page -> page.logs().stream())
                .map(ListedLog::log)
                .filter(other -> other.equals("@" + local) || other.endsWith("/" + local));
    }
}
