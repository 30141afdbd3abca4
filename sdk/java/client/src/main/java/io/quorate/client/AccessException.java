package io.quorate.client;

import io.quorate.api.http.ProxyException;
import io.quorate.api.settings.UnusableTokenException;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * A call failed on its way to the node's methods: at TLS, at a proxy, or at authentication. The message holds no
 * secret.
 */
public final class AccessException extends IOException {
    private static final long serialVersionUID = 1;

    /** Where the call failed. */
    public enum Reason {
        /** The server's certificate is not trusted, has expired, or is for another name. */
        CERTIFICATE,
        /** One side speaks TLS and the other does not, or they have no version in common. */
        TLS,
        /** The token is missing, invalid, expired or revoked (HTTP 401), or the client has none that it could send. */
        AUTHENTICATION,
        /** The node does not allow the URL's host name (HTTP 403). */
        FORBIDDEN,
        /** A proxy or another web server refused or redirected the request. */
        PROXY_REFUSED,
        /** A proxy got no response from the node, or is overloaded. The call may have run, and a retry may help. */
        PROXY_UNAVAILABLE
    }

    private final Reason reason;

    private AccessException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    /** Whether the call did not run, and will not until somebody changes a setting. */
    public boolean isPermanent() {
        return reason != Reason.PROXY_UNAVAILABLE;
    }

    /** Whether a call failed permanently at every node that it tried. */
    public static boolean isPermanent(IOException failure) {
        return Stream.concat(Stream.of(failure), Stream.of(failure.getSuppressed()))
                .allMatch(each -> each instanceof AccessException access && access.isPermanent());
    }

    static AccessException ofToken(UnusableTokenException failure) {
        AccessException access = new AccessException(Reason.AUTHENTICATION, String.valueOf(failure.getMessage()));
        access.initCause(failure);
        return access;
    }

    static AccessException ofProxy(ProxyException refusal) {
        AccessException access = new AccessException(Reason.PROXY_REFUSED, String.valueOf(refusal.getMessage()));
        access.initCause(refusal);
        return access;
    }

    /**
     * Classifies a failed handshake; empty if the connection was only lost, as when a node stops.
     *
     * @param through ends the message
     */
    static Optional<AccessException> ofHandshake(SSLException failure, String through) {
        Throwable root = failure;
        boolean certificate = false;
        while (root.getCause() != null) {
            root = root.getCause();
            certificate |= root instanceof CertificateException;
        }
        if (!certificate && root instanceof IOException && !(root instanceof SSLException)) {
            return Optional.empty();
        }
        AccessException access = certificate
                ? new AccessException(
                        Reason.CERTIFICATE, "certificate verification failed: " + root.getMessage() + through)
                : new AccessException(Reason.TLS, "TLS handshake failed: " + root.getMessage() + through);
        access.initCause(failure);
        return Optional.of(access);
    }

    /**
     * Classifies a response that is not JSON-RPC. A node's own errors are plain text, and it never redirects.
     *
     * @param body without secrets
     * @param through ends the message
     */
    static Optional<AccessException> ofResponse(int status, String body, String through) {
        boolean page = body.startsWith("<");
        String detail =
                " (HTTP " + status + ")" + (page || body.isEmpty() || body.length() > 200 ? "" : ": " + body) + through;
        if (status == 401) {
            return of(Reason.AUTHENTICATION, "authentication failed" + detail);
        }
        if (status == 400 && body.contains("HTTPS port")) {
            return of(Reason.TLS, "TLS is required: the port does not serve plain HTTP" + through);
        }
        if (status == 502 || status == 504 || (page && (status >= 500 || status == 408 || status == 429))) {
            return of(Reason.PROXY_UNAVAILABLE, "the proxy got no response from the node, or is overloaded" + detail);
        }
        if (status / 100 == 3 || status == 407 || (page && status >= 400)) {
            return of(Reason.PROXY_REFUSED, "a proxy or web server did not pass the request on" + detail);
        }
        return status == 403 ? of(Reason.FORBIDDEN, "request refused" + detail) : Optional.empty();
    }

    private static Optional<AccessException> of(Reason reason, String message) {
        return Optional.of(new AccessException(reason, message));
    }
}
