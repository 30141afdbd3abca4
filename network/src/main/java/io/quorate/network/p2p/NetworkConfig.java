package io.quorate.network.p2p;

import io.quorate.network.p2p.identity.Multiaddr;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The operator's settings for the peer network.
 *
 * @param listen address on which the node accepts connections; port 0 chooses a free one
 * @param announced addresses to advertise; if empty, the node advertises those that it detects
 * @param bootnodes the first peers to ask for others; each with its peer id
 * @param reserved peers that are always connected and never banned; each with its peer id
 * @param reservedOnly whether to refuse all other peers
 * @param mdns whether to look for peers on the local network by multicast DNS
 * @param name the operator's name for the node
 * @param directory where known peers and bans are stored; if empty, they are not stored
 * @param limits limits on peers and threads
 * @param times timeouts and intervals
 */
public record NetworkConfig(
        InetSocketAddress listen,
        List<Multiaddr> announced,
        List<Multiaddr> bootnodes,
        List<Multiaddr> reserved,
        boolean reservedOnly,
        boolean mdns,
        String name,
        Optional<Path> directory,
        Limits limits,
        Times times) {
    /**
     * Copies the lists.
     *
     * @throws IllegalArgumentException if a bootnode or reserved node lacks its peer id
     */
    public NetworkConfig {
        announced = List.copyOf(announced);
        bootnodes = List.copyOf(bootnodes);
        reserved = List.copyOf(reserved);
        requirePeer("bootnode", bootnodes);
        requirePeer("reserved node", reserved);
    }

    private static void requirePeer(String what, List<Multiaddr> addresses) {
        for (Multiaddr address : addresses) {
            if (address.peer().isEmpty()) {
                throw new IllegalArgumentException(
                        what + " " + address + " lacks its peer id: add /p2p/PEER_ID at the end");
            }
        }
    }

    /** Creates the default settings. */
    public static NetworkConfig listeningOn(InetSocketAddress listen) {
        return new NetworkConfig(
                listen,
                List.of(),
                List.of(),
                List.of(),
                false,
                false,
                "",
                Optional.empty(),
                Limits.defaults(),
                Times.defaults());
    }

    /** With other advertised addresses. */
    public NetworkConfig withAnnounced(List<Multiaddr> addresses) {
        return new NetworkConfig(
                listen, addresses, bootnodes, reserved, reservedOnly, mdns, name, directory, limits, times);
    }

    /** With other bootnodes. */
    public NetworkConfig withBootnodes(List<Multiaddr> addresses) {
        return new NetworkConfig(
                listen, announced, addresses, reserved, reservedOnly, mdns, name, directory, limits, times);
    }

    /**
     * With other reserved nodes.
     *
     * @param only whether to refuse all other peers
     */
    public NetworkConfig withReserved(List<Multiaddr> addresses, boolean only) {
        return new NetworkConfig(listen, announced, bootnodes, addresses, only, mdns, name, directory, limits, times);
    }

    /** With or without peer discovery on the local network. */
    public NetworkConfig withMdns(boolean wanted) {
        return new NetworkConfig(
                listen, announced, bootnodes, reserved, reservedOnly, wanted, name, directory, limits, times);
    }

    /** With another node name. */
    public NetworkConfig withName(String node) {
        return new NetworkConfig(
                listen, announced, bootnodes, reserved, reservedOnly, mdns, node, directory, limits, times);
    }

    /** With a directory for known peers and bans; it is created if missing. */
    public NetworkConfig withDirectory(Path kept) {
        return new NetworkConfig(
                listen, announced, bootnodes, reserved, reservedOnly, mdns, name, Optional.of(kept), limits, times);
    }

    /** With other limits. */
    public NetworkConfig withLimits(Limits others) {
        return new NetworkConfig(
                listen, announced, bootnodes, reserved, reservedOnly, mdns, name, directory, others, times);
    }

    /** With other times. */
    public NetworkConfig withTimes(Times others) {
        return new NetworkConfig(
                listen, announced, bootnodes, reserved, reservedOnly, mdns, name, directory, limits, others);
    }

    /**
     * Limits, each at least 1.
     *
     * @param inbound peers that dialled this node, except reserved ones
     * @param outbound peers that this node dialled, except reserved ones
     * @param handshakes connections whose handshake is not complete
     * @param eventLoops threads that serve the connections
     */
    public record Limits(int inbound, int outbound, int handshakes, int eventLoops) {
        /** Checks that all values are positive. */
        public Limits {
            int smallest = Math.min(Math.min(inbound, outbound), Math.min(handshakes, eventLoops));
            if (smallest < 1) {
                throw new IllegalArgumentException("a network limit of " + smallest + " is less than 1");
            }
        }

        /** The defaults; network.md, Discovery has the number of peers. */
        public static Limits defaults() {
            // Half of the cores: more would compete with the replica and the verifiers.
            int eventLoops = Math.max(1, Math.min(4, Runtime.getRuntime().availableProcessors() / 2));
            return new Limits(25, 25, 64, eventLoops);
        }
    }

    /**
     * Timeouts and intervals, all positive.
     *
     * @param connect timeout of the TCP connection
     * @param handshake timeout of the handshake
     * @param keepAlive a keep-alive frame is sent after this long without another frame to the peer
     * @param idle a peer is disconnected after this long without a frame from it
     * @param initialBackoff delay before the first retry; it doubles, with jitter
     * @param maxBackoff maximum retry delay, and the delay after a refusal that only an operator can fix
     * @param peerCheck interval of the check for missing peers while none is known to be missing; a lost connection
     *     triggers a check at once
     * @param exchange interval between exchanges of peer records
     * @param initialBan duration of a first ban; it doubles
     * @param maxBan maximum duration of a ban for faults
     */
    public record Times(
            Duration connect,
            Duration handshake,
            Duration keepAlive,
            Duration idle,
            Duration initialBackoff,
            Duration maxBackoff,
            Duration peerCheck,
            Duration exchange,
            Duration initialBan,
            Duration maxBan) {
        /** Checks that all values are positive. */
        public Times {
            for (Duration each : List.of(
                    connect,
                    handshake,
                    keepAlive,
                    idle,
                    initialBackoff,
                    maxBackoff,
                    peerCheck,
                    exchange,
                    initialBan,
                    maxBan)) {
                if (each.toMillis() < 1) {
                    throw new IllegalArgumentException("a network time of " + each + " is too short");
                }
            }
        }

        /** The time within which a peer that was refused tries again. The backoff has up to half its length as jitter. */
        Duration redial() {
            return maxBackoff.multipliedBy(2).plus(handshake);
        }

        /** Defaults for a single machine as well as for the internet. */
        public static Times defaults() {
            return new Times(
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(10),
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(20),
                    Duration.ofMillis(500),
                    Duration.ofSeconds(30),
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(30),
                    Duration.ofMinutes(1),
                    Duration.ofHours(24));
        }
    }
}
