package io.quorate.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.network.transport.Clocks;
import io.quorate.node.config.Chains;
import io.quorate.node.health.ValidatorNames;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.Resource;
import io.quorate.protocol.limits.ResourceScope;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.MessageKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

public class InstrumentationTest {
    public static Instrumentation instruments() {
        Genesis dev = Chains.load("dev");
        ValidatorNames names =
                new ValidatorNames(dev, epoch -> Optional.of(dev.validators()), () -> key -> Optional.empty());
        return new Instrumentation(names, Path.of("."));
    }

    /** Prometheus's {@code rate} and {@code increase} miss the event with which a series appears. */
    @Test
    void everyCounterHasItsSeriesAtZeroBeforeTheFirstEvent() {
        try (Instrumentation instruments = instruments()) {
            instruments.validatorsChanged(Chains.load("dev").validators());
            SignatureScheme votes = instruments.counted(Chains.votes(Chains.load("local4-pq")));
            NodeMetrics metrics = instruments.metrics();
            List<String> before = counters(metrics);
            assertThat(before).allMatch(sample -> sample.endsWith(" 0.0"));

            metrics.signaturesVerified(votes.id(), 1);
            List.of(metrics.invalidProposals, metrics.votesMissing, metrics.skippedViews)
                    .forEach(counter -> counter.add(1, "alice"));
            for (MessageKind kind : MessageKind.values()) {
                metrics.networkBytes("in", kind.label(), 1);
                metrics.networkBytes("out", kind.label(), 1);
            }
            for (Resource resource : Resource.values()) {
                Stream.of(ResourceScope.NODE, ResourceScope.nodesOf("bob"), ResourceScope.LOCAL)
                        .forEach(scope -> metrics.limitExceeded(resource, scope.branch(), 1));
            }

            assertThat(counters(metrics)).hasSameSizeAs(before).noneMatch(sample -> sample.contains("\"other\""));
        }
    }

    private static List<String> counters(NodeMetrics metrics) {
        return metrics.scrape()
                .lines()
                .filter(line -> line.matches("(?!jvm_)\\w+_total[{ ].*"))
                .toList();
    }

    @Test
    void theNumberOfDuplicatesIsAddedAsADifference() {
        try (Instrumentation instruments = instruments()) {
            instruments.reportDuplicates(3);
            instruments.reportDuplicates(5);
            assertThat(instruments.metrics().scrape()).contains("gossip_duplicates_total 5.0");
        }
    }

    @Test
    void exceededLimitsAreAddedAsADifferenceByResourceAndBranch() {
        LimitTree limits = new LimitTree(Clocks.system());
        try (Instrumentation instruments = instruments()) {
            for (String member : List.of("bob", "eve")) {
                limits.capacity(Resource.SEND_QUEUE).reserve(ResourceScope.nodesOf(member), 1 << 30);
                instruments.report(limits);
            }
            assertThat(instruments.metrics().scrape())
                    .contains("limit_exceeded_total{resource=\"send_queue\",scope=\"members\"} 2.0");
        }
    }

    @Test
    void theNumberOfDroppedMessagesIsAddedAsADifference() {
        try (Instrumentation instruments = instruments()) {
            assertThat(instruments.metrics().scrape()).contains("messages_dropped_total{queue=\"replica\"} 0.0");
            instruments.reportDropped(3, 0);
            instruments.reportDropped(5, 1);
            assertThat(instruments.metrics().scrape())
                    .contains("messages_dropped_total{queue=\"verifier\"} 5.0")
                    .contains("messages_dropped_total{queue=\"replica\"} 1.0");
        }
    }
}
