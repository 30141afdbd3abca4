package io.quorate.simulator.explore;

import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Lists the events that can happen to one honest replica, each with the messages that the two other honest replicas
 * must have sent for it.
 */
final class PossibleInputs {
    private static final int FIRST = 1;
    private static final int SECOND = 2;
    private static final int BOTH = FIRST | SECOND;

    private final ExplorerBounds explorerBounds;
    private final Statements statements;
    private final int number;
    /** The other two honest replicas, in ascending order. */
    private final int first;

    private final int second;

    PossibleInputs(Statements statements, int number) {
        this.statements = statements;
        this.explorerBounds = statements.explorerBounds;
        this.number = number;
        List<Integer> others = IntStream.range(0, ExplorerChain.VALIDATORS)
                .filter(one -> one != number && one != statements.byzantine)
                .boxed()
                .toList();
        this.first = others.get(0);
        this.second = others.get(1);
    }

    /** Adds the events that need no messages of other replicas. */
    void alone(List<Transition> edges, ReplicaState replicaState) {
        if (explorerBounds.crashes() && !replicaState.died()) {
            DiskRemains.BETWEEN_STEPS.forEach(
                    diskRemains -> edges.add(new Transition(new ExplorerInput.Die(diskRemains), 0, 0, 0, true)));
        }
        if (explorerBounds.losesDisk()) {
            recover(edges, replicaState.recovery());
        }
        if (replicaState.done()) {
            return;
        }
        if (explorerBounds.admits(replicaState.round()) && replicaState.timer()) {
            add(edges, replicaState, new Transition(new ExplorerInput.TimeOut(), 0, 0, 0, false));
        }
        if (explorerBounds.admits(replicaState.round()) && replicaState.idle()) {
            add(edges, replicaState, new Transition(new ExplorerInput.Idle(), 0, 0, 0, false));
        }
    }

    private void recover(List<Transition> edges, DiskLoss.Stage stage) {
        if (stage == DiskLoss.Stage.NO_COPY) {
            edges.add(new Transition(new ExplorerInput.CopyDisk(), 0, 0, 0, true));
        }
        if (stage == DiskLoss.Stage.NO_COPY || stage == DiskLoss.Stage.COPIED) {
            edges.add(new Transition(new ExplorerInput.LoseDisk(), 0, 0, 0, true));
        }
        // An answer may name any view as final. That adds cases, and hides none.
        for (int view = 0; stage == DiskLoss.Stage.ASKING && view <= explorerBounds.views(); view++) {
            edges.add(new Transition(new ExplorerInput.Answered(view), 0, 0, 0, false));
        }
    }

    /** Adds the events in which a message about the given subject arrives. */
    void offer(List<Transition> edges, ReplicaState replicaState, int subject) {
        if (replicaState.done()) {
            return;
        }
        long bit = Statements.bit(subject);
        if (explorerBounds.mangled() && statements.isProposed(subject)) {
            // A wrong body causes no disk writes, so no crash is tried during this event. The event comes before the
            // correct proposal, so that the correct one is also tried on replicas that received a wrong body.
            edges.add(new Transition(
                    new ExplorerInput.Mangled(subject),
                    0,
                    0,
                    statements.needs(subject) & ~replicaState.votes(),
                    false));
        }
        if (!replicaState.settled()
                && statements.isProposed(subject)
                && !replicaState.seen().contains(subject)
                && (replicaState.proposals() & bit) == 0) {
            add(
                    edges,
                    replicaState,
                    new Transition(
                            new ExplorerInput.Proposed(subject),
                            0,
                            0,
                            statements.needs(subject) & ~replicaState.votes(),
                            false));
        }
        // A settled replica only reacts to notarizations. All other orders of events were tried in earlier views.
        if ((replicaState.held() & bit) == 0
                && (!replicaState.settled() || statements.subject(subject).kind() == VoteKind.NOTARIZE)) {
            offerQuorums(edges, replicaState, subject);
        }
        for (int validator = 0; validator < ExplorerChain.VALIDATORS; validator++) {
            ExplorerInput vote = new ExplorerInput.Voted(subject, validator);
            if (validator != number
                    && (explorerBounds.isVoteByVote() || isOfLeader(replicaState, subject, validator))
                    && !replicaState.heard().contains(vote)) {
                offerVote(edges, replicaState, subject, validator);
            }
        }
    }

