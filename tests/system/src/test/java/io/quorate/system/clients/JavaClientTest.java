package io.quorate.system.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.apps.log.client.LogPosition;
import io.quorate.client.Consistency;
import io.quorate.client.RpcConnection;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.sdk.AppendException;
import io.quorate.sdk.AppendOutcome;
import io.quorate.sdk.Appended;
import io.quorate.sdk.GapException;
import io.quorate.sdk.KeyValue;
import io.quorate.sdk.KeyValueStore;
import io.quorate.sdk.Listing;
import io.quorate.sdk.Log;
import io.quorate.sdk.LogConsumer;
import io.quorate.sdk.ProvenEntry;
import io.quorate.sdk.Quorate;
import io.quorate.sdk.QuorateBuilder;
import io.quorate.sdk.QuorateException;
import io.quorate.sdk.QuorateException.Reason;
import io.quorate.sdk.QuorateMetrics;
import io.quorate.sdk.WakeupException;
import io.quorate.sdk.Watcher;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** java.md, against a node of a production chain. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JavaClientTest {
    private static final Duration WAIT = Duration.ofMinutes(1);

    enum SignedBy {
        NODE,
        KEY
    }

    @AutoClose
    private InProcessCluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        cluster = InProcessCluster.in(directory).validators("acme").production().start();
    }

    private Quorate client(SignedBy signer) {
        QuorateBuilder builder = Quorate.builder()
                .urls(cluster.node("acme").rpcUrl())
                .genesis(cluster.genesisFile())
                .tokenFile(cluster.tokenFile("acme"));
        return (signer == SignedBy.KEY
                        ? builder.key(cluster.keys("acme").operator().signer())
                        : builder)
                .build();
    }

    /** Also gives the entry up. */
    private static AppendException failureOf(Quorate quorate, CompletableFuture<?> append) {
        assertThatThrownBy(quorate::flush).isInstanceOf(QuorateException.class);
        return (AppendException)
                catchThrowableOfType(CompletionException.class, append::join).getCause();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static List<ProvenEntry> poll(LogConsumer consumer, int count) {
        List<ProvenEntry> entries = new ArrayList<>();
        while (entries.size() < count) {
            List<ProvenEntry> page = consumer.poll(WAIT);
            assertThat(page).isNotEmpty();
            entries.addAll(page);
        }
        return entries;
    }

    @ParameterizedTest
    @EnumSource
    void theAppendsOfEachThreadKeepTheirOrderAndShareBlocks(SignedBy signer) {
        String name = "acme/order-" + signer;
        try (Quorate quorate = client(signer)) {
            IntStream.range(0, 3)
                    .mapToObj(thread -> CompletableFuture.runAsync(
                            () -> IntStream.range(0, 400)
                                    .forEach(at -> quorate.log(name).append(thread + " " + at + "é".repeat(at))),
                            task -> new Thread(task).start()))
                    .toList()
                    .forEach(CompletableFuture::join);
        }

        try (Quorate quorate = client(signer)) {
            List<ProvenEntry> entries = poll(quorate.log(name).follow(), 1_200);

            assertThat(entries.stream().map(ProvenEntry::index))
                    .isEqualTo(LongStream.rangeClosed(1, 1_200).boxed().toList());
            for (String thread : List.of("0 ", "1 ", "2 ")) {
                assertThat(entries.stream().map(ProvenEntry::text).filter(text -> text.startsWith(thread)))
                        .isEqualTo(IntStream.range(0, 400)
                                .mapToObj(at -> thread + at + "é".repeat(at))
                                .toList());
            }
            assertThat(entries.stream().map(ProvenEntry::height).distinct()).hasSizeLessThan(600);
        }
    }

    @ParameterizedTest
    @EnumSource
    void idsAndConditionsHaveTypedOutcomes(SignedBy signer) {
        try (Quorate quorate = client(signer)) {
            Log log = quorate.log("acme/ids-" + signer);
            assertThat(failureOf(quorate, log.ifExists().append("early")).code())
                    .contains("NO_SUCH_LOG");

            CompletableFuture<Appended> first = log.append("a", "one");
            CompletableFuture<Appended> same = log.append("a", "one");
            CompletableFuture<Appended> other = log.append("a", "two");
            CompletableFuture<Appended> largest = log.ifExists().append("b", new byte[60 << 10]);

            assertThat(first.join()).isEqualTo(new Appended(1, "a", Appended.Status.NEW));
            assertThat(same.join()).isEqualTo(new Appended(1, "a", Appended.Status.REPEATED));
            assertThat(failureOf(quorate, other).reason()).isEqualTo(Reason.ID_CONFLICT);
            assertThat(largest.join().index()).isEqualTo(2);
            assertThat(log.appendAt(2, "c", bytes("late")).join()).isEqualTo(new AppendOutcome.IndexMismatch(3));
            assertThat(log.appendAt(3, "c", bytes("next")).join()).isEqualTo(new Appended(3, "c", Appended.Status.NEW));
            AppendException changed = failureOf(quorate, log.ifRevision(7).append("d"));
            assertThat(changed.code()).contains("TERMS_CHANGED");
            assertThat(changed.mayHaveTakenEffect() || changed.isRetryable()).isFalse();
            assertThat(log.find("acme", "b")).contains(2L);
            assertThat(log.find("acme", "d")).isEmpty();
            assertThat(log.get(4)).isEmpty();
            assertThat(log.details().newest()).isEqualTo(3);
        }
    }

    @Test
    void aConsumerResumesFromItsPositionAndReportsAGapOrAnotherHistory() throws Exception {
        try (Quorate quorate = client(SignedBy.NODE)) {
            Log log = quorate.log("acme/trimmed");
            List.of("a", "b", "c", "d").forEach(text -> log.append(text, text));
            quorate.flush();
            LogPosition stored =
                    LogPosition.parse(log.get(1).orElseThrow().position().toString());
            assertThat(log.follow(stored).poll(WAIT))
                    .extracting(ProvenEntry::text)
                    .containsExactly("b", "c", "d");

            quorate.rpc()
                    .connection()
                    .call(
                            "log.trim",
                            RpcConnection.parameters().put("log", log.name()).put("before", 4),
                            Duration.ZERO);

            GapException gap = catchThrowableOfType(
                    GapException.class, () -> log.follow(stored).poll(WAIT));
            assertThat(gap).hasMessageContaining("entries 2 to 3 of acme/trimmed");
            assertThat(log.follow(gap.end()).poll(WAIT))
                    .extracting(ProvenEntry::text)
                    .containsExactly("d");
            assertThatThrownBy(() -> log.followFrom(3).poll(WAIT)).isInstanceOf(GapException.class);
            LogConsumer fromOldest = log.follow();
            assertThat(fromOldest.poll(WAIT)).extracting(ProvenEntry::text).containsExactly("d");
            assertThat(fromOldest.poll(Duration.ofMillis(50))).isEmpty();
            assertThat(log.append("b", "b").join()).isEqualTo(new Appended(2, "b", Appended.Status.REPEATED));
            assertThat(failureOf(quorate, log.append("c", "other")).reason()).isEqualTo(Reason.ID_CONFLICT);

            Log other = quorate.log("acme/other");
            other.append("a").join();
            assertThat(catchThrowableOfType(
                                    QuorateException.class,
                                    () -> other.follow(stored).poll(WAIT))
                            .reason())
                    .isEqualTo(Reason.HISTORY_CHANGED);
        }
    }

    @Test
    void aConsumerBeginsAtAnIndexOrAtTheEnd() {
        try (Quorate quorate = client(SignedBy.NODE)) {
            Log log = quorate.log("acme/ends");
            LogConsumer ofNewLog = log.followFromEnd();
            LogConsumer ahead = log.followFrom(3);
            assertThat(ahead.poll(Duration.ofMillis(50))).isEmpty();
            log.append("a");
            log.append("b").join();
            LogConsumer fromEnd = log.followFromEnd();
            String stored = fromEnd.position().toString();
            log.append("c");
            quorate.flush(WAIT);

            assertThat(LogPosition.parse(stored))
                    .isEqualTo(log.get(2).orElseThrow().position());
            assertThat(poll(ofNewLog, 3)).extracting(ProvenEntry::text).containsExactly("a", "b", "c");
            for (LogConsumer consumer : List.of(ahead, fromEnd, log.follow(LogPosition.parse(stored)))) {
                assertThat(consumer.poll(WAIT)).extracting(ProvenEntry::text).containsExactly("c");
            }
        }
    }

    @Test
    void wakeupsAtAnyMomentLoseAndRepeatNoEntry() {
        try (Quorate quorate = client(SignedBy.NODE)) {
            Log log = quorate.log("acme/woken");
            LogConsumer consumer = log.follow();
            List<Long> indexes = new ArrayList<>();
            for (int round = 1; round <= 8; round++) {
                log.append("a")
                        .thenRunAsync(
                                consumer::wakeup,
                                CompletableFuture.delayedExecutor(round * round, TimeUnit.MILLISECONDS));
                assertThatThrownBy(() -> {
                            while (true) {
                                consumer.poll(Duration.ofDays(1)).forEach(entry -> indexes.add(entry.index()));
                            }
                        })
                        .isInstanceOf(WakeupException.class);
            }
            poll(consumer, 8 - indexes.size()).forEach(entry -> indexes.add(entry.index()));

            assertThat(indexes).isEqualTo(LongStream.rangeClosed(1, 8).boxed().toList());
        }
    }

    @Test
    void theMetersShowHowFarAConsumerIsBehind() {
        MeterRegistry registry = new SimpleMeterRegistry();
        try (Quorate quorate = client(SignedBy.NODE)) {
            Log log = quorate.log("acme/lag");
            LogConsumer consumer = log.follow();
            new QuorateMetrics(quorate).bindTo(registry);
            new QuorateMetrics(consumer).bindTo(registry);
            // They are more than one poll returns.
            IntStream.range(0, 40).forEach(_ -> log.append(new byte[60 << 10]));
            quorate.flush();

            int left = 40 - consumer.poll(WAIT).size();
            assertThat(registry.get("quorate.consumer.lag").gauge().value())
                    .isPositive()
                    .isEqualTo(left);
            poll(consumer, left);

            assertThat(consumer.lag()).hasValue(0);
            assertThat(registry.get("quorate.consumer.lag.age").timeGauge().value())
                    .isNotNegative();
            assertThat(registry.get("quorate.consumer.entries")
                            .functionCounter()
                            .count())
                    .isEqualTo(40);
            assertThat(registry.get("quorate.producer.appends")
                            .tag("result", "proven")
                            .functionCounter()
                            .count())
                    .isEqualTo(40);
        }
    }

    @ParameterizedTest
    @EnumSource
    void theStoreComparesListsAndWatches(SignedBy signer) {
        String prefix = "acme/" + signer + "-";
        try (Quorate quorate = client(signer)) {
            KeyValueStore store = quorate.store();
            assertThat(store.get(prefix + "a")).isEmpty();
            assertThat(store.put(prefix + "a", "1").created()).isTrue();
            assertThat(store.putIfAbsent(prefix + "a", bytes("2"))).isFalse();
            assertThat(store.putIfAbsent(prefix + "b", bytes("2"))).isTrue();
            Listing listing = store.list(prefix);
            Watcher fromNow = store.watch(prefix);

            assertThat(store.compareAndSet(prefix + "a", bytes("0"), bytes("3")))
                    .isFalse();
            assertThat(store.compareAndSet(prefix + "a", bytes("1"), bytes("3")))
                    .isTrue();
            assertThat(store.compareAndDelete(prefix + "b", bytes("0"))).isFalse();
            assertThat(store.delete(prefix + "b")).isTrue();
            assertThat(store.delete(prefix + "b")).isFalse();

            assertThat(store.with(Consistency.LINEARIZABLE).get(prefix + "a").map(KeyValue::text))
                    .contains("3");
            assertThat(listing.stream().map(KeyValue::text)).containsExactly("1", "2");
            for (Watcher watcher : List.of(listing.watch(), fromNow)) {
                assertThat(watcher.poll(WAIT))
                        .extracting(change -> change.key() + change.value().map(KeyValue::text))
                        .containsExactly(prefix + "aOptional[3]", prefix + "bOptional.empty");
            }
            QuorateException foreign = catchThrowableOfType(QuorateException.class, () -> store.put("bolt/a", "1"));
            assertThat(foreign.mayHaveTakenEffect() || foreign.isRetryable()).isFalse();
        }
    }

    @Test
    void aWrongPortTokenOrChainIsNamed() {
        String url = cluster.node("acme").rpcUrl();
        assertMistake(
                Reason.DENIED, url, Quorate.builder().token("0".repeat(64)).genesis(cluster.genesis()));
        assertMistake(
                Reason.WRONG_CHAIN,
                url,
                Quorate.builder().tokenFile(cluster.tokenFile("acme")).developmentChain("dev"));
        for (String wrong : List.of(
                url.replace("http:", "https:"),
                "http://127.0.0.1:" + cluster.node("acme").metricsPort(),
                "http://127.0.0.1:" + cluster.node("acme").address().toString().split("/")[4])) {
            assertMistake(Reason.UNREACHABLE, wrong, Quorate.builder().genesis(cluster.genesis()));
        }
    }

    /** With this timeout, a call that is repeated would not end. */
    private static void assertMistake(Reason reason, String url, QuorateBuilder builder) {
        try (Quorate quorate = builder.urls(url).timeout(Duration.ofDays(1)).build()) {
            AppendException failure = failureOf(quorate, quorate.log("acme/a").append("a"));
            assertThat(failure.reason()).as(failure.getMessage()).isEqualTo(reason);
            assertThat(failure).hasMessageContaining(url.replaceFirst("/$", ""));
            assertThat(failure.mayHaveTakenEffect()).isFalse();
        }
    }
}
