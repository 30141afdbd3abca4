package io.quorate.benchmarks.system;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.api.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Four validators, of which the last is behind a sentry. The nodes know each other only by the addresses of proxies,
 * so links can be cut without privileges.
 */
final class EnduranceNetwork implements AutoCloseable {
    static final int VALIDATORS = 4;
    static final int NODES = VALIDATORS + 1;
    private static final int HIDDEN = VALIDATORS - 1;
    private static final int SENTRY = VALIDATORS;

    private record Link(int from, int to, DelayProxy proxy) {}

    private final Path root;
    private final List<String> previous;
    private final List<String> current;
    private final ChildProcesses children;
    private final Path commandLog;
    private final List<EnduranceNode> nodes = new ArrayList<>();
    private final List<Link> links = new ArrayList<>();

    /** @param root a directory for the nodes that does not exist yet */
    EnduranceNetwork(Path build, Path root) {
        this.root = root;
        this.commandLog = root.resolveSibling("commands.log");
        this.children = new ChildProcesses(ProcessBuilder.Redirect.appendTo(commandLog.toFile()));
        this.previous = List.of(build.resolve("scripts/previous-release").toString());
        this.current = ClusterPlan.launcher(build);
        // A paused node would not notice that this process has ended.
        Runtime.getRuntime().addShutdownHook(new Thread(children::close, "benchmark-stop"));
    }

    /** The validators, and then the sentry. */
    List<EnduranceNode> nodes() {
        return nodes;
    }

    List<EnduranceNode> validators() {
        return nodes.subList(0, VALIDATORS);
    }

    /** Names both releases, and builds them if need be. */
    String releases() throws IOException, InterruptedException {
        return run(previous, "--version").strip() + " to "
                + run(current, "--version").strip();
    }

    /** Founds the chain with the previous release, and starts all nodes on that release. */
    void start(String memory) throws IOException, InterruptedException {
        run(
                previous,
                "testnet",
                "--validators=" + VALIDATORS,
                "--hosts=127.0.0.1",
                "--epoch-duration=30s",
                "--out=" + root);
        List<ValidatorHome> homes = new ArrayList<>();
        List<String> peerIds = new ArrayList<>();
        for (int index = 0; index < NODES; index++) {
            int port = MeasuredCluster.freePort();
            ValidatorHome home = new ValidatorHome(
                    root.resolve(index == SENTRY ? "sentry" : member(index)),
                    port,
                    port,
                    MeasuredCluster.freePort(),
                    MeasuredCluster.freePort());
            homes.add(home);
            String identity = index == SENTRY
                    ? run(
                            previous,
                            "key",
                            "generate",
                            "--purpose=node",
                            "--base-path=" + home.basePath(),
                            "--passphrase-file=" + passphrase(index))
                    : Files.readString(root.resolve("members/" + member(index) + ".json"));
            peerIds.add(identity.replaceFirst("(?s).*(12D3KooW\\w+).*", "$1"));
        }
        for (int from = 0; from < NODES; from++) {
            List<String> peers = new ArrayList<>();
            for (int to = 0; to < NODES; to++) {
                if (areLinked(from, to)) {
                    DelayProxy proxy = new DelayProxy(homes.get(to).port(), Duration.ZERO);
                    links.add(new Link(from, to, proxy));
                    peers.add("/ip4/127.0.0.1/tcp/" + proxy.port() + "/p2p/" + peerIds.get(to));
                }
            }
            homes.get(from)
                    .writeSettings(
                            List.of(),
                            Map.of(
                                    "chain",
                                    genesis().toString(),
                                    "validator",
                                    from != SENTRY,
                                    "passphrase-file",
                                    passphrase(from).toString(),
                                    "memory",
                                    memory,
                                    "pruning",
                                    "1000",
                                    "snapshot-interval",
                                    200,
                                    "reserved-only",
                                    true,
                                    "reserved-nodes",
                                    peers));
            nodes.add(new EnduranceNode(homes.get(from), previous, children));
        }
        awaitReady();
        registerSentry();
    }

    private static boolean areLinked(int one, int other) {
        return one != other && (one == SENTRY || other == SENTRY || (one != HIDDEN && other != HIDDEN));
    }

    /** sentries.md, Set up a sentry. */
    private void registerSentry() throws IOException, InterruptedException {
        String proof = root.resolve("sentry/proof.json").toString();
        JsonNode member = nodes.get(0).read("member.get", Json.object().put("name", member(HIDDEN)));
        run(
                previous,
                "member",
                "prove-key",
                "--role=node",
                "--member=" + member(HIDDEN),
                "--owner=" + member.findPath("owner").asText(),
                "--key-file=" + nodes.get(SENTRY).home().basePath().resolve("keystore/node.json"),
                "--passphrase-file=" + passphrase(SENTRY),
                "--out=" + proof);
        runAsOwner(previous, HIDDEN, "member", "add-key", proof);
    }

    void awaitReady() throws IOException, InterruptedException {
        for (EnduranceNode node : nodes) {
            node.await(
                    "does not become ready",
                    () -> node.running().call("consensus.health").path("ready").asBoolean());
        }
    }

    void upgrade(EnduranceNode node) throws IOException, InterruptedException {
        node.upgrade(current);
    }

