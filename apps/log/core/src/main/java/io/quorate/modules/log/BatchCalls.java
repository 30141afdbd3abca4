package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.modules.proto.LogProto.Header;
import io.quorate.modules.proto.LogV3Proto.Append;
import io.quorate.modules.proto.LogV3Proto.Batch;
import io.quorate.modules.proto.LogV3Proto.Call;
import io.quorate.modules.proto.LogV3Proto.NewEntry;
import io.quorate.modules.proto.LogV3Proto.Numbering;
import io.quorate.modules.proto.LogV3Proto.OpenProducer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Builds and checks the calls that only version 3 of the module "log" accepts. {@link LogCalls} has the others. Each method throws {@link
 * IllegalArgumentException} if the call is malformed.
 */
public final class BatchCalls {
    /** The most entries in one batch. */
    public static final int MAX_ENTRIES = 1_024;

    /** Maximum length of an entry's id, in bytes of UTF-8. */
    public static final int MAX_ID_BYTES = 256;

    public static final int MAX_KEY_BYTES = 1_024;
    public static final int MAX_HEADERS = 64;

    /** Maximum length of a header's name, in bytes of UTF-8. */
    public static final int MAX_HEADER_NAME_BYTES = 256;

    /** The highest number of an entry, which has at most 18 digits. */
    public static final long MAX_SEQUENCE = 999_999_999_999_999_999L;

    /** A transaction's limit, without room for the rest of a call, and the framing of key and signature. */
    private static final int ROOM_FOR_ENTRIES = (64 << 10) - 640;

    /** The framing of an entry in a batch. */
    private static final int FRAMING_BYTES = 4;

    private static final int ED25519_SIGNATURE_BYTES = 64;
    private static final int MAX_SIGNATURE_BYTES = 4_096;

    private BatchCalls() {}

    /** Appends entries in their order. The result says how many of them are in the log, and where. */
    public static Operation batch(Batch batch) {
        return operation(Call.newBuilder().setBatch(batch));
    }

    /** Appends one entry, with a result as {@link LogCalls#append} has. The earlier versions accept it if they know all its fields. */
    public static Operation append(String log, NewEntry entry, Optional<Long> ifIndex, Optional<Long> ifRevision) {
        Batch.Builder template = Batch.newBuilder().setLog(log);
        ifIndex.ifPresent(template::setIfIndex);
        ifRevision.ifPresent(template::setIfRevision);
        return append(template.build(), entry);
    }

    /** The same, with the log, the conditions and the generation of a batch. */
    public static Operation append(Batch template, NewEntry entry) {
        Append.Builder append = Append.newBuilder()
                .setLog(template.getLog())
                .setGeneration(template.getGeneration())
                .setData(entry.getData())
                .setId(entry.getId())
                .setEntryKey(entry.getEntryKey())
                .addAllHeaders(entry.getHeadersList());
        if (template.hasIfIndex()) {
            append.setIfIndex(template.getIfIndex());
        }
        if (template.hasIfRevision()) {
            append.setIfRevision(template.getIfRevision());
        }
        return operation(Call.newBuilder().setAppend(append));
    }

    /**
     * Creates a named producer, or fences its earlier session. The result is its last number.
     *
     * @param session {@value ProducerNames#SESSION_BYTES} random bytes
     */
    public static Operation openProducer(String log, String producer, ByteString session) {
        return operation(Call.newBuilder()
                .setOpenProducer(OpenProducer.newBuilder()
                        .setLog(log)
                        .setProducer(producer)
                        .setSession(session)));
    }

    /**
     * Divides entries into batches, each of which fits into a transaction. With a producer, each follows the one before it.
     *
     * @param template the fields of all batches. Its numbering has the number before the first entry
     * @param sender the key that will sign them
     */
    public static List<Batch> divide(Batch template, List<NewEntry> entries, PublicKey sender) {
        int signingBytes = sender.toBytes().length
                + (sender.toBytes().length <= ED25519_SIGNATURE_BYTES ? ED25519_SIGNATURE_BYTES : MAX_SIGNATURE_BYTES);
        List<Batch> batches = new ArrayList<>();
        long last = template.getNumbering().getPrevious();
        for (int next = 0; next < entries.size(); ) {
            Batch.Builder batch = template.toBuilder();
            long previous = last;
            int room = ROOM_FOR_ENTRIES - signingBytes;
            do {
                NewEntry entry = entries.get(next++);
                batch.addEntries(entry);
                room -= entry.getSerializedSize() + FRAMING_BYTES;
                last += 1 + entry.getGap();
            } while (next < entries.size()
                    && batch.getEntriesCount() < MAX_ENTRIES
                    && entries.get(next).getSerializedSize() + FRAMING_BYTES <= room);
            if (template.hasNumbering()) {
                batch.getNumberingBuilder().setPrevious(previous).setLast(last);
            }
            batches.add(batch.build());
        }
        return batches;
    }

    static Operation operation(Call.Builder builder) {
        Call call = builder.build();
        check(call);
        return Operation.of(LogModule.NAME, call);
    }

    /** The log of an append or a batch; empty for any other call. */
    public static Optional<String> appendedLog(Call call) {
        return call.hasAppend() || call.hasBatch()
                ? Optional.of(
                        call.hasBatch()
                                ? call.getBatch().getLog()
                                : call.getAppend().getLog())
                : Optional.empty();
    }

