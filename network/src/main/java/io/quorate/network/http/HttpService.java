package io.quorate.network.http;

import io.netty.handler.ssl.SslContext;
import io.quorate.protocol.limits.ResourceScope;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Answers the requests of an {@link HttpServer}. All methods are called on I/O threads and must not block. */
public interface HttpService {
    /** The length of a request line that every server accepts. */
    int LINE_BYTES = 4_096;

    /** The error response if the request is refused because of its head, before its body is read; else empty. */
    Optional<HttpAnswer> refuse(HttpHead head);

    /** The service for a WebSocket upgrade that was not refused; empty if the path has no WebSocket. */
    default Optional<SocketService> socket(HttpHead head) {
        return Optional.empty();
    }

    /** The TLS context for a new connection; empty if the server speaks only plain HTTP. */
    default Optional<SslContext> tls() {
        return Optional.empty();
    }

    /** Serves a request. The client gets status 500 if the future fails. */
    CompletableFuture<HttpAnswer> serve(HttpHead head, byte[] body);

    /** For how long the server may work on a request, if that is to be longer than its {@link HttpLimits} allow. */
    default Duration extendedTimeout(HttpHead head) {
        return Duration.ZERO;
    }

    /** The maximum length of a request line. What exceeds the default counts against the memory for bodies. */
    default int lineBytes() {
        return LINE_BYTES;
    }

    /** The scope that pays for a request. */
    default ResourceScope scope(HttpHead head) {
        return head.from().callerScope();
    }
}
