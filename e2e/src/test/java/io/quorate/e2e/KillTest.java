package io.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.node.cluster.InProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills four validators under load with SIGKILL at random moments, and restarts them. Finality continues without any
 * one of them. One is killed again while it starts, and in the end all are killed at once.
 *
 * <p>{@code -Dkills=N} sets the number of kills, {@code -Dseed=N} the random seed.
 * {@code -Dkills.clients=25 -Dkills.pause=0} gives a full load.
 */
class KillTest {
    private static final int KILLS = Integer.getInteger("kills", 5);
    private static final long SEED = Long.getLong("seed", 1);
    /**
     * Number of clients of each node, and the pause between their calls. Low by default, so that a restarting node gets
     * enough CPU time.
     */
    private static final int CLIENTS = Integer.getInteger("kills.clients", 1);

    private static final int CLIENT_PAUSE_MS = Integer.getInteger("kills.pause", 100);

    @TempDir
    private Path directory = Path.of("");

    /** Final values that were acknowledged to a client, by key. */
    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();

    /** The votes of each validator that was killed at least once. */
    private final Map<MemberProcess, SignedVotes> signed = new HashMap<>();

    private final AtomicBoolean done = new AtomicBoolean();
    private final List<Thread> clients = new ArrayList<>();
    private InProcessCluster cluster;
    private List<MemberProcess> members = List.of();

    @AfterEach
    void stop() throws InterruptedException {
        members.forEach(MemberProcess::close);
        stopClients();
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void killedValidatorsLoseNoAcknowledgedWriteAndNeverEquivocate() throws Exception {
        Random random = new Random(SEED);
        String[] names = {"alice", "bob", "charlie", "dave"};
        cluster = InProcessCluster.in(directory)
                .validators(names)
                .genesis(json -> json.put("delta", "250ms"))
                .prepare();
        members = Stream.of(names).map(name -> new MemberProcess(cluster, name)).toList();
        startAll();
        for (MemberProcess member : members) {
            for (int i = 0; i < CLIENTS; i++) {
                clients.add(client(member.client(), member.name() + "/" + i));
            }
        }

        for (int kills = 0; kills < KILLS; kills += members.size() + 1) {
            killEachOnce(random);
        }
        kill(members);
        startAll();
        awaitMore(10);
        stopClients();

        Rpc.assertSameChain(members.stream().map(MemberProcess::client).toList());
        for (MemberProcess member : members) {
            assertHasAll(member);
            assertThat(member.process().err())
                    .as("seed %s: %s", SEED, member.name())
                    .isEmpty();
            assertThat(member.process().out())
                    .as("seed %s: %s", SEED, member.name())
                    .doesNotContain(" ERROR ", "Exception");
            member.client().assertNobodyIsPunished();
        }
        kill(members);
        assertThat(signed.values())
                .as("seed %s: rounds that each signed in", SEED)
                .hasSameSizeAs(members)
                .allSatisfy(votes -> assertThat(votes.rounds()).isGreaterThan(KILLS));
    }

    private void startAll() throws IOException, InterruptedException {
        for (MemberProcess member : members) {
            start(member);
        }
        for (MemberProcess member : members) {
            member.client().awaitHeight(0);
        }
    }

    /** The first validator is the bootnode of the others. */
    private void start(MemberProcess member) throws IOException {
        if (member.equals(members.get(0))) {
            member.start();
        } else {
            member.start("--bootnodes", members.get(0).address());
        }
    }

    /** Kills one validator after another, in random order, and one of them twice. */
    private void killEachOnce(Random random) throws IOException, InterruptedException {
        List<MemberProcess> victims = new ArrayList<>(members);
        Collections.shuffle(victims, random);
        MemberProcess killedAgain = victims.get(random.nextInt(victims.size()));
        for (MemberProcess victim : victims) {
            awaitMore(1 + random.nextInt(20));
            kill(List.of(victim));
            awaitMore(10);
            start(victim);
            if (victim.equals(killedAgain)) {
                // A random delay, so that the second kill hits any phase of the start.
                TimeUnit.MILLISECONDS.sleep(random.nextInt(2_000));
                kill(List.of(victim));
                start(victim);
            }
            // Wait until the victim is back, because the next kill would otherwise leave only two validators, which are
            // not a quorum.
            victim.client().awaitHeight(0);
        }
    }

    /**
     * Kills the validators, and checks their journals for contradicting votes, even those that no other node received.
     */
    private void kill(List<MemberProcess> victims) throws IOException, InterruptedException {
        for (MemberProcess victim : victims) {
            victim.process().kill();
        }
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
    private void awaitMore(int count) throws InterruptedException {
        int before = acknowledged.size();
        Await.until(
                "more acknowledgements, with seed " + SEED,
                members::toString,
                () -> acknowledged.size() >= before + count);
    }

    /** Starts a client that writes one key after another through one node, even while that node is down. */
    private Thread client(Rpc rpc, String name) {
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
                    TimeUnit.MILLISECONDS.sleep(CLIENT_PAUSE_MS);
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
                    .as("seed %s: %s of %s", SEED, keys.get(i), member.name())
                    .isEqualTo(acknowledged.get(keys.get(i)));
        }
    }
}
