package io.quorate.benchmarks.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.quorate.client.RpcConnection;
import io.quorate.client.RpcErrorException;
import io.quorate.node.health.Progress;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A validator in a process of its own. It may be of another build, so only the needed members of its answers are read.
 */
record ChildValidator(Process process, Path log, RpcConnection rpc) implements RunningValidator {
    private static final int LOG_LINES = 30;

    static ChildValidator start(Path build, ValidatorHome home, ChildProcesses children) throws IOException {
        return start(ClusterPlan.launcher(build), home, List.of(), children);
    }

    /** Starts the node by this command, with options that override its settings. */
    static ChildValidator start(List<String> quorate, ValidatorHome home, List<String> options, ChildProcesses children)
            throws IOException {
        List<String> arguments =
                new ArrayList<>(List.of("node", "--config", home.settings().toString(), "--exit-with-parent"));
        arguments.addAll(options);
        Path log = home.directory().resolve("node.log");
        Process process = children.start(quorate, arguments, ProcessBuilder.Redirect.appendTo(log.toFile()));
        RpcConnection.Node node = new RpcConnection.Node(URI.create(home.url()), () -> token(home), Optional.empty());
        return new ChildValidator(process, log, new RpcConnection(List.of(node), Duration.ofSeconds(10)));
    }

    /** The token that a node writes at each start, if it has done so yet. */
    private static Optional<String> token(ValidatorHome home) {
        try {
            return Optional.of(
                    Files.readString(home.basePath().resolve("rpc-token")).strip());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public Progress progress() throws InterruptedException {
        JsonNode health = call("consensus.health");
        return new Progress(
                health.path("finalizedHeight").asLong(-1),
                health.path("peers").asInt(),
                health.path("signing").asText().equals("SIGNING"));
    }

    @Override
    public boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public boolean servesRpc() {
        return isAlive();
    }

    @Override
    public String diagnosis() throws IOException {
        List<String> lines = Files.readAllLines(log);
        return (isAlive() ? "" : "It ended with status " + process.exitValue() + ". ") + "Its log ends with:\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()));
    }

    /** Whether this validator has received a vote of another since a time of {@link System#nanoTime}. */
    boolean hasVoteOf(String name, long since) throws InterruptedException {
        for (JsonNode validator : call("consensus.validators").path("validators")) {
            if (validator.path("name").asText().equals(name)) {
                long ago = validator.at("/lastVote/agoMillis").asLong(Long.MAX_VALUE);
                return ago < TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - since);
            }
        }
        return false;
    }

    /** The result of a call; a missing node if there is no answer. */
    JsonNode call(String method) throws InterruptedException {
        try {
            return rpc.call(method, JsonNodeFactory.instance.objectNode(), Duration.ZERO);
        } catch (IOException | RpcErrorException e) {
            return MissingNode.getInstance();
        }
    }

    /** Stops the validator by SIGTERM, and returns how long that took. */
    Duration stop() throws IOException, InterruptedException {
        long start = System.nanoTime();
        // Process.destroy would close its input too, and so end it by --exit-with-parent.
        process.toHandle().destroy();
        int status = process.waitFor();
        if (status != 0) {
            throw new IOException("a validator ended with status " + status + " after SIGTERM");
        }
        return Duration.ofNanos(System.nanoTime() - start);
    }

    /** Kills the validator as a crash would. */
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }
}
