package io.quorate.node.rpc.server;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.NetUtil;
import io.quorate.node.http.HostNames;
import io.quorate.node.http.HttpAnswer;
import io.quorate.node.http.HttpHead;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.transport.Origin;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which requests are served and which callers may run unsafe methods (operations.md, HTTP). The check of the Host header
 * ({@link HostNames}) stops DNS rebinding. The check of the Origin header stops requests that browsers send across sites without
 * a preflight.
 */
final class AccessPolicy {
    /** Headers that proxies add, besides those that begin with X-Forwarded. */
    private static final Set<String> FORWARDED =
            Set.of("forwarded", "via", "x-real-ip", "x-client-ip", "true-client-ip");

    private static final Origin PROXY = Origin.named("proxy");

    private static final String ANY = "*";
    private static final String BEARER = "bearer.";

    private final RpcConfig.Access access;
    private final HostNames hosts;

    AccessPolicy(RpcConfig.Access access) {
        this.access = access;
        this.hosts = new HostNames(access.hosts());
    }

    /** The error response if the request is refused, else empty. */
    Optional<HttpAnswer> refuse(HttpHead head, boolean needsToken) {
        if (!hosts.allow(head)) {
            return Optional.of(HttpAnswer.text(
                    HttpResponseStatus.FORBIDDEN,
                    "Host header not allowed: use localhost, or allow the name with --rpc-hosts"));
        }
        if (isCrossOrigin(head.headers()) && allowedOrigin(head.headers()).isEmpty()) {
            return Optional.of(
                    HttpAnswer.text(HttpResponseStatus.FORBIDDEN, "origin not allowed: allow it with --rpc-origins"));
        }
        if (needsToken
                && access.token().isPresent()
                && !hasToken(head, access.token().get())) {
            return Optional.of(HttpAnswer.text(HttpResponseStatus.UNAUTHORIZED, "a bearer token is required")
                    .with("WWW-Authenticate", "Bearer"));
        }
        return Optional.empty();
    }

    /**
     * Why the caller may not run unsafe methods, and what to do about it; empty if it may.
     *
     * <p>A request over the loopback is not proof of the operator: it may come from another user of this machine, a proxy, a
     * service tricked into making the request, or a foreign web page in a browser. So the operator has to send a token. On
     * development chains, whose keys are public, no token is set and the checks of the headers are enough.
     */
    Optional<String> denialReason(HttpHead head) {
        boolean isLocal =
                head.local().isLoopbackAddress() && !isForwarded(head.headers()) && !isCrossOrigin(head.headers());
        if (!access.unsafe() && !isLocal) {
            return Optional.of("call it from the node's own machine, not through a proxy or a cross-origin page, or"
                    + " start the node with --rpc-methods unsafe");
        }
        if (access.operator().isPresent() && !hasToken(head, access.operator().get())) {
            if (head.headers().contains(HttpHeaderNames.AUTHORIZATION)) {
                return Optional.of("invalid token, possibly from before a restart or from another node on this"
                        + " port: pass --rpc-token-file BASE_PATH/rpc-token");
            }
            return Optional.of("authenticate with the bearer token in BASE_PATH/rpc-token. Commands find it"
                    + " automatically when run by the node's user on its machine; otherwise pass"
                    + " --rpc-token-file");
        }
        boolean authenticated = access.token().isPresent() || access.operator().isPresent();
        return access.unsafe() || authenticated || HostNames.isOwn(head)
                ? Optional.empty()
                : Optional.of("connect via localhost, or start the node with --rpc-token-file");
    }

    private static boolean hasToken(HttpHead head, String token) {
        return hasBearerHeader(head.headers(), token) || hasTokenSubprotocol(head, token);
    }

    /** The address range of the client. For requests by a proxy on this machine, it is the one that the proxy reports. */
    static Origin client(HttpHead head) {
        if (!head.from().equals(Origin.LOOPBACK) || !isForwarded(head.headers())) {
            return head.from();
        }
        String all = String.join(",", head.headers().getAll("X-Forwarded-For"));
        // Only the last address was added by the proxy. Those before it came from the client and may be forged.
        return Optional.ofNullable(NetUtil.createInetAddressFromIpAddressString(
                        all.substring(all.lastIndexOf(',') + 1).strip()))
                .map(Origin::of)
                .orElse(PROXY);
    }

    private static boolean isForwarded(HttpHeaders headers) {
        return headers.names().stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .anyMatch(name -> FORWARDED.contains(name) || name.startsWith("x-forwarded"));
    }

    /** The origin of the calling web page, if it is in the list of allowed origins. */
    Optional<String> allowedOrigin(HttpHeaders headers) {
        List<String> origins = headers.getAll(HttpHeaderNames.ORIGIN);
        if (origins.size() != 1) {
            return Optional.empty();
        }
        boolean allowed = access.origins().contains(ANY) || access.origins().contains(origins.get(0));
        return allowed ? Optional.of(origins.get(0)) : Optional.empty();
    }

    private static boolean isCrossOrigin(HttpHeaders headers) {
        List<String> origins = headers.getAll(HttpHeaderNames.ORIGIN);
        return !origins.isEmpty()
                && headers.getAll(HttpHeaderNames.HOST).stream().noneMatch(host -> isSameOrigin(origins, host));
    }

    private static boolean isSameOrigin(List<String> origins, String host) {
        return origins.size() == 1
                && (origins.get(0).equalsIgnoreCase("http://" + host)
                        || origins.get(0).equalsIgnoreCase("https://" + host));
    }

    /**
     * Whether a WebSocket request has the token among its subprotocols, as {@code bearer.} followed by its base64url. Web pages
     * can set no other header of a WebSocket, and a token in the URL would end up in logs and histories.
     */
    private static boolean hasTokenSubprotocol(HttpHead head, String token) {
        List<String> named = head.headers().getAll(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL).stream()
                .flatMap(protocols -> Stream.of(protocols.split(",", -1)))
                .map(String::strip)
                .filter(protocol -> protocol.startsWith(BEARER))
                .toList();
        return head.method().equals(HttpMethod.GET)
                && named.size() == 1
                && constantTimeEquals(named.get(0), BEARER + encoded(token));
    }

    private static String encoded(String token) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(token.getBytes(StandardCharsets.UTF_8));
    }

    /** Compares in constant time. */
    private static boolean constantTimeEquals(String sent, String expected) {
        return MessageDigest.isEqual(sent.getBytes(StandardCharsets.UTF_8), expected.getBytes(StandardCharsets.UTF_8));
    }

    private static boolean hasBearerHeader(HttpHeaders headers, String token) {
        List<String> sent = headers.getAll(HttpHeaderNames.AUTHORIZATION);
        return sent.size() == 1 && constantTimeEquals(sent.get(0), "Bearer " + token);
    }
}
