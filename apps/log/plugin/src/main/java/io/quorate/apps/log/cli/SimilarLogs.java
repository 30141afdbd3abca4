package io.quorate.apps.log.cli;

import io.quorate.api.json.Json;
import io.quorate.api.text.Nearest;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.LogAnswers.ListedLog;
import io.quorate.apps.log.client.LogAnswers.LogList;
import io.quorate.chain.module.Names;
import io.quorate.cli.rpc.NameHint;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.modules.log.LogNames;
import java.util.List;
import java.util.stream.Stream;

/** Finds the log that somebody may have meant. Any own log of a member can be read and appended to, so a wrong name is no error. */
record SimilarLogs(RpcClient client) {
    private static final int MAX_SHOWN = 3;

    /** What to add to the statement that the log with this full name is empty or new. */
    String hint(String log) throws InterruptedException {
        if (LogNames.isShared(log)) {
            return "";
        }
        List<String> others =
                NameHint.ask(client, "log.list", Json.object().put("limit", LogAnswers.MAX_PAGE), LogList.class)
                        .stream()
                        .flatMap(page -> page.logs().stream())
                        .map(ListedLog::log)
                        .filter(other -> !other.equals(log))
                        .toList();
        String local = Names.local(log);
        String namespace = Names.member(log).orElseThrow() + "/";
        List<String> siblings = others.stream()
                .filter(other -> other.startsWith(namespace))
                .map(Names::local)
                .toList();
        List<String> similar = Stream.concat(
                        others.stream().filter(other -> other.equals("@" + local) || other.endsWith("/" + local)),
                        Nearest.to(local, siblings).map(namespace::concat).stream())
                .limit(MAX_SHOWN)
                .toList();
        return similar.isEmpty() ? "" : "; did you mean " + String.join(" or ", similar) + "?";
    }
}
