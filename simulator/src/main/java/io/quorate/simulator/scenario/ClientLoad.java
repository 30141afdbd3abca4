package io.quorate.simulator.scenario;

/**
 * The load that simulated clients put on the cluster.
 *
 * @param demo whether each leader is given one value to propose as it enters its view, which makes rounds easy to
 *     follow
 * @param perSecond submitted transactions per second of virtual time
 * @param allOperations whether the applications' own clients run, clients also read values, and jailed validators ask
 *     to be unjailed
 */
public record ClientLoad(boolean demo, int perSecond, boolean allOperations) {
    /** One value per round and nothing else. */
    public static final ClientLoad DEMO = new ClientLoad(true, 0);

    /** Creates a load of everyday transactions and key-value operations only. */
    public ClientLoad(boolean demo, int perSecond) {
        this(demo, perSecond, false);
    }
}
