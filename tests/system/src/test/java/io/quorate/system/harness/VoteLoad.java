package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.members.KeyPossession;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.client.Submission;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.system.harness.SequentialCount.Cast;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.LongStream;
import tools.jackson.databind.JsonNode;

/**
 * In each burst, concurrent clients sign the votes of one decision, and submit them to random validators. The results must equal
 * those of counting the same votes one by one, in the chain's order.
 */
public final class VoteLoad implements BurstLoad {
    /** An open electorate consists of the instances of one member. */
    private static final String MEMBER = "validator-1";

    private static final String TOPICS = "decision-";
    private static final int INSTANCES_PER_CLIENT = 2;

    /** One page of {@code system.get_state} then lists all votes of a decision. */
    private static final int MAX_CLIENTS = 50;

    /** One vote in this many is cast a second time, with a value that is drawn again. */
    private static final int REPEAT_INTERVAL = 20;

    private final TestNetwork network;
    private final int clients;
    private final int instances;
    private final List<QuorateClient> nodes;

    /** All signed votes by transaction id, and the outcome that was reported to the client. */
    private final Map<String, Cast> cast = new ConcurrentHashMap<>();

    private final Map<String, String> reported = new ConcurrentHashMap<>();
    private final AtomicInteger decisions = new AtomicInteger();

    private VoteLoad(TestNetwork network, int clients) {
        this.network = network;
        this.clients = clients;
        this.instances = clients * INSTANCES_PER_CLIENT;
        this.nodes = network.validators().stream()
                .map(node -> TestNetwork.client(List.of(node), Duration.ofSeconds(5)))
                .toList();
    }

    static Function<TestNetwork, BurstLoad> read(ManifestTable table) {
        int clients = table.number("clients", 50, 1, MAX_CLIENTS);
        return network -> new VoteLoad(network, clients);
    }

    @Override
    public void prepare() throws InterruptedException {
        TransactionBuilder registration = newTransaction();
        for (int number = 0; number < instances; number++) {
            String instance = instance(number);
            registration.add(KeyPossession.registerInstance(
                    instance, key(instance), network.files().owner(MEMBER), List.of(TOPICS)));
        }
        assertThat(submit(registration.sign(network.files().operator(MEMBER)), new Random(0)))
                .isEqualTo("OK");
    }

    @Override
    public void burst(int number, ConcurrentClients threads) {
        decisions.incrementAndGet();
        Random seeds = new Random(network.manifest().seed() + number);
        for (int client = 0; client < clients; client++) {
            Random random = new Random(seeds.nextLong());
            int first = client * INSTANCES_PER_CLIENT;
            threads.start(() -> {
                for (int voter = first; voter < first + INSTANCES_PER_CLIENT; voter++) {
                    do {
                        vote(
                                new Cast(instance(voter), MEMBER + "/" + TOPICS + number, "value-" + random.nextInt(3)),
                                random);
                    } while (random.nextInt(REPEAT_INTERVAL) == 0);
                }
            });
        }
    }

    private void vote(Cast vote, Random random) throws InterruptedException {
        // A majority of this total is exactly the number of instances, so every instance's vote counts.
        int total = 2 * instances - 1;
        Transaction transaction = newTransaction()
                .add(QuorumCalls.vote(vote.instance(), vote.decision(), vote.value(), Optional.of(total)))
                .sign(key(vote.instance()));
        cast.put(transaction.id().toString(), vote);
        reported.put(transaction.id().toString(), submit(transaction, random));
    }

    private TransactionBuilder newTransaction() {
        return new TransactionBuilder(
                network.chain(), new BlockTime(System.currentTimeMillis()).plus(Duration.ofMinutes(50)));
    }

    /** Submits a transaction to one node after another until one reports it as final. Returns OK or its failure's code. */
    private String submit(Transaction transaction, Random random) throws InterruptedException {
        while (true) {
            try {
                if (nodes.get(random.nextInt(nodes.size())).submit(transaction, Duration.ofSeconds(10))
                        instanceof Submission.Final done) {
                    return done.result() instanceof TransactionResult.Failed failed ? failed.code() : "OK";
                }
            } catch (IOException | RpcErrorException e) {
                // The node is down or busy. Many clients that retry at once would slow its start.
                TimeUnit.MILLISECONDS.sleep(500 + random.nextInt(2_000));
            }
        }
    }

    private static String instance(int number) {
        return MEMBER + "/voter-" + number;
    }

    private static Signer key(String instance) {
        return SignatureSchemes.ed25519()
                .signer(Sha256.hash(instance.getBytes(StandardCharsets.UTF_8)).toBytes());
    }

    @Override
    public String check(List<NodeReader> readers, long height) throws InterruptedException {
        NodeReader archive = NodeReader.archive(readers);
        SequentialCount count = new SequentialCount(instances);
        Set<String> seen = new HashSet<>();
        for (String id : transactions(archive, height)) {
            assertThat(seen.add(id)).as("%s is in the chain only once", id).isTrue();
            if (cast.containsKey(id)) {
                count.add(id, cast.get(id));
            }
        }
        assertThat(reported).as("the outcomes that were reported to the voters").isEqualTo(count.outcomes());
        assertThat(count.counted())
                .as("the votes that count, of %d that were cast", cast.size())
                .isEqualTo(instances * decisions.get());
        for (NodeReader node : readers) {
            count.check(node, height);
        }
        return "All nodes have counted the " + cast.size() + " votes of " + decisions
                + " decisions in the chain's order.";
    }

    /** The ids of all transactions up to a height, in the chain's order. */
    private static List<String> transactions(NodeReader archive, long height) throws InterruptedException {
        List<String> ids = new ArrayList<>();
        for (JsonNode block : archive.readAll(
                "chain.block",
                LongStream.rangeClosed(1, height)
                        .mapToObj(at -> Map.of("height", at))
                        .toList())) {
            List<String> own = new ArrayList<>(block.required("transactions").findValuesAsString("id"));
            while (own.size() < block.required("transactionCount").asInt()) {
                own.addAll(archive.read("chain.block", Map.of("height", block.get("height"), "offset", own.size()))
                        .required("transactions")
                        .findValuesAsString("id"));
            }
            ids.addAll(own);
        }
        return ids;
    }
}
