package io.quorate.apps.approvals.node.notify;

import io.quorate.api.http.HttpDialer;
import io.quorate.api.http.HttpRoute;
import io.quorate.api.http.HttpSocket;
import io.quorate.api.http.ProxyException;
import io.quorate.api.net.HostResolver;
import java.io.IOException;
import java.net.ConnectException;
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
import java.util.concurrent.TimeUnit;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpResponse;

/**
 * Makes one attempt to deliver a message. It follows no redirect, and reads no body of a response. Thread-safe.
 */
public final class WebhookClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final Duration timeout;
    private final Map<String, String> environment;
    private final HttpDialer dialer;

    public WebhookClient() {
        this(TIMEOUT, System.getenv(), HostResolver.SYSTEM);
    }

    /** The timeout covers the whole exchange, from the DNS lookup to the headers of the response. */
    WebhookClient(Duration timeout, Map<String, String> environment, HostResolver resolver) {
        this.dialer = new HttpDialer(resolver);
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
        CompletableFuture<Boolean> exchange =
                new CompletableFuture<Boolean>().orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
        try {
            HttpResponse response = send(route, request(route, receiver, id, body), exchange);
            return response.getCode() / 100 == 2
                    ? Optional.empty()
                    : Optional.of(DeliveryFailure.ofStatus(
                            response.getCode(),
                            Optional.ofNullable(response.getFirstHeader("Retry-After"))
                                    .map(Header::getValue),
                            Instant.now(),
                            through));
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (exchange.isCompletedExceptionally()) {
                return Optional.of(DeliveryFailure.withoutAnswer(
                        "it did not answer within " + timeout.toSeconds() + " s" + through));
            }
            return Optional.of(DeliveryFailure.withoutAnswer(
                    e instanceof ProxyException ? String.valueOf(e.getMessage()) : reason(e) + through));
        } finally {
            exchange.cancel(false);
        }
    }

    private HttpResponse send(HttpRoute route, ClassicHttpRequest request, CompletableFuture<Boolean> exchange)
            throws IOException, InterruptedException {
        try (HttpSocket socket = dialer.open(route, exchange)) {
            if (route.needsTls()) {
                socket.startTls(route, (SSLSocketFactory) SSLSocketFactory.getDefault());
            }
            HttpResponse response = socket.send(request);
            exchange.complete(true);
            return response;
        }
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
    private static String reason(Exception failure) {
        String reason = "the connection broke, or its answer was not HTTP";
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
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
