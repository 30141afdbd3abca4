package io.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.chain.members.KeyPossession;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.client.Submission;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * 50 concurrent clients vote through four nodes, one of which stops and starts again. The result must equal that of
 * counting the same votes sequentially in the chain's order. {@code -Ddecisions=100} casts 10,000 votes.
 */
class DecisionLoadTest {
    private static final int CLIENTS = 50;
    private static final int INSTANCES_PER_CLIENT = 2;
    private static final int INSTANCES = CLIENTS * INSTANCES_PER_CLIENT;
    private static final int DECISIONS = Integer.getInteger("decisions", 10);
    /**
     * A majority of this total is exactly the number of instances. So a decision closes only at the last vote, and
     * every vote counts.
     */
    private static final int TOTAL = 2 * INSTANCES - 1;
    /** One vote in this many is cast a second time, with another value. */
    private static final int REPEAT_INTERVAL = 20;

    private static final List<String> MEMBERS = List.of("alice", "bob", "charlie", "dave");

    @TempDir
    private Path directory = Path.of("");

    @AutoClose
    private InProcessCluster cluster;

    private record Cast(String instance, String decision, String value) {}

    /** All signed votes by transaction id, and the outcome that was reported to the client. */
    private final Map<String, Cast> cast = new ConcurrentHashMap<>();

