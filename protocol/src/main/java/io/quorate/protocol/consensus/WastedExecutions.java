package io.quorate.protocol.consensus;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.ValidatorSet;
import java.util.Map;
import java.util.TreeMap;

/**
 * Remembers which leaders have made this replica execute a costly block in vain (consensus.md, Wanted blocks). Such a
 * block is no evidence and costs its leader nothing, and a slow machine needs longer for it than any
 * {@link ExecutionAllowance}. For some turns of such a leader, this replica lets another validator execute its blocks
 * first. An honest leader only loses some time by that.
 */
final class WastedExecutions {
    /**
     * Half of the work that a block may take. An honest leader reaches it only after nearly as costly blocks were
     * notarized.
     */
    static final long COSTLY_WORK = 100_000_000;

    private static final int GROWTH = 4;
    private static final int MAX_TURNS = 1_024;

    private final Map<PublicKey, Turns> leaders = new TreeMap<>();

    /** The number of turns that a leader's last wasted block has cost it, and how many of them have ended. */
    private record Turns(int total, int ended) {}

    /**
     * Records that a leader's view has ended, and the work that this replica has spent there on a block that few have
     * voted for.
     */
    void turnEnded(PublicKey leader, long wastedWork) {
        Turns before = leaders.getOrDefault(leader, new Turns(1, 1));
        if (wastedWork >= COSTLY_WORK) {
            leaders.put(leader, new Turns(Math.min(MAX_TURNS, GROWTH * before.total()), 0));
        } else if (needsAnotherVote(leader)) {
            leaders.put(leader, new Turns(before.total(), before.ended() + 1));
        }
    }

    /** Returns whether a leader's block is executed only after another validator has voted for it. */
    boolean needsAnotherVote(PublicKey leader) {
        Turns turns = leaders.get(leader);
        return turns != null && turns.ended() < turns.total();
    }

    /** Forgets the validators that are not in a new set. */
    void retain(ValidatorSet set) {
        leaders.keySet().removeIf(key -> set.indexOf(key).isEmpty());
    }
}
