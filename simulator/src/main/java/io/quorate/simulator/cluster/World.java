package io.quorate.simulator.cluster;

import io.quorate.chain.Chain;
import io.quorate.chain.ModuleSource;
import io.quorate.chain.snapshot.ChainSnapshots;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.mempool.MempoolConfig;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import io.quorate.simulator.byzantine.AdversaryContext;
import io.quorate.simulator.check.CheckedCluster;
import io.quorate.simulator.check.Checker;
import io.quorate.simulator.check.ProgressCheck;
import io.quorate.simulator.check.StorageBudgetCheck;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.network.SimulatedNetwork;
import io.quorate.simulator.scenario.BehaviorKind;
import io.quorate.simulator.scenario.ByzantineValidator;
import io.quorate.simulator.scenario.Costs;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Motion;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.scheme.MemberKeys;
import io.quorate.simulator.scheme.SimulatedScheme;
import io.quorate.simulator.time.EventQueue;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The state of one run: virtual time, network, nodes, clients, and the checker that observes them. Single-threaded. */
final class World implements NodeRoles, CheckedCluster {
    static final MempoolConfig MEMPOOL = new MempoolConfig(5_000, 16 << 20, 2_000);

    private static final long LONGEST_SYNC_TO_CATCH_UP_MICROS = 1_000_000;

    /** network.md: a connection that is silent for so long is closed, and messages on their way are lost. */
    private static final long IDLE_TIMEOUT_MICROS = 20_000_000;

    private static final int FULL_BLOCK_BYTES = 1_000_000;
    private static final int USUAL_BLOCK_BYTES = 32_000;
    private static final int NAME_DIGITS = 5;
    private static final int CACHED_EPOCHS = 4;

    private final Scenario scenario;
    private final List<RunObserver> observers;
    private final EventQueue queue = new EventQueue();
    private final SignatureScheme scheme;
    private final SignatureScheme transactionScheme;
    private final Optional<CostModel> costs;
    private final ValidatorKeys keys;
    private final Genesis genesis;
    private final ChainSnapshots snapshots;
    private final Verifier verifier;
    private final SharedGenesis application;
    /** The application without the module that an upgrade adds, if the scenario has one. */
    private final Optional<SharedGenesis> outdated;

    private final Agenda agenda;
    private final boolean hasMotions;
    private final SimulatedNetwork network;
    private final Checker checker;
    private final Clients clients;
    private final ValidatorOperators operators;
    private final ChainArchive archive = new ChainArchive();
    private final RunStatistics statistics = new RunStatistics();
    private final List<SimulatedNode> machines = new ArrayList<>();
    private final TreeMap<Integer, SimulatedSigner> signers = new TreeMap<>();
    private final Topology topology;
    /** For the latest requested epochs, the node number of each validator index. */
    private final TreeMap<Epoch, List<Integer>> nodesByIndex = new TreeMap<>();

    /** The node that was last found to be behind. */
    private int behind;

    private Optional<ProgressCheck> progressCheck = Optional.empty();
    private boolean isInTimelyPhase;
    private Optional<Violation> divergence = Optional.empty();

