package io.quorate.simulator.cluster;

import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.simulator.byzantine.AdversaryContext;
import io.quorate.simulator.scenario.BehaviorKind;
import java.util.List;
import java.util.Optional;

/**
 * The further nodes of a member with the behavior {@link BehaviorKind#FLOOD}. The first sends valid transactions that soon
 * expire, which honest nodes relay because it is no validator. All of them request old blocks, and discard what they get.
 */
final class LinkFlood {
    private static final long TICKS_PER_SECOND = 10;

    /** Hashing the transactions is most of the work of such a run, so the flood ends after this time. */
    static final long DURATION_MICROS = 40_000_000;

    private static final long LIFETIME_MILLIS = 2_000;
    private static final long MAX_BYTES_PER_SECOND = 3_700_000;
    private static final long BYTES_PER_SECOND_WITHOUT_UPLINKS = 600_000;

    private final World world;
    private final SimulatedNode node;
    private final AdversaryContext self;
    private long unsentBytes;

    LinkFlood(World world, SimulatedNode node, AdversaryContext self) {
        this.world = world;
        this.node = node;
        this.self = self;
    }

    /** Called every tenth of a second. */
    void tick() {
        if (world.queue().now() > DURATION_MICROS) {
            return;
        }
        List<PeerId> routes = Routes.ofFurtherNodes(node);
        // Two relayed copies of this rate exceed the slowest uplink.
        unsentBytes += world.scenario()
                        .uplinks()
                        .map(uplinks -> Math.min(MAX_BYTES_PER_SECOND, uplinks.slowest() * 75_000L))
                        .orElse(BYTES_PER_SECOND_WITHOUT_UPLINKS)
                / TICKS_PER_SECOND;
        BlockTime expiry = new BlockTime(world.clients().nowMillis() + LIFETIME_MILLIS);
        for (; unsentBytes > 0; unsentBytes -= AdversaryContext.LONG_TRANSACTION_BYTES) {
            send(routes.getFirst(), new Message.TransactionsMessage(List.of(self.longTransaction(expiry))));
        }
        Height recent = new Height(Math.max(1, node.store().height().number() - 8));
        send(self.random().pick(routes), new Message.RangeRequest(recent, 8));
        send(
                self.random().pick(routes),
                new Message.BlockRequest(
                        node.store().head().orElseThrow().block().id()));
    }

    private void send(PeerId route, Message message) {
        for (SimulatedNode other : world.machines()) {
            if (other.isHonest() && node.isConnected(other)) {
                world.transmit(node, other, message, 0, Optional.of(route));
            }
        }
    }
}
