package io.quorate.node.runtime;

import io.quorate.network.p2p.FailedConnection;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Detects that no bootnode can ever work, because each has another peer id than its address says or is on another
 * chain. A bootnode that does not answer may still start. After the first connection, or when there is another address
 * to dial, the check ends: a bootnode's fault must not stop a running node. Thread-safe.
 */
final class UnreachableBootnodes {
    /** Time for other nodes to dial this one. */
    static final long GRACE_NANOS = 5_000_000_000L;

    private final Set<String> bootnodes = new TreeSet<>();
    private final Map<String, FailedConnection> refusals = new TreeMap<>();
    private final LongSupplier nanoClock;
    private final long since;
    private boolean ended;

    private UnreachableBootnodes(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.since = nanoClock.getAsLong();
    }

    /**
     * Creates the check for the configured bootnodes. Ignores {@code own}, because all nodes may have the same list.
     */
    static UnreachableBootnodes of(NodeConfig.Network config, PeerId own, LongSupplier nanoClock) {
        UnreachableBootnodes check = new UnreachableBootnodes(nanoClock);
        config.bootnodes().stream()
                .map(Multiaddr::parse)
                .filter(address -> !address.peer().equals(Optional.of(own)))
                .forEach(address -> check.bootnodes.add(address.toString()));
        check.ended = check.bootnodes.isEmpty() || !config.reserved().isEmpty() || config.mdns();
        return check;
    }

    /** Handles a failed connection. */
    synchronized void refused(FailedConnection connection) {
        if (connection.inbound() || !bootnodes.contains(connection.address())) {
            return;
        }
        if (connection.kind() == FailedConnection.Kind.WRONG_PEER) {
            refusals.put(connection.address(), connection);
        } else {
            refusals.remove(connection.address());
        }
    }

    /** Ends the check, because there is a connected peer or another address to dial. */
    synchronized void endCheck() {
        ended = true;
    }

    /** The refusal of each bootnode, in the order of their addresses; empty if one may still work. */
    synchronized List<FailedConnection> finalRefusals() {
        if (ended || refusals.size() < bootnodes.size() || nanoClock.getAsLong() - since < GRACE_NANOS) {
            return List.of();
        }
        return List.copyOf(refusals.values());
    }

    /** Why the node must stop: no bootnode works, and it has neither a block nor a known peer. */
    Optional<OperatorException> fatalError(Genesis genesis, Height height, long knownPeers) {
        List<FailedConnection> refused = finalRefusals();
        if (refused.isEmpty() || !height.equals(Height.ZERO) || knownPeers > 0) {
            return Optional.empty();
        }
        String reasons = refused.stream()
                .map(refusal -> refusal.address() + ": " + refusal.reason())
                .collect(Collectors.joining("; "));
        return Optional.of(OperatorException.failure("no usable bootnode for chain " + genesis.name() + " ("
                + genesis.chain().shortHex() + "): correct --bootnodes or --chain; " + reasons));
    }
}
