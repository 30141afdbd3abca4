package io.quorate.network.p2p.discovery;

import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.transport.Origin;
import io.quorate.network.transport.Transport;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Finds peers of the same chain on the local network, by multicast DNS (network.md, Discovery). A node asks for the
 * service of its chain every few seconds, and every node that hears the question, the asking one included, answers with
 * a signed record of its address in that network. Thread-safe.
 *
 * <p>Any machine on the local network can send anything. General mDNS libraries cache all that they hear, so such a
 * machine could fill their heap. This class has no cache: one thread reads one packet at a time into one buffer, at a
 * limited rate, and the kernel drops what arrives faster. A record that is found passes the same checks and limits as
 * one from a peer, and the whole local network counts as one peer.
 */
public final class MulticastDns implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.peers");
    private static final InetAddress GROUP = NetUtil.createInetAddressFromIpAddressString("224.0.0.251");
    private static final byte[] IPV6_GROUP = NetUtil.createByteArrayFromIpAddressString("ff02::fb");
    private static final int PORT = 5353;

    /** The longest packet and the hop limit that RFC 6762 prescribes. */
    private static final int MAX_PACKET_BYTES = 9_000;

    private static final int HOP_LIMIT = 255;

    /** The pause after each packet. It limits the CPU time that a flood can take. */
    private static final Duration READ_PAUSE = Duration.ofMillis(2);

    private static final Duration READ_TIMEOUT = Duration.ofMillis(250);
    private static final Duration QUERY_INTERVAL = Duration.ofSeconds(5);
    private static final Duration MIN_ANSWER_INTERVAL = Duration.ofSeconds(1);
    private static final Duration ADDRESS_CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final Duration MAX_SILENCE = Duration.ofSeconds(30);

    /** A network in which this node has an address, and the packet that announces the node there. */
    private record LocalNetwork(InetAddress local, NetworkInterface device, String text, ByteBuffer announcement) {}

    private final PeerExchange exchange;
    private final InetSocketAddress listen;
    private final PeerExchange.Sender localNetwork;
    private final DnsService service;
    private final Thread thread = new DefaultThreadFactory("p2p-mdns", true).newThread(this::run);

    // Only that thread uses these fields.
    private String lastLine = "";
    private List<InetAddress> lastAddresses = List.of();

    private MulticastDns(Identity identity, InetSocketAddress listen, PeerExchange exchange) {
        this.exchange = exchange;
        this.listen = listen;
        InetAddress source = listen.getAddress().isLoopbackAddress() ? listen.getAddress() : GROUP;
        this.localNetwork = new PeerExchange.Sender(identity.nodeKey().peerId(), source, Origin.UNKNOWN.publicScope());
        this.service = DnsService.of(identity.chain());
    }

    /**
     * Starts announcing and browsing. While that is impossible here, this logs a warning and keeps trying.
     *
     * @param listen where the node listens for peers; only that network is used, or all if the address is a wildcard
     */
    public static MulticastDns start(Identity identity, InetSocketAddress listen, PeerExchange exchange) {
        MulticastDns started = new MulticastDns(identity, listen, exchange);
        started.thread.start();
        return started;
    }

    private void run() {
        try {
            while (true) {
                try {
                    serveCurrentAddresses();
                } catch (ClosedChannelException closed) {
                    return;
                } catch (IOException e) {
                    warn((e instanceof BindException ? "UDP port " + PORT + ": " : "") + Transport.reason(e));
                    Thread.sleep(ADDRESS_CHECK_INTERVAL.toMillis());
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Asks and answers in the networks that the machine has now, and returns when its addresses change. */
    private void serveCurrentAddresses() throws IOException, InterruptedException {
        List<InetAddress> addresses = localAddresses();
        if (addresses.isEmpty()) {
            throw new IOException("no network interface supports multicast");
        }
        if (!addresses.equals(lastAddresses)) {
            lastAddresses = addresses;
            exchange.renewOwn(); // peers take a new address only from a record with a higher number
        }
        InetSocketAddress group = new InetSocketAddress(groupFor(addresses.getFirst()), PORT);
        try (DatagramChannel channel = DatagramChannel.open(
                group.getAddress().equals(GROUP) ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6)) {
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            channel.setOption(StandardSocketOptions.IP_MULTICAST_TTL, HOP_LIMIT);
            channel.socket().setSoTimeout((int) READ_TIMEOUT.toMillis());
            // A socket that is bound to the group receives no unicast packets, which could come from anywhere.
            channel.bind(group);
            Responder responder = new Responder(channel, group, join(channel, group.getAddress(), addresses));
            do {
                responder.runFor(ADDRESS_CHECK_INTERVAL);
            } while (addresses.equals(localAddresses()));
        }
    }

    /** Joins the group in each network that allows it. Fails only if none does. */
    private List<LocalNetwork> join(DatagramChannel channel, InetAddress group, List<InetAddress> addresses)
            throws IOException {
        List<LocalNetwork> networks = new ArrayList<>();
        // Under a name that was used before, the caches of browsing tools would keep the old record.
        String label = "quorate-" + UUID.randomUUID();
        String failure = "";
        for (InetAddress local : addresses) {
            try {
                NetworkInterface device = deviceOf(local);
                channel.join(group, device);
                String text = DnsService.text(exchange.ownAt(local));
                byte[] packet = service.announcement(label, new InetSocketAddress(local, listen.getPort()), text);
                networks.add(new LocalNetwork(local, device, text, ByteBuffer.wrap(packet)));
            } catch (SocketException e) {
                failure = Transport.reason(e);
            }
        }
        if (networks.isEmpty()) {
            throw new IOException("cannot join the multicast group: " + failure);
        }
        return networks;
    }

    /** Asks, answers and listens on one socket. All times are values of {@link System#nanoTime}. */
    private final class Responder {
        private final DatagramChannel channel;
        private final InetSocketAddress group;
        private final List<LocalNetwork> networks;
        private final byte[] buffer = new byte[MAX_PACKET_BYTES];

        /**
         * The addresses in whose networks this node has heard its own announcement, which shows that multicast works.
         */
        private final Set<String> confirmed = new TreeSet<>();

        private long nextQuery = System.nanoTime();
        private long earliestAnswer = nextQuery;
        private long lastHeardItself = nextQuery;
        private boolean asked;

        Responder(DatagramChannel channel, InetSocketAddress group, List<LocalNetwork> networks) {
            this.channel = channel;
            this.group = group;
            this.networks = networks;
        }

        void runFor(Duration duration) throws IOException, InterruptedException {
            long start = System.nanoTime();
            for (long now = start; now - start < duration.toNanos(); now = System.nanoTime()) {
                if (now - nextQuery >= 0) {
                    nextQuery = now + QUERY_INTERVAL.toNanos();
                    sendEverywhere(network -> ByteBuffer.wrap(service.query()));
                    asked = true; // also if a flood makes the kernel drop the node's own question
                }
                if (asked && now - earliestAnswer >= 0) {
                    asked = false;
                    earliestAnswer = now + MIN_ANSWER_INTERVAL.toNanos();
                    sendEverywhere(network -> network.announcement().duplicate());
                }
                receive();
            }
            if (System.nanoTime() - lastHeardItself > MAX_SILENCE.toNanos()) {
                confirmed.clear();
                warn("its own packets have not arrived: check that no firewall drops UDP port " + PORT);
            }
        }

        private void sendEverywhere(Function<LocalNetwork, ByteBuffer> packet) throws IOException {
            for (LocalNetwork network : networks) {
                try {
                    channel.setOption(StandardSocketOptions.IP_MULTICAST_IF, network.device());
                    channel.send(packet.apply(network), group);
                } catch (SocketException e) {
                    // The other networks may still work. If none does, the node warns that it does not hear itself.
                    LOG.debug("cannot send multicast DNS from {}: {}", network.local(), e.getMessage());
                }
            }
        }

        private void receive() throws IOException, InterruptedException {
            DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
            try {
                channel.socket().receive(packet);
            } catch (SocketTimeoutException nothingArrived) {
                return;
            } catch (SocketException e) {
                // The socket reports in this way that close has interrupted the thread.
                throw channel.isOpen() ? e : new ClosedChannelException();
            }
            DnsService.Content content = service.read(buffer, packet.getLength());
            if (content instanceof DnsService.Content.Query) {
                asked = true;
                // All nodes hear the answers, so one question in each interval is enough (RFC 6762, section 7.3).
                nextQuery = System.nanoTime() + QUERY_INTERVAL.toNanos();
            } else if (content instanceof DnsService.Content.Announcement announcement) {
                heard(announcement.text());
            }
            Thread.sleep(READ_PAUSE.toMillis());
        }

        private void heard(String text) {
            for (LocalNetwork network : networks) {
                if (network.text().equals(text)) {
                    lastHeardItself = System.nanoTime();
                    confirmed.add(network.local().getHostAddress());
                    log(Level.INFO, "--mdns announces this node at " + String.join(", ", confirmed));
                    return;
                }
            }
            take(text);
        }
    }

    private void take(String record) {
        try {
            exchange.receiveLocal(localNetwork, Base64.getDecoder().decode(record));
        } catch (IllegalArgumentException e) {
            LOG.debug("a bad record on the local network: {}", e.getMessage());
        }
    }

    private void warn(String reason) {
        log(Level.WARN, "--mdns finds no peers for now (" + reason + "): retrying; or name peers with --bootnodes");
    }

    /** Logs a line unless it repeats the last one. */
    private void log(Level level, String line) {
        if (!line.equals(lastLine)) {
            lastLine = line;
            LOG.atLevel(level).log(line);
        }
    }

    private static InetAddress groupFor(InetAddress local) throws IOException {
        return local instanceof Inet4Address
                ? GROUP
                : Inet6Address.getByAddress(null, IPV6_GROUP, deviceOf(local).getIndex());
    }

    private static NetworkInterface deviceOf(InetAddress local) throws SocketException {
        // The loopback interface lists only one of its many addresses.
        NetworkInterface device =
                NetworkInterface.getByInetAddress(local.isLoopbackAddress() ? InetAddress.getLoopbackAddress() : local);
        if (device == null) {
            throw new SocketException("no network interface has the address " + local.getHostAddress());
        }
        return device;
    }

    /** This node's address in each network to use, as it is now. */
    private List<InetAddress> localAddresses() throws SocketException {
        if (!listen.getAddress().isAnyLocalAddress()) {
            return List.of(listen.getAddress());
        }
        List<InetAddress> addresses = new ArrayList<>();
        for (NetworkInterface each : Collections.list(NetworkInterface.getNetworkInterfaces())) {
            if (each.isUp() && !each.isLoopback() && each.supportsMulticast()) {
                each.inetAddresses()
                        .filter(Inet4Address.class::isInstance)
                        .findFirst()
                        .ifPresent(addresses::add);
            }
        }
        return addresses;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
