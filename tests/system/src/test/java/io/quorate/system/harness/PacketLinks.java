package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.support.Namespace;
import io.quorate.system.support.Programs;
import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A wide-area network for nodes on one machine. Each node has a network namespace whose only route to its peers is a
 * {@link TunDevice}. This process carries the IP packets between these devices, through the {@link Uplink} of the sender,
 * so the nodes' own TCP sees the delay, the rate and the losses. Clients reach a node without delay, by a second interface.
 */
final class PacketLinks implements AutoCloseable {
    /** The node with the index i has the address 10.(i+1).0.1, so no two share a subnet. */
    private static final String PEERS = "10.0.0.0/8";

    private static final int IPV4_HEADER_BYTES = 20;
    private static final int DESTINATION_SECOND_BYTE = 17;

    /** The peer's address, and the rest of a connection's line in the output of {@code ss}. */
    private static final Pattern CONNECTION = Pattern.compile("(?m)^.*:\\d+ +\\S*?(10\\.\\d+\\.0\\.1)]?:\\d+ (.*)$");

    private static final Pattern ROUND_TRIP = Pattern.compile("minrtt:([\\d.]+)");

    private record Site(NodePlan node, NodeHost host, Namespace namespace, TunDevice device) {}

    private record Packet(byte[] bytes, Site destination, long arrivalNanos) {}

    private final List<Site> sites = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile List<String> separated = List.of();

    /** Why this process cannot create links, if it cannot. */
    static Optional<String> obstacle(Path directory) throws IOException, InterruptedException {
        for (String program : List.of("ip", "ss", "unshare", "nsenter")) {
            Programs.require(program, "apt-get install iproute2 util-linux");
        }
        Programs.Ran tried =
                Programs.run(directory, "", List.of("unshare", "--net", "ip", "tuntap", "add", "mode", "tun"));
        return tried.status() == 0
                ? Optional.empty()
                : Optional.of("links between nodes need root and /dev/net/tun: "
                        + tried.err().strip());
    }

    /** This process must have a network namespace of its own, in which only the loopback interface is up. */
    PacketLinks(List<NodePlan> nodes, Path directory) throws IOException, InterruptedException {
        assertThat(NetworkInterface.networkInterfaces())
                .as("the interfaces of this process, which must have a network namespace of its own")
                .allMatch(each -> each.getName().equals("lo"));
        for (NodePlan node : nodes) {
            sites.add(connect(node, sites.size() + 1, directory));
        }
        for (Site site : sites) {
            // The rate of the uplink and the delay bound this queue.
            BlockingQueue<Packet> inFlight = new LinkedBlockingQueue<>();
            threads.execute(() -> send(site, inFlight));
            threads.execute(() -> deliver(site, inFlight));
        }
    }

    private static Site connect(NodePlan node, int number, Path directory) throws IOException, InterruptedException {
        Namespace namespace = Namespace.create(directory);
        TunDevice device = new TunDevice("wan" + number);
        Programs.Ran ran = Programs.run(
                directory,
                """
                ip link set wan$1 netns $2
                ip link add name rpc$1 up type veth peer name eth0 netns $2
                ip address add 172.16.$1.1/24 dev rpc$1
                """,
                List.of(
                        "sh",
                        "-es",
                        Integer.toString(number),
                        Long.toString(namespace.holder().pid())));
        assertThat(ran.status()).as(ran::toString).isZero();
        NodeHost host = new NodeHost(namespace.launcher(), "10." + number + ".0.1", "172.16." + number + ".2");
        // The machine's default may be another congestion control, and a namespace cannot always change it.
        namespace.run("""
                ip link set wan%1$d mtu %2$d txqueuelen 10000 up
                ip address add %3$s/32 dev wan%1$d
                ip route add %4$s dev wan%1$d congctl cubic
                ip address add %5$s/24 dev eth0
                ip link set eth0 up
                """.formatted(number, TunDevice.MTU, host.peerAddress(), PEERS, host.rpcAddress()));
        return new Site(node, host, namespace, device);
    }

    List<NodeHost> hosts() {
        return sites.stream().map(Site::host).toList();
    }

    /** From now on, all packets between these nodes and the others are lost. With no nodes, the network heals. */
    void separate(Collection<NodePlan> side) {
        separated = side.stream().map(NodePlan::name).toList();
    }

    private void send(Site source, BlockingQueue<Packet> inFlight) {
        Uplink uplink = new Uplink(source.node().line().orElseThrow(), System.nanoTime());
        for (Optional<byte[]> next = source.device().receive();
                next.isPresent();
                next = source.device().receive()) {
            byte[] bytes = next.get();
            boolean isIpv4 = bytes.length >= IPV4_HEADER_BYTES && bytes[0] >> 4 == 4;
            int index = isIpv4 ? bytes[DESTINATION_SECOND_BYTE] - 1 : -1;
            if (index >= 0 && index < sites.size()) {
                uplink.send(bytes.length, System.nanoTime())
                        .ifPresent(arrival -> inFlight.add(new Packet(bytes, sites.get(index), arrival)));
            }
        }
    }

    private void deliver(Site source, BlockingQueue<Packet> inFlight) {
        try {
            while (true) {
                Packet packet = inFlight.take();
                while (packet.arrivalNanos() - System.nanoTime() > 0) {
                    LockSupport.parkNanos(packet.arrivalNanos() - System.nanoTime());
                }
                List<String> side = separated;
                if (side.contains(source.node().name())
                        == side.contains(packet.destination().node().name())) {
                    packet.destination().device().deliver(packet.bytes());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Asks the kernel whether the nodes' connections really use the links, and returns a summary. */
    String check() throws InterruptedException {
        int ends = 0;
        for (Site site : sites) {
            ends += checkConnections(
                    site.namespace().run("ss --tcp --info --numeric --oneline --no-header state established"),
                    address -> delayMillis(site.host().peerAddress()) + delayMillis(address));
        }
        return "Connections between nodes that use cubic, and have at least the delay of their links: " + ends / 2
                + ".";
    }

    private int delayMillis(String address) {
        return sites.stream()
                .filter(site -> site.host().peerAddress().equals(address))
                .findFirst()
                .flatMap(site -> site.node().line())
                .orElseThrow()
                .delayMillis();
    }

    /**
     * Checks the connections of one node to its peers, and returns their number.
     *
     * @param roundTripMillis the least time to a peer's address and back
     */
    static int checkConnections(String outputOfSs, ToIntFunction<String> roundTripMillis) {
        int count = 0;
        for (Matcher connection = CONNECTION.matcher(outputOfSs); connection.find(); ) {
            assertThat(connection.group(2)).as("the congestion control").containsPattern("\\bcubic\\b");
            Matcher roundTrip = ROUND_TRIP.matcher(connection.group(2));
            // A connection that has only just been accepted may have measured no round trip.
            if (roundTrip.find()) {
                count++;
                // The kernel may round a round trip that it takes from TCP timestamps down to milliseconds.
                assertThat(Double.parseDouble(roundTrip.group(1)))
                        .as("the shortest round trip of %s", connection.group())
                        .isGreaterThanOrEqualTo(roundTripMillis.applyAsInt(connection.group(1)) - 1.0);
            }
        }
        assertThat(count).as("the connections over links in %s", outputOfSs).isPositive();
        return count;
    }

    /** Call this after the nodes have ended. The devices disappear with their namespaces, which ends their readers. */
    @Override
    public void close() {
        sites.forEach(site -> site.namespace().close());
        threads.shutdownNow();
    }
}
