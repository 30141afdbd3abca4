package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.transport.Clocks;
import io.quorate.node.rpc.access.Rights;
import io.quorate.node.rpc.access.Tokens;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.ResourceScope;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Serves the RPC to callers with tokens. */
public abstract class TokenFixture {
    protected static final String OPERATOR = "operator";
    protected static final int DENIED = -32007;

    @TempDir
    protected Path directory;

    protected RpcHarness rpc;

    /** How far the node's clock is ahead of this machine's. */
    protected volatile Duration ahead = Duration.ZERO;

    @BeforeEach
    protected void start() {
        Tokens tokens = Tokens.load(directory.resolve("tokens")).withOperator(secret(OPERATOR));
        rpc = new RpcHarness(
                        directory,
                        RpcHarness.defaults().withAccess(RpcHarness.requiring(tokens)),
                        new FakeNode().withClock(() -> Instant.now().plus(ahead)))
                .withLedger();
    }

    @AfterEach
    protected void stop() {
        rpc.close();
    }

    protected static String secret(String token) {
        return "secret-of-" + token;
    }

    protected HttpResponse<String> post(String token, String method, String params) {
        String body = "{'jsonrpc':'2.0','id':1,'method':'" + method + "','params':" + params + "}";
        return rpc.send(rpc.request("/")
                .header("Authorization", "Bearer " + secret(token))
                .POST(BodyPublishers.ofString(body.replace('\'', '"')))
                .build());
    }

    protected JsonNode call(String token, String method, String params) {
        return RpcHarness.parse(post(token, method, params).body());
    }

    protected JsonNode create(String name, String scopes) {
        return call(OPERATOR, "token.create", "['" + name + "','" + Tokens.hash(secret(name)) + "'," + scopes + "]");
    }

    /** The other server has the same chain and tokens, and an empty keystore. */
    void moveToAnotherNodeOfTheMember() throws IOException {
        rpc.close();
        Tokens tokens = Tokens.load(directory.resolve("tokens")).withOperator(secret(OPERATOR));
        rpc = new RpcHarness(
                Files.createDirectory(directory.resolve("other")),
                RpcHarness.defaults().withAccess(RpcHarness.requiring(tokens)),
                rpc.node);
    }

    /**
     * Fills all waiting slots with calls of a token of the instance {@code busy}, and then revokes that instance.
     *
     * @param params makes the parameters of a call that writes a name
     */
    void assertGivesWayToItsRevocation(String scope, String method, UnaryOperator<String> params) {
        RpcConfig.Calls usual = RpcConfig.Calls.DEFAULT;
        RpcConfig twoSlots = RpcHarness.defaults()
                .withCalls(new RpcConfig.Calls(
                        usual.batch(), usual.workers(), usual.queued(), 2, Duration.ofHours(1), usual.instanceKeys()));
        Rights writer = new Rights(Optional.empty(), Set.of(scope));
        rpc.node.limitBy(Clocks.system());
        Workers workers = new Workers(1, 10, new LimitTree(Clocks.system()));
        try {
            JsonRpc calls = MethodsFixture.jsonRpc(rpc.node, directory, workers, twoSlots);
            send(calls, Rights.DEVELOPER, "system.register", "['busy', ['']]").join();
            FakeNode.Behaviour ledger = rpc.node.behaviour();
            rpc.node.behave(transaction -> new FakeNode.Fate.Silence());
            send(calls, writer, method, params.apply("a"));
            send(calls, writer, method, params.apply("b"));
            assertThat(send(calls, writer, method, params.apply("c")).join()).contains("-32005");
            rpc.node.behave(ledger);

            assertThat(send(calls, Rights.DEVELOPER, "system.revoke", "['busy']")
                            .join())
                    .contains("\"result\"");
        } finally {
            workers.close();
        }
    }

    private static CompletableFuture<String> send(JsonRpc calls, Rights rights, String method, String params) {
        ResourceScope from = ResourceScope.client(rights.writer().orElse(OPERATOR));
        String body = "{'jsonrpc':'2.0','id':1,'method':'" + method + "','params':" + params + "}";
        return calls.answer(
                        body.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
                        Caller.overHttp(from, rights, new Capacity(Limit.NONE).open(from, 0)))
                .thenApply(answer -> new String(answer.orElseThrow(), StandardCharsets.UTF_8));
    }
}
