package io.quorate.simulator.explore;

import io.quorate.protocol.types.Round;
import java.util.List;

/**
 * The bounds of an exploration.
 *
 * @param powers the voting powers of the four validators
 * @param views number of views in the first epoch
 * @param viewsAfter number of views in the second epoch, or 0 if the first one does not end
 * @param byzantineView the view of the first epoch that the Byzantine validator leads. If it is beyond the bounds, the
 *     validator only votes.
 * @param blocks number of different proposals of the Byzantine leader
 * @param crash how the one crash of a replica may happen
 * @param detail how finely message arrivals are explored
 * @param mangled whether the Byzantine validator forwards blocks with wrong bodies
 */
record ExplorerBounds(
        List<Long> powers,
        int views,
        int viewsAfter,
        int byzantineView,
        int blocks,
        Crash crash,
        Detail detail,
        boolean mangled) {
    /** When a replica may crash. */
    enum Crash {
        NEVER,
        /** Between two steps, or in a step after its changes are durable but before any message is sent. */
        AROUND_A_STEP,
        /** Also before each disk call. */
        AT_ANY_CALL,
        /**
         * Between two steps, and the replica returns with an empty disk or any earlier copy of it. The Byzantine
         * validator tells it of no vote, and one honest validator of all that it had sent.
         */
        DISK_LOST,
        /** The same, but only the honest validator that does not answer holds those votes. */
        DISK_LOST_UNTOLD
    }

    /** How finely message arrivals are explored. */
    enum Detail {
        /** Each vote arrives on its own. */
        EACH_VOTE,
        /** Votes arrive together as a quorum. */
        EACH_QUORUM,
        /**
         * Like {@link #EACH_QUORUM}, but replicas that can no longer propose or notarize only receive what can make
         * them send something.
         */
        SETTLING
    }

    /**
     * Bounds with the given number of views in one epoch and four equal validators. The leader of the first view is
     * Byzantine and makes two proposals.
     */
    static ExplorerBounds views(int views) {
        return new ExplorerBounds(List.of(1L, 1L, 1L, 1L), views, 0, 1, 2, Crash.NEVER, Detail.EACH_QUORUM, false);
    }

    /** Makes every block end the first epoch, and adds the given number of views in a second epoch. */
    ExplorerBounds thenAnotherEpoch(int more) {
        return new ExplorerBounds(powers, views, more, byzantineView, blocks, crash, detail, mangled);
    }

    /**
     * Makes the leader of the given view Byzantine, with one or two proposals. If that is the second view, it may
     * make a third one, whose header and parent view name different blocks.
     */
    ExplorerBounds byzantine(int view, int proposals) {
        return new ExplorerBounds(powers, views, viewsAfter, view, proposals, crash, detail, mangled);
    }

    ExplorerBounds crash(Crash newCrash) {
        return new ExplorerBounds(powers, views, viewsAfter, byzantineView, blocks, newCrash, detail, mangled);
    }

    ExplorerBounds powers(Long... newPowers) {
        return new ExplorerBounds(List.of(newPowers), views, viewsAfter, byzantineView, blocks, crash, detail, mangled);
    }

    ExplorerBounds detail(Detail newDetail) {
        return new ExplorerBounds(powers, views, viewsAfter, byzantineView, blocks, crash, newDetail, mangled);
    }

    /** Lets the Byzantine validator also forward blocks with wrong bodies. */
    ExplorerBounds withMangledBodies() {
        return new ExplorerBounds(powers, views, viewsAfter, byzantineView, blocks, crash, detail, true);
    }

    boolean admits(Round round) {
        return round.view().number() <= last(round.epoch().number());
    }

    /** The last view of an epoch within the bounds; 0 if there is none. */
    int last(long epoch) {
        return epoch == 1 ? views : epoch == 2 ? viewsAfter : 0;
    }

    /** Whether the signers in a bitmap are a quorum. Calculated independently of the code under test. */
    boolean isQuorum(int signers) {
        long power = 0;
        long total = 0;
        for (int validator = 0; validator < powers.size(); validator++) {
            total += powers.get(validator);
            power += (signers >> validator & 1) * powers.get(validator);
        }
        return 3 * power >= 2 * total;
    }

    boolean endsAnEpoch() {
        return viewsAfter > 0;
    }

    /** Whether the bounds include views after the given epoch. */
    boolean goesOnAfter(long epoch) {
        return epoch == 1 && endsAnEpoch();
    }

    boolean isVoteByVote() {
        return detail == Detail.EACH_VOTE;
    }

    boolean crashes() {
        return crash == Crash.AROUND_A_STEP || crash == Crash.AT_ANY_CALL;
    }

    boolean losesDisk() {
        return crash == Crash.DISK_LOST || crash == Crash.DISK_LOST_UNTOLD;
    }
}
