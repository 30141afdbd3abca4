package io.quorate.node.notify;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.net.ssl.SSLException;

/** Makes one attempt to deliver a message. It follows no redirect, and reads no body of a response. Thread-safe. */
public final class WebhookClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final Duration timeout;
    private final HttpClient http;

    public WebhookClient() {
        this(TIMEOUT);
    }

    /** The timeout covers the whole exchange, from the DNS lookup to the headers of the response. */
    WebhookClient(Duration timeout) {
        this.timeout = timeout;
        this.http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(timeout)
                .build();
    }

    static String newId() {
        return "msg_" + UUID.randomUUID();
    }

    /** Sends a test message. Returns why it was not accepted, or nothing if it was. */
    public Optional<String> test(Receiver receiver) throws InterruptedException {
        return post(receiver, newId(), MessageBodies.test(Instant.now()).in(receiver.format()));
    }

    /** Returns why the message was not accepted, in words that reveal nothing of the URL, or nothing if it was. */
    Optional<String> post(Receiver receiver, String id, String body) throws InterruptedException {
        CompletableFuture<HttpResponse<InputStream>> exchange =
                http.sendAsync(request(receiver, id, body), HttpResponse.BodyHandlers.ofInputStream());
        try {
            HttpResponse<InputStream> response = exchange.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            response.body().close();
            int status = response.statusCode();
            return status / 100 == 2 ? Optional.empty() : Optional.of("it answered with HTTP status " + status);
        } catch (ExecutionException | TimeoutException | IOException e) {
            return Optional.of(reason(e));
        } finally {
            exchange.cancel(true);
        }
    }

    private static HttpRequest request(Receiver receiver, String id, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(receiver.url())
                .header("Content-Type", "application/json")
                .header("User-Agent", "quorate")
                .POST(HttpRequest.BodyPublishers.ofString(body, StandardCharsets.UTF_8));
        receiver.key().ifPresent(key -> {
            // The time of this attempt, since receivers refuse old timestamps as replays.
            String timestamp = Long.toString(Instant.now().getEpochSecond());
            request.header("webhook-id", id)
                    .header("webhook-timestamp", timestamp)
                    .header("webhook-signature", "v1," + sign(key, id + "." + timestamp + "." + body));
        });
        return request.build();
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

    /** The message of an exception may contain the host, or whatever the receiver has sent, so only its type is used. */
    private String reason(Exception failure) {
        String reason = "the connection broke, or its answer was not HTTP";
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof TimeoutException || cause instanceof HttpTimeoutException) {
                return "it did not answer within " + timeout.toSeconds() + " s";
            }
            if (cause instanceof UnresolvedAddressException) {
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
