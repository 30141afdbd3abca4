package io.quorate.sdk;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The failed appends to one log that the program has not repeated (java.md, When an append fails). A loss is due twice: at an append
 * that would overtake it, and at a flush. The first may be in a callback, where nobody sees an exception. Each time, it is due to the first
 * thread that calls, and to the one that has appended the entry, which would otherwise take another's exception for its own success.
 * Not thread-safe.
 */
@SuppressWarnings("HashKeys") // threads are hashed by identity
final class MissingEntries {
    /** The first append of an entry. A repetition inherits it. */
    record Origin(Thread thread, long number) {}

    /** A failed append. It holds no data, and shares its cause with those that have failed with it. */
    record Loss(
            Origin origin,
            String log,
            String id,
            boolean isCallersId,
            FailureFacts failure,
            boolean mayHaveTakenEffect,
            @Nullable Throwable cause) {
        boolean isConflict() {
            return failure.reason() == QuorateException.Reason.ID_CONFLICT;
        }

        AppendException exception() {
            return new AppendException(failure, mayHaveTakenEffect, cause, log, id, isCallersId);
        }
    }

    private final int capacity;

    /** By the numbers of their origins, in the order of their failures. */
    private final Map<Long, Loss> losses = new LinkedHashMap<>();

    /** The numbers of those that no flush has reported. */
    private final Set<Long> unflushed = new LinkedHashSet<>();

    /** Those that can be repeated, which a conflict cannot. */
    private final Map<String, Loss> byId = new HashMap<>();

    /** The losses of each thread that no exception has told it of. No value is empty. */
    private final Map<Thread, NavigableMap<Long, Loss>> unknownToOwner = new HashMap<>();

    /** The threads of whose losses no exception has told anybody. */
    private final Set<Thread> unknownToAll = new LinkedHashSet<>();

    /** Stands for all losses that have exceeded the capacity, until a flush reports it. */
    private Optional<Loss> displaced = Optional.empty();

    /**
     * @param capacity at least as many as can fail at once. A loss is then displaced only by entries that were admitted after it, and so
     *     after an exception has told of it
     */
    MissingEntries(int capacity) {
        this.capacity = capacity;
    }

    boolean isEmpty() {
        return losses.isEmpty() && displaced.isEmpty();
    }

    void add(Loss loss) {
        Origin origin = loss.origin();
        if (!loss.isConflict()) {
            if (byId.putIfAbsent(loss.id(), loss) != null) {
                return; // one repetition makes up for both
            }
            unknownToOwner
                    .computeIfAbsent(origin.thread(), thread -> new TreeMap<>())
                    .put(origin.number(), loss);
            unknownToAll.add(origin.thread());
        }
        losses.put(origin.number(), loss);
        unflushed.add(origin.number());
        if (losses.size() > capacity) {
            Loss oldest = losses.values().iterator().next();
            if (displaced.isEmpty() && unflushed.contains(oldest.origin().number())) {
                displaced = Optional.of(oldest);
            }
            remove(oldest);
        }
    }

    /**
     * The loss that an append of this id must throw. Threads that each repeat their own entries do so in any order, so a repetition
     * overtakes no entry of a third thread.
     */
    Optional<Loss> reportToAppend(String id, Thread caller) {
        if (unknownToOwner.isEmpty()) {
            return Optional.empty();
        }
        Optional<Origin> repeated = Optional.ofNullable(byId.get(id)).map(Loss::origin);
        long number = repeated.map(Origin::number).orElse(Long.MAX_VALUE);
        Stream<Thread> others = repeated.isPresent()
                ? Stream.of(repeated.get().thread()).filter(unknownToAll::contains)
                : unknownToAll.stream();
        Optional<Loss> overtaken = Stream.concat(Stream.of(caller), others)
                .flatMap(thread -> Stream.ofNullable(unknownToOwner.get(thread)))
                .map(own -> own.firstEntry().getValue())
                .filter(first -> first.origin().number() < number)
                .findFirst();
        if (overtaken.isPresent()) {
            unknownToAll.clear();
            unknownToOwner.remove(caller);
        }
        return overtaken;
    }

    /** Forgets the loss that an append of this id repeats, and returns it. */
    Optional<Loss> repeat(String id) {
        Optional<Loss> loss = Optional.ofNullable(byId.get(id));
        loss.ifPresent(this::remove);
        return loss;
    }

    void forget(Predicate<Loss> settled) {
        losses.values().stream().filter(settled).toList().forEach(this::remove);
    }

    /** The losses that a flush must throw. */
    List<Loss> reportToFlush(Thread caller) {
        List<Loss> due = new ArrayList<>(displaced.stream().toList());
        for (Loss loss : List.copyOf(losses.values())) {
            Thread owner = loss.origin().thread();
            if (owner.equals(caller) || unflushed.contains(loss.origin().number())) {
                due.add(loss);
            }
            if (owner.equals(caller) || !owner.isAlive()) {
                remove(loss);
            }
        }
        displaced = Optional.empty();
        unflushed.clear();
        unknownToAll.clear();
        return due;
    }

    private void remove(Loss loss) {
        Origin origin = loss.origin();
        losses.remove(origin.number());
        unflushed.remove(origin.number());
        byId.remove(loss.id(), loss);
        NavigableMap<Long, Loss> own = unknownToOwner.get(origin.thread());
        if (own != null && own.remove(origin.number(), loss) && own.isEmpty()) {
            unknownToOwner.remove(origin.thread());
            unknownToAll.remove(origin.thread());
        }
    }
}
