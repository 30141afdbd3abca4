package io.quorate.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;

import io.quorate.apps.log.client.AppendConditions;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.LogProducer;
import io.quorate.apps.log.client.NewEntry;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.proto.LogV3Proto;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import io.quorate.sdk.Producer.AppendCounts;
import io.quorate.sdk.QuorateException.Reason;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** The test answers each call of the producer, and so decides what is under way. */
class ProducerTest {
    private static final FailureFacts OUTAGE = new FailureFacts(
            Reason.UNAVAILABLE, true, "down", List.of(URI.create("http://a/")), Optional.empty(), Optional.empty());

    private static final LogV3Proto.Result CONFLICT =
            LogV3Proto.Result.newBuilder().setConflict(1).build();

    private record Call(List<String> ids, CompletableFuture<Integer> answer) {}

    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();

    /** The ids that {@link #accept} has put into the log. */
    private final List<String> entries = new ArrayList<>();

    @AutoClose("shutdown")
    private final ExecutorService otherThread = Executors.newSingleThreadExecutor();

    private final Producer producer = new Producer(new Answered(), Producer.MIN_BUFFER_BYTES, Duration.ofDays(1));
    private final Log log = new Log(null, producer, "@log", AppendConditions.NONE);

    private final class Answered implements Signing {
        @Override
        public Executed execute(Operation operation, String method, ObjectNode parameters) {
            throw new AssertionError("a producer only appends");
        }

        @Override
        public Appender appender(String name, AppendConditions conditions) {
            return (batch, ifIndex) -> {
                Call call = new Call(batch.stream().map(NewEntry::id).toList(), new CompletableFuture<>());
                calls.add(call);
                try {
                    return batch.stream()
                            .limit(call.answer().join())
                            .map(entry -> entry.id().equals("used")
                                    ? LogAnswers.Appended.of(
                                            name, CONFLICT, new Height(1), new TransactionId(Hash.ZERO), true)
                                    : LogAnswers.Appended.found(name, 1, new Height(1)))
                            .toList();
                } catch (CompletionException e) {
                    throw (RuntimeException) e.getCause();
                }
            };
        }
    }

    @AfterEach
    void close() {
        producer.close(TimeLimit.none(), () -> {});
    }

    @Test
    void namedProducersOfOneLogDoNotWaitForEachOther() throws InterruptedException {
        for (String name : List.of("a", "b")) {
            var _ = new NamedProducer(
                            log,
                            LogProducer.opened(name, LogProducer.newSession(), 0),
                            () -> producer.newLane("@log", name))
                    .append(1, Event.of(""));
        }
        List<Call> atOnce = List.of(calls.take(), calls.take());
        atOnce.forEach(call -> call.answer().complete(1));
        assertThat(atOnce).map(Call::ids).containsExactlyInAnyOrder(List.of("a-1"), List.of("b-1"));
    }

    /** Answers calls until they have carried this many entries. */
    private void accept(int count) throws InterruptedException {
        for (int end = entries.size() + count; entries.size() < end; ) {
            Call call = calls.take();
            entries.addAll(call.ids());
            call.answer().complete(call.ids().size());
        }
    }

    private void failNextCall() throws InterruptedException {
        calls.take().answer().completeExceptionally(new QuorateException(OUTAGE, true, null));
    }

    private List<CompletableFuture<Appended>> append(String... ids) {
        return Stream.of(ids).map(id -> log.append(id, "")).toList();
    }

    private void lose(String... ids) throws InterruptedException {
        List<CompletableFuture<Appended>> appends = append(ids);
        failNextCall();
        appends.forEach(ProducerTest::failureOf);
    }

    private static void assertReports(String id, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(QuorateException.class).hasMessageContaining("entry \"" + id + "\"");
    }

    private void inOtherThread(Runnable calls) throws Exception {
        otherThread.submit(calls).get();
    }

    private static AppendException failureOf(CompletableFuture<?> append) {
        return (AppendException)
                catchThrowableOfType(CompletionException.class, append::join).getCause();
    }

