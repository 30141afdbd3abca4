package io.quorate.node.rpc.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import io.netty.handler.ssl.SslContext;
import io.quorate.client.AccessException;
import io.quorate.client.Authorities;
import io.quorate.client.RpcConnection;
import io.quorate.network.LogCapture;
import io.quorate.network.http.TestAuthority;
import io.quorate.network.http.TlsPaths;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.rpc.RpcHarness;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** rpc-access.md, TLS. */
class TlsFilesTest {
    @TempDir
    Path directory;

    @AutoClose
    private final LogCapture log = new LogCapture("quorate.rpc", Level.INFO);

    private final Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private Instant now = start;

    private Instant day(int number) {
        return start.plus(Duration.ofDays(number));
    }

    /** Polls often enough for a change to take effect, and for a line to be repeated if it could be. */
    private static void settle(TlsFiles files) {
        for (int poll = 0; poll < 4; poll++) {
            files.poll();
        }
    }

    private RpcHarness serving(TlsFiles files) {
        RpcConfig config = RpcConfig.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        RpcConfig.Access plain = config.access();
        return new RpcHarness(
                directory,
                config.withAccess(new RpcConfig.Access(
                        plain.hosts(),
                        plain.origins(),
                        plain.tokens(),
                        plain.isPublic(),
                        plain.trustsLocal(),
                        Optional.of(files))));
    }

    /** Calls over a new connection. */
    private static JsonNode head(RpcHarness rpc, String host, TestAuthority trusted) throws Exception {
        RpcConnection.Node node = new RpcConnection.Node(
                        "https://" + host + ":" + rpc.server.address().getPort(), Optional.empty())
                .trusting(Authorities.read(trusted.file()));
        return new RpcConnection(List.of(node), Duration.ofMinutes(1))
                .call("chain.head", RpcConnection.parameters(), Duration.ZERO);
    }

