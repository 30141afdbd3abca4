package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code rpc.discover}: an OpenRPC document of all methods (rpc.md). */
class DiscoveryTest {
    @TempDir
    Path directory;

    private JsonNode document(RpcHarness rpc) {
        return rpc.result("rpc.discover", "[]");
    }

    @Test
    void theDocumentIsOpenRpc() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            assertThat(OpenRpcSchemas.problems(document(rpc))).isEmpty();
        }
    }

    /** Shows that the check of the test above can fail. */
    @Test
    void aDocumentWithoutParametersIsNotOpenRpc() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            JsonNode broken = document(rpc).deepCopy();
            ((ObjectNode) broken.at("/methods/0")).remove("params");
            assertThat(OpenRpcSchemas.problems(broken)).isNotEmpty();
        }
    }

    /** rpc.md: the table of methods. */
    @Test
    void everyMethodOfTheTableExists() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            assertThat(new OpenRpcSchemas(document(rpc)).names())
                    .contains(
                            "system.register",
                            "system.revoke",
                            "system.identity",
                            "system.quorum.vote",
                            "system.quorum.open",
                            "system.quorum.commit",
                            "system.quorum.reveal",
                            "subscribe",
                            "unsubscribe",
                            "system.get_state",
                            "system.batch.process",
                            "tx.submit",
                            "tx.wait",
                            "tx.get",
                            "kv.get",
                            "kv.put",
                            "kv.delete",
                            "kv.list",
                            "kv.watch",
                            "log.append",
                            "log.list",
                            "log.read",
                            "log.trim",
                            "log.attest",
                            "log.agreement",
                            "kv.prove",
                            "chain.head",
                            "chain.block",
                            "chain.certificate",
                            "chain.epoch",
                            "consensus.certificates",
                            "chain.receipt",
                            "chain.keyOwner",
                            "consensus.state",
                            "consensus.validators",
                            "member.list",
                            "member.get",
                            "member.submit",
                            "proposal.list",
                            "proposal.get",
                            "proposal.check",
                            "chain.parameters",
                            "chain.upgrade",
                            "consensus.quorum",
                            "consensus.evidence",
                            "consensus.health",
                            "consensus.recent",
                            "net.peers",
                            "net.addPeer",
                            "net.ban",
                            "net.bans",
                            "net.unban",
                            "node.snapshot",
                            "node.snapshots",
                            "node.prune",
                            "node.rotateKey",
                            "rpc.discover");
        }
    }

    @Test
    void exactlyTheDescribedMethodsCanBeCalled() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            Set<String> names = new OpenRpcSchemas(document(rpc)).names();
            for (String name : names) {
                // With an unknown parameter, every existing method fails with INVALID_PARAMS.
                assertThat(rpc.error(name, "{'noSuchParameter':1}").get("code").intValue())
                        .as(name)
                        .isEqualTo(-32602);
            }
            assertThat(rpc.error("no.such", "[]").get("code").intValue()).isEqualTo(-32601);
        }
    }

    @Test
    void requiredParametersAndMaximaAreChecked() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            List<String> checked = new ArrayList<>();
            for (JsonNode method : document(rpc).get("methods")) {
                String name = method.get("name").stringValue();
                JsonNode params = method.get("params");
                for (int i = 0; i < params.size(); i++) {
                    if (params.get(i).get("required").booleanValue()) {
                        assertThat(rpc.error(name, "[]").get("code").intValue())
                                .as(name)
                                .isEqualTo(-32602);
                    }
                    JsonNode schema = params.get(i).get("schema");
                    if (schema.has("maximum")) {
                        ObjectNode over = RpcHarness.JSON.createObjectNode();
                        for (JsonNode other : params) {
                            fill(over, other);
                        }
                        over.put(
                                params.get(i).get("name").stringValue(),
                                schema.get("maximum").longValue() + 1);
                        JsonNode error = rpc.error(name, over.toString());
                        assertThat(error.at("/data/parameter"))
                                .as(name + " " + error)
                                .isEqualTo(params.get(i).get("name"));
                        checked.add(name);
                    }
                }
            }
            assertThat(new TreeSet<>(checked))
                    .contains("chain.block", "tx.wait", "system.quorum.vote", "consensus.quorum", "net.ban");
        }
    }

    /** Adds a valid value if the parameter is required. */
    private static void fill(ObjectNode arguments, JsonNode parameter) {
        if (!parameter.get("required").booleanValue()) {
            return;
        }
        String name = parameter.get("name").stringValue();
        JsonNode schema = parameter.get("schema");
        if (schema.path("type").asString().equals("integer")) {
            arguments.put(name, schema.path("minimum").asLong());
        } else if (schema.at("/items/type").asString().equals("string")) {
            arguments.putArray(name).add("00");
        } else if (schema.at("/items/type").asString().equals("object")) {
            arguments.putArray(name).addObject();
        } else if (schema.has("enum")) {
            arguments.set(name, schema.get("enum").get(0));
        } else {
            arguments.put(name, "00".repeat(Math.max(1, schema.path("minLength").asInt() / 2)));
        }
    }

    /** rpc.md: the response of any method may be too long and is then replaced by this error. */
    @Test
    void everyMethodDeclaresTheErrorOverloadedOnce() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            for (JsonNode method : document(rpc).get("methods")) {
                assertThat(method.get("errors").findValuesAsString("$ref"))
                        .as(method.get("name").stringValue())
                        .contains("#/components/errors/OVERLOADED")
                        .doesNotHaveDuplicates();
            }
        }
    }

    @Test
    void everyReferencedErrorIsDefined() {
        try (RpcHarness rpc = new RpcHarness(directory)) {
            JsonNode document = document(rpc);
            for (JsonNode method : document.get("methods")) {
                for (JsonNode error : method.get("errors")) {
                    String pointer = error.get("$ref").stringValue().substring(1);
                    assertThat(document.at(pointer).path("code").isInt())
                            .as(pointer)
                            .isTrue();
                }
            }
        }
    }
}
