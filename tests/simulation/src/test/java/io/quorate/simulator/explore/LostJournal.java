package io.quorate.simulator.explore;

import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.simulator.check.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One run in which a validator forgets what it signed (consensus.md, Before the first vote of a process). It dies at
 * one of its votes, and starts again. As soon as it may sign, all its timers fire, so that it signs all that it can.
 */
final class LostJournal {
    private static final int VIEWS = 2;

    /** The validator gets nothing but answers for this many ticks, which is longer than it waits for a late one. */
    private static final int BLIND_TICKS = 12;

    private static final int MAX_TICKS = 200;

    /**
     * All that the adversary chooses.
     *
     * @param first the partition of view 1, a bit for each node; the last node is on side 0
     * @param second the partition of view 2
     * @param lastVote the victim dies while it sends this vote, counted from 1
     * @param hearers who gets that vote, a bit for each node
     * @param late the node that the new process reaches only after it has signed; nobody if it is the victim
     * @param wholeDisk whether all is lost; otherwise the disk is a copy from before the last vote
     */
    record Choice(int victim, int first, int second, int lastVote, int hearers, int late, boolean wholeDisk) {
        static final int COUNT = 4 * 8 * 8 * 4 * 8 * 4 * 2;

        /** The choice with a number below {@link #COUNT}. */
        static Choice of(int number) {
            int victim = number & 3;
            int others = number >> 10 & 7;
            int below = (1 << victim) - 1;
            int hearers = (others & below) | (others & ~below) << 1;
            return new Choice(
                    victim,
                    number >> 2 & 7,
                    number >> 5 & 7,
                    1 + (number >> 8 & 3),
                    hearers,
                    number >> 13 & 3,
                    (number >> 15 & 1) == 0);
        }
    }

    /** How a run ended. */
    enum Outcome {
        /** The victim cast fewer votes than the choice needs. */
        NOT_REACHED,
        NO_CONTRADICTION,
        /** It contradicted a vote that no node had got. Only an untrusted peer could prove that. */
        CONTRADICTED_UNHEARD,
        /** It contradicted a vote that only the late node had got. */
        CONTRADICTED_LATE,
        /** It contradicted a vote that a node had got that could answer. The rule must prevent this. */
        CONTRADICTED_TOLD
    }

    private final Choice choice;
    private final ScriptedNetwork network;
    private final ExplorerReplica victim;
    private final List<VoteSubject> before = new ArrayList<>();
    private final Set<VoteSubject> heard = new HashSet<>();
    private final Set<VoteSubject> told = new HashSet<>();
    private final Set<VoteSubject> after = new HashSet<>();
    private Optional<Message> lastMessage = Optional.empty();
    private List<Entry> oldJournal = List.of();
    private List<Commit> oldBlocks = List.of();

    private LostJournal(Choice choice) {
        this.choice = choice;
        this.network = new ScriptedNetwork(choice.victim());
        this.victim = network.replicas.get(choice.victim());
    }

    /**
     * Plays a choice. Throws a {@link Violation} if the others disagree or stop.
     *
     * @param asks whether the new process follows the rule; otherwise it signs at once
     */
    static Outcome play(Choice choice, boolean asks) {
        return new LostJournal(choice).play(asks);
    }

    private Outcome play(boolean asks) {
        network.follow(this::reachesBeforeTheLoss);
        network.playViews(VIEWS, () -> lastMessage.isPresent());
        if (lastMessage.isEmpty()) {
            return Outcome.NOT_REACHED;
        }
        restart(asks);
        awaitSigning();
        List.of(Timer.Idle.class, Timer.ViewEnd.class).forEach(victim::fire);
        followAfterTheLoss((from, to, message) -> true);
        network.playHealed();
        if (contradicts(told)) {
            return Outcome.CONTRADICTED_TOLD;
        } else if (contradicts(heard)) {
            return Outcome.CONTRADICTED_LATE;
        }
        return contradicts(Set.copyOf(before)) ? Outcome.CONTRADICTED_UNHEARD : Outcome.NO_CONTRADICTION;
    }

    private boolean reachesBeforeTheLoss(int from, int to, Message message) {
        boolean passes = ScriptedNetwork.passes(new int[] {choice.first(), choice.second()}, from, to, message);
        if (from != choice.victim()) {
            return passes;
        }
        Optional<VoteSubject> vote = ownVote(from, message);
        if (lastMessage.isEmpty() && vote.isPresent() && !before.contains(vote.get())) {
            before.add(vote.get());
            if (before.size() == choice.lastVote()) {
                lastMessage = Optional.of(message);
                copyDiskBefore(vote.get());
            }
        }
        boolean reaches = lastMessage
                .map(last -> last.equals(message) && (choice.hearers() >> to & 1) == 1)
                .orElse(passes);
        if (reaches && vote.isPresent()) {
            heard.add(vote.get());
            if (to != choice.late()) {
                told.add(vote.get());
            }
        }
        return reaches;
    }

    private void copyDiskBefore(VoteSubject last) {
        if (!choice.wholeDisk()) {
            oldBlocks = victim.store.copy();
            oldJournal = victim.journal.entries().stream()
                    .takeWhile(entry -> !(entry instanceof Entry.Signed signed
                            && signed.vote().subject().equals(last)))
                    .toList();
        }
    }

    private void restart(boolean asks) {
        victim.replaceDisk(oldJournal, oldBlocks);
        followAfterTheLoss((from, to, message) -> !isLate(from, to) && isHistory(message));
        victim.asks = asks;
        victim.restart(DiskRemains.ALL);
        network.connect(victim);
    }

    private void awaitSigning() {
        for (int tick = 0; victim.replica().snapshot().signing() != SigningState.SIGNING; tick++) {
            if (tick == BLIND_TICKS) {
                followAfterTheLoss((from, to, message) -> !isLate(from, to));
            } else if (tick == MAX_TICKS) {
                throw new IllegalStateException("the validator never signs again");
            }
            network.tick();
            network.deliver(() -> false);
        }
    }

    private void followAfterTheLoss(ScriptedNetwork.Script script) {
        network.follow((from, to, message) -> {
            ownVote(from, message).ifPresent(after::add);
            return script.reaches(from, to, message);
        });
    }

    private boolean isLate(int from, int to) {
        return choice.late() != choice.victim() && (from == choice.late() || to == choice.late());
    }

    private static boolean isHistory(Message message) {
        return message instanceof Message.HistoryRequest || message instanceof Message.HistoryResponse;
    }

    private Optional<VoteSubject> ownVote(int from, Message message) {
        return message.carriedVote()
                .filter(vote -> from == choice.victim() && vote.validator().number() == from)
                .map(Vote::subject);
    }

    private boolean contradicts(Set<VoteSubject> old) {
        return after.stream().anyMatch(vote -> old.stream().anyMatch(vote::contradicts));
    }
}
