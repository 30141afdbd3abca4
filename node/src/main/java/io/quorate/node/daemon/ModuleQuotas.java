package io.quorate.node.daemon;

import io.quorate.chain.module.StateReader;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.values.KvModule;
import io.quorate.node.health.Headroom;
import io.quorate.node.rpc.methods.CallerNames;
import io.quorate.node.rpc.plugin.NodePlugin;
import io.quorate.node.rpc.plugin.Quota;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.port.StateSnapshot;
import io.quorate.protocol.types.ModuleSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads what a node's member has left of its quotas in the built-in modules (ledger.md, Quotas). It reads the store, so
 * it is not for event loops.
 *
 * @param operator the node's operator key, which tells its member
 */
record ModuleQuotas(NodeService node, PublicKey operator, List<NodePlugin> plugins) {

    /** The headroom in the newest final state. A quota of 0 has none to announce: it turns a feature off. */
    List<Headroom> read() {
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

    private Stream<Quota> quotas(StateReader state, ModuleSpec module, String member) {
        if (!module.name().equals(KvModule.NAME)) {
            return plugins.stream().flatMap(plugin -> plugin.quotas(state, module, member).stream());
        }
        KvProto.Settings limits = KvModule.SCHEMA.decodeSettings(module.settings());
        KvProto.Usage used = state.getOrDefault(KvModule.USAGE, member);
        return Stream.of(
                new Quota("maxKeys", "keys", used.getKeys(), limits.getMaxKeys(), "delete keys"),
                new Quota("maxBytes", "bytes", used.getBytes(), limits.getMaxBytes(), "delete keys"));
    }

    private static Headroom headroom(String module, String member, Quota quota) {
        return Headroom.of(
                module + "_" + quota.unit(),
                "the quota of member " + member + " in the module " + module,
                quota.limit() - quota.used(),
                quota.limit(),
                quota.unit(),
                quota.relief() + ", or raise the limit with quorate proposal new --module-settings '" + module + "={\""
                        + quota.setting() + "\":\"N\"}'");
    }
}
