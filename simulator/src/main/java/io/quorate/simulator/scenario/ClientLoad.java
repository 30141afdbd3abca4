package io.quorate.simulator.scenario;

/**
 * The load that simulated clients put on the cluster.
 *
 * @param demo whether each leader is given one value to propose as it enters its view, which makes rounds easy to
 *     follow
 * @param perSecond submitted transactions per second of virtual time
 * @param allOperations whether the applications' own clients run, clients also read values, and jailed validators ask
 *     to be unjailed
 * @param writers the number of further clients, each of which writes its next value when the previous one is final
 * @param valueBytes the length of their values
 */
public record ClientLoad(boolean demo, int perSecond, boolean allOperations, int writers, int valueBytes) {
    /** One value per round and nothing else. */
    public static final ClientLoad DEMO = new ClientLoad(true, 0);

    /** Creates a load without writers. */
    public ClientLoad(boolean demo, int perSecond, boolean allOperations) {
        this(demo, perSecond, allOperations, 0, 0);
    }

    /** Returns a load of writers only. */
    public static ClientLoad ofWriters(int writers, int valueBytes) {
        return new ClientLoad(false, 0, false, writers, valueBytes);
    }

    /** Creates a load of everyday transactions and key-value operations only. */
    public ClientLoad(boolean demo, int perSecond) {
        this(demo, perSecond, false);
    }
}
