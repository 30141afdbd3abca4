package io.quorate.node.daemon;

import io.quorate.crypto.file.SmallFile;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Ports;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.errors.Problems;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Keeps a node without {@code --prometheus-port} on the port that it found at its first start. If it searched again
 * at each start, Prometheus would lose it, or scrape another node in its place.
 */
record MetricsPort(NodeConfig config) {
    private static final int MAX_BYTES = 16;
    private static final int MAX_PORT = 65_535;

    /** Where the node must listen, or may search. */
    NodeConfig.Metrics wanted() {
        NodeConfig.Metrics settings = config.metrics();
        if (settings.fixed() || !FileErrors.exists(file())) {
            return settings;
        }
        String text = FileErrors.firstLine("cannot read " + file(), () -> SmallFile.read(file(), MAX_BYTES));
        if (!text.matches("[1-9][0-9]{0,4}") || Integer.parseInt(text) > MAX_PORT) {
            throw OperatorException.failure(file() + " names no port: delete it, or set --prometheus-port");
        }
        return new NodeConfig.Metrics(
                new InetSocketAddress(settings.listen().getAddress(), Integer.parseInt(text)), OptionalInt.empty());
    }

    /** Checks a port that the node must have. One that it has kept may since have been given to another server. */
    void check() {
        NodeConfig.Metrics metrics = wanted();
        if (metrics.fixed()) {
            Problems problems = new Problems();
            Ports.checkDistinct(
                    List.of(
                            Map.entry("--port", config.network().listen().getPort()),
                            Map.entry("--rpc-port", config.rpc().listen().getPort()),
                            Map.entry("--prometheus-port", metrics.listen().getPort())),
                    problems);
            problems.requireNone();
            Ports.checkHttp(metrics.listen(), "metrics port", "--prometheus-port");
        }
    }

    /** Records the port that a search has found. */
    void remember(int port) {
        if (!wanted().fixed()) {
            FileErrors.explain(
                    "cannot write " + file(),
                    () -> PrivateFile.write(file(), (port + "\n").getBytes(StandardCharsets.US_ASCII)));
        }
    }

    private Path file() {
        return config.storage().basePath().resolve("metrics-port");
    }
}
