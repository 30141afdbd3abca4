package io.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.cli.CommandResult;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Four members append to a shared log while validators are killed. Each writer repeats its calls until they are
 * answered. One follower fails over between the validators, and another reads at a node that began from a snapshot.
 */
class LogFollowerTest extends CrashFixture {
    private static final String[] NAMES = {"alice", "bob", "charlie", "dave"};
    private static final int ENTRIES = 10_000;
    private static final int BATCH = 50;
    private static final int ROUNDS = 5;

    /** The data at each index that was given to a writer. */
    private final Map<Long, String> answered = new ConcurrentSkipListMap<>();

    private final AtomicInteger unanswered = new AtomicInteger();

    @AutoClose("shutdownNow")
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void aFollowerSeesEachEntryOnceAndInOrder() throws Exception {
        try (InProcessCluster prepared = InProcessCluster.in(directory)
                .validators(NAMES)
                .fullNodes("eve")
                .genesis(LogFollowerTest::shareALog)
                .prepare()) {
            cluster = prepared;
            members = Stream.of(NAMES)
                    .map(name -> new MemberProcess(cluster, name, ChildJava.MAIN))
                    .toList();
            startAll();
            await(write(0));
            Future<CommandResult> first = follow(members.stream()
                    .map(member -> member.client().url().toString())
                    .collect(Collectors.joining(",")));

            writeAndKill(1, members.subList(0, 1));
            await(write(2));
            members.get(0).client().result("node.snapshot", Map.of());
            ClusterNode late = cluster.start(
                    "eve",
                    Map.of("sync", "snapshot", "bootnodes", members.get(0).address()));
            new Rpc(late).awaitStatus("/ready", 200);
            Future<CommandResult> second = follow(late.rpcUrl());
            writeAndKill(3, members.subList(1, 3)); // the others are no quorum
            await(write(4));

            assertThat(unanswered).hasPositiveValue();
            assertThat(answered.values()).hasSize(ENTRIES).doesNotHaveDuplicates();
            for (CommandResult follower : List.of(first.get(), second.get())) {
                assertThat(follower.status()).as(follower.err()).isZero();
                assertThat(follower.out().lines().toList()).isEqualTo(List.copyOf(answered.values()));
            }
            JsonNode page = new Rpc(late).result("log.read", Map.of("log", "@orders", "limit", 1));
            assertThat(page.get("newest").asLong()).isEqualTo(ENTRIES);
            assertThat(late.node().blocks().oldest().number())
                    .isGreaterThan(page.at("/entries/0/height").asLong());
        }
    }

    private static void shareALog(ObjectNode genesis) {
        ObjectNode module = genesis.put("delta", "250ms")
                .putArray("modules")
                .addObject()
                .put("name", "log")
                .put("version", 1);
        ArrayNode listed = module.putObject("settings")
                .putArray("shared")
                .addObject()
                .put("name", "@orders")
                .putArray("members");
        Stream.of(NAMES).forEach(listed::add);
    }

    private Future<CommandResult> follow(String urls) {
        return threads.submit(() -> CommandResult.of(
                "log", "follow", "@orders", "--limit=" + ENTRIES, "--chain=" + cluster.genesisFile(), "--rpc=" + urls));
    }

    private void writeAndKill(int round, List<MemberProcess> victims) throws Exception {
        int before = answered.size();
        List<Future<Void>> writers = write(round);
        Await.until("an answer", members::toString, () -> answered.size() > before);
        for (MemberProcess victim : victims) {
            victim.process().kill();
        }
        for (MemberProcess victim : victims) {
            start(victim);
        }
        await(writers);
        for (MemberProcess victim : victims) {
            victim.client().awaitHeight(0);
        }
    }

    private static void await(List<Future<Void>> writers) throws Exception {
        for (Future<Void> writer : writers) {
            writer.get();
        }
    }

    private List<Future<Void>> write(int round) {
        return members.stream()
                .map(member -> threads.<Void>submit(() -> {
                    Rpc node = member.client();
                    int batches = ENTRIES / ROUNDS / NAMES.length / BATCH;
                    // The first batch is sent again at the end, as if its answer had been lost.
                    for (int batch = 0; batch <= batches; batch++) {
                        String prefix = member.name() + "-" + round + "-" + batch % batches + "-";
                        Await.until("the entries " + prefix, members::toString, () -> tryAppend(node, prefix));
                    }
                    return null;
                }))
                .toList();
    }

    private boolean tryAppend(Rpc node, String prefix) throws InterruptedException {
        String calls = IntStream.range(0, BATCH)
                .mapToObj(
                        at -> Rpc.body("log.append", Map.of("log", "@orders", "data", prefix + at, "id", prefix + at)))
                .collect(Collectors.joining(",", "[", "]"));
        try {
            Rpc.Answer answer = node.post(calls);
            List<JsonNode> indexes = answer.status() == 200 ? answer.json().findValues("index") : List.of();
            if (indexes.size() == BATCH) {
                for (int at = 0; at < BATCH; at++) {
                    answered.putIfAbsent(indexes.get(at).asLong(), prefix + at);
                    assertThat(answered.get(indexes.get(at).asLong())).isEqualTo(prefix + at);
                }
                return true;
            }
        } catch (IOException e) {
            // The node is down, and the entries may or may not be in the log.
        }
        unanswered.incrementAndGet();
        return false;
    }
}
