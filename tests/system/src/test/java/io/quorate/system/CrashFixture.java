package io.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.node.cluster.InProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Four validators in processes of their own, clients that write through them, and the checks that must hold after a
 * crash.
 */
abstract class CrashFixture {
    @TempDir
    Path directory = Path.of("");

    /** Final values that were acknowledged to a client, by key. */
    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();

    /** The votes of each validator that was killed at least once. */
    final Map<MemberProcess, SignedVotes> signed = new HashMap<>();

    private final AtomicBoolean done = new AtomicBoolean();
    private final List<Thread> clients = new ArrayList<>();
    private String run = "";
    InProcessCluster cluster;
    List<MemberProcess> members = List.of();

    @AfterEach
    void stop() throws InterruptedException {
        members.forEach(MemberProcess::close);
        stopClients();
    }

    /** Writes the genesis file and the keys. The description of the run appears in the messages of failures. */
    void prepare(String description) throws IOException {
        run = description;
        String[] names = {"alice", "bob", "charlie", "dave"};
        cluster = InProcessCluster.in(directory)
                .validators(names)
                .genesis(json -> json.put("delta", "250ms"))
                .prepare();
        members = Stream.of(names)
                .map(name -> new MemberProcess(cluster, name, CheckpointingNode.class.getName()))
                .toList();
    }

    void startClients(int perNode, int pauseMillis) {
        for (MemberProcess member : members) {
            for (int i = 0; i < perNode; i++) {
                clients.add(client(member.client(), member.name() + "/" + i, pauseMillis));
            }
        }
    }

    /** Checks that the chain goes on, that every node has every acknowledged write, and that there is no evidence. */
    void assertRecovered() throws InterruptedException {
        awaitMore(10);
        stopClients();

        Rpc.assertSameChain(members.stream().map(MemberProcess::client).toList());
        for (MemberProcess member : members) {
            assertHasAll(member);
            member.client().assertNobodyIsPunished();
        }
    }

    void startAll() throws IOException, InterruptedException {
        for (MemberProcess member : members) {
            start(member);
        }
        for (MemberProcess member : members) {
            member.client().awaitHeight(0);
        }
    }

    /** The first validator is the bootnode of the others. */
    void start(MemberProcess member) throws IOException {
        if (member.equals(members.get(0))) {
            member.start();
        } else {
            member.start("--bootnodes", members.get(0).address());
        }
    }

    /** Checks the journals of stopped validators for contradicting votes, even those that no other node received. */
    void checkJournals(List<MemberProcess> victims) throws IOException {
        for (MemberProcess victim : victims) {
            signed.computeIfAbsent(victim, first -> new SignedVotes())
                    .gather(
                            cluster.basePath(victim.name()),
                            cluster.genesis().chain(),
                            directory.resolve("journal-of-the-dead"));
        }
    }

    private void stopClients() throws InterruptedException {
        done.set(true);
        for (Thread client : clients) {
            client.join();
        }
    }

    /** Waits for new acknowledgements, which show that the network finalizes. */
    void awaitMore(int count) throws InterruptedException {
        int before = acknowledged.size();
        Await.until(
                "more acknowledgements, with " + run, members::toString, () -> acknowledged.size() >= before + count);
    }

    /** Starts a client that writes one key after another through one node, even while that node is down. */
    private Thread client(Rpc rpc, String name, int pauseMillis) {
        Thread thread = new Thread(() -> {
            for (int i = 0; !done.get(); i++) {
                String key = name + "-" + i;
                try {
                    JsonNode answer = rpc.answer("kv.put", Map.of("key", key, "value", "v" + i));
                    if (answer.has("result")) {
                        acknowledged.put(key, "v" + i);
                    }
                } catch (IOException e) {
                    // The node is down: continue with the next key.
                } catch (InterruptedException e) {
                    return;
                }
                try {
                    TimeUnit.MILLISECONDS.sleep(pauseMillis);
                } catch (InterruptedException e) {
                    return;
                }
            }
        });
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private void assertHasAll(MemberProcess member) throws InterruptedException {
        List<String> keys = List.copyOf(acknowledged.keySet());
        List<JsonNode> found = member.client()
                .results(
                        "kv.get",
                        keys.stream()
                                .map(key -> Map.of("key", key, "consistency", "stale"))
                                .toList());
        for (int i = 0; i < keys.size(); i++) {
            assertThat(found.get(i).path("value").asText())
                    .as("%s: %s of %s", run, keys.get(i), member.name())
                    .isEqualTo(acknowledged.get(keys.get(i)));
        }
    }
}
