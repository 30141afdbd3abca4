package io.quorate.simulator.explore;

import io.quorate.protocol.memory.Killed;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.check.Checker;
import io.quorate.simulator.check.Invariant;
import io.quorate.simulator.check.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Runs one real replica from its start through a sequence of events. */
final class ReplicaPlay {
    private final ExplorerChain explorerChain;
    private final ExplorerBounds explorerBounds;
    private final Statements statements;
    private final int number;
    private final List<ExplorerInput> inputs;
    private final Checker checker;
    private final ExplorerReplica explorerReplica;
    private final DiskLoss diskLoss;
    private final TreeSet<Integer> votes = new TreeSet<>();
    private final TreeSet<Integer> proposals = new TreeSet<>();
    private final List<Integer> seen = new ArrayList<>();
    private final List<ExplorerInput> heard = new ArrayList<>();
    private final TreeSet<BlockId> wanted = new TreeSet<>();
    private long known;
    private boolean died;
    private boolean possible = true;
    private boolean ignoresSent = true;

    ReplicaPlay(Statements statements, int number, List<ExplorerInput> inputs) {
        this.statements = statements;
        this.explorerChain = statements.explorerChain;
        this.explorerBounds = statements.explorerBounds;
        this.number = number;
        this.inputs = inputs;
        this.checker = new Checker(
                explorerChain.genesis,
                ExplorerChain.VALIDATORS,
                validator -> validator != statements.byzantine,
                transaction -> true,
                transaction -> false,
                List.of());
        List<PeerId> peers = IntStream.range(0, ExplorerChain.VALIDATORS)
                .mapToObj(ExplorerReplica::peer)
                .toList();
        // The explorer checks globally that quorums don't exclude each other, so certificates are not checked here.
        explorerReplica =
                new ExplorerReplica(explorerChain, checker, number, number, true, peers, this::send, certificate -> {});
        diskLoss = new DiskLoss(statements, explorerReplica);
        connect();
        ignoresSent = false;
        for (ExplorerInput input : inputs) {
            happen(input);
            diskLoss.afterEvent();
        }
    }

    private void connect() {
        for (int other = 0; other < ExplorerChain.VALIDATORS; other++) {
            if (other != number) {
                explorerReplica.connect(other, other);
            }
        }
    }

    private void send(int from, Optional<PeerId> to, Message message) {
        if (message instanceof Message.BlockRequest request) {
            wanted.add(request.block());
        } else if (message instanceof Message.HistoryRequest request) {
            diskLoss.asked(request.query());
        }
        boolean own = message.carriedVote()
                .filter(vote -> vote.validator().number() == number)
                .isPresent();
        if (!ignoresSent && own) {
            statements.say(message).ifPresent(subject -> {
                votes.add(subject);
                if (message instanceof Message.ProposalMessage) {
                    proposals.add(subject);
                }
            });
        }
    }

    private void happen(ExplorerInput explorerInput) {
        if (explorerInput instanceof ExplorerInput.Proposed proposed) {
            if (receive(statements.proposer(proposed.subject()), statements.proposal(proposed.subject()))) {
                seen.add(proposed.subject());
                know(proposed.subject());
            }
        } else if (explorerInput instanceof ExplorerInput.Voted voted) {
            if (vote(voted.validator(), voted.subject())) {
                heard.add(voted);
            }
        } else if (explorerInput instanceof ExplorerInput.Certified certified) {
            certify(certified);
        } else if (explorerInput instanceof ExplorerInput.Idle) {
            explorerReplica.fire(Timer.Idle.class);
        } else if (explorerInput instanceof ExplorerInput.TimeOut) {
            explorerReplica.fire(Timer.ViewEnd.class);
        } else if (explorerInput instanceof ExplorerInput.Mangled mangled) {
            mangle(mangled.subject());
            happen(mangled.vote(statements));
        } else if (explorerInput instanceof ExplorerInput.Die die) {
            die(die.diskRemains());
        } else if (explorerInput instanceof ExplorerInput.ThenDie then) {
            ignoresSent = true;
            happen(then.first());
            ignoresSent = false;
            die(then.diskRemains());
        } else if (explorerInput instanceof ExplorerInput.DieWithin within) {
            dieWithin(within);
        } else if (explorerInput instanceof ExplorerInput.CopyDisk) {
            diskLoss.copy();
        } else if (explorerInput instanceof ExplorerInput.LoseDisk) {
            diskLoss.lose();
            restart(DiskRemains.ALL);
        } else if (explorerInput instanceof ExplorerInput.Answered answered) {
            diskLoss.answer(answered.finalized(), votes);
        }
    }

    /**
     * Delivers the leader's vote last. If it came earlier, the replica might react with its own vote, which separate
     * events already cover.
     */
    private void certify(ExplorerInput.Certified certified) {
        int leader = leader(statements.subject(certified.subject()).round());
        if (died && certified.isSignedBy(number)) {
            // A restarted replica doesn't count its own votes in final views. They arrive again with the others'
            // votes.
            receive(statements.byzantine, new Message.VoteMessage(statements.vote(number, certified.subject())));
        }
        for (int validator = 0; validator < ExplorerChain.VALIDATORS; validator++) {
            if (validator != leader && validator != number && certified.isSignedBy(validator)) {
                vote(validator, certified.subject());
            }
        }
        if (leader != number && certified.isSignedBy(leader)) {
            vote(leader, certified.subject());
        }
    }

    /**
     * The leader of a round. For other epochs than the current one the result doesn't matter, since their votes are
     * dropped in any order.
     */
    private int leader(Round round) {
        BlockStore.EpochStart epoch = explorerReplica.replica().snapshot().epoch();
        return round.epoch().number() > 1 && round.epoch().equals(epoch.epoch())
                ? ExplorerChain.leader(epoch.block(), epoch.set(), round.view())
                : explorerChain.leader(round.view().number());
    }

