package io.quorate.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.apps.log.client.AppendConditions;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.NewEntry;
import io.quorate.chain.module.Operation;
import io.quorate.protocol.types.Height;
import io.quorate.sdk.QuorateException.Reason;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The test answers each call of the producer, and so decides what is under way. */
class ProducerTest {
    private static final FailureFacts OUTAGE = new FailureFacts(
            Reason.UNAVAILABLE, true, "down", List.of(URI.create("http://a/")), Optional.empty(), Optional.empty());

    private record Call(List<String> ids, CompletableFuture<Integer> answer) {}

    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private final Producer producer = new Producer(new Answered(), Producer.MIN_BUFFER_BYTES);
    private final Log log = new Log(null, producer, "@log", AppendConditions.NONE);

    private final class Answered implements Signing {
        @Override
        public Executed execute(Operation operation, String method, ObjectNode parameters) {
            throw new AssertionError("a producer only appends");
        }

        @Override
        public Appender appender(String name, AppendConditions conditions) {
            return (entries, ifIndex) -> {
                Call call = new Call(entries.stream().map(NewEntry::id).toList(), new CompletableFuture<>());
                calls.add(call);
                try {
                    return entries.stream()
                            .limit(call.answer().join())
                            .map(entry -> LogAnswers.Appended.found(name, 1, new Height(1)))
                            .toList();
                } catch (CompletionException e) {
                    throw (RuntimeException) e.getCause();
                }
            };
        }
    }

    @AfterEach
    void close() {
        producer.close(() -> {});
    }

    private static AppendException failureOf(CompletableFuture<?> append) {
        return (AppendException)
                catchThrowableOfType(CompletionException.class, append::join).getCause();
    }

    private static void awaitBlocked(Thread thread) {
        while (thread.getState() != Thread.State.WAITING) {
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
    }

    @Test
    void aCallbackThatWouldWaitForItsOwnThreadIsRefused() throws Exception {
        CompletableFuture<Void> flushed = log.append("1", "").thenRun(producer::flush);
        calls.take().answer().complete(1);

        assertThatThrownBy(flushed::join).hasCauseInstanceOf(IllegalStateException.class);
    }
}
