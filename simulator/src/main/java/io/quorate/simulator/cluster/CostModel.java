package io.quorate.simulator.cluster;

import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.WireCodec;
import io.quorate.protocol.types.Message;
import io.quorate.simulator.scenario.Costs;
import io.quorate.simulator.scheme.SimulatedScheme;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Makes nodes wait for their core and their link, as the {@link Costs} say. */
final class CostModel {
    private final World world;
    private final Costs costs;
    private final SimulatedScheme votes;
    private final Map<Integer, Machine> machines = new TreeMap<>();

    /** The last message sent, so that a broadcast is encoded once. */
    private Optional<Message> last = Optional.empty();

    private int lastBytes;

    private static final class Machine {
        private final Deque<Runnable> waiting = new ArrayDeque<>();
        private long coreFreeMicros;
        private long linkFreeNanos;
    }

    CostModel(World world, Costs costs) {
        this.world = world;
        this.costs = costs;
        this.votes = new SimulatedScheme(world.scenario().seed(), costs.signatureBytes());
    }

    /** The scheme whose signatures have these costs. */
    SimulatedScheme votes() {
        return votes;
    }

    private Machine of(SimulatedNode node) {
        return machines.computeIfAbsent(node.number(), number -> new Machine());
    }

    /** Handles a message when the core has finished all earlier ones. */
    void inTurn(SimulatedNode node, Runnable handle) {
        Machine machine = of(node);
        machine.waiting.addLast(handle);
        if (machine.waiting.size() == 1) {
            serve(machine);
        }
    }

    private void serve(Machine machine) {
        while (!machine.waiting.isEmpty()) {
            if (machine.coreFreeMicros > world.queue().now()) {
                world.queue().at(machine.coreFreeMicros, () -> serve(machine));
                return;
            }
            machine.waiting.removeFirst().run();
        }
    }

    /** Charges a node for the signatures that some work checks. */
    <T> T checking(SimulatedNode node, Supplier<T> work) {
        long before = votes.checks();
        T result = work.get();
        long checks = votes.checks() - before;
        occupy(node, checks * costs.checkMicros());
        world.report(observer -> observer.spent(node.number(), checks, 0));
        return result;
    }

    /** A signer that charges its node. */
    Signer charging(SimulatedNode node, Signer signer) {
        return Signer.of(signer.publicKey(), message -> {
            occupy(node, costs.signMicros());
            return signer.sign(message);
        });
    }

    private void occupy(SimulatedNode node, long micros) {
        Machine machine = of(node);
        machine.coreFreeMicros = Math.max(machine.coreFreeMicros, world.queue().now()) + micros;
    }

    /** Puts a message on a node's link, and returns when its last byte has left. */
    long send(SimulatedNode node, Message message) {
        if (last.filter(same -> same == message).isEmpty()) {
            last = Optional.of(message);
            lastBytes = WireCodec.encode(message).length;
        }
        Machine machine = of(node);
        long ready = 1_000 * Math.max(world.queue().now(), machine.coreFreeMicros);
        machine.linkFreeNanos = Math.max(machine.linkFreeNanos, ready) + 8_000L * lastBytes / costs.megabits();
        world.report(observer -> observer.spent(node.number(), 0, lastBytes));
        return machine.linkFreeNanos / 1_000;
    }
}
