package io.quorate.protocol.consensus;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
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

    private final Context context;
    private final Map<PublicKey, Turns> leaders = new TreeMap<>();

    /** The number of turns that a leader's last wasted block has cost it, and how many of them have ended. */
    private record Turns(int total, int ended) {}

    WastedExecutions(Context context) {
        this.context = context;
    }

    /** Records that a leader's view has ended, and the work that this replica has spent there in vain. */
    void turnEnded(ViewState state) {
        PublicKey leader = leaderOf(state);
        Turns before = leaders.getOrDefault(leader, new Turns(1, 1));
        if (wastedWork(state) >= COSTLY_WORK) {
            leaders.put(leader, new Turns(Math.min(MAX_TURNS, GROWTH * before.total()), 0));
        } else if (needsAnotherVote(leader)) {
            leaders.put(leader, new Turns(before.total(), before.ended() + 1));
        }
    }

    /** Returns the work spent on the proposal of a view, if so few have voted for it that the others could go on. */
    private long wastedWork(ViewState state) {
        if (!hasNewBlock(state)
                || state.blockCertificate().isPresent()
                || context.epoch().includesHonest(supporters(state))) {
            return 0;
        }
        return context.tree()
                .executionWork(state.proposal().orElseThrow().block().id());
    }

    /** Returns whether the proposal of a view is executed only after another validator has voted for it, and none has. */
    boolean awaitsAnotherVote(ViewState state) {
        return needsAnotherVote(leaderOf(state))
                && hasNewBlock(state)
                && !state.proposal().orElseThrow().block().transactions().isEmpty()
                && supporters(state).count() == 0;
    }

    private PublicKey leaderOf(ViewState state) {
        return context.epoch().set().get(context.epoch().leader(state.view())).key();
    }

    /** Returns whether a view has a proposal whose block its leader chose, and did not have to propose again. */
    private boolean hasNewBlock(ViewState state) {
        return state.proposal().isPresent()
                && !context.epoch().isProposedAgain(state.proposal().get());
    }

    /** Returns the validators other than the leader that have voted for the proposal of a view. */
    private Signers supporters(ViewState state) {
        Vote leaders = state.proposal().orElseThrow().vote();
        return state.tally()
                .voters(leaders.subject())
                .without(Signers.none(context.epoch().set().size()).with(leaders.validator()));
    }

    private boolean needsAnotherVote(PublicKey leader) {
        Turns turns = leaders.get(leader);
        return turns != null && turns.ended() < turns.total();
    }

    /** Forgets the validators that are not in a new set. */
    void retain(ValidatorSet set) {
        leaders.keySet().removeIf(key -> set.indexOf(key).isEmpty());
    }
}
