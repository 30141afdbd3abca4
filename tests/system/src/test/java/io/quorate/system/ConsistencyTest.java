package io.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.cli.CommandResult;
import io.quorate.client.Consistency;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcConnection;
import io.quorate.network.p2p.identity.PeerIds;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.simulator.check.Violation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the histories of clients of three validators, under partitions and restarts, against
 * docs/concepts/consistency.md.
 */
@Timeout(600)
class ConsistencyTest {
    private static final long SEED = Long.getLong("seed", 1);
    private static final int KEYS = 2;
    private static final int CALLS_PER_KEY = 8;

    @TempDir
    private Path directory = Path.of("");

    private final List<Validator> members = Stream.of("alice", "bob", "charlie")
            .map(name -> new Validator(name, TestPorts.free(), TestPorts.free()))
            .toList();
    private final Map<List<Validator>, TcpLink> links = new LinkedHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private final Random random = new Random(SEED);

    private InProcessCluster cluster;
    private ClientHistory history;

    /** A validator keeps its ports when it restarts. */
    private record Validator(String name, int peers, int rpc) {
        Rpc client() {
            return new Rpc(rpc);
        }
    }

    @BeforeEach
    void prepare() throws IOException {
        cluster = InProcessCluster.in(directory)
                .validators("alice", "bob", "charlie")
                .genesis(json -> json.put("delta", "250ms"))
                .prepare();
        history = new ClientHistory(
                cluster.genesis().chain(), cluster.keys("bob").operator().signer());
    }

    @AfterEach
    void stop() throws IOException {
        threads.shutdownNow();
        cluster.close();
        for (TcpLink link : links.values()) {
            link.close();
        }
    }

    @Test
    void historiesKeepTheGuaranteesUnlessStaleReadsAreAllowed() throws Exception {
        Validator alice = members.get(0);
        Validator bob = members.get(1);
        Validator charlie = members.get(2);
        for (Validator member : members) {
            start(member);
        }
        awaitAll();
        succeed("instance register voter", bob);
        succeed("kv put bob/colour old", bob);
        awaitAll();

        underLoad("partition", () -> {
            isolate(alice);
            readBeforeTheNodeKnows(alice, bob);
        });
        commandsMoveOn(alice, bob);
        underLoad("heal", () -> links.values().forEach(TcpLink::heal));
        awaitAll();
        underLoad("stop", () -> cluster.stop(bob.name()));
        underLoad("restart", () -> start(bob));
        awaitAll();
        underLoad("no quorum", () -> {
            isolate(bob);
            cluster.stop(charlie.name());
            start(charlie);
        });
        links.values().forEach(TcpLink::heal);
        awaitAll();

        System.out.println("seed " + SEED + ": " + history);
        history.checkSnapshots(alice.client());
        history.checkLinearizable(Consistency.LINEARIZABLE);
        history.checkSessions(Consistency.LINEARIZABLE);
        history.checkSessions(Consistency.BOUNDED);
        assertThatThrownBy(() -> history.checkLinearizable(Consistency.STALE)).isInstanceOf(Violation.class);
        assertThatThrownBy(() -> history.checkSessions(Consistency.STALE)).hasMessageContaining("earlier heights");
    }

    /** The isolated node still takes itself for fresh. Only the height of the session or an empty write can tell. */
    private void readBeforeTheNodeKnows(Validator cut, Validator good) throws Exception {
        List<Callable<Boolean>> clients = new ArrayList<>();
        for (Consistency level : Consistency.values()) {
            clients.add(() -> {
                String key = "bob/" + level.label();
                QuorateClient writer = client(List.of(good));
                await("a write", () -> history.write(writer, key));
                QuorateClient reader = client(level == Consistency.STALE ? List.of(cut) : List.of(cut, good));
                if (level != Consistency.LINEARIZABLE) {
                    history.handOver(writer, reader);
                }
                await("a read", () -> history.read(reader, key, level));
                return true;
            });
        }
        for (Future<Boolean> done : threads.invokeAll(clients)) {
            done.get();
        }
    }

