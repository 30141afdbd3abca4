package io.quorate.apps.abci.core;

import com.google.protobuf.ByteString;
import io.quorate.crypto.hash.Hash;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The member's node, as far as an adapter uses it (log.md). Each request gets exactly one reply, in a later step. */
public interface AttestedLog {
    /** Reads consecutive entries. It waits a while for the first, and returns none if that does not come. */
    void read(long from, int limit, Consumer<Reply<List<FinalEntry>>> then);

    void agreement(Consumer<Reply<Agreement>> then);

    /**
     * Appends entries in their order, each unless the member has one with its id. Replies with the indexes of those before the first that
     * has failed, and fails if that is the first of all.
     */
    void append(List<NewEntry> entries, Consumer<Reply<List<Long>>> then);

    /** Attests a digest, and replies with the outcome of {@code log.attest}. */
    void attest(StateAt state, int skips, Consumer<Reply<String>> then);

    /** The outcome of a request. */
    sealed interface Reply<T> {}

    /** The request has succeeded. */
    record Done<T>(T value) implements Reply<T> {}

    /**
     * The request has failed, or had no answer. A write may still take effect.
     *
     * @param code the node's word for the reason, such as {@code WINDOW_FULL}; empty if it gave none
     */
    record Failed<T>(String code, String message) implements Reply<T> {}

    /** An entry to append. */
    record NewEntry(String id, ByteString data) {}

    /** An entry, with the time of its block and its running hash. */
    record FinalEntry(long index, String member, long timeMillis, Hash hash, ByteString data) {}

    /** The digest of a copy after an entry. */
    record StateAt(long index, Hash digest) {}

    /** A range of entries that no copy may apply: those of one member, or all. */
    record SkipRange(long first, long last, Optional<String> member) {
        public boolean covers(long index, String appender) {
            return first <= index && index <= last && member.orElse(appender).equals(appender);
        }
    }

    /** A member of the log, and the index at which its digest has differed from the agreed one. */
    record LogMember(String name, Optional<Long> divergedAt) {}

    /** The result of {@code log.agreement}. */
    record Agreement(
            long newest,
            Optional<StateAt> agreed,
            Optional<Long> due,
            Optional<Long> window,
            List<LogMember> members,
            List<SkipRange> skips) {}
}
