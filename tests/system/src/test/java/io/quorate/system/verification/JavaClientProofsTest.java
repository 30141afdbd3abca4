package io.quorate.system.verification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorate.node.cluster.InProcessCluster;
import io.quorate.sdk.Appended;
import io.quorate.sdk.Log;
import io.quorate.sdk.ProvenEntry;
import io.quorate.sdk.Quorate;
import io.quorate.sdk.QuorateException;
import io.quorate.sdk.QuorateException.Reason;
import io.quorate.system.support.Rpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The Java client behind a proxy that loses or forges the answers of a real node, whose log alice/old has the entries a and b. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JavaClientProofsTest {
    @AutoClose
    private InProcessCluster cluster;

    @AutoClose
    private LyingNode proxy;

    private Rpc honest;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        cluster = InProcessCluster.in(directory).developmentChain("dev").start();
        honest = new Rpc(cluster.node("alice"));
        proxy = new LyingNode(honest);
        for (String data : List.of("a", "b")) {
            honest.result("log.append", Map.of("log", "alice/old", "id", data, "data", data));
        }
    }

    @AfterEach
    void stopLying() {
        proxy.stopLying();
    }

    private Quorate client(Duration timeout) {
        return Quorate.builder()
                .urls(proxy.url())
                .developmentChain("dev")
                .timeout(timeout)
                .build();
    }

    /** It waits out a node that it has caught, so the timeout ends the call. The last attempt has as long again. */
    private Quorate impatient() {
        return client(Duration.ofSeconds(2));
    }

    private static JsonNode json(String text) throws Exception {
        return Rpc.JSON.readTree(text.replace('\'', '"'));
    }

    private static void assertUnproven(QuorateException failure) {
        assertThat(failure.reason()).as(failure.getMessage()).isEqualTo(Reason.UNPROVEN);
        assertThat(failure.mayHaveTakenEffect()).isTrue();
    }

    private static void assertUnproven(CompletableFuture<?> append) {
        assertUnproven((QuorateException)
                catchThrowableOfType(CompletionException.class, append::join).getCause());
    }

    @Test
    void eachEntryArrivesOnceAndInOrderAlthoughAnswersAreLost() {
        AtomicInteger answers = new AtomicInteger();
        proxy.lie("log.appendBatch", (exchange, truth) -> {
            if (answers.incrementAndGet() % 2 == 0) {
                LyingNode.body(exchange, truth.toString());
            }
        });
        List<String> texts = IntStream.range(0, 700).mapToObj(Integer::toString).toList();
        try (Quorate quorate = client(Duration.ofMinutes(1))) {
            Log log = quorate.log("alice/lossy");
            List<CompletableFuture<Appended>> appends =
                    texts.stream().map(log::append).toList();

            assertThat(appends.stream()
                            .map(append -> Long.toString(append.join().index() - 1)))
                    .isEqualTo(texts);
            assertThat(log.read(1, 1_000).stream().map(ProvenEntry::text)).isEqualTo(texts);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'outcome':'appended','index':1}",
                "{'outcome':'repeated','index':9}",
                "{'outcome':'conflict','conflictIndex':2}",
                "{'outcome':'appended'}"
            })
    void anInventedOutcomeIsRefused(String outcome) throws Exception {
        proxy.drop(
                "log.appendBatch",
                json("{'result':{'log':'alice/old','member':'alice','entries':[" + outcome + "],'height':1,'txId':'"
                        + "00".repeat(32) + "'}}"));
        try (Quorate quorate = impatient()) {
            assertUnproven(quorate.log("alice/old").append("a", "other data"));
            assertUnproven(catchThrowableOfType(QuorateException.class, quorate::flush));
        }
    }

    @Test
    void aWriteOfTheStoreIsNeitherBelievedNorRepeated() throws Exception {
        JsonNode earlier = honest.result("kv.put", Map.of("key", "alice/key", "value", "old"));
        try (Quorate quorate = impatient()) {
            assertThat(quorate.store().get("alice/key")).isPresent();
            proxy.drop("kv.put", json("{'result':" + earlier + "}"));
            assertUnproven(catchThrowableOfType(
                    QuorateException.class, () -> quorate.store().put("alice/key", "old")));

            proxy.drop("kv.put", json("{'error':{'code':-32000,'data':{'code':'VALUE_MISMATCH'}}}"));
            assertThat(catchThrowableOfType(
                            QuorateException.class, () -> quorate.store().putIfAbsent("alice/free", new byte[1])))
                    .isNotNull();

            proxy.stopLying();
            proxy.lie("kv.put", (exchange, truth) -> {});
            int before = proxy.calls("kv.put");
            QuorateException lost = catchThrowableOfType(
                    QuorateException.class, () -> quorate.store().put("alice/key", "new"));

            assertThat(proxy.calls("kv.put")).isEqualTo(before + 1);
            assertThat(lost.mayHaveTakenEffect()).isTrue();
            assertThat(lost.isRetryable()).isFalse();
        }
    }

    @Test
    void aConsumerLeavesANodeThatInventsAGap() throws Exception {
        proxy.drop("chain.receipt", json("{'error':{'code':-32003,'data':{'code':'TRIMMED','oldest':2}}}"));
        try (Quorate quorate = Quorate.builder()
                .urls(proxy.url(), honest.url().toString())
                .developmentChain("dev")
                .build()) {
            assertThat(quorate.log("alice/old").follow().poll(Duration.ZERO))
                    .extracting(ProvenEntry::text)
                    .containsExactly("a", "b");
        }
    }
}
