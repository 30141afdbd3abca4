package io.quorate.node.rpc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.client.AccessException;
import io.quorate.client.Authorities;
import io.quorate.client.RpcConnection;
import io.quorate.network.http.TestAuthority;
import io.quorate.network.http.TlsPaths;
import io.quorate.node.config.OperatorException;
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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** rpc-access.md, TLS. */
class TlsFilesTest {
    @TempDir
    Path directory;

    private RpcHarness serving(TlsFiles files) {
        RpcConfig config = RpcConfig.at(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return new RpcHarness(directory, config.withAccess(config.access().withTls(files)));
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
                files.reload();
                assertThat(head(rpc, "localhost", first).has("height")).isTrue();
            }

            Files.writeString(paths.key(), newKey);
            files.reload();
            assertThat(head(rpc, "localhost", second).has("height")).isTrue();
            assertCertificateRefused(() -> head(rpc, "localhost", first));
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
                files.reload();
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
        assertRefused(paths, "does not belong to the first certificate");
        Files.writeString(paths.key(), otherKey.replace("PRIVATE KEY", "EC PRIVATE KEY"));
        assertRefused(paths, "PKCS #8");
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
