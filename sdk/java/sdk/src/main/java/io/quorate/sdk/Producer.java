package io.quorate.sdk;

import com.google.protobuf.ByteString;
import io.quorate.api.json.Json;
import io.quorate.apps.log.client.AppendConditions;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.LogProducer;
import io.quorate.apps.log.client.NewEntry;
import io.quorate.modules.log.BatchCalls;
import io.quorate.sdk.MissingEntries.Loss;
import io.quorate.sdk.ProducerBacklog.Queued;
import io.quorate.sdk.ProducerBacklog.Taken;
import io.quorate.sdk.QuorateException.Reason;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the appends of a client. Each log, and each named producer, has one sender, which keeps its order, and whatever arrives during a call forms the next
 * batches. No timer collects entries, so a lone one leaves at once. Thread-safe: this object guards its fields, the backlogs and the losses.
 */
final class Producer {
    static final int MIN_BUFFER_BYTES = 64 << 10;

    /** How many lanes can have a call under way. The others take turns. */
    private static final int MAX_SENDERS = 64;

    /** For so many logs it remembers a temporary producer. Any other gets a new one. */
    private static final int MAX_TEMPORARIES = 16_384;

    /** For how long a close whose time is over still lets futures fail and threads end. Only the program's own code needs more than a moment. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(Quorate.class);

    private final Signing signing;
    private final Semaphore room;
    private final int maxPending;
    private final Duration maxBlock;
    private final ProducerThreads threads = new ProducerThreads();
    private final Callbacks callbacks = new Callbacks(threads);

    /** By their logs, with the one that was used last at the end. */
    private final SequencedMap<String, LogProducer> temporaries = new LinkedHashMap<>();

    /** Those that have pending appends, or a failure to report. */
    private final Map<String, Lane> lanes = new TreeMap<>();

    /** The lanes that have appends and wait for a sender. */
    private final Deque<Lane> ready = new ArrayDeque<>();

    private int senders;
    private boolean closed;

    /** Whether a close has failed all pending appends. Whatever a sender learns afterwards is dropped. */
    private boolean abandoned;

    private long namedLanes;
    private long added;
    private long proven;
    private long failed;

    /** How many appends have which state, and how much of the buffer is free. */
    record AppendCounts(long pending, long proven, long failed, int freeBytes) {}

    Producer(Signing signing, int bufferBytes, Duration maxBlock) {
        this.signing = signing;
        this.maxBlock = maxBlock;
        this.room = new Semaphore(bufferBytes, true);
        this.maxPending = bufferBytes / PendingAppend.OVERHEAD_BYTES;
    }

    synchronized AppendCounts counts() {
        return new AppendCounts(added - proven - failed, proven, failed, room.availablePermits());
    }

    /** The producer for the entries of a log that have no id. */
    synchronized LogProducer temporaryOf(String log) {
        LogProducer known = temporaries.get(log);
        LogProducer current = known == null || known.isWornOut() ? LogProducer.temporary() : known;
        temporaries.putLast(log, current);
        if (temporaries.size() > MAX_TEMPORARIES) {
            temporaries.pollFirstEntry();
        }
        return current;
    }

    LogProducer open(String log, String name) {
        ByteString session = LogProducer.newSession();
        Signing.Executed done = signing.execute(
                BatchCalls.openProducer(log, name, session),
                "log.openProducer",
                Json.object()
                        .put("log", log)
                        .put("producer", name)
                        .set("session", Json.parameter(session.toByteArray())));
        synchronized (this) {
            // The program goes on after the last number, whichever of its failed appends that includes.
            for (Lane lane : List.copyOf(lanes.values())) {
                if (lane.key.startsWith(lanesOf(log, name))) {
                    lane.missing.forget(_ -> true);
                    forgetIfIdle(lane);
                }
            }
        }
        return LogProducer.opened(
                name, session, Execution.ofAppend(done.result()).getOpened());
    }

