package io.quorate.simulator.planted;

import io.quorate.protocol.consensus.Effects;
import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.implementation.bytecode.assign.Assigner;

/**
 * The advices that {@link PlantedBug} adds to methods of the protocol. Byte Buddy copies the body of an advice into
 * the method, so the body may only use public classes and methods. A parameter annotated with {@code Advice.Return}
 * replaces the method's result.
 */
// Advices assign parameters without reading them, to replace the method's result.
@SuppressWarnings("UnusedVariable")
final class PlantedAdvice {
    private PlantedAdvice() {}

    static final class Less {
        private Less() {}

        @Advice.OnMethodExit
        static void exit(
                @Advice.This VotingPower power,
                @Advice.Argument(0) VotingPower total,
                @Advice.Return(readOnly = false) boolean quorum) {
            quorum = 3 * (power.units() + 1) >= 2 * total.units();
        }
    }

    static final class ByCount {
        private ByCount() {}

        @Advice.OnMethodExit
        static void exit(
                @Advice.This ValidatorSet set,
                @Advice.Argument(0) Signers signers,
                @Advice.Return(readOnly = false) boolean quorum) {
            quorum = 3 * signers.count() >= 2 * set.size();
        }
    }

    static final class Yes {
        private Yes() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) boolean answer) {
            answer = true;
        }
    }

    static final class Zero {
        private Zero() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) long answer) {
            answer = 0;
        }
    }

    static final class FirstArgumentIsZero {
        private FirstArgumentIsZero() {}

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) long first) {
            first = 0;
        }
    }

    static final class One {
        private One() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) long answer) {
            answer = 1;
        }
    }

    static final class BaseTimer {
        private BaseTimer() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) long deltas) {
            deltas = 6;
        }
    }

    static final class NoDoublings {
        private NoDoublings() {}

        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue(value = "doublings", readOnly = false) int doublings) {
            doublings = 0;
        }
    }

    static final class Nothing {
        private Nothing() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) Optional<?> answer) {
            answer = Optional.empty();
        }
    }

    static final class Skip {
        private Skip() {}

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter() {
            return true;
        }
    }

    static final class AtOnce {
        private AtOnce() {}

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.FieldValue("network") Network network, @Advice.Argument(0) Message message) {
            network.broadcast(message);
            return true;
        }
    }

    static final class RunsAtOnce {
        private RunsAtOnce() {}

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.Argument(0) Runnable action) {
            action.run();
            return true;
        }
    }

    static final class FinalizesAgain {
        private FinalizesAgain() {}

        @Advice.OnMethodExit
        static void exit(
                @Advice.This Effects effects,
                @Advice.Argument(0) VoteSubject subject,
                @Advice.Argument(1) Consumer<Vote> signed) {
            if (subject.kind() == VoteKind.FINALIZE && subject.parentView().number() > 0) {
                effects.cast(VoteSubject.finalize(subject.round(), View.ZERO, subject.block()), signed);
            }
        }
    }

    static final class FinalizesAtOnce {
        private FinalizesAtOnce() {}

        @Advice.OnMethodExit
        static void exit(
                @Advice.This Effects effects,
                @Advice.Argument(0) VoteSubject subject,
                @Advice.Argument(1) Consumer<Vote> signed) {
            if (subject.kind() == VoteKind.NOTARIZE) {
                effects.cast(subject.as(VoteKind.FINALIZE), signed);
            }
        }
    }

    static final class NoVotes {
        private NoVotes() {}

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.Argument(0) Entry entry) {
            return entry instanceof Entry.Signed;
        }
    }

    static final class NoCertificates {
        private NoCertificates() {}

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.Argument(0) Entry entry) {
            return entry instanceof Entry.Held;
        }
    }

    static final class NoBlocks {
        private NoBlocks() {}

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.Argument(0) Entry entry) {
            return entry instanceof Entry.Stored;
        }
    }

    static final class None {
        private None() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) List<?> answer) {
            answer = List.of();
        }
    }

    static final class No {
        private No() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) boolean answer) {
            answer = false;
        }
    }

    static final class Unchanged {
        private Unchanged() {}

        @Advice.OnMethodExit
        static void exit(
                @Advice.This Object self,
                @Advice.Return(readOnly = false, typing = Assigner.Typing.DYNAMIC) Object changed) {
            changed = self;
        }
    }

    static final class Another {
        private Another() {}

        @Advice.OnMethodEnter
        static void enter(
                @Advice.Argument(value = 0, readOnly = false) ValidatorIndex validator,
                @Advice.FieldValue("set") ValidatorSet set) {
            validator = new ValidatorIndex((validator.number() + 1) % set.size());
        }
    }

    static final class AlwaysValid {
        private AlwaysValid() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false, typing = Assigner.Typing.DYNAMIC) Object validation) {
            validation = ReflectiveAccess.valid();
        }
    }
}
