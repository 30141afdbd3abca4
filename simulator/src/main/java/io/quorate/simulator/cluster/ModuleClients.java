package io.quorate.simulator.cluster;

import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import io.quorate.simulator.module.ModuleSetup;
import io.quorate.simulator.module.ModuleWorkload;
import io.quorate.simulator.scheme.SimulatedScheme;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Runs the workload of a user's modules, reports its outcomes, and checks their invariant. Each sender of the workload
 * is a member without a node, or an instance of one. It is admitted when it first appears, and its transactions wait
 * for that.
 */
final class ModuleClients implements ModuleWorkload.Step {
    private static final long MEAN_INTERVAL_MICROS = 50_000;

    private final World world;
    private final ModuleSetup setup;
    private final SimulatedScheme scheme;
    private final SeededRandom random;
    private final Set<TransactionId> pending = new LinkedHashSet<>();
    /** The members and instances that are on chain. */
    private final Set<String> admitted = new TreeSet<>();

    /** The transactions of the senders that are not admitted yet, by their names. */
    private final Map<String, List<Transaction>> held = new LinkedHashMap<>();

    private boolean admitting;
    private boolean stopped;

    ModuleClients(World world, ModuleSetup setup, SimulatedScheme scheme) {
        this.world = world;
        this.setup = setup;
        this.scheme = scheme;
        this.random = SeededRandom.of(world.scenario().seed(), "modules");
    }

    void start() {
        if (!setup.added().isEmpty() && !stopped) {
            setup.workload().step(this);
            world.clients().afterPause(1 + random.below(2 * MEAN_INTERVAL_MICROS), this::start);
        }
    }

    void stop() {
        stopped = true;
    }

    @Override
    public int random(int bound) {
        return random.below(bound);
    }

    @Override
    public StateReader state() {
        List<SimulatedNode> running = world.honest().stream()
                .filter(SimulatedNode::isRunning)
                .filter(node -> node.store().head().isPresent())
                .toList();
        return new TableReader(
                running.isEmpty()
                        ? world.application().genesis(world.genesis()).changes().over(MerkleState.empty())
                        : random.pick(running).store().state());
    }

    @Override
    public BlockTime time() {
        return new BlockTime(world.clients().nowMillis());
    }

    @Override
    public void submit(String sender, Operation... operations) {
        Transaction transaction = world.clients().transaction(scheme.signerOf(sender), operations);
        if (admitted.contains(sender)) {
            send(transaction);
        } else {
            held.computeIfAbsent(sender, first -> new ArrayList<>()).add(transaction);
            world.queue().after(0, this::admitSenders);
        }
    }

    private void send(Transaction transaction) {
        pending.add(transaction.id());
        world.clients().submitSoon(transaction, world.clients().randomNode());
    }

    /** Begins to admit the senders that wait, unless earlier ones are still being admitted. */
    private void admitSenders() {
        if (admitting || held.isEmpty()) {
            return;
        }
        admitting = true;
        List<String> names = held.keySet().stream().limit(Proposals.MAX_ACTIONS).toList();
        List<String> members = names.stream()
                .map(ModuleClients::memberOf)
                .distinct()
                .filter(member -> !admitted.contains(member))
                .toList();
        List<MotionSteps.Step> steps = new ArrayList<>();
        if (!members.isEmpty()) {
            steps.add(world.agenda()
                    .plans()
                    .admitWithoutStake(members.stream().map(this::file).toList()));
        }
        steps.add(new MotionSteps.Step("the registration of " + names, chain -> register(chain.state(), names)));
        steps.add(MotionSteps.once(() -> {
            admitted.addAll(members);
            admitted.addAll(names);
            names.forEach(name -> held.getOrDefault(name, List.of()).forEach(this::send));
            names.forEach(held::remove);
            admitting = false;
            world.queue().after(0, this::admitSenders);
        }));
        world.agenda().addAdmission(steps);
    }

    /** Registers the instances among these senders that a state lacks; true if it has all. */
    private boolean register(ReadableState state, List<String> senders) {
        List<String> missing = senders.stream()
                .filter(name -> Names.member(name).isPresent()
                        && new Members(state).instance(name).isEmpty())
                .toList();
        for (String instance : missing) {
            String member = memberOf(instance);
            Operation register = KeyPossession.registerInstance(
                    instance, scheme.signerOf(instance), owner(member).publicKey(), List.of(""));
            world.clients().submitToAll(scheme.signerOf(member), register);
        }
        return missing.isEmpty();
    }

    private static String memberOf(String sender) {
        return Names.member(sender).orElse(sender);
    }

    private Signer owner(String member) {
        return scheme.named("owner of " + member);
    }

    private MemberFile file(String name) {
        return MemberFiles.create(
                Identifiers.require("the name of a sender", name),
                List.of(Map.entry(Role.OWNER, owner(name)), Map.entry(Role.OPERATOR, scheme.signerOf(name))),
                List.of());
    }

    void refused(TransactionId transaction, Rejection rejection) {
        if (pending.remove(transaction)) {
            setup.outcomes().accept(rejection.code());
        }
    }

    void finalized(SimulatedNode node, List<TransactionResult> results) {
        for (TransactionResult result : results) {
            if (pending.remove(result.transaction())) {
                setup.outcomes()
                        .accept(result instanceof TransactionResult.Failed failed ? failed.code() : ModuleSetup.OK);
            }
        }
        try {
            setup.invariant().accept(new TableReader(node.store().state()));
        } catch (AssertionError | RuntimeException e) {
            throw new Violation(
                    Invariant.MODULE_INVARIANT, "at height " + node.store().height() + ": " + e.getMessage(), e);
        }
    }
}
