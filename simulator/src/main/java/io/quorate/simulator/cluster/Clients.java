package io.quorate.simulator.cluster;

import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.RejectionCode;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.simulator.check.KeyValueHistory;
import io.quorate.simulator.cluster.MotionSteps.Step;
import io.quorate.simulator.module.ClientContext;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.module.SimulationPlugin;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.scheme.MemberKeys;
import io.quorate.simulator.scheme.NamedKeys;
import io.quorate.simulator.scheme.SimulatedScheme;
import io.quorate.simulator.time.EventQueue;
import io.quorate.simulator.time.SeededRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Simulated clients that submit transactions: valid ones, duplicates, expired or badly signed ones, and those of the
 * applications. Each transaction goes to one node and has its signature checked first, as in the node's RPC.
 */
final class Clients implements ClientContext {
    private static final int STORE_CLIENTS = 4;
    private static final int MAX_RECENT = 64;
    private static final int INSTANCES = 6;

    /** The factor by which pauses grow while the clients are slow. */
    private static final int SLOWDOWN = 20;
    /** All nodes have started and are connected by then. */
    private static final long DEMO_START_MICROS = 50_000;

    /** Time until a client retries after a temporary refusal, or after the node started. */
    private static final long RETRY_MICROS = 100_000;

    private static final List<String> TEMPORARY_REFUSALS = List.of(
            RejectionCode.MEMPOOL_FULL.name(),
            RejectionCode.TOO_MANY_PENDING.name(),
            RejectionCode.BUDGET_EXHAUSTED.name());

    private static final long LIFETIME_MILLIS = 600_000;

    /** A timed write must not expire within its bound. */
    private static final Duration PROBE_LIFETIME = Transaction.MAX_LIFETIME.minusMinutes(1);

    private final World world;
    private final Scenario scenario;
    private final SeededRandom random;
    /** The member whose operator key and instances send most transactions, in its namespace. */
    private final MemberKeys member;

    private final List<Signer> instanceKeys = new ArrayList<>();
    private final List<StoreClient> storeClients = new ArrayList<>();
    private final KeyValueHistory history = new KeyValueHistory();
    private final Deque<Transaction> recent = new ArrayDeque<>();
    private final Map<TransactionId, Transaction> markers = new TreeMap<>();
    private final Map<Integer, Transaction> markerOfNode = new TreeMap<>();
    private final Map<Integer, Transaction> registrations = new TreeMap<>();
    private final List<SimulationPlugin> plugins;
    private final ModuleClients moduleClients;
    private final StoreReader storeReader;
    private final Writers writers;
    private final SteadyLoad steadyLoad;

    private Round latestLeaderRound = Round.GENESIS;
    private long sentValues;
    private long salt;
    private int applicationFaults;
    private boolean busy;
    private boolean stopped;
    private boolean slow;

    Clients(World world, SimulatedScheme scheme, SignatureScheme accounts, Scenario scenario, ModuleSetup modules) {
        this.moduleClients = new ModuleClients(world, modules, scheme);
        this.world = world;
        this.scenario = scenario;
        this.random = SeededRandom.of(scenario.seed(), "clients");
        this.member = world.keys().steadyMember();
        for (int i = 0; i < INSTANCES; i++) {
            // The names of keys and instances enter the hashes of blocks, so other ones would change every run.
            instanceKeys.add(NamedKeys.signer(i % 2 == 0 ? accounts : scheme, "voter " + i));
        }

        for (int i = 0; i < STORE_CLIENTS; i++) {
            storeClients.add(
                    new StoreClient(world, this, member, history, SeededRandom.of(scenario.seed(), "store " + i), i));
        }
        this.plugins = modules.plugins();
        this.writers = new Writers(world, this);
        this.steadyLoad = new SteadyLoad(world);
        this.storeReader = new StoreReader(world, history, SeededRandom.of(scenario.seed(), "reader"));
    }

    KeyValueHistory history() {
        return history;
    }

