package io.quorate.sdk;

import io.quorate.apps.log.client.AppendConditions;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.sdk.QuorateException.Reason;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the appends of a client. Each log has one call under way, which keeps its order, and whatever arrives meanwhile forms the next
 * batch. No timer collects entries, so a lone one leaves at once. Thread-safe: this object guards its fields and the backlogs.
 */
final class Producer {
    static final int MIN_BUFFER_BYTES = 64 << 10;

    /** How many logs can have a call under way. The others take turns. */
    private static final int MAX_SENDERS = 64;

    private static final Logger LOG = LoggerFactory.getLogger(Quorate.class);

    private final Signing signing;
    private final Semaphore room;
    private final SenderThreads threads = new SenderThreads();
    private final String idPrefix;
    private final AtomicLong ids = new AtomicLong();

    /** The logs that have pending appends, or a failure to report. */
    private final Map<String, Lane> lanes = new TreeMap<>();

    /** The lanes that have appends and wait for a sender. */
    private final Deque<Lane> ready = new ArrayDeque<>();

    private int senders;
    private boolean closed;

    Producer(Signing signing, int bufferBytes) {
        this.signing = signing;
        this.room = new Semaphore(bufferBytes, true);
        byte[] random = new byte[12];
        new SecureRandom().nextBytes(random);
        this.idPrefix = Base64.getUrlEncoder().encodeToString(random) + ".";
    }

    /** An id that no other client chooses. */
    String newId() {
        return idPrefix + ids.incrementAndGet();
    }

    /** Waits for room in the buffer, and queues an append. */
    void add(PendingAppend<?> append) {
        reserve(append.footprint());
        try {
            queue(append);
        } catch (QuorateException e) {
            room.release(append.footprint());
            throw e;
        }
    }

    private void reserve(int bytes) {
        if (!threads.includeCurrent()) {
            try {
                room.acquire(bytes);
            } catch (InterruptedException e) {
                throw Retries.interrupted(e, false);
            }
        } else if (!room.tryAcquire(bytes)) {
            throw onSender("wait for room in the buffer");
        }
    }

    private static IllegalStateException onSender(String action) {
        return new IllegalStateException("the callback of an append cannot " + action
                + ", because its thread sends the entries: add it with a method such as thenAcceptAsync");
    }

    private synchronized void queue(PendingAppend<?> append) {
        if (closed) {
            throw new QuorateException(FailureFacts.of(Reason.CLOSED, "the client is closed"), false, null);
        }
        Lane lane = lanes.computeIfAbsent(append.log(), Lane::new);
        Optional<AppendException> earlier =
                lane.backlog.unreported().filter(failure -> failure.reason() != Reason.ID_CONFLICT);
        if (earlier.isPresent()) {
            lane.backlog.reported();
            forgetIfIdle(lane);
            throw new QuorateException(
                    earlier.get()
                            .failure()
                            .about("this entry was not sent, because an earlier one has failed")
                            .lasting(),
                    false,
                    earlier.get());
        }
        boolean wasIdle = lane.isIdle();
        lane.backlog.add(append);
        if (wasIdle) {
            ready.add(lane);
            if (senders < MAX_SENDERS) {
                threads.run(this::send);
                senders++;
            }
        }
    }

    private void send() {
        for (Optional<Lane> lane = next(); lane.isPresent(); lane = next()) {
            lane.get().sendBatch();
            settle(lane.get());
        }
    }

    private synchronized Optional<Lane> next() {
        if (ready.isEmpty()) {
            senders--;
        }
        return Optional.ofNullable(ready.poll());
    }

    private synchronized void settle(Lane lane) {
        lane.backlog.settle();
        if (!lane.isIdle()) {
            ready.add(lane);
        }
        forgetIfIdle(lane);
        notifyAll();
    }

    private void forgetIfIdle(Lane lane) {
        if (lane.isIdle() && lane.backlog.unreported().isEmpty()) {
            lanes.remove(lane.log, lane);
        }
    }

