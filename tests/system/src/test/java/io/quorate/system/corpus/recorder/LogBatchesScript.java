package io.quorate.system.corpus.recorder;

import static io.quorate.system.corpus.recorder.ChainRecording.OK;

import java.io.IOException;
import java.util.List;

/** Version 3 of the module log, on a chain that has entries of version 2. It compiles against releases without that version. */
record LogBatchesScript(ChainRecording chain) {
    private static final long DAY_SECONDS = 86_400;
    private static final String SESSION = "session: '0123456789abcdef'";
    private static final String ENTRIES =
            "entries { data: 'x' entry_key: 'k' headers { name: 'h' value: 'v' } } entries { data: 'y' gap: 3 }";

    static void record(ChainRecording chain) throws IOException {
        chain.start(chain.genesis(false, List.of(chain.founder("a", 100), chain.founder("b", 1))));
        LogBatchesScript script = new LogBatchesScript(chain);
        new LogTermsScript(chain).upgrade(2);
        script.call(OK, "a", "append { log: 'a/l' id: 'old' }");
        new LogTermsScript(chain).upgrade(3);
        chain.configure(
                "log",
                "max_bytes: 200000 max_logs: 3 max_producers: 3 shared { name: '@m' members: 'a' retention_millis: 1 attestation { window: 2 } } shared { name: '@p' members: 'a' }");
        script.batches();
        script.producers();
        script.attestations();
        script.trims();
    }

    private void batches() {
        call(
                OK,
                "a",
                "batch { log: 'a/l' entries { id: 'new' data: 'x' } entries { id: 'old' } entries { entry_key: 'k' } }");
        call(
                OK,
                "a",
                "batch { log: 'a/l' entries { id: 'newer' } entries { id: 'new' data: 'y' } entries { id: 'left out' } }");
        call(OK, "a", "batch { log: 'a/l' if_index: 1 entries {} }");
        call(OK, "a", "append { log: 'a/l' id: '" + "i".repeat(256) + "' entry_key: 'k' headers { name: 'h' } }");
        call(OK, "a", "batch { log: 'a/l' " + "entries { data: 'z' } ".repeat(300) + "}");
        call("MALFORMED_OPERATION", "a", "batch { log: 'a/l' }");
        call("NOT_OWNER", "b", "batch { log: 'a/l' entries {} }");
        call("NO_SUCH_LOG", "a", "batch { log: '@none' entries {} }");
        call("UNKNOWN_MEMBER", "a", "share { log: 'a/l' writers: 'nobody' retention_millis: 1 }");
        call(OK, "a", "share { log: 'a/e' writers: 'b' retention_millis: 60000 expire: true }");
        call("TERMS_CHANGED", "b", "batch { log: 'a/e' if_revision: 2 entries {} }");
        String large = "batch { log: 'a/e' " + ("entries { data: '" + "d".repeat(25_000) + "' } ").repeat(2) + "}";
        for (String expected : List.of(OK, OK, OK, OK, "STATE_QUOTA_EXCEEDED")) {
            call(expected, "b", large);
        }
        call(OK, "a", "batch { log: 'a/third' entries {} }");
        call("TOO_MANY_LOGS", "a", "batch { log: 'a/fourth' entries {} }");
    }

    private void producers() {
        String named = "producer: 'p' " + SESSION;
        call("PRODUCER_FENCED", "a", numbered(named, 0));
        call(OK, "a", "open_producer { log: 'a/l' " + named + " }");
        call(OK, "a", numbered(named, 0));
        call(OK, "a", numbered(named, 0));
        call("invalid EARLY_TRANSACTION", "a", numbered(named, 9));
        chain.send(
                "OUT_OF_ORDER",
                "a",
                chain.operation("log", numbered(named, 5)),
                chain.operation("log", numbered(named, 99)));
        call(OK, "a", "open_producer { log: 'a/l' " + named.replace('0', '1') + " }");
        call("PRODUCER_FENCED", "a", numbered(named, 5));

        String temporary = temporary(DAY_SECONDS / 2, 'A');
        call("PRODUCER_EXPIRED", "a", numbered("producer: '" + temporary(-9, 'A') + "'", 0));
        call("PRODUCER_EXPIRED", "a", numbered("producer: '" + temporary(2 * DAY_SECONDS, 'A') + "'", 0));
        call(OK, "a", numbered("producer: '" + temporary + "'", 0));
        call(OK, "a", "append { log: 'a/l' id: '" + temporary + "-5' }");
        call(OK, "a", "append { log: 'a/l' id: '" + temporary + "-6' }");
        call("PRODUCER_FENCED", "a", numbered("producer: '" + temporary + "'", 5));
        call(OK, "a", "append { log: 'a/l' id: '" + temporary(DAY_SECONDS / 2, 'B') + "-1' }");
        call("TOO_MANY_PRODUCERS", "a", "open_producer { log: 'a/l' producer: 'q' " + SESSION + " }");
    }

    private String temporary(long deadline, char random) {
        return "auto:" + chain.in(deadline) / 1_000 + ":"
                + String.valueOf(random).repeat(16);
    }

    private static String numbered(String producer, long previous) {
        return "batch { log: 'a/l' numbering { " + producer + " previous: " + previous + " last: " + (previous + 5)
                + " } " + ENTRIES + " }";
    }

    private void attestations() {
        String state = " { log: '@m' index: 1 digest: '" + "d".repeat(32) + "' }";
        call(OK, "a", "batch { log: '@m' entries {} entries {} entries {} }");
        call("WINDOW_FULL", "a", "batch { log: '@m' entries {} }");
        call(OK, "a", "attest" + state);
        call(OK, "a", "attest_again" + state);
        call(OK, "a", "trim { log: '@m' before: 9 }");
    }

    private void trims() {
        call(OK, "a", "trim { log: 'a/l' before: 4 }");
        call(OK, "a", "batch { log: 'a/l' entries { id: 'old' } entries { id: 'new' data: 'x' } }");
        call(OK, "a", "trim { log: 'a/l' before: 290 }");
        call(OK, "a", "trim { log: 'a/l' before: 290 }");
        for (long seconds : new long[] {120, 1, DAY_SECONDS + 1, 1, DAY_SECONDS + 1, 1}) {
            chain.pass(seconds);
        }
        call(OK, "a", "batch { log: 'a/l' entries { id: 'new' data: 'y' } }");
        call(OK, "a", "open_producer { log: 'a/l' producer: 'q' " + SESSION + " }");
    }

    private void call(String expected, String key, String call) {
        chain.call(expected, key, "log", call);
    }
}
