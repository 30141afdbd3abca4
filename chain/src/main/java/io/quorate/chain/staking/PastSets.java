package io.quorate.chain.staking;

import io.quorate.chain.members.Members;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.proto.RecordsProto;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.Space;
import io.quorate.chain.state.StateRecords;
import io.quorate.protocol.port.Application.BlockContext;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The validator sets of the epochs in the evidence window. Evidence is verified against them. See validators.md, Faults
 * and penalties.
 *
 * <p>Consecutive epochs with the same keys and powers share one record of their members. Each block removes a few
 * epochs that are older than the window.
 *
 * @param oldest the oldest epoch whose set is kept
 * @param current the current epoch
 */
public record PastSets(Epoch oldest, Epoch current) {
    /** Minimum block time that evidence stays valid after the last block of its epoch. */
    public static final Duration WINDOW = Evidence.WINDOW;

    /** Minimum number of whole epochs that evidence stays valid after its own. */
    public static final long WINDOW_EPOCHS = Evidence.WINDOW_EPOCHS;

    /** Maximum number of epochs that a block removes. More than one, so that a backlog shrinks. */
    private static final int MAX_REMOVED_PER_BLOCK = 4;

    private static final StateKey BOUNDS = Space.EPOCH_BOUNDS.key();

    /** The range of kept epochs. The first epoch must have begun. */
    public static PastSets of(ReadableState state) {
        return StateRecords.find(state, BOUNDS, RecordsProto.Range.getDefaultInstance())
                .map(kept -> new PastSets(new Epoch(kept.getFirst()), new Epoch(kept.getNext() - 1)))
                .orElseThrow(() -> new IllegalStateException("the state has no epoch record"));
    }

    /**
     * The context of a block of an epoch, for a trial execution whose result depends neither on the block's height nor
     * on its proposer.
     */
    public static BlockContext trialBlock(ReadableState state, Epoch epoch, BlockTime time, boolean lastOfEpoch) {
        return new BlockContext(
                Height.ZERO, epoch, time, find(state, time, epoch).orElseThrow(), new ValidatorIndex(0), lastOfEpoch);
    }

    public static void first(Overlay overlay, Epoch epoch, ValidatorSet set) {
        overlay.put(membersKey(epoch), members(set));
        StateRecords.put(
                overlay, spanKey(epoch), RecordsProto.Epoch.newBuilder().setMembers(epoch.number()));
        new PastSets(epoch, epoch).store(overlay);
    }

    /** Whether the current epoch is this one, which began after a block of this time. */
    public static boolean isCurrent(ReadableState state, Epoch epoch, BlockTime start) {
        boolean first = epoch.equals(Epoch.ZERO.next());
        return of(state).current.equals(epoch)
                && (first
                        || span(state, new Epoch(epoch.number() - 1))
                                .filter(span -> span.hasEnd() && span.getEnd() == start.millis())
                                .isPresent());
    }

    /** Ends the current epoch and starts the next one with its validator set. */
    public static void next(Overlay overlay, BlockTime end, ValidatorSet set) {
        PastSets now = of(overlay);
        RecordsProto.Epoch ending = span(overlay, now.current).orElseThrow();
        StateRecords.put(overlay, spanKey(now.current), ending.toBuilder().setEnd(end.millis()));
        Epoch next = now.current.next();
        byte[] members = members(set);
        boolean same = Arrays.equals(
                members, overlay.get(membersKey(new Epoch(ending.getMembers()))).orElseThrow());
        if (!same) {
            overlay.put(membersKey(next), members);
        }
        StateRecords.put(
                overlay,
                spanKey(next),
                RecordsProto.Epoch.newBuilder().setMembers(same ? ending.getMembers() : next.number()));
        new PastSets(now.oldest, next).store(overlay);
    }

    /**
     * The validator set of an epoch, with keys and powers; empty for a future epoch and for one older than the window.
     *
     * <p>The effective weights are not stored, so each weight equals the power.
     */
    public static Optional<ValidatorSet> find(ReadableState state, BlockTime now, Epoch epoch) {
        PastSets kept = of(state);
        return span(state, epoch)
                .filter(span -> !kept.isExpired(span, epoch, now))
                .map(span ->
                        set(state.get(membersKey(new Epoch(span.getMembers()))).orElseThrow()));
    }

    // validators.md, Faults: 24 h of block time and two epochs, both passed
    private boolean isExpired(RecordsProto.Epoch span, Epoch epoch, BlockTime now) {
        return span.hasEnd()
                && now.isAfter(new BlockTime(span.getEnd()).plus(WINDOW))
                && current.number() - epoch.number() > WINDOW_EPOCHS;
    }

    /** Removes a few epochs that are older than the window and returns them. */
    public static List<Epoch> prune(Overlay overlay, BlockTime now) {
        PastSets kept = of(overlay);
        Epoch oldest = kept.oldest;
        List<Epoch> pruned = new ArrayList<>();
        while (pruned.size() < MAX_REMOVED_PER_BLOCK) {
            RecordsProto.Epoch span = span(overlay, oldest).orElseThrow();
            if (!kept.isExpired(span, oldest, now)) {
                break;
            }
            Epoch next = oldest.next();
            overlay.delete(spanKey(oldest));
            if (span(overlay, next).orElseThrow().getMembers() != span.getMembers()) {
                overlay.delete(membersKey(new Epoch(span.getMembers())));
            }
            pruned.add(oldest);
            oldest = next;
        }
        if (!pruned.isEmpty()) {
            new PastSets(oldest, kept.current).store(overlay);
        }
        return pruned;
    }

    private void store(Overlay overlay) {
        StateRecords.put(
                overlay,
                BOUNDS,
                RecordsProto.Range.newBuilder()
                        .setFirst(oldest.number())
                        .setNext(current.next().number()));
    }

    private static byte[] members(ValidatorSet set) {
        RecordsProto.EpochMembers.Builder out = RecordsProto.EpochMembers.newBuilder();
        for (Validator validator : set.validators()) {
            out.addValidatorsBuilder()
                    .setKey(Members.bytes(validator.key()))
                    .setPower(validator.power().units());
        }
        return Encoding.encode(out.build());
    }

    private static ValidatorSet set(byte[] bytes) {
        return ValidatorSet.of(
                Encoding.decode(RecordsProto.EpochMembers.getDefaultInstance(), bytes).getValidatorsList().stream()
                        .map(each -> new Validator(Members.key(each.getKey()), new VotingPower(each.getPower())))
                        .toList());
    }

    private static Optional<RecordsProto.Epoch> span(ReadableState state, Epoch epoch) {
        return StateRecords.find(state, spanKey(epoch), RecordsProto.Epoch.getDefaultInstance());
    }

    private static StateKey spanKey(Epoch epoch) {
        return Space.EPOCH.numbered(epoch.number());
    }

    private static StateKey membersKey(Epoch epoch) {
        return Space.MEMBERS.numbered(epoch.number());
    }
}
