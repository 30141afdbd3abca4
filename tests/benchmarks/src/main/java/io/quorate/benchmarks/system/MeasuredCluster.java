package io.quorate.benchmarks.system;

import io.quorate.benchmarks.system.ClusterPlan.Host;
import io.quorate.benchmarks.system.RunningValidator.Progress;
import io.quorate.node.runtime.Node;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the validators of a {@link ClusterPlan} on free loopback ports and in a temporary directory, and loads them with
 * {@code quorate bench}.
 */
final class MeasuredCluster implements AutoCloseable {

    /** The number of validators in a cluster of processes. */
    static final int SIZE = 4;

    /** Below those that the system gives to clients: a validator must find its port free when it starts again. */
    private static final AtomicInteger NEXT_PORT = new AtomicInteger(20_000);

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** The chain, unless another one is chosen. */
    static final String CHAIN = "local4";

    /** In place of a chain: a network of {@code quorate testnet}, which only its members may write to. */
    static final String TESTNET = "testnet";

    private final ClusterPlan plan;
    private final int size;
    private final TemporaryDirectory directory;
    private final List<ValidatorHome> homes = new ArrayList<>();
    private final Map<Integer, RunningValidator> validators = new ConcurrentSkipListMap<>();
    private final ChildProcesses children = new ChildProcesses(ProcessBuilder.Redirect.INHERIT);
    private final List<DelayProxy> proxies = new CopyOnWriteArrayList<>();

    private long keys;

    private MeasuredCluster(ClusterPlan plan) throws IOException {
        this.plan = plan;
        this.size = plan.hosts().size();
        this.directory = TemporaryDirectory.create();
    }

