package io.quorate.protocol.sync;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.port.Observer;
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
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Decides whether {@link Retention} keeps blocks for a lagging validator. Only a notarize vote shows that a validator
 * has the latest blocks: one that is far behind can still vote to finalize and to nullify. Thread-safe.
 */
public final class ValidatorLag implements Observer {
    /** The threshold on a real network. */
    public static final Duration THRESHOLD = Duration.ofSeconds(3);

    /** An older notarize vote may have been queued in a paused process. */
    private static final int MAX_VOTE_AGE_VIEWS = 16;

    private final Function<Epoch, Optional<ValidatorSet>> sets;
    private final long thresholdNanos;
    private final LongSupplier nanos;
    private final Map<PublicKey, Long> notarizedNanos = new TreeMap<>();
    private long latestNanos;
    private Round current = Round.GENESIS;
    private Optional<ValidatorSet> validators = Optional.empty();

    /**
     * Starts with every validator lagging.
     *
     * @param sets returns the set of an epoch that has begun
     * @param threshold a validator lags if its last notarize vote is more than this older than the latest one
     * @param nanos a monotonic clock
     */
    public ValidatorLag(Function<Epoch, Optional<ValidatorSet>> sets, Duration threshold, LongSupplier nanos) {
        this.sets = sets;
        this.thresholdNanos = threshold.toNanos();
        this.nanos = nanos;
    }

    /**
     * The value of {@link Retention.Demand#validatorLagging}. A full node keeps no blocks for validators.
     *
     * @param self this node's index in the current set
     */
    public synchronized boolean delaysPruning(ValidatorSet set, Optional<ValidatorIndex> self) {
        return self.isPresent()
                && set.validators().stream()
                        .map(validator -> notarizedNanos.get(validator.key()))
                        .anyMatch(at -> at == null || latestNanos - at > thresholdNanos);
    }

    @Override
    public synchronized void entered(Round round, ValidatorIndex leader, Optional<Certificate> by) {
        if (validators.isEmpty() || !round.epoch().equals(current.epoch())) {
            validators = sets.apply(round.epoch());
            validators.ifPresent(set ->
                    notarizedNanos.keySet().removeIf(key -> set.indexOf(key).isEmpty()));
        }
        current = round;
    }

    @Override
    public void cast(Vote vote) {
        heard(vote);
    }

    @Override
    public void counted(Vote vote) {
        heard(vote);
    }

    @Override
    public synchronized void heard(Vote vote) {
        Round round = vote.subject().round();
        if (vote.subject().kind() == VoteKind.NOTARIZE
                && round.epoch().equals(current.epoch())
                && current.view().number() - round.view().number() <= MAX_VOTE_AGE_VIEWS) {
            validators.filter(set -> set.contains(vote.validator())).ifPresent(set -> {
                latestNanos = nanos.getAsLong();
                notarizedNanos.put(set.get(vote.validator()).key(), latestNanos);
            });
        }
    }
}
