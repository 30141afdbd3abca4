package io.quorate.apps.abci.monitor;

import io.quorate.apps.abci.core.AdapterFinding;
import io.quorate.apps.abci.core.AdapterStatus;
import io.quorate.apps.abci.proto.AdapterProto.AbciBlock;
import io.quorate.apps.abci.proto.AdapterProto.EntryOutcome;
import io.quorate.apps.abci.proto.AdapterProto.EntryRecord;
import io.quorate.apps.abci.runtime.AdapterService;
import io.quorate.node.log.LogRateLimit;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.event.Level;

/** Writes the adapter's log. An adapter that works well writes nothing. Thread-safe. */
final class AdapterLogLines implements AdapterService.Listener {
    private static final int LINES_PER_MINUTE = 5;

    private final String attestedLog;
    private final BiConsumer<Level, String> log;
    private final LogRateLimit limit;

    /** The text that was last logged for each finding that lasts. */
    private final Map<AdapterFinding.Code, String> shown = new EnumMap<>(AdapterFinding.Code.class);

    /** Apart from the other limit, because a finding that is held back is offered again, and so cannot be counted. */
    private final LogRateLimit findingLimit;

    private boolean shownReady;

    /** Until the first {@link #catchUp}, or readiness. The findings that every start has are not logged meanwhile. */
    private boolean starting = true;

    AdapterLogLines(String attestedLog, BiConsumer<Level, String> log, LongSupplier nanoClock) {
        this.attestedLog = attestedLog;
        this.log = log;
        this.limit = new LogRateLimit(LINES_PER_MINUTE, Duration.ofMinutes(1), nanoClock);
        this.findingLimit = new LogRateLimit(LINES_PER_MINUTE, Duration.ofMinutes(1), nanoClock);
    }

    /** Makes up for what the limits have held back. */
    synchronized void catchUp(Supplier<AdapterStatus> status) {
        starting = false;
        changed(status.get());
        limit.summarize("the metrics count them all", line -> log.accept(Level.INFO, line));
    }

    @Override
    public synchronized void changed(AdapterStatus status) {
        for (AdapterFinding.Code code : List.copyOf(shown.keySet())) {
            if (status.findings().stream().noneMatch(finding -> finding.code() == code)) {
                shown.remove(code);
                log.accept(Level.INFO, "the finding " + code.label() + " has ended");
            }
        }
        for (AdapterFinding finding : status.findings()) {
            AdapterFinding.Code code = finding.code();
            boolean expected = starting
                    && (code == AdapterFinding.Code.APPLICATION_LOST || code == AdapterFinding.Code.CATCHING_UP);
            if (!expected && !finding.text().equals(shown.get(code)) && findingLimit.tryLog(code.label())) {
                shown.put(code, finding.text());
                shownReady &= code.impact() == AdapterFinding.Impact.WARNING;
                log.accept(level(code), code.label() + ": " + finding.text() + "; " + finding.remedy(attestedLog));
            }
        }
        if (!shownReady && status.notReady().isEmpty()) {
            shownReady = true;
            starting = false;
            log.accept(Level.INFO, "ready at height " + status.state().getHeight());
        }
    }

    private static Level level(AdapterFinding.Code code) {
        return switch (code) {
            case CATCHING_UP -> Level.INFO;
            case APPLICATION_LOST -> Level.WARN; // also at a planned restart
            default -> code.impact() == AdapterFinding.Impact.STOPPED ? Level.ERROR : Level.WARN;
        };
    }

    @Override
    public void committed(AbciBlock block) {
        if (block.getResults().getValidatorUpdatesCount() > 0 && limit.tryLog("validator updates were ignored")) {
            log.accept(
                    Level.INFO,
                    "ignored the application's validator updates at height "
                            + block.getAfter().getHeight()
                            + ", because only the members change the validators; block_results shows them");
        }
    }

    @Override
    public void followed(EntryRecord entry) {
        String outcome = switch (entry.getOutcome()) {
            case MALFORMED -> "malformed";
            case REJECTED -> "rejected";
            case SKIPPED -> "skipped";
            default -> "";
        };
        // Each member has its own limit, so that it cannot hide the lines about another.
        if (!outcome.isEmpty() && limit.tryLog("entries of " + entry.getMember() + " were " + outcome)) {
            log.accept(
                    entry.getOutcome() == EntryOutcome.SKIPPED ? Level.INFO : Level.WARN,
                    "entry " + entry.getIndex() + " of " + entry.getMember() + " was " + outcome
                            + ", and makes no block");
        }
    }

    @Override
    public void dropped(int count, String reason) {
        if (limit.tryLog("transactions were dropped")) {
            log.accept(
                    Level.INFO,
                    "dropped " + count + (count == 1 ? " transaction" : " transactions") + " from the pool: " + reason);
        }
    }
}
