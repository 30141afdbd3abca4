package io.quorate.simulator.network;

import io.quorate.protocol.codec.MessageSize;
import io.quorate.protocol.types.Message;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.time.SeededRandom;
import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * The links between nodes: decides how long each message takes and whether it is lost. Cuts of a link are counted, so
 * that partitions may overlap. Not thread-safe.
 */
public final class SimulatedNetwork {
    /** Factor by which the delay of a straggling message is longer. */
    private static final int STRAGGLING_FACTOR = 10;

    private final int nodes;
    private final SeededRandom random;
    private final short[] cuts;
    private final long[] extraMicros;
    private final long[] bytesPerSecond;
    private final long[] freeAtMicros;
    /** For each link, when the last message of transactions arrives. */
    private final long[] transactionsArriveAt;

    private Conditions conditions;
    private Predicate<Message> lost = message -> false;

    /** Creates the links between a number of nodes, all of them up. */
    public SimulatedNetwork(int nodes, Conditions conditions, SeededRandom random) {
        this.nodes = nodes;
        this.conditions = conditions;
        this.random = random;
        this.cuts = new short[nodes * nodes];
        this.extraMicros = new long[nodes];
        this.bytesPerSecond = new long[nodes];
        this.transactionsArriveAt = new long[nodes * nodes];
        this.freeAtMicros = new long[nodes];
    }

    /** Cuts a link in one direction. Each cut is undone by one {@link #restore}. */
    public void cut(int from, int to) {
        cuts[from * nodes + to]++;
    }

    /** Undoes one cut; does nothing if there is none. */
    public void restore(int from, int to) {
        int at = from * nodes + to;
        cuts[at] = (short) Math.max(0, cuts[at] - 1);
    }

    /** Whether the link is cut in this direction. */
    public boolean isCut(int from, int to) {
        return cuts[from * nodes + to] > 0;
    }

    /** Adds a delay in microseconds to every message that a node sends; 0 ends it. */
    public void addDelay(int node, long micros) {
        extraMicros[node] = micros;
    }

    /** Limits the bytes that a node sends in a second; 0 means no limit. */
    public void limitBandwidth(int node, long bytes) {
        bytesPerSecond[node] = bytes;
    }

    /** Loses every message of a kind. */
    public void lose(Predicate<Message> kind) {
        lost = kind;
    }

    /** Undoes all cuts, delays and limits, and ends loss, duplication and straggling. */
    public void heal() {
        lost = message -> false;
        Arrays.fill(cuts, (short) 0);
        Arrays.fill(transactionsArriveAt, 0);
        Arrays.fill(extraMicros, 0);
        Arrays.fill(bytesPerSecond, 0);
        conditions = Conditions.healthy(conditions.delays());
    }

    /**
     * Sends a message and reports the delay of each copy, in microseconds. There is none if the message is lost, and
     * two if it is duplicated.
     *
     * @param now time of sending, in microseconds
     */
    public void send(int from, int to, long now, Message message, LongConsumer arrivals) {
        if (isCut(from, to) || lost.test(message) || random.happens(conditions.loss())) {
            return;
        }
        long queued = queue(from, now, message);
        long arrives = now + queued + delay(from, to);
        if (message instanceof Message.TransactionsMessage) {
            // A connection keeps the order of each send queue. Only transactions rely on that (consensus.md,
            // Forwarding).
            arrives = Math.max(arrives, transactionsArriveAt[from * nodes + to] + 1);
            transactionsArriveAt[from * nodes + to] = arrives;
        }
        arrivals.accept(arrives - now);
        if (random.happens(conditions.duplication())) {
            arrivals.accept(queued + delay(from, to));
        }
    }

    private long queue(int from, long now, Message message) {
        if (bytesPerSecond[from] == 0) {
            return 0;
        }
        freeAtMicros[from] =
                Math.max(now, freeAtMicros[from]) + MessageSize.of(message) * 1_000_000L / bytesPerSecond[from];
        return freeAtMicros[from] - now;
    }

    /** Maximum delay of a message on a healthy network, in microseconds. */
    public static long slowestMicros(Delays delays) {
        return delays.maxMicros() + (delays.kind() == Delays.Kind.REGIONS ? Regions.MAX_MICROS : 0);
    }

    private long delay(int from, int to) {
        Delays delays = conditions.delays();
        long delay = random.between(delays.minMicros(), delays.maxMicros()) + extraMicros[from];
        if (delays.kind() == Delays.Kind.REGIONS) {
            delay += Regions.micros(from, to);
        }
        return random.happens(conditions.straggling()) ? delay * STRAGGLING_FACTOR : delay;
    }
}
