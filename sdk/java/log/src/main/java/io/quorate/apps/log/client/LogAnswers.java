package io.quorate.apps.log.client;

import io.quorate.api.json.Doc;
import io.quorate.api.json.Values;
import io.quorate.api.rpc.AsOf;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.log.BatchCalls;
import io.quorate.modules.log.LogModuleV3;
import io.quorate.modules.proto.LogProto;
import io.quorate.modules.proto.LogV3Proto.Placed;
import io.quorate.modules.proto.LogV3Proto.Result;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.TransactionId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The results of the methods {@code log.*}. */
public final class LogAnswers {
    /** The most entries or logs in one answer. */
    public static final int MAX_PAGE = 1_000;

    /** The most entries in one call of {@code log.appendBatch}. */
    public static final int MAX_BATCH = 4_096;

    /** The longest time for which {@code log.read} waits, in milliseconds. */
    public static final int MAX_WAIT_MILLIS = 30_000;

    /** The message of the error with the code {@code NO_LOG_MODULE}. */
    public static final String NO_MODULE =
            "this chain does not run the built-in module log: unless a jar has that name,"
                    + " its members can add it with quorate proposal new --upgrade NAME --built-in log=3";

    /** The message of the error with the code {@code OLD_LOG_MODULE}. */
    public static final String OLD_MODULE = "this chain runs version 1 of the module log, and this needs version 2:"
            + " its members can upgrade it with quorate proposal new --upgrade NAME --built-in log=3";

    /** The same for what version 3 has added. */
    public static final String NO_BATCHES =
            "keys, headers, producers, private logs and ids of more than 64 bytes need version 3 of the module log:"
                    + " the members of this chain can upgrade it with quorate proposal new --upgrade NAME --built-in log=3";

    /** The message of the error with the code {@code SEQUENCE_USED}. */
    public static final String SEQUENCE_USED =
            "the producer has gone beyond the number before this entry, but the log has no entry with its number:"
                    + " that was appended and has been deleted, or was left out, or is still to come. Go on after the producer's last number";

    /** The message of the error with the code {@code NOT_A_READER}. */
    public static final String NOT_A_READER =
            "this node's member is not a reader of the private log: use a node of your member, or ask the log's owner to add it with quorate log share --readers";

    private static final String LOG = "the log's full name";
    private static final String CREATED = "true if this call has created the log; otherwise absent";
    private static final String APPEND_HEIGHT = "the block that executed this call, or in whose state it was answered";
    private static final String APPEND_TX = "this call's transaction; all zeros if the call has needed none";
    private static final String OLDEST = "the lowest index that was not trimmed";
    private static final String NEWEST = "the index of the last append; 0 if there was none";

    private LogAnswers() {}

    /** The message of the error for an append that must not create this log. */
    public static String noSuchLog(String log) {
        return "the log " + log + " does not exist: check its name in quorate log list, or create it with an append"
                + " that does not demand that it exists";
    }

