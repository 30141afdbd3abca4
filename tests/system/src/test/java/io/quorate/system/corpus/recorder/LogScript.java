package io.quorate.system.corpus.recorder;

import static io.quorate.system.corpus.recorder.ChainRecording.OK;

import io.quorate.chain.governance.Governance;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.log.LogCalls;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Transaction;
import java.io.IOException;
import java.util.Collections;
import java.util.stream.Stream;

/** Logs, on a chain that gets the module by an upgrade. */
record LogScript(ChainRecording chain) {
    private static final String SHARED =
            "shared { name: '@kept' members: 'a' } shared { name: '@s' members: ['a', 'b'] retention_millis: 60000 }";

    static void startWithLog(ChainRecording chain) throws IOException {
        chain.start(chain.genesis());
        chain.send("UNKNOWN_MODULE", "a", LogCalls.trim("a/l", 1));
        Hash upgrade = chain.decide(
                OK, "schedule_upgrade { name: 'log' protocol_version: 1 modules { name: 'log' version: 1 } }");
        chain.send(OK, "a", Governance.declareReady(upgrade));
        chain.endEpoch();
        chain.send(OK, "a", LogCalls.append("a/l", Bytes.ofText("first")));
    }

    static void record(ChainRecording chain) throws IOException {
        startWithLog(chain);
        LogScript script = new LogScript(chain);
        script.own();
        script.shared();
        script.limits();
        script.quotas();
    }

    private void own() {
        // The results are appended, repeated, conflict and unmet.
        call(OK, "a", "append { log: 'a/l' data: 'x' id: 'i' if_index: 2 }");
        call(OK, "a", "append { log: 'a/l' data: 'x' id: 'i' if_index: 2 }");
        call(OK, "a", "append { log: 'a/l' data: 'y' id: 'i' }");
        call(OK, "a", "append { log: 'a/l' if_index: 2 }");
        call("NOT_OWNER", "b", "append { log: 'a/l' }");
        call("NOT_OWNER", "b", "trim { log: 'a/l' before: 2 }");
        chain.send(OK, "a", chain.registration("a/app", "a/app", "l"));
        chain.send(OK, "a/app", append("a/l", "i", 1), append("a/l", "j", 1));
        chain.send("NOT_OWNER", "a/app", append("a/l", "undone", 1), append("a/other", "", 1));
        call("NOT_OWNER", "a/app", "trim { log: 'a/l' before: 2 }");
        call("NO_SUCH_LOG", "a", "trim { log: 'a/none' before: 2 }");
        for (int before : new int[] {1, 3, 100}) {
            chain.send(OK, "a", LogCalls.trim("a/l", before));
        }
        call(OK, "a", "append { log: 'a/l' data: 'y' id: 'i' }");
    }

    private void shared() {
        call("NO_SUCH_LOG", "a", "append { log: '@s' }");
        chain.proposeSettings("INVALID_SETTINGS", "log", "shared { name: '@s' }");
        chain.configure("log", SHARED);
        call("NOT_OWNER", "c", "append { log: '@s' }");
        call("NOT_OWNER", "a/app", "append { log: '@s' }");
        call("NO_RETENTION", "a", "trim { log: '@kept' before: 2 }");
        chain.register("b/app");
        call(OK, "a", "append { log: '@s' id: 'i' }");
        call(OK, "b/app", "append { log: '@s' id: 'i' }");
        // The second entry is exactly as old as the retention time, and stays.
        chain.pass(59);
        call(OK, "b/app", "trim { log: '@s' before: 3 }");

        chain.configure("log", "");
        call(OK, "b", "append { log: '@s' id: 'i' }");
        call("NO_SUCH_LOG", "b", "trim { log: '@s' before: 3 }");
        chain.configure("log", SHARED);
        call(OK, "b", "append { log: '@s' if_index: 3 }");
    }

    private void limits() {
        Stream.of("", "append { log: 'l' }", "append { log: 'a/l' if_index: 0 }", "trim { log: 'a/l' }")
                .forEach(malformed -> call("MALFORMED_OPERATION", "a", malformed));
        chain.send(OK, "a", append("a/" + "l".repeat(64), "i".repeat(64), 61_440));
        chain.send("MALFORMED_OPERATION", "a", append("a/" + "l".repeat(65), "", 0));
        chain.send("MALFORMED_OPERATION", "a", append("a/l", "i".repeat(65), 0));
        chain.send("MALFORMED_OPERATION", "a", append("a/l", "", 61_441));

        // Each of these logs needs two trims: one for its number of entries, and one for their bytes.
        for (int batch = 0; batch < 3; batch++) {
            chain.send(
                    OK, "a", Collections.nCopies(167, append("a/many", "", 0)).toArray(Operation[]::new));
        }
        chain.block(
                OK,
                Stream.generate(() -> chain.transaction("a", append("a/long", "", 61_440)))
                        .limit(36)
                        .toArray(Transaction[]::new));
        Stream.of("a/many", "a/many", "a/long", "a/long")
                .forEach(log -> chain.send(OK, "a", LogCalls.trim(log, Long.MAX_VALUE)));
    }

    private void quotas() {
        chain.configure("log", "max_logs: 1 max_bytes: 200");
        chain.send("STATE_QUOTA_EXCEEDED", "c", append("c/l", "", 94));
        chain.send(OK, "c", append("c/l", "", 93));
        chain.send("TOO_MANY_LOGS", "c", append("c/other", "", 0));
        chain.send(OK, "c", LogCalls.trim("c/l", 2), append("c/l", "", 93));
    }

    private void call(String expected, String key, String call) {
        chain.call(expected, key, "log", call);
    }

    private Operation append(String log, String id, int bytes) {
        return chain.operation("log", "append { log: '%s' id: '%s' data: '%s' }", log, id, "d".repeat(bytes));
    }
}