    SteadyLoad steadyLoad() {
        return steadyLoad;
    }

    /** Starts the clients if the scenario has any load. */
    void start() {
        moduleClients.start();
        writers.start();
        busy = scenario.clientLoad().perSecond() > 0;
        if (busy) {
            world.agenda().addErrand(List.of(new Step("the registration of the instances", this::registerInstances)));
            scheduleNext();
            storeClients.forEach(StoreClient::start);
            if (scenario.clientLoad().allOperations()) {
                plugins.forEach(plugin -> plugin.startClients(this));
                storeReader.start();
                world.operators().start();
            }
        }
    }

    void begin(Fault.OfApplication fault) {
        int number = applicationFaults++;
        plugins.forEach(plugin -> plugin.begin(fault, number, this));
    }

    /** Registers the instances that a chain lacks; true if it has all. */
    private boolean registerInstances(BlockStore chain) {
        Members members = new Members(chain.state());
        boolean complete = true;
        for (int index = 0; index < INSTANCES; index++) {
            MemberKeys keys = memberOf(index);
            Optional<Sender.Active> operator =
                    members.sender(keys.operator().publicKey()).active();
            if (operator.isPresent() && members.instance(instance(index)).isEmpty()) {
                PublicKey owner = Members.key(operator.get().member().getOwner());
                Operation register =
                        KeyPossession.registerInstance(instance(index), instanceKeys.get(index), owner, List.of(""));
                // On a slow network, a new transaction for each attempt would put hundreds ahead of the markers.
                Transaction attempt = registrations.compute(
                        index,
                        (same, earlier) -> earlier != null && mayStillExecute(earlier)
                                ? earlier
                                : transaction(keys.operator(), register));
                submitSoon(attempt, randomNode());
                complete = false;
            }
        }
        return complete;
    }

    private boolean mayStillExecute(Transaction transaction) {
        return !world.checker().isFinal(transaction.id())
                && transaction.expiry().millis() > nowMillis();
    }

    /** The last instance belongs to the second member, which may be Byzantine or be expelled. */
    private MemberKeys memberOf(int index) {
        return index == INSTANCES - 1 && scenario.nodes() > 2 ? world.keys().member(1) : member;
    }

    /** Whether an address is that of an instance key. */
    boolean isInstance(PublicKey address) {
        return instanceKeys.stream().anyMatch(key -> key.publicKey().address().equals(address));
    }

    /** The full name of a key of the clients. */
    String name(String local) {
        return member.name(local);
    }

    /**
     * Makes the clients much slower, or fast again. At their full rate, motions that take minutes would cost too many
     * blocks.
     */
    void setSlow(boolean slow) {
        this.slow = slow;
    }

    @Override
    public void afterPause(long micros, Runnable action) {
        world.queue().after(slow ? SLOWDOWN * micros : micros, action);
    }

    /** Stops all clients. */
    void stop() {
        moduleClients.stop();
        stopped = true;
        busy = false;
    }

    boolean isBusy() {
        return busy;
    }

    private void scheduleNext() {
        long meanMicros = 1_000_000L / scenario.clientLoad().perSecond();
        afterPause(1 + random.below(2 * meanMicros), () -> {
            if (busy) {
                submitSomething();
                scheduleNext();
            }
        });
    }

    private void submitSomething() {
        switch (random.below(10)) {
            case 0 -> resubmit();
            case 1 -> submit(expiring(-1), randomNode());
            case 2 -> submit(expiring(random.between(0, 400)), randomNode());
            case 3 -> submit(expiring(Duration.ofHours(2).toMillis()), randomNode());
            case 4 -> badlySigned();
            case 5 -> ofInstances().forEach(this::submitTwice);
            case 6 -> submit(ofSomeMember("value", "x"), randomNode());
            default -> ofInstances().forEach(this::submit);
        }
    }