    /** The outcome of an append. The data is in the log exactly if there is an {@link #index}. */
    public record Appended(
            @Doc(LOG) String log,

            @Doc("repeated: an earlier call appended this id and data; conflict: one appended this id with other data;"
                    + " unmet: the entry would not have had the index ifIndex")
            @Values(oneOf = {"appended", "repeated", "conflict", "unmet"})
            String outcome,

            @Doc("if appended or repeated, the entry's index")
            Optional<Long> index,

            @Doc("in a conflict, the index of the entry that has the id")
            Optional<Long> conflictIndex,

            @Doc("if unmet, the index that the entry would have had")
            Optional<Long> nextIndex,

            @Doc(APPEND_HEIGHT) Height height,
            @Doc(APPEND_TX) TransactionId txId,
            @Doc(CREATED) Optional<Boolean> created) {
        /**
         * Converts the module's result of an append.
         *
         * @param existed whether the log is known to have existed before the call
         */
        public static Appended of(String log, Result result, Height height, TransactionId txId, boolean existed) {
            return new Appended(
                    log,
                    result.getKindCase().name().toLowerCase(Locale.ROOT),
                    ifSet(result.hasAppended() ? result.getAppended() : result.getRepeated()),
                    ifSet(result.getConflict()),
                    ifSet(result.getUnmet()),
                    height,
                    txId,
                    !existed && result.getAppended() == 1 ? Optional.of(true) : Optional.empty());
        }

        /** The outcome of an append that was not sent, because the state after this block has its entry. */
        public static Appended found(String log, long index, Height height) {
            Result repeated = Result.newBuilder().setRepeated(index).build();
            return of(log, repeated, height, new TransactionId(Hash.ZERO), true);
        }

        /** The outcomes that the result of an append or a batch gives to its first entries; none if it was overtaken. */
        public static List<Appended> allOf(
                String log, Result result, Height height, TransactionId txId, boolean existed) {
            if (!result.hasPlaced()) {
                return result.hasOvertaken() ? List.of() : List.of(of(log, result, height, txId, existed));
            }
            Placed placed = result.getPlaced();
            Map<Integer, Long> repeated = new HashMap<>();
            placed.getRepeatedList().forEach(entry -> repeated.put(entry.getPosition(), entry.getIndex()));
            List<Appended> outcomes = new ArrayList<>();
            long next = placed.getFirst();
            for (int at = 0; at < Math.min(placed.getCount(), BatchCalls.MAX_ENTRIES); at++) {
                Long earlier = repeated.get(at);
                long index = earlier == null ? next++ : earlier;
                outcomes.add(new Appended(
                        log,
                        earlier == null ? "appended" : "repeated",
                        Optional.of(index),
                        Optional.empty(),
                        Optional.empty(),
                        height,
                        txId,
                        !existed && earlier == null && index == 1 ? Optional.of(true) : Optional.empty()));
            }
            if (placed.getConflict() > 0) {
                outcomes.add(of(
                        log,
                        Result.newBuilder().setConflict(placed.getConflict()).build(),
                        height,
                        txId,
                        true));
            }
            return outcomes;
        }

        /** Like {@link #found}, if the entry has other content. */
        public static Appended conflicting(String log, long index, Height height) {
            return of(log, Result.newBuilder().setConflict(index).build(), height, new TransactionId(Hash.ZERO), true);
        }

        /** Whether this call, and no earlier one, has appended the entry. */
        public boolean isNew() {
            return outcome.equals("appended") && index.isPresent();
        }

        private static Optional<Long> ifSet(long index) {
            return index == 0 ? Optional.empty() : Optional.of(index);
        }
    }

    /** What has become of one entry of a batch. Its data is in the log exactly if there is an {@link #index}. */
    public record BatchOutcome(
            @Doc("as for log.append") @Values(oneOf = {"appended", "repeated", "conflict"})
            String outcome,

            @Doc("if appended or repeated, the entry's index")
            Optional<Long> index,

            @Doc("in a conflict, the index of the entry that has the id")
            Optional<Long> conflictIndex) {}

    /** A transaction of {@code log.appendBatch} that another one has followed. */
    public record EarlierTransaction(
            @Doc("how many of the entries it has") int count,
            @Doc("its block") Height height,
            @Doc("its id") TransactionId txId) {}

