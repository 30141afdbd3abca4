package io.quorate.apps.decisions.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.quorate.api.json.Json;
import io.quorate.apps.decisions.client.DecisionAnswers;
import io.quorate.cli.CommandResult;
import io.quorate.cli.PartialAnswers;
import io.quorate.cli.audit.Polling;
import io.quorate.cli.rpc.Credentials;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.network.http.TestAuthority;
import io.quorate.node.errors.OperatorException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** Waits for a decision of a node that fails and recovers, in virtual time. Each pause brings the node's next state. */
class DecisionWaitTest {
    private static final String UNOPENED = error(-32003, "no decision \"release\"");

    private final List<String> progress = new ArrayList<>();
    private final Deque<Runnable> next = new ArrayDeque<>();
    private HttpServer server;
    private int status = 200;
    private String answer = UNOPENED;
    private long now;

    DecisionWaitTest() throws IOException {
        server = listening(0);
    }

    private HttpServer listening(int port) throws IOException {
        return answering(HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0));
    }

    /** Replaces the server by one on the same port that speaks TLS. */
    private void serveTls(SSLContext context) {
        InetSocketAddress address = server.getAddress();
        server.stop(0);
        try {
            HttpsServer https = HttpsServer.create(address, 0);
            https.setHttpsConfigurator(new HttpsConfigurator(context));
            server = answering(https);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.start();
    }

    private HttpServer answering(HttpServer made) {
        made.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            byte[] body = answer.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        return made;
    }

    @BeforeEach
    void start() {
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private static String error(int code, String message) {
        ObjectNode answer = Json.object();
        answer.putObject("error").put("code", code).put("message", message);
        return answer.toString();
    }

    private static String decision(String state, String result) {
        ObjectNode decision = Json.object();
        decision.put("topic", "release").put("status", state).put("voteCount", 1);
        if (!result.isEmpty()) {
            decision.put("result", result);
        }
        return answerWith(decision);
    }

    private static String answerWith(ObjectNode decision) {
        return "{\"result\":"
                + PartialAnswers.complete(Json.object().set("decision", decision), DecisionAnswers.State.class) + "}";
    }

    private DecisionWait.Outcome await(Duration limit) throws InterruptedException {
        return await(RpcClient.at("http://127.0.0.1:" + server.getAddress().getPort()), limit);
    }

    private DecisionWait.Outcome await(RpcClient client, Duration limit) throws InterruptedException {
        Polling.Clock clock = new Polling.Clock() {
            @Override
            public long nanos() {
                return now;
            }

            @Override
            public void pause(Duration duration) {
                now += duration.toNanos();
                Optional.ofNullable(next.poll()).ifPresent(Runnable::run);
            }
        };
        DecisionProbe probe = new DecisionProbe(client, "release", false, Optional.empty());
        return new DecisionWait(probe, clock, progress::add).until(Optional.of(limit));
    }

    @Test
    void aNodeThatRestartsIsWaitedFor() throws Exception {
        int port = server.getAddress().getPort();
        next.add(() -> answer = decision("OPEN", ""));
        next.add(() -> server.stop(0));
        next.add(() -> {});
        next.add(() -> {
            try {
                server = listening(port);
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
            status = 503;
            answer = "starting";
            server.start();
        });
        next.add(() -> {
            status = 200;
            answer = error(-32005, "too many calls");
        });
        next.add(() -> answer = decision("DECIDED", "approve"));

        DecisionWait.Outcome outcome = await(Duration.ofHours(2));

        assertThat(outcome.decided("approve")).isTrue();
        assertThat(outcome.decided("reject")).isFalse();
        assertThat(progress).hasSize(5);
        assertThat(progress.get(0)).isEqualTo("waiting: \"release\" has not been opened yet");
        assertThat(progress.get(1)).isEqualTo("waiting: \"release\" is OPEN, votes: 1");
        assertThat(progress.get(2)).startsWith("waiting: cannot connect to ");
        assertThat(progress.get(3)).contains("HTTP status 503: starting");
        assertThat(progress.get(4)).isEqualTo("waiting: too many calls");
    }

    @Test
    void timeoutReportsTheLastKnownState() throws Exception {
        answer = decision("OPEN", "");
        next.add(() -> answer = UNOPENED);

        DecisionWait.Outcome outcome = await(Duration.ofMillis(2_500));

        assertThat(outcome.closed()).isFalse();
        assertThat(outcome.status()).isEqualTo("OPEN");
        assertThat(now).isEqualTo(Duration.ofMillis(2_500).toNanos());
    }

    @Test
    void aDecisionThatClosedWithoutAResultIsNotDecided() throws Exception {
        answer = decision("NO_CONSENSUS", "");

        DecisionWait.Outcome outcome = await(Duration.ZERO);

        assertThat(outcome.closed()).isTrue();
        assertThat(outcome.result()).isEmpty();
    }

    @Test
    void aFailedAuthenticationIsNotRetried() {
        status = 401;
        answer = "invalid token";

        assertThatThrownBy(() -> await(Duration.ofHours(2)))
                .isInstanceOf(OperatorException.class)
                .hasMessageContainingAll("authentication failed (HTTP 401)", "--rpc-token-file");
        assertThat(now).isZero();
    }

    @ParameterizedTest
    @CsvSource({"404, <html>Not Found", "302, <html>Sign in", "401, invalid token", "403, Host header not allowed"})
    void aRefusalAfterTheFirstAnswerIsWaitedOut(int refusal, String text) throws Exception {
        next.add(() -> {
            status = refusal;
            answer = text;
        });
        next.add(() -> {
            status = 200;
            answer = decision("DECIDED", "approve");
        });

        assertThat(await(Duration.ofHours(2)).decided("approve")).isTrue();
        assertThat(progress.get(1)).contains("HTTP " + refusal);
    }

    @Test
    void anUnknownCertificateIsWaitedOutAndAReplacedAuthorityIsTrusted(@TempDir Path directory) throws Exception {
        TestAuthority old = new TestAuthority(directory, "old");
        TestAuthority renewed = new TestAuthority(directory, "renewed");
        SSLContext ofRenewed = renewed.serverContext();
        File trusted = old.file().toFile();
        serveTls(old.serverContext());
        next.add(() -> {
            serveTls(ofRenewed);
            answer = decision("DECIDED", "approve");
        });
        next.add(() -> assertThat(trusted.delete()).isTrue());
        next.add(() -> assertThat(renewed.file().toFile().renameTo(trusted)).isTrue());
        RpcClient client = RpcClient.at(
                "https://localhost:" + server.getAddress().getPort(),
                Credentials.of(Optional.empty(), Optional.of(old.file()), Map.of()));

        assertThat(await(client, Duration.ofSeconds(10)).decided("approve")).isTrue();
        assertThat(next).isEmpty();
        assertThat(progress).last().asString().contains("certificate verification failed");
    }

    @Test
    void aProxyWhoseNodeRestartsIsNamedAndWaitedFor() throws Exception {
        status = 502;
        answer = "<html>Bad Gateway</html>";
        next.add(() -> {
            status = 200;
            answer = decision("DECIDED", "approve");
        });

        assertThat(await(Duration.ofHours(2)).decided("approve")).isTrue();
        assertThat(progress).singleElement().asString().contains("the proxy got no response from the node");
    }

    @Test
    void permanentlyRefusedRequestIsNotRetried() {
        answer = error(-32602, "decision: too long");

        assertThatThrownBy(() -> await(Duration.ofHours(2)))
                .isInstanceOf(OperatorException.class)
                .hasMessage("decision: too long");
    }

    @Test
    @Timeout(120)
    void endlessListOfVotesDoesNotBlockTheGate() throws Exception {
        answer = answerWith(Json.object().put("status", "DECIDED").put("nextOffset", 1));

        assertThat(await(Duration.ZERO).reason()).contains("exceeds the pagination limit");
    }

    @Test
    @Timeout(120)
    void gateTimesOutIfTheNodeNeverAnswers() throws Exception {
        try (ServerSocket deaf = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            String line = "gate a --any-rules --expect b --timeout 1s --rpc-timeout 1h --rpc http://127.0.0.1:"
                    + deaf.getLocalPort();

            assertThat(CommandResult.of(line.split(" ")).status()).isEqualTo(3);
        }
    }
}