    private final Map<String, String> reported = new ConcurrentHashMap<>();
    private final AtomicInteger finals = new AtomicInteger();

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void concurrentVotesAreCountedLikeSequentialOnes() throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(CLIENTS);
        cluster = InProcessCluster.in(directory)
                .validators(MEMBERS.toArray(String[]::new))
                .absent("dave")
                .genesis(json -> json.put("delta", "250ms"))
                .start();
        Map<String, String> davesPorts = TestPorts.fixed();
        cluster.start("dave", davesPorts);
        cluster.awaitConnected();
        List<QuorateClient> nodes = cluster.nodes().stream()
                .map(node -> QuorateClient.at(node.rpcUrl()))
                .toList();
        try {
            List<Future<Void>> clients = new ArrayList<>();
            for (int number = 0; number < CLIENTS; number++) {
                clients.add(pool.submit(client(nodes, number)));
            }
            awaitFinal(clients, INSTANCES * DECISIONS / 4);
            cluster.stop("dave");
            awaitFinal(clients, INSTANCES * DECISIONS / 2);
            cluster.start("dave", davesPorts);
            for (Future<Void> client : clients) {
                client.get();
            }

            List<Rpc> all = cluster.nodes().stream().map(Rpc::new).toList();
            Counter counter = count(all.get(0), Rpc.assertSameChain(all));
            assertThat(counter.codes).as("nothing lost, nothing counted twice").isEqualTo(reported);
            assertThat(counter.counted())
                    .as("votes that count, of %s that were cast", cast.size())
                    .isEqualTo(INSTANCES * DECISIONS);
            for (Rpc node : all) {
                counter.assertEqual(node);
            }
        } finally {
            pool.shutdownNow();
        }
    }

    private void awaitFinal(List<Future<Void>> clients, int count) throws InterruptedException {
        Await.until(count + " final votes", cluster::toString, () -> {
            if (finals.get() < count) {
                assertThat(clients).as("clients that vote").anyMatch(client -> !client.isDone());
            }
            return finals.get() >= count;
        });
    }

    // ---- clients

    private Callable<Void> client(List<QuorateClient> nodes, int number) {
        TestMember member = cluster.keys(MEMBERS.get(number % MEMBERS.size()));
        return () -> {
            Random random = new Random(number);
            BlockTime expiry = nodes.get(number % nodes.size()).expiry(Duration.ofMinutes(50));
            List<String> instances = new ArrayList<>();
            TransactionBuilder registration =
                    new TransactionBuilder(cluster.genesis().chain(), expiry);
            for (int i = 0; i < INSTANCES_PER_CLIENT; i++) {
                instances.add(member.name() + "/voter-" + number + "-" + i);
                registration.add(KeyPossession.registerInstance(
                        instances.get(i), key(instances.get(i)), member.owner().publicKey(), List.of()));
            }
            assertThat(code(submit(registration.sign(member.operator().signer()), nodes, random)
                            .result()))
                    .isEqualTo("OK");
            for (int decision = 0; decision < DECISIONS; decision++) {
                for (String instance : instances) {
                    String topic = "decision-" + (decision + number) % DECISIONS;
                    vote(new Cast(instance, topic, value(random)), expiry, nodes, random);
                    if (random.nextInt(REPEAT_INTERVAL) == 0) {
                        vote(new Cast(instance, topic, value(random)), expiry, nodes, random);
                    }
                }
            }
            return null;
        };
    }

    private static Signer key(String instance) {
        return SignatureSchemes.ed25519()
                .signer(Sha256.hash(instance.getBytes(StandardCharsets.UTF_8)).toBytes());
    }

    private static String value(Random random) {
        return "value-" + random.nextInt(3);
    }

    private void vote(Cast vote, BlockTime expiry, List<QuorateClient> nodes, Random random)
            throws InterruptedException {
        Transaction transaction = new TransactionBuilder(cluster.genesis().chain(), expiry)
                .add(QuorumCalls.vote(vote.instance(), vote.decision(), vote.value(), Optional.of(TOTAL)))
                .sign(key(vote.instance()));
        String id = transaction.id().toString();
        cast.put(id, vote);
        reported.put(id, code(submit(transaction, nodes, random).result()));
        finals.incrementAndGet();
    }

    private static String code(TransactionResult result) {
        return result instanceof TransactionResult.Failed failed ? failed.code() : "OK";
    }

    /** Submits the transaction to one node after another until one reports it as final. It executes only once. */
    private static Submission.Final submit(Transaction transaction, List<QuorateClient> nodes, Random random)
            throws InterruptedException {
        while (true) {
            QuorateClient node = nodes.get(random.nextInt(nodes.size()));
            try {
                if (node.submit(transaction, Duration.ofSeconds(10)) instanceof Submission.Final done) {
                    return done;
                }
            } catch (IOException | RpcErrorException e) {
                // The node is down or busy, or has the transaction already: try another.
                TimeUnit.MILLISECONDS.sleep(50 + random.nextInt(200));
            }
        }
    }

    // ---- sequential counting

    /** Counts votes as ledger.md defines it for an open electorate with a majority quorum, as simply as possible. */
    private static final class Counter {
        private final Map<String, String> codes = new LinkedHashMap<>();
        private final Map<String, List<Cast>> votes = new LinkedHashMap<>();
        private final Map<String, String> results = new LinkedHashMap<>();

        void count(String id, Cast vote) {
            List<Cast> before = votes.computeIfAbsent(vote.decision(), topic -> new ArrayList<>());
            if (results.containsKey(vote.decision())) {
                codes.put(id, "DECISION_CLOSED");
            } else if (before.stream().anyMatch(other -> other.instance().equals(vote.instance()))) {
                codes.put(id, "ALREADY_VOTED");
            } else {
                codes.put(id, "OK");
                before.add(vote);
                if (before.size() == TOTAL / 2 + 1) {
                    results.put(vote.decision(), winner(before));
                }
            }
        }

        int counted() {
            return votes.values().stream().mapToInt(List::size).sum();
        }

        /** The value with the most votes. In a tie, the value that reached that number first. */
        private static String winner(List<Cast> votes) {
            Map<String, Integer> counts = new LinkedHashMap<>();
            votes.forEach(vote -> counts.merge(vote.value(), 1, Integer::sum));
            int most =
                    counts.values().stream().mapToInt(Integer::intValue).max().orElseThrow();
            Map<String, Integer> sums = new LinkedHashMap<>();
            for (Cast vote : votes) {
                if (sums.merge(vote.value(), 1, Integer::sum) == most) {
                    return vote.value();
                }
            }
            throw new IllegalStateException("some value has most votes");
        }

        void assertEqual(Rpc node) throws InterruptedException {
            for (Map.Entry<String, List<Cast>> expected : votes.entrySet()) {
                String topic = expected.getKey();
                JsonNode decision = node.result("system.get_state", Map.of("decision", topic, "consistency", "stale"))
                        .path("decision");
                List<Cast> found = new ArrayList<>();
                decision.path("votes")
                        .forEach(vote -> found.add(new Cast(
                                vote.path("instanceId").asText(),
                                topic,
                                vote.path("value").asText())));
                assertThat(found).as(topic).isEqualTo(expected.getValue());
                assertThat(decision.path("voteCount").asInt())
                        .as(topic)
                        .isEqualTo(expected.getValue().size());
                assertThat(decision.path("status").asText()).as(topic).isEqualTo("DECIDED");
                assertThat(decision.path("result").asText()).as(topic).isEqualTo(results.get(topic));
            }
        }
    }

    private Counter count(Rpc node, long height) throws InterruptedException {
        Counter counter = new Counter();
        Set<String> seen = new LinkedHashSet<>();
        List<Map<String, Long>> heights = LongStream.rangeClosed(1, height)
                .mapToObj(h -> Map.of("height", h))
                .toList();
        for (JsonNode block : node.results("chain.block", heights)) {
            assertThat(block.path("transactions").size())
                    .isEqualTo(block.path("transactionCount").asInt());
            for (JsonNode transaction : block.path("transactions")) {
                String id = transaction.path("id").asText();
                assertThat(seen.add(id)).as("%s is in the chain once", id).isTrue();
                if (cast.containsKey(id)) {
                    counter.count(id, cast.get(id));
                }
            }
        }
        return counter;
    }
}
