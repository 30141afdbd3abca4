package io.quorate.simulator.cluster;

import io.quorate.chain.governance.Configuration;
import io.quorate.chain.governance.Governance;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.Balances;
import io.quorate.chain.members.Members;
import io.quorate.chain.members.Payer;
import io.quorate.chain.members.Sender;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.proto.GovernanceProto.UpgradePlan;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.staking.MemberStake;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.Limits;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.types.Parameters;
import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.Transaction;
import io.quorate.simulator.scenario.Motion;
import io.quorate.simulator.scheme.MemberKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Turns a motion into the steps by which the honest members carry it out, and see its effect. */
record MotionSteps(World world, Owners owners, Trespassers trespassers) {
    private static final int LARGE_TRANSACTIONS = 4;
    private static final int LARGE_OPERATIONS = 200;
    private static final int LARGE_VALUE_BYTES = 200;
    private static final int WASTE_BYTES = 8_000;

    /**
     * One step.
     *
     * @param goal what the members wait for
     */
    record Step(String goal, Attempt attempt) {}

    interface Attempt {
        /** Sends what is due on the chain of a node; true if the goal is reached. */
        boolean advance(BlockStore chain);
    }

    List<Step> of(Motion motion) {
        Action.Builder action = Action.newBuilder();
        if (motion instanceof Motion.Admit admit) {
            long stake = world.scenario().powers().get(admit.node());
            action.getAdmitBuilder().setFile(keys(admit.node()).file()).setStake(stake);
            return List.of(pass(action), join(admit.node()), awaitPower(admit.node(), stake));
        }
        if (motion instanceof Motion.Expel expel) {
            action.getExpelBuilder().setMember(keys(expel.node()).name());
            return List.of(pass(action), awaitPower(expel.node(), 0));
        }
        if (motion instanceof Motion.SetStake set) {
            action.getSetStakeBuilder().setMember(keys(set.node()).name()).setStake(set.stake());
            return List.of(pass(action), awaitPower(set.node(), set.stake()));
        }
        if (motion instanceof Motion.ReplaceOwner replace) {
            MemberKeys keys = keys(replace.node());
            action.getReplaceOwnerBuilder()
                    .setMember(keys.name())
                    .getOwnerBuilder()
                    .setKey(OwnerRequests.newKey(
                            keys.laterOwner(), keys.name(), keys.laterOwner().publicKey(), Role.OWNER));
            return List.of(
                    pass(action), new Step("the end of the old owner key", chain -> isRevoked(chain, keys.owner())));
        }
        if (motion instanceof Motion.RevokeKey revoke) {
            return revoke(revoke.node());
        }
        if (motion instanceof Motion.ExhaustBudget exhaust) {
            return exhaustBudget(exhaust);
        }
        if (motion instanceof Motion.SetParameter set) {
            return setParameter(set);
        }
        return motion instanceof Motion.Upgrade upgrade ? upgrade(upgrade) : cancelUpgrade();
    }

    private MemberKeys keys(int node) {
        return world.keys().member(node);
    }

    /** All honest owners approve a proposal with this action. */
    Step pass(Action.Builder action) {
        return pass(List.of(action.build()));
    }

    private Step pass(List<Action> actions) {
        Proposal proposal = owners.propose(actions);
        return new Step(
                "the execution of " + actions.getFirst().getKindCase(),
                chain -> owners.approve(chain.state(), proposal));
    }

    /** One proposal admits members that run no node. */
    Step admitWithoutStake(List<MemberFile> files) {
        List<Action> actions = files.stream()
                .map(file -> Action.newBuilder()
                        .setAdmit(GovernanceProto.Admit.newBuilder().setFile(file))
                        .build())
                .toList();
        return pass(actions);
    }

    /** validators.md, Change: the owner alone takes its validator out of the set, but its return needs a proposal. */
    List<Step> leaveAndReturn(int node, long untilMillis) {
        OwnerAction.Builder leave = OwnerAction.newBuilder();
        leave.getLeaveBuilder();
        Action.Builder allow = Action.newBuilder();
        allow.getSetStakeBuilder()
                .setMember(keys(node).name())
                .setStake(world.scenario().powers().get(node));
        return List.of(
                new Step("the leave of node " + node, chain -> {
                    boolean left =
                            owners.find(chain.state(), node).orElseThrow().getLeft();
                    if (!left) {
                        owners.request(chain.state(), node, leave.build());
                    }
                    return left;
                }),
                awaitPower(node, 0),
                new Step("the time of the return", chain -> world.queue().now() >= 1_000 * untilMillis),
                pass(allow),
                join(node));
    }

