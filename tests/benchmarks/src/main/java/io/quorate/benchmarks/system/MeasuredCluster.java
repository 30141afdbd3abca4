package io.quorate.benchmarks.system;

import io.quorate.cli.devnet.FreePorts;
import io.quorate.node.runtime.Node;
import io.quorate.protocol.types.SigningState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Validators in this process, where a hundred of them fit on one machine. They use free loopback ports and a temporary
 * directory. Only the first serves RPC.
 */
final class MeasuredCluster implements AutoCloseable {
    /** Below the ports that the system gives to outgoing connections. */
    private static final int FIRST_PORT = 20_000;

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final List<String> quorate;
    private final TemporaryDirectory directory = TemporaryDirectory.create();
    private final FreePorts ports = new FreePorts();
    private final List<ValidatorHome> homes = new ArrayList<>();
    private final Map<Integer, EmbeddedValidator> validators = new ConcurrentSkipListMap<>();

    /** @param quorate the command that runs {@code quorate} for the load */
    MeasuredCluster(List<String> quorate) throws IOException {
        this.quorate = quorate;
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "benchmark-stop"));
    }

    /** Founds a chain, and returns when each of its validators is connected to all others and signs. */
    void start(int size, Duration delta) throws IOException, InterruptedException {
        Path root = directory.path().resolve("network");
        for (int index = 0; index < size; index++) {
            int first = FIRST_PORT + 3 * index;
            homes.add(new ValidatorHome(
                    root.resolve("validator-" + (index + 1)), ports.from(first), ports.from(first), ports.from(first)));
        }
        new GeneratedChain(delta).write(root, homes);
        validators.put(0, EmbeddedValidator.start(homes.get(0), true)); // the bootnode of the others
        Parallel.run(
                size - 1, other -> validators.put(other + 1, EmbeddedValidator.start(homes.get(other + 1), false)));
        awaitAll("does not connect to all others", node -> node.peers().size() >= size - 1);
        for (EmbeddedValidator validator : validators.values()) {
            validator.startConsensus();
        }
        awaitAll("does not begin to sign", node -> node.consensus().signing() == SigningState.SIGNING);
    }

    List<Node> nodes() {
        return validators.values().stream().map(EmbeddedValidator::node).toList();
    }

    /** Waits until every validator has the final blocks that any has now, and returns the height of the last. */
    long awaitCaughtUp() throws IOException, InterruptedException {
        long target = nodes().stream()
                .mapToLong(node -> node.durable().number())
                .max()
                .orElseThrow();
        awaitAll("does not catch up", node -> node.durable().number() >= target);
        return target;
    }

    private void awaitAll(String failure, Predicate<Node> condition) throws IOException, InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        for (Map.Entry<Integer, EmbeddedValidator> validator : validators.entrySet()) {
            String name = homes.get(validator.getKey()).name();
            Node node = validator.getValue().node();
            while (!condition.test(node)) {
                if (node.failure().isDone()) {
                    throw new IOException(
                            name + " has stopped: " + node.failure().join());
                }
                if (System.nanoTime() - end > 0) {
                    throw new IOException(name + " " + failure + " within " + TIMEOUT.toSeconds() + " s");
                }
                TimeUnit.MILLISECONDS.sleep(20);
            }
        }
    }

    /** Runs one client of {@code quorate bench}, which waits up to a minute for each block. */
    Load load(Duration duration) throws IOException, InterruptedException {
        ValidatorHome first = homes.get(0);
        List<String> command = new ArrayList<>(quorate);
        command.addAll(List.of("bench", "--json", "--warmup=0s", "--timeout=60s", "--rpc=" + first.url()));
        command.add("--duration=" + duration.toSeconds() + "s");
        command.add("--key-file=" + first.basePath().resolve("keystore/operator.json"));
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().keySet().removeIf(variable -> variable.startsWith("QUORATE_"));
        Process bench = builder.start();
        String output = new String(bench.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (bench.waitFor() != 0) {
            throw new IOException("quorate bench failed: " + output);
        }
        return Load.of(output);
    }

    /** Stops all validators, and deletes their files. At Ctrl-C, the shutdown hook waits for a call under way. */
    @Override
    public synchronized void close() {
        List<EmbeddedValidator> running = List.copyOf(validators.values());
        // The shutdown hook keeps this cluster, and must not keep the memory of its nodes.
        validators.clear();
        ports.close();
        try {
            // All stop at once. Otherwise those that still run would keep dialling the others.
            Parallel.run(running.size(), index -> running.get(index).close());
            directory.close();
        } catch (IOException e) {
            System.err.println("cannot delete " + directory.path() + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
