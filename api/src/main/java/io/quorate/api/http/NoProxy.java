package io.quorate.api.http;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The hosts that are reached without a proxy: this machine, and those in {@code NO_PROXY}. Looks up no name. */
final class NoProxy {
    /** A proxy would connect to its own machine, and would see the operator's token. */
    private static final String THIS_MACHINE = "localhost,127.0.0.0/8,::1,0.0.0.0,::";

    private static final String BYTE = "(25[0-5]|2[0-4]\\d|[01]?\\d?\\d)";
    private static final Pattern IPV4 = Pattern.compile("(" + BYTE + "\\.){3}" + BYTE);

    /** Digits and dots alone are a part of an address, which would never match. */
    private static final Pattern NAME = Pattern.compile("(?![\\d.]*$)[\\w.-]+");

    private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:/]+):(\\d{1,5})");
    private static final Pattern RANGE = Pattern.compile("([^/]+)(?:/(\\d{1,3}))?");

    /** A server, with its address if its host is one. */
    private record Server(String host, Optional<byte[]> address, int port) {}

    private final List<String> entries;

    NoProxy(String list) {
        this.entries = List.of((THIS_MACHINE + "," + list).split("[,\\s]+", 0));
    }

    /** Whether the host of a URL is this machine, or matches an entry. */
    boolean covers(String host, int port) {
        String name = normalized(host);
        Server server = new Server(name, address(name), port);
        return entries.stream().flatMap(entry -> parse(entry).stream()).anyMatch(entry -> entry.test(server));
    }

    /** The first entry that has none of the known forms. */
    Optional<String> unusableEntry() {
        return entries.stream().filter(entry -> parse(entry).isEmpty()).findFirst();
    }

    private static Optional<Predicate<Server>> parse(String text) {
        Matcher withPort = WITH_PORT.matcher(text);
        if (withPort.matches()) {
            int port = Integer.parseInt(withPort.group(2));
            return parse(withPort.group(1)).map(host -> host.and(server -> server.port() == port));
        }
        String entry = normalized(text);
        if (entry.equals("*")) {
            return Optional.of(server -> true);
        }
        if (NAME.matcher(entry).matches()) {
            return Optional.of(
                    server -> server.host().equals(entry) || server.host().endsWith("." + entry));
        }
        return range(entry);
    }

    private static String normalized(String host) {
        return host.toLowerCase(Locale.ROOT).replaceAll("^\\*?\\.|\\.$|[\\[\\]]", "");
    }

    private static Optional<Predicate<Server>> range(String entry) {
        Matcher parts = RANGE.matcher(entry);
        Optional<byte[]> found = parts.matches() ? address(parts.group(1)) : Optional.empty();
        if (found.isEmpty()) {
            return Optional.empty();
        }
        byte[] base = found.get();
        // Counted from the end, since an IPv4 address in the notation of IPv6 has only four bytes.
        int freeBits = parts.group(2) == null ? 0 : (entry.contains(":") ? 128 : 32) - Integer.parseInt(parts.group(2));
        Predicate<byte[]> isInRange = address -> address.length == base.length
                && new BigInteger(1, address).xor(new BigInteger(1, base)).bitLength() <= freeBits;
        return freeBits < 0
                ? Optional.empty()
                : Optional.of(server -> server.address().filter(isInRange).isPresent());
    }

    /** The bytes of an IP address, without its zone; empty for any other text. */
    // The suppressed check is about names with several addresses, and only literals are passed.
    @SuppressWarnings("AddressSelection")
    static Optional<byte[]> address(String text) {
        boolean ipv6 = text.contains(":");
        if (!ipv6 && !IPV4.matcher(text).matches()) {
            return Optional.empty();
        }
        try {
            // In brackets, a malformed address is refused and not looked up as a name.
            return Optional.of(InetAddress.getByName(ipv6 ? "[" + text.replaceFirst("%.*", "") + "]" : text)
                    .getAddress());
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }
}
