package io.quorate.system.support;

import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.cluster.InProcessCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The node of a member of an {@link InProcessCluster} in a process of its own, for tests that kill or signal it. The
 * other members can stay in the test's process. The node keeps its ports when it starts again.
 */
public final class MemberProcess implements AutoCloseable {
    private final InProcessCluster cluster;
    private final String name;
    private final int peerPort = TestPorts.free();
    private final int rpcPort = TestPorts.free();
    private final int metricsPort = TestPorts.free();
    private volatile Optional<NodeProcess> process = Optional.empty();

    public MemberProcess(InProcessCluster cluster, String name) {
        this.cluster = cluster;
        this.name = name;
    }

    public String name() {
        return name;
    }

    /**
     * Starts the node with the settings of the cluster, which these options override. Does not wait until it answers.
     */
    public void start(String... options) throws IOException {
        start(Map.of(), options);
    }

    /** Starts the node with additional environment variables. */
    public void start(Map<String, String> variables, String... options) throws IOException {
        List<String> launcher = new ArrayList<>(NodeProcess.withSettings(cluster.settings(name)));
        variables.forEach((variable, value) -> launcher.add(variable + "=" + value));
        List<String> words = new ArrayList<>(List.of(
                "--exit-with-parent",
                "--port=" + peerPort,
                "--rpc-port=" + rpcPort,
                "--prometheus-port=" + metricsPort));
        words.addAll(List.of(options));
        process = Optional.of(
                NodeProcess.start(launcher, cluster.genesisFile().getParent(), name, ChildJava.MAIN, words));
    }

    /** The process that was started last. */
    public NodeProcess process() {
        return process.orElseThrow(() -> new IllegalStateException(name + " was not started"));
    }

    /** The address for the option {@code --bootnodes}. */
    public String address() {
        return "/ip4/127.0.0.1/tcp/" + peerPort + "/p2p/"
                + PeerIds.of(cluster.keys(name).nodes().get(0).publicKey());
    }

    /** A client for the process that was started last. */
    public Rpc client() {
        return new Rpc(rpcPort, process());
    }

    /** A client for the metrics port. */
    public Rpc metrics() {
        return new Rpc(metricsPort, process());
    }

    @Override
    public void close() {
        process.ifPresent(NodeProcess::close);
    }

    @Override
    public String toString() {
        return "\n== " + name + ": " + process.map(NodeProcess::toString).orElse("not started");
    }
}
