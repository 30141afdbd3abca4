package io.quorate.simulator.check;

import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.View;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * Checks that no honest leader's proposal is found invalid. A proposal may arrive before any node enters the round, so
 * leader and verdict are matched when both are known.
 */
final class ProposalCheck {
    private static final int MAX_ROUNDS = 8_192;

    private final IntPredicate honest;
    private final TreeMap<Round, Integer> leaders = new TreeMap<>();
    private final TreeMap<Round, String> invalid = new TreeMap<>();

    ProposalCheck(IntPredicate honest) {
        this.honest = honest;
    }

    void led(Round round, int leader) {
        if (leaders.put(round, leader) == null) {
            check(round);
        }
        if (leaders.size() > MAX_ROUNDS) {
            leaders.pollFirstEntry();
        }
    }

    /** The node that leads a round, if it is known. */
    Optional<Integer> leader(Round round) {
        return Optional.ofNullable(leaders.get(round));
    }

    /**
     * The round that lies a number of views before another; empty if the chain is too young. The first view of an epoch
     * takes the place of the last one that a node entered in the previous epoch.
     */
    Optional<Round> before(Round round, long views) {
        long inEpoch = round.view().number() - 1;
        if (views <= inEpoch) {
            return Optional.of(new Round(round.epoch(), round.view().plus(-views)));
        }
        Round last = leaders.lowerKey(new Round(round.epoch(), View.ZERO));
        return last == null ? Optional.empty() : before(last, views - inEpoch);
    }

    /** The rounds that a node has entered from one on, with their leaders. */
    Map<Round, Integer> from(Round first) {
        return leaders.tailMap(first);
    }

    Round latest() {
        return leaders.isEmpty() ? Round.GENESIS : leaders.lastKey();
    }

    SortedMap<Round, Integer> leadersFrom(Round first) {
        return Collections.unmodifiableSortedMap(leaders.tailMap(first));
    }

    /** Whether a node is known to lead a round. */
    boolean isLedBy(Round round, int leader) {
        return leader(round).filter(known -> known == leader).isPresent();
    }

    void invalid(Round round, String what) {
        invalid.put(round, what);
        check(round);
        if (invalid.size() > MAX_ROUNDS) {
            invalid.pollFirstEntry();
        }
    }

    private void check(Round round) {
        Optional<String> what = Optional.ofNullable(invalid.get(round));
        boolean byHonest = leader(round).filter(leader -> honest.test(leader)).isPresent();
        if (byHonest && what.isPresent()) {
            throw new Violation(Invariant.HONEST_PROPOSAL, what.get() + "; its leader is honest");
        }
    }
}
