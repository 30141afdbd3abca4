package io.quorate.api.http;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;

/** What the text of a host says about it. Looks up no name. */
public final class HostText {
    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile("(" + BYTE + "\\.){3}" + BYTE);
    private static final Pattern ENDS_IN_NUMBER = Pattern.compile("(?i)(.*\\.)?(\\d+|0x[0-9a-f]*)\\.?");

    private HostText() {}

    /** Whether it ends in a number without being a plain address. Resolvers disagree about 127.1 or 0177.0.0.1. */
    public static boolean isAmbiguous(String host) {
        return endsInNumber(host) && address(host).isEmpty();
    }

    static boolean endsInNumber(String host) {
        return ENDS_IN_NUMBER.matcher(host).matches();
    }

    /** Names below {@code localhost} do not count, because a resolver may ask the DNS for them. */
    static boolean isLoopback(String host) {
        return host.equalsIgnoreCase("localhost")
                || address(host).filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /** An IP address without its brackets and zone; empty for any other text. IPv4 in the notation of IPv6 is IPv4. */
    // The suppressed check is about names with several addresses, and only literals are passed.
    @SuppressWarnings("AddressSelection")
    static Optional<InetAddress> address(String host) {
        String text = host.replaceFirst("^\\[(.*)]$", "$1");
        boolean ipv6 = text.contains(":");
        if (!ipv6 && !IPV4.matcher(text).matches()) {
            return Optional.empty();
        }
        try {
            // In brackets, a malformed address is refused and not looked up as a name.
            return Optional.of(InetAddress.getByName(ipv6 ? "[" + text.replaceFirst("%.*", "") + "]" : text));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }
}
