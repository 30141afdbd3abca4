package io.quorate.apps.approvals.node.notify;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.quorate.client.Authorities;
import io.quorate.network.Loopbacks;
import io.quorate.network.http.TestAuthority;
import io.quorate.network.http.TestProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** rpc-access.md, Outgoing proxy. */
class WebhookProxyTest {
    private static final InetSocketAddress FREE_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private static TestProxy inFrontOf(HttpServer server) throws IOException {
        server.createContext("/hook", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        return new TestProxy(server.getAddress().getPort());
    }

    /** The proxy is found only at the second of its addresses. */
    private static Optional<String> post(String url, String variable, String value) throws InterruptedException {
        return new WebhookClient(Duration.ofMinutes(1), Map.of(variable, value), Loopbacks.resolving(2, 1))
                .test(new Receiver("chat", URI.create(url), Optional.empty()));
    }

    @Test
    void aProxyForwardsAPlainMessage() throws Exception {
        HttpServer server = HttpServer.create(FREE_PORT, 0);
        try (TestProxy proxy = inFrontOf(server)) {
            assertThat(post("http://node.example.org/hook?a=b", "http_proxy", proxy.address()))
                    .isEmpty();
            assertThat(proxy.heads().get(0)).startsWith("POST http://node.example.org/hook?a=b HTTP/1.1\r\n");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aTunnelHidesTheUrlAndEveryFailureNamesTheProxy(@TempDir Path directory) throws Exception {
        TestAuthority authority = new TestAuthority(directory, "ca");
        HttpsServer server = HttpsServer.create(FREE_PORT, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(authority.serverContext()));
        SSLContext before = SSLContext.getDefault();
        SSLContext.setDefault(Authorities.read(authority.file()).context());
        try (TestProxy proxy = inFrontOf(server)) {
            String url = "https://node.example.org/hook";
            String value = "http://me:secret@" + proxy.address();
            String name = "the proxy " + proxy.address() + " (HTTPS_PROXY)";

            assertThat(post(url, "HTTPS_PROXY", value)).isEmpty();
            assertThat(proxy.heads().get(0))
                    .startsWith("CONNECT node.example.org:443 HTTP/1.1\r\n")
                    .contains("Proxy-Authorization: Basic bWU6c2VjcmV0\r\n")
                    .doesNotContain("hook");
            assertThat(post("https://other.example.org/hook", "HTTPS_PROXY", value)
                            .orElseThrow())
                    .startsWith("TLS failed")
                    .endsWith(name);
            proxy.refuseTunnelsWith(407);
            assertThat(post(url, "HTTPS_PROXY", value))
                    .contains(name + " requires a valid user name and password (HTTP 407)");
            assertThat(post(url, "HTTPS_PROXY", "127.0.0.1:1"))
                    .contains("the proxy 127.0.0.1:1 (HTTPS_PROXY) is unreachable");
        } finally {
            SSLContext.setDefault(before);
            server.stop(0);
        }
    }
}
