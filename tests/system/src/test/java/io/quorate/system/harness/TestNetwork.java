package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcConnection;
import io.quorate.network.http.TestAuthority;
import io.quorate.node.cluster.Await;
import io.quorate.node.config.GenesisFile;
import io.quorate.protocol.types.ChainId;
import io.quorate.system.support.Cli;
import io.quorate.system.support.Rpc;
import io.quorate.system.support.SignedVotes;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes of a manifest, as processes of a production chain: with encrypted keys, TLS and tokens. The chain has a shared
 * log of all members. One thread controls the network, and any thread may call its nodes or close it.
 */
public final class TestNetwork implements AutoCloseable {
    public static final String LOG = "@orders";

    private final Manifest manifest;
    private final Optional<PacketLinks> links;
    private final NetworkFiles files;
    private final Map<String, ReleaseProgram> releases = new HashMap<>();
    private final List<TestNode> nodes = new CopyOnWriteArrayList<>();
    private final Map<TestNode, SignedVotes> signed = new HashMap<>();
    private final ChainId chain;

    /** Founds the chain with the release of the first validator, and starts no node. */
    public TestNetwork(Manifest manifest, Path directory)
            throws IOException, InterruptedException, GeneralSecurityException {
        this.manifest = manifest;
        this.links = manifest.hasLinks() ? Optional.of(new PacketLinks(manifest.nodes(), directory)) : Optional.empty();
        List<NodeHost> hosts = links.map(PacketLinks::hosts)
                .orElse(Collections.nCopies(manifest.nodes().size(), NodeHost.LOOPBACK));
        TestAuthority authority = new TestAuthority(directory, "authority");
        this.files = new NetworkFiles(
                directory,
                authority.file(),
                authority.issueFor(
                        hosts.stream().map(NodeHost::rpcAddress).distinct().toList()));
        for (NodePlan plan : manifest.nodes()) {
            nodes.add(new TestNode(plan, hosts.get(nodes.size()), files, release(plan.release())));
        }
        found();
        this.chain = GenesisFile.read(files.genesis()).chain();
    }

    private void found() throws IOException, InterruptedException {
        List<String> testnet = new ArrayList<>(List.of(
                "testnet",
                "--validators=" + validators().size(),
                "--out=" + files.net(),
                "--hosts=" + join(validators(), node -> node.host().peerAddress()),
                "--ports=" + join(validators(), TestNode::peerPort),
                "--module-settings=log={\"shared\":[{\"name\":\"" + LOG + "\",\"members\":["
                        + join(validators(), node -> '"' + node.name() + '"') + "]}]}"));
        manifest.chain().forEach((option, value) -> testnet.add("--" + option + "=" + value));
        ReleaseProgram founder = nodes.get(0).release();
        if (founder.isThisBuild()) {
            command(testnet); // In this process, the keys get a cheap scrypt, which shortens every start.
        } else {
            founder.succeed(testnet);
        }
        for (TestNode node : fullNodes()) {
            command(List.of(
                    "key",
                    "generate",
                    "--purpose=node",
                    "--base-path=" + node.basePath(),
                    "--passphrase-file=" + files.passphrase(node.plan().member())));
        }
        // sentries.md, Set up a sentry.
        for (TestNode validator : validators()) {
            List<TestNode> sentries = nodes.stream()
                    .filter(node -> node.plan().isSentryOf(validator.plan()))
                    .toList();
            if (!sentries.isEmpty()) {
                validator.set("reserved-only", true);
                validator.set("reserved-nodes", join(sentries, TestNode::address));
                sentries.forEach(sentry -> sentry.set("reserved-nodes", validator.address()));
            }
        }
    }

    /** Starts all nodes, and returns when they are ready. */
    public void start() throws IOException, InterruptedException {
        List<TestNode> founders = nodes(
                manifest.votersWithout(fullNodes().stream().map(TestNode::plan).toList()));
        for (TestNode node : founders) {
            node.start();
        }
        for (TestNode node : founders) {
            node.awaitReady();
        }
        for (TestNode node : fullNodes()) {
            admit(node, founders.get(0));
        }
        for (TestNode node : nodes) {
            if (!founders.contains(node)) {
                node.start();
            }
        }
        awaitReady();
        command(with(
                List.of("token", "create", "shared", "--scope=admin", "--out=" + files.sharedToken()),
                nodes.get(0).rpcOptions()));
        for (TestNode node : nodes.subList(1, nodes.size())) {
            command(with(
                    List.of("token", "create", "shared", "--scope=admin", "--from=" + files.sharedToken()),
                    node.rpcOptions()));
        }
    }

    private void admit(TestNode node, TestNode through) {
        String member = node.plan().member();
        Path proof = node.basePath().resolveSibling("proof.json");
        command(List.of(
                "member",
                "prove-key",
                "--role=node",
                "--member=" + member,
                "--owner=" + files.owner(member).toHex(),
                "--key-file=" + files.keyFile(node.name(), "node"),
                "--passphrase-file=" + files.passphrase(member),
                "--out=" + proof));
        command(with(
                List.of("member", "add-key", proof.toString(), "--rpc-timeout=2m"),
                with(files.ownerOptions(member), through.rpcOptions())));
    }