    /** Creates a world whose application is based on the chain of these modules. */
    World(
            Scenario scenario,
            List<RunObserver> observers,
            UnaryOperator<Application> application,
            Optional<Costs> costs,
            ModuleSetup modules) {
        this.scenario = scenario;
        this.topology = new Topology(machines, scenario.graph());
        this.observers = List.copyOf(observers);
        SimulatedScheme simulated = new SimulatedScheme(scenario.seed());
        this.transactionScheme = simulated;
        String schemeId = scenario.chain().scheme();
        this.costs = costs.map(given -> new CostModel(this, given));
        SimulatedScheme votes = this.costs
                .map(CostModel::votes)
                .or(() -> scenario.longSignatures().map(longer -> new SimulatedScheme(scenario.seed(), longer.bytes())))
                .orElse(simulated);
        this.scheme = SignatureSchemes.byId(schemeId).orElse(votes);
        SignatureScheme signing = SignatureSchemes.deterministic(schemeId).orElse(votes);
        // The simulated scheme stands in for transactions of Ed25519.
        SignatureScheme accounts =
                signing.newest().publicKeyLength() > simulated.publicKeyLength() ? signing.newest() : simulated;
        this.keys = new ValidatorKeys(scenario, signing, accounts, modules.specsFor(scenario));
        this.genesis = keys.genesis();
        this.snapshots =
                new ChainSnapshots(genesis, ModuleSource.of(modules.builtIn().all()));
        this.verifier = Verifier.of(genesis, scheme, simulated);
        boolean upgrades = scenario.motions().stream().anyMatch(Motion.Upgrade.class::isInstance);
        Chain chain = (upgrades ? modules.withCode(new UpgradeModule()) : modules).chain(genesis, scheme, simulated);
        this.outdated = upgrades
                ? Optional.of(new SharedGenesis(modules.chain(genesis, scheme, simulated), genesis))
                : Optional.empty();
        this.hasMotions = !scenario.motions().isEmpty();
        this.agenda =
                new Agenda(this, simulated.named("outsider"), new StorageBudgetCheck(genesis, modules::isPrepaid));
        this.application = new SharedGenesis(
                application.apply(
                        modules.added().isEmpty()
                                ? chain
                                : SharedGenesis.checkingDeterminism(chain, genesis, this::diverged)),
                genesis);
        this.checker = new Checker(
                genesis,
                scenario.allNodes(),
                scenario::isHonest,
                transaction -> verifier.transaction(transaction) instanceof VerificationResult.Accepted<?>,
                keys::isOfValidator,
                modules.plugins().stream()
                        .map(plugin -> plugin.newCheck(genesis.chain()))
                        .toList());
        addNodes();
        this.network = new SimulatedNetwork(
                machines.size(),
                scenario.conditions(),
                scenario.uplinks().map(Fault.Uplinks::megabits).orElse(List.of()),
                SeededRandom.of(scenario.seed(), "network"));
        this.clients = new Clients(this, simulated, accounts, scenario, modules);
        this.operators = new ValidatorOperators(this);
    }

    private void diverged(Violation violation) {
        divergence = divergence.or(() -> Optional.of(violation));
        queue.after(0, () -> {
            throw violation;
        });
    }

    /** The first execution that differed from another. It explains any violation that follows. */
    Optional<Violation> divergence() {
        return divergence;
    }

    /** The signer of a validator, if the scenario gives it one. Twins share it. */
    Optional<SimulatedSigner> signer(int validator) {
        return Optional.ofNullable(signers.get(validator));
    }

    private void addNodes() {
        for (Fault fault : scenario.faults()) {
            if (fault instanceof Fault.OfSigner ofSigner) {
                signers.computeIfAbsent(ofSigner.node(), validator -> new SimulatedSigner(this, validator));
            }
        }
        for (int i = 0; i < scenario.allNodes(); i++) {
            machines.add(new SimulatedNode(this, i, i));
        }
        SeededRandom random = SeededRandom.of(scenario.seed(), "twins");
        for (ByzantineValidator byzantine : scenario.faulty()) {
            if (byzantine.behaviors().contains(BehaviorKind.TWINS)) {
                int validator = byzantine.node();
                int twin = machines.size();
                machines.add(new SimulatedNode(this, twin, validator));
                TreeSet<Integer> first = new TreeSet<>();
                TreeSet<Integer> second = new TreeSet<>();
                for (int other = 0; other < scenario.allNodes(); other++) {
                    // Each other validator connects to the first twin, the second, or both.
                    switch (random.below(3)) {
                        case 0 -> first.add(other);
                        case 1 -> second.add(other);
                        default -> {}
                    }
                }
                topology.exclude(validator, first);
                topology.exclude(twin, second);
            }
        }
    }

    // ---- parts

