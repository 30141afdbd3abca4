package io.quorate.cli.simulate;

import io.quorate.cli.terminal.Terminal;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.simulator.Simulation;
import io.quorate.simulator.report.Trace;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code quorate replay}: repeats a recorded simulation, and reports the first difference. */
@Command(
        name = "replay",
        header = "Replay a recorded simulation, and report the first difference.",
        description = {
            "",
            "FILE is a trace that quorate simulate wrote. A replay is exact with the build that wrote the trace.",
            "",
            "Exit status 1 if the run diverges from the trace.",
            ""
        },
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  quorate simulate --nodes 4 --faulty 1 --trace run.trace",
            "  quorate replay run.trace --stop-at 120"
        })
public final class ReplayCommand implements Callable<Integer> {
    private static final int MAX_LINE = 1 << 20;

    private final Terminal terminal;

    @Parameters(index = "0", paramLabel = "FILE", description = "A trace of quorate simulate.")
    private Path file = Path.of(".");

    @Option(names = "--stop-at", paramLabel = "N", description = "Print the events up to the Nth, and stop.")
    private Optional<Long> stopAt = Optional.empty();

    public ReplayCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        stopAt.filter(last -> last < 1).ifPresent(last -> {
            throw OperatorException.usage("replay: --stop-at " + last + ": must be at least 1");
        });
        try (BufferedReader recorded = Files.newBufferedReader(file)) {
            String head = line(recorded).orElse("");
            if (!head.startsWith(TraceFile.HEAD)) {
                throw OperatorException.failure(file + " is not a trace of quorate simulate");
            }
            return replay(command(head.substring(TraceFile.HEAD.length())), recorded);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Reads the next line that is not blank, without what an editor may add to its end. BufferedReader.readLine has no limit. */
    private static Optional<String> line(BufferedReader recorded) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = recorded.read(); next >= 0; next = recorded.read()) {
            if (next == '\n' && !line.toString().isBlank()) {
                break;
            }
            if (line.length() == MAX_LINE) {
                throw new IOException("a line is longer than " + MAX_LINE + " characters");
            }
            line.append((char) next);
        }
        return Optional.of(line.toString().strip()).filter(text -> !text.isEmpty());
    }

    private OperatorException unreadable(IOException e) {
        return OperatorException.failure("cannot read " + file + ": " + FileErrors.reason(e), e);
    }

    private SimulateCommand command(String options) {
        SimulateCommand command = new SimulateCommand(terminal);
        try {
            new CommandLine(command).parseArgs(options.split(" ", -1));
        } catch (ParameterException e) {
            throw OperatorException.failure("the first line of " + file + " has invalid options: " + e.getMessage());
        }
        return command;
    }

    private int replay(SimulateCommand command, BufferedReader recorded) {
        Comparison comparison = new Comparison(recorded);
        Trace trace = new Trace(comparison::take) {
            @Override
            public boolean hasSeenEnough() {
                return comparison.finished;
            }
        };
        Simulation.run(command.scenario(), List.of(trace), command.modules().setup());
        comparison.readFailure.ifPresent(e -> {
            throw unreadable(e);
        });
        if (comparison.different) {
            return 1;
        }
        if (!comparison.finished && comparison.next().isPresent()) {
            terminal.print("The run ended after " + comparison.count + " events, but the trace continues.");
            return 1;
        }
        terminal.print("The run matches the trace: " + comparison.count + " events.");
        return 0;
    }

    private final class Comparison {
        private final BufferedReader recorded;
        private long count;
        private boolean different;
        private boolean finished;
        private Optional<IOException> readFailure = Optional.empty();

        Comparison(BufferedReader recorded) {
            this.recorded = recorded;
        }

        void take(String line) {
            if (finished) {
                return;
            }
            count++;
            if (stopAt.isPresent()) {
                terminal.print(count + "  " + line);
            }
            Optional<String> expected = next();
            if (!expected.equals(Optional.of(line.strip()))) {
                terminal.print("Event " + count + " differs:");
                terminal.print("  recorded  " + expected.orElse("(end of trace)"));
                terminal.print("  replayed  " + line);
                different = true;
            }
            finished = different || stopAt.filter(last -> count >= last).isPresent();
        }

        Optional<String> next() {
            try {
                return line(recorded);
            } catch (IOException e) {
                // Reported after the run, because an observer must not stop the simulation.
                readFailure = Optional.of(e);
                finished = true;
                return Optional.empty();
            }
        }
    }
}
