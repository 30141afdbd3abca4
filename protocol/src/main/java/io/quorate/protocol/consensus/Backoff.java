package io.quorate.protocol.consensus;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Decides how long the view timer is (consensus.md, Timers). It is the longer of two lengths. The first doubles when leaders lose their
 * views, and halves when blocks have become final for a while. Each such change needs views of an honest leader, so Byzantine validators
 * can neither raise it by wasting their turns nor reset it with their own blocks. The second grows while nothing at all becomes final.
 */
final class Backoff {
    private static final long BASE_DELTAS = 6;
    private static final Duration LONGEST = Duration.ofMinutes(2);

    /** A timer that has become too short costs up to one view for each validator, so most views still succeed. */
    private static final int VIEWS_PER_VALIDATOR_BEFORE_A_FALL = 4;

    /** The second length is quick to grow in a large set. Faulty leaders in a row can cause that, but the next final block undoes it. */
    private static final int VIEWS_BEFORE_GROWTH = 3;

    private static final double GROWTH = 1.5;

    // The sets hold keys, because they outlast epochs.
    private final Set<PublicKey> leadersOfLostViews = new TreeSet<>();
    private final Set<PublicKey> proposersOfFinalBlocks = new TreeSet<>();
    private long views;
    private int doublings;

    /** The views up to this one may have been lost to a timer that has been doubled since. */
    private Round roseIn = Round.GENESIS;

    /**
     * Returns the length of the view timer in Deltas.
     *
     * @param viewsSinceFinality by how much the current view is above the highest finalization
     */
    long deltas(EpochState epoch, long viewsSinceFinality) {
        long grown = (long) (BASE_DELTAS * StrictMath.pow(GROWTH, viewsSinceFinality - (double) VIEWS_BEFORE_GROWTH));
        return Math.max(
                Math.min(BASE_DELTAS << doublings, longestDeltas(epoch)),
                Math.min(grown, inDeltas(epoch, ConsensusConfig.USUAL_TIMER_LIMIT.toNanos())));
    }

    /** Byzantine leaders that could fill an epoch with their views might lead every view (guarantees.md, Fault tolerance). */
    private static long longestDeltas(EpochState epoch) {
        long fitting =
                2 * epoch.parameters().epochDuration().toNanos() / epoch.set().size();
        return inDeltas(epoch, Math.clamp(fitting, ConsensusConfig.USUAL_TIMER_LIMIT.toNanos(), LONGEST.toNanos()));
    }

    /** Duration divides with BigDecimal, which is too slow for what runs several times in each view. */
    private static long inDeltas(EpochState epoch, long nanos) {
        return nanos / epoch.parameters().delta().toNanos();
    }

    /** Notes that a view of the current epoch is lost. */
    void onLost(EpochState epoch, Round round) {
        if (!round.isAfter(roseIn)) {
            return;
        }
        ValidatorSet set = epoch.set();
        leadersOfLostViews.add(set.get(epoch.leader(round.view())).key());
        // Exactly a third is not enough, because so much power may have crashed.
        if (!set.isQuorum(validators(set, key -> !leadersOfLostViews.contains(key)))) {
            roseIn = round.isAfter(epoch.round()) ? round : epoch.round();
            boolean isLongest = BASE_DELTAS << doublings >= longestDeltas(epoch);
            change(isLongest ? doublings : doublings + 1);
        }
    }

    /** Notes the proposer of a block that has become final. */
    void onFinal(PublicKey proposer) {
        proposersOfFinalBlocks.add(proposer);
    }

    /** Notes that a view has begun. */
    void onEntered(EpochState epoch) {
        ValidatorSet set = epoch.set();
        if (++views >= (long) VIEWS_PER_VALIDATOR_BEFORE_A_FALL * set.size()
                && epoch.includesHonest(validators(set, proposersOfFinalBlocks::contains))) {
            change(Math.max(0, doublings - 1));
        }
    }

    private void change(int to) {
        doublings = to;
        views = 0;
        leadersOfLostViews.clear();
        proposersOfFinalBlocks.clear();
    }

    private static Signers validators(ValidatorSet set, Predicate<PublicKey> byKey) {
        return set.indexes().stream()
                .filter(index -> byKey.test(set.get(index).key()))
                .reduce(Signers.none(set.size()), Signers::with, Signers::with);
    }
}