    /** A write of a random member in its own namespace. The member may be expelled, or not be admitted yet. */
    private Transaction ofSomeMember(String key, String value) {
        MemberKeys writer = world.keys().member(random.below(scenario.nodes()));
        return transaction(writer.operator(), put(writer.name(key), value));
    }

    private void resubmit() {
        if (!recent.isEmpty()) {
            submit(random.pick(List.copyOf(recent)), randomNode());
        }
    }

    private void submitTwice(Transaction transaction) {
        submit(transaction, randomNode());
        submit(transaction, randomNode());
    }

    /** One everyday transaction of each application that has any. If none has, a write keeps up the load. */
    private List<Transaction> ofInstances() {
        List<Transaction> drawn = new ArrayList<>();
        plugins.forEach(plugin -> plugin.nextTransaction(this, random).ifPresent(drawn::add));
        if (drawn.isEmpty()) {
            int index = random.below(INSTANCES);
            drawn.add(transaction(instanceKeys.get(index), put(instance(index), Integer.toString(random.below(4)))));
        }
        return drawn;
    }

    private Transaction expiring(long inMillis) {
        return expiring(random.pick(instanceKeys), inMillis, put(name("expiring"), "x"));
    }

    @Override
    public Transaction expiring(Signer sender, long inMillis, Operation... operations) {
        Transaction.Draft draft = draft(sender, inMillis, operations);
        return draft.signed(sender.sign(draft.signingBytes()));
    }

    @Override
    public String instance(int index) {
        return memberOf(index).name("voter-" + index);
    }

    private void badlySigned() {
        Signer sender = random.pick(instanceKeys);
        deliver(
                draft(sender, LIFETIME_MILLIS, put(name("forged"), "x")).signed(Signature.of(new byte[64])),
                randomNode());
    }

    /** Submits many transactions to one node at once. */
    void burst(int validator, int count) {
        for (int i = 0; i < count; i++) {
            submit(ofSomeMember("burst", Long.toString(i)), world.machine(validator));
        }
    }

    /**
     * Submits one marker transaction to each of these nodes. All of them must become final after the network healed, so
     * a client retries after each temporary refusal, and after each start of its node.
     */
    List<TransactionId> submitMarkers(List<SimulatedNode> machines) {
        List<TransactionId> given = new ArrayList<>();
        for (SimulatedNode node : machines) {
            Transaction marker = transaction(member.operator(), put(name("mark"), Integer.toString(node.number())));
            markers.put(marker.id(), marker);
            markerOfNode.put(node.number(), marker);
            given.add(marker.id());
            submit(marker, node);
        }
        return given;
    }

    /** Submits a write of an honest member to a node, once. */
    TransactionId submitProbe(SimulatedNode node) {
        // The bound does not cover a backlog, and in a plan with a slow step the first member's load can be one.
        MemberKeys writer = scenario.onlyTimely().isPresent() ? member(1) : member;
        Transaction probe = expiring(writer.operator(), PROBE_LIFETIME.toMillis(), put(writer.name("probe"), "x"));
        submit(probe, node);
        return probe.id();
    }

    SimulatedNode randomNode() {
        return world.machine(random.below(scenario.allNodes()));
    }

    @Override
    public long nowMillis() {
        return world.genesis().time().millis() + world.queue().now() / 1_000;
    }

    static Operation put(String key, String value) {
        return KvCalls.put(key, Bytes.ofText(value));
    }

    @Override
    public Transaction transaction(Signer sender, Operation... operations) {
        return expiring(sender, LIFETIME_MILLIS, operations);
    }

    private Transaction.Draft draft(Signer sender, long inMillis, Operation... operations) {
        return new Transaction.Draft(
                world.genesis().chain(),
                sender.publicKey(),
                new Transaction.Salt(0, salt++),
                new BlockTime(nowMillis() + inMillis),
                Stream.of(operations).map(Operation::encode).toList());
    }

    /**
     * Submits a transaction in an event of its own. A caller that reads a node's store needs this: a submission may
     * make the node lose power, and its store would then go back while it is being read.
     */
    void submitSoon(Transaction transaction, SimulatedNode node) {
        world.queue().after(0, () -> submit(transaction, node));
    }

