package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.support.Rpc;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * Each member appends to the shared log through its validator, and repeats its calls until they are answered. Every entry must
 * be in the log once, at the answered index, and each {@link LogFollower} must print the whole log in order.
 */
public final class AppendLoad implements BurstLoad {
    private static final int DATA_BYTES = 100;
    private static final int RETRY_MILLIS = 1_000;
    private static final int APPENDS_OF_A_PACKAGE = 3;
    private static final List<String> LANGUAGES = List.of("python", "go");

    private final TestNetwork network;
    private final int batches;
    private final int batchSize;
    private final List<String> followed;
    private final List<String> languages;
    private final List<PackageDriver> drivers = new ArrayList<>();
    private final List<LogFollower> followers = new ArrayList<>();
    private final Map<String, Long> indexesById = new ConcurrentHashMap<>();
    private final AtomicInteger unanswered = new AtomicInteger();

    private AppendLoad(TestNetwork network, int batches, int batchSize, List<String> followed, List<String> languages) {
        this.languages = languages;
        this.network = network;
        this.batches = batches;
        this.batchSize = batchSize;
        this.followed = followed;
    }

    static Function<TestNetwork, BurstLoad> read(ManifestTable table, List<NodePlan> nodes) {
        int batches = table.number("batches", 4, 1, 100_000);
        int batchSize = table.number("batch-size", 50, 1, 100);
        List<String> followed = table.texts("followers");
        List<String> valid = TestNetwork.with(
                List.of("validators"), nodes.stream().map(NodePlan::name).toList());
        table.require(valid.containsAll(followed), "followers", "may only contain " + valid);
        List<String> languages = table.texts("packages");
        table.require(
                LANGUAGES.containsAll(languages)
                        && languages.stream().distinct().count() == languages.size(),
                "packages",
                "may contain each of " + LANGUAGES + " once");
        return network -> new AppendLoad(network, batches, batchSize, followed, languages);
    }

    @Override
    public void prepare() throws IOException, InterruptedException {
        List<TestNode> validators = network.validators();
        for (String language : languages) {
            drivers.add(PackageDriver.of(language, network, validators.get(drivers.size() % validators.size())));
        }
        for (String name : followed) {
            List<TestNode> nodes = name.equals("validators")
                    ? network.validators()
                    : network.nodes().stream()
                            .filter(node -> node.name().equals(name))
                            .toList();
            followers.add(LogFollower.start(network, nodes));
        }
    }

    @Override
    public void burst(int number, ConcurrentClients threads) {
        for (PackageDriver driver : drivers) {
            threads.start(() -> {
                for (int at = 0; at < APPENDS_OF_A_PACKAGE; at++) {
                    String id = driver.language() + "-" + number + "-" + at;
                    record(id, driver.append(id, data(id)));
                }
            });
        }
        for (TestNode node : network.validators()) {
            threads.start(() -> {
                // The first batch is sent again at the end, as if its answer had been lost.
                for (int batch = 0; batch <= batches; batch++) {
                    while (!tryAppend(node, node.name() + "-" + number + "-" + batch % batches + "-")) {
                        unanswered.incrementAndGet();
                        TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
                    }
                }
            });
        }
    }

    private boolean tryAppend(TestNode node, String prefix) throws InterruptedException {
        String calls = IntStream.range(0, batchSize)
                .mapToObj(at -> prefix + at)
                .map(id -> Rpc.body("log.append", Map.of("log", TestNetwork.LOG, "data", data(id), "id", id)))
                .collect(Collectors.joining(",", "[", "]"));
        List<JsonNode> indexes;
        try {
            Rpc.Answer answer = node.rpc().post(calls);
            indexes = answer.status() == 200 ? answer.json().findValues("index") : List.of();
        } catch (IOException e) {
            return false; // The node is down, and the entries may or may not be in the log.
        }
        if (indexes.size() != batchSize) {
            return false;
        }
        for (int at = 0; at < batchSize; at++) {
            record(prefix + at, indexes.get(at).asLong());
        }
        return true;
    }

    /** Fails if an earlier answer for this id had another index. */
    public void record(String id, long index) {
        assertThat(indexesById.computeIfAbsent(id, first -> index))
                .as("the index of the repeated append %s", id)
                .isEqualTo(index);
    }

    private static String data(String id) {
        return AnsweredWrites.data(id, DATA_BYTES);
    }

    @Override
    public String check(List<NodeReader> nodes, long height) throws InterruptedException {
        int withoutBlocks = 0;
        for (NodeReader node : nodes) {
            checkEntries(node, height);
            JsonNode first = node.read("log.read", Map.of("log", TestNetwork.LOG, "limit", 1));
            withoutBlocks +=
                    node.oldestHeight() > first.requiredAt("/entries/0/height").asLong() ? 1 : 0;
        }
        List<String> ids = indexesById.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
        for (LogFollower follower : followers) {
            follower.check(ids.stream().map(AppendLoad::data).toList());
        }
        for (PackageDriver driver : drivers) {
            driver.check(ids);
        }
        return "All nodes have the " + indexesById.size() + " entries once each, " + withoutBlocks
                + " of them without the first entry's block. Followers that printed them in order: "
                + (followers.size() + drivers.size())
                + ". Batches that were repeated for lack of an answer: " + unanswered + ".";
    }

    private void checkEntries(NodeReader node, long height) throws InterruptedException {
        Map<String, Object> query = new HashMap<>(Map.of("log", TestNetwork.LOG, "minHeight", height));
        long index = 1;
        JsonNode entries;
        do {
            query.put("from", index);
            entries = node.read("log.read", query).required("entries");
            for (JsonNode entry : entries) {
                String id = entry.path("id").asString();
                assertThat(List.of(entry.required("index").asLong(), indexesById.getOrDefault(id, -1L)))
                        .as("the stored and the answered index of %s at %s", id, node.name())
                        .containsOnly(index++);
                assertThat(entry.path("data").asString())
                        .as("the data of %s at %s", id, node.name())
                        .isEqualTo(data(id));
            }
        } while (!entries.isEmpty());
        assertThat(index - 1).as("the entries at %s", node.name()).isEqualTo(indexesById.size());
    }

    @Override
    public void close() {
        followers.forEach(LogFollower::close);
        drivers.forEach(PackageDriver::close);
    }
}
