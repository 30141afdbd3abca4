package io.quorate.cli.bench;

import io.quorate.cli.bench.BenchOptions.Pace;
import io.quorate.cli.bench.Measurement.Latency;
import io.quorate.cli.terminal.Columns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Formats the result of a run as JSON and as text.
 *
 * @param command the command line as typed
 * @param time start of the run
 */
record BenchReport(String command, Instant time, MachineInfo machineInfo, BenchOptions options, BenchRun.Finished run) {
    private static final Columns FIELDS = new Columns("%-13s %s");
    private static final JsonMapper MAPPER = new JsonMapper();
    private static final int SHORT_ID = 8;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double NANOS_PER_MILLI = 1e6;

    String json() {
        Measurement measured = run.measurement();
        ObjectNode out = MAPPER.createObjectNode();
        out.put("command", command).put("time", time.toString());
        out.putObject("machine")
                .put("cores", machineInfo.cores())
                .put("cpu", machineInfo.cpu())
                .put("jdk", machineInfo.jdk())
                .put("os", machineInfo.os());
        var nodes = out.put("chainId", run.chain()).putArray("nodes");
        options.nodes().forEach(node -> nodes.add(node.toString().replaceFirst("/$", "")));
        ObjectNode load = out.put("nodesUsed", run.nodes()).putObject("load");
        if (options.pace() instanceof Pace.Open open) {
            load.put("kind", "open").put("transactionsPerSecond", open.perSecond());
        } else {
            load.put("kind", "closed").put("clients", ((Pace.Closed) options.pace()).clients());
        }
        load.put("senders", options.senders())
                .put("operations", options.shape().operations())
                .put("keysPerSender", options.shape().keys())
                .put("valueBytes", options.shape().valueBytes())
                .put("nodeSigns", options.nodeSigns());
        run.transactionBytes().ifPresent(bytes -> load.put("transactionBytes", bytes));
        out.put("warmupSeconds", options.times().warmup().toNanos() / NANOS_PER_SECOND)
                .put("measuredSeconds", measured.nanos() / NANOS_PER_SECOND)
                .put("interrupted", run.interrupted());
        out.putObject("throughput")
                .put("transactionsPerSecond", rounded(measured.perSecond()))
                .put(
                        "operationsPerSecond",
                        rounded(measured.perSecond() * options.shape().operations()))
                .put("longestGapMillis", rounded(measured.gapNanos() / NANOS_PER_MILLI));
        run.compilation()
                .ifPresent(compilation -> out.putObject("compilation")
                        .put("percentOfTime", rounded(compilation.percent()))
                        .put("warmingUp", compilation.isWarmingUp()));
        put(out.putObject("latencyMillis"), measured.latency());
        put(out.putObject("failureLatencyMillis"), measured.failureLatency());
        Measurement.Counts counts = measured.counts();
        out.putObject("transactions")
                .put("sent", counts.sent())
                .put("final", counts.finals())
                .put("finalWhileMeasured", counts.finalsInTime())
                .put("failed", measured.failed())
                .put("pending", counts.pending())
                .put("unsent", counts.unsent());
        ObjectNode errors = out.putObject("errors");
        measured.errors().forEach(errors::put);
        return out.toPrettyString();
    }

    private static void put(ObjectNode out, Latency latency) {
        out.put("count", latency.count())
                .put("mean", rounded(latency.mean()))
                .put("p50", latency.p50())
                .put("p90", latency.p90())
                .put("p99", latency.p99())
                .put("p99.9", latency.p999())
                .put("max", latency.max());
    }

    private static double rounded(double value) {
        return Math.round(value * 1_000) / 1_000.0;
    }

    List<String> lines() {
        Measurement measured = run.measurement();
        Measurement.Counts counts = measured.counts();
        List<String> out = new ArrayList<>();
        out.add(line(
                "load",
                "%s, %d operation(s) of %d B per %s",
                load(),
                options.shape().operations(),
                options.shape().valueBytes(),
                options.nodeSigns()
                        ? "call of kv.put, counted as a transaction"
                        : "transaction of " + run.transactionBytes().orElseThrow() + " B"));
        out.add(line("network", "%d node(s), chain %s", run.nodes(), run.chain().substring(0, SHORT_ID)));
        out.add(line(
                "measured",
                "%.1f s after %.1f s of warm-up%s",
                measured.nanos() / NANOS_PER_SECOND,
                options.times().warmup().toNanos() / NANOS_PER_SECOND,
                run.interrupted() ? " (interrupted)" : ""));
        out.add(line(
                "throughput",
                "%.1f transactions/s final, %.1f operations/s; longest gap %.1f ms",
                measured.perSecond(),
                measured.perSecond() * options.shape().operations(),
                measured.gapNanos() / NANOS_PER_MILLI));
        run.compilation().filter(Compilation::isWarmingUp).ifPresent(compilation -> {
            out.add(line(
                    "not warm",
                    "Java was still compiling a node's code (compile time: %.0f %% of the measured time).",
                    compilation.percent()));
            out.add(line("", "For the figures of warm nodes, repeat the run with a longer --warmup, such as 5m."));
        });
        out.add(line("latency, ms", "%9s %9s %9s %9s %9s %9s", "mean", "p50", "p90", "p99", "p99.9", "max"));
        out.add(line("", measured.latency()));
        if (measured.failureLatency().count() > 0) {
            out.add(line("of failures", measured.failureLatency()));
        }
        out.add(line(
                "transactions",
                "sent %d, final %d, failed %d, still pending %d, never sent %d",
                counts.sent(),
                counts.finals(),
                measured.failed(),
                counts.pending(),
                counts.unsent()));
        measured.errors().forEach((kind, count) -> out.add(line("error", "%s %d", kind, count)));
        out.add(line(
                "machine",
                "%d cores, %s, %s, %s",
                machineInfo.cores(),
                machineInfo.cpu(),
                machineInfo.jdk(),
                machineInfo.os()));
        return out;
    }

    private static String line(String name, Latency latency) {
        return line(
                name,
                "%9.2f %9.2f %9.2f %9.2f %9.2f %9.2f",
                latency.mean(),
                latency.p50(),
                latency.p90(),
                latency.p99(),
                latency.p999(),
                latency.max());
    }

    private String load() {
        if (options.pace() instanceof Pace.Open open) {
            return String.format(
                    Locale.ROOT, "open loop, %.1f transactions/s, %d sender(s)", open.perSecond(), options.senders());
        }
        return String.format(Locale.ROOT, "closed loop, %d client(s)", ((Pace.Closed) options.pace()).clients());
    }

    private static String line(String name, String format, Object... values) {
        return FIELDS.row(name, String.format(Locale.ROOT, format, values));
    }

    /** Explains why no transaction became final. */
    String failure() {
        Measurement measured = run.measurement();
        String kinds = measured.errors().entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue())
                .collect(Collectors.joining(", "));
        return "no transaction was finalized: " + measured.counts().sent() + " sent, "
                + measured.counts().pending() + " still pending" + (kinds.isEmpty() ? "" : ", errors: " + kinds)
                + "; check the chain with quorate status";
    }
}
