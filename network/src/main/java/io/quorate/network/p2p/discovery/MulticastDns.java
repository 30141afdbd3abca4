package io.quorate.network.p2p.discovery;

import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.quorate.network.limits.ResourceScope;
import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.transport.Origin;
import io.quorate.network.transport.Transport;
import io.quorate.protocol.types.ChainId;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Finds peers of the same chain on the local network, by multicast DNS (network.md, Discovery). Each node announces the
 * service of its chain, with a signed record of its address in that network. Thread-safe.
 *
 * <p>JmDNS speaks the protocol. It keeps all that it hears, so any machine on the network can fill its heap. Therefore it
 * runs in a child process ({@link MulticastDnsMain}) with a small heap and a low priority, which this class starts again
 * when it ends. A record that is found passes the same checks and limits as one from a peer, and all of the local network
 * counts as one peer.
 */
public final class MulticastDns implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.peers");
    private static final InetAddress GROUP = NetUtil.createInetAddressFromIpAddressString("224.0.0.251");

    /** A service's name has at most 15 characters (RFC 6335). The signature of a record covers the whole chain id. */
    private static final int CHAIN_DIGITS = 7;

    private static final List<String> JAVA_OPTIONS = List.of(
            "-Xmx24m",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
            "-Dslf4j.internal.verbosity=ERROR",
            "-Dnet.dns.ttl=30"); // seconds; JmDNS announces again after half of them

    /** The child needs no secret, and the node's options for Java do not suit it. */
    private static final Set<String> INHERITED = Set.of("LANG", "LC_ALL", "LD_LIBRARY_PATH");

    private static final Duration ADDRESS_CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(1);
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(1);

    /** A child that an untrusted peer has filled or confused, but not ended, is replaced after this time. */
    private static final Duration LIFETIME = Duration.ofMinutes(10);

    private final PeerExchange exchange;
    private final InetSocketAddress listen;
    private final PeerExchange.Sender localNetwork;
    private final String service;
    private final ExecutorService threads = Executors.newFixedThreadPool(2, new DefaultThreadFactory("p2p-mdns", true));
    private final AtomicReference<String> lastLine = new AtomicReference<>("");
    // the supervising thread only
    private Duration pause = INITIAL_BACKOFF;
    private List<InetAddress> lastAddresses = List.of();

    private MulticastDns(Identity identity, InetSocketAddress listen, PeerExchange exchange) {
        this.exchange = exchange;
        this.listen = listen;
        InetAddress source = listen.getAddress().isLoopbackAddress() ? listen.getAddress() : GROUP;
        this.localNetwork =
                new PeerExchange.Sender(identity.nodeKey().peerId(), source, ResourceScope.publicHost(Origin.UNKNOWN));
        this.service = service(identity.chain());
    }

    static String service(ChainId chain) {
        return "_quorate-" + chain.hash().toHex().substring(0, CHAIN_DIGITS) + "._tcp.local.";
    }

    /**
     * Starts announcing and browsing. If that is impossible here, this logs a line and changes nothing else.
     *
     * @param listen where the node listens for peers; only that network is used, or all if the address is a wildcard
     */
    public static MulticastDns start(Identity identity, InetSocketAddress listen, PeerExchange exchange) {
        MulticastDns started = new MulticastDns(identity, listen, exchange);
        started.threads.execute(started::supervise);
        return started;
    }

    private void supervise() {
        try {
            while (!threads.isShutdown()) {
                try {
                    runChild();
                } catch (IOException | ExecutionException e) {
                    failed(Transport.reason(e));
                }
            }
        } catch (InterruptedException | RejectedExecutionException e) {
            // closed
        }
    }

    /** Runs one child until it ends, grows old, or the machine's addresses change. */
    private void runChild() throws IOException, ExecutionException, InterruptedException {
        List<InetAddress> addresses = localAddresses();
        if (addresses.isEmpty()) {
            pause = INITIAL_BACKOFF; // a node may start before its network does
            failed("no network interface supports multicast");
            return;
        }
        if (!addresses.equals(lastAddresses)) {
            lastAddresses = addresses;
            exchange.renewOwn(); // peers take a new address only from a record with a higher number
        }
        Process child = child(addresses).start();
        try {
            Future<String> lastWords = threads.submit(() -> read(child));
            for (long checks = LIFETIME.dividedBy(ADDRESS_CHECK_INTERVAL); checks > 0; checks--) {
                if (child.waitFor(ADDRESS_CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                    failed(lastWords.get());
                    return;
                }
                if (!addresses.equals(localAddresses())) {
                    break;
                }
            }
            pause = INITIAL_BACKOFF;
        } finally {
            child.destroyForcibly();
        }
    }

    private ProcessBuilder child(List<InetAddress> addresses) {
        List<String> command = new ArrayList<>(List.of(
                "nice", Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(JAVA_OPTIONS);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), MulticastDnsMain.class.getName()));
        command.addAll(List.of(service, String.valueOf(listen.getPort())));
        for (InetAddress local : addresses) {
            command.add(local.getHostAddress());
            command.add(Base64.getEncoder()
                    .encodeToString(
                            PeersMessage.of(List.of(exchange.ownAt(local))).encode()));
        }
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().retainAll(INHERITED);
        return builder;
    }

    /** Takes the records that the child reports, until it ends. Returns why it ended. */
    private String read(Process child) throws IOException {
        String reason = "its process was terminated";
        try (BufferedReader lines = child.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(MulticastDnsMain.RECORD_LINE)) {
                    take(line.substring(MulticastDnsMain.RECORD_LINE.length()));
                } else if (line.startsWith(MulticastDnsMain.WORKS_LINE)) {
                    log(
                            Level.INFO,
                            "--mdns announces this node at " + line.substring(MulticastDnsMain.WORKS_LINE.length()));
                } else {
                    reason = line.contains("OutOfMemoryError")
                            ? "out of memory, as when a machine floods the network with names"
                            : line;
                }
            }
        }
        return reason;
    }

    private void take(String record) {
        try {
            exchange.receiveLocal(localNetwork, Base64.getDecoder().decode(record));
        } catch (IllegalArgumentException e) {
            LOG.debug("a bad record on the local network: {}", e.getMessage());
        }
    }

    /** Warns, and backs off exponentially. */
    private void failed(String reason) throws InterruptedException {
        // A signal that stops the node ends the child, too. That is not a failure, so the warning waits for close.
        Thread.sleep(INITIAL_BACKOFF.toMillis());
        log(Level.WARN, "--mdns finds no peers for now (" + reason + "): retrying; or name peers with --bootnodes");
        Thread.sleep(pause.minus(INITIAL_BACKOFF).toMillis());
        pause = Collections.min(List.of(pause.multipliedBy(2), MAX_BACKOFF));
    }

    /** Logs changes only. */
    private void log(Level level, String line) {
        if (!line.equals(lastLine.getAndSet(line))) {
            LOG.atLevel(level).log(line);
        }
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
        threads.shutdownNow();
    }
}