    /** Creates a cluster, and builds its source trees if need be. No validator runs yet. */
    static MeasuredCluster of(ClusterPlan plan) throws IOException, InterruptedException {
        MeasuredCluster cluster = new MeasuredCluster(plan);
        Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "benchmark-stop"));
        Set<List<String>> launchers = new LinkedHashSet<>(List.of(plan.quorate()));
        cluster.builds().forEach(build -> launchers.add(ClusterPlan.launcher(build)));
        for (List<String> launcher : launchers) {
            if (cluster.children
                            .start(launcher, List.of("--version"), ProcessBuilder.Redirect.DISCARD)
                            .waitFor()
                    != 0) {
                throw new IOException(launcher.get(0) + " is not in a source tree that can be built");
            }
        }
        return cluster;
    }

    private List<Path> builds() {
        return only(Host.Build.class, plan.hosts()).stream()
                .map(Host.Build::tree)
                .distinct()
                .toList();
    }

    private static <T> List<T> only(Class<T> type, Collection<?> all) {
        return all.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** A new cluster of the same build and chain. */
    MeasuredCluster another() throws IOException, InterruptedException {
        return of(plan);
    }

    /** Writes the validators' keys and settings. */
    void write() throws IOException, InterruptedException {
        Path root = directory.path().resolve("network");
        for (int index = 0; index < size; index++) {
            homes.add(home(root.resolve(plan.chain().validatorName(index))));
        }
        plan.chain().write(root, homes, this::command);
    }

    /** Writes and starts all validators, and returns when each is connected to all others and signs. */
    void start() throws IOException, InterruptedException {
        write();
        start(0); // the bootnode of the others
        Parallel.run(size - 1, other -> start(other + 1));
        awaitAll("does not connect to all others", progress -> progress.peers() >= size - 1);
        for (RunningValidator validator : validators.values()) {
            validator.allConnected();
        }
        awaitAll("does not begin to sign", Progress::signs);
    }

    private ValidatorHome home(Path path) throws IOException {
        int port = freePort();
        int publicPort = port;
        if (!plan.linkDelay().isZero()) {
            DelayProxy proxy = new DelayProxy(port, plan.linkDelay());
            proxies.add(proxy);
            publicPort = proxy.port();
        }
        return new ValidatorHome(path, port, publicPort, freePort(), freePort());
    }

    static int freePort() throws IOException {
        while (true) {
            try (ServerSocket socket =
                    new ServerSocket(NEXT_PORT.getAndIncrement(), 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (BindException e) {
                // Another process has it.
            }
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

    /** Waits until every validator has the final blocks that any has now, and returns the height of the last. */
    long awaitCaughtUp() throws IOException, InterruptedException {
        long highest = 0;
        for (int i = 0; i < size; i++) {
            highest = Math.max(highest, height(i));
        }
        long target = highest;
        awaitAll("does not catch up", progress -> progress.height() >= target);
        return target;
    }

    private void awaitAll(String failure, Predicate<Progress> isReached) throws IOException, InterruptedException {
        for (int index = 0; index < size; index++) {
            RunningValidator validator = validator(index);
            await(index, failure, () -> isReached.test(validator.progress()));
        }
    }

    /** Starts a validator, for the first time or again. */
    void start(int index) throws IOException {
        Host host = plan.hosts().get(index);
        if (host instanceof Host.Build build) {
            validators.put(index, ChildValidator.start(build.tree(), homes.get(index), children));
        } else if (host instanceof Host.ThisProcess here) {
            validators.put(index, EmbeddedValidator.start(homes.get(index), here.servesRpc()));
        }
    }

    private RunningValidator validator(int index) {
        return Objects.requireNonNull(validators.get(index), "the cluster has not started");
    }

    /** A validator that the plan gives a process of its own. */
    ChildValidator child(int index) {
        return (ChildValidator) validator(index);
    }

    /** The nodes that run in this process. */
    List<Node> nodes() {
        return only(EmbeddedValidator.class, validators.values()).stream()
                .map(EmbeddedValidator::node)
                .toList();
    }

    void awaitRpc(int index) throws IOException, InterruptedException {
        await(index, "does not start", () -> height(index) >= 0);
    }

    /** Starts a validator again, and returns how long it took until the first validator received its vote. */
    Duration startUntilVote(int index) throws IOException, InterruptedException {
        long start = System.nanoTime();
        start(index);
        await(index, "does not vote", () -> child(0).hasVoteOf(homes.get(index).name(), start));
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
            boolean late = System.nanoTime() - end > 0;
            if (late || !validator(index).isAlive()) {
                throw new IOException(homes.get(index).name() + " " + failure
                        + (late ? " within " + TIMEOUT.toSeconds() + " s. " : ". ")
                        + validator(index).diagnosis());
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    /** The height of a validator's last final block; -1 if it does not answer. */
    long height(int index) throws InterruptedException {
        return validator(index).progress().height();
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
        // Each member has its own quota, and its own share of the mempool.
        serving().forEach(home -> arguments.addAll(home.keyOptions()));
        arguments.addAll(List.of("--warmup", warmup.toSeconds() + "s", "--duration", duration.toSeconds() + "s"));
        arguments.addAll(List.of(options));
        urls.forEach(url -> arguments.addAll(List.of("--rpc", url)));
        return children.start(plan.quorate(), arguments, ProcessBuilder.Redirect.PIPE);
    }

    List<String> urls() {
        return serving().stream().map(ValidatorHome::url).toList();
    }

    private List<ValidatorHome> serving() {
        return validators.keySet().stream()
                .filter(index -> validator(index).servesRpc())
                .map(homes::get)
                .toList();
    }

    static String output(Process process) throws IOException, InterruptedException {
        return ChildProcesses.output(process, "quorate bench failed: ");
    }

    /** Loads a new development network, as soon as it answers. */
    Load loadDevnet(Duration duration, String... options) throws IOException, InterruptedException {
        Process devnet =
                children.start(plan.quorate(), List.of("devnet", "--validators", "3"), ProcessBuilder.Redirect.PIPE);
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

    /**
     * Waits up to a minute until the validators take less than a tenth of a core. After a load they compile and
     * compact.
     */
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
        if (children.start(plan.quorate(), List.of(arguments), ProcessBuilder.Redirect.DISCARD)
                        .waitFor()
                != 0) {
            throw new IOException("quorate " + String.join(" ", arguments) + " failed");
        }
        return (System.nanoTime() - start) / 1e6;
    }

    /** The mean of a metric over these validators. */
    double meanMetric(String name, int... indexes) throws IOException {
        double sum = 0;
        for (int index : indexes) {
            sum += Metrics.of(homes.get(index)).sum(name);
        }
        return sum / indexes.length;
    }

    /** Number of keys that loads have written. */
    long keys() {
        return keys;
    }

    /** Resident memory of the largest validator. */
    long residentMegabytes() throws IOException {
        long max = 0;
        for (int index = 0; index < size; index++) {
            max = Math.max(max, residentMegabytes(child(index).process().pid()));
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
            sum = sum.plus(ProcessUsage.of(child(index).process().toHandle()));
        }
        return sum.per(indexes.length);
    }

    /** Processor time that the running processes of validators have used, in user and system mode. */
    private Duration cpu() {
        return only(ChildValidator.class, validators.values()).stream()
                .flatMap(validator -> validator.process().info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    /**
     * Ends all validators and commands, and deletes their files. At Ctrl-C, the shutdown hook waits for a call under
     * way.
     */
    @Override
    public synchronized void close() {
        children.close();
        List<EmbeddedValidator> embedded = only(EmbeddedValidator.class, validators.values());
        // The shutdown hook keeps this cluster, and must not keep the memory of its nodes.
        validators.values().removeAll(embedded);
        try {
            // All stop at once. Otherwise those that still run would keep dialling the others.
            Parallel.run(embedded.size(), index -> embedded.get(index).close());
            directory.close();
            for (DelayProxy proxy : proxies) {
                proxy.close();
            }
        } catch (IOException e) {
            System.err.println("cannot delete " + directory.path() + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public String toString() {
        return plan.chain() + " of " + builds();
    }
}