    private static void assertCertificateRefused(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        AccessException.class,
                        e -> assertThat(e.reason()).isEqualTo(AccessException.Reason.CERTIFICATE));
    }

    @Test
    @Tag("full")
    void aRenewedCertificateIsServedOnceBothFilesAreReplaced() throws Exception {
        TestAuthority first = new TestAuthority(directory, "first");
        TestAuthority second = new TestAuthority(directory, "second");
        TlsPaths paths = first.issue("EC");
        try (TlsFiles files = new TlsFiles(paths, Clock.systemUTC());
                RpcHarness rpc = serving(files)) {
            assertThat(head(rpc, "localhost", first).has("height")).isTrue();
            assertCertificateRefused(() -> head(rpc, "localhost", second));
            assertCertificateRefused(() -> head(rpc, "127.0.0.1", first));

            String oldKey = Files.readString(paths.key());
            second.issue("RSA");
            String newKey = Files.readString(paths.key());
            for (String unusable : List.of(oldKey, newKey.substring(0, 100), "")) {
                Files.writeString(paths.key(), unusable);
                settle(files);
                assertThat(head(rpc, "localhost", first).has("height")).isTrue();
                assertThat(certificateProblems(rpc)).singleElement().asString().contains("cannot be used");
            }
            assertThat(log.lines())
                    .allMatch(line -> line.contains("still serving the previous certificate"))
                    .satisfiesExactly(
                            line -> assertThat(line).contains("does not belong"),
                            line -> assertThat(line).contains("incomplete"),
                            line -> assertThat(line).contains("no private key"));

            Files.writeString(paths.key(), newKey);
            settle(files);
            assertThat(head(rpc, "localhost", second).has("height")).isTrue();
            assertCertificateRefused(() -> head(rpc, "localhost", first));
            assertThat(certificateProblems(rpc)).isEmpty();
        }
    }

    private static List<String> certificateProblems(RpcHarness rpc) {
        return rpc.result("consensus.health", "[]").get("certificate").findValuesAsString("problem");
    }

    @Test
    void filesThatAreStillBeingWrittenAreNeitherUsedNorReported() throws Exception {
        TestAuthority authority = new TestAuthority(directory, "ca");
        TlsPaths paths = authority.issue("EC");
        try (TlsFiles files = new TlsFiles(paths, () -> now)) {
            SslContext before = files.context();
            Files.delete(paths.key());
            files.poll();
            authority.issue("EC");
            files.poll();
            assertThat(files.context()).isSameAs(before);
            assertThat(log.lines()).isEmpty();

            files.poll();
            assertThat(files.context()).isNotSameAs(before);
        }
    }

    @Test
    void restoringThePreviousFilesEndsTheFailure() throws Exception {
        TlsPaths paths = new TestAuthority(directory, "ca").issue("EC");
        try (TlsFiles files = new TlsFiles(paths, () -> now)) {
            Path aside = Files.move(paths.key(), directory.resolve("aside"));
            settle(files);
            assertThat(files.status().reloadFailed()).isTrue();

            Files.move(aside, paths.key());
            settle(files);
            assertThat(files.status().reloadFailed()).isFalse();
        }
    }

    @Test
    void aValidCertificateGivesWayToNoExpiredOneAndToAFutureOneOnlyWhenItsTimeComes() throws Exception {
        TestAuthority authority = new TestAuthority(directory, "ca");
        try (TlsFiles files = new TlsFiles(authority.issue("EC", day(-1), day(60)), () -> now)) {
            authority.issue("EC", day(-9), day(-1));
            settle(files);
            authority.issue("EC", day(1), day(90));
            settle(files);
            assertThat(files.status().notAfter().time()).isEqualTo(day(60));
            assertThat(files.status().reloadFailed()).isTrue();
            assertThat(log.lines())
                    .satisfiesExactly(
                            line -> assertThat(line).contains("expired at " + day(-1), "still serving"),
                            line -> assertThat(line).contains("not valid before " + day(1), "still serving"));

            now = day(1);
            files.poll();
            assertThat(files.status().notAfter().time()).isEqualTo(day(90));
            assertThat(files.status().reloadFailed()).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"90, 76", "8, 6"})
    void theLogWarnsDailyInTheLastTwoWeeksOrTheLastQuarterOfAShortLife(int lifetime, int lastQuietDay)
            throws Exception {
        TlsPaths paths = new TestAuthority(directory, "ca").issue("EC", day(0), day(lifetime));
        try (TlsFiles files = new TlsFiles(paths, () -> now)) {
            now = day(lastQuietDay);
            settle(files);
            assertThat(log.lines()).isEmpty();

            for (Instant time : List.of(day(lastQuietDay), day(lastQuietDay + 1), day(lifetime))) {
                now = time.plusSeconds(1);
                settle(files);
            }
            assertThat(log.lines())
                    .satisfiesExactly(
                            line -> assertThat(line).contains("expires at " + day(lifetime)),
                            line -> assertThat(line).contains("expires at " + day(lifetime)),
                            line -> assertThat(line).contains("expired at " + day(lifetime)));
        }
    }

    @Test
    void aNodeStartsWithAnExpiredCertificateReportsItAndTakesItsRenewal() throws Exception {
        TestAuthority authority = new TestAuthority(directory, "ca");
        try (TlsFiles files = new TlsFiles(authority.issue("EC", day(-9), day(-1)), () -> now);
                RpcHarness rpc = serving(files)) {
            assertThat(certificateProblems(rpc)).containsExactly("the TLS certificate expired at " + day(-1));

            authority.issue("EC", day(-1), day(60));
            settle(files);
            assertThat(head(rpc, "localhost", authority).has("height")).isTrue();
            assertThat(certificateProblems(rpc)).isEmpty();
        }
    }

    @Test
    void aWebSocketOverTlsCarriesLongMessagesAndOutlivesARenewal() throws Exception {
        TestAuthority authority = new TestAuthority(directory, "ca");
        try (TlsFiles files = new TlsFiles(authority.issue("EC"), Clock.systemUTC());
                RpcHarness rpc = serving(files)) {
            BlockingQueue<String> ends = new LinkedBlockingQueue<>();
            StringBuilder text = new StringBuilder();
            WebSocket socket = HttpClient.newBuilder()
                    .sslContext(Authorities.read(authority.file()).context())
                    .build()
                    .newWebSocketBuilder()
                    .buildAsync(
                            URI.create("wss://localhost:" + rpc.server.address().getPort()), new WebSocket.Listener() {
                                @Override
                                public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
                                    text.append(part);
                                    if (last) {
                                        ends.add(text.toString());
                                        text.setLength(0);
                                    }
                                    return WebSocket.Listener.super.onText(from, part, last);
                                }
                            })
                    .join();
            for (int round = 0; round < 2; round++) {
                socket.sendText(
                                " ".repeat(100_000) + "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"rpc.discover\"}",
                                true)
                        .join();
                assertThat(ends.poll(1, TimeUnit.MINUTES)).contains("\"openrpc\"");
                authority.issue("EC");
                settle(files);
            }
            socket.abort();
        }
    }

    @Test
    void unusableFilesAreRefusedAtTheStartWithoutShowingTheKey() throws Exception {
        TestAuthority authority = new TestAuthority(directory, "ca");
        String otherKey = Files.readString(authority.issue("EC").key());
        TlsPaths paths = authority.issue("EC");

        assertRefused(new TlsPaths(paths.key(), paths.key()), "no PEM block \"CERTIFICATE\"");
        assertRefused(new TlsPaths(directory.resolve("none"), paths.key()), "cannot read --rpc-tls-cert");
        Files.writeString(paths.key(), otherKey);
        assertRefused(paths, "does not belong to the certificate");
        assertRefused(new TlsPaths(paths.certificate(), paths.certificate()), "name the key's file with --rpc-tls-key");
        Files.setPosixFilePermissions(paths.key(), PosixFilePermissions.fromString("rw-r--r--"));
        assertRefused(paths, "open to others");
    }

    private static void assertRefused(TlsPaths paths, String reason) throws Exception {
        String secretLine = Files.readAllLines(paths.key()).get(1);
        assertThatThrownBy(() -> new TlsFiles(paths, Clock.systemUTC()).close())
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining(secretLine);
    }
}
