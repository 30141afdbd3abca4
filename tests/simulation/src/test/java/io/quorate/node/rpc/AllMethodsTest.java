package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apps.approvals.node.ApprovalFixture;
import io.quorate.apps.approvals.node.TestPolicy;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.modules.approvals.StatementCalls;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.LogProto;
import io.quorate.network.transport.Clocks;
import io.quorate.node.rpc.access.Rights;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.ResourceScope;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Calls every method of the whole program. */
class AllMethodsTest extends LedgerRpcFixture {

    /** rpc-access.md, Scopes. */
    @Test
    void thePublicMayNeitherUseTheNodesKeysNorChangeIt() {
        Workers workers = new Workers(1, 1, new LimitTree(Clocks.system()));
        JsonRpc calls = MethodsFixture.jsonRpc(rpc.node, directory, workers);
        for (String method : List.of(
                "system.register",
                "system.quorum.vote",
                "system.quorum.open",
                "system.quorum.commit",
                "system.quorum.reveal",
                "system.batch.process",
                "kv.put",
                "kv.delete",
                "log.append",
                "log.appendBatch",
                "log.attest",
                "log.share",
                "log.trim",
                "net.addPeer",
                "net.ban",
                "net.unban",
                "node.prune")) {
            assertThat(code(calls, method, false)).as(method).isEqualTo(-32007);
            assertThat(code(calls, method, true)).as(method).isEqualTo(-32602);
        }
        assertThat(code(calls, "node.snapshot", false)).isEqualTo(-32007);
        assertThat(code(calls, "node.snapshots", false)).isEqualTo(-32007);
        for (String method : List.of("kv.get", "tx.submit", "tx.wait", "tx.get", "chain.block", "chain.certificate")) {
            assertThat(code(calls, method, false)).as(method).isEqualTo(-32602);
        }
        workers.close();
    }

    private static int code(JsonRpc calls, String method, boolean trusted) {
        String body = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + method + "\"}";
        byte[] answer = calls.answer(
                        body.getBytes(StandardCharsets.UTF_8),
                        Caller.overHttp(
                                ResourceScope.LOCAL,
                                trusted ? Rights.DEVELOPER : Rights.PUBLIC,
                                new Capacity(Limit.NONE).open(ResourceScope.LOCAL, 0)))
                .join()
                .orElseThrow();
        return RpcHarness.parse(new String(answer, StandardCharsets.UTF_8))
                .at("/error/code")
                .asInt();
    }