    private static void awaitBlocked(Thread thread) {
        while (thread.getState() != Thread.State.TIMED_WAITING) {
            assertThat(thread.isAlive()).isTrue();
            Thread.onSpinWait();
        }
    }

    @Test
    void whatArrivesDuringACallFormsTheNextBatchAndTheRestOfABatchComesFirst() throws Exception {
        log.append("1", "");
        Call first = calls.take();
        log.append("2", "");
        log.append("3", "");
        log.appendAt(4, "alone", new byte[0]);
        log.append("5", "");
        first.answer().complete(1);

        for (List<String> expected : List.of(List.of("2", "3"), List.of("3"), List.of("alone"), List.of("5"))) {
            Call call = calls.take();
            call.answer().complete(1);
            assertThat(call.ids()).isEqualTo(expected);
        }
    }

    @Test
    void aFullBufferBlocksAppendsAndAFlushWaitsForTheFutures() throws Exception {
        CompletableFuture<Appended> first = log.append("1", new byte[40_000]);
        Call call = calls.take();
        Thread appending = new Thread(() -> log.append("2", new byte[40_000]));
        Thread flushing = new Thread(producer::flush);
        for (Thread thread : List.of(appending, flushing)) {
            thread.start();
            awaitBlocked(thread);
        }

        call.answer().complete(1);
        appending.join();
        flushing.join();

        assertThat(first).isCompleted();
        calls.take().answer().complete(1);
    }

    @Test
    void aFlushThatRunsOutOfTimeWithdrawsNothingAndHidesNoFailure() throws Exception {
        lose("1");
        CompletableFuture<Appended> slow = new Log(null, producer, "@slow", AppendConditions.NONE).append("2", "");

        QuorateException late =
                catchThrowableOfType(QuorateException.class, () -> producer.flush(TimeLimit.of(Duration.ofMillis(1))));
        accept(1);

        assertThat(late.reason()).isEqualTo(Reason.TIMED_OUT);
        assertThat(late.mayHaveTakenEffect() && late.isRetryable()).isTrue();
        assertThat(slow.join().id()).isEqualTo("2");
        assertReports("1", () -> producer.flush(TimeLimit.of(Duration.ofSeconds(Long.MAX_VALUE))));
    }

    @Test
    void aCloseThatRunsOutOfTimeSaysWhichEntriesWereNeverSentAndIgnoresALateAnswer() throws Exception {
        CompletableFuture<Appended> done = log.append("1", "");
        accept(1);
        producer.flush();
        CompletableFuture<Appended> sent = log.append("2", "");
        Call call = calls.take();
        CompletableFuture<Appended> unsent = log.append("3", "");

        // The call ends only once the client has given up.
        QuorateException thrown = catchThrowableOfType(
                QuorateException.class,
                () -> producer.close(
                        TimeLimit.of(Duration.ZERO), () -> call.answer().complete(1)));

        assertThat(thrown).hasMessageContaining("entry \"2\"");
        assertThat(thrown.mayHaveTakenEffect()).isTrue();
        assertThat(done.join().id()).isEqualTo("1");
        assertThat(Stream.of(sent, unsent).map(ProducerTest::failureOf))
                .extracting(AppendException::reason, AppendException::mayHaveTakenEffect)
                .containsExactly(tuple(Reason.CLOSED, true), tuple(Reason.CLOSED, false));
        assertThat(producer.counts()).returns(0L, AppendCounts::pending).returns(1L, AppendCounts::proven);
        assertThat(calls).isEmpty();
    }

    @Test
    void aCloseWithALimitLeavesAStuckCallbackBehindAndReportsNoLoss() throws Exception {
        Semaphore stuck = new Semaphore(0);
        CompletableFuture<Appended> append = log.append("1", "");
        CompletableFuture<Void> entered = new CompletableFuture<>();
        CompletableFuture<Void> callback = append.thenRun(() -> {
            entered.complete(null);
            stuck.acquireUninterruptibly();
        });
        accept(1);
        entered.join();

        producer.close(TimeLimit.of(Duration.ZERO), () -> {});

        assertThat(callback).isNotDone();
        stuck.release();
    }