    private boolean vote(int validator, int subject) {
        boolean received = receive(validator, new Message.VoteMessage(statements.vote(validator, subject)));
        if (received && statements.leads(validator, subject)) {
            know(subject);
        }
        return received;
    }

    private void know(int subject) {
        known |= Statements.bit(subject);
    }

    /**
     * Returns false if the message's epoch has not started here. The replica drops such a message, which may arrive
     * again.
     */
    private boolean receive(int from, Message message) {
        return explorerReplica.receive(ExplorerReplica.peer(from), message);
    }

    /**
     * Delivers a wrong body, for which the sender must be penalized. {@link ReplicaStates} checks that it has no
     * other effect than the vote that comes with it.
     */
    private void mangle(int subject) {
        if (!statements
                .subject(subject)
                .round()
                .isAfter(explorerReplica.replica().finalized())) {
            // Only the vote of such a proposal is used, so the body does not matter.
            return;
        }
        for (Message message : statements.mangled(subject)) {
            int before = explorerReplica.charges();
            receive(statements.byzantine, message);
            if (explorerReplica.charges() == before) {
                throw new IllegalStateException("a wrong body was not penalized");
            }
        }
    }

    private void dieWithin(ExplorerInput.DieWithin within) {
        Round round = explorerReplica.round();
        explorerReplica.killBefore(within.call());
        ignoresSent = true;
        try {
            happen(within.first());
            possible = false;
        } catch (Killed killed) {
            // The crash is expected.
        }
        ignoresSent = false;
        restart(within.diskRemains());
        if (round.isAfter(explorerReplica.round())) {
            throw wentBackwards(round);
        }
    }

    /** Crashes the replica between two steps. It must return to the view that it was in. */
    private void die(DiskRemains diskRemains) {
        Round round = explorerReplica.round();
        restart(diskRemains);
        if (!explorerReplica.round().equals(round)) {
            throw wentBackwards(round);
        }
        statements.cameBack(round, diskRemains);
    }

    private Violation wentBackwards(Round before) {
        return new Violation(
                Invariant.MONOTONICITY,
                "node " + number + " was in round " + before + ", and is in round " + explorerReplica.round()
                        + " after a restart");
    }

    private void restart(DiskRemains diskRemains) {
        died = true;
        // Messages that the replica forgot may arrive again.
        seen.clear();
        heard.clear();
        known = 0;
        explorerReplica.restart(diskRemains);
        connect();
        explorerReplica.journal.entries().stream()
                .filter(SigningJournal.Entry.Held.class::isInstance)
                .map(entry -> ((SigningJournal.Entry.Held) entry).certificate())
                .forEach(this::knowLeaderOf);
    }

    /** A restored certificate contains the leader's vote for its own proposal, if the leader signed it. */
    private void knowLeaderOf(Certificate certificate) {
        VoteSubject subject = certificate.subject();
        if (explorerBounds.admits(subject.round())) {
            int number = statements.number(subject);
            if (statements.isProposed(number)
                    && certificate.signers().contains(new ValidatorIndex(statements.proposer(number)))) {
                know(number);
            }
        }
    }

    /** The state of the replica, or empty if the disk call before which it should have crashed never happened. */
    Optional<ReplicaState> state() {
        if (!possible) {
            return Optional.empty();
        }
        Round round = explorerReplica.round();
        boolean within = explorerBounds.admits(round);
        boolean timer = within && explorerReplica.awaits(Timer.ViewEnd.class);
        boolean idle = within && explorerReplica.awaits(Timer.Idle.class);
        seen.removeIf(this::isOver);
        // A requested block is accepted from any sender, so the blocks that the replica would request now are part of
        // its state.
        wanted.clear();
        explorerReplica.repair();
        // After a restart the replica requests a block if the journal restores its finalization first, though the
        // block follows.
        wanted.removeIf(block -> explorerReplica.store.block(block).isPresent());
        ReplicaState.Shown shown = new ReplicaState.Shown(bits(votes), bits(proposals), died);
        StateFingerprint stateFingerprint = new StateFingerprint(statements, explorerBounds, explorerReplica);
        return Optional.of(new ReplicaState(
                inputs,
                stateFingerprint.text(shown, timer + " " + idle, seen, wanted, heard, known) + "\n" + diskLoss.text(),
                stateFingerprint.isDone(),
                stateFingerprint.isSettled(),
                shown.votes(),
                shown.proposals(),
                held(),
                known,
                List.copyOf(seen),
                List.copyOf(heard),
                died,
                diskLoss.stage(),
                round,
                explorerReplica.replica().snapshot().leader().number(),
                timer,
                idle));
    }

    private long held() {
        long held = 0;
        for (VoteSubject subject : explorerReplica.journal.durable().certificates()) {
            if (explorerBounds.admits(subject.round())) {
                held |= Statements.bit(statements.number(subject));
            }
        }
        return held;
    }

    /** Whether the replica can no longer notarize a proposal, because it voted in that view or left it. */
    private boolean isOver(int proposal) {
        Round round = statements.subject(proposal).round();
        return explorerReplica.round().isAfter(round)
                || !round.isAfter(explorerReplica.replica().snapshot().finalizedRound())
                || explorerReplica.journal.durable().votes().stream()
                        .anyMatch(subject -> subject.round().equals(round)
                                && (subject.kind() == VoteKind.NOTARIZE || subject.kind() == VoteKind.NULLIFY));
    }

    private static long bits(Set<Integer> numbers) {
        return numbers.stream().mapToLong(Statements::bit).reduce(0, (one, other) -> one | other);
    }
}
