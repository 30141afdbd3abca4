package io.quorate.node.runtime.core;

import io.quorate.network.memory.BoundedMap;
import io.quorate.protocol.evidence.Offence;
import io.quorate.protocol.ingress.EpochSets;
import io.quorate.protocol.ingress.Ingress;
import io.quorate.protocol.port.Application.Event;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.VoteSubject;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Remembers the subjects whose certificates the replica has, and the offences that it knows, so that the verifiers skip
 * repeated ones. Holds a limited number, and evicts the oldest first. Thread-safe.
 */
public final class CertifiedSubjects implements Observer, Ingress.Knowledge {
    private static final int LIMIT = 8_192;

    private final Set<VoteSubject> subjects = keysOf(BoundedMap.fifo(LIMIT));
    private final Set<Offence> offences = keysOf(BoundedMap.fifo(LIMIT));
    private final Supplier<ReplicaPosition> position;
    private volatile Round finalized = Round.GENESIS;
    private volatile Height height = Height.ZERO;

    /** Takes all other knowledge from {@code position}. */
    public CertifiedSubjects(Supplier<ReplicaPosition> position) {
        this.position = position;
    }

    @Override
    public EpochSets epochSets() {
        return position.get().sets();
    }

    @Override
    public Round round() {
        return position.get().round();
    }

    @Override
    public Optional<ValidatorIndex> leader(Round round) {
        return position.get().leader(round);
    }

    @Override
    public BlockTime time() {
        return position.get().time();
    }

    private static <T> Set<T> keysOf(Map<T, Boolean> map) {
        return Collections.synchronizedSet(Collections.newSetFromMap(map));
    }

    @Override
    public void certified(Certificate certificate) {
        subjects.add(certificate.subject());
    }

    @Override
    public void known(Evidence evidence) {
        offences.addAll(Offence.of(evidence));
    }

    @Override
    public void finalized(
            Round round,
            Block block,
            List<TransactionResult> results,
            List<Event> events,
            Optional<Certificate> certificate) {
        finalized = round;
        height = block.height();
    }

    @Override
    public Height height() {
        return height;
    }

    @Override
    public Round finalized() {
        return finalized;
    }

    @Override
    public boolean holds(VoteSubject subject) {
        return subjects.contains(subject);
    }

    @Override
    public boolean knows(Evidence evidence) {
        return offences.containsAll(Offence.of(evidence));
    }
}
