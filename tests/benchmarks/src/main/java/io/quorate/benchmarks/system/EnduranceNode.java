package io.quorate.benchmarks.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.client.RpcErrorException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A node that keeps its files and ports across restarts. One thread controls it, and any thread may call it. */
final class EnduranceNode {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final ValidatorHome home;
    private final ChildProcesses children;
    private List<String> release;
    private volatile ChildValidator running;

    /** Starts the node by the command of a release, and does not wait for it. */
    EnduranceNode(ValidatorHome home, List<String> release, ChildProcesses children) throws IOException {
        this.home = home;
        this.release = release;
        this.children = children;
        this.running = ChildValidator.start(release, home, List.of(), children);
    }

    ValidatorHome home() {
        return home;
    }

    /** The current process, or the last one if the node is down. */
    ChildValidator running() {
        return running;
    }

    void start(String... options) throws IOException {
        running = ChildValidator.start(release, home, List.of(options), children);
    }

    void upgrade(List<String> next) throws IOException, InterruptedException {
        var unused = running.stop();
        release = next;
        start();
    }

    void signal(String name) throws IOException, InterruptedException {
        String command = "kill -s " + name + " " + running.process().pid();
        if (children.start(List.of("sh"), List.of("-c", command), ProcessBuilder.Redirect.DISCARD)
                        .waitFor()
                != 0) {
            throw new IOException(this + " cannot be sent SIG" + name + ". " + running.diagnosis());
        }
    }

    /** Makes one attempt at a call. */
    JsonNode call(String method, ObjectNode parameters) throws IOException, InterruptedException {
        try {
            return running.rpc().call(method, parameters, Duration.ZERO);
        } catch (RpcErrorException e) {
            throw new IOException(this + " refuses " + method + ": " + e.getMessage(), e);
        }
    }

    /** Repeats a call until it has a result. */
    JsonNode read(String method, ObjectNode parameters) throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (true) {
            try {
                return call(method, parameters);
            } catch (IOException e) {
                pauseOrFail(start, "does not answer " + method + " (" + e.getMessage() + ")");
            }
        }
    }

    void await(String failure, MeasuredCluster.Condition condition) throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (!condition.holds()) {
            pauseOrFail(start, failure);
        }
    }

    private void pauseOrFail(long start, String failure) throws IOException, InterruptedException {
        if (!running.isAlive() || System.nanoTime() - start > TIMEOUT.toNanos()) {
            throw new IOException(this + " " + failure + ". " + running.diagnosis());
        }
        TimeUnit.MILLISECONDS.sleep(500);
    }

    @Override
    public String toString() {
        return home.name();
    }
}
