package io.quorate.apps.approvals.simulation;

import io.quorate.chain.module.Operation;
import io.quorate.chain.store.TableReader;
import io.quorate.modules.approvals.ApprovalTables;
import io.quorate.modules.approvals.ApprovalsModule;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.protocol.memory.MemoryBlockStore;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.simulator.module.ClientContext;
import io.quorate.simulator.scenario.Motion;
import io.quorate.simulator.scenario.Scenario;
import io.quorate.simulator.scheme.MemberKeys;
import io.quorate.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Publishes a policy, and submits the calls of an {@link ApprovalWorkload} in rounds. A round begins when the calls of
 * the last one are final, or seem to be lost. Each call goes to a node of its own, so the calls of a round race each
 * other.
 */
final class ApprovalClients {
    private static final long POLL_MICROS = 20_000;

    /** After so many blocks, a call that is not final counts as lost. */
    private static final int PATIENCE_BLOCKS = 6;

    private final ClientContext clients;
    private final SeededRandom random;
    /** The honest founders that are never expelled, by name. */
    private final Map<String, MemberKeys> members = new LinkedHashMap<>();

    private final SimulatedPolicy policy;
    private final ApprovalWorkload workload;
    private final List<Transaction> pending = new ArrayList<>();
    private Height lastRound = Height.ZERO;
    private int roundsLeft;

    /** @param number distinguishes the policies of one run */
    ApprovalClients(ClientContext clients, int number, int rounds) {
        Scenario scenario = clients.scenario();
        this.clients = clients;
        this.roundsLeft = rounds;
        this.random = SeededRandom.of(scenario.seed(), "approvals " + number);
        MemberKeys publisher = clients.steadyMember();
        members.put(publisher.name(), publisher);
        for (int node = 0; node < scenario.nodes(); node++) {
            if (scenario.isHonest(node)
                    && !scenario.motions().contains(new Motion.Admit(node))
                    && !scenario.motions().contains(new Motion.Expel(node))) {
                members.put(clients.member(node).name(), clients.member(node));
            }
        }
        this.policy =
                new SimulatedPolicy(clients.chain(), publisher.name("policy-" + number), List.copyOf(members.keySet()));
        this.workload = new ApprovalWorkload(policy, random, this::submit);
    }

    void start() {
        clients.queue().after(POLL_MICROS, () -> {
            if (roundsLeft > 0 && !clients.isStopped()) {
                clients.currentChain().filter(this::isRoundDue).ifPresent(this::beginRound);
                start();
            }
        });
    }

    private boolean isRoundDue(MemoryBlockStore chain) {
        pending.removeIf(transaction -> clients.isFinal(transaction.id()));
        return pending.isEmpty() || chain.height().number() >= lastRound.number() + PATIENCE_BLOCKS;
    }

    private void beginRound(MemoryBlockStore chain) {
        pending.clear();
        lastRound = chain.height();
        TableReader tables = new TableReader(chain.state());
        if (tables.get(ApprovalTables.POLICIES, policy.name()).isEmpty()) {
            submit(clients.steadyMember().name(), policy.publish());
        } else {
            roundsLeft--;
            workload.round(tables, new BlockTime(clients.nowMillis()));
        }
    }

    private void submit(String member, Call call) {
        Transaction transaction = clients.transaction(
                Objects.requireNonNull(members.get(member)).operator(), Operation.of(ApprovalsModule.NAME, call));
        pending.add(transaction);
        clients.submitSoon(transaction, random);
    }
}