    synchronized void flush() {
        if (threads.includeCurrent()) {
            throw onSender("flush");
        }
        List<Lane> pending = List.copyOf(lanes.values());
        long[] counts = pending.stream().mapToLong(lane -> lane.backlog.added()).toArray();
        try {
            for (int at = 0; at < counts.length; at++) {
                while (!pending.get(at).backlog.hasSettled(counts[at])) {
                    wait();
                }
            }
        } catch (InterruptedException e) {
            throw Retries.interrupted(e, true);
        }
        List<AppendException> failures = new ArrayList<>();
        for (Lane lane : pending) {
            lane.backlog.unreported().ifPresent(failures::add);
            lane.backlog.reported();
            forgetIfIdle(lane);
        }
        if (!failures.isEmpty()) {
            AppendException first = failures.get(0);
            QuorateException all = new QuorateException(first.failure().lasting(), first.mayHaveTakenEffect(), first);
            failures.stream().skip(1).forEach(all::addSuppressed);
            throw all;
        }
    }

    /** @param disconnect ends the calls that an interrupt has left under way */
    void close(Runnable disconnect) {
        if (threads.includeCurrent()) {
            throw onSender("close the client");
        }
        synchronized (this) {
            closed = true;
        }
        try {
            flush();
        } finally {
            disconnect.run();
            threads.stop();
        }
    }

    /** One log. At most one sender works on it, and only that one uses its fields other than the backlog. */
    private final class Lane {
        private final String log;
        private final ProducerBacklog backlog = new ProducerBacklog();
        private Optional<Signing.Appender> appender = Optional.empty();
        private AppendConditions conditions = AppendConditions.NONE;

        /** How many of the first appends an earlier call may have sent without learning their outcome. */
        private int inDoubt;

        Lane(String log) {
            this.log = log;
        }

        boolean isIdle() {
            return backlog.hasSettled(backlog.added());
        }

        void sendBatch() {
            List<PendingAppend<?>> batch;
            synchronized (Producer.this) {
                batch = backlog.nextBatch();
            }
            PendingAppend<?> first = batch.get(0);
            try {
                if (appender.isEmpty() || !conditions.equals(first.conditions())) {
                    appender = Optional.of(signing.appender(log, first.conditions()));
                    conditions = first.conditions();
                }
                List<LogAnswers.Appended> outcomes = appender.orElseThrow()
                        .appendFirst(batch.stream().map(PendingAppend::entry).toList(), first.ifIndex());
                inDoubt = Math.max(inDoubt, batch.size()) - outcomes.size();
                complete(outcomes);
            } catch (QuorateException e) {
                failAll(e, e.mayHaveTakenEffect() ? Math.max(inDoubt, batch.size()) : inDoubt);
            } catch (RuntimeException | Error e) {
                // Such as from the caller's signer. No future may stay incomplete, or a flush would never end.
                failAll(new QuorateException(FailureFacts.of(Reason.REJECTED, e.toString()), true, e), batch.size());
            }
        }

        private void complete(List<LogAnswers.Appended> outcomes) {
            if (outcomes.get(0).created().orElse(false)) {
                LOG.info("an append has created the log {}", log);
            }
            List<PendingAppend<?>> done;
            synchronized (Producer.this) {
                done = backlog.take(outcomes.size());
            }
            release(done);
            for (int at = 0; at < done.size(); at++) {
                PendingAppend<?> append = done.get(at);
                Optional<AppendException> conflict = append.conflictIn(outcomes.get(at));
                if (conflict.isPresent()) {
                    synchronized (Producer.this) {
                        backlog.lose(conflict.get(), List.of(append));
                    }
                    append.future().completeExceptionally(conflict.get());
                } else {
                    append.complete(outcomes.get(at));
                }
            }
        }

        /** The later appends fail too, so that none of them gets ahead of the first. */
        private void failAll(QuorateException cause, int mayHaveBeenSent) {
            List<PendingAppend<?>> lost;
            synchronized (Producer.this) {
                lost = backlog.take(Integer.MAX_VALUE);
                if (!lost.isEmpty()) {
                    backlog.lose(lost.get(0).exception(cause.failure(), mayHaveBeenSent > 0, cause), lost);
                }
            }
            inDoubt = 0;
            LOG.warn("{} appends to {} have failed: {}", lost.size(), log, cause.getMessage());
            release(lost);
            for (int at = 0; at < lost.size(); at++) {
                PendingAppend<?> append = lost.get(at);
                append.future().completeExceptionally(append.exception(cause.failure(), at < mayHaveBeenSent, cause));
            }
        }

        private void release(List<PendingAppend<?>> appends) {
            room.release(appends.stream().mapToInt(PendingAppend::footprint).sum());
        }
    }
}
