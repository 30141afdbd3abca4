package io.quorate.cli.simulate;

import io.quorate.cli.terminal.Draft;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.report.Trace;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** Writes a simulation's trace: the options that reproduce the run, then one line for each event. */
final class TraceFile {
    /** Start of the first line. The options follow. */
    static final String HEAD = "quorate simulate ";

    private TraceFile() {}

    /** Traces a run, and returns its result. If the simulator itself fails, the trace ends there. */
    static <T> T write(Path path, List<String> options, Function<RunObserver, T> run) {
        return FileErrors.explain("cannot write the trace to " + path, () -> {
            try (Draft draft = Draft.replacing(path);
                    PrintWriter out = new PrintWriter(Files.newBufferedWriter(draft.path()))) {
                out.println(HEAD + String.join(" ", options));
                boolean isAborted = false;
                try {
                    return run.apply(new Trace(out::println));
                } catch (OperatorException e) {
                    isAborted = true;
                    throw e;
                } finally {
                    if (!isAborted) {
                        publish(draft, out);
                    }
                }
            }
        });
    }

    private static void publish(Draft draft, PrintWriter out) throws IOException {
        if (out.checkError()) {
            throw new IOException("its disk is full, or has failed");
        }
        draft.publish();
    }
}