    /** The outcome of {@code log.appendBatch}. */
    public record AppendedBatch(
            @Doc(LOG) String log,

            @Doc("the member that has signed, and to which the ids belong")
            String member,

            @Doc("the outcomes of the first entries, at least one")
            List<BatchOutcome> entries,

            @Doc("the block of the last transaction, or in whose state the call was answered")
            Height height,

            @Doc("the last transaction; all zeros if the call has needed none")
            TransactionId txId,

            @Doc(CREATED) Optional<Boolean> created,

            @Doc("the transactions before the last, in their order; absent if there are none")
            Optional<List<EarlierTransaction>> earlier) {
        /** Joins the outcomes of the entries, of which there is at least one. */
        public static AppendedBatch of(String member, List<Appended> outcomes) {
            List<EarlierTransaction> earlier = new ArrayList<>();
            for (int at = 1, start = 0; at < outcomes.size(); at++) {
                Appended before = outcomes.get(at - 1);
                if (!before.txId().equals(outcomes.get(at).txId())) {
                    earlier.add(new EarlierTransaction(at - start, before.height(), before.txId()));
                    start = at;
                }
            }
            Appended last = outcomes.getLast();
            return new AppendedBatch(
                    last.log(),
                    member,
                    outcomes.stream()
                            .map(each -> new BatchOutcome(each.outcome(), each.index(), each.conflictIndex()))
                            .toList(),
                    last.height(),
                    last.txId(),
                    outcomes.getFirst().created(),
                    earlier.isEmpty() ? Optional.empty() : Optional.of(earlier));
        }

        /** The outcome of an entry, counted from 0, as if it had been appended alone. */
        public Appended get(int position) {
            BatchOutcome entry = entries.get(position);
            EarlierTransaction transaction = transactionOf(position);
            return new Appended(
                    log,
                    entry.outcome(),
                    entry.index(),
                    entry.conflictIndex(),
                    Optional.empty(),
                    transaction.height(),
                    transaction.txId(),
                    position == 0 ? created : Optional.empty());
        }

        private EarlierTransaction transactionOf(int position) {
            long end = 0;
            for (EarlierTransaction transaction : earlier.orElse(List.of())) {
                end += transaction.count();
                if (position < end) {
                    return transaction;
                }
            }
            return new EarlierTransaction(0, height, txId);
        }
    }

    /** Where the entry with an id is. */
    public record FoundEntry(
            @Doc(LOG) String log,
            @Doc("the member whose ids were searched") String member,

            @Doc("the index of its entry with the id, which may have been trimmed; absent if it has none")
            Optional<Long> index,

            @Doc(AsOf.DOC) AsOf asOf) {}

    /** The call that has appended an entry. */
    public record Located(
            @Doc(LOG) String log,
            @Doc("the entry's index") long index,
            @Doc("its block") Height height,
            @Doc("its transaction") TransactionId txId,

            @Doc("the position of its call in the transaction, from 0")
            int operation) {}

    /** Consecutive entries of a log, or those with one key. */
    public record EntryPage(
            @Doc(LOG) String log,

            @Doc("the entries in their order, without gaps unless they were selected by a key")
            List<LogEntry> entries,

            @Doc("the parameter from for the next call") long next,
            @Doc(OLDEST) long oldest,
            @Doc(NEWEST) long newest,

            @Doc("the running hash of the entry before from, which must be that of the last entry that the caller has"
                    + " read; absent if the log ends earlier, or with a key")
            Optional<Bytes> previousHash,

            @Doc(AsOf.DOC) AsOf asOf) {
        /** The position of a reader that has processed this entry of the page. */
        public LogPosition positionAfter(LogEntry entry) {
            return new LogPosition(Optional.of(asOf.chainId()), entry.index(), Optional.of(entry.hash()));
        }
    }

    /** The outcome of a call that sets the terms of an own log. */
    public record Shared(
            @Doc(LOG) String log,
            @Doc("the revision of the log's terms") long revision,
            @Doc("the block that executed this call") Height height,
            @Doc("this call's transaction") TransactionId txId) {}

    /** The outcome of a call that gives a reader the earlier entries of a private log. */
    public record Granted(
            @Doc(LOG) String log,
            @Doc("the member that may now read them") String reader,

            @Doc("how many generations this call has granted")
            long generations,

            @Doc("how many of those that have entries this node cannot read itself")
            long unreadable,

            @Doc("whether the same call would grant further ones")
            boolean more) {}

    /** A member's reader key. */
    public record PublishedKey(
            @Doc("the member") String member,
            @Doc("the SHA-256 hash of the public key") Bytes keyHash,
            @Doc("whether this call has published it") boolean isNew) {}

    /** One log. */
    public record LogDetails(
            @Doc("the log") ListedLog log,
            @Doc(AsOf.DOC) AsOf asOf,

            @Doc("the version of the module log; absent only from a node of 0.7.0")
            Optional<Integer> moduleVersion,

            @Doc("for a private log, the member as which this node appends and reads for the caller")
            Optional<String> member) {
        /** Whether the chain has version 3 of the module, or a later one. */
        public boolean hasBatches() {
            return moduleVersion
                    .filter(version -> version >= LogModuleV3.SCHEMA.version())
                    .isPresent();
        }
    }

