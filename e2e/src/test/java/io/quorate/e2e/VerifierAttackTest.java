package io.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.cli.CommandResult;
import io.quorate.crypto.keystore.DevelopmentKeys;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One validator of four floods two others with signatures ({@link VerifierAttack}), and otherwise follows the protocol. */
class VerifierAttackTest {
    private static final int WRITES = 350;
    private static final int CLIENTS = 5;

    @Test
    void everyWriteBecomesFinalAndDiagnoseNamesTheSender(@TempDir Path directory) throws Exception {
        try (TestNetwork network = new TestNetwork(
                directory,
                "local4",
                DevelopmentKeys.ALICE,
                DevelopmentKeys.BOB,
                DevelopmentKeys.CHARLIE,
                DevelopmentKeys.DAVE)) {
            List<Member> honest = network.members().subList(0, 3);
            for (Member member : honest) {
                network.start(member);
            }
            network.startByzantine(network.member(DevelopmentKeys.DAVE), "occupy-verifiers");
            for (Member member : honest) {
                network.awaitAnswer(member);
                network.awaitHeight(member, 2);
            }
            awaitDiagnosis(network, honest.get(0));

            List<Long> millis = write(honest.stream().map(network::client).toList());
            System.out.println(WRITES + " writes became final under attack: median " + millis.get(WRITES / 2)
                    + " ms, p99 " + millis.get(WRITES * 99 / 100) + " ms, maximum " + millis.get(WRITES - 1) + " ms");

            awaitDiagnosis(network, honest.get(1));
            assertThat(network.process(honest.get(0)).out()).contains("validator dave floods this node");
            assertThat(network.process(honest.get(2)).out()).doesNotContain("floods this node");
        }
    }

    private static void awaitDiagnosis(TestNetwork network, Member victim) throws InterruptedException {
        Await.until("diagnose on " + victim.name() + " to name dave", network::toString, () -> {
            String out = CommandResult.of(
                            "diagnose", "--rpc", network.client(victim).url().toString())
                    .out();
            boolean named = out.contains("flooding    dave sends");
            if (named) {
                System.out.print(out);
            }
            return named;
        });
    }

    /** Writes through each node in turn; a call returns once its write is final. Returns the sorted latencies. */
    private static List<Long> write(List<Rpc> nodes) throws InterruptedException, ExecutionException {
        ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
        try {
            List<Future<Long>> writes = IntStream.range(0, WRITES)
                    .mapToObj(number -> clients.submit(() -> {
                        long start = System.nanoTime();
                        JsonNode written = nodes.get(number % nodes.size())
                                .result("kv.put", Map.of("key", "key-" + number, "value", "value"));
                        assertThat(written.path("height").asLong())
                                .as("%s", written)
                                .isPositive();
                        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
                    }))
                    .toList();
            List<Long> millis = new ArrayList<>();
            for (Future<Long> write : writes) {
                millis.add(write.get());
            }
            Collections.sort(millis);
            return millis;
        } finally {
            clients.shutdownNow();
        }
    }
}
