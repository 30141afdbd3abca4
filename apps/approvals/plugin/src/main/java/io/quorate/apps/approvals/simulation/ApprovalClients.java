package io.quorate.apps.approvals.simulation;

import io.quorate.simulator.scheme.MemberKeys;
import io.quorate.simulator.cluster.World;
import io.quorate.chain.module.Operation;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.approvals.ApprovalTables;
import io.quorate.modules.approvals.ApprovalsModule;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.ModuleSpec;
import io.quorate.protocol.types.Transaction;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.Motion;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Publishes a policy, and submits the calls of an {@link ApprovalWorkload} in rounds. A round begins when the calls of the last
 * one are final, or seem to be lost. Each call goes to a node of its own, so the calls of a round race each other.
 */
final class ApprovalClients {
    private static final long POLL_MICROS = 20_000;

    /** After so many blocks, a call that is not final counts as lost. */
    private static final int PATIENCE_BLOCKS = 6;

    private final World world;
    private final SeededRandom random;
    /** The honest founders that are never expelled, by name. */
    private final Map<String, MemberKeys> members = new LinkedHashMap<>();

    private final SimulatedPolicy policy;
    private final ApprovalWorkload workload;
    private final List<Transaction> pending = new ArrayList<>();
    private Height lastRound = Height.ZERO;
    private int roundsLeft;

    /** @param number distinguishes the policies of one run */
    ApprovalClients(World world, int number, int rounds) {
        Scenario scenario = world.scenario();
        this.world = world;
        this.roundsLeft = rounds;
        this.random = SeededRandom.of(scenario.seed(), "approvals " + number);
        MemberKeys publisher = world.keys().steadyMember();
        members.put(publisher.name(), publisher);
        for (int node = 0; node < scenario.nodes(); node++) {
            if (scenario.isHonest(node)
                    && !scenario.motions().contains(new Motion.Admit(node))
                    && !scenario.motions().contains(new Motion.Expel(node))) {
                members.put(world.keys().member(node).name(), world.keys().member(node));
            }
        }
        this.policy = new SimulatedPolicy(
                world.genesis().chain(), publisher.name("policy-" + number), List.copyOf(members.keySet()));
        this.workload = new ApprovalWorkload(policy, random, this::submit);
    }

    /** The modules of a scenario's genesis. With approvals, an attempt can be pruned soon enough for a run to see it. */
    static List<ModuleSpec> modulesOf(Scenario scenario, List<ModuleSpec> specs) {
        if (scenario.faults().stream().noneMatch(Fault.Approvals.class::isInstance)) {
            return specs;
        }
        ModuleSpec brief = ApprovalsModule.SCHEMA.spec(ApprovalsModule.SCHEMA.settings().toBuilder()
                .setRetentionSeconds(ApprovalWorkload.RETENTION.toSeconds())
                .build());
        return specs.stream()
                .map(spec -> spec.name().equals(brief.name()) ? brief : spec)
                .toList();
    }

    void start() {
        world.queue().after(POLL_MICROS, () -> {
            if (roundsLeft > 0) {
                world.agenda().currentChain().filter(this::isRoundDue).ifPresent(this::beginRound);
                start();
            }
        });
    }

    void stop() {
        roundsLeft = 0;
    }

    private boolean isRoundDue(MemoryBlockStore chain) {
        pending.removeIf(transaction -> world.checker().isFinal(transaction.id()));
        return pending.isEmpty() || chain.height().number() >= lastRound.number() + PATIENCE_BLOCKS;
    }

    private void beginRound(MemoryBlockStore chain) {
        pending.clear();
        lastRound = chain.height();
        TableReader tables = new TableReader(chain.state());
        if (tables.get(ApprovalTables.POLICIES, policy.name()).isEmpty()) {
            submit(world.keys().steadyMember().name(), policy.publish());
        } else {
            roundsLeft--;
            workload.round(tables, new BlockTime(world.clients().nowMillis()));
        }
    }

    private void submit(String member, Call call) {
        Transaction transaction = world.clients()
                .transaction(
                        Objects.requireNonNull(members.get(member)).operator(),
                        Operation.of(ApprovalsModule.NAME, call));
        pending.add(transaction);
        world.clients().submitSoon(transaction, random.pick(world.machines()));
    }
}
