package io.quorate.apps.approvals.node.notify;

import io.quorate.api.http.HttpRoute;
import io.quorate.api.http.ProxyException;
import io.quorate.api.net.AddressRace;
import io.quorate.api.net.ConnectAttempt;
import io.quorate.api.net.HostResolver;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.io.Closer;

/**
 * Makes one attempt to deliver a message. It follows no redirect, and reads no body of a response. Thread-safe.
 */
public final class WebhookClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final Duration timeout;
    private final Map<String, String> environment;
    private final HostResolver resolver;
    private final AddressRace race = new AddressRace();

    public WebhookClient() {
        this(TIMEOUT, System.getenv(), HostResolver.SYSTEM);
    }

    /** The timeout covers the whole exchange, from the DNS lookup to the headers of the response. */
    WebhookClient(Duration timeout, Map<String, String> environment, HostResolver resolver) {
        this.resolver = resolver;
        this.environment = environment;
        this.timeout = timeout;
    }

    static String newId() {
        return "msg_" + UUID.randomUUID();
    }

    /** Sends a test message. Returns why it was not accepted, or nothing if it was. */
    public Optional<String> test(Receiver receiver) throws InterruptedException {
        return post(receiver, newId(), MessageBodies.test(Instant.now()).in(receiver.format()))
                .map(DeliveryFailure::reason);
    }

    /** Returns why the message was not accepted, or nothing if it was. */
    Optional<DeliveryFailure> post(Receiver receiver, String id, String body) throws InterruptedException {
        HttpRoute route = new HttpRoute(receiver.url(), environment);
        String through = route.proxy()
                .map(name -> "; the connection goes through " + name)
                .orElse("");
        // A socket's timeouts cover neither the DNS lookup nor an answer that arrives byte by byte. Closing it ends the
        // thread.
        CompletableFuture<Boolean> answered = new CompletableFuture<>();
        try {
            FutureTask<HttpResponse> exchange =
                    new FutureTask<>(() -> exchange(route, request(route, receiver, id, body), answered));
            Thread thread = new Thread(exchange, "webhook-exchange");
            thread.setDaemon(true);
            thread.start();
            HttpResponse response = exchange.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            answered.complete(true);
            return response.getCode() / 100 == 2
                    ? Optional.empty()
                    : Optional.of(DeliveryFailure.ofStatus(
                            response.getCode(),
                            Optional.ofNullable(response.getFirstHeader("Retry-After"))
                                    .map(Header::getValue),
                            Instant.now(),
                            through));
        } catch (ExecutionException | TimeoutException e) {
            return Optional.of(DeliveryFailure.withoutAnswer(
                    e.getCause() instanceof ProxyException proxy
                            ? String.valueOf(proxy.getMessage())
                            : reason(e) + through));
        } finally {
            answered.complete(false);
        }
    }

    /** @param answered completes when the caller stops waiting, which closes the socket */
    private HttpResponse exchange(HttpRoute route, ClassicHttpRequest request, CompletableFuture<Boolean> answered)
            throws IOException, HttpException, InterruptedException {
        AddressRace.Winner<Socket> winner = connect(route, answered);
        Socket socket = winner.connection();
        var _ = answered.thenAccept(inTime -> {
            if (!inTime) {
                race.failed(winner.address());
            }
            Closer.closeQuietly(socket);
        });
        if (route.needsTunnel()) {
            openTunnel(route, socket);
        }
        DefaultBHttpClientConnection http = HttpRoute.newConnection();
        http.bind(route.needsTls() ? route.startTls(socket, (SSLSocketFactory) SSLSocketFactory.getDefault()) : socket);
        return new HttpRequestExecutor().execute(request, http, HttpCoreContext.create());
    }

    private AddressRace.Winner<Socket> connect(HttpRoute route, CompletableFuture<Boolean> answered)
            throws IOException, InterruptedException {
        InetSocketAddress first = route.firstHop();
        try {
            CompletableFuture<AddressRace.Winner<Socket>> connecting =
                    race.connect(resolver.resolve(first.getHostString(), first.getPort()), ConnectAttempt.ofSocket((int)
                            timeout.toMillis()));
            var _ = answered.thenRun(() -> connecting.cancel(false));
            return connecting.get();
        } catch (UnknownHostException e) {
            throw route.connectFailure(e);
        } catch (ExecutionException e) {
            throw route.connectFailure(new IOException(e));
        }
    }

    private static void openTunnel(HttpRoute route, Socket socket) throws ProxyException {
        ClassicHttpRequest request = route.tunnelRequest();
        HttpResponse response;
        try {
            // The connection is not closed, because the socket becomes the tunnel.
            DefaultBHttpClientConnection http = HttpRoute.newConnection();
            http.bind(socket);
            response = new HttpRequestExecutor().execute(request, http, HttpCoreContext.create());
        } catch (IOException | HttpException e) {
            throw route.tunnelFailure(e);
        }
        route.checkTunnel(response.getCode());
    }

    private static ClassicHttpRequest request(HttpRoute route, Receiver receiver, String id, String body)
            throws ProxyException {
        ClassicHttpRequest request = route.post(body.getBytes(StandardCharsets.UTF_8));
        request.setHeader("Accept", "*/*");
        request.setHeader("Connection", "close");
        request.setHeader("User-Agent", "quorate");
        receiver.key().ifPresent(key -> {
            // The time of this attempt, since receivers refuse old timestamps as replays.
            String timestamp = Long.toString(Instant.now().getEpochSecond());
            request.setHeader("webhook-id", id);
            request.setHeader("webhook-timestamp", timestamp);
            request.setHeader("webhook-signature", "v1," + sign(key, id + "." + timestamp + "." + body));
        });
        return request;
    }

    private static String sign(SecretKey key, String content) {
        try {
            Mac mac = Mac.getInstance(key.getAlgorithm());
            mac.init(key);
            return Base64.getEncoder().encodeToString(mac.doFinal(content.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java runtime has HMAC-SHA256", e);
        }
    }

    /**
     * The message of an exception may contain the host, or whatever the receiver has sent, so only its type is used.
     */
    private String reason(Exception failure) {
        String reason = "the connection broke, or its answer was not HTTP";
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof TimeoutException || cause instanceof SocketTimeoutException) {
                return "it did not answer within " + timeout.toSeconds() + " s";
            }
            if (cause instanceof UnknownHostException) {
                return "its host name could not be resolved";
            }
            if (cause instanceof SSLException) {
                return "TLS failed, for example because its certificate is not trusted";
            }
            if (cause instanceof ConnectException) {
                reason = "no connection could be made to it";
            }
        }
        return reason;
    }
}
