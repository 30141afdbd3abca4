package io.quorate.e2e;

import static io.quorate.crypto.keystore.DevelopmentKeys.ALICE;
import static io.quorate.crypto.keystore.DevelopmentKeys.BOB;
import static io.quorate.crypto.keystore.DevelopmentKeys.CHARLIE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.cli.CommandResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.Submission;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.modules.values.KvOperation;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ChainId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What operators do to a running network, with real processes: upgrade.md and storage.md. */
class OperatorsDayTest {
    @TempDir
    private Path directory = Path.of("");

    private static String url(Member member) {
        return member.client().url().toString();
    }

    @Test
    void nodesRestartOneByOneWithoutAFailedRequest() throws Exception {
        ExecutorService pool = Executors.newSingleThreadExecutor();
        try (TestNetwork network = new TestNetwork(directory, "local", ALICE, BOB, CHARLIE)) {
            List<Member> all = network.members();
            network.startAll();
            network.awaitStatus(all.get(0), "/ready", 200);
            assertThat(new Rpc(all.get(0).metrics()).get("/metrics").body())
                    .contains("consensus_quorum_size 2.0\n", "consensus_quorum_power 200.0\n");
            QuorateClient client = QuorateClient.at(url(all.get(0)), url(all.get(1)), url(all.get(2)));
            AtomicBoolean ended = new AtomicBoolean();
            AtomicInteger written = new AtomicInteger();
            Future<?> load = pool.submit(() -> write(client, ended, written));

            for (int i = 0; i < 2; i++) {
                Member stopped = all.get(i);
                int before = written.get();
                Await.until("writes", network::toString, () -> load.isDone() || written.get() > before + 2);
                network.process(stopped).requestStop();
                assertThat(network.process(stopped).awaitEnd()).isZero();

                CommandResult status = CommandResult.of("status", "--rpc", url(stopped), "--rpc", url(all.get(2)));
                assertThat(status.out()).as(status.toString()).startsWith("node        charlie");

                network.start(stopped);
                network.awaitAnswer(stopped);
                network.awaitStatus(stopped, "/ready", 200);
            }

            ended.set(true);
            load.get();
            assertThat(written.get()).isGreaterThan(5);
        } finally {
            pool.shutdownNow();
        }
    }

    private static boolean write(QuorateClient client, AtomicBoolean ended, AtomicInteger written) throws Exception {
        ChainId chain = client.chain();
        while (!ended.get()) {
            Submission answer = client.submit(
                    new TransactionBuilder(chain, client.expiry(Duration.ofMinutes(5)))
                            .add(new KvOperation.PutValue("load", Bytes.of(new byte[1]), Optional.empty()))
                            .sign(DevelopmentKeys.EVE.account().signer()),
                    Duration.ofMinutes(1));
            assertThat(answer).as("write %s", written.incrementAndGet()).isInstanceOf(Submission.Final.class);
        }
        return true;
    }

    @Test
    void aCrashedNodeIsInspected() throws Exception {
        try (TestNetwork network = new TestNetwork(directory, "dev", ALICE)) {
            Member alice = network.member(ALICE);
            network.startAll();
            network.awaitStatus(alice, "/ready", 200);
            network.client(alice).result("kv.put", Map.of("key", "last", "value", "words"));
            network.client(alice).result("node.snapshot", Map.of());
            network.process(alice).kill();

            String base = directory.resolve("alice").toString();
            assertThat(CommandResult.of("snapshot", "list", "--base-path", base).out())
                    .containsPattern("snapshots/\\S+");
            int port = TestPorts.free();
            try (NodeProcess inspect = NodeProcess.start(
                    directory,
                    "inspect",
                    List.of("inspect", "--chain", "dev", "--base-path", base, "--rpc-port", "" + port))) {
                Await.until("the server", inspect::toString, () -> inspect.out().contains("serving"));
                JsonNode value = new Rpc(port).result("kv.get", Map.of("key", "last"));
                assertThat(value.toString()).contains("words");
            }
        }
    }
}