    private Step join(int node) {
        return new Step("the join of node " + node, chain -> {
            boolean joined = owners.find(chain.state(), node)
                    .flatMap(member -> MemberStake.account(chain.state(), member))
                    .filter(account -> account.status() != ValidatorStatus.OUT)
                    .isPresent();
            if (!joined) {
                owners.operate(node, world.operators().joining(node));
            }
            return joined;
        });
    }

    private Step awaitPower(int node, long power) {
        return new Step(
                "a set in which node " + node + " has power " + power,
                chain -> power
                        == chain.head().orElseThrow().epoch().set().validators().stream()
                                .filter(validator -> world.keys().validator(validator.key()) == node)
                                .mapToLong(validator -> validator.power().units())
                                .sum());
    }

    private List<Step> revoke(int node) {
        Signer leaked = keys(node).spare();
        OwnerAction.Builder action = OwnerAction.newBuilder();
        action.getRevokeKeyBuilder().setAddress(Members.bytes(leaked.publicKey().address()));
        return List.of(
                once(() -> trespassers.steal(node)), new Step("the revocation of a key of node " + node, chain -> {
                    boolean revoked = isRevoked(chain, leaked);
                    if (!revoked) {
                        owners.request(chain.state(), node, action.build());
                    }
                    return revoked;
                }));
    }

    private static boolean isRevoked(BlockStore chain, Signer key) {
        return new Members(chain.state()).sender(key.publicKey()) instanceof Sender.Revoked;
    }

    /** A step that runs an action, and waits for nothing. */
    static Step once(Runnable action) {
        return new Step("nothing", chain -> {
            action.run();
            return true;
        });
    }

    // ---- parameters

    private List<Step> setParameter(Motion.SetParameter motion) {
        GovernanceProto.Parameters change = change(motion);
        Parameters first = world.genesis().parameters();
        Step load = once(() -> submitLarge(motion.parameter()));
        List<Step> steps =
                new ArrayList<>(List.of(load, set(change), awaitParameters(Configuration.merge(first, change)), load));
        if (change.getEpochDurationMillis() != Parameters.MAX_EPOCH_DURATION.toMillis()) {
            steps.addAll(List.of(set(Configuration.message(first)), awaitParameters(first)));
        }
        return steps;
    }

    private GovernanceProto.Parameters change(Motion.SetParameter motion) {
        boolean lower = motion.end() == Motion.End.LOWER;
        GovernanceProto.Parameters.Builder change = GovernanceProto.Parameters.newBuilder();
        return (switch (motion.parameter()) {
                    case DELTA -> change.setDeltaMillis(millis(lower ? Parameters.MIN_DELTA : Parameters.MAX_DELTA));
                    case BLOCK_INTERVAL ->
                        change.setBlockIntervalMillis(
                                millis(lower ? Parameters.MIN_BLOCK_INTERVAL : Parameters.MAX_BLOCK_INTERVAL));
                    case EPOCH_DURATION ->
                        change.setEpochDurationMillis(
                                millis(lower ? Parameters.MIN_EPOCH_DURATION : Parameters.MAX_EPOCH_DURATION));
                    case MAX_BLOCK_BYTES ->
                        change.setMaxBlockBytes(
                                lower ? Limits.evidenceTransaction(world.scheme()) : Parameters.MAX_LIMITS.bytes());
                    case MAX_BLOCK_TRANSACTIONS ->
                        change.setMaxBlockTransactions(lower ? 1 : Parameters.MAX_LIMITS.transactions());
                    case MAX_BLOCK_OPERATIONS ->
                        change.setMaxBlockOperations(
                                lower ? Transaction.MAX_OPERATIONS : Parameters.MAX_LIMITS.operations());
                    case EQUIVOCATION_PENALTY -> change.setEquivocationPenalty(lower ? 0 : Staking.WHOLE);
                    case INVALID_PROPOSAL_PENALTY -> change.setInvalidProposalPenalty(lower ? 0 : Staking.WHOLE);
                })
                .build();
    }

    private static int millis(Duration duration) {
        return Math.toIntExact(duration.toMillis());
    }

    private Step set(GovernanceProto.Parameters change) {
        Action.Builder action = Action.newBuilder();
        action.getSetParametersBuilder().setParameters(change);
        return pass(action);
    }

    private Step awaitParameters(Parameters expected) {
        return new Step(
                "an epoch with " + expected,
                chain -> configuration(chain).parameters().equals(expected));
    }