    @Override
    public void submitSoon(Transaction transaction, SeededRandom choice) {
        submitSoon(transaction, choice.pick(world.machines()));
    }

    /** Submits a transaction to every node, {@linkplain #submitSoon soon}. */
    void submitToAll(Signer sender, Operation... operations) {
        Transaction transaction = transaction(sender, operations);
        world.machines().forEach(node -> submitSoon(transaction, node));
    }

    @Override
    public void submit(Transaction transaction) {
        submit(transaction, randomNode());
    }

    /** Submits a correctly signed transaction to a node. */
    void submit(Transaction transaction, SimulatedNode node) {
        world.checker().submitted(transaction);
        recent.addLast(transaction);
        if (recent.size() > MAX_RECENT) {
            recent.removeFirst();
        }
        deliver(transaction, node);
    }

    private void deliver(Transaction transaction, SimulatedNode node) {
        if (world.verifier().transaction(transaction) instanceof VerificationResult.Accepted<Transaction> accepted) {
            node.submit(accepted.verified());
        }
    }

    private void retry(Transaction transaction, SimulatedNode node) {
        world.queue().after(RETRY_MICROS, () -> deliver(transaction, node));
    }

    // ---- what the clients of applications see of the run

    @Override
    public Scenario scenario() {
        return scenario;
    }

    @Override
    public ChainId chain() {
        return world.genesis().chain();
    }

    @Override
    public EventQueue queue() {
        return world.queue();
    }

    @Override
    public boolean isStopped() {
        return stopped;
    }

    @Override
    public MemberKeys member(int validator) {
        return world.member(validator);
    }

    @Override
    public MemberKeys steadyMember() {
        return member;
    }

    @Override
    public List<Signer> instanceKeys() {
        return List.copyOf(instanceKeys);
    }

    @Override
    public Optional<MemoryBlockStore> currentChain() {
        return world.agenda().currentChain();
    }

    @Override
    public boolean isFinal(TransactionId transaction) {
        return world.checker().isFinal(transaction);
    }

    // ---- events of nodes

    void entered(SimulatedNode node, Round round, int leader) {
        if (scenario.clientLoad().demo() && leader == node.validator() && round.isAfter(latestLeaderRound)) {
            latestLeaderRound = round;
            String value = Long.toString(scenario.seed() + sentValues);
            sentValues++;
            Transaction transaction = transaction(member.operator(), put(name("round " + sentValues), value));
            world.queue().at(DEMO_START_MICROS, () -> submit(transaction, node));
        }
    }

    void finalized(SimulatedNode node, Block block, List<TransactionResult> results) {
        moduleClients.finalized(node, results);
        storeReader.finalized(block.height());
        writers.finalized(node, block);
        steadyLoad.finalized(node, block);
        if (!block.transactions().isEmpty()) {
            storeClients.forEach(client -> client.finalized(node, results));
        }
    }

    /**
     * A node's replica has started with an empty mempool. Its client submits the marker again, since the node may have
     * been down when the marker came, or may have stopped before it forwarded it.
     */
    void started(SimulatedNode node) {
        Optional.ofNullable(markerOfNode.get(node.number()))
                .filter(marker -> !world.checker().isFinal(marker.id()))
                .ifPresent(marker -> retry(marker, node));
    }

    void answered(SimulatedNode node, TransactionId transaction, Optional<Rejection> rejection) {
        steadyLoad.answered(transaction, rejection);
        if (rejection.isPresent()) {
            moduleClients.refused(transaction, rejection.get());
            writers.refused(node, transaction);
            storeClients.forEach(client -> client.refused(node, transaction));
            if (markers.containsKey(transaction)
                    && TEMPORARY_REFUSALS.contains(rejection.get().code())) {
                retry(markers.get(transaction), node);
            }
        }
    }
}