    @Test
    void anAppendThatFindsNoRoomInTimeIsThrownAndKeepsItsNumber() throws Exception {
        Producer impatient = new Producer(new Answered(), Producer.MIN_BUFFER_BYTES, Duration.ZERO);
        NamedProducer named = new NamedProducer(
                new Log(null, impatient, "@log", AppendConditions.NONE),
                LogProducer.opened("copy", LogProducer.newSession(), 0),
                () -> impatient.newLane("@log", "copy"));
        Event large = Event.of(new byte[40_000]);
        named.append(1, large);

        QuorateException full = catchThrowableOfType(QuorateException.class, () -> named.append(2, large));
        accept(1);
        impatient.flush();
        named.append(2, large);
        accept(1);
        impatient.close(TimeLimit.none(), () -> {});

        assertThat(full.reason()).isEqualTo(Reason.TIMED_OUT);
        assertThat(full.isRetryable() && !full.mayHaveTakenEffect()).isTrue();
        assertThat(entries).containsExactly("copy-1", "copy-2");
    }

    @Test
    void aFailureEndsTheAppendsBehindItAndSaysWhichMayHaveHappened() throws Exception {
        CompletableFuture<Appended> sent = log.append("without an id");
        Call call = calls.take();
        CompletableFuture<Appended> waiting = log.append("without an id");
        call.answer().completeExceptionally(new QuorateException(OUTAGE, true, null));

        assertThat(failureOf(sent).id()).isEqualTo(call.ids().get(0));
        assertThat(failureOf(sent).mayHaveTakenEffect()).isTrue();
        assertThat(failureOf(sent).isRetryable()).isFalse();
        assertThat(failureOf(waiting).mayHaveTakenEffect()).isFalse();
        assertThat(failureOf(waiting).isRetryable()).isTrue();

        CompletableFuture<Appended> again = log.append(failureOf(sent).id(), "without an id");
        calls.take().answer().completeExceptionally(new QuorateException(OUTAGE, true, null));
        assertThat(failureOf(again).isRetryable()).isTrue();
        assertReports(failureOf(sent).id(), producer::flush);
    }

    @Test
    void aLoopThatIgnoresItsFuturesStopsAtAFailureAndLeavesNoGap() throws Exception {
        log.append("1", new byte[40_000]);
        calls.take().answer().completeExceptionally(new QuorateException(OUTAGE, false, null));

        // It has room only once the first has failed.
        assertThatThrownBy(() -> log.append("2", new byte[40_000]))
                .isInstanceOf(QuorateException.class)
                .hasMessageContainingAll("an earlier one has failed", "entry \"1\"");
        assertThat(calls).isEmpty();
        assertReports("1", producer::flush);
    }

    @Test
    void noUseOfTheFuturesHidesAFailure() throws Exception {
        append("0");
        accept(1);
        producer.flush();
        List<CompletableFuture<Void>> stages = append("1", "2", "3", "4", "5").stream()
                .map(append -> append.thenAcceptAsync(done -> {}))
                .toList();
        failNextCall();
        stages.forEach(ProducerTest::failureOf);

        assertReports("1", () -> append("6"));
        assertReports("1", producer::flush);

        assertThat(calls).isEmpty();
        append("7");
        accept(1);
        producer.flush();
        assertThat(entries).containsExactly("0", "7");
    }

    @Test
    void aFailureThatWasMadeGoodIsNotThrown() throws Exception {
        CompletableFuture<Void> all = CompletableFuture.allOf(append("1", "2").toArray(CompletableFuture[]::new));
        failNextCall();
        failureOf(all);
        lose("1");

        append("1", "2", "3");
        accept(3);

        producer.flush();
        assertThat(entries).containsExactly("1", "2", "3");
    }