    /** The outcome of a call that opens a named producer. */
    public record OpenedProducer(
            @Doc(LOG) String log,

            @Doc("the member that has signed, and to which the producer belongs")
            String member,

            @Doc("the number of the producer's last entry; 0 if it has none")
            long lastSequence,

            @Doc("the block that executed this call") Height height,
            @Doc("this call's transaction") TransactionId txId) {}

    /** The outcome of one call that trims a log. */
    public record Trimmed(
            @Doc(LOG) String log,
            @Doc("how many entries this call deleted") long count,
            @Doc(OLDEST) long oldest,

            @Doc("whether the same call would delete further entries")
            boolean more,

            @Doc("the block that executed this call") Height height,
            @Doc("this call's transaction") TransactionId txId) {
        /** Converts the module's result of a trim. */
        public static Trimmed of(String log, LogProto.Result result, Height height, TransactionId txId) {
            LogProto.Trimmed trimmed = result.getTrimmed();
            return new Trimmed(log, trimmed.getCount(), trimmed.getOldest(), trimmed.getMore(), height, txId);
        }
    }

    /** A log in a list. */
    public record ListedLog(
            @Doc(LOG) String log,
            @Doc(OLDEST) long oldest,
            @Doc(NEWEST) long newest,

            @Doc("the members that may append; none for a shared log that was taken out of the settings")
            List<String> members,

            @Doc("the age above which its members may trim a new entry; absent if it has no retention time")
            Optional<Long> retentionMillis,

            @Doc("true if the chain deletes expired entries; otherwise absent")
            Optional<Boolean> expire,

            @Doc("the revision of an own log's terms, for ifRevision; absent if it has none")
            Optional<Long> revision,

            @Doc(
                    "if earlier entries have a longer retention time, the time until which they keep new ones from being deleted")
            Optional<Long> keptUntilMillis,

            @Doc("the members that may read the new entries of a private log; absent for any other")
            Optional<List<String>> readers,

            @Doc("the generation of a private log, which rises with each change of its readers")
            Optional<Long> generation) {
        /** Whether an own log was created, by an append or by its terms. */
        public boolean exists() {
            return newest > 0 || revision.isPresent();
        }
    }

    /** A part of the list of logs. */
    public record LogList(
            @Doc("the logs, in the order of their names") List<ListedLog> logs,

            @Doc("the parameter after for the next page; absent on the last page")
            Optional<String> next,

            @Doc(AsOf.DOC) AsOf asOf) {}

    /** The outcome of an attestation. */
    public record Attested(
            @Doc(LOG) String log,

            @Doc("pending: no digest has a quorum yet; diverged: a quorum has stated another digest")
            @Values(oneOf = {"pending", "agreed", "diverged"})
            String outcome,

            @Doc("the block that executed this call") Height height,
            @Doc("this call's transaction") TransactionId txId) {}

    /** The digest of a program's state. */
    public record StateDigest(
            @Doc("the last entry that the state covers") long index,
            @Doc("its digest") Hash digest) {}

    /** A member of an attested log. */
    public record AttestingMember(
            @Doc("the member") String name,

            @Doc("its latest attestation, unless a skip was recorded since")
            Optional<StateDigest> attested,

            @Doc("the index at which its digest differed from the agreed one; absent if it has matched since")
            Optional<Long> divergedAt,

            @Doc("its entries beyond the agreed state, which count against the window")
            long unagreedEntries) {}

    /** Entries that programs must not apply. */
    public record SkippedEntries(
            @Doc("the first index") long first,
            @Doc("the last index") long last,

            @Doc("if present, only this member's entries among them are skipped")
            Optional<String> member) {}

    /** What the members of a log have attested. */
    public record LogAgreement(
            @Doc(LOG) String log,
            @Doc(NEWEST) long newest,
            @Doc("the latest agreed state") Optional<StateDigest> agreed,

            @Doc("the index to attest; absent if all entries are agreed")
            Optional<Long> due,

            @Doc("how many entries one member may have beyond the agreed state; absent if any number")
            Optional<Long> window,

            @Doc("the log's members") List<AttestingMember> members,
            @Doc("all recorded skips, oldest first") List<SkippedEntries> skips,
            @Doc(AsOf.DOC) AsOf asOf) {}
}