    /** Adds the module {@code log} if the chain lacks it, and creates a log to which all members may append. */
    void shareLog(String name) throws IOException, InterruptedException {
        EnduranceNode node = nodes.get(0);
        if (node.running().call("log.list").isMissingNode()) {
            decide("proposal", "new", "--upgrade=add-log", "--built-in=log=1");
            node.read("log.list", Json.object());
        }
        decide(
                "log",
                "share",
                name,
                "--members=" + validators().stream().map(Object::toString).collect(Collectors.joining(",")));
        node.await(
                "does not create the log",
                () -> node.running().call("log.list").findValuesAsText("log").contains(name));
    }

    /** Has the first member make a proposal, and the next two approve it. */
    private void decide(String... proposal) throws IOException, InterruptedException {
        List<String> earlier = proposals();
        runAsOwner(current, 0, proposal);
        String id = proposals().stream()
                .filter(each -> !earlier.contains(each))
                .findFirst()
                .orElseThrow();
        runAsOwner(current, 1, "proposal", "approve", id);
        runAsOwner(current, 2, "proposal", "approve", id);
    }

    private List<String> proposals() throws IOException, InterruptedException {
        return nodes.get(0)
                .read("proposal.list", Json.object())
                .required("proposals")
                .valueStream()
                .map(proposal -> proposal.required("id").asText())
                .toList();
    }

    /** Causes a fault, and removes its cause when its time is over. */
    void suffer(EnduranceFault fault) throws IOException, InterruptedException {
        for (int index : fault.nodes()) {
            EnduranceNode node = nodes.get(index);
            if (!node.running().isAlive()) {
                throw new IOException(
                        node + " has stopped by itself. " + node.running().diagnosis());
            }
            switch (fault.kind()) {
                case KILL, DATABASE_LOSS -> node.running().kill();
                case PAUSE -> node.signal("STOP");
                case PARTITION -> separate(fault.nodes());
            }
        }
        TimeUnit.SECONDS.sleep(fault.duration().toSeconds());
        for (int index : fault.nodes()) {
            EnduranceNode node = nodes.get(index);
            switch (fault.kind()) {
                case KILL -> node.start();
                case DATABASE_LOSS -> {
                    new TemporaryDirectory(node.home().basePath().resolve("db")).close();
                    node.start("--sync=snapshot");
                }
                case PAUSE -> node.signal("CONT");
                case PARTITION -> separate(List.of());
            }
        }
    }

    private void separate(List<Integer> side) {
        links.forEach(link -> link.proxy().setCut(side.contains(link.from()) != side.contains(link.to())));
    }

    /** Fails unless all nodes have the same recent block and nobody is accused. Returns the height of that block. */
    long checkAgreement() throws IOException, InterruptedException {
        long height = 0;
        for (EnduranceNode node : nodes) {
            height = Math.max(
                    height,
                    node.read("chain.head", Json.object()).required("height").asLong());
        }
        Set<String> ids = new TreeSet<>();
        for (EnduranceNode node : nodes) {
            ids.add(node.read("chain.block", Json.object().put("height", height))
                    .required("id")
                    .asText());
            JsonNode evidence = node.read("consensus.evidence", Json.object());
            if (evidence.required("penaltyCount").asLong() != 0
                    || !evidence.required("pending").isEmpty()) {
                throw new IOException(node + " has evidence against a validator: " + evidence);
            }
        }
        if (ids.size() != 1) {
            throw new IOException("the nodes have different blocks at height " + height + ": " + ids);
        }
        return height;
    }

    /** Stops all nodes, and fails unless {@code quorate verify} accepts each base path. */
    void stopAndVerify() throws IOException, InterruptedException {
        Parallel.run(NODES, index -> nodes.get(index).running().stop());
        Parallel.run(
                NODES,
                index -> run(
                        current,
                        "verify",
                        "--base-path=" + nodes.get(index).home().basePath(),
                        "--chain=" + genesis()));
    }

    private void runAsOwner(List<String> release, int member, String... command)
            throws IOException, InterruptedException {
        Path owner = root.resolve("owners/" + member(member));
        ValidatorHome home = nodes.get(0).home();
        Stream<String> options = Stream.of(
                "--yes",
                "--owner-key=" + owner.resolve("owner.json"),
                "--passphrase-file=" + owner.resolve("passphrase"),
                "--chain=" + genesis(),
                "--rpc=" + home.url(),
                "--rpc-token-file=" + home.basePath().resolve("rpc-token"),
                "--rpc-timeout=2m");
        run(release, Stream.concat(Stream.of(command), options).toArray(String[]::new));
    }

    private String run(List<String> release, String... arguments) throws IOException, InterruptedException {
        Process process = children.start(release, List.of(arguments), ProcessBuilder.Redirect.PIPE);
        String failure = "quorate " + String.join(" ", arguments) + " failed; see " + commandLog + "\n";
        return ChildProcesses.output(process, failure);
    }

    private static String member(int node) {
        return "validator-" + (Math.min(node, HIDDEN) + 1);
    }

    private Path passphrase(int node) {
        return root.resolve(member(node) + "/passphrase");
    }

    private Path genesis() {
        return root.resolve("genesis.json");
    }

    @Override
    public void close() throws IOException {
        children.close();
        for (Link link : links) {
            link.proxy().close();
        }
    }
}
