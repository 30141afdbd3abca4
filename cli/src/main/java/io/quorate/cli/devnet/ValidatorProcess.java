package io.quorate.cli.devnet;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.ConsensusReport;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.RpcErrorException;
import io.quorate.network.memory.MemoryBudget;
import io.quorate.node.config.FileErrors;
import io.quorate.node.config.OperatorException;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A validator in a child process, which ends when this process ends. */
public final class ValidatorProcess {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final long STOP_TIMEOUT_SECONDS = 8;
    private static final int TAIL_BYTES = 4096;
    /** More than a node logs before it starts to serve. */
    private static final int LOG_BYTES = 64 * 1024;

    private static final Pattern METRICS = Pattern.compile("serving metrics on http://(\\S+)/metrics");

    /** Excludes the metrics port, which a node chooses and logs. */
    record Ports(int peers, int rpc) {}

    private final String name;
    private final Process process;
    private final Path log;
    private final long logStart;
    private final Ports ports;
    private final RpcClient client;
    private String metricsAddress = "";
    private boolean exitReported;

    private ValidatorProcess(String name, Process process, Path log, long logStart, Ports ports) {
        this.name = name;
        this.process = process;
        this.log = log;
        this.logStart = logStart;
        this.ports = ports;
        this.client = RpcClient.at(url(ports.rpc()));
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port;
    }

    /** Starts the process. It may still fail afterwards. */
    static ValidatorProcess start(
            Path directory,
            List<String> identity,
            String name,
            String chain,
            Ports ports,
            Optional<String> bootnode,
            MemoryBudget memory) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        List<String> inherited = ManagementFactory.getRuntimeMXBean().getInputArguments();
        command.addAll(memory.javaOptions(inherited));
        command.addAll(inherited);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), "io.quorate.dist.Main", "node"));
        command.addAll(identity);
        command.addAll(List.of("--validator", "--chain", chain, "--memory", memory.toString()));
        command.addAll(List.of("--base-path", directory.resolve(name).toString()));
        command.addAll(List.of("--listen-addr", "127.0.0.1", "--port", String.valueOf(ports.peers())));
        command.addAll(List.of("--rpc-port", String.valueOf(ports.rpc())));
        bootnode.ifPresent(address -> command.addAll(List.of("--bootnodes", address)));
        command.add("--exit-with-parent");
        Path log = directory.resolve(name + ".log");
        File output = log.toFile();
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output));
        // Settings in this command's environment must not configure the validators.
        builder.environment().keySet().removeIf(variable -> variable.startsWith("QUORATE_"));
        try {
            long logStart = Files.exists(log) ? Files.size(log) : 0;
            return new ValidatorProcess(name, builder.start(), log, logStart, ports);
        } catch (IOException e) {
            throw OperatorException.failure("cannot start " + name + ": " + FileErrors.reason(e), e);
        }
    }

    String name() {
        return name;
    }

    long pid() {
        return process.pid();
    }

    int peerPort() {
        return ports.peers();
    }

    public RpcClient client() {
        return client;
    }

    public String rpcUrl() {
        return url(ports.rpc());
    }

    String metricsUrl() {
        return "http://" + metricsAddress + "/metrics";
    }

    boolean isAlive() {
        return process.isAlive();
    }

    void awaitReady() throws InterruptedException {
        long end = System.nanoTime() + START_TIMEOUT.toNanos();
        while (System.nanoTime() < end) {
            Optional<OperatorException> dead = unexpectedExit();
            if (dead.isPresent()) {
                throw dead.get();
            }
            // Another process may have taken the port in the meantime, and would answer instead.
            if (isListening() && isResponding()) {
                return;
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
        throw OperatorException.failure(
                name + " did not respond within " + START_TIMEOUT.toSeconds() + " s: see " + log);
    }

    /** Whether the log says that all ports are open. The metrics port is the last. */
    private boolean isListening() {
        Matcher line = METRICS.matcher(read(logStart, LOG_BYTES).orElse(""));
        if (line.find()) {
            metricsAddress = line.group(1);
        }
        return !metricsAddress.isEmpty();
    }

    private boolean isResponding() throws InterruptedException {
        try {
            var unused = client.tryCall("consensus.state", Json.object(), ConsensusReport.class);
            return true;
        } catch (IOException | RpcErrorException e) {
            return false;
        }
    }

    /** The error to report if the validator has exited unexpectedly. Returned only once. */
    Optional<OperatorException> unexpectedExit() {
        if (exitReported || process.isAlive()) {
            return Optional.empty();
        }
        exitReported = true;
        return Optional.of(OperatorException.failure(name + " stopped with exit status " + process.exitValue()
                + "; last log line: " + lastLine() + " (log: " + log + ")"));
    }

    private String lastLine() {
        return read(Math.max(0, log.toFile().length() - TAIL_BYTES), TAIL_BYTES)
                .map(tail -> tail.lines()
                        .filter(line -> !line.isBlank())
                        .reduce((earlier, later) -> later)
                        .orElse("nothing"))
                .orElse("unknown (cannot read the log)");
    }

    private Optional<String> read(long from, int maxBytes) {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            file.seek(from);
            byte[] part = new byte[maxBytes];
            int length = Math.max(0, file.read(part));
            return Optional.of(new String(part, 0, length, StandardCharsets.UTF_8));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    void requestStop() {
        process.destroy();
    }

    /** Waits until the process has ended, and kills it after a timeout. */
    void awaitStop() {
        try {
            if (!process.waitFor(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
