package io.quorate.protocol.consensus;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Measures the time that a leader's block adds to that of an empty one (consensus.md, The size of a block). Each validator's vote is
 * compared with its own earlier votes. A Byzantine validator can therefore move the result only within the range of the honest ones,
 * whether it votes early or late.
 */
final class VoteDelays {
    /** The round trip is the least of this many, so that a pause of a machine is not taken for a long link. */
    private static final int ROUND_TRIPS = 8;

    /** The time that each validator takes to vote for an empty block, in milliseconds. */
    private final Map<PublicKey, Long> usual = new TreeMap<>();

    private final Map<ValidatorIndex, Long> votedAt = new TreeMap<>();
    private final Map<ValidatorIndex, Long> askedAt = new TreeMap<>();
    /** The time in which a quorum votes for an empty block, as it was after each of the last blocks. */
    private final Deque<Long> roundTrips = new ArrayDeque<>();

    private Round round = Round.GENESIS;
    private long proposedAt;

    /** Begins to measure a proposal. */
    void proposed(Round in, BlockTime now) {
        round = in;
        proposedAt = now.millis();
        votedAt.clear();
        askedAt.clear();
    }

    /** Records a notarize vote, also one that comes after the certificate. */
    void voted(Round in, ValidatorIndex validator, BlockTime now) {
        if (in.equals(round)) {
            votedAt.putIfAbsent(validator, now.millis());
        }
    }

    /**
     * Records a request for transactions of the block. A single transaction that only the leader was given causes that round trip,
     * so it says nothing about the size of the block, and the validator's time counts from here.
     */
    void asked(ValidatorIndex validator, BlockTime now) {
        if (!votedAt.containsKey(validator)) {
            askedAt.putIfAbsent(validator, now.millis());
        }
    }

    boolean wasAsked() {
        return !askedAt.isEmpty();
    }

    /**
     * Ends the measurement, and returns the least time within which a quorum has voted later than it does for an empty block.
     *
     * @param isSmallest whether no smaller block was possible. Its times then replace the earlier ones, since routes may get longer
     */
    Duration added(ValidatorSet set, boolean isSmallest) {
        usual.keySet().removeIf(key -> set.indexOf(key).isEmpty());
        // A late vote is not verified, and its author may be of the next set.
        votedAt.keySet().removeIf(validator -> !set.contains(validator));
        Map<ValidatorIndex, Long> added = new TreeMap<>();
        Map<ValidatorIndex, Long> empty = new TreeMap<>();
        votedAt.forEach((validator, at) -> {
            long millis = Math.max(0, at - askedAt.getOrDefault(validator, proposedAt));
            PublicKey key = set.get(validator).key();
            long least = Math.min(millis, usual.getOrDefault(key, millis));
            // Gossip may have answered the request, and then the time is less than a round trip.
            if (!askedAt.containsKey(validator)) {
                usual.put(key, isSmallest ? millis : least);
            }
            empty.put(validator, usual.getOrDefault(key, millis));
            added.put(validator, millis - least);
        });
        roundTrips.addLast(ofQuorum(set, empty));
        if (roundTrips.size() > ROUND_TRIPS) {
            roundTrips.removeFirst();
        }
        return Duration.ofMillis(ofQuorum(set, added));
    }

    /** Returns the least value that those of a quorum do not exceed. */
    private static long ofQuorum(ValidatorSet set, Map<ValidatorIndex, Long> values) {
        List<Map.Entry<ValidatorIndex, Long>> ascending = new ArrayList<>(values.entrySet());
        ascending.sort(Map.Entry.comparingByValue());
        Signers voters = Signers.none(set.size());
        long value = 0;
        for (int next = 0; next < ascending.size() && !set.isQuorum(voters); next++) {
            voters = voters.with(ascending.get(next).getKey());
            value = ascending.get(next).getValue();
        }
        return value;
    }

    /** Returns the time in which a quorum votes for an empty block of this leader, once it has measured enough blocks. */
    Optional<Duration> roundTrip() {
        return roundTrips.size() < ROUND_TRIPS
                ? Optional.empty()
                : Optional.of(Duration.ofMillis(Collections.min(roundTrips)));
    }
}
