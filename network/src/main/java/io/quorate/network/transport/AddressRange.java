package io.quorate.network.transport;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.Arrays;

/**
 * A range of IP addresses that share one quota, because whoever has one of them easily gets the others. Compare ranges
 * only with ranges of the same size: two hosts, or two networks.
 *
 * @param text identifies the range; the list of reached peers on disk contains it
 */
public record AddressRange(String text) implements Comparable<AddressRange> {
    /** The range of every loopback address. */
    public static final AddressRange LOOPBACK = new AddressRange("loopback");

    /** The range of data without a remote address, such as data from this node's disk. */
    public static final AddressRange NONE = new AddressRange("");

    /** What a single host can use: one IPv4 address, one IPv6 /64, or the whole loopback. */
    public static AddressRange host(InetAddress address) {
        return address.isLoopbackAddress() ? LOOPBACK : prefix(address, 4, 8);
    }

    /** What a single owner can easily get: an IPv4 /16, an IPv6 /32, or the whole loopback. */
    public static AddressRange network(InetAddress address) {
        return address.isLoopbackAddress() ? LOOPBACK : prefix(address, 2, 4);
    }

    private static AddressRange prefix(InetAddress address, int ip4Bytes, int ip6Bytes) {
        byte[] bytes = address.getAddress();
        return new AddressRange(Arrays.toString(Arrays.copyOf(bytes, bytes.length == 4 ? ip4Bytes : ip6Bytes)));
    }

    /** A host's range in the usual notation, such as {@code 192.0.2.7} or {@code 2001:db8::/64}. */
    public String shown() {
        if (!text.startsWith("[")) {
            return text;
        }
        String[] numbers = text.substring(1, text.length() - 1).split(", ", -1);
        boolean isIp4 = numbers.length == 4;
        byte[] bytes = new byte[isIp4 ? 4 : 16];
        for (int i = 0; i < numbers.length; i++) {
            bytes[i] = Byte.parseByte(numbers[i]);
        }
        return NetUtil.bytesToIpAddress(bytes) + (isIp4 ? "" : "/64");
    }

    @Override
    public int compareTo(AddressRange other) {
        return text.compareTo(other.text);
    }
}
