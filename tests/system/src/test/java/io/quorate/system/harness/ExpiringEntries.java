package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.support.Rpc;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Each member appends its share of many entries to an own log that expires, as fast as its validator answers. The load tolerates no fault. It
 * shows what a node keeps of data that has passed through it.
 */
final class ExpiringEntries implements BurstLoad {
    private static final String LOG = "expiring";

    /** Four clients then add fewer entries than a block lets expire, in any version of the module. */
    private static final int BATCH = 100;

    private static final int CLIENTS = 4;

    private final TestNetwork network;
    private final int clientsOfEach;
    private final int batches;
    private final int bytes;
    private final int retentionSeconds;
    private long appendedToEach;

    private ExpiringEntries(TestNetwork network, int count, int bytes, int retentionSeconds) {
        this.network = network;
        this.clientsOfEach = Math.max(1, CLIENTS / network.validators().size());
        this.batches =
                Math.max(1, count / BATCH / clientsOfEach / network.validators().size());
        this.bytes = bytes;
        this.retentionSeconds = retentionSeconds;
    }

    static Function<TestNetwork, BurstLoad> read(ManifestTable table) {
        int count = table.number("count", 100_000, 1, Integer.MAX_VALUE);
        int bytes = table.number("bytes", 100, 1, 4_096);
        int retentionSeconds = table.number("retention-seconds", 60, 1, Integer.MAX_VALUE);
        return network -> new ExpiringEntries(network, count, bytes, retentionSeconds);
    }

    @Override
    public void prepare() throws Exception {
        for (TestNode node : network.validators()) {
            node.rpc()
                    .result(
                            "log.share",
                            Map.of(
                                    "log",
                                    LOG,
                                    "writers",
                                    List.of(),
                                    "retentionMillis",
                                    1_000L * retentionSeconds,
                                    "expire",
                                    true));
        }
    }

    @Override
    public void burst(int number, ConcurrentClients threads) {
        appendedToEach += (long) clientsOfEach * batches * BATCH;
        for (TestNode node : network.validators()) {
            for (int client = 0; client < clientsOfEach; client++) {
                Random random = new Random(Objects.hash(node.name(), number, client));
                threads.start(() -> append(node, random));
            }
        }
    }

    private void append(TestNode node, Random random) throws IOException, InterruptedException {
        for (int batch = 0; batch < batches; batch++) {
            String calls = Stream.generate(() -> Rpc.body("log.append", Map.of("log", LOG, "data", data(random))))
                    .limit(BATCH)
                    .collect(Collectors.joining(",", "[", "]"));
            JsonNode answers = node.rpc().post(calls).json();
            assertThat(answers.findValues("index"))
                    .withFailMessage(answers::toString)
                    .hasSize(BATCH);
        }
    }

    /** Random text, which the database cannot compress. */
    private String data(Random random) {
        byte[] raw = new byte[bytes];
        random.nextBytes(raw);
        return Base64.getEncoder().encodeToString(raw).substring(0, bytes);
    }

    @Override
    public String check(List<NodeReader> nodes, long height) throws InterruptedException {
        long kept = 0;
        for (TestNode owner : network.validators()) {
            JsonNode log = owner.read("log.get", Map.of("log", owner.name() + "/" + LOG, "minHeight", height))
                    .required("log");
            assertThat(log.required("newest").asLong())
                    .as("the entries of %s", owner.name())
                    .isEqualTo(appendedToEach);
            kept += appendedToEach + 1 - log.required("oldest").asLong();
        }
        return "The members have appended "
                + appendedToEach * network.validators().size() + " entries, of which " + kept
                + " have not expired yet.";
    }
}
