package io.quorate.cli.devnet;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.node.errors.OperatorException;
import java.util.Optional;
import java.util.OptionalInt;
import picocli.CommandLine.Option;

/** The options that choose the ports of a devnet's validators. */
final class DevnetPorts {
    static final int FIRST_PEER_PORT = 30_333;
    static final int FIRST_RPC_PORT = 9_944;

    /** From an RPC port to the peer port, and from that to the metrics port. More than a devnet has validators. */
    private static final int DISTANCE = 100;

    /** @param metrics empty if the node takes that of its development name, and 0 if the system chooses */
    record OfValidator(int rpc, int peers, OptionalInt metrics) {}

    @Option(
            names = "--rpc-port",
            paramLabel = "PORT",
            description = "The first validator's RPC port; the others count up from it. The peer ports then begin "
                    + DISTANCE + " higher, and the metrics ports " + 2 * DISTANCE + " higher. Default: "
                    + FIRST_RPC_PORT + ", with peers from " + FIRST_PEER_PORT + " and metrics from 9615.")
    private Optional<Integer> first = Optional.empty();

    @Option(names = "--free-ports", description = "Let the system choose all ports of the validators.")
    private boolean free;

    /** Whether commands reach the devnet without being told its ports. */
    boolean isDefault() {
        return !free && first.isEmpty();
    }

    void check(int validators) {
        if (free && first.isPresent()) {
            throw OperatorException.usage("--free-ports cannot be combined with --rpc-port");
        }
        int highest = 65_535 - 2 * DISTANCE - (validators - 1);
        first.filter(port -> port < 1 || port > highest).ifPresent(port -> {
            throw OperatorException.usage(
                    "--rpc-port " + port + ": must be between 1 and " + highest + "; or pass --free-ports");
        });
    }

    /**
     * Reserves the ports of a validator, counted from 0.
     *
     * @throws OperatorException if one is taken
     */
    OfValidator reserve(int index, FreePorts ports) {
        if (free) {
            return new OfValidator(ports.any(), ports.any(), OptionalInt.of(0));
        }
        if (first.isPresent()) {
            int rpc = first.get() + index;
            return new OfValidator(
                    exactly(rpc, ports),
                    exactly(rpc + DISTANCE, ports),
                    OptionalInt.of(exactly(rpc + 2 * DISTANCE, ports)));
        }
        // A validator without a development name might take the metrics port of alice, who starts at the same time.
        return new OfValidator(
                exactly(FIRST_RPC_PORT + index, ports),
                exactly(FIRST_PEER_PORT + index, ports),
                index < DevelopmentKeys.values().length ? OptionalInt.empty() : OptionalInt.of(0));
    }

    private static int exactly(int port, FreePorts ports) {
        if (!ports.reserve(port)) {
            throw OperatorException.failure("port " + port + " is in use or not allowed: move the devnet with"
                    + " --rpc-port PORT, or let the system choose its ports with --free-ports");
        }
        return port;
    }
}