    @Override
    public Scenario scenario() {
        return scenario;
    }

    /** Reports an event to all observers. */
    void report(Consumer<RunObserver> event) {
        observers.forEach(event);
    }

    @Override
    public boolean hasSeenEnough() {
        return observers.stream().anyMatch(RunObserver::hasSeenEnough);
    }

    /** Empty if signatures and bytes take no time. */
    Optional<CostModel> costs() {
        return costs;
    }

    @Override
    public EventQueue queue() {
        return queue;
    }

    ValidatorKeys keys() {
        return keys;
    }

    ChainSnapshots snapshots() {
        return snapshots;
    }

    Genesis genesis() {
        return genesis;
    }

    SignatureScheme scheme() {
        return scheme;
    }

    SignatureScheme transactionScheme() {
        return transactionScheme;
    }

    ChainArchive archive() {
        return archive;
    }

    Verifier verifier() {
        return verifier;
    }

    SharedGenesis application() {
        return application;
    }

    /** The application of a node until it gets the upgrade; empty if it has that from the start. */
    Optional<SharedGenesis> outdatedApplication(int node) {
        return outdated.filter(any -> scenario.motions().stream()
                .anyMatch(motion -> motion instanceof Motion.Upgrade upgrade && upgrade.lateNode() == node));
    }

    /** What the members carry out together. */
    Agenda agenda() {
        return agenda;
    }

    /** Whether the scenario has motions. Without any, parameters and code stay those of genesis. */
    boolean hasMotions() {
        return hasMotions;
    }

    SimulatedNetwork network() {
        return network;
    }

    Topology topology() {
        return topology;
    }

    @Override
    public Checker checker() {
        return checker;
    }

    RunStatistics statistics() {
        return statistics;
    }

    /** The check of progress; present only after all nodes have converged on a healthy network. */
    Optional<ProgressCheck> progressCheck() {
        return progressCheck;
    }

    void setProgressCheck(Optional<ProgressCheck> progressCheck) {
        this.progressCheck = progressCheck;
    }

    boolean isInTimelyPhase() {
        return isInTimelyPhase;
    }

    void beginTimelyPhase() {
        isInTimelyPhase = true;
    }

    /** The time that a step of a node takes now, besides its computing. */
    long slowMicros(SimulatedNode node, Fault.Step step) {
        return isInTimelyPhase && node.isHonest() && (step.isOfAll() || node.number() == 0)
                ? scenario.slowStep()
                        .filter(slow -> slow.step() == step)
                        .map(slow -> 1_000 * slow.millis())
                        .orElse(0L)
                : 0;
    }

    /** Whether a slow step keeps the replica of a node from its inputs, so that it answers and repeats nothing in time. */
    boolean blocksReplicaOf(SimulatedNode node) {
        return Stream.of(Fault.Step.EXECUTION, Fault.Step.SYNC, Fault.Step.SIGNATURE)
                .anyMatch(step -> slowMicros(node, step) > 0);
    }

    /** Whether a step of a node is so slow that it may never catch up (liveness.md, Conditions of the bound). */
    boolean mayStayBehind(SimulatedNode node) {
        return slowMicros(node, Fault.Step.SYNC) > LONGEST_SYNC_TO_CATCH_UP_MICROS
                || slowMicros(node, Fault.Step.SIGNATURE)
                        > 1_000 * scenario.chain().deltaMillis();
    }

    Clients clients() {
        return clients;
    }

    /** The operators of the validators. */
    ValidatorOperators operators() {
        return operators;
    }

    @Override
    public MemberKeys member(int validator) {
        return keys.member(validator);
    }

    @Override
    public int validator(PublicKey key) {
        return keys.validator(key);
    }

    @Override
    public boolean isInstance(PublicKey address) {
        return clients.isInstance(address);
    }

    @Override
    public Optional<Commit> archived(Height height) {
        return archive.at(height);
    }

    // ---- nodes

    List<SimulatedNode> machines() {
        return machines;
    }