    /** A call carries the entries of one producer, so in a common lane each change of the producer would wait for a block. */
    synchronized String newLane(String log, String producerName) {
        return lanesOf(log, producerName) + ++namedLanes;
    }

    private static String lanesOf(String log, String producerName) {
        return log + " " + producerName + " ";
    }

    /**
     * Waits for room in the buffer, and queues an append.
     *
     * @param lane the log's name, or a {@link #newLane}
     * @param numbered gives the entry as it is sent. It is asked last, so that a refused append leaves no gap
     */
    void add(String lane, PendingAppend<?> append, Supplier<NewEntry> numbered) {
        reserve(append.footprint());
        try {
            queue(lane, append, numbered);
        } catch (QuorateException | IllegalArgumentException e) {
            room.release(append.footprint());
            throw e;
        }
    }

    private void reserve(int bytes) {
        try {
            if (!room.tryAcquire(bytes, TimeUnit.NANOSECONDS.convert(maxBlock), TimeUnit.NANOSECONDS)) {
                throw new QuorateException(
                        FailureFacts.passing(
                                Reason.TIMED_OUT,
                                "this entry was not sent, because the buffer had no room for it within "
                                        + maxBlock.toMillis() + " ms: append it again, before any later one"),
                        false,
                        null);
            }
        } catch (InterruptedException e) {
            throw Retries.interrupted(e, false);
        }
    }

    private void requireNoCallback(String action) {
        if (threads.includeCurrent()) {
            throw new IllegalStateException("the callback of an append cannot " + action
                    + ", because that waits for the callback: add it with a method such as thenAcceptAsync");
        }
    }

    private synchronized void queue(String key, PendingAppend<?> append, Supplier<NewEntry> numbered) {
        if (closed) {
            throw new QuorateException(FailureFacts.of(Reason.CLOSED, "the client is closed"), false, null);
        }
        Lane lane = lanes.computeIfAbsent(key, _ -> new Lane(key, append.log()));
        String id = append.isCallersId() ? append.entry().id() : "";
        Optional<Loss> overtaken = lane.missing.reportToAppend(id, Thread.currentThread());
        if (overtaken.isPresent()) {
            AppendException earlier = overtaken.get().exception();
            throw new QuorateException(
                    earlier.failure()
                            .about(
                                    "this entry was not sent, because an earlier one has failed and was not appended again")
                            .lasting(),
                    false,
                    earlier);
        }
        lane.backlog.add(append.with(numbered.get()), Thread.currentThread(), lane.missing.repeat(id));
        added++;
        if (!lane.isSending) {
            lane.isSending = true;
            ready.add(lane);
            if (senders < MAX_SENDERS) {
                threads.execute(this::send);
                senders++;
            }
        }
    }

    private void send() {
        for (Optional<Lane> lane = next(); lane.isPresent(); lane = next()) {
            lane.get().sendBatch();
            endTurn(lane.get());
        }
    }

    private synchronized Optional<Lane> next() {
        if (ready.isEmpty()) {
            senders--;
        }
        return Optional.ofNullable(ready.poll());
    }

    private synchronized void endTurn(Lane lane) {
        lane.sender = Optional.empty();
        lane.isSending = lane.backlog.hasWaiting();
        if (lane.isSending) {
            ready.add(lane);
        }
        forgetIfIdle(lane);
    }

    private synchronized void settle(Lane lane, Taken taken) {
        lane.backlog.settle(taken);
        forgetIfIdle(lane);
        notifyAll();
    }

    private void forgetIfIdle(Lane lane) {
        if (!lane.isSending && lane.backlog.hasSettled(lane.backlog.added()) && lane.missing.isEmpty()) {
            lanes.remove(lane.key, lane);
        }
    }

    void flush() {
        flush(TimeLimit.none());
    }

    /** If the time runs out, it reports no loss, so each stays due. */
    synchronized void flush(TimeLimit limit) {
        requireNoCallback("flush");
        List<Lane> pending = List.copyOf(lanes.values());
        if (!awaitSettled(pending, limit)) {
            throw new QuorateException(
                    FailureFacts.passing(
                            Reason.TIMED_OUT,
                            "after " + limit + ", appends or their callbacks are still pending:"
                                    + " do not append them again, but flush again"),
                    true,
                    null);
        }
        throwLosses(pending);
    }

