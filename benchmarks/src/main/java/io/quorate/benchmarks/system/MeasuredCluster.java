package io.quorate.benchmarks.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.quorate.client.RpcConnection;
import io.quorate.client.RpcErrorException;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.network.p2p.identity.PeerIds;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The validators of a {@link ClusterPlan}, each a process that its build's launcher starts, on free loopback ports and with a
 * temporary base path.
 */
final class MeasuredCluster implements AutoCloseable {
    private static final List<DevelopmentKeys> KEYS =
            List.of(DevelopmentKeys.ALICE, DevelopmentKeys.BOB, DevelopmentKeys.CHARLIE, DevelopmentKeys.DAVE);
    static final int SIZE = KEYS.size();

    /** Below those that the system gives to clients: a validator must find its port free when it starts again. */
    private static final AtomicInteger NEXT_PORT = new AtomicInteger(20_000);

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final int LOG_LINES = 30;

    /** The chain, unless another one is chosen. */
    static final String CHAIN = "local4";

    /** In place of a chain: a network of {@code quorate testnet}, which only its members may write to. */
    static final String TESTNET = "testnet";

    /** The rate that the last search found; 0 if none. */
    double highestRate;

    private final ClusterPlan plan;
    private final int size;
    private final TemporaryDirectory directory;
    private final List<Integer> ports = new ArrayList<>();
    private final Process[] validators;
    private final List<DelayProxy> proxies = new CopyOnWriteArrayList<>();
    private final List<Process> started = new ArrayList<>();
    private long keys;
    private boolean closed;

    private MeasuredCluster(ClusterPlan plan) throws IOException {
        this.plan = plan;
        this.size = plan.builds().size();
        this.validators = new Process[size];
        this.directory = TemporaryDirectory.create();
    }

