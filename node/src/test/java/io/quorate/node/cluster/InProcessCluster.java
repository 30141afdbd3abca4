package io.quorate.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.api.genesis.DevelopmentChains;
import io.quorate.api.json.Json;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.Members;
import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.Admit;
import io.quorate.chain.proto.GovernanceProto.Expel;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.chain.proto.GovernanceProto.Proposal;
import io.quorate.chain.proto.GovernanceProto.Status;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.keystore.Passphrase;
import io.quorate.crypto.keystore.PrivateFile;
import io.quorate.modules.values.KvCalls;
import io.quorate.node.config.Chains;
import io.quorate.node.config.GenesisFile;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.NodeKeys;
import io.quorate.node.config.Settings;
import io.quorate.node.config.TestFounders;
import io.quorate.node.health.PeerSummary;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionResult;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * The nodes of a chain of members in this process, with real sockets and stores. By default the chain is a development
 * chain, so its keystores are not encrypted and RPC needs no token. It is idle: unless a test asks for
 * {@link Builder#shortIntervals}, only a write causes a block, or ten seconds without any. Not thread-safe.
 *
 * <pre>
 * try (InProcessCluster cluster = InProcessCluster.in(directory).validators("alice", "bob", "carol", "dave").start()) {
 *     cluster.restart("bob");
 *     cluster.succeed(cluster.node("bob").write("key", "value"));
 * }
 * </pre>
 *
 * <p>Every method that waits throws an {@link AssertionError} with the state of all nodes if a node stops by itself, or
 * after a time that only a halted chain needs.
 */
public final class InProcessCluster implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    /** How often a condition is checked while no block becomes final. */
    private static final long POLL_MILLIS = 25;

    /** Four nodes that make an empty block every 200 ms take over four times the CPU time of idle ones. */
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(10);

    private static final Duration REQUEST_LIFETIME = Duration.ofHours(1);

    private static final String PASSPHRASE = "passphrase of a test";

    private final Path directory;
    private final Genesis genesis;
    private final boolean hasDevelopmentKeys;
    private final List<String> fullNodes;
    private final Map<String, String> commonSettings;
    private final Map<String, TestMember> members = new HashMap<>();
    private final Map<String, Map<String, String>> ownSettings = new HashMap<>();
    private final Map<String, ClusterNode> running = new LinkedHashMap<>();
    private final Semaphore events = new Semaphore(0);
    private long proposals;

    /** Describes a cluster before it starts. */
    public static final class Builder {
        private static final long STAKE = 100;

        private final Path directory;
        private final Map<TestMember, Long> founders = new LinkedHashMap<>();
        private final List<String> started = new ArrayList<>();
        private final List<String> fullNodes = new ArrayList<>();
        private final Map<String, String> settings = new HashMap<>();
        private Optional<byte[]> developmentChain = Optional.empty();
        private Consumer<ObjectNode> genesis = json -> json.put("name", "cluster")
                .put("development", true)
                .put("delta", "500ms")
                .put("blockInterval", IDLE_INTERVAL.toSeconds() + "s")
                .put("epochDuration", "1h");

        private Builder(Path directory) {
            this.directory = directory;
        }

        /** Adds founders with a stake of 100 each, whose nodes start with the cluster. */
        public Builder validators(String... names) {
            for (String name : names) {
                absentValidator(TestMember.of(name), STAKE);
                started.add(name);
            }
            return this;
        }

        /**
         * Runs an existing chain whose members have the public development keys, and starts the nodes of all its
         * founders. The chain keeps its id, and so its block interval and epochs. Use this instead of
         * {@link #validators} and {@link #genesis}.
         *
         * @param nameOrFile as for the option {@code --chain}
         */
        public Builder developmentChain(String nameOrFile) throws IOException {
            developmentChain = Optional.of(
                    DevelopmentChains.NAMES.contains(nameOrFile)
                            ? DevelopmentChains.bytes(nameOrFile)
                            : Files.readAllBytes(Path.of(nameOrFile)));
            Chains.load(nameOrFile).members().forEach(founder -> started.add(founder.name()));
            return this;
        }

        /** Keeps the nodes of these founders from starting with the cluster. */
        public Builder absent(String... names) {
            started.removeAll(List.of(names));
            return this;
        }

        /** Adds a founder whose node does not start with the cluster. The test starts it later, or uses its keys. */
        public Builder absentValidator(TestMember keys, long stake) {
            founders.put(keys, stake);
            return this;
        }

        /** Gives the first founder further nodes with these names. They do not vote, and the test starts them. */
        public Builder fullNodes(String... names) {
            fullNodes.addAll(List.of(names));
            TestMember first = founders.keySet().iterator().next();
            Map<TestMember, Long> before = new LinkedHashMap<>(founders);
            founders.clear();
            founders.put(TestMember.of(first.name(), 1 + fullNodes.size()), before.remove(first));
            founders.putAll(before);
            return this;
        }

        /**
         * Makes the chain one that is not for development: keys are encrypted, calls need the token in {@link
         * InProcessCluster#tokenFile}, and every topic belongs to a member. Validators still vote at once.
         */
        public Builder production() {
            return genesis(json -> json.put("development", false)).setting("doppelganger-check", "false");
        }

        /** Makes a block every 200 ms, and ends an epoch every two seconds. For tests that need epochs or empty blocks. */
        public Builder shortIntervals() {
            return genesis(json -> json.put("blockInterval", "200ms").put("epochDuration", "2s"));
        }

        /** Changes the genesis file, for example with {@code json -> json.put("delta", "100ms")}. */
        public Builder genesis(Consumer<ObjectNode> change) {
            genesis = genesis.andThen(change);
            return this;
        }

        /** Gives all nodes a setting. Its name is that of the option, without the leading dashes. */
        public Builder setting(String name, String value) {
            settings.put(name, value);
            return this;
        }

        /** Writes the genesis file and the keystores, and starts no node. */
        public InProcessCluster prepare() throws IOException {
            return new InProcessCluster(this);
        }

        /** Starts the nodes, and returns when they are connected to each other and have finalized a block. */
        public InProcessCluster start() throws IOException, InterruptedException {
            InProcessCluster cluster = prepare();
            try {
                started.forEach(name -> cluster.start(name, Map.of()));
                cluster.awaitConnected();
                cluster.awaitBlocks(1);
                return cluster;
            } catch (RuntimeException | AssertionError | InterruptedException e) {
                cluster.close();
                throw e;
            }
        }

        private byte[] genesisFile() {
            List<TestMember> all = List.copyOf(founders.keySet());
            ObjectNode json = (ObjectNode) Json.read(
                    TestFounders.genesis(all.stream().map(TestMember::file).toArray(MemberFile[]::new)));
            for (int i = 0; i < all.size(); i++) {
                ((ObjectNode) json.get("validators").get(i)).put("stake", founders.get(all.get(i)));
            }
            genesis.accept(json);
            return json.toString().getBytes(StandardCharsets.UTF_8);
        }
    }

    /** Begins to describe a cluster that keeps all its files in this directory. */
    public static Builder in(Path directory) {
        return new Builder(directory);
    }

    private InProcessCluster(Builder builder) throws IOException {
        this.directory = Files.createDirectories(builder.directory);
        this.commonSettings = Map.copyOf(builder.settings);
        this.hasDevelopmentKeys = builder.developmentChain.isPresent();
        this.genesis =
                GenesisFile.read(Files.write(genesisFile(), builder.developmentChain.orElseGet(builder::genesisFile)));
        this.fullNodes = List.copyOf(builder.fullNodes);
        if (!genesis.development()) {
            PrivateFile.createDirectories(passphraseFile().getParent());
            PrivateFile.write(passphraseFile(), PASSPHRASE.getBytes(StandardCharsets.UTF_8));
        }
        builder.founders.keySet().forEach(this::storeKeys);
        for (int i = 0; i < fullNodes.size(); i++) {
            TestMember first = builder.founders.keySet().iterator().next();
            store(fullNodes.get(i), first.operator(), first.nodes().get(i + 1));
        }
    }

    private void storeKeys(TestMember keys) {
        members.put(keys.name(), keys);
        Keystore.open(directory.resolve("owners")).store(keys.name(), keys.owner(), Optional.empty());
        store(keys.name(), keys.operator(), keys.consensus(), keys.nodes().get(0));
    }

    private void store(String node, KeyEntry... keys) {
        Keystore keystore = Keystore.open(NodeKeys.directory(basePath(node)), TestKeyCost.CHEAP);
        Optional<Passphrase> passphrase =
                genesis.development() ? Optional.empty() : Optional.of(Passphrase.of(PASSPHRASE.toCharArray()));
        for (KeyEntry key : keys) {
            keystore.store(key.purpose().id(), key, passphrase);
        }
    }

    private Path passphraseFile() {
        // Not beside the owner keys, or each node would have the finding owner_key.
        return directory.resolve("secrets/passphrase");
    }

    // ---- files and keys

    public Genesis genesis() {
        return genesis;
    }

    public Path genesisFile() {
        return directory.resolve("genesis.json");
    }

    /** The base path of a member's node, which holds its keystore. */
    public Path basePath(String member) {
        return directory.resolve("nodes").resolve(member);
    }

    /** The file for the option {@code --rpc-token-file}, once the member's node has started. */
    public Path tokenFile(String member) {
        return basePath(member).resolve("rpc-token");
    }

    /** The file for the option {@code --owner-key}. */
    public Path ownerKeyFile(String member) {
        return directory.resolve("owners").resolve(member + ".json");
    }

    /** The keys with which a member founded the chain or was admitted, unless they are {@link DevelopmentKeys}. */
    public TestMember keys(String member) {
        return Optional.ofNullable(members.get(member))
                .orElseThrow(() -> new IllegalArgumentException(member + " is not a member of this cluster"));
    }

    // ---- nodes

    /** The running nodes, in the order in which they started. */
    public List<ClusterNode> nodes() {
        return List.copyOf(running.values());
    }

    /** The running node of a member. */
    public ClusterNode node(String member) {
        return Optional.ofNullable(running.get(member))
                .orElseThrow(() -> new IllegalStateException("the node of " + member + " is not running"));
    }

    /** Starts a node with the settings of the cluster. */
    public ClusterNode start(String member) {
        return start(member, Map.of());
    }

    /**
     * Starts a member's node on free ports, with all running nodes as its bootnodes. Does not wait for connections.
     *
     * @param settings override those of the cluster; with {@code validator} set to {@code false} the node does not vote
     */
    public ClusterNode start(String member, Map<String, String> settings) {
        if (running.containsKey(member)) {
            throw new IllegalStateException("the node of " + member + " is already running");
        }
        ClusterNode started = new ClusterNode(config(member, settings));
        started.node().onFinal(() -> true, events::release);
        ownSettings.put(member, Map.copyOf(settings));
        running.put(member, started);
        return started;
    }

    /** The configuration with which {@link #start(String, Map)} would start a node now. */
    public NodeConfig config(String member, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings(member));
        all.putAll(settings);
        return NodeConfig.of(Settings.of(Optional.empty(), Map.of(), all), Map.of());
    }

    /** The settings with which a member's node would start now, in this process or in one of its own. */
    public Map<String, String> settings(String member) {
        Map<String, String> all = new HashMap<>(Map.of(
                "chain", genesisFile().toString(),
                "base-path", basePath(member).toString(),
                "name", member,
                "validator", String.valueOf(!fullNodes.contains(member)),
                "listen-addr", "127.0.0.1",
                "port", "0",
                "rpc-port", "0",
                "prometheus-port", "0",
                "memory", "512MB"));
        if (hasDevelopmentKeys && DevelopmentKeys.byName(member).isPresent()) {
            all.put("development-key", member);
        }
        if (members.containsKey(member)) {
            all.put("owner", keys(member).owner().publicKey().toHex());
        }
        if (!genesis.development()) {
            all.put("passphrase-file", passphraseFile().toString());
        }
        if (!running.isEmpty()) {
            all.put(
                    "bootnodes",
                    nodes().stream().map(node -> node.address().toString()).collect(Collectors.joining(",")));
        }
        all.putAll(commonSettings);
        return Map.copyOf(all);
    }

    /** Stops a member's node cleanly, and keeps its files. */
    public void stop(String member) {
        node(member).close();
        running.remove(member);
    }

    /** Stops a member's node, and starts it with the same files and settings on new ports. */
    public ClusterNode restart(String member) {
        stop(member);
        return start(member, ownSettings.get(member));
    }

    // ---- governance

    /** Admits a member by a proposal. With stake, the member still has to join the validator set. */
    public void admit(TestMember keys, long stake) throws InterruptedException {
        govern(Action.newBuilder()
                .setAdmit(Admit.newBuilder().setFile(keys.file()).setStake(stake))
                .build());
        storeKeys(keys);
    }

    /** Expels a member by a proposal. Its validator stays in the set until the epoch ends. */
    public void expel(String member) throws InterruptedException {
        govern(Action.newBuilder()
                .setExpel(Expel.newBuilder().setMember(member))
                .build());
    }

    /**
     * Has the owners of the running nodes approve a proposal until it executes, and waits until all nodes have seen
     * that.
     */
    public void govern(Action... actions) throws InterruptedException {
        Proposal proposal = proposal(actions);
        for (ClusterNode node : nodes()) {
            request(node.name(), OwnerAction.newBuilder().setApprove(proposal).build());
            var state = new Proposals(node.node().blocks().state())
                    .find(Proposals.id(proposal))
                    .orElseThrow();
            if (state.getStatus() != Status.OPEN) {
                assertThat(state.getStatus()).as("the proposal: %s", state).isEqualTo(Status.EXECUTED);
                return;
            }
        }
        throw new AssertionError("the members whose nodes run have no quorum for a proposal: " + this);
    }

    /** A new proposal, which nobody has approved. */
    public Proposal proposal(Action... actions) {
        return Proposal.newBuilder()
                .addAllActions(List.of(actions))
                .setSalt(ByteString.copyFrom(ByteBuffer.allocate(Proposals.SALT_BYTES)
                        .putLong(proposals++)
                        .array()))
                .setExpiry(requestExpiry().millis())
                .build();
    }

    /** Sends a request of a member's owner through its node, and waits until it has succeeded on all nodes. */
    public void request(String member, OwnerAction... actions) throws InterruptedException {
        ClusterNode node = node(member);
        long sequence =
                new Members(node.node().blocks().state()).require(member).getSequence() + 1;
        var request = OwnerRequests.of(genesis.chain(), member, sequence, requestExpiry(), List.of(actions));
        var signed = OwnerRequests.sign(request, keys(member).owner().signer());
        awaitHeight(succeed(node.submit(OwnerRequests.operation(signed))).height());
    }

    private static BlockTime requestExpiry() {
        return new BlockTime(System.currentTimeMillis()).plus(REQUEST_LIFETIME);
    }

    // ---- waiting

    /**
     * Writes a value under a key in a member's namespace through its node, and waits until all nodes have that block.
     */
    public FinalTransaction write(String member, String key) throws InterruptedException {
        FinalTransaction written = succeed(node(member).write(key, "value"));
        awaitHeight(written.height());
        return written;
    }

    /** Waits until a submitted transaction is final, and fails unless it has succeeded. */
    public FinalTransaction succeed(CompletableFuture<FinalTransaction> submitted) throws InterruptedException {
        await("a transaction is final", submitted::isDone);
        try {
            FinalTransaction done = submitted.get();
            assertThat(done.result()).isInstanceOf(TransactionResult.Ok.class);
            return done;
        } catch (ExecutionException e) {
            throw new AssertionError(e.getCause().getMessage(), e.getCause());
        }
    }

    /** Waits until each running node is connected to all others. */
    public void awaitConnected() throws InterruptedException {
        await("all nodes are connected", () -> nodes().stream().allMatch(this::isConnectedToAll));
    }

    private boolean isConnectedToAll(ClusterNode node) {
        var peers = node.node().peers().stream().map(PeerSummary::id).toList();
        return nodes().stream()
                .allMatch(other -> other == node || peers.contains(other.node().peerId()));
    }

    /** Waits until all running nodes have finalized this height. */
    public void awaitHeight(Height height) throws InterruptedException {
        await(
                "all nodes are at height " + height,
                () -> nodes().stream().noneMatch(node -> node.head().height().isBefore(height)));
    }

    /**
     * Waits until all running nodes have finalized this many blocks after the newest one that any of them has now. On an
     * idle chain, it causes each block by a transaction that changes no value.
     */
    public void awaitBlocks(int count) throws InterruptedException {
        Height wanted = newest().height().plus(count);
        while (genesis.blockInterval().equals(IDLE_INTERVAL)
                && newest().height().isBefore(wanted)) {
            causeBlock();
        }
        awaitHeight(wanted);
    }

    /** A node may refuse the transaction, for example while it catches up. It is then offered to the next node. */
    private void causeBlock() throws InterruptedException {
        Height before = newest().height();
        Deque<CompletableFuture<FinalTransaction>> offers = new ArrayDeque<>();
        await("a transaction causes a block", () -> {
            if (offers.isEmpty() || offers.getLast().isCompletedExceptionally()) {
                ClusterNode node = nodes().get(offers.size() % running.size());
                offers.add(node.submit(KvCalls.delete(node.name() + "/absent after block " + before.number())));
            }
            return before.isBefore(newest().height());
        });
    }

    /** Waits until all running nodes have finalized a block of a later epoch than any of them has now. It needs short intervals. */
    public void awaitNextEpoch() throws InterruptedException {
        var epoch = newest().epoch();
        await(
                "all nodes have left epoch " + epoch,
                () -> nodes().stream().allMatch(node -> node.head().epoch().isAfter(epoch)));
    }

    private BlockHeader newest() {
        return nodes().stream()
                .map(ClusterNode::head)
                .max(Comparator.comparing(BlockHeader::height))
                .orElseThrow(() -> new IllegalStateException("no node is running"));
    }

    /**
     * Waits until a condition holds.
     *
     * @param what completes the sentence "waited in vain until"
     */
    public void await(String what, BooleanSupplier condition) throws InterruptedException {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            for (ClusterNode node : nodes()) {
                if (node.node().failure().isDone()) {
                    throw new AssertionError(
                            node.name() + " stopped by itself",
                            node.node().failure().join());
                }
            }
            if (System.nanoTime() - start > PATIENCE.toNanos()) {
                throw new AssertionError("waited in vain until " + what + ": " + this);
            }
            if (events.tryAcquire(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                events.drainPermits();
            }
        }
    }

    /**
     * Waits until all running nodes have the newest final block, and fails if they differ in it. It commits to all
     * earlier ones.
     */
    public void assertSameChain() throws InterruptedException {
        BlockHeader newest = newest();
        awaitHeight(newest.height());
        for (ClusterNode node : nodes()) {
            assertThat(node.node().blocks().header(newest.height()))
                    .as("block %s of %s", newest.height(), node.name())
                    .contains(newest);
        }
    }

    @Override
    public void close() {
        nodes().forEach(node -> stop(node.name()));
    }

    @Override
    public String toString() {
        return nodes().toString();
    }
}
