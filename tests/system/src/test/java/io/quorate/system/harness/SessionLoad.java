package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.Consistency;
import io.quorate.client.QuorateClient;
import io.quorate.simulator.check.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Java clients that fail over between the validators write a few keys, and read them at all levels of consistency. Their history
 * must keep the guarantees of docs/concepts/consistency.md.
 */
public final class SessionLoad implements BurstLoad {
    private static final String MEMBER = "validator-1";
    private static final int CLIENTS = 3;
    private static final int KEYS = 2;
    private static final int CALLS_PER_KEY = 8;
    private static final int RETRY_MILLIS = 500;

    private final TestNetwork network;
    private final ClientHistory history;
    private int isolations;

    SessionLoad(TestNetwork network) {
        this.network = network;
        this.history = new ClientHistory(network.chain(), network.files().operator(MEMBER));
    }

    /** Each client prefers another node. */
    @Override
    public void burst(int number, ConcurrentClients threads) {
        Random seeds = new Random(network.manifest().seed() + number);
        for (int i = 0; i < CLIENTS; i++) {
            List<TestNode> order = new ArrayList<>(network.validators());
            Collections.rotate(order, number + i);
            QuorateClient client = client(order);
            Random random = new Random(seeds.nextLong());
            threads.start(() -> {
                for (int call = 0; call < KEYS * CALLS_PER_KEY; call++) {
                    String key = MEMBER + "/session-" + number + "-" + call / CALLS_PER_KEY;
                    int choice = random.nextInt(Consistency.values().length + 1);
                    if (choice < Consistency.values().length) {
                        read(client, key, Consistency.values()[choice]);
                    } else {
                        history.write(client, key);
                    }
                }
            });
        }
    }

    /** The isolated node still takes itself for fresh. Only the height of the session or an empty write can tell. */
    @Override
    public void whileIsolated(TestNode isolated, TestNode connected, ConcurrentClients threads) {
        isolations++;
        for (Consistency level : Consistency.values()) {
            String key = MEMBER + "/isolation-" + isolations + "-" + level.label();
            threads.start(() -> {
                QuorateClient writer = client(List.of(connected));
                // The isolated node may still complete a block whose votes it had received before.
                for (int answered = 0; answered < 2; ) {
                    answered += history.write(writer, key) ? 1 : 0;
                }
                QuorateClient reader =
                        client(level == Consistency.STALE ? List.of(isolated) : List.of(isolated, connected));
                if (level != Consistency.LINEARIZABLE) {
                    history.handOver(writer, reader);
                }
                read(reader, key, level);
            });
        }
    }

    private void read(QuorateClient client, String key, Consistency level) throws InterruptedException {
        while (!history.read(client, key, level)) {
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        }
    }

    private static QuorateClient client(List<TestNode> order) {
        return TestNetwork.client(order, Duration.ofSeconds(6));
    }

    @Override
    public String check(List<NodeReader> nodes, long height) throws InterruptedException {
        history.checkSnapshots(NodeReader.archive(nodes));
        history.checkLinearizable(Consistency.LINEARIZABLE);
        history.checkSessions(Consistency.LINEARIZABLE);
        history.checkSessions(Consistency.BOUNDED);
        String summary = "The history of " + history + " keeps the guarantees of each level.";
        if (isolations == 0) {
            return summary;
        }
        // As a control, the same checks must refuse the stale reads at the isolated node.
        assertThatThrownBy(() -> history.checkLinearizable(Consistency.STALE)).isInstanceOf(Violation.class);
        assertThatThrownBy(() -> history.checkSessions(Consistency.STALE)).hasMessageContaining("earlier heights");
        return summary + " Stale reads at an isolated node break those of the other levels.";
    }
}
