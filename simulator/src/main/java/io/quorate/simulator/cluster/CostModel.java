package io.quorate.simulator.cluster;

import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.WireCodec;
import io.quorate.protocol.types.Message;
import io.quorate.simulator.scenario.Costs;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scheme.SimulatedScheme;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Makes nodes wait for their core and their link, as the {@link Costs} say. */
final class CostModel {
    private final World world;
    private final Costs costs;
    private final SimulatedScheme votes;
    private final Map<Integer, Long> linkFreeNanos = new TreeMap<>();

    /** The last message sent, so that a broadcast is encoded once. */
    private Optional<Message> last = Optional.empty();

    private int lastBytes;

    CostModel(World world, Costs costs) {
        this.world = world;
        this.costs = costs;
        this.votes = new SimulatedScheme(world.scenario().seed(), costs.signatureBytes());
    }

    /** The scheme whose signatures have these costs. */
    SimulatedScheme votes() {
        return votes;
    }

    /** Each node has one core, on which only signatures take time. */
    Fault.Processors processors() {
        return new Fault.Processors(1, costs.checkMicros(), 0);
    }

    /** A signer that charges its node. */
    Signer charging(SimulatedNode node, Signer signer) {
        return Signer.of(signer.publicKey(), message -> {
            node.cores().spend(costs.signMicros());
            return signer.sign(message);
        });
    }

    /** Puts a message on a node's link, and returns when its last byte has left. */
    @SuppressWarnings("ReferenceEquality") // a broadcast passes one object for all peers
    long send(SimulatedNode node, Message message) {
        if (last.filter(same -> same == message).isEmpty()) {
            last = Optional.of(message);
            lastBytes = WireCodec.encode(message).length;
        }
        long free = Math.max(
                        linkFreeNanos.getOrDefault(node.number(), 0L),
                        1_000 * node.cores().nowMicros())
                + 8_000L * lastBytes / costs.megabits();
        linkFreeNanos.put(node.number(), free);
        world.report(observer -> observer.spent(node.number(), 0, lastBytes));
        return free / 1_000;
    }
}