    @Test
    void repeatingSomeEntriesHidesNoOther() throws Exception {
        lose("1", "2");
        append("1");
        assertReports("2", () -> append("3"));
        accept(1);
        assertReports("2", producer::flush);

        lose("4", "5");
        assertReports("4", () -> append("5"));
        append("4", "5");
        accept(2);
        producer.flush();
        assertThat(entries).containsExactly("1", "4", "5");
    }

    @Test
    void aFlushWaitsForTheRepetitionsThatCallbacksMake() throws Exception {
        append("1").get(0).whenComplete((done, failure) -> append("1"));
        FutureTask<Void> flush = new FutureTask<>(producer::flush, null);
        Thread flushing = new Thread(flush);
        flushing.start();
        awaitBlocked(flushing);

        failNextCall();
        failNextCall();

        assertThatThrownBy(flush::get).hasCauseInstanceOf(QuorateException.class);
        assertReports("1", producer::flush);
    }

    @Test
    void anotherThreadsExceptionDoesNotHideALossFromItsOwner() throws Exception {
        lose("1");

        inOtherThread(() -> {
            assertReports("1", () -> append("2"));
            assertReports("1", producer::flush);
            producer.flush();
        });

        assertReports("1", () -> append("3"));
        assertReports("1", producer::flush);
    }

    @Test
    void threadsRepeatTheirOwnEntriesInAnyOrder() throws Exception {
        inOtherThread(() -> append("1"));
        lose("2");

        append("2");
        inOtherThread(() -> append("1"));
        accept(2);

        producer.flush();
        inOtherThread(producer::flush);
    }

    @Test
    void aConflictStopsNoEntryAndIsThrownByAFlush() throws Exception {
        CompletableFuture<Appended> used = append("used").get(0);
        accept(1);
        assertThat(failureOf(used).reason()).isEqualTo(Reason.ID_CONFLICT);

        append("2");
        accept(1);

        assertReports("used", producer::flush);
    }

    @Test
    void aLossThatNoLongerFitsIntoMemoryIsStillThrown() throws Exception {
        String[] full = IntStream.range(0, Producer.MIN_BUFFER_BYTES / PendingAppend.OVERHEAD_BYTES)
                .mapToObj(Integer::toString)
                .toArray(String[]::new);
        lose("old");
        assertReports("old", () -> append("next"));
        lose(full);
        append(full);
        accept(full.length);

        append("old"); // is a new entry by now
        accept(1);

        assertReports("old", producer::flush);
    }

    @Test
    void callbacksRunInOrderAndHaveReturnedAfterAFlush() throws Exception {
        List<String> seen = new ArrayList<>();
        String[] ids = IntStream.range(0, 100).mapToObj(Integer::toString).toArray(String[]::new);
        append(ids).forEach(append -> append.thenAccept(done -> seen.add(done.id())));

        accept(ids.length);
        producer.flush();

        assertThat(seen).containsExactly(ids);
    }

    @ParameterizedTest
    @ValueSource(strings = {"@log", "@other"})
    void aCallbackCanWaitForOtherAppendsInAnyWay(String name) throws Exception {
        Log other = new Log(null, producer, name, AppendConditions.NONE);
        List<CompletableFuture<Appended>> appends = append("1", "2", "3", "4");
        Semaphore last = new Semaphore(0);
        CompletableFuture<Void> all = CompletableFuture.allOf(
                // The second of these must wait for room.
                appends.get(0)
                        .thenRun(() -> CompletableFuture.allOf(
                                        other.append("a", new byte[40_000]), other.append("b", new byte[40_000]))
                                .join()),
                appends.get(1).thenRun(appends.get(2)::join),
                appends.get(2).thenRun(last::acquireUninterruptibly),
                appends.get(3).thenRun(last::release));

        accept(6);

        all.join();
    }

    @Test
    void aCallbackThatWouldWaitForItsOwnThreadIsRefused() throws Exception {
        CompletableFuture<Void> flushed = log.append("1", "").thenRun(producer::flush);
        calls.take().answer().complete(1);

        assertThatThrownBy(flushed::join).hasCauseInstanceOf(IllegalStateException.class);
    }
}
