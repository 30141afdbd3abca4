package io.quorate.node.health;

import io.quorate.chain.ModuleErrors;
import io.quorate.network.memory.BoundedMap;
import io.quorate.protocol.port.ExecutionTimer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Names the module, the transaction and its member if an execution outlasts a view, meets an error of the JVM, or ends
 * the process. Like {@link DiskMonitor} it counts samples and reads no clock, so a pause of the whole process is blamed
 * on no module. One thread samples; any thread may execute or read, and none waits for an execution.
 */
public final class ExecutionMonitor implements ExecutionTimer, ModuleErrors {
    /** How long an incident is reported after its end. */
    private static final Duration RETENTION = Duration.ofMinutes(10);

    /** Beyond this number the oldest incident is forgotten. */
    private static final int MAX_INCIDENTS = 8;

    private static final String REPORT = "tell the module's authors, and have the members upgrade it";
    private static final String PAGE = " (docs/reference/findings.md, A faulty module)";

    private final ExecutionTimer laps;
    private final Optional<ExecutionMarks> marks;

    /** The tasks that are running. One that finds no free slot is not watched. */
    private final AtomicReferenceArray<@Nullable Run> running = new AtomicReferenceArray<>(ExecutionMarks.SLOTS);

    // guarded by this
    private final Map<String, Incident> incidents = BoundedMap.fifo(MAX_INCIDENTS);
    private List<Seen> seen = List.of();
    private Duration sampled = Duration.ZERO;

    /**
     * A finding for the log.
     *
     * @param subject is equal for repetitions of one problem, whichever transaction causes them
     * @param thread the thread that is stuck, if it still is
     */
    public record Notice(String subject, Finding finding, Optional<Thread> thread) {}

    private record Run(Thread thread, Task task) {
        /** The tasks of a block count as one execution, which may be slow although none of them is. */
        @SuppressWarnings("ReferenceEquality") // an equal task or block is another execution
        boolean continues(Run earlier) {
            return task == earlier.task
                    || (task.block().isPresent()
                            && task.block().get() == earlier.task.block().orElse(null));
        }

        String subject(String problem) {
            return problem + " " + task.kind() + " " + task.modules().get();
        }
    }

    private record Seen(Run run, Duration age, boolean overdue) {
        Notice going() {
            String text = "this node has been executing for " + age.toSeconds()
                    + " s, which is longer than a view, and is now in " + TaskText.of(run.task());
            Finding found = run.task().block().isPresent()
                    ? FindingCode.STUCK.found(
                            text,
                            "if this lasts, waiting does not help: the module probably loops, and the log shows where. Stop"
                                    + " such calls, restart the node, " + REPORT + PAGE)
                    : FindingCode.MODULE.found(text, REPORT + "; only a restart ends this execution" + PAGE);
            return new Notice(run.subject("going"), about(found, run.task()), Optional.of(run.thread()));
        }

        Notice ended() {
            Finding found = FindingCode.MODULE.found(
                    "an execution took " + age.toSeconds() + " s, which is longer than a view, and was last seen in "
                            + TaskText.of(run.task()),
                    "check whether this machine or its disk is too slow; otherwise " + REPORT + PAGE);
            return new Notice(run.subject("ended"), about(found, run.task()), Optional.empty());
        }
    }

    /** @param at the sampled time when it happened */
    private record Incident(Notice notice, Duration at) {}

    /**
     * Creates the monitor of a node that has just started.
     *
     * @param laps measures the transactions of blocks
     * @param marks if present, the next process learns what this one was executing at its end
     */
    public ExecutionMonitor(ExecutionTimer laps, Optional<ExecutionMarks> marks) {
        this.laps = laps;
        this.marks = marks;
        marks.map(ExecutionMarks::interrupted).orElse(List.of()).forEach(this::rememberInterrupted);
    }

