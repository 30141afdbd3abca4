package io.quorate.system.corpus.recorder;

import static io.quorate.system.corpus.recorder.ChainRecording.OK;

import java.io.IOException;

/** An attested log of a, b and c, of whom two are a quorum. */
record AttestationScript(ChainRecording chain) {
    private static final String ALL = "['a', 'b', 'c']";

    static void record(ChainRecording chain) throws IOException {
        LogScript.startWithLog(chain);
        AttestationScript script = new AttestationScript(chain);
        script.agreement();
        script.skips();
    }

    private void agreement() {
        configure(ALL, "");
        append(OK, "a");
        attest("NOT_ATTESTED", "a", "attest", 1, 'x', 0);
        configure(ALL, "attestation { window: 1 }");
        append(OK, "a");
        append("WINDOW_FULL", "a");
        chain.register("b/app");
        attest("NOT_OWNER", "b/app", "attest", 1, 'x', 0);
        attest("INDEX_NOT_DUE", "a", "attest", 2, 'x', 0);
        attest(OK, "a", "attest", 1, 'y', 0);
        attest("NOT_PREPAID", "a", "attest", 1, 'x', 0);
        attest(OK, "b", "attest", 1, 'x', 0);
        attest(OK, "a", "attest_again", 1, 'x', 0);
        attest(OK, "c", "attest", 1, 'y', 0);
        chain.call(OK, "a", "log", "trim { log: '@m' before: 9 }");
    }

    private void skips() {
        append(OK, "c");
        attest(OK, "a", "attest", 2, 'x', 0);
        configure("['a', 'b']", "attestation { skip_indexes: [1, 2, 9] skip_members: 'c' }");
        attest("SKIPS_CHANGED", "b", "attest", 2, 'x', 0);
        attest(OK, "b", "attest", 2, 'z', 2);
        attest(OK, "a", "attest", 2, 'z', 2);
    }

    private void configure(String members, String attestation) {
        chain.configure(
                "log", "shared { name: '@m' retention_millis: 1 members: " + members + " " + attestation + " }");
    }

    private void append(String expected, String key) {
        chain.call(expected, key, "log", "append { log: '@m' }");
    }

    private void attest(String expected, String key, String kind, int index, char digest, int skips) {
        chain.send(
                expected,
                key,
                chain.operation(
                        "log",
                        "%s { log: '@m' index: %s digest: '%s' skips: %s }",
                        kind,
                        index,
                        String.valueOf(digest).repeat(32),
                        skips));
    }
}
