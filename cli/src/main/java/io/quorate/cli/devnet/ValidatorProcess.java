package io.quorate.cli.devnet;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ConsensusAnswers.ConsensusReport;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.client.RpcErrorException;
import io.quorate.node.errors.OperatorException;
import io.quorate.node.memory.MemoryBudget;
import java.io.IOException;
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
    private static final Pattern METRICS = Pattern.compile("serving metrics on http://(\\S+)/metrics");

    private final DevnetProcess process;
    private final DevnetPorts.OfValidator ports;
    private final RpcClient client;
    private String metricsAddress = "";

    private ValidatorProcess(DevnetProcess process, DevnetPorts.OfValidator ports) {
        this.process = process;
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
            DevnetPorts.OfValidator ports,
            Optional<String> bootnode,
            MemoryBudget memory) {
        List<String> command = new ArrayList<>(List.of("node"));
        command.addAll(identity);
        command.addAll(List.of("--validator", "--chain", chain, "--memory", memory.toString()));
        command.addAll(List.of("--base-path", directory.resolve(name).toString()));
        command.addAll(List.of("--listen-addr", "127.0.0.1", "--port", String.valueOf(ports.peers())));
        command.addAll(List.of("--rpc-port", String.valueOf(ports.rpc())));
        ports.metrics().ifPresent(port -> command.addAll(List.of("--prometheus-port", String.valueOf(port))));
        bootnode.ifPresent(address -> command.addAll(List.of("--bootnodes", address)));
        List<String> javaOptions = memory.javaOptions(DevnetProcess.inheritedOptions());
        return new ValidatorProcess(DevnetProcess.start(directory, name, javaOptions, command), ports);
    }

    DevnetProcess child() {
        return process;
    }

    String name() {
        return process.name();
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

    /** Waits until the node answers, and says meanwhile how far it has got. */
    void awaitReady(Terminal terminal) throws InterruptedException {
        WaitNotice notice = new WaitNotice(terminal);
        long end = System.nanoTime() + START_TIMEOUT.toNanos();
        while (System.nanoTime() < end) {
            Optional<OperatorException> dead = process.unexpectedExit();
            if (dead.isPresent()) {
                throw dead.get();
            }
            // Another process may have taken the port in the meantime, and would answer instead.
            if (isListening() && isResponding()) {
                return;
            }
            notice.showIfDue(() -> name() + " to start; " + process.progress());
            TimeUnit.MILLISECONDS.sleep(50);
        }
        throw OperatorException.failure(
                name() + " did not respond within " + START_TIMEOUT.toSeconds() + " s: see " + process.log());
    }

    /** Whether the log says that all ports are open. The metrics port is the last. */
    private boolean isListening() {
        Matcher line = METRICS.matcher(process.firstOutput());
        if (line.find()) {
            metricsAddress = line.group(1);
        }
        return !metricsAddress.isEmpty();
    }

    private boolean isResponding() throws InterruptedException {
        try {
            var _ = client.tryCall("consensus.state", Json.object(), ConsensusReport.class);
            return true;
        } catch (IOException | RpcErrorException e) {
            return false;
        }
    }
}
