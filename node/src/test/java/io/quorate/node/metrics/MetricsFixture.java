package io.quorate.node.metrics;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.GovernanceAnswers.Upgrade;
import io.quorate.chain.staking.ValidatorAccount;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.node.health.CertificateStatus;
import io.quorate.node.health.DiskHealth;
import io.quorate.node.health.Headroom;
import io.quorate.node.health.NodeSigning;
import io.quorate.node.health.SnapshotProgress;
import io.quorate.node.rpc.RpcHarness;
import io.quorate.protocol.types.VotingPower;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Creates metrics whose gauges are constant. */
public final class MetricsFixture {
    private static final String UPGRADE = "{\"proposal\":\"" + "00".repeat(32) + "\"," + """
            "name": "two", "timeMillis": 1, "protocolVersion": 2, "modules": [],
            "ready": {"given": [], "missing": [{"member": "alice", "power": 1}], "power": 0, "quorumPower": 1}}
            """;

    private MetricsFixture() {}

    static NodeMetrics metrics() {
        NodeMetrics metrics = new NodeMetrics(Path.of("."));
        metrics.show(new Levels(
                () -> 7,
                () -> 1,
                () -> 8,
                () -> 1,
                () -> 2,
                () -> 0,
                () -> 3,
                () -> 300,
                () -> 1,
                () -> 2,
                () -> 1_000,
                () -> 0,
                () -> 0));
        metrics.showOverdue(() -> false);
        metrics.showDisk(() -> DiskHealth.GOOD);
        metrics.showSnapshots(() -> 0, () -> 0, () -> 0);
        SnapshotMetrics.show(new SnapshotProgress(() -> 0), metrics.registry());
        metrics.showDatabase(() -> 0, () -> 0);
        return metrics;
    }

    /** A scrape in which each labelled metric has a series, as one without series is not exported. */
    public static String scrapeOfAll(Consumer<NodeMetrics> applications) {
        try (NodeMetrics metrics = metrics()) {
            metrics.validatorKnown("alice");
            metrics.signaturesVerified("ed25519", 0);
            metrics.signing(NodeSigning.AWAITING_QUORUM);
            metrics.silence(Map.of("alice", Duration.ZERO));
            metrics.validatorClocks(Map.of("alice", Duration.ZERO));
            metrics.upgrade(Optional.of(Json.parse(RpcHarness.parse(UPGRADE), Upgrade.class)));
            CertificateStatus.Limit limit = new CertificateStatus.Limit(Instant.EPOCH, "the TLS certificate");
            metrics.showCertificate(() -> new CertificateStatus(limit, limit, false));
            applications.accept(metrics);
            metrics.stakes(Map.of("alice", ValidatorAccount.outside(PublicKey.of(new byte[] {1}), VotingPower.NONE)));
            metrics.headroom(List.of(Headroom.ofDisk(100, 50, 10, false)));
            return metrics.scrape();
        }
    }

    /** The names of all metrics and of their samples, such as {@code ..._count}. */
    static Set<String> names(String scrape) {
        Set<String> names = new TreeSet<>();
        scrape.lines().forEach(line -> {
            String[] words = line.split("[ {]", -1);
            names.add(line.startsWith("#") ? words[2] : words[0]);
        });
        return names;
    }
}
