package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** rpc-access.md, Scopes: which methods of the whole program each scope allows. */
class MethodScopesTest extends TokenFixture {

    private Set<String> allowedMethods(String token) {
        Set<String> allowed = new TreeSet<>();
        for (JsonNode method : call(OPERATOR, "rpc.discover", "[]").at("/result/methods")) {
            String name = method.get("name").stringValue();
            int code =
                    call(token, name, "{'noSuchParameter':1}").at("/error/code").asInt();
            assertThat(code).as(name).isIn(DENIED, -32602);
            if (code != DENIED) {
                allowed.add(name);
            }
        }
        return allowed;
    }

    @Test
    void eachScopeAllowsItsMethodsAndNoOthers() {
        create("reader", "['read']");
        create("writer", "['submit']");
        create("ci", "['vote:a']");
        create("root", "['admin']");

        Set<String> reads = allowedMethods("reader");
        assertThat(reads)
                .contains("chain.head", "system.get_state", "chain.receipt", "subscribe", "tx.wait")
                .contains("chain.blocks", "chain.proof", "tx.inspect", "tx.list", "tx.pending")
                .contains(
                        "approvals.policy",
                        "approvals.waiting",
                        "approvals.list",
                        "approvals.get",
                        "approvals.statement")
                .doesNotContain(
                        "approvals.relay",
                        "approvals.send",
                        "system.register",
                        "system.quorum.open",
                        "kv.put",
                        "kv.delete",
                        "module.call",
                        "net.addPeer",
                        "net.ban",
                        "net.unban")
                .noneMatch(name -> name.startsWith("token.") || name.startsWith("node.") || name.endsWith(".submit"));
        Set<String> submits = allowedMethods("writer");
        assertThat(submits.containsAll(reads) && submits.removeAll(reads)).isTrue();
        assertThat(submits).containsExactly("approvals.relay", "member.submit", "tx.submit");
        create("approver", "['relay']");
        Set<String> relays = allowedMethods("approver");
        assertThat(relays.containsAll(reads) && relays.removeAll(reads)).isTrue();
        assertThat(relays).containsExactly("approvals.relay");
        Set<String> votes = allowedMethods("ci");
        assertThat(votes.containsAll(reads) && votes.removeAll(reads)).isTrue();
        assertThat(votes)
                .containsExactly(
                        "system.batch.process", "system.quorum.commit", "system.quorum.reveal", "system.quorum.vote");
        create("service", "['write:a']");
        Set<String> writes = allowedMethods("service");
        assertThat(writes.containsAll(reads) && writes.removeAll(reads)).isTrue();
        assertThat(writes).containsExactly("kv.delete", "kv.put", "log.append", "log.appendBatch", "log.openProducer");
        create("appender", "['append:a','read']");
        Set<String> appends = allowedMethods("appender");
        assertThat(appends.containsAll(reads) && appends.removeAll(reads)).isTrue();
        assertThat(appends).containsExactly("log.append", "log.appendBatch", "log.openProducer");

        create("caller", "['call:escrow']");
        Set<String> calls = allowedMethods("caller");
        assertThat(calls.containsAll(reads) && calls.removeAll(reads)).isTrue();
        assertThat(calls).containsExactly("module.call");

        create("copy", "['attest:@a']");
        Set<String> attests = allowedMethods("copy");
        assertThat(attests.containsAll(reads) && attests.removeAll(reads)).isTrue();
        assertThat(attests).containsExactly("log.attest");
        assertThat(allowedMethods("root"))
                .hasSize(
                        call("root", "rpc.discover", "[]").at("/result/methods").size());
    }
}
