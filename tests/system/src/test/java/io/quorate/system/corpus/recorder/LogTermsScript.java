package io.quorate.system.corpus.recorder;

import static io.quorate.system.corpus.recorder.ChainRecording.OK;

import com.google.protobuf.ByteString;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.ChainProto;
import io.quorate.crypto.hash.Hash;
import io.quorate.protocol.types.Genesis;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Version 2 of the module log, on a chain that has entries of version 1. It compiles against releases without that version. */
record LogTermsScript(ChainRecording chain) {
    private static final int WRITERS = 64;
    private static final long DAY_SECONDS = 86_400;

    /** What version 1 answers to the calls and settings of version 2. Release 0.4.0 has recorded this chain. */
    static void recordRefusals(ChainRecording chain) throws IOException {
        LogScript.startWithLog(chain);
        // These are share { log: 'a/l' writers: 'b' retention_millis: 1 } and append { log: 'a/l' if_revision: 1 }.
        for (String call : List.of("2a0a0a03612f6c1201621801", "0a070a03612f6c2801")) {
            byte[] operation = ChainProto.Operation.newBuilder()
                    .setModule("log")
                    .setCall(ByteString.fromHex(call))
                    .build()
                    .toByteArray();
            chain.block("MALFORMED_OPERATION", chain.transaction("a", chain.in(60), List.of(operation)));
        }
        // This is expiring: '@s'.
        chain.decide(
                "INVALID_SETTINGS",
                "set_parameters { settings { module: 'log' settings: %s } }",
                ByteString.fromHex("22024073"));
        chain.call("NOT_OWNER", "b", "log", "append { log: 'a/l' }");
    }

    static void record(ChainRecording chain) throws IOException {
        List<Genesis.Member> founders = new ArrayList<>(List.of(chain.founder("a", 100_000), chain.founder("b", 1)));
        IntStream.range(0, WRITERS).forEach(number -> founders.add(chain.founder("w" + number, 1)));
        chain.start(chain.genesis(false, founders));
        LogTermsScript script = new LogTermsScript(chain);
        script.upgrade(1);
        chain.configure("log", "shared { name: '@m' members: 'a' retention_millis: 1 attestation {} }");
        script.call(OK, "a", "append { log: 'a/l' id: 'old' }");
        script.call(OK, "a", "append { log: '@m' }");
        script.upgrade(2);
        script.terms();
        script.limits();
        script.expiry();
    }

    void upgrade(int version) {
        Hash upgrade = chain.decide(
                OK,
                "schedule_upgrade { name: 'log' protocol_version: 1 modules { name: 'log' version: %s } }",
                version);
        chain.send(OK, "a", Governance.declareReady(upgrade));
        chain.endEpoch();
        chain.pass(1);
    }

    private void terms() {
        call("NOT_OWNER", "b", "append { log: 'a/l' }");
        call("NOT_OWNER", "b", "share { log: 'a/l' retention_millis: 1 }");
        call("UNKNOWN_MEMBER", "a", "share { log: 'a/l' writers: 'nobody' retention_millis: 1 }");
        call("MALFORMED_OPERATION", "a", "share { log: 'a/l' writers: 'b' }");
        call(OK, "a", "share { log: 'a/l' writers: 'b' retention_millis: 60000 }");
        call(OK, "a", "share { log: 'a/l' writers: 'b' retention_millis: 60000 }");
        chain.send(OK, "b", chain.registration("b/own", "b/own", "a/l"), chain.registration("b/app", "b/app", "@a/l"));
        call("NOT_OWNER", "b/own", "append { log: 'a/l' }");
        call(OK, "b/app", "append { log: 'a/l' id: 'i' data: 'x' if_revision: 1 }");
        call(OK, "a", "share { log: 'a/l' retention_millis: 1 }");
        call("TERMS_CHANGED", "a", "append { log: 'a/l' if_revision: 1 }");
        call(OK, "a", "append { log: 'a/l' }");
        call(OK, "a", "trim { log: 'a/l' before: 9 }");
        chain.pass(60);
        // The former writer deletes the first two entries. Its id then gives the results repeated and conflict.
        call(OK, "b/app", "trim { log: 'a/l' before: 9 }");
        call(OK, "b", "append { log: 'a/l' id: 'i' data: 'x' }");
        call(OK, "b", "append { log: 'a/l' id: 'i' data: 'y' }");
    }

    private void limits() {
        String all = IntStream.range(0, WRITERS)
                .mapToObj(number -> "'w" + number + "'")
                .collect(Collectors.joining(", ", "[", "]"));
        call(OK, "a", "share { log: 'a/wide' writers: " + all + " retention_millis: 1 }");
        call(OK, "w0", "append { log: 'a/wide' }");
        call("TOO_MANY_WRITERS", "a", "share { log: 'a/wide' writers: 'b' retention_millis: 1 }");
        chain.send(
                OK,
                "a",
                IntStream.rangeClosed(1, 64)
                        .boxed()
                        .flatMap(millis -> Stream.of(
                                chain.operation("log", "share { log: 'a/long' retention_millis: %s }", millis),
                                chain.operation("log", "append { log: 'a/long' }")))
                        .toArray(Operation[]::new));
        call("TOO_MANY_PERIODS", "a", "share { log: 'a/long' retention_millis: 65 }");
    }

    private void expiry() {
        chain.proposeSettings("INVALID_SETTINGS", "log", "expiring: '@m'");
        chain.configure("log", "shared { name: '@m' members: 'a' retention_millis: 1 attestation {} } expiring: '@m'");
        for (String kind : List.of("attest", "attest_again")) {
            call(OK, "a", kind + " { log: '@m' index: 1 digest: '" + "x".repeat(32) + "' }");
        }
        // Together these logs need three blocks, in which their owners take turns.
        for (String owner : List.of("a", "b")) {
            call(OK, owner, "share { log: '" + owner + "/e' retention_millis: 60000 expire: true }");
            for (int batch = 0; batch < 3; batch++) {
                String prefix = batch + "-";
                chain.send(
                        OK,
                        owner,
                        IntStream.range(0, 170)
                                .mapToObj(at ->
                                        chain.operation("log", "append { log: '%s/e' id: '%s' }", owner, prefix + at))
                                .toArray(Operation[]::new));
            }
        }
        for (long seconds : new long[] {120, 1, 1, 1, DAY_SECONDS + 1, 1, 1, 1}) {
            chain.pass(seconds);
        }
        call(OK, "a", "append { log: 'a/e' id: '0-0' data: 'new' }");
    }

    private void call(String expected, String key, String call) {
        chain.call(expected, key, "log", call);
    }
}