    @Test
    void everyResultMatchesTheSchemaOfItsMethod() {
        rpc.result("system.register", "['a']");
        String voted = rpc.result("system.quorum.vote", "['a', 'd', 'v', 1]")
                .get("txId")
                .stringValue();
        TestOwners owners = new TestOwners(rpc.node);
        Proposal proposal = owners.proposal(TestOwners.setStake("alice", 5));
        List<List<String>> calls = List.of(
                List.of("member.submit", owners.approval(DevelopmentKeys.ALICE, 1, proposal)),
                List.of("member.list", "[]"),
                List.of("member.get", "['alice']"),
                List.of("proposal.list", "[]"),
                List.of("proposal.check", TestOwners.content(proposal)),
                List.of("proposal.get", "['" + Proposals.id(proposal) + "']"),
                List.of("chain.parameters", "[]"),
                List.of("chain.upgrade", "[]"),
                List.of("system.register", "['a']"),
                List.of("system.register", "['b']"),
                List.of("system.register", "['alice/c', ['c-']]"),
                List.of("system.register", "['alice/c']"),
                List.of("system.revoke", "['alice/c']"),
                List.of("system.get_state", "{'instanceId':'alice/c'}"),
                List.of("system.identity", "[]"),
                List.of("system.quorum.vote", "['a', 'e', 'v', 2]"),
                List.of("system.quorum.vote", "['a', 'f', 'v', 1]"),
                List.of("system.get_state", "[]"),
                List.of("system.get_state", "['d', 'a']"),
                List.of("kv.put", "['k', 'v']"),
                List.of("kv.get", "['k']"),
                List.of("kv.list", "[]"),
                List.of("kv.watch", "['k', 1]"),
                List.of("kv.put", "['gone', 'v']"),
                List.of("kv.delete", "['gone']"),
                List.of("log.append", "['@shared', 'x', 'id']"),
                List.of("log.append", "['@shared', 'y', 'id']"),
                List.of("log.append", "['own', 'x']"),
                List.of("log.find", "['@shared', 'id']"),
                List.of("log.locate", "['@shared', 1]"),
                List.of("log.read", "['@shared']"),
                List.of("log.trim", "['own', 2]"),
                List.of("log.list", "[]"),
                List.of("module.list", "[]"),
                List.of("module.call", "['kv', {'put':{'key':'alice/m'}}]"),
                List.of("module.query", "['kv', {'key':'alice/m'}]"),
                List.of("tx.submit", "['" + hex(transaction("x")) + "']"),
                List.of("tx.get", "['" + voted + "']"),
                List.of("tx.wait", "['" + voted + "']"),
                List.of("chain.head", "[]"),
                List.of("chain.block", "[0]"),
                List.of("chain.certificate", "[1]"),
                List.of("chain.blocks", "[]"),
                List.of("chain.find", "['" + voted.substring(0, 8) + "']"),
                List.of("chain.storage", "[]"),
                List.of("chain.proof", "[1]"),
                List.of("tx.inspect", "['" + voted + "', true]"),
                List.of("tx.list", "[]"),
                List.of("tx.pending", "[]"),
                List.of("chain.epoch", "[1]"),
                List.of("consensus.certificates", "[]"),
                List.of("chain.receipt", "{'tx':'" + voted + "'}"),
                List.of("kv.prove", "['k']"),
                List.of("kv.prove", "['none']"),
                List.of("consensus.state", "[]"),
                List.of("consensus.validators", "[]"),
                List.of("consensus.recent", "[]"),
                List.of("consensus.evidence", "[]"),
                List.of("consensus.quorum", "[]"),
                List.of("consensus.quorum", "[7]"),
                List.of("consensus.health", "[]"),
                List.of(
                        "system.batch.process",
                        "[[{'instanceId':'a','decision':'g','value':'v'},{'instanceId':'z','decision':'g','value':'v'}]]"),
                List.of(
                        "net.addPeer",
                        "['/ip4/127.0.0.1/tcp/1/p2p/12D3KooWEyoppNCUx8Yx66oV9fJnriXwCcXwDDUA2kj6vnc6iDEp']"),
                List.of("net.ban", "['12D3KooWEyoppNCUx8Yx66oV9fJnriXwCcXwDDUA2kj6vnc6iDEp', 60]"),
                List.of("net.bans", "[]"),
                List.of("net.unban", "['12D3KooWEyoppNCUx8Yx66oV9fJnriXwCcXwDDUA2kj6vnc6iDEp']"),
                List.of("net.peers", "[]"),
                List.of("token.create", "['ci', '" + "00".repeat(32) + "', ['read']]"),
                List.of("token.invite", "['ann-1', '" + "11".repeat(32) + "', 'ann', 4102444800000]"),
                List.of("session.get", "[]"),
                List.of("token.list", "[]"),
                List.of("token.revoke", "['ci']"),
                List.of("node.snapshot", "[]"),
                List.of("node.snapshots", "[]"),
                List.of("node.prune", "[1000]"),
                List.of("system.quorum.open", "{'decision':'listed','instances':['a','b'],'quorum':'supermajority'}"),
                List.of("system.quorum.open", secret("hidden", 60_000, 120_000)),
                List.of("system.quorum.commit", "['a', 'hidden', '" + "00".repeat(32) + "']"),
                List.of("system.get_state", "['hidden', 'a']"),
                List.of("system.get_state", "['listed']"),
                List.of("system.quorum.list", "{}"),
                List.of("system.instances", "{'member':'alice'}"),
                List.of("rpc.discover", "[]"));
        OpenRpcSchemas schemas = new OpenRpcSchemas(rpc.result("rpc.discover", "[]"));
        Set<String> checked = new TreeSet<>();
        BiFunction<String, String, JsonNode> check = (method, params) -> {
            JsonNode result = rpc.result(method, params);
            assertThat(schemas.problems(method, result))
                    .as("%s %s: %s", method, params, result)
                    .isEmpty();
            checked.add(method);
            return result;
        };
        calls.forEach(call -> check.apply(call.get(0), call.get(1)));
        TestPolicy policy = new TestPolicy(
                FakeNode.CHAIN,
                "alice/releases",
                ApprovalFixture.MEMBERS,
                Instant.ofEpochMilli(rpc.node.clock().millis()));
        Opening request = policy.request("v1");
        check.apply("approvals.send", ApprovalFixture.json(policy.publish()));
        check.apply("approvals.statement", ApprovalFixture.json(TestPolicy.unsigned(StatementCalls.open(request))));
        check.apply("approvals.relay", ApprovalFixture.json(policy.open(request)));
        check.apply("approvals.relay", ApprovalFixture.json(policy.vote("ann", Choice.APPROVE, request, 1)));
        check.apply("approvals.get", "['alice/releases', 'v1']");
        check.apply(
                "chain.keyOwner",
                "['" + rpc.node.genesis().members().get(0).consensusKey().toHex() + "']");
        check.apply("chain.receipt", "{'policy':'" + policy.pin() + "','request':'v1'}");
        Stream.of("policy", "waiting", "list", "ended")
                .forEach(method -> check.apply("approvals." + method, "['alice/releases']"));
        check.apply("log.appendBatch", "['@shared', [{'id':'new','data':'x'}, {'id':'id','data':'y'}]]");
        check.apply("log.share", "['own', [], 1000, true]");
        check.apply("log.get", "['own']");
        check.apply("log.openProducer", "['own', 'p', '" + "00".repeat(16) + "']");
        check.apply("log.publishKey", "[]");
        check.apply("log.share", "['+secret', [], 1000]");
        check.apply("log.append", "['+secret', 'x']");
        check.apply("log.get", "['+secret']");
        check.apply("log.read", "{'log':'+secret','disclose':false}");
        check.apply("log.grant", "['+secret', 'alice']");
        restartWithAnAttestedLog();
        check.apply("log.append", "['@m', 'x']");
        check.apply("log.attest", "['@m', 1, '" + "00".repeat(32) + "']");
        check.apply("log.agreement", "['@m']");
        assertThat(checked)
                // Subscriptions need a WebSocket, rotations a keystore, and reveals have their own test.
                .containsExactlyInAnyOrderElementsOf(schemas.names().stream()
                        .filter(name -> !Set.of("subscribe", "unsubscribe", "system.quorum.reveal", "node.rotateKey")
                                .contains(name))
                        .toList());
    }

