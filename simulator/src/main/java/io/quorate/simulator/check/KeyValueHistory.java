package io.quorate.simulator.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Records the operations of key-value store clients and checks that they are linearizable: each operation takes effect
 * at one moment between request and response. An operation without a response may take effect at any moment after its
 * request, or never.
 *
 * <p>Keys are independent, so each key is searched separately, with the algorithm of Wing and Gong and a set of
 * visited states.
 */
public final class KeyValueHistory {
    /** Maximum number of operations on one key: a set of operations is stored in 64 bits. */
    public static final int MAX_CALLS_PER_KEY = 60;

    private static final long UNANSWERED = Long.MAX_VALUE;

    private final Map<String, List<Call>> calls = new LinkedHashMap<>();

    /** A requested operation. */
    public sealed interface Request {
        /** Sets a value if the current value is as expected. */
        record Put(String value, Expected expected) implements Request {}

        /** Deletes the value. */
        record Delete() implements Request {}

        /** A read that returned this value, or none. */
        record Read(Optional<String> value) implements Request {}
    }

    /** The current value that a put expects. */
    public sealed interface Expected {
        /** Any value or none. */
        record Anything() implements Expected {}

        /** No value. */
        record Nothing() implements Expected {}

        /** This value. */
        record Value(String value) implements Expected {}
    }

    /** The response to an operation. */
    public enum Response {
        /** Done; there was no value before. */
        CREATED,
        /** Done; there was a value before. */
        DONE,
        /** Refused: the current value was not the expected one. */
        MISMATCH,
        /** Refused: there was no value to delete. */
        NOT_FOUND
    }

    /** A request with its response, once there is one. */
    public static final class Call {
        private final Request request;
        private final long invokedAt;
        private long answered = UNANSWERED;
        private Optional<Response> response = Optional.empty();

        private Call(Request request, long invokedAt) {
            this.request = request;
            this.invokedAt = invokedAt;
        }

        /** Records the response and its time. */
        public void answer(Response answer, long now) {
            response = Optional.of(answer);
            answered = now;
        }
    }

    /** Number of operations on a key. */
    public int count(String key) {
        return calls.getOrDefault(key, List.of()).size();
    }

    /** Records a request and its time. */
    public Call invoke(String key, Request request, long now) {
        Call call = new Call(request, now);
        calls.computeIfAbsent(key, unknown -> new ArrayList<>()).add(call);
        return call;
    }

    /** The keys that have not reached the maximum number of operations. */
    public List<String> open() {
        return calls.keySet().stream()
                .filter(key -> count(key) < MAX_CALLS_PER_KEY)
                .toList();
    }

    /** Records a read that took effect at some time between two times. */
    public void recordRead(String key, Optional<String> value, long from, long until) {
        invoke(key, new Request.Read(value), from).answer(Response.DONE, until);
    }

    /** Number of responses. */
    public long answers() {
        return calls.values().stream()
                .flatMap(List::stream)
                .filter(call -> call.response.isPresent())
                .count();
    }

    /**
     * Checks every key.
     *
     * @throws Violation if the operations on a key are not linearizable
     */
    public void check() {
        calls.forEach((key, of) -> {
            if (!isLinearizable(of)) {
                throw new Violation(
                        Invariant.LINEARIZABLE, "the " + of.size() + " calls on key " + key + " are not linearizable");
            }
        });
    }

    private record Seen(long done, Optional<String> value) {}

    private static boolean isLinearizable(List<Call> calls) {
        long answered = 0;
        for (int i = 0; i < calls.size(); i++) {
            answered |= calls.get(i).response.isPresent() ? 1L << i : 0;
        }
        return search(calls, answered, 0, Optional.empty(), new LinkedHashSet<>());
    }

    private static boolean search(
            List<Call> calls, long answered, long before, Optional<String> value, Set<Seen> seen) {
        long done = read(calls, before, value);
        if ((answered & ~done) == 0) {
            return true;
        }
        if (!seen.add(new Seen(done, value))) {
            return false;
        }
        long earliestAnswer = earliestAnswer(calls, done);
        TreeMap<Integer, Optional<String>> next = new TreeMap<>();
        for (int i = 0; i < calls.size(); i++) {
            Call call = calls.get(i);
            if ((done & 1L << i) == 0 && call.invokedAt <= earliestAnswer && !(call.request instanceof Request.Read)) {
                Response response = answer(call.request, value);
                if (call.response.isEmpty() || call.response.get() == response) {
                    next.put(i, after(call.request, response, value));
                }
            }
        }
        for (Map.Entry<Integer, Optional<String>> one : next.entrySet()) {
            if (search(calls, answered, done | 1L << one.getKey(), one.getValue(), seen)) {
                return true;
            }
        }
        return false;
    }

    private static long earliestAnswer(List<Call> calls, long done) {
        long earliest = UNANSWERED;
        for (int i = 0; i < calls.size(); i++) {
            if ((done & 1L << i) == 0) {
                earliest = Math.min(earliest, calls.get(i).answered);
            }
        }
        return earliest;
    }

    /**
     * Applies every read that may return this value. Reads change nothing, so applying them at once excludes no
     * solution.
     */
    private static long read(List<Call> calls, long before, Optional<String> value) {
        long done = before;
        boolean more = true;
        while (more) {
            more = false;
            long earliestAnswer = earliestAnswer(calls, done);
            for (int i = 0; i < calls.size(); i++) {
                Call call = calls.get(i);
                if ((done & 1L << i) == 0
                        && call.invokedAt <= earliestAnswer
                        && call.request instanceof Request.Read read
                        && read.value().equals(value)) {
                    done |= 1L << i;
                    more = true;
                }
            }
        }
        return done;
    }

    private static Response answer(Request request, Optional<String> value) {
        if (request instanceof Request.Put put) {
            boolean fits = put.expected() instanceof Expected.Value expected
                    ? value.equals(Optional.of(expected.value()))
                    : put.expected() instanceof Expected.Anything || value.isEmpty();
            if (!fits) {
                return Response.MISMATCH;
            }
            return value.isEmpty() ? Response.CREATED : Response.DONE;
        }
        return value.isEmpty() ? Response.NOT_FOUND : Response.DONE;
    }

    private static Optional<String> after(Request request, Response response, Optional<String> value) {
        if (response == Response.MISMATCH || response == Response.NOT_FOUND) {
            return value;
        }
        return request instanceof Request.Put put ? Optional.of(put.value()) : Optional.empty();
    }
}
