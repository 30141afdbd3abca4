package io.quorate.protocol.port;

import io.quorate.protocol.types.Round;

/** A timer, by its purpose. */
public sealed interface Timer {
    /** Calls the method of the visitor for this kind of timer. */
    void accept(Visitor visitor);

    /** Handles each kind of timer. A new kind does not compile until every visitor handles it. */
    interface Visitor {
        void onRound(OfRound timer);

        void onRepair();

        void onContinue();

        void onTick();
    }

    /** Handles each kind of timer that belongs to a round. */
    interface RoundVisitor {
        void onDelta();

        void onViewEnd();

        void onIdle();

        void onGrace();

        void onFinalityOverdue();

        void onRecheck();
    }

    /** A timer of a round. It is ignored if the replica is in another round when it fires. */
    sealed interface OfRound extends Timer {
        /** The round for which it was armed. */
        Round round();

        /** Calls the method of the visitor for this kind of timer. */
        void accept(RoundVisitor visitor);

        @Override
        default void accept(Visitor visitor) {
            visitor.onRound(this);
        }
    }

    /** One Delta of the view timer has passed, and it is not the last. */
    record Delta(Round round) implements OfRound {
        @Override
        public void accept(RoundVisitor visitor) {
            visitor.onDelta();
        }
    }

    /** The last Delta of the view timer has passed. */
    record ViewEnd(Round round) implements OfRound {
        @Override
        public void accept(RoundVisitor visitor) {
            visitor.onViewEnd();
        }
    }

    /** The block interval is over: the leader proposes even an empty block, and the view timer starts. */
    record Idle(Round round) implements OfRound {
        @Override
        public void accept(RoundVisitor visitor) {
            visitor.onIdle();
        }
    }

    /** The leader's own timer has run for half a Delta: it proposes even an empty block. */
    record Grace(Round round) implements OfRound {
        @Override
        public void accept(RoundVisitor visitor) {
            visitor.onGrace();
        }
    }

    /** The votes that finalize the block of an earlier view should have arrived. */
    record FinalityOverdue(Round round) implements OfRound {
        @Override
        public void accept(RoundVisitor visitor) {
            visitor.onFinalityOverdue();
        }
    }

    /** Time to propose after a wait for transactions, or to check a proposal again whose block time was ahead of the clock. */
    record Recheck(Round round) implements OfRound {
        @Override
        public void accept(RoundVisitor visitor) {
            visitor.onRecheck();
        }
    }

    /** Time to request what is missing, and to rebroadcast if nothing has moved. */
    record Repair() implements Timer {
        /** The timer fires this often in each Delta. */
        public static final int TICKS_PER_DELTA = 8;

        @Override
        public void accept(Visitor visitor) {
            visitor.onRepair();
        }
    }

    /** Armed without delay when there are more final blocks than one step may commit. */
    record Continue() implements Timer {
        @Override
        public void accept(Visitor visitor) {
            visitor.onContinue();
        }
    }

    /** The regular tick: sends the status, and runs all periodic checks. */
    record Tick() implements Timer {
        @Override
        public void accept(Visitor visitor) {
            visitor.onTick();
        }
    }
}
