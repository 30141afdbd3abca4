package io.quorate.simulator.planted;

import io.quorate.protocol.types.Block;
import net.bytebuddy.asm.Advice;

/**
 * A limit on empty blocks that all validators share, and so any of them can use up. Public, since the changed classes
 * call it.
 */
public final class EmptyBlockExcess {
    private static long height;
    private static int excess;

    private EmptyBlockExcess() {}

    /** Counts each final block once. Block 1 begins a new run. */
    public static void count(Block block) {
        long number = block.height().number();
        if (number == 1 || number > height) {
            height = number;
            excess =
                    number == 1 ? 0 : Math.max(0, excess + (block.transactions().isEmpty() ? 1 : -1));
        }
    }

    public static boolean hasReached(int blocks) {
        return excess >= blocks;
    }

    static final class Counts {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(0) Block block) {
            count(block);
        }
    }

    static final class ProposesAtOnce {
        @Advice.OnMethodExit
        static void exit(
                @Advice.FieldValue("graceArmed") boolean awaited, @Advice.Return(readOnly = false) boolean urgent) {
            urgent |= awaited && !hasReached(16);
        }
    }

    static final class StopsTimers {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter() {
            return hasReached(8);
        }
    }
}
