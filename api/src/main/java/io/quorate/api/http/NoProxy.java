package io.quorate.api.http;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The hosts that are reached without a proxy: this machine, and those in {@code NO_PROXY}. Looks up no name. */
final class NoProxy {
    /** A proxy would connect to its own machine, and would see the operator's token. */
    private static final String THIS_MACHINE = "localhost,127.0.0.0/8,::1,0.0.0.0,::";

    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1?\\d?\\d)";
    private static final Pattern IPV4 = Pattern.compile("(" + BYTE + "\\.){3}" + BYTE);

    private NoProxy() {}

    /** Whether the host of a URL is this machine, or matches an entry of the list. */
    static boolean covers(String list, String host) {
        String name = normalized(host);
        Optional<byte[]> address = address(name);
        for (String each : (THIS_MACHINE + "," + list).split("[,\\s]+", -1)) {
            String entry = normalized(each);
            boolean matches = address.isPresent()
                    ? isInRange(address.get(), entry)
                    : name.equals(entry) || name.endsWith("." + entry);
            if (matches || entry.equals("*")) {
                return true;
            }
        }
        return false;
    }

    private static String normalized(String host) {
        return host.toLowerCase(Locale.ROOT).replaceAll("^\\*?\\.|\\.$|[\\[\\]]", "");
    }

    private static boolean isInRange(byte[] address, String range) {
        String[] parts = range.split("/", 2);
        Optional<byte[]> base = address(parts[0]);
        if (base.isEmpty()
                || base.get().length != address.length
                || (parts.length > 1 && !parts[1].matches("\\d{1,3}"))) {
            return false;
        }
        int bits = Byte.SIZE * address.length;
        int prefix = parts.length > 1 ? Integer.parseInt(parts[1]) : bits;
        return new BigInteger(1, address).xor(new BigInteger(1, base.get())).bitLength() <= bits - prefix;
    }

    // The suppressed check is about names with several addresses, and only literals are passed.
    @SuppressWarnings("AddressSelection")
    private static Optional<byte[]> address(String text) {
        boolean ipv6 = text.contains(":");
        if (!ipv6 && !IPV4.matcher(text).matches()) {
            return Optional.empty();
        }
        try {
            // In brackets, a malformed address is refused and not looked up as a name.
            return Optional.of(
                    InetAddress.getByName(ipv6 ? "[" + text + "]" : text).getAddress());
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }
}
