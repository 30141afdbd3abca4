package io.quorate.apps.abci.monitor;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.apps.abci.core.AdapterFinding;
import io.quorate.apps.abci.core.AdapterStatus;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.EntryOutcome;
import io.quorate.apps.abci.proto.AdapterProto.EntryRecord;
import io.quorate.apps.abci.runtime.AdapterService;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** The metrics {@code abci_*}. All series exist from the start. Thread-safe. */
final class AdapterMetrics implements AdapterService.Listener {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Map<EntryOutcome, Counter> entries = new EnumMap<>(EntryOutcome.class);
    private final Counter succeeded = transactions("ok");
    private final Counter failed = transactions("failed");
    private final Counter dropped =
            counter("dropped.transactions", "Checked transactions that left the pool without being executed");
    private final Counter updates =
            counter("validator.updates", "Validator updates of the application, which are never applied");
    private final Supplier<AdapterStatus> status;

    AdapterMetrics(Supplier<AdapterStatus> status) {
        this.status = status;
        gauge(
                "height",
                "The height that the application has committed",
                now -> now.state().getHeight());
        gauge(
                "index",
                "The last entry that this copy has dealt with",
                now -> now.state().getIndex());
        gauge(
                "lag.entries",
                "Known entries that this copy has not dealt with yet",
                now -> now.newest() - now.state().getIndex());
        gauge("agreed.index", "The latest entry after which this copy had the agreed state", AdapterStatus::agreed);
        gauge("pool.transactions", "Transactions that wait for their execution", AdapterStatus::pooled);
        gauge(
                "ready",
                "1 if the adapter takes transactions",
                now -> now.notReady().isEmpty() ? 1 : 0);
        for (AdapterFinding.Code code : AdapterFinding.Code.values()) {
            gauge(
                    "finding",
                    "1 while the adapter has this finding",
                    now -> now.findings().stream().anyMatch(finding -> finding.code() == code) ? 1 : 0,
                    "code",
                    code.label());
        }
        for (EntryOutcome outcome : EnumSet.complementOf(EnumSet.of(EntryOutcome.UNRECOGNIZED))) {
            String label = outcome.name().toLowerCase(Locale.ROOT);
            entries.put(outcome, counter("entries", "Entries dealt with, including replays", "outcome", label));
        }
    }

    @Override
    public void committed(AbciBlock block) {
        block.getResults()
                .getTxResultsList()
                .forEach(result -> (result.getCode() == 0 ? succeeded : failed).increment());
        updates.increment(block.getResults().getValidatorUpdatesCount());
    }

    @Override
    public void followed(EntryRecord entry) {
        Objects.requireNonNull(entries.get(entry.getOutcome())).increment();
    }

    @Override
    public void dropped(int count, String reason) {
        dropped.increment(count);
    }

    String scrape() {
        return registry.scrape();
    }

    private Counter transactions(String result) {
        return counter("transactions", "Executed transactions, including replays", "result", result);
    }

    private Counter counter(String name, String help, String... tags) {
        return Counter.builder("abci." + name).description(help).tags(tags).register(registry);
    }

    private void gauge(String name, String help, ToLongFunction<AdapterStatus> value, String... tags) {
        Gauge.builder("abci." + name, () -> value.applyAsLong(status.get()))
                .description(help)
                .tags(tags)
                .register(registry);
    }
}
