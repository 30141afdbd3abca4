package io.quorate.e2e;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static io.quorate.crypto.keystore.DevelopmentKeys.DAVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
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
    private final Map<Member, SignedVotes> signed = new HashMap<>();

    private final AtomicBoolean done = new AtomicBoolean();

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void killedValidatorsLoseNoAcknowledgedWriteAndNeverEquivocate() throws Exception {
        Random random = new Random(SEED);
        List<Thread> clients = new ArrayList<>();
        try (TestNetwork testNetwork = new TestNetwork(directory, "local4", ALICE, BOB, CHARLIE, DAVE)) {
            testNetwork.startAll();
            for (Member member : testNetwork.members()) {
                for (int i = 0; i < CLIENTS; i++) {
                    clients.add(client(testNetwork, member, member.name() + "-" + i));
                }
            }
            for (int kills = 0; kills < KILLS; kills += testNetwork.members().size() + 1) {
                killEachOnce(testNetwork, random);
            }
            kill(testNetwork, testNetwork.members());
            for (Member member : testNetwork.members()) {
                testNetwork.start(member);
            }
            for (Member member : testNetwork.members()) {
                testNetwork.awaitAnswer(member);
            }
            awaitMore(testNetwork, 10);
            stopClients(clients);

            List<Long> heights = new ArrayList<>();
            for (Member member : testNetwork.members()) {
                heights.add(testNetwork.height(member));
            }
            long height = heights.stream().mapToLong(Long::longValue).max().orElseThrow();
            for (Member member : testNetwork.members()) {
                testNetwork.awaitHeight(member, height);
            }
            testNetwork.assertSameChain(height, testNetwork.members());
            for (Member member : testNetwork.members()) {
                assertHasAll(testNetwork, member);
                assertThat(testNetwork.process(member).err())
                        .as("seed %s: %s", SEED, member.name())
                        .isEmpty();
                assertThat(testNetwork.process(member).out())
                        .as("seed %s: %s", SEED, member.name())
                        .doesNotContain(" ERROR ", "Exception");
                JsonNode proven = testNetwork.client(member).result("consensus.evidence", Map.of());
                assertThat(proven.path("pending").isEmpty()
                                && proven.path("penaltyCount").asLong(-1) == 0)
                        .as("seed %s: what %s has proven: %s", SEED, member.name(), proven)
                        .isTrue();
            }
            kill(testNetwork, testNetwork.members());
            assertThat(signed.values())
                    .as("seed %s: rounds that each signed in", SEED)
                    .hasSameSizeAs(testNetwork.members())
                    .allSatisfy(votes -> assertThat(votes.rounds()).isGreaterThan(KILLS));
        } finally {
            stopClients(clients);
        }
    }

    /** Kills one validator after another, in random order, and one of them twice. */
    private void killEachOnce(TestNetwork testNetwork, Random random) throws IOException, InterruptedException {
        List<Member> victims = new ArrayList<>(testNetwork.members());
        Collections.shuffle(victims, random);
        Member killedAgain = victims.get(random.nextInt(victims.size()));
        for (Member victim : victims) {
            awaitMore(testNetwork, 1 + random.nextInt(20));
            kill(testNetwork, List.of(victim));
            awaitMore(testNetwork, 10);
            testNetwork.start(victim);
            if (victim.equals(killedAgain)) {
                // A random delay, so that the second kill hits any phase of the start.
                TimeUnit.MILLISECONDS.sleep(random.nextInt(2_000));
                kill(testNetwork, List.of(victim));
                testNetwork.start(victim);
            }
            // Wait until the victim is back, because the next kill would otherwise leave only two validators, which are
            // not a quorum.
            testNetwork.awaitAnswer(victim);
        }
    }

    /**
     * Kills the validators, and checks their journals for contradicting votes, even those that no other node received.
     */
    private void kill(TestNetwork testNetwork, List<Member> victims) throws IOException, InterruptedException {
        for (Member victim : victims) {
            testNetwork.process(victim).kill();
        }
        for (Member victim : victims) {
            signed.computeIfAbsent(victim, first -> new SignedVotes())
                    .gather(directory.resolve(victim.name()), "local4", directory.resolve("journal-of-the-dead"));
        }
    }

    private void stopClients(List<Thread> clients) throws InterruptedException {
        done.set(true);
        for (Thread client : clients) {
            client.join();
        }
    }

    /** Waits for new acknowledgements, which show that the network finalizes. */
    private void awaitMore(TestNetwork testNetwork, int count) throws InterruptedException {
        int before = acknowledged.size();
        Await.until(
                "more acknowledgements, with seed " + SEED,
                testNetwork::toString,
                () -> acknowledged.size() >= before + count);
    }

    /** Starts a client that writes one key after another through one node, even while that node is down. */
    private Thread client(TestNetwork testNetwork, Member member, String name) {
        Thread thread = new Thread(() -> {
            Rpc rpc = testNetwork.client(member);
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

    private void assertHasAll(TestNetwork testNetwork, Member member) throws InterruptedException {
        List<String> keys = List.copyOf(acknowledged.keySet());
        List<JsonNode> found = testNetwork
                .client(member)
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