    /** Returns whether the appends that these logs have now are settled in time. */
    private synchronized boolean awaitSettled(List<Lane> pending, TimeLimit limit) {
        long[] counts = pending.stream().mapToLong(lane -> lane.backlog.added()).toArray();
        try {
            // A repetition can unsettle a log while another is waited for.
            while (!IntStream.range(0, counts.length)
                    .allMatch(at -> pending.get(at).backlog.hasSettled(counts[at]))) {
                long left = limit.nanosLeft();
                if (left == 0) {
                    return false;
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
            return true;
        } catch (InterruptedException e) {
            throw Retries.interrupted(e, true);
        }
    }

    private synchronized void throwLosses(List<Lane> pending) {
        List<AppendException> firstOfEach = new ArrayList<>();
        boolean mayHaveTakenEffect = false;
        for (Lane lane : pending) {
            List<Loss> losses = lane.missing.reportToFlush(Thread.currentThread());
            // A failure that has left entries out outweighs a conflict.
            losses.stream()
                    .min(Comparator.comparing(Loss::isConflict)
                            .thenComparingLong(loss -> loss.origin().number()))
                    .ifPresent(loss -> firstOfEach.add(loss.exception()));
            mayHaveTakenEffect |= losses.stream().anyMatch(Loss::mayHaveTakenEffect);
            forgetIfIdle(lane);
        }
        if (!firstOfEach.isEmpty()) {
            AppendException first = firstOfEach.getFirst();
            QuorateException all = new QuorateException(first.failure().lasting(), mayHaveTakenEffect, first);
            firstOfEach.stream().skip(1).forEach(all::addSuppressed);
            throw all;
        }
    }

    /** @param disconnect ends the calls that an interrupt or the limit has left under way */
    void close(TimeLimit limit, Runnable disconnect) {
        requireNoCallback("close the client");
        try {
            drain(limit);
        } finally {
            disconnect.run();
            threads.stop(isAbandoned() || limit.nanosLeft() < GRACE.toNanos() ? TimeLimit.of(GRACE) : limit);
        }
    }

    private synchronized boolean isAbandoned() {
        return abandoned;
    }

    private synchronized void drain(TimeLimit limit) {
        closed = true;
        List<Lane> pending = List.copyOf(lanes.values());
        // A second close, such as that of a try statement, must not wait for what the first has given up.
        if (!abandoned && !awaitSettled(pending, limit)) {
            FailureFacts cause = FailureFacts.of(
                    Reason.CLOSED, "the client was closed, and the append had no outcome within " + limit);
            pending.forEach(lane -> lane.abandon(cause));
            abandoned = true;
        }
        throwLosses(pending);
    }

    /** One log or named producer. At most one sender works on it, and only that one uses its appender and conditions. */
    private final class Lane {
        private final String key;
        private final String log;
        private final ProducerBacklog backlog = new ProducerBacklog();
        private final MissingEntries missing = new MissingEntries(maxPending);

        /** Whether it has a sender, or waits for one. */
        private boolean isSending;

        private Optional<Signing.Appender> appender = Optional.empty();
        private AppendConditions conditions = AppendConditions.NONE;

        private Optional<Thread> sender = Optional.empty();

        /** How many of the first appends the current call or an earlier one may have sent without learning their outcome. */
        private int inDoubt;

        Lane(String key, String log) {
            this.key = key;
            this.log = log;
        }

        void sendBatch() {
            List<PendingAppend<?>> batch;
            int earlierDoubts;
            synchronized (Producer.this) {
                if (abandoned) {
                    return;
                }
                sender = Optional.of(Thread.currentThread());
                batch = backlog.nextBatch();
                earlierDoubts = inDoubt;
                inDoubt = Math.max(inDoubt, batch.size());
            }
            PendingAppend<?> first = batch.getFirst();
            try {
                if (appender.isEmpty() || !conditions.equals(first.conditions())) {
                    appender = Optional.of(signing.appender(log, first.conditions()));
                    conditions = first.conditions();
                }
                List<NewEntry> entries =
                        batch.stream().map(PendingAppend::entry).toList();
                List<LogAnswers.Appended> outcomes = appender.orElseThrow().appendFirst(entries, first.ifIndex());
                LogProducer.confirm(entries, outcomes);
                complete(outcomes);
            } catch (QuorateException e) {
                failAll(e, e.mayHaveTakenEffect() ? Math.max(earlierDoubts, batch.size()) : earlierDoubts);
            } catch (RuntimeException | Error e) {
                // Such as from the caller's signer. No future may stay incomplete, or a flush would never end.
                failAll(new QuorateException(FailureFacts.of(Reason.REJECTED, e.toString()), true, e), batch.size());
            }
        }

        /** The interrupt ends a pause between retries. */
        void abandon(FailureFacts cause) {
            if (backlog.hasWaiting()) {
                failAll(new QuorateException(cause, false, null), inDoubt);
            }
            sender.ifPresent(Thread::interrupt);
        }

        private void complete(List<LogAnswers.Appended> outcomes) {
            if (outcomes.getFirst().created().orElse(false)) {
                LOG.info("an append has created the log {}", log);
            }
            synchronized (Producer.this) {
                if (abandoned) {
                    return;
                }
                inDoubt -= outcomes.size();
                Taken done = backlog.take(outcomes.size());
                List<Runnable> completions = new ArrayList<>();
                for (int at = 0; at < outcomes.size(); at++) {
                    Queued queued = done.appends().get(at);
                    LogAnswers.Appended outcome = outcomes.get(at);
                    Optional<FailureFacts> conflict = PendingAppend.conflictIn(outcome);
                    proven += conflict.isEmpty() ? 1 : 0;
                    completions.add(conflict.map(failure -> lose(queued, failure, false, null))
                            .orElse(() -> queued.append().complete(outcome)));
                }
                deliver(done, completions);
            }
        }

        /** The later appends fail too, so that none of them gets ahead of the first. */
        private void failAll(QuorateException cause, int mayHaveBeenSent) {
            List<Runnable> completions = new ArrayList<>();
            synchronized (Producer.this) {
                if (abandoned) {
                    return;
                }
                inDoubt = 0;
                Taken lost = backlog.take(Integer.MAX_VALUE);
                for (Queued queued : lost.appends()) {
                    boolean mayHaveTakenEffect = completions.size() < mayHaveBeenSent || queued.wasInDoubt();
                    completions.add(lose(queued, cause.failure(), mayHaveTakenEffect, cause));
                }
                deliver(lost, completions);
            }
            LOG.warn("{} appends to {} have failed: {}", completions.size(), log, cause.getMessage());
        }

        /** Records a loss, and returns what fails its future. */
        private Runnable lose(
                Queued queued, FailureFacts failure, boolean mayHaveTakenEffect, @Nullable Throwable cause) {
            PendingAppend<?> append = queued.append();
            append.entry().place().ifPresent(place -> place.producer().retire());
            Loss loss = new Loss(
                    queued.origin(),
                    log,
                    append.entry().id(),
                    append.isCallersId(),
                    failure,
                    mayHaveTakenEffect,
                    cause);
            missing.add(loss);
            failed++;
            return () -> append.future().completeExceptionally(loss.exception());
        }

        /** The appends keep their room until it is their turn, so that slow callbacks slow the program down. */
        private void deliver(Taken taken, List<Runnable> completions) {
            int bytes = taken.appends().stream()
                    .mapToInt(queued -> queued.append().footprint())
                    .sum();
            List<Runnable> tasks = new ArrayList<>(List.of(() -> room.release(bytes)));
            tasks.addAll(completions);
            callbacks.run(log, tasks, () -> settle(this, taken));
        }
    }
}
