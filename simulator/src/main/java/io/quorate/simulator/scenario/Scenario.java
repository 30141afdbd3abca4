package io.quorate.simulator.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * The full description of a run. Equal scenarios give equal runs.
 *
 * @param seed seed of all random generators
 * @param powers voting powers of the validators, in the order of the genesis set
 * @param faulty the Byzantine validators
 * @param conditions state of the network until it heals
 * @param faults injected faults with their times
 * @param views number of views before the network heals
 * @param minMillis minimum time before the network heals, so that all requested faults end first
 * @param busyMicros maximum time that a node is busy with a step; messages that arrive meanwhile share the next step.
 *     With 0 each message has its own step at once
 * @param doppelgangerCheck whether validators listen before their first vote, as they do outside development chains
 */
public record Scenario(
        long seed,
        List<Long> powers,
        List<ByzantineValidator> faulty,
        Conditions conditions,
        List<Fault> faults,
        ChainSettings chain,
        ClientLoad clientLoad,
        long views,
        long minMillis,
        long busyMicros,
        boolean doppelgangerCheck) {
    /** Maximum number of nodes. */
    public static final int MAX_NODES = 1_000;

    private static final int MAX_CORES = 1_000;

    /** Copies the lists. */
    public Scenario {
        powers = List.copyOf(powers);
        faulty = List.copyOf(faulty);
        faults = List.copyOf(faults);
    }

    /** Creates a scenario without a minimum time, busy nodes or doppelganger check. */
    public Scenario(
            long seed,
            List<Long> powers,
            List<ByzantineValidator> faulty,
            Conditions conditions,
            List<Fault> faults,
            ChainSettings chain,
            ClientLoad clientLoad,
            long views) {
        this(seed, powers, faulty, conditions, faults, chain, clientLoad, views, 0, 0, false);
    }

    /** Number of validators. */
    public int nodes() {
        return powers.size();
    }

    /** Number of validators and full nodes. */
    public int allNodes() {
        return nodes() + graph().map(graph -> graph.fullNodes().size()).orElse(0);
    }

    /** The member that runs a validator or a full node. A member has the number of its validator. */
    public int memberOf(int node) {
        return node < nodes() ? node : graph().orElseThrow().fullNodes().get(node - nodes());
    }

    /** Which nodes connect; empty for a full mesh of validators. */
    public Optional<Fault.Graph> graph() {
        return fault(Fault.Graph.class);
    }

    /** The sum of all powers. */
    public long totalPower() {
        return powers.stream().mapToLong(Long::longValue).sum();
    }

    /** The sum of the Byzantine validators' powers. */
    public long byzantinePower() {
        return faulty.stream().mapToLong(one -> powers.get(one.node())).sum();
    }

    /** Whether the set tolerates its Byzantine power: {@code 3F < W}. */
    public boolean isTolerable() {
        // consensus.md, Powers and quorums
        return 3 * byzantinePower() < totalPower();
    }

    /** Whether a node is honest. */
    public boolean isHonest(int node) {
        return byzantine(node).isEmpty();
    }

    /** The Byzantine behavior of a node, if it has one. */
    public Optional<ByzantineValidator> byzantine(int node) {
        return faulty.stream().filter(one -> one.node() == node).findFirst();
    }

    /** How the nodes prune, if they do. */
    public Optional<Fault.Pruning> pruning() {
        return fault(Fault.Pruning.class);
    }

    /** The processors of the honest nodes; empty if computing takes no time. */
    public Optional<Fault.Processors> processors() {
        return fault(Fault.Processors.class);
    }

    /** The uplinks of the honest nodes; empty if sending takes no time. */
    public Optional<Fault.Uplinks> uplinks() {
        return fault(Fault.Uplinks.class);
    }

    /** Whether a Byzantine validator has a behavior. */
    public boolean has(BehaviorKind behavior) {
        return faulty.stream().anyMatch(one -> one.behaviors().contains(behavior));
    }

    /** The length of the simulated signatures of votes; empty for the usual one. */
    public Optional<Fault.LongSignatures> longSignatures() {
        return fault(Fault.LongSignatures.class);
    }

    /** The rules that the Byzantine validators follow, as text. */
    public List<String> moves() {
        return faults.stream()
                .filter(Fault.Move.class::isInstance)
                .map(fault -> ((Fault.Move) fault).rule())
                .toList();
    }

    /** Present if the network is timely from the start. */
    public Optional<Fault.OnlyTimely> onlyTimely() {
        return fault(Fault.OnlyTimely.class);
    }

    /** The step of honest nodes that is slow, if one is. */
    public Optional<Fault.SlowStep> slowStep() {
        return fault(Fault.SlowStep.class);
    }

    /** Whether that step takes longer than Delta. */
    public boolean hasStepBeyondDelta() {
        return slowStep().filter(slow -> slow.millis() > chain().deltaMillis()).isPresent();
    }

    /** The number of restarts during the timed writes. */
    public int restarts() {
        return fault(Fault.Restarts.class).map(Fault.Restarts::count).orElse(0);
    }

    /** The time for which a node is down in each of those restarts. */
    public long downMillis() {
        return fault(Fault.Restarts.class).map(Fault.Restarts::downMillis).orElse(0L);
    }

    /** The stand-ins for heuristics; empty if the nodes run their own. */
    public Optional<Fault.StandIns> standIns() {
        return fault(Fault.StandIns.class);
    }

    private <T extends Fault> Optional<T> fault(Class<T> kind) {
        return faults.stream().filter(kind::isInstance).map(kind::cast).findFirst();
    }

    /** The motions that the members carry out, in their order. */
    public List<Motion> motions() {
        return faults.stream()
                .filter(Fault.Governance.class::isInstance)
                .map(fault -> ((Fault.Governance) fault).motion())
                .toList();
    }

    /** Number of parts that {@link #without} can leave out. */
    public int parts() {
        return faulty.size() + faults.size() + 3;
    }

    /**
     * This scenario without some of its parts, to find a smaller run that still fails. Parts are numbered: first the
     * Byzantine validators (who become honest), then the faults, then loss, duplication and straggling.
     */
    public Scenario without(SortedSet<Integer> parts) {
        List<ByzantineValidator> stillFaulty = new ArrayList<>();
        for (int i = 0; i < faulty.size(); i++) {
            if (!parts.contains(i)) {
                stillFaulty.add(faulty.get(i));
            }
        }
        List<Fault> remainingFaults = new ArrayList<>();
        for (int i = 0; i < faults.size(); i++) {
            if (!parts.contains(faulty.size() + i)) {
                remainingFaults.add(faults.get(i));
            }
        }
        int last = faulty.size() + faults.size();
        Conditions milder = new Conditions(
                conditions.delays(),
                parts.contains(last) ? 0 : conditions.loss(),
                parts.contains(last + 1) ? 0 : conditions.duplication(),
                parts.contains(last + 2) ? 0 : conditions.straggling());
        return new Scenario(
                seed,
                powers,
                stillFaulty,
                milder,
                remainingFaults,
                chain,
                clientLoad,
                views,
                minMillis,
                busyMicros,
                doppelgangerCheck);
    }

    /** This scenario with another seed: the same faults, with other message delays and clients. */
    public Scenario withSeed(long other) {
        return new Scenario(
                other,
                powers,
                faulty,
                conditions,
                faults,
                chain,
                clientLoad,
                views,
                minMillis,
                busyMicros,
                doppelgangerCheck);
    }

    /** This scenario with another number of views before the network heals. */
    public Scenario withViews(long count) {
        return new Scenario(
                seed,
                powers,
                faulty,
                conditions,
                faults,
                chain,
                clientLoad,
                count,
                minMillis,
                busyMicros,
                doppelgangerCheck);
    }

    /** This scenario with nodes that are busy for up to so many microseconds per step. */
    public Scenario withBusyNodes(long micros) {
        return new Scenario(
                seed,
                powers,
                faulty,
                conditions,
                faults,
                chain,
                clientLoad,
                views,
                minMillis,
                micros,
                doppelgangerCheck);
    }

    /** This scenario with validators that sign with another scheme. */
    public Scenario withScheme(String scheme) {
        ChainSettings signed =
                new ChainSettings(chain.deltaMillis(), chain.blockIntervalMillis(), chain.epochMillis(), scheme);
        return new Scenario(
                seed,
                powers,
                faulty,
                conditions,
                faults,
                signed,
                clientLoad,
                views,
                minMillis,
                busyMicros,
                doppelgangerCheck);
    }

    /** This scenario with validators that listen before their first vote. */
    public Scenario withDoppelgangerCheck() {
        return new Scenario(
                seed, powers, faulty, conditions, faults, chain, clientLoad, views, minMillis, busyMicros, true);
    }

    /**
     * This scenario with nodes on which computing takes time.
     *
     * @throws ScenarioException if the number is not from 1 to 1,000
     */
    public Scenario withCores(int cores) {
        if (cores < 1 || cores > MAX_CORES) {
            throw new ScenarioException("--cores " + cores + ": give a number from 1 to " + MAX_CORES);
        }
        List<Fault> all = new ArrayList<>(faults);
        all.add(Fault.Processors.of(cores));
        return withFaults(all);
    }

    /** This scenario with other delays on each link. */
    public Scenario withDelays(Delays delays) {
        Conditions other = new Conditions(delays, conditions.loss(), conditions.duplication(), conditions.straggling());
        return new Scenario(
                seed,
                powers,
                faulty,
                other,
                faults,
                chain,
                clientLoad,
                views,
                minMillis,
                busyMicros,
                doppelgangerCheck);
    }

    /** This scenario with other faults. */
    public Scenario withFaults(List<Fault> others) {
        return new Scenario(
                seed,
                powers,
                faulty,
                conditions,
                others,
                chain,
                clientLoad,
                views,
                minMillis,
                busyMicros,
                doppelgangerCheck);
    }

    /** This scenario with other Byzantine validators. */
    public Scenario withFaulty(List<ByzantineValidator> others) {
        return new Scenario(
                seed,
                powers,
                others,
                conditions,
                faults,
                chain,
                clientLoad,
                views,
                minMillis,
                busyMicros,
                doppelgangerCheck);
    }
}
