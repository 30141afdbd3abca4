package io.quorate.chain.slashing;

import io.quorate.chain.proto.RecordsProto;
import io.quorate.chain.state.Overlay;
import io.quorate.chain.state.Space;
import io.quorate.chain.state.StateRecords;
import io.quorate.protocol.port.ReadableState;
import io.quorate.protocol.port.StateKey;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.ValidatorIndex;
import java.util.List;
import java.util.Optional;

/** Stores all penalties in order, and which faults were already punished. */
public final class SlashRecords {
    private static final StateKey COUNT = Space.SLASH.key();

    private SlashRecords() {}

    public static long count(ReadableState state) {
        return StateRecords.getOrDefault(state, COUNT, RecordsProto.Range.getDefaultInstance())
                .getNext();
    }

    public static Optional<Slash> at(ReadableState state, long number) {
        return state.get(keyOf(number)).map(Slash::fromBytes);
    }

    public static void add(Overlay overlay, Slash slash) {
        long number = count(overlay);
        overlay.put(keyOf(number), slash.toBytes());
        StateRecords.put(overlay, COUNT, RecordsProto.Range.newBuilder().setNext(number + 1));
    }

    /** The validators punished for an invalid proposal in an epoch. */
    public static Culprits invalidProposers(ReadableState state, Epoch epoch) {
        return culprits(state, Space.INVALID_PROPOSERS, epoch);
    }

    public static void addInvalidProposers(Overlay overlay, Epoch epoch, List<ValidatorIndex> offenders) {
        add(overlay, Space.INVALID_PROPOSERS, epoch, offenders);
    }

    /** The validators punished for equivocation in an epoch, including those punished for collusion. */
    public static Culprits equivocators(ReadableState state, Epoch epoch) {
        return culprits(state, Space.EQUIVOCATORS, epoch);
    }

    public static Culprits colluders(ReadableState state, Epoch epoch) {
        return culprits(state, Space.COLLUDERS, epoch);
    }

    public static void addEquivocators(Overlay overlay, Epoch epoch, List<ValidatorIndex> offenders) {
        add(overlay, Space.EQUIVOCATORS, epoch, offenders);
    }

    /** Records validators as punished for collusion, and thereby for equivocation, in an epoch. */
    public static void addColluders(Overlay overlay, Epoch epoch, List<ValidatorIndex> offenders) {
        add(overlay, Space.COLLUDERS, epoch, offenders);
        add(overlay, Space.EQUIVOCATORS, epoch, equivocators(overlay, epoch).unslashed(offenders));
    }

    /** Removes the records of an epoch that is older than the evidence window. */
    public static void forget(Overlay overlay, Epoch epoch) {
        overlay.delete(Space.INVALID_PROPOSERS.numbered(epoch.number()));
        overlay.delete(Space.EQUIVOCATORS.numbered(epoch.number()));
        overlay.delete(Space.COLLUDERS.numbered(epoch.number()));
    }

    private static Culprits culprits(ReadableState state, Space fault, Epoch epoch) {
        RecordsProto.Culprits stored = StateRecords.getOrDefault(
                state, fault.numbered(epoch.number()), RecordsProto.Culprits.getDefaultInstance());
        return new Culprits(
                stored.getValidatorsList().stream().map(ValidatorIndex::new).toList());
    }

    private static void add(Overlay overlay, Space fault, Epoch epoch, List<ValidatorIndex> offenders) {
        RecordsProto.Culprits.Builder stored = RecordsProto.Culprits.newBuilder();
        culprits(overlay, fault, epoch)
                .with(offenders)
                .members()
                .forEach(member -> stored.addValidators(member.number()));
        StateRecords.put(overlay, fault.numbered(epoch.number()), stored);
    }

    private static StateKey keyOf(long number) {
        return Space.SLASH.numbered(number);
    }
}