    /** Whether a single vote of the leader makes a difference. */
    private boolean isOfLeader(ReplicaState replicaState, int subject, int validator) {
        VoteSubject of = statements.subject(subject);
        if (validator != replicaState.leader() || !of.round().equals(replicaState.round())) {
            return false;
        }
        // A leader's vote for a block it didn't propose to this replica may be the start of an equivocation.
        return of.kind() == VoteKind.NULLIFY
                || (of.kind() == VoteKind.NOTARIZE
                        && validator == statements.byzantine
                        && (replicaState.known() & statements.byzantineStatements()) == 0
                        && (replicaState.votes() & statements.proposedIn(of.round())) == 0);
    }

    /** Adds the minimal quorums that the rules can distinguish. Fewer votes have no effect. */
    private void offerQuorums(List<Transition> edges, ReplicaState replicaState, int subject) {
        long bit = Statements.bit(subject);
        // The replica has already counted its own vote.
        boolean self = (replicaState.votes() & bit) != 0;
        for (boolean byzantine : new boolean[] {true, false}) {
            // The Byzantine validator signs anything that somebody else signed. Its signature may matter, since it
            // may reveal an equivocation.
            for (int honest = 0; honest <= BOTH && (byzantine || statements.mattersWhoSigned(subject)); honest++) {
                boolean least = isQuorum(self, honest, byzantine)
                        && ((honest & FIRST) == 0 || !isQuorum(self, honest & ~FIRST, byzantine))
                        && ((honest & SECOND) == 0 || !isQuorum(self, honest & ~SECOND, byzantine));
                if (least) {
                    ExplorerInput quorum = new ExplorerInput.Certified(subject, signers(self, honest, byzantine));
                    long firstVotes = (honest & FIRST) == 0 ? 0 : bit;
                    long secondVotes = (honest & SECOND) == 0 ? 0 : bit;
                    add(edges, replicaState, new Transition(quorum, firstVotes, secondVotes, 0, false));
                }
            }
        }
    }

    private boolean isQuorum(boolean self, int honest, boolean byzantine) {
        return explorerBounds.isQuorum(signers(self, honest, byzantine));
    }

    private int signers(boolean self, int honest, boolean byzantine) {
        return (self ? 1 << number : 0)
                | ((honest & FIRST) != 0 ? 1 << first : 0)
                | ((honest & SECOND) != 0 ? 1 << second : 0)
                | (byzantine ? 1 << statements.byzantine : 0);
    }

    private void offerVote(List<Transition> edges, ReplicaState replicaState, int subject, int validator) {
        ExplorerInput vote = new ExplorerInput.Voted(subject, validator);
        long bit = Statements.bit(subject);
        if (validator != statements.byzantine) {
            add(
                    edges,
                    replicaState,
                    new Transition(vote, validator == first ? bit : 0, validator == second ? bit : 0, 0, false));
        } else if ((statements.byzantineStatements() & bit) != 0) {
            add(
                    edges,
                    replicaState,
                    new Transition(vote, 0, 0, statements.needs(subject) & ~replicaState.votes(), false));
        } else if ((replicaState.votes() & bit) != 0) {
            add(edges, replicaState, new Transition(vote, 0, 0, 0, false));
        } else {
            // The Byzantine validator signs what another validator signed.
            add(edges, replicaState, new Transition(vote, bit, 0, 0, false));
            add(edges, replicaState, new Transition(vote, 0, bit, 0, false));
        }
    }

    private void add(List<Transition> edges, ReplicaState replicaState, Transition transition) {
        edges.add(transition);
        if (explorerBounds.crashes() && !replicaState.died()) {
            DiskRemains.BETWEEN_STEPS.forEach(diskRemains ->
                    edges.add(transition.dying(new ExplorerInput.ThenDie(transition.explorerInput, diskRemains))));
            if (explorerBounds.crash() == ExplorerBounds.Crash.AT_ANY_CALL) {
                for (DiskRemains diskRemains : DiskRemains.values()) {
                    edges.add(transition.dying(new ExplorerInput.DieWithin(transition.explorerInput, 1, diskRemains)));
                }
            }
        }
    }
}
