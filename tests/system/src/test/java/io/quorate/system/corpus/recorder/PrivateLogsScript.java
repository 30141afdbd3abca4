package io.quorate.system.corpus.recorder;

import static io.quorate.system.corpus.recorder.ChainRecording.OK;

import io.quorate.crypto.hash.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Private logs. The chain checks only the lengths of keys, wraps and envelopes. It compiles against releases without them. */
record PrivateLogsScript(ChainRecording chain) {
    private static final int MAX_WRAPS = 32;

    static void record(ChainRecording chain) throws IOException {
        chain.start(chain.genesis(false, List.of(chain.founder("a", 100), chain.founder("b", 1))));
        new LogTermsScript(chain).upgrade(2);
        new LogTermsScript(chain).upgrade(3);
        chain.register("b/app");
        PrivateLogsScript script = new PrivateLogsScript(chain);
        script.keys();
        script.entries();
        script.grants();
    }

    private void keys() {
        call(OK, "a", "request_keys { members: 'a' members: 'b' }");
        call("UNKNOWN_MEMBER", "a", "request_keys { members: 'nobody' }");
        call("NOT_OWNER", "b/app", publish(0, false));
        call("READER_KEY_CHANGED", "a", share("a/+p", 1, "", "a"));
        call(OK, "a", publish(0, false));
        call(OK, "b", publish(0, false));
        call(OK, "b", publish(0, false));
        call("READER_KEY_EXISTS", "b", publish(1, false));
    }

    private void entries() {
        call("NO_SUCH_LOG", "a", append(1, 's', 'd'));
        call(OK, "a", "append { log: 'a/plain' }");
        call("SIMILAR_LOG", "a", share("a/+plain", 1, "", "a"));
        call("NOT_A_READER", "a", share("a/+p", 1, "writers: 'b'", "a"));
        call(OK, "a", share("a/+p", 1, "writers: 'b'", "a", "b"));
        call("MALFORMED_OPERATION", "b", "append { log: 'a/+p' data: 'plain' }");
        call(OK, "b", append(1, 's', 'd'));
        call(OK, "a", share("a/+p", 2, "writers: 'b'", "a", "b"));
        call("GENERATION_CHANGED", "a", append(1, 's', 'd'));
        call(OK, "b", append(2, 't', 'd'));
        call(OK, "b", append(2, 't', 'e'));
        call(OK, "a", "trim { log: 'a/+p' before: 2 }");
        call(OK, "b", append(2, 'u', 'd'));
        call(OK, "b", append(2, 'u', 'e'));
    }

    private void grants() {
        for (int key = 1; key <= MAX_WRAPS; key++) {
            call(OK, "b", publish(key, true));
            call(key < MAX_WRAPS ? OK : "TOO_MANY_WRAPS", "a", "grant { log: 'a/+p' " + wrap(1, "b", key) + " }");
        }
    }

    private static String key(int number) {
        return "k".repeat(1_213) + (100 + number);
    }

    private static String publish(int key, boolean replace) {
        return "publish_key { key: '" + key(key) + "' replace: " + replace + " }";
    }

    private static String wrap(int generation, String member, int key) {
        String hash = HexFormat.of()
                .withPrefix("\\x")
                .formatHex(Sha256.hash(key(key).getBytes(StandardCharsets.US_ASCII))
                        .toBytes());
        return "wraps { generation: " + generation + " reader { member: '" + member + "' key_hash: '" + hash
                + "' } sealed: '" + "w".repeat(1_168) + "' }";
    }

    private static String share(String log, int generation, String writers, String... readers) {
        return "share_private { terms { log: '" + log + "' " + writers + " retention_millis: 1 } generation: "
                + generation + " check: '" + "c".repeat(32) + "' "
                + Stream.of(readers).map(reader -> wrap(generation, reader, 0)).collect(Collectors.joining(" ")) + " }";
    }

    private static String append(int generation, char salt, char digest) {
        String envelope = "\\001\\000\\000\\000\\00" + generation
                + String.valueOf(salt).repeat(48) + String.valueOf(digest).repeat(16) + "z".repeat(20);
        return "append { log: 'a/+p' id: 'i' generation: " + generation + " entry_key: '" + "t".repeat(16) + "' data: '"
                + envelope + "' }";
    }

    private void call(String expected, String key, String call) {
        chain.call(expected, key, "log", call);
    }
}
