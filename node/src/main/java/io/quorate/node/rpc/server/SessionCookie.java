package io.quorate.node.rpc.server;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.cookie.CookieHeaderNames;
import io.netty.handler.codec.http.cookie.DefaultCookie;
import io.netty.handler.codec.http.cookie.ServerCookieEncoder;
import io.quorate.network.http.HttpHead;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The cookie in which a browser keeps the secret of a session (approvers.md, Sessions).
 *
 * @param name has the page's port, because a browser has one set of cookies for all nodes on a host
 */
record SessionCookie(String name, boolean secure) {
    private static final Pattern HOST = Pattern.compile("(.+?)(?::([0-9]{1,5}))?");
    private static final Pattern SEPARATOR = Pattern.compile("; *");
    private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "[::1]");

    /**
     * The cookie of the node's own page, if that has sent the request over HTTPS or on the loopback. A browser names
     * the page's origin in each POST and each WebSocket handshake, and no page can forge that. SameSite alone would
     * admit the pages of other ports and of sibling domains.
     */
    static Optional<SessionCookie> of(HttpHead head) {
        List<String> origins = head.headers().getAll(HttpHeaderNames.ORIGIN);
        List<String> hosts = head.headers().getAll(HttpHeaderNames.HOST);
        if (origins.size() != 1 || hosts.size() != 1) {
            return Optional.empty();
        }
        Matcher host = HOST.matcher(hosts.getFirst());
        if (!host.matches()) {
            return Optional.empty();
        }
        String name = "quorate" + (host.group(2) == null ? "" : "-" + host.group(2));
        if (origins.getFirst().equalsIgnoreCase("https://" + hosts.getFirst())) {
            return Optional.of(new SessionCookie("__Host-" + name, true));
        }
        return origins.getFirst().equalsIgnoreCase("http://" + hosts.getFirst()) && LOOPBACK.contains(host.group(1))
                ? Optional.of(new SessionCookie(name, false))
                : Optional.empty();
    }

    /**
     * The values that a request has for this cookie. Netty's decoder is too lenient for this: it skips a comma before a
     * name, and a sibling domain may set a cookie named {@code ,__Host-quorate}.
     */
    List<String> values(HttpHead head) {
        return head.headers().getAll(HttpHeaderNames.COOKIE).stream()
                .flatMap(SEPARATOR::splitAsStream)
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> pair.substring(name.length() + 1))
                .toList();
    }

    /** The value of a Set-Cookie header. A lifetime of zero deletes the cookie. */
    String header(String secret, Duration lifetime) {
        DefaultCookie cookie = new DefaultCookie(name, secret);
        cookie.setPath("/");
        cookie.setMaxAge(lifetime.toSeconds());
        cookie.setHttpOnly(true);
        cookie.setSecure(secure);
        cookie.setSameSite(CookieHeaderNames.SameSite.Strict);
        return ServerCookieEncoder.STRICT.encode(cookie);
    }
}