    SimulatedNode machine(int number) {
        return machines.get(number);
    }

    SimulatedNode machine(PeerId peer) {
        return machines.get(Integer.parseInt(
                peer.text(), peer.text().length() - NAME_DIGITS, peer.text().length(), 10));
    }

    static PeerId peerId(int number) {
        String digits = Integer.toString(number);
        return new PeerId("node" + "0".repeat(NAME_DIGITS - digits.length()) + digits);
    }

    /** The nodes of a validator: two if it has twins, otherwise one. */
    List<SimulatedNode> machinesOf(int validator) {
        if (machines.size() == scenario.nodes() && validator < machines.size()) {
            return List.of(machines.get(validator));
        }
        return machines.stream().filter(node -> node.validator() == validator).toList();
    }

    @Override
    public List<SimulatedNode> honest() {
        return machines.stream()
                .filter(node -> node.isHonest() && !node.isLost())
                .toList();
    }

    /** The most links between two honest nodes that can still run, on paths of such nodes; 1 in a full mesh. */
    int diameter() {
        return scenario.graph()
                .map(graph -> graph.diameter(
                        honest().stream().map(SimulatedNode::number).toList()))
                .orElse(1);
    }

    /** The longest time that a message spends on the links between two honest nodes of the healed network. */
    long slowestPathMicros() {
        return diameter() * SimulatedNetwork.slowestMicros(scenario.conditions().delays());
    }

    /** The time in which the slowest uplink sends the largest block that the scenario causes to all other nodes. */
    long sendingMicros() {
        boolean hasFullBlocks = Stream.of(BehaviorKind.FLOOD, BehaviorKind.DESERT_LARGE, BehaviorKind.SABOTAGE)
                .anyMatch(scenario::has);
        long usual = hasFullBlocks ? FULL_BLOCK_BYTES : USUAL_BLOCK_BYTES;
        long bytes = scenario.has(BehaviorKind.WITHHOLD_LARGE_PARENT)
                        || !scenario.moves().isEmpty()
                ? (long) AdversaryContext.LONG_TRANSACTION_BYTES
                        * AdversaryContext.longTransactionsIn(genesis.limits().bytes())
                : usual;
        return scenario.uplinks()
                .map(uplinks -> 8 * bytes * (machines.size() - 1) / uplinks.slowest())
                .orElse(0L);
    }

    /** Whether all nodes are honest, none is lost, and the network is so fast that no timeout of a view is needed. */
    boolean isFaultFree() {
        return scenario.faulty().isEmpty()
                && scenario.slowStep().isEmpty()
                && scenario.restarts() == 0
                && machines.stream().noneMatch(SimulatedNode::hasFullDisk)
                && honest().size() == machines.size()
                && slowestPathMicros() + diameter() * sendingMicros()
                        <= 1_000 * scenario.chain().deltaMillis() / 4;
    }

    /** Whether every honest node that can run has reached a height. */
    boolean allHave(long height) {
        // Checks the last node that was behind first. This is called after each event, and that node usually still is.
        if (isBehind(machines.get(behind), height)) {
            return false;
        }
        for (int number = 0; number < machines.size(); number++) {
            if (isBehind(machines.get(number), height)) {
                behind = number;
                return false;
            }
        }
        return true;
    }

    private static boolean isBehind(SimulatedNode node, long height) {
        return node.isHonest() && !node.isLost() && node.store().height().number() < height;
    }

    @Override
    public int nodeOf(int machine) {
        return machines.get(machine).validator();
    }

    @Override
    public OptionalInt nodeOf(Epoch epoch, ValidatorIndex index) {
        List<Integer> nodes = nodesByIndex.get(epoch);
        if (nodes == null) {
            nodes = machines.stream()
                    .flatMap(node -> node.set(epoch).stream())
                    .findFirst()
                    .map(this::nodesOf)
                    .orElse(List.of());
            if (!nodes.isEmpty()) {
                nodesByIndex.put(epoch, nodes);
            }
            if (nodesByIndex.size() > CACHED_EPOCHS) {
                nodesByIndex.pollFirstEntry();
            }
        }
        return index.number() < nodes.size() ? OptionalInt.of(nodes.get(index.number())) : OptionalInt.empty();
    }

