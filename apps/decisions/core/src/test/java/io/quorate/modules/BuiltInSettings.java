package io.quorate.modules;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.decisions.execution.QuorumModule;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.values.KvModule;
import io.quorate.protocol.types.ModuleSpec;
import java.time.Duration;
import java.util.List;

/** The settings of both built-in modules, for tests. */
record BuiltInSettings(long openDecisions, long keys, long bytes, Duration retention, List<Weight> weights) {
    static final BuiltInSettings DEFAULT =
            new BuiltInSettings(100_000, 1_000_000, 1L << 30, Duration.ofDays(7), List.of());

    record Weight(PublicKey key, long weight) {}

    List<ModuleSpec> modules() {
        QuorumProto.Settings.Builder quorum = QuorumProto.Settings.newBuilder()
                .setMaxOpenDecisions(openDecisions)
                .setMaxBytes(bytes)
                .setRetentionMillis(retention.toMillis());
        weights.forEach(granted ->
                quorum.addWeightsBuilder().setAccount(granted.key().toHex()).setWeight(granted.weight()));
        return List.of(
                QuorumModule.SCHEMA.spec(quorum.build()),
                KvModule.SCHEMA.spec(KvProto.Settings.newBuilder()
                        .setMaxKeys(keys)
                        .setMaxBytes(bytes)
                        .build()));
    }
}
