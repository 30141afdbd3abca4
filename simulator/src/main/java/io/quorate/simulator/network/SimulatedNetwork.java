package io.quorate.simulator.network;

import io.quorate.protocol.types.Message;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.time.SeededRandom;
import java.util.Arrays;
import java.util.List;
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
    private final List<Integer> uplinkMegabits;
    /** For each link, when the last message of transactions arrives. */
    private final long[] transactionsArriveAt;

    private Conditions conditions;
    private Predicate<Message> lost = message -> false;

    /**
     * Creates the links between a number of nodes, all of them up.
     *
     * @param uplinkMegabits the speeds of their uplinks, in turn; empty if these are unlimited
     */
    public SimulatedNetwork(int nodes, Conditions conditions, List<Integer> uplinkMegabits, SeededRandom random) {
        this.uplinkMegabits = List.copyOf(uplinkMegabits);
        this.nodes = nodes;
        this.conditions = conditions;
        this.random = random;
        this.cuts = new short[nodes * nodes];
        this.extraMicros = new long[nodes];
        this.bytesPerSecond = new long[nodes];
        this.transactionsArriveAt = new long[nodes * nodes];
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

    /** Returns what the uplink of a node sends in a second now; 0 if that is unlimited. */
    public long bytesPerSecond(int node) {
        long lasting = uplinkMegabits.isEmpty() ? 0 : 125_000L * uplinkMegabits.get(node % uplinkMegabits.size());
        return lasting == 0 || bytesPerSecond[node] == 0
                ? Math.max(lasting, bytesPerSecond[node])
                : Math.min(lasting, bytesPerSecond[node]);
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
     * Takes a message that has left its sender's uplink, and reports the delay of each copy, in microseconds. There is none if the message is lost, and
     * two if it is duplicated.
     *
     * @param now time of sending, in microseconds
     */
    public void send(int from, int to, long now, Message message, LongConsumer arrivals) {
        if (isCut(from, to) || lost.test(message) || random.happens(conditions.loss())) {
            return;
        }
        long arrives = now + delay(from, to);
        if (message instanceof Message.TransactionsMessage) {
            // A connection keeps the order of each send queue. Only transactions rely on that (consensus.md,
            // Forwarding).
            arrives = Math.max(arrives, transactionsArriveAt[from * nodes + to] + 1);
            transactionsArriveAt[from * nodes + to] = arrives;
        }
        arrivals.accept(arrives - now);
        if (random.happens(conditions.duplication())) {
            arrivals.accept(delay(from, to));
        }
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