    private void rememberInterrupted(String task) {
        Finding found = FindingCode.MODULE.found(
                "the previous process of this node ended in the midst of " + task,
                "if it exited with status 3 and an OutOfMemoryError, the module probably allocates too much: stop such"
                        + " calls, " + REPORT + ". A kill or a power failure can interrupt any module" + PAGE);
        remember(new Notice(task, found, Optional.empty()));
    }

    @Override
    public Laps start() {
        return laps.start();
    }

    @Override
    public Running begin(Task task) {
        Run run = new Run(Thread.currentThread(), task);
        Optional<String> text = marks.map(any -> TaskText.of(task));
        // The first slot is kept for blocks, so that no number of queries can hide one.
        int first = task.block().isPresent() ? 0 : 1;
        for (int slot = first; slot < running.length(); slot++) {
            if (running.get(slot) == null && running.compareAndSet(slot, null, run)) {
                int taken = slot;
                marks.ifPresent(file -> file.mark(taken, text.orElseThrow()));
                return () -> end(taken);
            }
        }
        return () -> {};
    }

    private void end(int slot) {
        marks.ifPresent(file -> file.erase(slot));
        running.setRelease(slot, null);
    }

    /** Any other exception is a result of its call, and the sender learns of it. */
    @Override
    public void onException(String module, String method, Throwable exception) {
        if (exception instanceof VirtualMachineError) {
            Optional<Task> task = runs().filter(run -> run.thread().equals(Thread.currentThread()))
                    .map(Run::task)
                    .findFirst();
            // The error's class and message may be the module's own words.
            String error = switch (exception) {
                case OutOfMemoryError _ -> "ran out of memory";
                case StackOverflowError _ -> "overflowed the stack";
                default -> "met an error of the JVM";
            };
            Finding found = FindingCode.MODULE.found(
                    "module " + module + " " + error + " in " + method
                            + task.map(known -> ", during " + TaskText.of(known))
                                    .orElse(""),
                    "the log has the stack trace; " + REPORT + PAGE);
            remember(new Notice(
                    module + "." + method,
                    task.map(known -> about(found, known)).orElse(found),
                    Optional.empty()));
        }
    }

    private static Finding about(Finding found, Task task) {
        return found.about(task.member().stream().toList());
    }

    private Stream<Run> runs() {
        return IntStream.range(0, running.length()).boxed().flatMap(slot -> Stream.ofNullable(running.get(slot)));
    }

    private synchronized void remember(Notice notice) {
        incidents.put(notice.subject(), new Incident(notice, sampled));
    }

    /**
     * Samples the running tasks. Call it every {@link DiskMonitor#INTERVAL}.
     *
     * @param view the timeout of the current view
     */
    public synchronized void sample(Duration view) {
        sampled = sampled.plus(DiskMonitor.INTERVAL);
        incidents.values().removeIf(old -> sampled.minus(old.at()).compareTo(RETENTION) > 0);
        List<Seen> before = new ArrayList<>(seen);
        List<Seen> now = new ArrayList<>();
        for (Run run : runs().toList()) {
            Optional<Seen> earlier =
                    before.stream().filter(one -> run.continues(one.run())).findFirst();
            earlier.ifPresent(before::remove);
            Duration age =
                    earlier.map(one -> one.age().plus(DiskMonitor.INTERVAL)).orElse(Duration.ZERO);
            now.add(new Seen(run, age, earlier.filter(Seen::overdue).isPresent() || age.compareTo(view) >= 0));
        }
        before.stream().filter(Seen::overdue).map(Seen::ended).forEach(this::remember);
        seen = now;
    }

    /** What is stuck as of the last sample, and the recent incidents. */
    public synchronized List<Notice> notices() {
        return Stream.concat(
                        seen.stream().filter(Seen::overdue).limit(MAX_INCIDENTS).map(Seen::going),
                        incidents.values().stream().map(Incident::notice))
                .toList();
    }

    public List<Finding> findings() {
        return notices().stream().map(Notice::finding).toList();
    }
}
