package io.quorate.node.daemon;

import io.quorate.chain.module.StateReader;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.approvals.ApprovalTables;
import io.quorate.modules.approvals.ApprovalsModule;
import io.quorate.modules.decisions.QuorumTables;
import io.quorate.modules.decisions.execution.QuorumModule;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.values.KvModule;
import io.quorate.node.health.Headroom;
import io.quorate.node.rpc.methods.CallerNames;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.types.ModuleSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads what a node's member has left of its quotas in the built-in modules (ledger.md, Quotas). It reads the store, so it is
 * not for event loops.
 *
 * @param operator the node's operator key, which tells its member
 */
public record ModuleQuotas(NodeService node, PublicKey operator) {
    private record Quota(String setting, String unit, long used, long limit, String relief) {}

    /** The headroom in the newest final state. A quota of 0 has none to announce: it turns a feature off. */
    public List<Headroom> read() {
        Optional<String> member = new CallerNames(node, operator).member();
        if (member.isEmpty()) {
            return List.of();
        }
        try (StateSnapshot state = node.blocks().snapshot()) {
            return node.chain().configuration(state).modules().stream()
                    .filter(module -> module.jar().isEmpty())
                    .flatMap(module -> quotas(new TableReader(state), module, member.get())
                            .filter(quota -> quota.limit() > 0)
                            .map(quota -> headroom(module.name(), member.get(), quota)))
                    .toList();
        }
    }

    private static Stream<Quota> quotas(StateReader state, ModuleSpec module, String member) {
        return switch (module.name()) {
            case KvModule.NAME -> {
                KvProto.Settings limits = KvModule.SCHEMA.decodeSettings(module.settings());
                KvProto.Usage used = state.getOrDefault(KvModule.USAGE, member);
                yield Stream.of(
                        new Quota("maxKeys", "keys", used.getKeys(), limits.getMaxKeys(), "delete keys"),
                        new Quota("maxBytes", "bytes", used.getBytes(), limits.getMaxBytes(), "delete keys"));
            }
            case QuorumModule.NAME -> {
                QuorumProto.Settings limits = QuorumModule.SCHEMA.decodeSettings(module.settings());
                QuorumProto.Usage used = state.getOrDefault(QuorumTables.USAGE, member);
                yield Stream.of(
                        new Quota(
                                "maxOpenDecisions",
                                "decisions",
                                used.getOpenDecisions(),
                                limits.getMaxOpenDecisions(),
                                "wait until decisions close"),
                        new Quota(
                                "maxBytes", "bytes", used.getBytes(), limits.getMaxBytes(), "prune closed decisions"));
            }
            case ApprovalsModule.NAME -> {
                ApprovalsProto.Settings limits = ApprovalsModule.SCHEMA.decodeSettings(module.settings());
                long used = state.getOrDefault(ApprovalTables.USAGE, member).getBytes();
                yield Stream.of(
                        new Quota("maxBytes", "bytes", used, limits.getMaxBytes(), "run quorate approval prune"));
            }
            default -> Stream.empty();
        };
    }

    private static Headroom headroom(String module, String member, Quota quota) {
        return Headroom.of(
                module + "_" + quota.unit(),
                "the quota of member " + member + " in the module " + module,
                quota.limit() - quota.used(),
                quota.limit(),
                quota.unit(),
                quota.relief() + ", or propose a higher " + quota.setting() + " for " + module
                        + " with --module-settings");
    }
}