    private List<Integer> nodesOf(ValidatorSet set) {
        return set.validators().stream()
                .map(validator -> keys.validator(validator.key()))
                .toList();
    }

    // ---- messages

    /** Sends a message at a time, or now if that is past. */
    void transmit(SimulatedNode from, SimulatedNode to, Message message, long departs) {
        transmit(from, to, message, departs, Optional.empty());
    }

    /** The same from a further node of the sender's member, if its route is given. */
    void transmit(SimulatedNode from, SimulatedNode to, Message message, long departs, Optional<PeerId> route) {
        if (costs.isPresent() && message instanceof Message.HistoryRequest) {
            // These queries belong to a start, and would hide the cost of the first views.
            return;
        }
        long now = queue.now();
        long leaves = Math.max(
                costs.isPresent()
                        ? costs.get().send(from, message)
                        : from.cores().nowMicros(),
                departs);
        int arriving = to.incarnation();
        int leaving = from.incarnation();
        int[] copies = {0};
        network.send(from.number(), to.number(), leaves, message, delay -> {
            if (copies[0]++ > 0 && isNeverDuplicated(message)) {
                return;
            }
            long at = leaves + delay;
            report(observer -> observer.sent(now, from.number(), to.number(), message, at));
            queue.at(at, () -> {
                if (to.incarnation() == arriving && (from.incarnation() == leaving || delay <= IDLE_TIMEOUT_MICROS)) {
                    deliver(from, to, message, route);
                }
            });
        });
        if (copies[0] == 0) {
            report(observer -> observer.lost(now, from.number(), to.number(), message));
        }
    }

    /**
     * Whether a message cannot be duplicated. Gossip duplicates messages through other nodes, but a request for blocks
     * or snapshots gets a single response on one connection.
     */
    private static boolean isNeverDuplicated(Message message) {
        return message instanceof Message.BlockRequest
                || message instanceof Message.RangeRequest
                || message instanceof Message.BlockResponse
                || message instanceof Message.BlockTransactions
                || message instanceof Message.SnapshotMessage;
    }

    private void deliver(SimulatedNode from, SimulatedNode to, Message message, Optional<PeerId> route) {
        statistics.delivered();
        report(observer -> observer.delivered(queue.now(), from.number(), to.number(), message));
        addToFingerprint(to, from.number() * 31L + message.kind().firstByte());
        route.ifPresentOrElse(further -> to.receive(from, further, message), () -> to.receive(from, message));
    }

    /** Adds an event of a node to the fingerprint of the run. */
    void addToFingerprint(SimulatedNode node, long what) {
        statistics.addToFingerprint(queue.now(), node.number(), what);
    }

    // ---- evidence

    /** An honest node holds evidence against validators, which are indexes in an epoch's set. */
    void evidenceFound(SimulatedNode by, Evidence evidence) {
        ValidatorSet set = by.set(evidence.round().epoch()).orElseThrow();
        Epoch epoch = evidence.round().epoch();
        boolean verifies = verifier.evidence(
                        evidence,
                        EpochSets.of(epoch, set, checker.parameters(epoch).limits()))
                instanceof VerificationResult.Accepted<?>;
        for (ValidatorIndex accused : evidence.accused()) {
            int validator = keys.validator(set.get(accused).key());
            statistics.accused(validator);
            checker.accused(by.validator(), validator, evidence.round(), evidence.toString());
        }
        checker.proven(evidence, verifies);
    }

    /** Whether a key signed a vote. Asks the signature scheme directly, not the code under test. */
    boolean isSigned(PublicKey key, Vote vote) {
        return scheme.verify(key, SigningBytes.of(genesis().chain(), vote.subject()), vote.signature());
    }
}
