package io.quorate.apps.abci.monitor;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.api.json.Json;
import io.quorate.apps.abci.core.AdapterFinding;
import io.quorate.apps.abci.core.AdapterStatus;
import io.quorate.apps.abci.runtime.AdapterService;
import io.quorate.network.http.HttpAnswer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Observes an adapter, for its log and for the pages {@code /ready}, {@code /findings} and {@code /metrics}.
 * Thread-safe.
 */
public final class AdapterMonitor {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.abci");
    private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";

    private final AdapterService adapter;
    private final String attestedLog;
    private final AdapterMetrics metrics;
    private final AdapterLogLines lines;

    /**
     * Begins to listen to an adapter that has not been started yet.
     *
     * @param attestedLog its log, as {@code @NAME}
     */
    public AdapterMonitor(AdapterService adapter, String attestedLog) {
        this.adapter = adapter;
        this.attestedLog = attestedLog;
        this.lines = new AdapterLogLines(
                attestedLog, (level, line) -> LOG.atLevel(level).log(line), System::nanoTime);
        this.metrics = new AdapterMetrics(adapter::status);
        adapter.listen(metrics);
        adapter.listen(lines);
    }

    /** Logs what has been held back. Call it every few seconds. */
    public void tick() {
        lines.catchUp(adapter::status);
    }

    /** The page at a path; empty if there is none. */
    public Optional<Supplier<HttpAnswer>> page(String path) {
        return switch (path) {
            case "/ready" -> Optional.of(this::ready);
            case "/findings" -> Optional.of(this::findings);
            case "/metrics" -> Optional.of(this::metrics);
            default -> Optional.empty();
        };
    }

    private HttpAnswer ready() {
        return adapter.status()
                .notReady()
                .map(finding -> HttpAnswer.text(
                        HttpResponseStatus.SERVICE_UNAVAILABLE, finding.code().label() + ": " + finding.text()))
                .orElseGet(() -> HttpAnswer.text(HttpResponseStatus.OK, "ready"));
    }

    private HttpAnswer findings() {
        AdapterStatus status = adapter.status();
        ObjectNode page = Json.object();
        ArrayNode findings = page.putArray("findings");
        for (AdapterFinding finding : status.findings()) {
            findings.addObject()
                    .put("code", finding.code().label())
                    .put("text", finding.text())
                    .put("remedy", finding.remedy(attestedLog));
        }
        page.put("height", status.state().getHeight())
                .put("index", status.state().getIndex())
                .put("newest", status.newest())
                .put("agreed", status.agreed());
        return HttpAnswer.json(HttpResponseStatus.OK, Json.printable(page).getBytes(StandardCharsets.UTF_8));
    }

    private HttpAnswer metrics() {
        return HttpAnswer.of(HttpResponseStatus.OK, PROMETHEUS, metrics.scrape().getBytes(StandardCharsets.UTF_8));
    }
}
