package io.quorate.node.notify;

import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.net.ssl.SSLException;

/**
 * Makes one attempt to deliver a message. It follows no redirect, and reads no body of a response. Thread-safe. The newer
 * client of Java 17 is unsuitable, because it cannot close a connection on which it has received a malformed answer.
 */
public final class WebhookClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final Duration timeout;

    public WebhookClient() {
        this(TIMEOUT);
    }

    /** The timeout covers the whole exchange, from the DNS lookup to the headers of the response. */
    WebhookClient(Duration timeout) {
        this.timeout = timeout;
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
        try {
            int status = statusInTime(connection(receiver, id, body), body.getBytes(StandardCharsets.UTF_8));
            return status / 100 == 2 ? Optional.empty() : Optional.of("it answered with HTTP status " + status);
        } catch (ExecutionException | TimeoutException | IOException e) {
            return Optional.of(reason(e));
        }
    }

    /** The connection's own timeouts cover neither the DNS lookup nor an answer that arrives byte by byte. */
    private int statusInTime(HttpURLConnection connection, byte[] body)
            throws InterruptedException, ExecutionException, TimeoutException {
        FutureTask<Integer> exchange = new FutureTask<>(() -> exchange(connection, body));
        Thread thread = new Thread(exchange, "webhook-exchange");
        thread.setDaemon(true);
        thread.start();
        try {
            return exchange.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            if (exchange.cancel(true)) {
                connection.disconnect();
            }
        }
    }

    private static int exchange(HttpURLConnection connection, byte[] body) throws IOException {
        try {
            connection.setFixedLengthStreamingMode(body.length);
            connection.connect();
            if (Thread.currentThread().isInterrupted()) {
                throw new SocketTimeoutException("the connection was made too late");
            }
            try (OutputStream out = connection.getOutputStream()) {
                out.write(body);
            }
            int status = connection.getResponseCode();
            if (status < 0) {
                throw new IOException("the answer has no status line");
            }
            return status;
        } finally {
            connection.disconnect();
        }
    }

    private HttpURLConnection connection(Receiver receiver, String id, String body) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) receiver.url().toURL().openConnection();
        connection.setRequestMethod("POST");
        connection.setDoOutput(true);
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout((int) timeout.toMillis());
        connection.setReadTimeout((int) timeout.toMillis());
        connection.setRequestProperty("Accept", "*/*");
        connection.setRequestProperty("Connection", "close");
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setRequestProperty("User-Agent", "quorate");
        receiver.key().ifPresent(key -> {
            // The time of this attempt, since receivers refuse old timestamps as replays.
            String timestamp = Long.toString(Instant.now().getEpochSecond());
            connection.setRequestProperty("webhook-id", id);
            connection.setRequestProperty("webhook-timestamp", timestamp);
            connection.setRequestProperty("webhook-signature", "v1," + sign(key, id + "." + timestamp + "." + body));
        });
        return connection;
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
