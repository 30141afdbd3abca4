package io.quorate.api.http;

import java.math.BigInteger;
import java.net.InetAddress;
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

    private static final Pattern NAME = Pattern.compile("(?:\\*?\\.)?([\\w-]+(?:\\.[\\w-]+)*)\\.?");
    private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:/]+):(\\d{1,5})");
    private static final Pattern RANGE = Pattern.compile("([^/]+)(?:/(\\d{1,3}))?");

    /** A server, with its address if its host is one. */
    private record Server(String host, Optional<byte[]> address, int port) {}

    private final List<String> entries;

    NoProxy(String list) {
        this.entries = List.of((THIS_MACHINE + "," + list).split("[,\\s]+", 0));
    }

    /** Whether the host of a URL is this machine, or matches or may match an entry. */
    boolean covers(String host, int port) {
        String name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        Server server = new Server(name, address(name), port);
        return HostText.isAmbiguous(name)
                || entries.stream().flatMap(entry -> parse(entry).stream()).anyMatch(entry -> entry.test(server));
    }

    /** The first entry that has none of the known forms. */
    Optional<String> unusableEntry() {
        return entries.stream().filter(entry -> parse(entry).isEmpty()).findFirst();
    }

    private static Optional<Predicate<Server>> parse(String text) {
        String entry = text.toLowerCase(Locale.ROOT).replaceAll("^https?://|/$", "");
        Matcher withPort = WITH_PORT.matcher(entry);
        if (!withPort.matches()) {
            return hosts(entry);
        }
        int port = Integer.parseInt(withPort.group(2));
        return hosts(withPort.group(1))
                .filter(host -> port >= 1 && port <= 65_535)
                .map(host -> host.and(server -> server.port() == port));
    }

    private static Optional<Predicate<Server>> hosts(String entry) {
        if (entry.equals("*")) {
            return Optional.of(server -> true);
        }
        Matcher name = NAME.matcher(entry);
        // What ends in a number is an address, or else a part of one, which would never match.
        if (name.matches() && !HostText.endsInNumber(entry)) {
            return Optional.of(server -> ("." + server.host()).endsWith("." + name.group(1)));
        }
        return range(entry);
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

    private static Optional<byte[]> address(String host) {
        return HostText.address(host).map(InetAddress::getAddress);
    }
}