    /** The batch that an append stands for. */
    public static Batch asBatch(Append append) {
        Batch.Builder batch = Batch.newBuilder()
                .setLog(append.getLog())
                .setGeneration(append.getGeneration())
                .addEntries(NewEntry.newBuilder()
                        .setData(append.getData())
                        .setId(append.getId())
                        .setEntryKey(append.getEntryKey())
                        .addAllHeaders(append.getHeadersList()));
        if (append.hasIfIndex()) {
            batch.setIfIndex(append.getIfIndex());
        }
        return (append.hasIfRevision() ? batch.setIfRevision(append.getIfRevision()) : batch).build();
    }

    static void check(Call call) {
        switch (call.getKindCase()) {
            case APPEND -> check(asBatch(call.getAppend()));
            case BATCH -> check(call.getBatch());
            case OPEN_PRODUCER -> {
                LogNames.require(call.getOpenProducer().getLog());
                checkProducer(
                        ProducerNames.requireNamed(call.getOpenProducer().getProducer()),
                        call.getOpenProducer().getSession());
            }
            case TRIM -> LogCalls.check(call.getTrim());
            case ATTEST -> LogCalls.check(call.getAttest());
            case ATTEST_AGAIN -> LogCalls.check(call.getAttestAgain());
            case SHARE -> LogCalls.checkPlain(call.getShare());
            case SHARE_PRIVATE -> PrivacyCalls.check(call.getSharePrivate());
            case GRANT -> PrivacyCalls.check(call.getGrant());
            case REQUEST_KEYS -> PrivacyCalls.check(call.getRequestKeys());
            case PUBLISH_KEY -> PrivacyCalls.check(call.getPublishKey());
            case KIND_NOT_SET -> throw new IllegalArgumentException("the call is empty");
        }
    }

    private static void check(Batch batch) {
        boolean isPrivate = LogNames.isPrivate(LogNames.require(batch.getLog()));
        require(isPrivate || batch.getGeneration() == 0, "only a private log has generations");
        require(
                batch.getEntriesCount() >= 1 && batch.getEntriesCount() <= MAX_ENTRIES,
                "a batch has 1 to " + MAX_ENTRIES + " entries");
        if (batch.hasIfIndex()) {
            LogCalls.checkIndex(batch.getIfIndex());
        }
        if (batch.hasIfRevision()) {
            LogCalls.checkRevision(batch.getLog(), batch.getIfRevision());
        }
        Set<String> ids = new LinkedHashSet<>();
        for (NewEntry entry : batch.getEntriesList()) {
            if (isPrivate) {
                PrivacyCalls.checkSealed(entry, batch.getGeneration());
            } else {
                checkContent(entry);
            }
            require(batch.hasNumbering() || entry.getGap() == 0, "only the entries of a producer have numbers");
            if (!entry.getId().isEmpty()) {
                require(!batch.hasNumbering(), "the entries of a producer have no ids");
                require(ids.add(requireId(entry.getId())), "two entries of a batch have the same id");
            }
        }
        if (batch.hasNumbering()) {
            checkNumbers(batch);
        }
    }

    private static void checkNumbers(Batch batch) {
        Numbering numbering = batch.getNumbering();
        checkProducer(numbering.getProducer(), numbering.getSession());
        long last = numbering.getPrevious();
        for (NewEntry entry : batch.getEntriesList()) {
            require(
                    last >= 0 && entry.getGap() >= 0 && entry.getGap() < MAX_SEQUENCE - last,
                    "the numbers of a producer must rise from 1 to at most " + MAX_SEQUENCE);
            last += 1 + entry.getGap();
        }
        require(last == numbering.getLast(), "the last number of a batch must be that of its last entry");
    }

    /** Checks the name of any producer, and its session. */
    public static void checkProducer(String producer, ByteString session) {
        if (ProducerNames.deadline(producer).isPresent()) {
            require(session.isEmpty(), "a temporary producer has no session");
        } else {
            ProducerNames.requireNamed(producer);
            require(
                    session.size() == ProducerNames.SESSION_BYTES,
                    "a named producer needs the session of " + ProducerNames.SESSION_BYTES
                            + " bytes with which it was opened");
        }
    }

    /** Checks an entry's data, key and headers. */
    public static void checkContent(NewEntry entry) {
        require(entry.getEntryKey().size() <= MAX_KEY_BYTES, "an entry's key has at most " + MAX_KEY_BYTES + " bytes");
        require(entry.getHeadersCount() <= MAX_HEADERS, "an entry has at most " + MAX_HEADERS + " headers");
        long length = (long) entry.getData().size() + entry.getEntryKey().size();
        for (Header header : entry.getHeadersList()) {
            int name = Encoding.utf8(header.getName()).length;
            require(
                    name >= 1 && name <= MAX_HEADER_NAME_BYTES,
                    "a header's name has 1 to " + MAX_HEADER_NAME_BYTES + " bytes");
            length += name + header.getValue().size();
        }
        if (length > LogCalls.MAX_DATA_BYTES) {
            throw new IllegalArgumentException("an entry has at most " + LogCalls.MAX_DATA_BYTES + " bytes"
                    + (EntryContent.isPlain(entry) ? "" : " with its key and headers") + ", not " + length);
        }
    }

    /** Checks the length of a key that a caller has given. An empty one is refused, because it would be stored as none. */
    public static void requireKey(int length) {
        require(
                length >= 1 && length <= MAX_KEY_BYTES,
                "an entry's key has 1 to " + MAX_KEY_BYTES + " bytes, not " + length);
    }

    /** Whether the earlier versions accept an entry. */
    public static boolean suitsVersion2(NewEntry entry) {
        return EntryContent.isPlain(entry) && entry.getIdBytes().size() <= LogCalls.MAX_ID_BYTES;
    }

    /** Returns a well-formed id. An empty one is refused, because it would not prevent a duplicate. */
    public static String requireId(String id) {
        return LogCalls.requireId(id, MAX_ID_BYTES);
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
