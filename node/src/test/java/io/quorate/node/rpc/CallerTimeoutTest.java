package io.quorate.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.network.http.HttpLimits;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** rpc.md, Timeouts. The node's own timeout is 20 ms, and it finalizes nothing. */
class CallerTimeoutTest {
    private static final String SECRET = "secret-of-the-operator";
    private static final String LINEARIZABLE = "{'consistency':'linearizable'}";

    @AutoClose
    private RpcHarness rpc;

    @BeforeEach
    void start(@TempDir Path directory) {
        rpc = new RpcHarness(
                        directory,
                        RpcHarness.defaults()
                                .withCalls(RpcHarness.withFinalityTimeout(Duration.ofMillis(20)))
                                .withAccess(RpcHarness.requiring(SECRET).asPublic()))
                .withLedger();
        rpc.node.behave(transaction -> new FakeNode.Fate.Silence());
    }

    private HttpRequest.Builder request(String query, String method, String params) {
        String body = "{'jsonrpc':'2.0','id':1,'method':'" + method + "','params':" + params + "}";
        return rpc.request("/?" + query).POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    }

    private HttpResponse<String> withToken(String query, String method, String params) {
        return rpc.send(request(query, method, params)
                .header("Authorization", "Bearer " + SECRET)
                .build());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kv.put          | ['key','value']
            kv.delete       | ['key']
            system.register | ['shop']
            system.revoke   | ['shop']
            module.call     | ['kv',{'delete':{'key':'alice/key'}}]
            chain.upgrade   | {'consistency':'linearizable'}
            """)
    void aCallWaitsForFinalityAlmostAsLongAsItsCaller(String method, String params) {
        assertThat(withToken("a=b&timeoutMillis=150", method, params).body()).contains("within 130 ms");
    }

    @Test
    void aCallerCannotShortenTheWait() {
        assertThat(withToken("timeoutMillis=1", "kv.put", "['key','value']").body())
                .contains("within 20 ms");
    }

    @Test
    void aCallerWithoutATokenCannotLengthenIt() {
        assertThat(rpc.send(request("timeoutMillis=150", "chain.upgrade", LINEARIZABLE)
                                .build())
                        .body())
                .contains("within 20 ms");
    }

    @Test
    void aMalformedTimeoutIsRefusedBeforeAnythingIsSent() {
        assertThat(withToken("timeoutMillis=2m", "kv.put", "['key','value']").statusCode())
                .isEqualTo(400);
        assertThat(rpc.node.submitted()).isEmpty();
    }

    @Test
    void theServerDoesNotCloseTheConnectionOfACallThatWaitsLonger(@TempDir Path directory) {
        rpc.close();
        Duration minute = Duration.ofMinutes(1);
        rpc = new RpcHarness(
                        directory,
                        RpcHarness.defaults()
                                .withCalls(RpcHarness.withFinalityTimeout(minute))
                                .withHttp(new HttpLimits(1 << 20, 1 << 20, 10, minute, minute, Duration.ofNanos(1))))
                .withLedger();

        assertThat(rpc.send(request("timeoutMillis=60000", "kv.put", "['key','value']")
                                .build())
                        .body())
                .contains("\"result\"");
    }
}
