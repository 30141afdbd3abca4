package io.quorate.network.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.NetUtil;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the Host header against the names of this server (rpc-access.md, Who may call). This stops DNS rebinding: a
 * web page whose domain was pointed at this machine still sends its own domain in the header. The IP address that the
 * client connected to is always allowed, since it cannot be rebound. So are the {@link MachineNames}.
 *
 * @param allowed allowed names besides the loopback's and the machine's; {@code *} allows any
 */
public record HostNames(Set<String> allowed) {
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "::1");
    private static final List<String> MACHINE = MachineNames.read();
    private static final String ANY = "*";

    /** Copies the set. */
    public HostNames {
        allowed = Collections.unmodifiableSet(new HashSet<>(allowed));
    }

    /** Whether the request's Host header is allowed. */
    public boolean allow(HttpHead head) {
        return isOwn(head)
                || host(head)
                        .filter(host -> MACHINE.contains(host)
                                || allowed.contains(ANY)
                                || allowed.stream().anyMatch(host::equalsIgnoreCase))
                        .isPresent();
    }

    /** Whether the Host header is a loopback name or the address the client connected to: neither can be rebound. */
    public static boolean isOwn(HttpHead head) {
        return host(head)
                .filter(host -> LOOPBACK.contains(host) || isAddress(host, head))
                .isPresent();
    }

    private static boolean isAddress(String host, HttpHead head) {
        byte[] bytes = NetUtil.createByteArrayFromIpAddressString(host);
        return bytes != null && MessageDigest.isEqual(bytes, head.local().getAddress());
    }

    /** The host without port and IPv6 brackets; empty unless there is exactly one Host header. */
    private static Optional<String> host(HttpHead head) {
        List<String> hosts = head.headers().getAll(HttpHeaderNames.HOST);
        if (hosts.size() != 1) {
            return Optional.empty();
        }
        String host = hosts.getFirst().toLowerCase(Locale.ROOT);
        int end = host.startsWith("[") ? host.indexOf(']') : host.indexOf(':');
        if (host.startsWith("[")) {
            return end < 0 ? Optional.empty() : Optional.of(host.substring(1, end));
        }
        return Optional.of(end < 0 ? host : host.substring(0, end));
    }
}
