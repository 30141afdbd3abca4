package io.quorate.simulator.explore;

/**
 * An event in one replica state, with the messages that the two other honest replicas must have sent for it, and the
 * next state.
 */
final class Transition {
    /** The next state has not been computed yet. */
    static final int UNKNOWN = -1;
    /** The replica makes no such disk call before which it could crash. */
    static final int IMPOSSIBLE = -2;

    final ExplorerInput explorerInput;
    final long firstVotes;
    final long secondVotes;
    final long proposals;
    final boolean death;
    int next = UNKNOWN;

    Transition(ExplorerInput explorerInput, long firstVotes, long secondVotes, long proposals, boolean death) {
        this.explorerInput = explorerInput;
        this.firstVotes = firstVotes;
        this.secondVotes = secondVotes;
        this.proposals = proposals;
        this.death = death;
    }

    /** The same transition with a crash during the event. */
    Transition dying(ExplorerInput explorerInput) {
        return new Transition(explorerInput, firstVotes, secondVotes, proposals, true);
    }

    /**
     * Whether the event can happen: no other replica has crashed if this is a crash, and the needed messages were
     * sent.
     */
    boolean isOpen(boolean noCrashes, long votesOfFirst, long votesOfSecond, long proposed) {
        return (noCrashes || !death)
                && next != IMPOSSIBLE
                && (firstVotes & ~votesOfFirst) == 0
                && (secondVotes & ~votesOfSecond) == 0
                && (proposals & ~proposed) == 0;
    }
}
