package io.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.cli.CommandResult;
import io.quorate.client.Consistency;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcConnection;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.node.config.Chains;
import io.quorate.simulator.check.Violation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks the histories of clients of three validators, under partitions and kills, against docs/concepts/consistency.md. */
@Timeout(600)
class ConsistencyTest {
    private static final long SEED = Long.getLong("seed", 1);
    private static final int KEYS = 2;
    private static final int CALLS_PER_KEY = 8;

    @TempDir
    private Path directory = Path.of("");

    private final List<Member> members = Stream.of(DevelopmentKeys.ALICE, DevelopmentKeys.BOB, DevelopmentKeys.CHARLIE)
            .map(Member::of)
            .toList();
    private final Map<Member, NodeProcess> processes = new LinkedHashMap<>();
    private final Map<List<Member>, TcpLink> links = new LinkedHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ClientHistory history = new ClientHistory(Chains.load("local").chain());
    private final Random random = new Random(SEED);

    @AfterEach
    void stop() throws IOException {
        threads.shutdownNow();
        processes.values().forEach(NodeProcess::close);
        for (TcpLink link : links.values()) {
            link.close();
        }
    }

    @Test
    void historiesKeepTheGuaranteesUnlessStaleReadsAreAllowed() throws Exception {
        Member alice = members.get(0);
        Member bob = members.get(1);
        Member charlie = members.get(2);
        for (Member member : members) {
            start(member);
        }
        awaitAll();
        succeed("register voter", bob);
        succeed("kv put colour old", bob);
        awaitAll();

        underLoad("partition", () -> {
            isolate(alice);
            readBeforeTheNodeKnows(alice, bob);
        });
        commandsMoveOn(alice, bob);
        underLoad("heal", () -> links.values().forEach(TcpLink::heal));
        awaitAll();
        underLoad("kill", () -> kill(bob));
        underLoad("restart", () -> start(bob));
        awaitAll();
        underLoad("no quorum", () -> {
            isolate(bob);
            kill(charlie);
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
    private void readBeforeTheNodeKnows(Member cut, Member good) throws Exception {
        List<Callable<Boolean>> clients = new ArrayList<>();
        for (Consistency level : Consistency.values()) {
            clients.add(() -> {
                String key = level.label();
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

    private void commandsMoveOn(Member cut, Member good) throws Exception {
        await(
                "the isolated node to refuse",
                () -> run("kv get colour", cut).err().contains("this node is stale"));
        String id = Rpc.JSON
                .readTree(succeed("kv put colour new --json", cut, good))
                .path("txId")
                .asText();
        assertThat(succeed("kv get colour", cut, good)).isEqualTo("new\n");
        assertThat(succeed("kv get colour --consistency bounded", cut, good)).isEqualTo("new\n");
        assertThat(succeed("tx " + id, cut, good)).startsWith("EXECUTED: succeeded in block ");
        String other = "tx " + "00".repeat(32);
        assertThat(Stream.of(" --expiry " + (System.currentTimeMillis() + 1_800_000), " --expiry 1", "")
                        .map(expiry -> run(other + expiry, cut, good).status()))
                .as("pending, expired, unknown")
                .containsExactly(3, 4, 5);
        succeed("vote --instance voter --decision release --value yes --total-instances 1", cut, good);
        succeed("gate release --any-rules --expect yes --timeout 2m --chain local", cut, good);

        CommandResult stale = run("kv get colour --consistency stale", cut);
        assertThat(stale.out()).isEqualTo("old\n");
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
            List<Member> order = new ArrayList<>(members);
            Collections.rotate(order, i);
            QuorateClient client = client(order);
            Random choices = new Random(random.nextLong());
            clients.add(threads.submit(() -> {
                for (int call = 0; call < KEYS * CALLS_PER_KEY; call++) {
                    String key = phase + call / CALLS_PER_KEY;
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
    private void start(Member member) throws IOException {
        List<String> peers = new ArrayList<>();
        for (Member other : members) {
            if (!other.equals(member)) {
                TcpLink link = links.get(List.of(member, other));
                if (link == null) {
                    link = new TcpLink(other.peers());
                    links.put(List.of(member, other), link);
                }
                peers.add(new Member(other.keys(), link.port(), 0, 0).address());
            }
        }
        List<String> words = new ArrayList<>(
                member.words("local", directory.resolve(member.name()).toString()));
        words.addAll(List.of("--listen-addr", "127.0.0.1", "--prometheus-port", String.valueOf(member.metrics())));
        words.addAll(List.of(
                "--public-addr",
                "/ip4/127.0.0.1/tcp/1",
                "--reserved-only",
                "--reserved-nodes",
                String.join(",", peers)));
        processes.put(member, NodeProcess.start(directory, member.name(), words));
    }

    private void kill(Member member) throws InterruptedException {
        Objects.requireNonNull(processes.get(member)).kill();
    }

    private void isolate(Member member) throws IOException {
        for (Map.Entry<List<Member>, TcpLink> link : links.entrySet()) {
            if (link.getKey().contains(member)) {
                link.getValue().cut();
            }
        }
    }

    /** Waits until all validators vote and have every write. */
    private void awaitAll() throws InterruptedException {
        for (Member member : members) {
            Rpc rpc = member.client();
            await(member.name() + " to be ready", () -> {
                try {
                    return rpc.get("/ready").status() == 200
                            && rpc.answer("system.get_state", Map.of("consistency", "linearizable"))
                                    .has("result");
                } catch (IOException e) {
                    return false;
                }
            });
        }
    }

    private void await(String what, Await.Condition condition) throws InterruptedException {
        Await.until(what, () -> "seed " + SEED + ": " + processes, condition);
    }

    private static String url(Member member) {
        return "http://127.0.0.1:" + member.rpc();
    }

    private static QuorateClient client(List<Member> nodes) {
        return new QuorateClient(new RpcConnection(
                nodes.stream()
                        .map(node -> new RpcConnection.Node(url(node), Optional.empty()))
                        .toList(),
                Duration.ofSeconds(6)));
    }

    private static CommandResult run(String line, Member... nodes) {
        return CommandResult.of(
                (line + " --rpc " + Stream.of(nodes).map(ConsistencyTest::url).collect(Collectors.joining(",")))
                        .split(" "));
    }

    private static String succeed(String line, Member... nodes) {
        CommandResult result = run(line, nodes);
        assertThat(result.status()).as("%s: %s", line, result).isZero();
        return result.out();
    }
}