    /** Has just enough owners approve a version of a built-in module, such as {@code log=3}, and returns when all nodes run it. */
    void upgradeModule(String version) throws InterruptedException {
        List<TestNode> voters = validators().subList(0, (2 * validators().size() + 2) / 3);
        String proposal = asOwner(
                voters.getFirst(),
                "proposal",
                "new",
                "--upgrade=" + version.replace('=', '-'),
                "--built-in=" + version,
                "--at=1s",
                "--force",
                "--json");
        String id = Rpc.JSON.readTree(proposal).required("id").asString();
        voters.stream().skip(1).forEach(voter -> asOwner(voter, "proposal", "approve", "--force", id));
        for (TestNode node : nodes) {
            Await.until(
                    version + " at " + node.name(),
                    node::toString,
                    () -> node.read("module.list", Map.of())
                            .required("modules")
                            .valueStream()
                            .anyMatch(module ->
                                    version.equals(module.path("name").asString() + "=" + module.path("version"))));
        }
    }

    private String asOwner(TestNode validator, String... words) {
        return command(with(with(List.of(words), files.ownerOptions(validator.name())), validator.rpcOptions()));
    }

    public void awaitReady() throws InterruptedException {
        for (TestNode node : nodes) {
            node.awaitReady();
        }
    }

    // ---- parts

    public Manifest manifest() {
        return manifest;
    }

    public NetworkFiles files() {
        return files;
    }

    public ChainId chain() {
        return chain;
    }

    Optional<PacketLinks> links() {
        return links;
    }

    public ReleaseProgram release(String name) throws IOException, InterruptedException {
        if (!releases.containsKey(name)) {
            releases.put(name, ReleaseProgram.named(name, files.directory()));
        }
        return releases.get(name);
    }

    /** All nodes, in the order of the manifest. */
    public List<TestNode> nodes() {
        return List.copyOf(nodes);
    }

    public List<TestNode> nodes(Collection<NodePlan> plans) {
        return nodes.stream().filter(node -> plans.contains(node.plan())).toList();
    }

    public List<TestNode> validators() {
        return nodes(manifest.validators());
    }

    private List<TestNode> fullNodes() {
        return nodes.stream().filter(node -> !node.plan().isValidator()).toList();
    }

    public List<NodeReader> readers() {
        return List.copyOf(nodes);
    }

    // ---- clients

    /** A Java client that fails over between these nodes, in this order. */
    static QuorateClient client(List<TestNode> nodes, Duration timeout) {
        return new QuorateClient(
                new RpcConnection(nodes.stream().map(TestNode::forClient).toList(), timeout));
    }

    /** The options with which a command fails over between these nodes, in this order. */
    public List<String> rpcOptions(List<TestNode> order) {
        List<String> options = new ArrayList<>();
        order.forEach(node -> options.add("--rpc=" + node.url()));
        return with(options, List.of("--rpc-ca-file=" + files.authority(), "--rpc-token-file=" + files.sharedToken()));
    }

    /** The options with which bench signs as every validator, since each has its own quota and share of the mempool. */
    public List<String> benchKeyOptions() {
        return validators().stream()
                .flatMap(node -> Stream.of(
                        "--key-file=" + files.keyFile(node.name(), "operator"),
                        "--passphrase-file=" + files.passphrase(node.name())))
                .toList();
    }

    /** Runs a command of this build in this process. It must succeed, and its output is returned. */
    public static String command(List<String> words) {
        return Cli.output(String.join(" ", words), CommandResult.of(words.toArray(String[]::new)));
    }

    public static List<String> with(List<String> words, List<String> more) {
        return Stream.concat(words.stream(), more.stream()).toList();
    }

    private static String join(List<TestNode> some, Function<TestNode, Object> part) {
        return some.stream().map(part).map(Object::toString).collect(Collectors.joining(","));
    }

    // ---- checks

    /** Runs the checks of nodes that are all running, and returns the height of a block on which they agree. */
    public long checkRunning() throws InterruptedException {
        nodes.forEach(TestNode::checkAlive);
        long height = NodeChecks.checkAgreement(readers());
        for (TestNode node : nodes) {
            NodeChecks.checkNobodyIsAccused(node);
            node.checkOutput();
        }
        return height;
    }

    /** Fails if a node that is down has ever signed contradicting votes, even ones that no other node received. */
    public void checkJournal(TestNode node) throws IOException {
        if (node.plan().isValidator()) {
            signed.computeIfAbsent(node, first -> new SignedVotes())
                    .gather(node.basePath(), chain, files.directory().resolve("journal-copy"));
        }
    }

    /** Fails unless {@code quorate verify} accepts the base path of a node that is down. */
    public void checkDisk(TestNode node) {
        assertThat(command(List.of("verify", "--base-path=" + node.basePath(), "--chain=" + files.genesis())))
                .startsWith("valid: ");
    }

    /** Stops all nodes, checks what they have left behind, and returns a summary. */
    public String stopAndCheck() throws IOException, InterruptedException {
        try (ConcurrentClients threads = new ConcurrentClients()) {
            nodes.forEach(node -> threads.start(node::stop));
            threads.awaitAll();
        }
        for (TestNode node : nodes) {
            node.checkOutput();
            checkJournal(node);
            checkDisk(node);
        }
        int rounds =
                signed.values().stream().mapToInt(SignedVotes::rounds).min().orElseThrow();
        return "All nodes have stopped cleanly, and quorate verify accepts their disks. The journals show no"
                + " contradicting votes in at least " + rounds + " views of each validator.";
    }

    @Override
    public void close() {
        nodes.forEach(TestNode::close);
        links.ifPresent(PacketLinks::close);
    }
}
