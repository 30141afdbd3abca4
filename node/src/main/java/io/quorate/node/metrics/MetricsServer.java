package io.quorate.node.metrics;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.network.http.HostNames;
import io.quorate.network.http.HttpAnswer;
import io.quorate.network.http.HttpHead;
import io.quorate.network.http.HttpLimits;
import io.quorate.network.http.HttpServer;
import io.quorate.network.http.HttpService;
import io.quorate.network.http.PortInUseException;
import io.quorate.protocol.limits.LimitTree;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Serves {@code GET /metrics} on its own port. Scrapes run on a separate thread, not on the I/O thread. Thread-safe.
 */
public final class MetricsServer implements AutoCloseable {
    private static final String PATH = "/metrics";
    private static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";
    private static final HostNames HOSTS = new HostNames(Set.of());
    private static final int PORTS_TRIED = 100;
    private static final HttpLimits LIMITS =
            new HttpLimits(1, 1_024, 64, Duration.ofSeconds(60), Duration.ofSeconds(10), Duration.ofSeconds(30));

    private final HttpServer.Listening http;
    private final ThreadPoolExecutor scraper;

    private MetricsServer(HttpServer.Listening http, ThreadPoolExecutor scraper) {
        this.http = http;
        this.scraper = scraper;
    }

    /**
     * Starts a server at exactly this address.
     *
     * @param limits counts the connections and the time of callers
     * @throws PortInUseException if the port is in use
     * @throws IOException if it cannot listen there for another reason
     */
    public static MetricsServer start(InetSocketAddress bind, Supplier<String> scrape, LimitTree limits)
            throws IOException {
        return start(bind, scrape, Optional.empty(), limits);
    }

    /**
     * The same for a process that may have no other HTTP port.
     *
     * @param health answers {@code GET /health}, without blocking
     */
    public static MetricsServer start(
            InetSocketAddress bind, Supplier<String> scrape, Optional<Supplier<HttpAnswer>> health, LimitTree limits)
            throws IOException {
        ThreadPoolExecutor scraper =
                new ThreadPoolExecutor(1, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), task -> {
                    Thread thread = new Thread(task, "metrics-scrape");
                    thread.setDaemon(true);
                    return thread;
                });
        scraper.allowCoreThreadTimeOut(true);
        try {
            return new MetricsServer(
                    HttpServer.start(
                            "metrics-io",
                            1,
                            bind,
                            LIMITS,
                            HttpServer.Port.METRICS,
                            limits,
                            new Service(
                                    health,
                                    new SharedReading<>(
                                            scraper, () -> scrape.get().getBytes(StandardCharsets.UTF_8)))),
                    scraper);
        } catch (IOException e) {
            scraper.shutdownNow();
            throw e;
        }
    }

    /**
     * Starts a server at an address or, if its port is in use, on another port, so that several nodes on one machine
     * can run with the defaults. {@link #address()} returns the port.
     *
     * @param fallback the first of the {@value #PORTS_TRIED} other ports to try; empty if no other will do
     * @throws PortInUseException if none of these ports is free
     * @throws IOException if it cannot listen there for another reason
     */
    public static MetricsServer startOrSearch(
            InetSocketAddress preferred, OptionalInt fallback, Supplier<String> scrape, LimitTree limits)
            throws IOException {
        InetSocketAddress address = preferred;
        for (int tried = 0; ; tried++) {
            try {
                return start(address, scrape, limits);
            } catch (PortInUseException e) {
                if (fallback.isEmpty() || tried == PORTS_TRIED || fallback.getAsInt() + tried > 65_535) {
                    throw e;
                }
                address = new InetSocketAddress(preferred.getAddress(), fallback.getAsInt() + tried);
            }
        }
    }

    public InetSocketAddress address() {
        return http.address();
    }

    @Override
    public void close() {
        http.close();
        scraper.shutdownNow();
    }

    private record Service(Optional<Supplier<HttpAnswer>> health, SharedReading<byte[]> metrics)
            implements HttpService {
        @Override
        public Optional<HttpAnswer> refuse(HttpHead head) {
            if (!head.path().equals(PATH) && !(health.isPresent() && head.path().equals("/health"))) {
                return Optional.of(HttpAnswer.text(HttpResponseStatus.NOT_FOUND, "nothing here: GET " + PATH));
            }
            if (head.local().isLoopbackAddress() && !HOSTS.allow(head)) {
                // DNS rebinding: a web page whose domain was pointed at this machine.
                return Optional.of(HttpAnswer.text(
                        HttpResponseStatus.FORBIDDEN,
                        "Host header not allowed on loopback: use localhost, or this machine's name in /etc/hosts"));
            }
            return head.method().equals(HttpMethod.GET)
                    ? Optional.empty()
                    : Optional.of(
                            HttpAnswer.text(HttpResponseStatus.METHOD_NOT_ALLOWED, head.path() + " takes GET only")
                                    .with("Allow", "GET"));
        }

        @Override
        public CompletableFuture<HttpAnswer> serve(HttpHead head, byte[] body) {
            if (!head.path().equals(PATH)) {
                return CompletableFuture.completedFuture(health.orElseThrow().get());
            }
            try {
                return metrics.next().thenApply(text -> HttpAnswer.of(HttpResponseStatus.OK, CONTENT_TYPE, text));
            } catch (RejectedExecutionException e) {
                return CompletableFuture.completedFuture(
                        HttpAnswer.text(HttpResponseStatus.SERVICE_UNAVAILABLE, "the node is stopping"));
            }
        }
    }
}
