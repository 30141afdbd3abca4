package io.quorate.network.http;

import io.netty.channel.Channel;
import io.quorate.protocol.limits.Capacity;
import io.quorate.protocol.limits.Lease;
import io.quorate.protocol.limits.ResourceScope;
import java.util.Optional;

/**
 * The slot of one connection. It belongs to the connection's address until a request has a token, and then to that
 * token, because callers behind one proxy share an address. Used only by the connection's event loop.
 */
final class ConnectionSlot {
    private final Capacity slots;
    private final Channel channel;
    private Lease lease;

    private ConnectionSlot(Capacity slots, Channel channel, Lease lease) {
        this.slots = slots;
        this.channel = channel;
        this.lease = lease;
    }

    /** Takes an idle slot until the channel is closed; empty if there is none. */
    static Optional<ConnectionSlot> reserve(Capacity slots, Channel channel, ResourceScope scope) {
        return lease(slots, channel, scope).map(lease -> {
            ConnectionSlot slot = new ConnectionSlot(slots, channel, lease);
            slot.mark(Lease.State.IDLE);
            var _ = channel.closeFuture().addListener(closed -> slot.lease.close());
            return slot;
        });
    }

    private static Optional<Lease> lease(Capacity slots, Channel channel, ResourceScope scope) {
        return slots.reserve(scope, 1, () -> LingeringClose.closeNow(channel));
    }

    ResourceScope scope() {
        return lease.scope();
    }

    /** Marks the slot as in use by a request of this scope. */
    void use(ResourceScope caller) {
        if (caller.isReserved() && !caller.equals(lease.scope()) && channel.isOpen()) {
            lease.close();
            lease(slots, channel, caller)
                    .ifPresentOrElse(moved -> lease = moved, () -> LingeringClose.closeNow(channel));
        }
        mark(Lease.State.IN_USE);
    }

    void mark(Lease.State state) {
        lease.mark(state);
    }
}
