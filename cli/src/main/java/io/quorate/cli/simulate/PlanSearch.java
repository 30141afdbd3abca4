package io.quorate.cli.simulate;

import io.quorate.api.json.Json;
import io.quorate.cli.terminal.Draft;
import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.FileErrors;
import io.quorate.simulator.fleet.AttackSearch;
import io.quorate.simulator.fleet.Harm;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Searches for attacks for a given time. Prints each plan that breaks a check, and at the end those that came closest. */
final class PlanSearch {
    private static final long PROGRESS_NANOS = Duration.ofSeconds(30).toNanos();

    /** One fault of the node has many plans, so further finds would say little. */
    private static final int MAX_FINDS = 10;

    private final Terminal terminal;
    private final boolean json;
    private final Optional<Path> keep;
    private final long start = System.nanoTime();

    // guarded by this
    private final List<AttackSearch.Find> finds = new ArrayList<>();
    private long nextLine = start + PROGRESS_NANOS;

    PlanSearch(Terminal terminal, boolean json, Optional<Path> keep) {
        this.terminal = terminal;
        this.json = json;
        this.keep = keep;
    }

    /** Returns 1 if a plan has broken a check, otherwise 0. */
    int run(AttackSearch search, int jobs, BooleanSupplier condition) throws InterruptedException {
        keep.ifPresent(directory ->
                FileErrors.explain("cannot create " + directory, () -> Files.createDirectories(directory)));
        search.run(jobs, () -> goesOn(search) && condition.getAsBoolean(), this::found);
        return end(search);
    }

    private synchronized boolean goesOn(AttackSearch search) {
        if (!json && System.nanoTime() - nextLine > 0) {
            nextLine = System.nanoTime() + PROGRESS_NANOS;
            terminal.print(progress(search));
        }
        return finds.size() < MAX_FINDS;
    }

    private synchronized String progress(AttackSearch search) {
        return String.format(
                Locale.ROOT,
                "%6.0f s   %d plans   %d failures",
                (System.nanoTime() - start) / 1e9,
                search.runs(),
                finds.size());
    }

    private synchronized void found(AttackSearch.Find find) {
        finds.add(find);
        terminal.err()
                .println("FAILED " + find.violation().invariant().text() + ": "
                        + find.violation().getMessage());
        terminal.err()
                .println("It fails with " + find.repeated() + " of " + find.tried()
                        + " further seeds too. The plan, for --seed " + find.seed() + ":");
        terminal.err().print(find.plan().toString().indent(4));
        keep.ifPresent(directory -> {
            Path file = directory.resolve("seed-" + find.seed() + ".plan");
            FileErrors.explain(
                    "cannot write to " + file,
                    () -> Draft.replace(file, find.plan().toString().getBytes(StandardCharsets.UTF_8)));
            terminal.err().println("To repeat it: quorate simulate --plan " + file + " --seed " + find.seed());
        });
    }

    private synchronized int end(AttackSearch search) {
        ObjectNode report = Json.object().put("plans", search.runs());
        ArrayNode failures = report.putArray("failures");
        finds.forEach(find -> failures.addObject()
                .put("plan", find.plan().toString())
                .put("seed", find.seed())
                .put("what", find.violation().getMessage())
                .put("furtherSeeds", find.tried())
                .put("furtherFailures", find.repeated()));
        List<String> lines = new ArrayList<>(List.of(progress(search)));
        ArrayNode closest = report.putArray("closest");
        for (Harm.Measure measure : Harm.Measure.values()) {
            search.worst(measure).ifPresent(worst -> {
                closest.addObject()
                        .put("plan", worst.plan().toString())
                        .put("seed", worst.seed())
                        .put("what", measure.describe(worst.score()));
                lines.add(measure.describe(worst.score()) + " The plan, for --seed " + worst.seed() + ":");
                lines.add(worst.plan().toString().indent(4).stripTrailing());
            });
        }
        terminal.print(json ? report.toPrettyString() : String.join("\n", lines));
        return finds.isEmpty() ? 0 : 1;
    }
}
