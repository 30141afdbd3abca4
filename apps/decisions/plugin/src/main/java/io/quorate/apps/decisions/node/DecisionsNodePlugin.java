package io.quorate.apps.decisions.node;

import io.quorate.api.json.JsonSchema;
import io.quorate.api.json.Parameter;
import io.quorate.chain.module.StateReader;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.decisions.QuorumTables;
import io.quorate.modules.decisions.execution.QuorumModule;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.node.config.Setting;
import io.quorate.node.config.SettingTypes;
import io.quorate.node.config.Settings;
import io.quorate.node.dashboard.DashboardPart;
import io.quorate.node.errors.Problems;
import io.quorate.node.rpc.feed.EventTopic;
import io.quorate.node.rpc.methods.CallerNames;
import io.quorate.node.rpc.methods.RpcRegistry;
import io.quorate.node.rpc.plugin.NodePlugin;
import io.quorate.node.rpc.plugin.Quota;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.types.ModuleSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Adds decisions to a node. */
public final class DecisionsNodePlugin implements NodePlugin {
    static final Setting<Integer> VOTES_PER_MINUTE = new Setting<>(
            "votes-per-minute",
            "N",
            SettingTypes.COUNT,
            Optional.of("50"),
            "Rate limit for each instance's votes through this node's RPC, per minute.");

    private static final int MAX_VOTES_PER_MINUTE = 1_000_000;

    @Override
    public List<Setting<?>> settings() {
        return List.of(VOTES_PER_MINUTE);
    }

    @Override
    public void checkSettings(Settings settings, Problems problems) {
        if (settings.get(VOTES_PER_MINUTE) > MAX_VOTES_PER_MINUTE) {
            problems.add(settings.origin(VOTES_PER_MINUTE) + ": must be at most " + MAX_VOTES_PER_MINUTE);
        }
    }

    @Override
    public void addRpc(RpcRegistry rpc) {
        NodeService node = rpc.node();
        Signer operator = rpc.keys().operator();
        VoteRates rates =
                new VoteRates(rpc.settings().get(VOTES_PER_MINUTE), rpc.clocks().nanos());
        InstanceCalls instances = new InstanceCalls(node, rpc.keys(), rates);
        CallerNames names = new CallerNames(node, operator.publicKey());
        RevealGate gate = new RevealGate(node);
        rpc.addMethods(
                new VoteMethods(instances, rpc.calls(), names),
                new DecisionMethods(instances, rpc.calls(), operator, new ChangedDecisions(rpc.reads()), gate, names),
                new ListMethods(rpc.reads()),
                new StateMethods(node, rpc.reads(), names));
        rpc.addGate(gate);
        rpc.addClaimKind(DecisionReceiptParameters.kind(names));
        rpc.addTopic(new EventTopic(
                "decisions",
                QuorumModule.NAME,
                Set.of("voteCount", "quorum", "weight", "totalWeight", "votes"),
                new Parameter(
                        "decision",
                        new JsonSchema.Text(1, 128),
                        false,
                        Optional.empty(),
                        "for the topic decisions: send only this decision"),
                topic -> DecisionFields.completeTopic(names, topic)));
    }

    @Override
    public List<Quota> quotas(StateReader state, ModuleSpec module, String member) {
        if (!module.name().equals(QuorumModule.NAME)) {
            return List.of();
        }
        QuorumProto.Settings limits = QuorumModule.SCHEMA.decodeSettings(module.settings());
        QuorumProto.Usage used = state.getOrDefault(QuorumTables.USAGE, member);
        return List.of(
                new Quota(
                        "maxOpenDecisions",
                        "decisions",
                        used.getOpenDecisions(),
                        limits.getMaxOpenDecisions(),
                        "wait until decisions close"),
                new Quota("maxBytes", "bytes", used.getBytes(), limits.getMaxBytes(), "prune closed decisions"));
    }

    @Override
    public Optional<DashboardPart> dashboard() {
        return Optional.of(DashboardPart.of("decisions", "main.js", "card.js", "style.css"));
    }
}
