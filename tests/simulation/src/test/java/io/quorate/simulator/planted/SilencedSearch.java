package io.quorate.simulator.planted;

import io.quorate.protocol.consensus.Need;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.Message;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.TreeSet;
import net.bytebuddy.asm.Advice;

/** The fault of release 0.5.0, with which one validator stopped all honest writes. Public, since the changed classes call it. */
public final class SilencedSearch {
    private static final Set<BlockId> COMPLETE = new TreeSet<>();

    private SilencedSearch() {}

    public static void noteComplete(BlockId block) {
        COMPLETE.add(block);
    }

    /** The width of a search doubles with each attempt. */
    public static boolean requestsNothing(Need need, int width) {
        return width < 1 << 4 && need instanceof Need.OfBlock block && COMPLETE.contains(block.block());
    }

    public static void count(Object filter, BlockProposal proposal) {
        try {
            Method begun = filter.getClass().getDeclaredMethod("begun", BlockProposal.class);
            begun.setAccessible(true);
            begun.invoke(filter, proposal);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("ProposalFilter.begun no longer exists", e);
        }
    }

    static final class CountsBodyUnchecked {
        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue("proposals") Object filter, @Advice.Argument(0) BlockProposal proposal) {
            count(filter, proposal);
        }
    }

    static final class NotesCompleteBlock {
        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue("proposal") Message.CompactProposal proposal) {
            noteComplete(proposal.block());
        }
    }

    static final class RequestsNothing {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.Argument(1) Need need, @Advice.FieldValue("width") int width) {
            return requestsNothing(need, width);
        }
    }
}
