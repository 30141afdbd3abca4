package io.quorate.simulator.cluster;

import io.quorate.protocol.codec.MessageSize;
import io.quorate.protocol.limits.PeerLimits;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.sending.MessageEncoding;
import io.quorate.protocol.sending.SendScheduler;
import io.quorate.protocol.sending.SendStep;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.simulator.network.SharedUplink;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The sockets of one process of an honest node. The send scheduler of a real node fills them, and they share the node's
 * uplink.
 */
final class VirtualSockets {
    private static final long RECONNECT_MICROS = 500_000;

    /** A message is not encoded, and only its length counts. */
    record Sized(Message message, int length) {}

    private static final class Sizing implements MessageEncoding<Sized> {
        private Optional<Sized> last = Optional.empty();

        @Override
        @SuppressWarnings("ReferenceEquality") // a broadcast is measured once
        public Sized encode(Message message) {
            if (last.isEmpty() || last.get().message() != message) {
                last = Optional.of(new Sized(message, Math.toIntExact(MessageSize.of(message))));
            }
            return last.orElseThrow();
        }

        @Override
        public int length(Sized sized) {
            return sized.length();
        }
    }

    private final World world;
    private final SimulatedNode node;
    private final PeerLimits limits;
    private final BiConsumer<PeerId, Message> onSent;
    private final SendScheduler<Sized> scheduler;
    private final SharedUplink uplink;
    private final Map<PeerId, Socket> sockets = new TreeMap<>();

    /** @param onSent takes each message when its last byte has left the node */
    VirtualSockets(World world, SimulatedNode node, PeerLimits limits, BiConsumer<PeerId, Message> onSent) {
        this.world = world;
        this.node = node;
        this.limits = limits;
        this.onSent = onSent;
        this.scheduler = new SendScheduler<>(limits.tree(), new Sizing());
        this.uplink = new SharedUplink(world.queue(), () -> world.network().bytesPerSecond(node.number()));
    }

    private final class Socket implements SendScheduler.Socket {
        private final PeerId peer;
        private final ResourceScope scope;
        private final SendScheduler<Sized>.Outlet outlet;
        private final SharedUplink.Buffer buffer = uplink.open(this::drain);
        private long drainsAt = -1;

        Socket(PeerId peer) {
            this.peer = peer;
            this.scope = limits.connection(peer);
            this.outlet = scheduler.open(this);
        }

        @Override
        public ResourceScope scope() {
            return scope;
        }

        @Override
        public void wake() {
            drainAfter(0);
        }

        @Override
        public void abort() {
            SimulatedNode other = world.machine(peer);
            node.after(0, () -> {
                node.disconnect(other);
                other.disconnect(node);
                node.after(RECONNECT_MICROS, () -> world.topology().connect(node, other));
            });
        }

        /** The time counts from the moment that the running thread has reached. */
        private void drainAfter(long micros) {
            long now = world.queue().now();
            long at = node.cores().nowMicros() + micros;
            if (drainsAt < now || at < drainsAt) {
                drainsAt = at;
                node.after(at - now, () -> {
                    drainsAt = drainsAt == at ? -1 : drainsAt;
                    drain();
                });
            }
        }

        private void drain() {
            while (buffer.hasRoom()) {
                SendStep<Sized> step = outlet.next();
                if (step instanceof SendStep.Write<Sized> write) {
                    buffer.write(write.length(), () -> {
                        if (write.isLast()) {
                            onSent.accept(peer, write.message().message());
                        }
                    });
                } else {
                    if (step instanceof SendStep.Wait<Sized> wait) {
                        drainAfter(1 + wait.nanos() / 1_000);
                    }
                    return;
                }
            }
        }
    }

    void open(PeerId peer) {
        close(peer);
        sockets.put(peer, new Socket(peer));
    }

    void close(PeerId peer) {
        Socket socket = sockets.remove(peer);
        if (socket != null) {
            socket.outlet.close();
            socket.buffer.close();
        }
    }

    void closeAll() {
        List.copyOf(sockets.keySet()).forEach(this::close);
    }

    Optional<SendScheduler<Sized>.Outlet> outlet(PeerId peer) {
        Socket socket = sockets.get(peer);
        return socket == null ? Optional.empty() : Optional.of(socket.outlet);
    }

    /** Adds to the outlet of a connection if that is open, and has its socket filled. */
    void add(PeerId peer, Consumer<SendScheduler<Sized>.Outlet> addition) {
        Socket socket = sockets.get(peer);
        if (socket != null) {
            addition.accept(socket.outlet);
            if (uplink.isInstant()) {
                socket.drain();
            } else {
                socket.wake();
            }
        }
    }
}
