package io.quorate.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.sdk.QuorateException.Reason;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A caller's mistake is named at once. The timeout is a year, so a call that is repeated would not end. */
class MistakesTest {
    private static final String TOKEN = "0123456789abcdef".repeat(4);

    private static QuorateBuilder patient() {
        return Quorate.builder().timeout(Duration.ofDays(365));
    }

    private static Quorate at(String... urls) {
        return patient().urls(urls).developmentChain("dev").build();
    }

    private static QuorateException failureOf(ThrowingCallable call) {
        return catchThrowableOfType(QuorateException.class, call);
    }

    private static String closedPort() throws IOException {
        try (ScriptedNode gone = new ScriptedNode(200, "{}")) {
            return gone.url();
        }
    }

    @Test
    void aWrongPortFailsEveryKindOfCallAndNamesTheNodes() throws IOException {
        String first = closedPort();
        String second = closedPort();
        try (Quorate quorate = at(first, second)) {
            Log log = quorate.log("@shared");
            for (QuorateException failure : new QuorateException[] {
                failureOf(() -> log.follow().poll(Duration.ofDays(1))),
                failureOf(() -> quorate.store().put("alice/a", "b")),
                (QuorateException) catchThrowableOfType(CompletionException.class, log.append("a")::join)
                        .getCause()
            }) {
                assertThat(failure).hasMessageContainingAll(first, second, "start the node, or correct the URL");
                assertThat(failure.reason()).isEqualTo(Reason.UNREACHABLE);
                assertThat(failure.nodes()).containsExactly(URI.create(first + "/"), URI.create(second + "/"));
                assertThat(failure.mayHaveTakenEffect()).isFalse();
                assertThat(failure.isRetryable()).isTrue();
            }
            assertThat(failureOf(quorate::flush).reason()).isEqualTo(Reason.UNREACHABLE);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            404 | not found                                   | UNREACHABLE | not a node's RPC port
            200 | <html>Welcome</html>                        | UNREACHABLE | not a node's RPC port
            401 | the token is unknown                        | DENIED      | a valid token
            200 | {'error':{'code':-32007,'message':'scope'}} | DENIED      | scope
            200 | {'error':{'code':-32013,'message':'other'}} | WRONG_CHAIN | check the client's genesis
            """)
    void aServerThatCannotServeTheClientIsAskedOnce(int status, String body, Reason reason, String advice)
            throws IOException {
        try (ScriptedNode server = new ScriptedNode(status, body);
                Quorate quorate = at(server.url())) {
            QuorateException failure = failureOf(() -> quorate.store().put("alice/a", "b"));

            assertThat(failure).hasMessageContainingAll(server.url(), advice);
            assertThat(failure.reason()).isEqualTo(reason);
            assertThat(failure.mayHaveTakenEffect() || failure.isRetryable()).isFalse();
            assertThat(server.tokens).hasSize(1);
        }
    }

    @Test
    void aWaitBeyondTheTimeoutIsLeftToTheCaller() throws IOException {
        try (ScriptedNode server = ScriptedNode.failingWith(
                        "{'code':-32001,'data':{'code':'BUDGET_EXHAUSTED','retryAfterMillis':3600000}}");
                Quorate quorate = Quorate.builder()
                        .urls(server.url())
                        .developmentChain("dev")
                        .build()) {
            QuorateException failure = failureOf(() -> quorate.store().put("alice/a", "b"));

            assertThat(failure.code()).contains("BUDGET_EXHAUSTED");
            assertThat(failure.retryAfter()).contains(Duration.ofHours(1));
            assertThat(failure.isRetryable()).isTrue();
            assertThat(server.tokens).hasSize(1);
        }
    }

    @Test
    void aWrongArgumentSendsNothing() throws IOException {
        try (ScriptedNode server = new ScriptedNode(200, "{}");
                Quorate quorate = at(server.url())) {
            Log log = quorate.log("@shared");
            KeyValueStore store = quorate.store();
            refused(Map.of(
                    "MEMBER/NAME, or @NAME", () -> quorate.log("orders"),
                    "at most 61440 bytes", () -> log.append(new byte[61_441]),
                    "an id has 1 to 256 bytes", () -> log.append("", "data"),
                    "unpaired surrogate", () -> log.append("\ud800"),
                    "an index is at least 1", () -> log.get(0),
                    "has a revision", () -> log.ifRevision(1),
                    "must not be negative", () -> log.follow().poll(Duration.ofSeconds(-1)),
                    "not a full key", () -> store.get("colour"),
                    "a value is at most", () -> store.put("alice/a", new byte[32_769]),
                    "names no member", () -> store.list("app-")));
            assertThat(server.tokens).isEmpty();
        }
    }

    @Test
    void aWrongSettingIsRefusedByTheBuilder(@TempDir Path directory) throws IOException {
        Path text = Files.writeString(directory.resolve("notes.txt"), "hello");
        refused(Map.of(
                "write it as http://HOST:PORT", () -> patient().urls("localhost:9944"),
                "a port is from 1 to 65535", () -> patient().urls("http://localhost:99440"),
                "needs the URL of a node",
                        () -> patient().developmentChain("dev").build(),
                "needs the chain's genesis", () -> patient().urls("http://a").build(),
                "local4", () -> patient().developmentChain("locl4"),
                "no such file", () -> patient().genesis(directory.resolve("genesis.json")),
                "genesis file", () -> patient().genesis(text),
                "PEM", () -> patient().caFile(text),
                "pass the token itself to token", () -> patient().tokenFile(Path.of(TOKEN)),
                "timeout must be", () -> patient().timeout(Duration.ZERO)));
    }

    private static void refused(Map<String, ThrowingCallable> calls) {
        calls.forEach((message, call) -> assertThatIllegalArgumentException()
                .as(message)
                .isThrownBy(call)
                .withMessageContaining(message)
                .withMessageNotContaining(TOKEN));
    }

    @Test
    void aProfileDeclaresTheNetworkTrustedOnlyForItsNodes(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("client.toml"), """
                [profiles.lan]
                rpc = ["http://node.example"]
                trusted-network = true
                chain = "dev"
                """);
        QuorateBuilder builder = patient().profile(file, "lan").token(TOKEN);

        builder.build().close();
        refused(Map.of("unencrypted to http://other.example", builder.urls("http://other.example")::build));
    }

    @Test
    void theTokenOfAProfileGoesOnlyToItsNodes(@TempDir Path directory) throws IOException {
        try (ScriptedNode own = new ScriptedNode(404, "no");
                ScriptedNode other = new ScriptedNode(404, "no")) {
            PrivateFile.write(directory.resolve("shop.token"), (TOKEN + "\r\n").getBytes());
            Path file = Files.writeString(directory.resolve("client.toml"), """
                    \uFEFF[profiles.shop]\r
                    rpc = ["%s"]\r
                    rpc-token-file = "shop.token"\r
                    chain = "dev"\r
                    policy = "of another application"\r
                    """.formatted(own.url()));
            for (QuorateBuilder builder :
                    new QuorateBuilder[] {patient(), patient().urls(other.url())}) {
                try (Quorate quorate = builder.profile(file, "shop").build()) {
                    assertThat(failureOf(() -> quorate.store().get("alice/a"))).hasMessageNotContaining(TOKEN);
                }
            }

            assertThat(own.tokens).containsExactly("Bearer " + TOKEN);
            assertThat(other.tokens).containsExactly("null");
            refused(Map.of("shop", () -> patient().profile(file, "shpo")));
        }
    }
}
