package io.quorate.cli.simulate;

import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.report.Trace;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes a simulation's trace: the options that reproduce the run, then one line for each event. */
final class TraceFile implements AutoCloseable {
    /** Start of the first line. The options follow. */
    static final String HEAD = "quorate simulate ";

    private final Path path;
    private final PrintWriter out;

    TraceFile(Path path, List<String> options) {
        this.path = path;
        this.out = FileErrors.explain("cannot write to " + path, () -> new PrintWriter(Files.newBufferedWriter(path)));
        out.println(HEAD + String.join(" ", options));
    }

    RunObserver observer() {
        return new Trace(out::println);
    }

    @Override
    public void close() {
        boolean broken = out.checkError();
        out.close();
        if (broken) {
            throw OperatorException.failure("cannot write the trace to " + path);
        }
    }
}
