package io.quorate.system.harness;

import io.quorate.system.support.NodeProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** Each burst is one run of {@code quorate bench} against all validators. It measures, and checks nothing. */
final class BenchLoad implements BurstLoad {
    private final TestNetwork network;
    private final Map<String, String> options;
    private final List<String> reports = new CopyOnWriteArrayList<>();

    private BenchLoad(TestNetwork network, Map<String, String> options) {
        this.network = network;
        this.options = options;
    }

    static Function<TestNetwork, BurstLoad> read(ManifestTable table) {
        Map<String, String> options = table.options();
        return network -> new BenchLoad(network, options);
    }

    @Override
    public void burst(int number, ConcurrentClients threads) {
        List<String> words = new ArrayList<>(List.of("bench"));
        options.forEach((option, value) -> words.add("--" + option + "=" + value));
        words.addAll(network.rpcOptions(network.validators()));
        if (!options.containsKey("node-signs")) {
            words.addAll(network.benchKeyOptions());
        }
        threads.start(() -> {
            try (NodeProcess bench = network.validators().get(0).release().start(List.of(), "bench-" + number, words)) {
                int status = bench.awaitEndWithoutTimeout();
                if (bench.out().isEmpty()) {
                    throw new AssertionError("quorate bench has ended with status " + status + ": " + bench.err());
                }
                reports.add("\n\nRun " + (number + 1) + ":\n" + bench.out().stripTrailing());
            }
        });
    }

    @Override
    public String check(List<NodeReader> nodes, long height) {
        return "The reports of quorate bench follow." + String.join("", reports) + "\n";
    }
}
