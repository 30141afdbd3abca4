package io.quorate.simulator.explore;

/** An event that happens to one replica. {@link Statements} numbers the subjects. */
sealed interface ExplorerInput {
    /** A proposal arrives. */
    record Proposed(int subject) implements ExplorerInput {}

    /** One vote arrives. */
    record Voted(int subject, int validator) implements ExplorerInput {}

    /** A quorum of votes arrives, one after the other. The bitmap of signers may include the replica itself. */
    record Certified(int subject, int signers) implements ExplorerInput {
        boolean isSignedBy(int validator) {
            return (signers >> validator & 1) == 1;
        }
    }

    /** The idle timeout of a leader without transactions fires. */
    record Idle() implements ExplorerInput {}

    /** The timers of the current view fire. */
    record TimeOut() implements ExplorerInput {}

    /**
     * The Byzantine validator forwards a proposal with a wrong body, and answers requests for the block with that
     * body.
     */
    record Mangled(int subject) implements ExplorerInput {
        /** The leader's vote in that proposal counts. */
        Voted vote(Statements statements) {
            return new Voted(subject, statements.proposer(subject));
        }
    }

    /** The replica crashes between two steps, and restarts with the contents of its disk. */
    record Die(DiskRemains diskRemains) implements ExplorerInput {}

    /** An event happens, and the replica crashes after all changes are durable but before any message is sent. */
    record ThenDie(ExplorerInput first, DiskRemains diskRemains) implements ExplorerInput {}

    /** An event happens, and the replica crashes before one of its disk calls. */
    record DieWithin(ExplorerInput first, int call, DiskRemains diskRemains) implements ExplorerInput {}

    /** The operator copies the replica's disk. */
    record CopyDisk() implements ExplorerInput {}

    /** The replica loses its disk, and restarts with the copy, or with an empty disk if there is none. */
    record LoseDisk() implements ExplorerInput {}

    /**
     * A quorum answers the restarted replica. The honest validator in it has finalized this view, and holds no vote up
     * to it.
     */
    record Answered(int finalized) implements ExplorerInput {}

    /** Describes the event in words. */
    default String describe(Statements statements) {
        if (this instanceof Proposed proposed) {
            return "proposal " + statements.subject(proposed.subject());
        } else if (this instanceof Voted voted) {
            return statements.subject(voted.subject()) + " by " + voted.validator();
        } else if (this instanceof Certified certified) {
            return statements.subject(certified.subject()) + " by bitmap "
                    + Integer.toBinaryString(certified.signers());
        } else if (this instanceof Mangled mangled) {
            return "proposal " + statements.subject(mangled.subject()) + " with a wrong body";
        } else if (this instanceof Die die) {
            return "a crash" + die.diskRemains().describe();
        } else if (this instanceof ThenDie then) {
            return then.first().describe(statements) + ", then a crash"
                    + then.diskRemains().describe();
        } else if (this instanceof DieWithin within) {
            return within.first().describe(statements) + ", a crash before call " + within.call()
                    + within.diskRemains().describe();
        }
        return toString();
    }
}
