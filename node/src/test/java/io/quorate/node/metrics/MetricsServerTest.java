package io.quorate.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetric;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.quorate.network.http.PortInUseException;
import io.quorate.network.transport.Clocks;
import io.quorate.protocol.limits.LimitTree;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class MetricsServerTest {
    private static final InetSocketAddress ANY = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private static HttpResponse<String> get(MetricsServer server, String path) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + server.address().getPort() + path);
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void theScrapeIsServedAsPrometheusText() throws Exception {
        try (MetricsServer server = MetricsServer.start(ANY, () -> "a_total 1.0\n", new LimitTree(Clocks.system()))) {
            HttpResponse<String> response = get(server, "/metrics");
            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(response.headers().firstValue("content-type").orElseThrow())
                    .startsWith("text/plain; version=0.0.4");
            assertThat(response.body()).isEqualTo("a_total 1.0\n");
            assertThat(get(server, "/").statusCode()).isEqualTo(404);
        }
    }

    /** metrics.md: protection against DNS rebinding. */
    @Test
    void onTheLoopbackOtherHostNamesAreRefused() throws Exception {
        try (MetricsServer server = MetricsServer.start(ANY, () -> "a_total 1.0\n", new LimitTree(Clocks.system()))) {
            assertThat(statusLine(server, "localhost:9615")).isEqualTo("HTTP/1.1 200 OK");
            assertThat(statusLine(server, "evil.example")).isEqualTo("HTTP/1.1 403 Forbidden");
        }
    }

    /** Debian resolves the name to 127.0.1.1, so a scrape by that name arrives on the loopback. */
    @Test
    void theMachinesNameIsServedIfTheHostsFileHasIt() throws Exception {
        String name = Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).get(0);
        boolean listed = Files.readAllLines(Path.of("/etc/hosts")).stream()
                .anyMatch(line -> line.matches("(?i)[^#]*\\s" + Pattern.quote(name) + "([\\s#].*)?"));

        try (MetricsServer server = MetricsServer.start(ANY, () -> "", new LimitTree(Clocks.system()))) {
            assertThat(statusLine(server, name + ":9615")).contains(listed ? "200" : "403");
            assertThat(statusLine(server, name + ".evil.example")).contains("403");
        }
    }

    /**
     * threat-model.md, A client: in a pool, short unread answers would keep the memory of long ones that have ended.
     */
    @Test
    void anUnreadAnswerHasABufferOfItsOwn() throws Exception {
        int length = 16 << 20;
        ByteBufAllocatorMetric pool = ((ByteBufAllocatorMetricProvider) ByteBufAllocator.DEFAULT).metric();
        long before = pool.usedDirectMemory();
        try (MetricsServer server = MetricsServer.start(ANY, () -> "#".repeat(length), new LimitTree(Clocks.system()));
                Socket socket = new Socket()) {
            socket.setReceiveBufferSize(4_096);
            socket.setSoTimeout(30_000);
            socket.connect(server.address());
            socket.getOutputStream()
                    .write("GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");

            assertThat(pool.usedDirectMemory() - before).isLessThan(length);
            assertThat(UnpooledByteBufAllocator.DEFAULT.metric().usedDirectMemory())
                    .as("Java would copy a heap buffer into one that it never frees")
                    .isGreaterThanOrEqualTo(length);
        }
    }

    private static String statusLine(MetricsServer server, String host) throws IOException {
        try (Socket socket =
                new Socket(server.address().getAddress(), server.address().getPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream()
                    .write(("GET /metrics HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .findFirst()
                    .orElse("");
        }
    }

    @Test
    void aTakenPortIsAnErrorUnlessTheNextFreeOneIsAskedFor() throws Exception {
        try (MetricsServer first = MetricsServer.start(ANY, () -> "", new LimitTree(Clocks.system()))) {
            assertThatThrownBy(() -> MetricsServer.startOrSearch(
                            first.address(), OptionalInt.empty(), () -> "", new LimitTree(Clocks.system())))
                    .isInstanceOf(PortInUseException.class)
                    .hasMessageContaining("" + first.address().getPort());
            int fallback = first.address().getPort() + 6;
            try (MetricsServer second = MetricsServer.startOrSearch(
                    first.address(), OptionalInt.of(fallback), () -> "", new LimitTree(Clocks.system()))) {
                assertThat(second.address().getPort()).isGreaterThanOrEqualTo(fallback);
            }
        }
    }

    /** 192.0.2.1 is reserved for documentation (RFC 5737), so no machine has it. */
    @Test
    void otherListenErrorsAreNotReportedAsATakenPort() {
        InetSocketAddress elsewhere = new InetSocketAddress("192.0.2.1", 9615);
        assertThatThrownBy(() -> MetricsServer.startOrSearch(
                        elsewhere, OptionalInt.of(9616), () -> "", new LimitTree(Clocks.system())))
                .isInstanceOf(IOException.class)
                .isNotInstanceOf(PortInUseException.class)
                .hasMessageStartingWith("cannot listen on 192.0.2.1 port 9615 (");
    }
}
