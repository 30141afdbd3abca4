package io.quorate.apps.abci.rpc;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.quorate.apps.abci.store.AbciBlocks.block;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorate.apps.abci.core.TxAdmission;
import io.quorate.apps.abci.proto.AbciProto.TxResult;
import io.quorate.apps.abci.store.RocksAdapterStore;
import io.quorate.network.transport.Clocks;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.limits.ResourceScope;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class ApplicationCallsTest {
    private final CometWorkers workers = new CometWorkers(new LimitTree(Clocks.system()));
    private final CometWorkers.Ticket ticket =
            workers.admit(ResourceScope.LOCAL).orElseThrow();
    private final CompletableFuture<TxAdmission> admission = new CompletableFuture<>();
    private RocksAdapterStore store;
    private ScriptedAdapter adapter;
    private ApplicationCalls calls;

    @BeforeEach
    void start(@TempDir Path directory) {
        store = RocksAdapterStore.open(directory);
        adapter = new ScriptedAdapter(store);
        adapter.admission = () -> admission;
        calls = new ApplicationCalls(adapter, Duration.ofSeconds(30));
        adapter.listen(calls);
    }

    @AfterEach
    void stop() {
        workers.close();
        store.close();
    }

    @Test
    void findsABlockThatIsCommittedBeforeTheSubmissionHasReturned() {
        Thread committer = new Thread(() -> calls.committed(block(1, "a=1")));
        adapter.admission = () -> {
            committer.start();
            while (committer.getState() == Thread.State.RUNNABLE) {
                Thread.onSpinWait();
            }
            return CompletableFuture.completedFuture(ScriptedAdapter.ACCEPTED);
        };
        assertThat(calls.commit(copyFromUtf8("a=1"), ticket)
                        .join()
                        .get("height")
                        .asInt())
                .isEqualTo(1);
    }

    @Test
    void doesNotReportTheFailureOfAnotherAttempt() {
        CompletableFuture<JsonNode> answer = calls.commit(copyFromUtf8("a=1"), ticket);
        adapter.commit(block(1, "!a=1"));
        admission.complete(ScriptedAdapter.ACCEPTED);
        adapter.commit(block(2, "!a=1", "a=1", "!a=1"));
        assertThat(answer.join().get("height").asInt()).isEqualTo(2);
        assertThat(answer.join().at("/tx_result/code").asString()).isEqualTo("0");
    }

    @Test
    void doesNotWaitAfterAFailedCheck() {
        admission.complete(
                new TxAdmission.Checked(TxResult.newBuilder().setCode(5).build()));
        JsonNode answer = calls.commit(copyFromUtf8("a=1"), ticket).join();
        assertThat(answer.at("/check_tx/code").asInt()).isEqualTo(5);
        assertThat(answer.get("height").asString()).isEqualTo("0");
    }

    @Test
    void callsThatHaveTimedOutCountUntilTheAdapterAnswers() {
        ApplicationCalls impatient = new ApplicationCalls(adapter, Duration.ZERO);
        ByteString tx = ByteString.copyFrom(new byte[1 << 20]);
        for (int i = 0; i < 31; i++) {
            assertThatThrownBy(impatient.commit(tx, ticket)::join)
                    .hasMessageContainingAll("timed out", "outcome is unknown");
        }
        assertThatThrownBy(() -> impatient.broadcast(tx, ticket)).hasMessageContaining("too many pending calls");
        admission.complete(ScriptedAdapter.ACCEPTED);
        assertThat(impatient.broadcast(tx, ticket).join().has("hash")).isTrue();
    }

    @Test
    void oneNetworkLeavesRequestsAndMemoryToOthers() {
        List<CometWorkers.Ticket> greedy = IntStream.range(0, CometWorkers.MAX_REQUESTS)
                .mapToObj(host -> workers.admit(ResourceScope.publicHost("greedy", "host" + host)))
                .flatMap(Optional::stream)
                .toList();
        assertThat(greedy).hasSize(CometWorkers.MAX_REQUESTS / 3);
        greedy.get(0).hold(CometWire.MAX_ANSWER_BYTES);
        assertThatThrownBy(() -> greedy.get(1).hold(CometWire.MAX_ANSWER_BYTES)).hasMessageContaining("no memory");
        CometWorkers.Ticket modest =
                workers.admit(ResourceScope.publicHost("modest", "host")).orElseThrow();
        CompletableFuture.runAsync(() -> modest.hold(CometWire.MAX_ANSWER_BYTES), modest)
                .join();
        greedy.get(0).release();
        greedy.get(1).hold(CometWire.MAX_ANSWER_BYTES);
    }
}
