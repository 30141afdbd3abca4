package io.quorate.node.rpc;

import static io.quorate.system.fuzz.Oracles.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.network.transport.Clocks;
import io.quorate.node.rpc.access.Rights;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.Rejection;
import io.quorate.system.fuzz.FuzzMembers;
import io.quorate.system.fuzz.FuzzTarget;
import io.quorate.system.fuzz.GoldenSeeds;
import io.quorate.system.fuzz.Oracles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** The bodies of JSON-RPC requests, through the methods: each gets a well-formed response and no internal error. */
public final class RequestsTarget implements FuzzTarget {
    /** The fake node remembers all that is submitted, so it is replaced before it fills the heap. */
    private static final int INPUTS_PER_NODE = 20_000;

    private static final Pattern PLACEHOLDER = Pattern.compile("<(\\d+) bytes, \\d+>");

    /** These calls succeed in this order, and are seeds too. */
    private static final List<String> SETUP = List.of(
            "system.register ['a']",
            "system.quorum.vote ['a','lunch','soup',3]",
            "kv.put ['k','v']",
            "log.append ['l','v','id',1]",
            "log.append {'log':'l','dataHex':'ff'}",
            "log.trim ['l',2]",
            "log.read ['l',2,10,0]",
            "log.list ['@attested',10]",
            "log.append ['@attested','v']",
            "log.attest ['@attested',1,'<32 bytes, 0>',0]",
            "log.agreement ['@attested']");

    private final Workers workers = new Workers(1, 1_000, new LimitTree(Clocks.system()));
    private final Path scratch;
    private JsonRpc rpc;
    private long inputs;

    public RequestsTarget(Path scratch) {
        this.scratch = scratch;
    }

    private void startNode() throws IOException {
        FakeNode node = new FakeNode().withModules(FuzzMembers.modules());
        node.execute(node.chain());
        // The first call waits while the fuzzer instruments the classes that it loads.
        RpcConfig config = RpcHarness.defaults().withCalls(RpcHarness.withFinalityTimeout(Duration.ofMinutes(1)));
        rpc = MethodsFixture.jsonRpc(node, Files.createTempDirectory(scratch, "node"), workers, config);
        for (String call : SETUP) {
            JsonNode response =
                    Json.read(answer(request(call).getBytes(UTF_8)).join().orElseThrow());
            require(response.has("result"), call + " succeeds, but its response is " + response);
        }
        // From here on the chain stands still, so that a finding does not depend on earlier inputs.
        node.behave(transaction -> new FakeNode.Fate.Rejected(new Rejection("MEMPOOL_FULL", "no room")));
    }

    private static String request(String call) {
        String[] parts = call.split(" ", 2);
        String params =
                PLACEHOLDER.matcher(parts[1]).replaceAll(found -> "ab".repeat(Integer.parseInt(found.group(1))));
        return ("{'jsonrpc':'2.0','id':1,'method':'" + parts[0] + "','params':" + params + "}").replace('\'', '"');
    }

    @Override
    public List<byte[]> seeds() throws IOException {
        List<String> bodies = new ArrayList<>(List.of(
                "[" + request("chain.head []") + "," + request("kv.get ['k']") + "]",
                request("module.query {'module':'kv','query':{'key':'k'}}"),
                request("module.call {'module':'kv','call':{'put':{'key':'k','value':'76'}}}"),
                request("chain.receipt {'log':'l','fromIndex':2,'limit':5}"),
                request("tx.submit ['"
                        + HexFormat.of().formatHex(GoldenSeeds.of("transaction").get(0)) + "']")));
        SETUP.forEach(call -> bodies.add(request(call)));
        for (String line : Files.readAllLines(Path.of("../simulation/src/test/resources/rpc/answers.txt"))) {
            if (!line.isEmpty() && !line.startsWith(" ")) {
                bodies.add(request(line));
            }
        }
        return bodies.stream().map(body -> body.getBytes(UTF_8)).toList();
    }

    private CompletableFuture<Optional<byte[]>> answer(byte[] body) {
        return rpc.answer(
                body,
                Caller.overHttp(
                        ResourceScope.LOCAL, Rights.DEVELOPER, new Capacity(Limit.NONE).open(ResourceScope.LOCAL, 0)));
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        if (inputs++ % INPUTS_PER_NODE == 0) {
            startNode();
        }
        // A notification has no response, and a call such as tx.wait may wait for a minute: neither is judged.
        Optional<byte[]> body = answer(input)
                .completeOnTimeout(Optional.empty(), 50, TimeUnit.MILLISECONDS)
                .join();
        if (body.isEmpty()) {
            return true;
        }
        JsonNode json = RpcHarness.JSON.readTree(body.get());
        for (JsonNode response : json.isArray() ? json : List.of(json)) {
            Oracles.requireJsonRpc(response);
            require(response.at("/error/code").asInt() != ErrorCode.INTERNAL_ERROR.number(), "no internal error");
        }
        return !json.path("id").isNull();
    }

    @Override
    public void close() {
        workers.close();
    }
}
