package io.quorate.modules.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.quorate.chain.builtin.OrderedCalls;
import io.quorate.chain.module.CallContext;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.module.WriteContext;
import io.quorate.modules.proto.LogProto.Entry;
import io.quorate.modules.proto.LogProto.Usage;
import io.quorate.modules.proto.LogV3Proto.BatchStart;
import io.quorate.modules.proto.LogV3Proto.CallStart;
import io.quorate.modules.proto.LogV3Proto.Lapse;
import io.quorate.modules.proto.LogV3Proto.Numbering;
import io.quorate.modules.proto.LogV3Proto.OpenProducer;
import io.quorate.modules.proto.LogV3Proto.Producer;
import io.quorate.modules.proto.LogV3Proto.TemporaryProducer;
import io.quorate.protocol.types.BlockTime;
import java.util.Base64;
import java.util.Optional;
import java.util.OptionalLong;

/** log.md, Producers. */
public final class Producers {
    private static final Parser<CallStart> START = DiscardUnknownFieldsParser.wrap(CallStart.parser());

    private Producers() {}

    /** The row of a producer. */
    public static Optional<Producer> find(StateReader state, String log, String member, String producer) {
        return state.get(LogTables.PRODUCERS, LogTables.idKey(log, member, producer));
    }

    /** See {@link OrderedCalls#place}. It skips the entries. */
    static Optional<OrderedCalls.Place> place(ByteString call, String member) {
        BatchStart batch;
        try {
            batch = START.parseFrom(call).getBatch();
        } catch (InvalidProtocolBufferException malformed) {
            return Optional.empty();
        }
        Numbering numbering = batch.getNumbering();
        if (numbering.getLast() <= numbering.getPrevious()
                || numbering.getSession().size() > ProducerNames.SESSION_BYTES
                || batch.getLog().length() > LogNames.MAX_LENGTH
                || numbering.getProducer().length() > ProducerNames.MAX_LENGTH) {
            return Optional.empty();
        }
        return Optional.of(new OrderedCalls.Place(
                member + "/" + batch.getLog() + "/" + numbering.getProducer() + "/"
                        + Base64.getEncoder()
                                .encodeToString(numbering.getSession().toByteArray()),
                numbering.getPrevious(),
                numbering.getLast(),
                (state, time) -> standing(find(state, batch.getLog(), member, numbering.getProducer()), numbering, time)
                        == Standing.EARLY));
    }

    /** How a batch relates to its producer's row. */
    public enum Standing {
        /** The producer has reached the number before the batch, or has gone beyond it. */
        REACHED,
        EARLY,
        /** A named producer was never opened or has another session, or a temporary one is sealed. */
        FENCED,
        /** A temporary producer has no row, and its deadline has passed. */
        EXPIRED,
        /** A temporary producer has no row, and its deadline is too far ahead. */
        PREMATURE
    }

    public static Standing standing(Optional<Producer> row, Numbering numbering, BlockTime time) {
        OptionalLong deadline = row.isEmpty() ? ProducerNames.deadline(numbering.getProducer()) : OptionalLong.empty();
        if (deadline.isEmpty()) {
            if (row.filter(known -> known.getSession().equals(numbering.getSession()))
                    .isEmpty()) {
                return Standing.FENCED;
            }
        } else if (time.millis() > deadline.getAsLong()) {
            return Standing.EXPIRED;
        } else if (deadline.getAsLong() - time.millis() > ProducerNames.LIFETIME.toMillis()) {
            return Standing.PREMATURE;
        }
        long last = row.map(Producer::getLast).orElse(0L);
        if (last <= numbering.getPrevious() && row.filter(Producer::getSealed).isPresent()) {
            return Standing.FENCED;
        }
        return last < numbering.getPrevious() ? Standing.EARLY : Standing.REACHED;
    }

