package io.quorate.cli.hostile;

import io.quorate.network.p2p.identity.Identity;
import io.quorate.network.p2p.identity.Multiaddr;
import io.quorate.protocol.types.PeerId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One attack on one node, on a thread of its own. It sends as fast as the node reads, and dials again with another node
 * key whenever the connection ends. After its last item it keeps the connection until it is closed. Thread-safe.
 */
final class Flood implements AutoCloseable {
    /** Short items are sent together up to this size, because a write for each would limit the rate. */
    private static final int WRITE_BYTES = 16 * 1024;

    /** The pause before the next attempt, after a refused connection or while there is nothing to send. */
    private static final long RETRY_MILLIS = 50;

    private final Attacker attacker;
    private final Attack attack;
    private final Multiaddr node;
    private final long maxItems;
    private final long maxBytes;
    private final Thread thread;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicLong items = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong connections = new AtomicLong();
    private final AtomicLong endedByNode = new AtomicLong();
    private volatile Optional<Sent> sent = Optional.empty();
    private volatile String refusal = "";
    private volatile Optional<Throwable> failure = Optional.empty();
    private byte[] repeated = Frames.NONE;

    /**
     * What was sent on the current connection after the handshake.
     *
     * @param peer the peer id of that connection
     */
    record Sent(PeerId peer, long firstItemBytes, long allBytes) {}

    Flood(Attacker attacker, Attack attack, Multiaddr node, long maxItems, long maxBytes) {
        this.attacker = attacker;
        this.attack = attack;
        this.node = node;
        this.maxItems = maxItems;
        this.maxBytes = maxBytes;
        this.thread = new Thread(this::run, "attack on " + attack);
        thread.setDaemon(true);
        thread.start();
    }

    Multiaddr node() {
        return node;
    }

    /** Empty until the first item is sent on the current connection. */
    Optional<Sent> sent() {
        failure.ifPresent(cause -> {
            throw new IllegalStateException("the attack on " + attack + " failed", cause);
        });
        return sent;
    }

    /**
     * Whether the node has reacted to an item: it has judged a handshake, or ended a connection that it had accepted.
     */
    boolean wasAnswered() {
        return endedByNode.get() > 0 || (attack.delivery() == Attack.Delivery.HANDSHAKE && items.get() > 0);
    }

    /** Whether all items were handed to the socket. */
    boolean isExhausted() {
        return items.get() >= maxItems || bytes.get() >= maxBytes;
    }

    long bytes() {
        return bytes.get();
    }

    private void run() {
        try {
            while (!isClosed() && !isExhausted()) {
                Optional<Identity> identity = attacker.takeIdentity();
                try {
                    if (identity.isEmpty() || !connect(identity.get())) {
                        pause();
                    }
                } finally {
                    identity.ifPresent(attacker::release);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the flood was closed
        } catch (IOException | RuntimeException e) {
            failure = Optional.of(e);
        }
    }

    /** Runs one connection to its end, and returns whether the node accepted it. */
    private boolean connect(Identity identity) throws IOException, InterruptedException {
        boolean inHandshake = attack.delivery() == Attack.Delivery.HANDSHAKE;
        try (Link link = attacker.dial(identity, node)) {
            byte[] handshake = inHandshake ? next(identity) : attacker.handshake(identity);
            link.send(handshake);
            boolean accepted = awaitVerdict(link);
            if (inHandshake) {
                count(handshake);
            } else if (accepted) {
                connections.incrementAndGet();
                send(link, identity);
            }
            refusal = link.refusal().isEmpty() ? refusal : link.refusal();
            return accepted;
        }
    }

    private static boolean awaitVerdict(Link link) throws InterruptedException {
        try {
            return link.verdict().get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    private void send(Link link, Identity identity) throws InterruptedException {
        sent = Optional.empty();
        long first = 0;
        long all = 0;
        while (!isClosed() && link.isOpen()) {
            ByteArrayOutputStream batch = new ByteArrayOutputStream();
            while (batch.size() < WRITE_BYTES && !isExhausted()) {
                byte[] item = next(identity);
                if (item.length == 0) {
                    break;
                }
                first = first == 0 ? item.length : first;
                batch.writeBytes(item);
                count(item);
            }
            if (batch.size() == 0) {
                pause();
            } else {
                all += batch.size();
                sent = Optional.of(new Sent(identity.nodeKey().peerId(), first, all));
                link.send(batch.toByteArray()).await();
            }
        }
        // A node that accepts the hello may still refuse the connection, for example when it has no slot for it.
        if (!link.isOpen() && all > 0 && !link.wasRefusedUnread()) {
            endedByNode.incrementAndGet();
        }
    }

    private byte[] next(Identity identity) {
        if (attack.manner() != Attack.Manner.REPEATED) {
            return attack.source().next(identity);
        }
        if (repeated.length == 0) {
            repeated = attack.source().next(identity);
        }
        return repeated;
    }

    private void count(byte[] item) {
        items.incrementAndGet();
        bytes.addAndGet(item.length);
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    private void pause() throws InterruptedException {
        closed.await(RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Resets the connection, and waits until the thread has ended. */
    @Override
    public void close() {
        closed.countDown();
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public String toString() {
        return attack + ": " + items + " items in " + bytes + " bytes; the node ended " + endedByNode + " of "
                + connections + " connections" + (refusal.isEmpty() ? "" : "; its last reason: " + refusal)
                + failure.map(cause -> "; the attack failed: " + cause).orElse("");
    }
}
