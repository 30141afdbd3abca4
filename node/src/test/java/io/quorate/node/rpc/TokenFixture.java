package io.quorate.node.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.node.rpc.access.Tokens;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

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
}