    private void commandsMoveOn(Validator cut, Validator good) throws Exception {
        await(
                "the isolated node to refuse",
                () -> run("kv get bob/colour", cut).err().contains("this node is stale"));
        String id = Rpc.JSON
                .readTree(succeed("kv put bob/colour new --json", cut, good))
                .path("txId")
                .asText();
        assertThat(succeed("kv get bob/colour", cut, good)).isEqualTo("new");
        assertThat(succeed("kv get bob/colour --consistency linearizable", cut, good))
                .isEqualTo("new");
        assertThat(succeed("tx " + id, cut, good)).startsWith("EXECUTED: succeeded in block ");
        String other = "tx " + "00".repeat(32);
        assertThat(Stream.of(" --expiry " + (System.currentTimeMillis() + 1_800_000), " --expiry 1", "")
                        .map(expiry -> run(other + expiry, cut, good).status()))
                .as("pending, expired, unknown")
                .containsExactly(3, 4, 5);
        succeed("vote --instance bob/voter --decision release --value yes --total-instances 1", cut, good);
        succeed("gate release --any-rules --expect yes --timeout 2m --chain " + cluster.genesisFile(), cut, good);

        CommandResult stale = run("kv get bob/colour --consistency stale", cut);
        assertThat(stale.out()).isEqualTo("old");
        assertThat(stale.err()).contains("stale read, as of block ");
        assertThat(succeed("status", cut)).contains("1 instances");
        assertThat(run("diagnose", cut).out()).contains(good.name());
    }

    private interface Fault {
        void inject() throws Exception;
    }

    /** Runs three clients, each of which prefers another node, and injects the fault while they work. */
    private void underLoad(String phase, Fault fault) throws Exception {
        CountDownLatch working = new CountDownLatch(CALLS_PER_KEY);
        List<Future<Boolean>> clients = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            List<Validator> order = new ArrayList<>(members);
            Collections.rotate(order, i);
            QuorateClient client = client(order);
            Random choices = new Random(random.nextLong());
            clients.add(threads.submit(() -> {
                for (int call = 0; call < KEYS * CALLS_PER_KEY; call++) {
                    String key = "bob/" + phase + call / CALLS_PER_KEY;
                    int choice = choices.nextInt(4);
                    working.countDown();
                    if (choice == 3) {
                        history.write(client, key);
                    } else {
                        await("a read of " + key, () -> history.read(client, key, Consistency.values()[choice]));
                    }
                }
                return true;
            }));
        }
        assertThat(working.await(5, TimeUnit.MINUTES)).isTrue();
        fault.inject();
        for (Future<Boolean> done : clients) {
            done.get();
        }
    }

    /** Starts a validator that reaches each other one through a link of its own, and announces no other way. */
    private void start(Validator member) throws IOException {
        List<String> peers = new ArrayList<>();
        for (Validator other : members) {
            if (!other.equals(member)) {
                TcpLink link = links.get(List.of(member, other));
                if (link == null) {
                    link = new TcpLink(other.peers());
                    links.put(List.of(member, other), link);
                }
                peers.add("/ip4/127.0.0.1/tcp/" + link.port() + "/p2p/"
                        + PeerIds.of(cluster.keys(other.name()).nodes().get(0).publicKey()));
            }
        }
        cluster.start(
                member.name(),
                Map.of(
                        "port",
                        String.valueOf(member.peers()),
                        "rpc-port",
                        String.valueOf(member.rpc()),
                        "bootnodes",
                        "",
                        "public-addr",
                        "/ip4/127.0.0.1/tcp/1",
                        "reserved-only",
                        "true",
                        "reserved-nodes",
                        String.join(",", peers)));
    }

    private void isolate(Validator member) throws IOException {
        for (Map.Entry<List<Validator>, TcpLink> link : links.entrySet()) {
            if (link.getKey().contains(member)) {
                link.getValue().cut();
            }
        }
    }

    /** Waits until all validators vote and have every write. */
    private void awaitAll() throws InterruptedException {
        for (Validator member : members) {
            Rpc rpc = member.client();
            await(member.name() + " to be ready", () -> {
                try {
                    return rpc.get("/ready").status() == 200
                            && rpc.answer("chain.upgrade", Map.of("consistency", "linearizable"))
                                    .has("result");
                } catch (IOException e) {
                    return false;
                }
            });
        }
    }

    private void await(String what, Await.Condition condition) throws InterruptedException {
        Await.until(what, () -> "seed " + SEED + ": " + cluster, condition);
    }

    private static String url(Validator member) {
        return "http://127.0.0.1:" + member.rpc();
    }

    private static QuorateClient client(List<Validator> nodes) {
        return new QuorateClient(new RpcConnection(
                nodes.stream()
                        .map(node -> new RpcConnection.Node(url(node), Optional.empty()))
                        .toList(),
                Duration.ofSeconds(6)));
    }

    private static CommandResult run(String line, Validator... nodes) {
        return CommandResult.of(
                (line + " --rpc " + Stream.of(nodes).map(ConsistencyTest::url).collect(Collectors.joining(",")))
                        .split(" "));
    }

    private static String succeed(String line, Validator... nodes) {
        CommandResult result = run(line, nodes);
        assertThat(result.status()).as("%s: %s", line, result).isZero();
        return result.out();
    }
}