    private Configuration configuration(BlockStore chain) {
        return new Configuration(world.genesis(), chain.state());
    }

    /** Around a change of a block limit, transactions are pending that exceed the lower end of each limit together. */
    private void submitLarge(Motion.Parameter parameter) {
        if (parameter != Motion.Parameter.MAX_BLOCK_BYTES
                && parameter != Motion.Parameter.MAX_BLOCK_TRANSACTIONS
                && parameter != Motion.Parameter.MAX_BLOCK_OPERATIONS) {
            return;
        }
        MemberKeys writer = world.keys().steadyMember();
        Operation[] writes = IntStream.range(0, LARGE_OPERATIONS)
                .mapToObj(i -> Clients.put(writer.name("large"), "x".repeat(LARGE_VALUE_BYTES)))
                .toArray(Operation[]::new);
        for (int i = 0; i < LARGE_TRANSACTIONS; i++) {
            world.clients().submitToAll(writer.operator(), writes);
        }
    }

    // ---- the storage budget

    private List<Step> exhaustBudget(Motion.ExhaustBudget motion) {
        Parameters first = world.genesis().parameters();
        GovernanceProto.Parameters small = GovernanceProto.Parameters.newBuilder()
                .setStorageBudgetBytes(motion.bytes())
                .setStorageBudgetPeriodMillis(Math.toIntExact(motion.periodMillis()))
                .build();
        MemberKeys member = keys(motion.node());
        Step usedUp = new Step(
                "a used-up balance of node " + motion.node(),
                chain -> Balances.wasUsedUp(chain.state(), Payer.general(member.name())));
        return List.of(
                set(small),
                awaitParameters(Configuration.merge(first, small)),
                wasting(member, usedUp),
                // The member's own operator key carries its approval.
                wasting(member, set(Configuration.message(first))),
                wasting(member, awaitParameters(first)));
    }

    /** During a step, a member sends transactions that fail: inside its lane, and outside it. */
    private Step wasting(MemberKeys member, Step step) {
        return new Step(step.goal(), chain -> {
            world.clients().submitToAll(member.operator(), Clients.put("nobody/waste", "x".repeat(WASTE_BYTES)));
            world.clients().submitToAll(member.operator(), InstanceKeyRules.revoke(member.name("nobody")));
            return step.attempt().advance(chain);
        });
    }

    // ---- upgrades

    private List<Step> upgrade(Motion.Upgrade motion) {
        Action.Builder action = upgrade("add-module", Configuration.PROTOCOL_VERSION);
        action.getScheduleUpgradeBuilder()
                .addModulesBuilder()
                .setName(UpgradeModule.NAME)
                .setVersion(1);
        SimulatedNode late = world.machine(motion.lateNode());
        return List.of(
                pass(action),
                declareReady(),
                new Step("the stop of node " + motion.lateNode(), chain -> late.lacksUpgrade()),
                once(() -> world.queue().after(1_000 * motion.lateMillis(), late::installUpgrade)),
                new Step(
                        "the new module",
                        chain -> late.isUpgraded()
                                && configuration(chain).modules().stream()
                                        .anyMatch(spec -> spec.name().equals(UpgradeModule.NAME))));
    }

    /** The action that schedules an upgrade for as soon as a quorum is ready. */
    static Action.Builder upgrade(String name, int protocolVersion) {
        Action.Builder action = Action.newBuilder();
        action.getScheduleUpgradeBuilder().setName(name).setProtocolVersion(protocolVersion);
        return action;
    }

    /** All honest operators declare that they are ready, even one whose node is not. */
    Step declareReady() {
        return new Step("the start of the upgrade", chain -> {
            ReadableState state = chain.state();
            Optional<UpgradePlan> waiting = Configuration.upgrade(state).filter(plan -> !plan.getDue());
            waiting.ifPresent(plan -> owners.honest(state).stream()
                    .filter(node -> !plan.getReadyList().contains(keys(node).name()))
                    .forEach(node -> owners.operate(node, Governance.declareReady(Proposals.id(plan.getProposal())))));
            return waiting.isEmpty();
        });
    }

    private List<Step> cancelUpgrade() {
        Action.Builder cancel = Action.newBuilder();
        cancel.getCancelUpgradeBuilder().setName("unknown");
        return List.of(
                pass(upgrade("unknown", Configuration.PROTOCOL_VERSION + 1)),
                pass(cancel),
                new Step(
                        "the end of the plan",
                        chain -> Configuration.upgrade(chain.state()).isEmpty()));
    }
}
