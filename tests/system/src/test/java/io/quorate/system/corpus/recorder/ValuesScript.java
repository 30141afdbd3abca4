package io.quorate.system.corpus.recorder;

import static io.quorate.system.corpus.recorder.ChainRecording.OK;

import com.google.protobuf.StringValue;
import io.quorate.chain.module.Operation;
import io.quorate.protocol.types.Transaction;
import java.io.IOException;
import java.util.List;

/** The key-value store, the rules for transactions and blocks, and the storage budget. */
record ValuesScript(ChainRecording chain) {
    static void record(ChainRecording chain) throws IOException {
        chain.start(chain.genesis());
        ValuesScript script = new ValuesScript(chain);
        script.values();
        script.transactions();
        script.limits();
    }

    private void values() {
        chain.call(OK, "a", "kv", "put { key: 'a/k' value: 'one' if_absent: true }");
        chain.call("VALUE_MISMATCH", "a", "kv", "put { key: 'a/k' if_absent: true }");
        chain.call("VALUE_MISMATCH", "a", "kv", "put { key: 'a/none' if_value: 'one' }");
        chain.call(OK, "a", "kv", "put { key: 'a/k' value: 'two' if_value: 'one' }");
        chain.call(OK, "a", "kv", "put { key: 'a/k' value: 'three' }");
        chain.call("NOT_OWNER", "b", "kv", "delete { key: 'a/k' }");
        chain.call("VALUE_MISMATCH", "a", "kv", "delete { key: 'a/k' if_value: 'two' }");
        chain.call(OK, "a", "kv", "delete { key: 'a/k' if_value: 'three' }");
        chain.call("NO_SUCH_KEY", "a", "kv", "delete { key: 'a/k' }");
        chain.send(OK, "a", put("a/" + "k".repeat(254), 32_768));
        chain.send("MALFORMED_OPERATION", "a", put("a/" + "k".repeat(255), 1));
        chain.send("MALFORMED_OPERATION", "a", put("a/k", 32_769));
        chain.send(OK, "a", chain.registration("a/app", "a/app", "app/"));
        chain.send(OK, "a/app", put("a/app/k", 1), put("a/app/k", 2), put("a/app/l", 0));
        chain.send("NOT_OWNER", "a/app", put("a/app/undone", 1), put("a/k", 1));
    }

    private void transactions() {
        chain.send(OK, "a node");
        chain.send("UNKNOWN_MODULE", "a", Operation.of("absent", StringValue.of("x")));
        chain.block("MALFORMED_OPERATION", chain.transaction("a", chain.in(60), List.of(new byte[] {-1})));
        for (String module : List.of("kv", "quorum", "approvals", "members", "staking", "slashing", "governance")) {
            chain.call("MALFORMED_OPERATION", "a", module, "");
        }
        chain.send("invalid UNKNOWN_SENDER", "stranger", put("a/k", 1));
        chain.send("invalid NOT_PERMITTED", "a node", put("a/k", 1));
        chain.send("invalid TOO_LONG", "a", put("a/k", 65_536));
        chain.block("invalid EXPIRED", chain.transaction("a", chain.in(1) - 1, List.of()));
        chain.block(OK, chain.transaction("a", chain.in(1), List.of()));
        chain.block("invalid EXPIRY_TOO_FAR", chain.transaction("a", chain.in(3_601) + 1, List.of()));
        Transaction once = chain.transaction("a", chain.in(3_601), List.of());
        chain.block("invalid ALREADY_EXECUTED", once, once);
        chain.block(OK, once);
        chain.block("invalid ALREADY_EXECUTED", once);
        // The replay window merges and prunes its periods as they age.
        for (int round = 0; round < 20; round++) {
            chain.block(
                    OK,
                    chain.transaction("a", put("a/k", round)),
                    chain.transaction("b", put("b/k", round)),
                    chain.transaction("a"));
            chain.pass(30L * round * round);
        }
    }

    private void limits() {
        chain.configure("kv", "max_keys: 1 max_bytes: 100");
        chain.send(OK, "c", put("c/k", 97));
        chain.send("STATE_QUOTA_EXCEEDED", "c", put("c/k", 98));
        chain.send("TOO_MANY_KEYS", "c", put("c/l", 0));
        chain.decide(
                OK,
                "set_parameters { parameters { storage_budget_bytes: 10000 storage_budget_period_millis: 600000 } }");
        chain.configure("kv", "");
        chain.register("d/app");
        chain.send(OK, "d", put("d/k", 20_000));
        chain.send("invalid BUDGET_EXHAUSTED", "d", put("d/k", 1));
        chain.call(OK, "d", "members", "revoke_instance { name: 'd/app' }");
        chain.call("invalid BUDGET_EXHAUSTED", "d", "members", "revoke_instance { name: 'd/app' }");
        chain.send(OK, "d node", chain.signed("d owner", chain.request("d", "set_addresses {}")));
        chain.pass(6_000);
        chain.send(OK, "d", put("d/k", 1));
    }

    private Operation put(String key, int bytes) {
        return chain.operation("kv", "put { key: '%s' value: '%s' }", key, "v".repeat(bytes));
    }
}
