package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Identifiers;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.hash.Hash;
import io.quorate.modules.proto.LogProto;
import io.quorate.modules.proto.LogProto.Append;
import io.quorate.modules.proto.LogProto.Attest;
import io.quorate.modules.proto.LogProto.Trim;
import io.quorate.modules.proto.LogV2Proto;
import io.quorate.modules.proto.LogV2Proto.Call;
import io.quorate.modules.proto.LogV2Proto.Share;
import io.quorate.protocol.types.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Builds and checks the calls of the module "log". Unless a method says otherwise, all versions accept its call. Each method throws {@link IllegalArgumentException} if the call is
 * malformed.
 */
public final class LogCalls {
    /** Maximum length of an entry's data, in bytes. */
    public static final int MAX_DATA_BYTES = 60 * 1024;

    /** Maximum length of an entry's id before version 3, in bytes of UTF-8. */
    public static final int MAX_ID_BYTES = 64;

    /** The longest retention time of an own log. */
    public static final Duration MAX_RETENTION = Duration.ofDays(36_500);

    private static final int DIGEST_BYTES = 32;

    private LogCalls() {}

    /** Appends an entry to the log with this full name. */
    public static Operation append(String log, Bytes data) {
        return append(log, data, Optional.empty(), Optional.empty());
    }

    /**
     * Appends an entry to the log with this full name, unless an option prevents that. The result says which did.
     *
     * @param id appends nothing if the sender's member has an entry with this id in the log
     * @param ifIndex appends nothing unless the entry gets this index
     */
    public static Operation append(String log, Bytes data, Optional<String> id, Optional<Long> ifIndex) {
        return append(log, data, id, ifIndex, Optional.empty());
    }

    /**
     * Like {@link #append(String, Bytes, Optional, Optional)}.
     *
     * @param ifRevision fails the call unless the terms of the own log have this revision. It requires version 2
     */
    public static Operation append(
            String log, Bytes data, Optional<String> id, Optional<Long> ifIndex, Optional<Long> ifRevision) {
        LogV2Proto.Append.Builder append =
                LogV2Proto.Append.newBuilder().setLog(log).setData(ByteString.copyFrom(data.toBytes()));
        id.map(LogCalls::requireId).ifPresent(append::setId);
        ifIndex.ifPresent(append::setIfIndex);
        ifRevision.ifPresent(append::setIfRevision);
        return operation(Call.newBuilder().setAppend(append).build());
    }

    /**
     * Replaces the terms of an own log, and creates the log if it does not exist. It requires version 2.
     *
     * @param writers the other members that may append
     * @param retention for how long nobody may delete a new entry, from 1 ms to {@link #MAX_RETENTION}
     * @param expire whether the chain deletes an entry after that time
     */
    public static Operation share(String log, List<String> writers, Duration retention, boolean expire) {
        return operation(Call.newBuilder()
                .setShare(terms(log, writers, retention, expire))
                .build());
    }

    /** The checked terms of {@link #share}, which may be those of a private log. */
    public static Share terms(String log, List<String> writers, Duration retention, boolean expire) {
        Share terms = Share.newBuilder()
                .setLog(log)
                .addAllWriters(writers)
                .setRetentionMillis(retention.toMillis())
                .setExpire(expire)
                .build();
        check(terms);
        return terms;
    }

    /** Deletes a bounded number of the entries below an index. The result says whether to call it again. */
    public static Operation trim(String log, long before) {
        Trim trim = Trim.newBuilder().setLog(log).setBefore(before).build();
        check(trim);
        return Operation.of(LogModule.NAME, Call.newBuilder().setTrim(trim).build());
    }

    /**
     * States the digest of a program's state after an entry of an attested log.
     *
     * @param skips how many of the log's skips the program knew
     * @param prepaid whether to use the call that is free, and that fails unless {@link AttestRules#isPrepaid} holds
     */
    public static Operation attest(String log, long index, Hash digest, long skips, boolean prepaid) {
        Attest.Builder attest = Attest.newBuilder()
                .setLog(log)
                .setIndex(index)
                .setDigest(ByteString.copyFrom(digest.toBytes()))
                .setSkips(skips);
        Call.Builder call = Call.newBuilder();
        return operation((prepaid ? call.setAttest(attest) : call.setAttestAgain(attest)).build());
    }

    /** Returns an id that all versions accept. An empty one is refused, because it would not prevent a duplicate. */
    public static String requireId(String id) {
        return requireId(id, MAX_ID_BYTES);
    }