    /**
     * Returns the row of a batch's producer, if it has reached the number before the batch.
     *
     * @throws io.quorate.chain.module.RejectedException otherwise
     */
    static Optional<Producer> require(CallContext context, String log, Numbering numbering) {
        Optional<Producer> row = find(context, log, context.member(), numbering.getProducer());
        return switch (standing(row, numbering, context.time())) {
            case REACHED -> row;
            case EARLY ->
                throw LogFailuresV3.OUT_OF_ORDER.reject(
                        row.map(Producer::getLast).orElse(0L));
            case FENCED -> throw LogFailuresV3.FENCED.reject();
            case EXPIRED -> throw LogFailuresV3.EXPIRED.reject();
            case PREMATURE -> throw LogFailuresV3.PREMATURE.reject();
        };
    }

    /** Records a producer's last entry. */
    static void advance(CallContext context, String log, Entry last, Optional<Producer> before, Usage.Builder usage) {
        put(
                context,
                log,
                last.getProducer(),
                before.orElseGet(() -> begin(context, log, last.getProducer(), usage)).toBuilder()
                        .setLast(last.getSequence()));
    }

    /** Ends the batches of a temporary producer, one of which might otherwise append an entry that the log now has under its id. */
    static void seal(CallContext context, String log, String producer, Usage.Builder usage) {
        Producer row = find(context, log, context.member(), producer).orElseGet(() -> {
            require(context, log, Numbering.newBuilder().setProducer(producer).build());
            return begin(context, log, producer, usage);
        });
        if (!row.getSealed() || row.getTime() != context.time().millis()) {
            put(context, log, producer, row.toBuilder().setSealed(true));
        }
    }

    private static Producer begin(CallContext context, String log, String temporary, Usage.Builder usage) {
        count(context, usage);
        Lapses.add(
                context,
                Lapse.newBuilder()
                        .setProducer(TemporaryProducer.newBuilder()
                                .setLog(log)
                                .setMember(context.member())
                                .setProducer(temporary)));
        return Producer.getDefaultInstance();
    }

    private static void put(CallContext context, String log, String producer, Producer.Builder row) {
        context.put(
                LogTables.PRODUCERS,
                LogTables.idKey(log, context.member(), producer),
                row.setTime(ProducerNames.isTemporary(producer) ? context.time().millis() : 0)
                        .build());
    }

    private static void count(CallContext context, Usage.Builder usage) {
        long max = LogSettings.of(context).maxProducers();
        if (usage.getProducers() >= max) {
            throw LogFailuresV3.TOO_MANY_PRODUCERS.reject(max);
        }
        usage.setProducers(usage.getProducers() + 1);
    }

    /** Returns the producer's last number. The caller has checked the sender's key. */
    static long open(CallContext context, OpenProducer open) {
        if (LogAccess.requireMemberIfShared(context, open.getLog()).isEmpty()) {
            LogTerms.requireWriter(context, open.getLog());
        }
        Optional<Producer> before = find(context, open.getLog(), context.member(), open.getProducer());
        if (before.isEmpty()) {
            Usage.Builder usage = context.getOrDefault(LogTables.USAGE, context.member()).toBuilder();
            count(context, usage);
            context.put(LogTables.USAGE, context.member(), usage.build());
        }
        long last = before.map(Producer::getLast).orElse(0L);
        context.put(
                LogTables.PRODUCERS,
                LogTables.idKey(open.getLog(), context.member(), open.getProducer()),
                Producer.newBuilder()
                        .setLast(last)
                        .setSession(open.getSession())
                        .build());
        return last;
    }

    /** Deletes the row of a temporary producer that has been idle for its lifetime. Returns whether it did. */
    static boolean expire(WriteContext context, TemporaryProducer producer) {
        String key = LogTables.idKey(producer.getLog(), producer.getMember(), producer.getProducer());
        long idle = context.time().millis()
                - context.getOrDefault(LogTables.PRODUCERS, key).getTime();
        if (idle <= ProducerNames.LIFETIME.toMillis()) {
            return false;
        }
        context.delete(LogTables.PRODUCERS, key);
        Usage usage = context.getOrDefault(LogTables.USAGE, producer.getMember());
        context.put(
                LogTables.USAGE,
                producer.getMember(),
                usage.toBuilder().setProducers(usage.getProducers() - 1).build());
        return true;
    }
}