    /** Creates a cluster, and builds its source trees if need be. No validator runs yet. */
    static MeasuredCluster of(ClusterPlan plan) throws IOException, InterruptedException {
        MeasuredCluster cluster = new MeasuredCluster(plan);
        Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "benchmark-stop"));
        for (Path build : Set.copyOf(plan.builds())) {
            if (cluster.run(build, List.of("--version"), ProcessBuilder.Redirect.DISCARD)
                            .waitFor()
                    != 0) {
                throw new IOException(build + " is not a source tree that can be built");
            }
        }
        return cluster;
    }

    /** A new cluster of the same build and chain. */
    MeasuredCluster another() throws IOException, InterruptedException {
        return of(plan);
    }

    /** Starts all validators, and returns when each is connected to all others. */
    void start() throws IOException, InterruptedException {
        while (ports.size() < 3 * size) {
            try (ServerSocket socket =
                    new ServerSocket(NEXT_PORT.getAndIncrement(), 1, InetAddress.getLoopbackAddress())) {
                ports.add(socket.getLocalPort());
            } catch (BindException e) {
                // Another process has it.
            }
        }
        if (isTestnet() && Files.notExists(testnet())) {
            var unused = command(
                    "testnet",
                    "--validators",
                    Integer.toString(size),
                    "--out",
                    testnet().toString(),
                    "--hosts",
                    "127.0.0.1",
                    "--ports",
                    portList(0),
                    "--rpc-ports",
                    portList(1),
                    "--prometheus-ports",
                    portList(2));
        }
        for (int i = 0; i < size && !plan.linkDelay().isZero(); i++) {
            proxies.add(new DelayProxy(ports.get(i), plan.linkDelay()));
        }
        for (int i = 0; i < size; i++) {
            start(i);
        }
        for (int i = 0; i < size; i++) {
            awaitRpc(i);
        }
        for (int i = 0; i < size; i++) {
            int index = i;
            await(index, "does not connect to all others", () -> metric(index, "network_peers") >= size - 1);
        }
    }

    /** Changes the delay of the links of a plan that has one. */
    void setLinkDelay(Duration delay) {
        proxies.forEach(proxy -> proxy.setDelay(delay));
    }

    /** Two nodes keep one connection. So none bypasses the proxies if these carry one for each pair. */
    void awaitProxiedLinks() throws IOException, InterruptedException {
        await(
                0,
                "and its peers are not all connected through the proxies",
                () -> proxies.stream().mapToInt(DelayProxy::connections).sum() == size * (size - 1) / 2);
    }

    /** Waits until every validator has the blocks that any has now. */
    void awaitCaughtUp() throws IOException, InterruptedException {
        long highest = 0;
        for (int i = 0; i < size; i++) {
            highest = Math.max(highest, height(i));
        }
        long target = highest;
        for (int i = 0; i < size; i++) {
            int index = i;
            await(index, "does not catch up", () -> height(index) >= target);
        }
    }

    private Path basePath(int index) {
        return directory.path().resolve(name(index));
    }

    private boolean isTestnet() {
        return plan.chain().equals(TESTNET);
    }

    private Path testnet() {
        return directory.path().resolve(TESTNET);
    }

    private String testnetFile(int index, String file) {
        return testnet().resolve(name(index)).resolve(file).toString();
    }

    /** The ports of all validators for one purpose. */
    private String portList(int purpose) {
        return ports.subList(purpose * size, (purpose + 1) * size).stream()
                .map(Object::toString)
                .collect(Collectors.joining(","));
    }

    private String name(int index) {
        return isTestnet() ? "validator-" + (index + 1) : KEYS.get(index).id();
    }

    /** Starts a validator, for the first time or again. */
    void start(int index) throws IOException {
        List<String> command = isTestnet()
                ? List.of("node", "--config", testnetFile(index, "node.toml"), "--exit-with-parent")
                : developmentNode(index);
        ProcessBuilder.Redirect log = ProcessBuilder.Redirect.appendTo(
                directory.path().resolve(name(index) + ".log").toFile());
        validators[index] = run(plan.builds().get(index), command, log);
    }

    private List<String> developmentNode(int index) {
        List<String> command = new ArrayList<>(List.of("node", "--validator", "--chain", plan.chain()));
        command.add("--" + name(index));
        command.addAll(List.of("--base-path", basePath(index).toString()));
        command.addAll(
                List.of("--listen-addr", "127.0.0.1", "--port", ports.get(index).toString()));
        command.addAll(List.of("--rpc-port", ports.get(size + index).toString()));
        command.addAll(List.of("--prometheus-port", ports.get(2 * size + index).toString()));
        command.add("--exit-with-parent");
        if (!proxies.isEmpty()) {
            // Otherwise peers would learn the direct address.
            command.addAll(List.of("--public-addr", address(index)));
        }
        for (int peer = 0; peer < index; peer++) {
            command.addAll(List.of(
                    "--bootnodes",
                    address(peer) + "/p2p/" + PeerIds.of(KEYS.get(peer).node().publicKey())));
        }
        return command;
    }

    private String address(int index) {
        return "/ip4/127.0.0.1/tcp/"
                + (proxies.isEmpty() ? ports.get(index) : proxies.get(index).port());
    }

    private synchronized Process run(Path tree, List<String> arguments, ProcessBuilder.Redirect output)
            throws IOException {
        if (closed) {
            throw new IOException("the benchmark is being stopped");
        }
        List<String> command =
                new ArrayList<>(List.of(tree.resolve("scripts/quorate").toString()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).redirectOutput(output);
        builder.redirectError(arguments.get(0).equals("node") ? output : ProcessBuilder.Redirect.INHERIT);
        builder.environment().keySet().removeIf(variable -> variable.startsWith("QUORATE_"));
        Process process = builder.start();
        started.add(process);
        return process;
    }

    void awaitRpc(int index) throws IOException, InterruptedException {
        await(index, "does not start", () -> height(index) >= 0);
    }

    /** Starts a validator again, and returns how long it took until the first validator received its vote. */
    Duration startUntilVote(int index) throws IOException, InterruptedException {
        long start = System.nanoTime();
        start(index);
        await(index, "does not vote", () -> hasVoted(index, start));
        return Duration.ofNanos(System.nanoTime() - start);
    }

    /** Something that a validator is expected to reach. */
    interface Condition {
        boolean holds() throws IOException, InterruptedException;
    }

    /** Waits for a condition. Fails with the validator's log if it ends or takes too long. */
    void await(int index, String failure, Condition condition) throws IOException, InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.holds()) {
            if (!validators[index].isAlive() || System.nanoTime() > end) {
                String name = name(index);
                String why = validators[index].isAlive()
                        ? " within " + TIMEOUT.toSeconds() + " s"
                        : ": it ended with status " + validators[index].exitValue();
                List<String> log = Files.readAllLines(directory.path().resolve(name + ".log"));
                List<String> last = log.subList(Math.max(0, log.size() - LOG_LINES), log.size());
                throw new IOException(name + " " + failure + why + ". Its log ends with:\n" + String.join("\n", last));
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    /** The height of a validator's last final block; -1 if it does not answer. */
    long height(int index) throws InterruptedException {
        return call(index, "consensus.state").path("finalizedHeight").asLong(-1);
    }

    /** Whether the first validator has received a vote of another since a time of {@link System#nanoTime}. */
    private boolean hasVoted(int index, long since) throws InterruptedException {
        for (JsonNode validator : call(0, "consensus.validators").path("validators")) {
            if (validator.path("name").asText().equals(name(index))) {
                long ago = validator.at("/lastVote/agoMillis").asLong(Long.MAX_VALUE);
                return ago < TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - since);
            }
        }
        return false;
    }

    /** The result of a call; a missing node if there is no answer. */
    private JsonNode call(int index, String method) throws InterruptedException {
        try {
            return new RpcConnection(url(index), Duration.ofSeconds(10), token(index))
                    .call(method, JsonNodeFactory.instance.objectNode(), Duration.ZERO);
        } catch (IOException | RpcErrorException e) {
            return MissingNode.getInstance();
        }
    }

    /** The token that a node of a testnet writes at each start. */
    private Optional<String> token(int index) throws IOException {
        return isTestnet()
                ? Optional.of(Files.readString(Path.of(testnetFile(index, "data/rpc-token")))
                        .strip())
                : Optional.empty();
    }

    private String url(int index) {
        return "http://127.0.0.1:" + ports.get(size + index);
    }

    /** Loads the validators that run with {@code quorate bench} and these options. */
    Load load(Duration warmup, Duration duration, String... options) throws IOException, InterruptedException {
        Duration before = cpu();
        String json = output(bench(urls(), warmup, duration, options));
        Load load = Load.of(json, cpu().minus(before));
        keys += load.keys();
        return load;
    }

    /** A load that is not measured. */
    void warmUp(Duration time, String... options) throws IOException, InterruptedException {
        if (!time.isZero()) {
            System.err.println(this + ": warming up for " + time.toSeconds() + " s");
            var unused = load(Duration.ZERO, time, options);
        }
    }

    /** Starts a load in the background. */
    Process bench(List<String> urls, Duration warmup, Duration duration, String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("bench", "--json"));
        if (Files.exists(testnet())) {
            // Each member has its own quota, and its own share of the mempool.
            for (int index = 0; index < size; index++) {
                arguments.addAll(List.of("--key-file", testnetFile(index, "data/keystore/operator.json")));
                arguments.addAll(List.of("--passphrase-file", testnetFile(index, "passphrase")));
            }
        }
        arguments.addAll(List.of("--warmup", warmup.toSeconds() + "s", "--duration", duration.toSeconds() + "s"));
        arguments.addAll(List.of(options));
        urls.forEach(url -> arguments.addAll(List.of("--rpc", url)));
        return run(plan.generator(), arguments, ProcessBuilder.Redirect.PIPE);
    }

    List<String> urls() {
        return IntStream.range(0, size)
                .filter(index -> validators[index].isAlive())
                .mapToObj(this::url)
                .toList();
    }

    static String output(Process process) throws IOException, InterruptedException {
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException("quorate bench failed: " + output);
        }
        return output;
    }

    /** Loads a new development network, as soon as it answers. */
    Load loadDevnet(Duration duration, String... options) throws IOException, InterruptedException {
        Process devnet = run(plan.generator(), List.of("devnet"), ProcessBuilder.Redirect.PIPE);
        try (BufferedReader lines = devnet.inputReader(StandardCharsets.UTF_8)) {
            List<String> urls = new ArrayList<>();
            for (String line = lines.readLine(); line != null && !line.isBlank(); line = lines.readLine()) {
                Matcher matcher = Pattern.compile(" RPC (http:[^ ,]+)").matcher(line);
                if (matcher.find()) {
                    urls.add(matcher.group(1));
                }
            }
            return Load.of(output(bench(urls, Duration.ZERO, duration, options)), Duration.ZERO);
        } finally {
            devnet.destroy();
            devnet.waitFor();
        }
    }

    /** Waits up to a minute until the validators take less than a tenth of a core. After a load they compile and compact. */
    void awaitIdle() throws InterruptedException {
        for (int second = 0; second < 60; second++) {
            Duration before = cpu();
            TimeUnit.SECONDS.sleep(1);
            if (cpu().minus(before).toMillis() < 100) {
                return;
            }
        }
    }

    /** Runs a short command, and returns how many milliseconds it took. */
    double command(String... arguments) throws IOException, InterruptedException {
        long start = System.nanoTime();
        if (run(plan.generator(), List.of(arguments), ProcessBuilder.Redirect.DISCARD)
                        .waitFor()
                != 0) {
            throw new IOException("quorate " + String.join(" ", arguments) + " failed");
        }
        return (System.nanoTime() - start) / 1e6;
    }

    /** Stops a validator by SIGTERM, and returns how long that took. */
    Duration stop(int index) throws IOException, InterruptedException {
        long start = System.nanoTime();
        // Process.destroy would close its input too, and so end it by --exit-with-parent.
        validators[index].toHandle().destroy();
        int status = validators[index].waitFor();
        if (status != 0) {
            throw new IOException("a validator ended with status " + status + " after SIGTERM");
        }
        return Duration.ofNanos(System.nanoTime() - start);
    }

    /** Kills a validator as a crash would. */
    void kill(int index) throws InterruptedException {
        validators[index].destroyForcibly().waitFor();
    }

    /** Number of keys that loads have written. */
    long keys() {
        return keys;
    }

    /** Resident memory of the largest validator. */
    long residentMegabytes() throws IOException {
        long max = 0;
        for (Process validator : validators) {
            max = Math.max(max, residentMegabytes(validator.pid()));
        }
        return max;
    }

    static long residentMegabytes(long pid) throws IOException {
        return ProcessUsage.procField(pid, "status", "VmRSS") * 1024 / 1_000_000;
    }

    /** What these validators have used since their start, on average. */
    ProcessUsage meanUsage(int... indexes) throws IOException {
        ProcessUsage sum = ProcessUsage.NONE;
        for (int index : indexes) {
            sum = sum.plus(ProcessUsage.of(validators[index].toHandle()));
        }
        return sum.per(indexes.length);
    }

    /** The sum of the samples that begin like this; not a number if there is none, or the port is not open. */
    private double metric(int index, String prefix) throws IOException {
        URI address = URI.create("http://127.0.0.1:" + ports.get(2 * size + index) + "/metrics");
        try (InputStream in = address.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(prefix))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .reduce(Double::sum)
                    .orElse(Double.NaN);
        } catch (ConnectException e) {
            return Double.NaN;
        }
    }

    /** Processor time that the running validators have used, in user and system mode. */
    private Duration cpu() {
        return Stream.of(validators)
                .flatMap(validator -> validator.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** Ends all processes, by force if needed, and deletes their files. */
    @Override
    public void close() {
        // At Ctrl-C the shutdown hook must wait for a call that is under way.
        synchronized (directory) {
            closeOnce();
        }
    }

    private void closeOnce() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        started.forEach(Process::destroy);
        try {
            for (Process process : started) {
                if (!process.waitFor(10, TimeUnit.SECONDS)) {
                    process.destroyForcibly().waitFor();
                }
            }
            directory.close();
            for (DelayProxy proxy : proxies) {
                proxy.close();
            }
        } catch (IOException e) {
            System.err.println("cannot delete " + directory.path() + ": " + e.getMessage());
        } catch (InterruptedException e) {
            started.forEach(Process::destroyForcibly);
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public String toString() {
        return plan.chain() + " of "
                + plan.builds().stream().distinct().map(Path::toString).collect(Collectors.joining(" and "));
    }
}