    static String requireId(String id, int maxBytes) {
        int length = Encoding.utf8(id).length;
        if (length == 0 || length > maxBytes) {
            throw new IllegalArgumentException("an id has 1 to " + maxBytes + " bytes, not " + length);
        }
        return id;
    }

    private static Operation operation(Call call) {
        check(call);
        return Operation.of(LogModule.NAME, call);
    }

    static void check(LogProto.Call call) {
        switch (call.getKindCase()) {
            case APPEND -> check(call.getAppend());
            case TRIM -> checkPlain(call.getTrim());
            case ATTEST -> check(call.getAttest());
            case ATTEST_AGAIN -> check(call.getAttestAgain());
            case KIND_NOT_SET -> throw new IllegalArgumentException("the call is empty");
        }
    }

    static void check(Call call) {
        switch (call.getKindCase()) {
            case APPEND -> check(call.getAppend());
            case TRIM -> checkPlain(call.getTrim());
            case ATTEST -> check(call.getAttest());
            case ATTEST_AGAIN -> check(call.getAttestAgain());
            case SHARE -> checkPlain(call.getShare());
            case KIND_NOT_SET -> throw new IllegalArgumentException("the call is empty");
        }
    }

    /** The part of an append that version 1 has too. */
    static Append withoutRevision(LogV2Proto.Append append) {
        Append.Builder common = Append.newBuilder()
                .setLog(append.getLog())
                .setData(append.getData())
                .setId(append.getId());
        return (append.hasIfIndex() ? common.setIfIndex(append.getIfIndex()) : common).build();
    }

    private static void check(LogV2Proto.Append append) {
        check(withoutRevision(append));
        if (append.hasIfRevision()) {
            checkRevision(append.getLog(), append.getIfRevision());
        }
    }

    static void checkRevision(String log, long revision) {
        if (LogNames.isShared(log)) {
            throw new IllegalArgumentException("only a log that is named MEMBER/NAME has a revision");
        }
        if (revision < 1) {
            throw new IllegalArgumentException("a revision is at least 1, not " + revision);
        }
    }

    private static void checkPlain(Trim trim) {
        LogNames.requirePlain(trim.getLog());
        check(trim);
    }

    static void checkPlain(Share share) {
        LogNames.requirePlain(share.getLog());
        check(share);
    }

    static void check(Trim trim) {
        LogNames.require(trim.getLog());
        checkIndex(trim.getBefore());
    }

    static void check(Share share) {
        if (LogNames.isShared(LogNames.require(share.getLog()))) {
            throw new IllegalArgumentException("only a proposal can change a log that is named @NAME");
        }
        if (share.getRetentionMillis() < 1 || share.getRetentionMillis() > MAX_RETENTION.toMillis()) {
            throw new IllegalArgumentException("the retention time must be from 1 ms to 100 years");
        }
        if (share.getWritersCount() > ShareRules.MAX_WRITERS) {
            throw new IllegalArgumentException("a log has at most " + ShareRules.MAX_WRITERS + " writers");
        }
        Set<String> seen = new TreeSet<>();
        for (String writer : share.getWritersList()) {
            Identifiers.require("the name of a member", writer);
            if (LogNames.isOwnedBy(writer, share.getLog())) {
                throw new IllegalArgumentException(
                        writer + " owns the log, and can always append: name only the others");
            }
            if (!seen.add(writer)) {
                throw new IllegalArgumentException("the writer " + writer + " is named twice");
            }
        }
    }

    private static void check(Append append) {
        LogNames.requirePlain(append.getLog());
        int length = append.getData().size();
        if (length > MAX_DATA_BYTES) {
            throw new IllegalArgumentException("an entry has at most " + MAX_DATA_BYTES + " bytes, not " + length);
        }
        if (!append.getId().isEmpty()) {
            requireId(append.getId());
        }
        if (append.hasIfIndex()) {
            checkIndex(append.getIfIndex());
        }
    }

    static void check(Attest attest) {
        if (!LogNames.isShared(LogNames.require(attest.getLog()))) {
            throw new IllegalArgumentException("only a shared log can be attested");
        }
        checkIndex(attest.getIndex());
        if (attest.getDigest().size() != DIGEST_BYTES) {
            throw new IllegalArgumentException("a digest has " + DIGEST_BYTES + " bytes, not "
                    + attest.getDigest().size());
        }
        if (attest.getSkips() < 0) {
            throw new IllegalArgumentException("the number of skips must not be negative");
        }
    }

    static void checkIndex(long index) {
        if (index < 1) {
            throw new IllegalArgumentException("an index is at least 1, not " + index);
        }
    }
}