    private void restartWithAnAttestedLog() {
        LogProto.Settings.Builder settings = LogModule.SCHEMA.settings().toBuilder();
        settings.addSharedBuilder()
                .setName("@m")
                .addMembers("alice")
                .getAttestationBuilder()
                .setWindow(1);
        stop();
        rpc = new RpcHarness(
                        directory,
                        RpcHarness.defaults(),
                        new FakeNode().withModules(List.of(LogModule.SCHEMA.spec(settings.build()))))
                .withLedger();
    }

    /** Parameters that open a secret ballot, with deadlines in milliseconds from now. */
    private static String secret(String decision, long commits, long reveals) {
        long now = System.currentTimeMillis();
        return "{'decision':'" + decision + "','ballot':'secret','totalInstances':2,'commitDeadlineMillis':"
                + (now + commits) + ",'revealDeadlineMillis':" + (now + reveals) + "}";
    }

    @Test
    void aReceiptProvesExactlyOneThing() {
        String pin = "'policy':'" + "00".repeat(32) + "'";
        String[][] rows = {
            {"{}", "decision"},
            {"['d','k']", "key"},
            {"{'decision':'d'," + pin + "}", "decision"},
            {"{'decision':'d','request':'r'}", "request"},
            {"{'key':'k','amendment':'a'}", "amendment"},
            {"{'request':'r','amendment':'a'," + pin + "}", "request"}
        };
        for (String[] row : rows) {
            assertThat(rpc.error("chain.receipt", row[0]).at("/data/parameter").stringValue())
                    .as(row[0])
                    .isEqualTo(row[1]);
        }
        assertThat(rpc.error("chain.receipt", "[null,null]").get("message").stringValue())
                .endsWith("exactly one of \"decision\", \"key\", \"tx\", \"policy\" and \"log\"");
    }
}
