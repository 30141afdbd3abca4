package io.quorate.node.health;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Knows whether all validators have the newest blocks. Only a notarize vote shows that: a validator that is far behind can
 * still finalize and nullify. The replica's thread reports votes, any thread reads.
 */
public final class NotarizingActivity implements VoteObserver {
    private static final long ABSENT_NANOS = Duration.ofSeconds(3).toNanos();

    /** A notarize vote that is more views late than this may have waited in a paused process. */
    private static final int LATE_VIEWS = 16;

    private final Function<Epoch, Optional<ValidatorSet>> sets;
    private final LongSupplier nanos;

    /** When each validator last notarized a new block, and when any did. */
    private final Map<PublicKey, Long> notarized = new ConcurrentSkipListMap<>();

    private volatile long lastNotarized;

    /** The round that this node is in. Only the replica's thread uses this. */
    private Round current = Round.GENESIS;

    /**
     * Creates an observer that has heard nobody yet.
     *
     * @param sets returns the set of an epoch that has begun
     * @param nanos a monotonic clock
     */
    public NotarizingActivity(Function<Epoch, Optional<ValidatorSet>> sets, LongSupplier nanos) {
        this.sets = sets;
        this.nanos = nanos;
    }

    /** Whether each validator of a set has notarized a new block within seconds of the others. */
    public boolean allKeepUp(ValidatorSet set) {
        long newestNanos = lastNotarized;
        return set.validators().stream()
                .map(validator -> notarized.get(validator.key()))
                .allMatch(at -> at != null && newestNanos - at <= ABSENT_NANOS);
    }

    @Override
    public void entered(Round round, ValidatorIndex leader, Optional<Certificate> by) {
        if (!round.epoch().equals(current.epoch())) {
            sets.apply(round.epoch())
                    .ifPresent(set ->
                            notarized.keySet().removeIf(key -> set.indexOf(key).isEmpty()));
        }
        current = round;
    }

    @Override
    public void heard(Vote vote) {
        Round round = vote.subject().round();
        if (vote.subject().kind() == VoteKind.NOTARIZE
                && round.epoch().equals(current.epoch())
                && current.view().number() - round.view().number() <= LATE_VIEWS) {
            sets.apply(round.epoch())
                    .filter(set -> set.contains(vote.validator()))
                    .ifPresent(set -> {
                        lastNotarized = nanos.getAsLong();
                        notarized.put(set.get(vote.validator()).key(), lastNotarized);
                    });
        }
    }
}
