package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Authorities;
import io.quorate.client.RpcConnection;
import io.quorate.system.support.NodeProcess;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.TestPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A node that keeps its files and ports while its processes and releases change. It serves RPC over TLS. One thread controls
 * it, and any thread may call it.
 */
public final class TestNode implements NodeReader, AutoCloseable {
    private final NodePlan plan;
    private final NodeHost host;
    private final NetworkFiles files;
    private final Authorities authority;
    private final HttpClient https;
    private final int peerPort = TestPorts.free();
    private final int rpcPort = TestPorts.free();
    private final int metricsPort = TestPorts.free();
    private final Map<String, String> settings = new LinkedHashMap<>();
    private ReleaseProgram release;
    private volatile Optional<NodeProcess> process = Optional.empty();

    /** The lengths of the standard output and the standard error that have been checked. */
    private int checkedOut;

    private int checkedErr;

    public TestNode(NodePlan plan, NodeHost host, NetworkFiles files, ReleaseProgram release) throws IOException {
        this.plan = plan;
        this.host = host;
        this.files = files;
        this.release = release;
        this.authority = Authorities.read(files.authority());
        this.https = Rpc.newHttpClient().sslContext(authority.context()).build();
        if (plan.isValidator()) {
            set("config", files.validatorSettings(name()));
        } else {
            set("name", name());
            set("chain", files.genesis());
            set("base-path", basePath());
            set("passphrase-file", files.passphrase(plan.member()));
        }
        set("listen-addr", host.peerAddress());
        set("port", peerPort);
        set("rpc-port", rpcPort);
        set("prometheus-port", metricsPort);
        set("rpc-tls-cert", files.tls().certificate());
        set("rpc-tls-key", files.tls().key());
        if (!host.equals(NodeHost.LOOPBACK)) {
            set("rpc-external", true);
            set("prometheus-external", true);
        }
        settings.putAll(plan.settings());
    }

    @Override
    public String name() {
        return plan.name();
    }

    NodePlan plan() {
        return plan;
    }

    NodeHost host() {
        return host;
    }

    public ReleaseProgram release() {
        return release;
    }

    public Path basePath() {
        return files.basePath(name());
    }

    int peerPort() {
        return peerPort;
    }

    /** The address for {@code --bootnodes} and {@code --reserved-nodes}. The node must have its key. */
    public String address() {
        return "/ip4/" + host.peerAddress() + "/tcp/" + peerPort + "/p2p/" + files.peerId(name());
    }

    // ---- the process

    /** Gives the node's later processes a setting. */
    public void set(String option, Object value) {
        settings.put(option, value.toString());
    }

    /** Starts a process, and does not wait for it. */
    public void start() throws IOException {
        // Unlike an option, a variable can also turn a flag off.
        List<String> launcher = new ArrayList<>(host.launcher());
        launcher.addAll(NodeProcess.withSettings(settings));
        process = Optional.of(release.start(launcher, name(), List.of("node", "--exit-with-parent")));
    }

    /** Chooses the release of the node's later processes. */
    public void use(ReleaseProgram next) {
        release = next;
    }

    /** The current process, or the last one if the node is down. */
    public NodeProcess process() {
        return process.orElseThrow(() -> new IllegalStateException(name() + " was not started"));
    }

    /** Waits for {@code /ready}, and fails unless the node reports the release that was started. */
    public void awaitReady() throws InterruptedException {
        rpc().awaitStatus("/ready", 200);
        JsonNode health = read("consensus.health", Map.of());
        assertThat(health.required("version").asString() + "+"
                        + health.required("commit").asString())
                .as("the release of %s", name())
                .isEqualTo(release.version());
    }

    /** Sends SIGTERM, and fails unless the node ends cleanly. */
    public void stop() throws InterruptedException {
        checkAlive();
        process().requestStop();
        assertThat(process().awaitEnd()).as(this::toString).isZero();
    }

    public void kill() throws InterruptedException {
        checkAlive();
        process().kill();
    }

    /** Waits until the node has stopped by itself with an error, and returns all that it has printed. */
    public String awaitFailure() throws InterruptedException {
        assertThat(process().awaitEnd()).as(this::toString).isNotZero();
        return process().out() + process().err();
    }

    void checkAlive() {
        assertThat(process().isAlive())
                .withFailMessage(() -> name() + " has ended by itself: " + process())
                .isTrue();
    }

    /** Fails if the node has printed an error or an exception since the last call. */
    public void checkOutput() {
        String out = process().out();
        String err = process().err();
        assertThat(out.substring(checkedOut).lines())
                .as("the log of %s", name())
                .filteredOn(line -> line.contains(" ERROR ") || line.contains("Exception"))
                .isEmpty();
        assertThat(err.substring(checkedErr))
                .as("the standard error of %s", name())
                .isEmpty();
        checkedOut = out.lastIndexOf('\n') + 1;
        checkedErr = err.length();
    }

    /** Exempts what the node has printed so far from {@link #checkOutput}. */
    public void excuseOutput() {
        checkedOut = process().out().length();
        checkedErr = process().err().length();
    }

    // ---- calls

    public URI url() {
        return URI.create("https://" + host.rpcAddress() + ":" + rpcPort);
    }

    /** A client of the current process, with the operator's token. */
    public Rpc rpc() {
        return new Rpc(url(), https, this::token, process());
    }

    /** The node as the Java client takes it. */
    RpcConnection.Node forClient() {
        return new RpcConnection.Node(url(), this::token, Optional.of(authority));
    }

    /** The options with which a command calls this node. */
    public List<String> rpcOptions() {
        return List.of("--rpc=" + url(), "--rpc-ca-file=" + files.authority(), "--rpc-token-file=" + tokenFile());
    }

    /** Each process writes a new token when it starts. */
    private Path tokenFile() {
        return basePath().resolve("rpc-token");
    }

    private Optional<String> token() {
        try {
            return Optional.of(Files.readString(tokenFile()).strip());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public JsonNode read(String method, Map<String, ?> parameters) throws InterruptedException {
        return rpc().awaitResult(method, parameters);
    }

    @Override
    public List<JsonNode> readAll(String method, List<? extends Map<String, ?>> parameters)
            throws InterruptedException {
        return rpc().results(method, parameters);
    }

    URI metricsUrl() {
        return URI.create("http://" + host.rpcAddress() + ":" + metricsPort + "/metrics");
    }

    @Override
    public String metrics() throws InterruptedException {
        return new Rpc(metricsUrl(), https, Optional::empty, process()).scrape();
    }

    @Override
    public void close() {
        process.ifPresent(NodeProcess::close);
    }

    @Override
    public String toString() {
        return "\n== " + name() + " on " + release.version() + ": "
                + process.map(NodeProcess::toString).orElse("not started");
    }
}
