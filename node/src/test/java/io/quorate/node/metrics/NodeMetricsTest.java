package io.quorate.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.version.BuildInfo;
import io.quorate.node.health.NodeSigning;
import io.quorate.protocol.types.Misbehaviour;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeMetricsTest {
    /** The metrics that dashboards may rely on. */
    private static final List<String> LISTED = List.of(
            "consensus_round_duration_seconds_bucket",
            "consensus_rounds_started_total",
            "consensus_rounds_completed_total",
            "byzantine_nodes_detected_total",
            "consensus_quorum_power",
            "consensus_quorum_size",
            "consensus_signing",
            "consensus_validator_silence_seconds",
            "clock_offset_seconds",
            "validator_clock_offset_seconds",
            "consensus_active_participants",
            "consensus_active_power",
            "partition_recovery_duration_seconds_bucket",
            "consensus_memory_usage_bytes",
            "finality_height",
            "finality_latency_seconds_bucket",
            "transaction_latency_seconds_bucket",
            "transactions_finalized_total",
            "vote_propagation_seconds_bucket",
            "consensus_view",
            "consensus_epoch",
            "consensus_nullified_views_total",
            "consensus_skipped_views_total",
            "consensus_vote_missing_total",
            "consensus_refused_votes_total",
            "consensus_inactive_validators",
            "mempool_transactions",
            "mempool_bytes",
            "unverified_bytes",
            "network_peers",
            "network_bytes_total",
            "gossip_duplicates_total",
            "peer_bans_total",
            "storage_sync_seconds_bucket",
            "storage_damaged_files",
            "storage_stall_seconds",
            "signature_verifications_total",
            "messages_dropped_total",
            "limit_exceeded_total",
            "jvm_memory_used_bytes",
            "process_cpu_usage");

    private static final int SCRAPES = 500;

    private final NodeMetrics metrics = MetricsFixture.metrics();

    /** Otherwise monitoring sees an outage now and then. */
    @Test
    void aScrapeSucceedsWhileSeriesAreReplaced() {
        AtomicBoolean scraped = new AtomicBoolean();
        CompletableFuture<Void> replacing = CompletableFuture.runAsync(() -> {
            while (!scraped.get()) {
                metrics.signing(NodeSigning.SIGNING);
                metrics.silence(Map.of("alice", Duration.ZERO, "bob", Duration.ofSeconds(1)));
            }
        });
        try {
            for (int i = 0; i < SCRAPES; i++) {
                assertThat(metrics.scrape()).contains("consensus_quorum_size");
            }
        } finally {
            scraped.set(true);
            replacing.join();
        }
    }

    @AfterEach
    void close() {
        metrics.close();
    }

    private String scrapeOfABusyNode() {
        metrics.validatorKnown("alice");
        metrics.signing(NodeSigning.AWAITING_QUORUM);
        metrics.silence(Map.of("dave", Duration.ofSeconds(42)));
        metrics.validatorClocks(Map.of("dave", Duration.ofMillis(5_200)));
        metrics.networkBytes("in", "vote", 100);
        metrics.signaturesVerified("ed25519", 1);
        metrics.roundsStarted.increment();
        metrics.roundsCompleted.increment();
        metrics.finalityLatency.record(Duration.ofMillis(40));
        metrics.byzantine.add(1, "Equivocation");
        return metrics.scrape();
    }

    @Test
    void everyListedMetricIsScraped() {
        assertThat(MetricsFixture.names(scrapeOfABusyNode())).containsAll(LISTED);
    }

    @Test
    void everyMetricHasAHelpLine() {
        String scrape = scrapeOfABusyNode();
        List<String> typed = scrape.lines()
                .filter(line -> line.startsWith("# TYPE "))
                .map(line -> line.split(" ", -1)[2])
                .toList();
        assertThat(typed).isNotEmpty();
        for (String name : typed) {
            assertThat(scrape).containsPattern("# HELP " + name + " \\S");
        }
    }

    @Test
    void theScrapeHasTheRecordedValues() {
        String scrape = scrapeOfABusyNode();
        assertThat(scrape)
                .contains("consensus_signing{reason=\"awaiting_quorum\"} 0.0\n")
                .contains("consensus_validator_silence_seconds{validator=\"dave\"} 42.0\n")
                .contains("validator_clock_offset_seconds{validator=\"dave\"} 5.2\n")
                .contains("network_bytes_total{direction=\"in\",message=\"vote\"} 100.0\n")
                .contains("consensus_vote_missing_total{validator=\"alice\"} 0.0\n")
                .contains("byzantine_nodes_detected_total{reason=\"Equivocation\"} 1.0\n")
                .contains("finality_latency_seconds_bucket{le=\"0.05\"} 1\n")
                .contains("network_peers{direction=\"outbound\"} 2.0\n")
                .contains("finality_height 7.0\n");
    }

    /** Without a series at zero, the alert EvidenceSeen would miss the first fault of each kind. */
    @Test
    void everyFaultReasonStartsAtZero() {
        assertThat(metrics.scrape().lines().filter(line -> line.startsWith("byzantine_nodes_detected_total{")))
                .containsExactlyInAnyOrder(
                        "byzantine_nodes_detected_total{reason=\"Equivocation\"} 0.0",
                        "byzantine_nodes_detected_total{reason=\"InvalidProposal\"} 0.0",
                        "byzantine_nodes_detected_total{reason=\"Collusion\"} 0.0");
        List<String> evidence =
                Arrays.stream(Misbehaviour.values()).map(Misbehaviour::label).toList();
        assertThat(evidence).isSubsetOf("Equivocation", "InvalidProposal", "Collusion");
    }

    @Test
    void labelsAreCapped() {
        for (int i = 0; i < 1_000; i++) {
            metrics.votesMissing.add(1, "v" + i);
        }
        long series = metrics.scrape()
                .lines()
                .filter(line -> line.startsWith("consensus_vote_missing_total{"))
                .count();
        assertThat(series).isLessThanOrEqualTo(129);
        assertThat(metrics.scrape()).contains("consensus_vote_missing_total{validator=\"other\"} 872.0\n");
    }

    @Test
    @Tag("full")
    void promtoolAcceptsTheScrape(@TempDir Path directory) throws Exception {
        Path promtool = Path.of("/usr/bin/promtool");
        Assumptions.assumeTrue(Files.isExecutable(promtool), "Debian's package prometheus is not installed");
        Path scrape = Files.writeString(directory.resolve("scrape"), scrapeOfABusyNode());
        Path report = directory.resolve("report");
        Process check = new ProcessBuilder(promtool.toString(), "check", "metrics")
                .redirectInput(scrape.toFile())
                .redirectErrorStream(true)
                .redirectOutput(report.toFile())
                .start();
        assertThat(check.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(Files.readString(report, StandardCharsets.UTF_8)).isEmpty();
        assertThat(check.exitValue()).isZero();
    }

    @Test
    void theBuildIsInTheLabelsOfAGauge() {
        assertThat(metrics.scrape())
                .contains("quorate_build_info{commit=\"" + BuildInfo.CURRENT.commit() + "\",version=\""
                        + BuildInfo.CURRENT.version() + "\"} 1");
    }

    /** Temporary directories in memory, which is another volume than that of the default ones. */
    static final class InMemory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            return Files.createTempDirectory(Path.of("/dev/shm"), "quorate");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"db", "journal", "snapshots"})
    @EnabledOnOs(OS.LINUX)
    void aDirectoryOnAnotherVolumeHasDiskMetricsOfItsOwn(
            String name, @TempDir Path base, @TempDir(factory = InMemory.class) Path volume) throws IOException {
        Files.createDirectory(base.resolve("net"));
        Path link = Files.createSymbolicLink(base.resolve(name), volume);

        try (NodeMetrics linked = new NodeMetrics(base)) {
            assertThat(linked.registry().get("disk.free").gauges())
                    .extracting(gauge -> gauge.getId().getTag("path"))
                    .containsExactlyInAnyOrder(base.toString(), link.toString());
            assertThat(linked.registry()
                            .get("disk.total")
                            .tag("path", link.toString())
                            .gauge()
                            .value())
                    .isEqualTo((double) volume.toFile().getTotalSpace());
        }
    }
}
