package io.quorate.simulator.planted;

import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Vote;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Methods that planted bugs call instead of methods of the protocol. Public, since the changed classes call them. */
public final class Replacements {
    private Replacements() {}

    /** Yes, whatever is asked. */
    public static boolean yes(Object receiver, Object argument) {
        return true;
    }

    /** Yes, whatever is asked. */
    public static boolean yesToAll(Object receiver, Object first, Object second, Object third) {
        return true;
    }

    /** Returns true. */
    public static boolean yesOfItself(Object receiver) {
        return true;
    }

    /** Finds nothing. */
    public static Optional<?> nothing(Object receiver) {
        return Optional.empty();
    }

    /** Returns whether a replica's vote of a kind in a view, if it has cast one, is for another proposal than the view has now. */
    public static boolean hasNotVotedForItsProposal(Object viewState, Object kind) {
        Object own = ((Map<?, ?>) ReflectiveAccess.call(viewState, "own")).get(kind);
        BlockProposal proposal =
                (BlockProposal) ((Optional<?>) ReflectiveAccess.call(viewState, "proposal")).orElseThrow();
        return !(own instanceof Vote vote
                && vote.subject().equals(proposal.vote().subject()));
    }

    /** Returns a limit that is never reached. */
    public static int boundless(Object receiver) {
        return Integer.MAX_VALUE;
    }

    /** Returns 1 for the size of any list that isn't empty. */
    public static int one(List<?> list) {
        return list.isEmpty() ? 0 : 1;
    }

    /** Returns the last element for any index. */
    public static Object last(List<?> list) {
        return list.getLast();
    }
}
