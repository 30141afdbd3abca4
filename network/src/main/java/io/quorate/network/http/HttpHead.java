package io.quorate.network.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.NetUtil;
import io.quorate.network.transport.Origin;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The request line and headers of an HTTP request.
 *
 * @param path without the query
 * @param query what follows the question mark, with one character for each byte; empty if there is none
 * @param local the address of this machine that the client connected to
 * @param from the address range of the client
 */
public record HttpHead(
        HttpMethod method, String path, String query, HttpHeaders headers, InetAddress local, Origin from) {
    /** Headers that proxies add, besides those that begin with X-Forwarded. */
    private static final Set<String> FORWARDED =
            Set.of("forwarded", "via", "x-real-ip", "x-client-ip", "true-client-ip");

    private static final Origin PROXY = Origin.named("proxy");

    /**
     * The address range of the client. For requests by a proxy on this machine, it is the one that the proxy reports.
     */
    public Origin client() {
        if (!from.equals(Origin.LOOPBACK) || !isForwarded()) {
            return from;
        }
        String all = String.join(",", headers.getAll("X-Forwarded-For"));
        // Only the last address was added by the proxy. Those before it came from the client and may be forged.
        return Optional.ofNullable(NetUtil.createInetAddressFromIpAddressString(
                        all.substring(all.lastIndexOf(',') + 1).strip()))
                .map(Origin::of)
                .orElse(PROXY);
    }

    /** Whether the request has a header that proxies add. */
    public boolean isForwarded() {
        return headers.names().stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .anyMatch(name -> FORWARDED.contains(name) || name.startsWith("x-forwarded"));
    }

    /** Whether the Origin header names a web page of another server. */
    public boolean isCrossOrigin() {
        List<String> origins = headers.getAll(HttpHeaderNames.ORIGIN);
        return !origins.isEmpty()
                && headers.getAll(HttpHeaderNames.HOST).stream().noneMatch(host -> isSameOrigin(origins, host));
    }

    private static boolean isSameOrigin(List<String> origins, String host) {
        return origins.size() == 1
                && (origins.getFirst().equalsIgnoreCase("http://" + host)
                        || origins.getFirst().equalsIgnoreCase("https://" + host));
    }
}
