package io.quorate.simulator.explore;

import io.quorate.protocol.evidence.Offence;
import io.quorate.protocol.port.SigningJournal;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VoteSubject;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Describes as text everything about a replica that can still make a difference within the bounds. Event sequences
 * that lead to the same text lead to the same state.
 *
 * <p>As long as a replica can propose or notarize, the text has everything that it signed, holds and saw. Once it can
 * do neither, because its last view is over or has its notarize or nullify vote, the replica is settled. It can then
 * only nullify that view, and finalize notarized views that are undecided: those that are not final and that it
 * neither nullified nor finalized. All replicas that have sent everything they can are equal, whatever they hold.
 */
final class StateFingerprint {
    private final Statements statements;
    private final ExplorerBounds explorerBounds;
    private final ExplorerReplica explorerReplica;
    private final Round round;
    private final long last;

    StateFingerprint(Statements statements, ExplorerBounds explorerBounds, ExplorerReplica explorerReplica) {
        this.statements = statements;
        this.explorerBounds = explorerBounds;
        this.explorerReplica = explorerReplica;
        this.round = explorerReplica.round();
        this.last = explorerBounds.last(round.epoch().number());
    }

    /**
     * The whole text.
     *
     * @param shown the messages that the replica sent
     * @param clocks which timers can still fire
     * @param seen the proposals that arrived
     * @param wanted the blocks that it waits for
     * @param heard the single votes that arrived
     * @param known the leaders' proposals that it knows
     */
    String text(
            ReplicaState.Shown shown,
            String clocks,
            List<Integer> seen,
            Set<BlockId> wanted,
            List<ExplorerInput> heard,
            long known) {
        long ofEpoch = known & statements.ofEpoch(round.epoch());
        if (isDone()) {
            return "done " + shown;
        }
        if (isSettled()) {
            return place(clocks) + undecided() + "\n" + shown + "\nheld " + notarizations()
                    + statements.ofViews(ofEpoch, undecided());
        }
        return place(clocks) + explorerReplica.store.height()
                + explorerReplica.replica().snapshot().finalizedRound() + "\n" + shown
                + "\nsigned " + signed(1) + "\nheld " + held() + before(shown) + "\nblocks "
                + new TreeSet<>(explorerReplica.journal.durable().blocks()) + blocks()
                + explorerReplica.replica().snapshot().headId() + "\nsaw " + seen + wanted
                + (mattersWhoWasHeard() ? heard : "")
                + ofEpoch + accused();
    }

    private String place(String clocks) {
        return round.view().number() > last ? "beyond " : round + " " + clocks + " ";
    }

    /** Whether the replica has sent everything it can. After that only a crash is tried. */
    boolean isDone() {
        return isSettled() && undecided().isEmpty();
    }

    /** Whether the replica can neither propose nor notarize any more within the bounds. */
    boolean isSettled() {
        if (explorerBounds.detail() != ExplorerBounds.Detail.SETTLING
                || explorerBounds.goesOnAfter(round.epoch().number())) {
            return false;
        }
        long view = round.view().number();
        return view > last || (view == last && (isSigned(view, VoteKind.NOTARIZE) || isSigned(view, VoteKind.NULLIFY)));
    }

    private boolean isSigned(long view, VoteKind kind) {
        return signed(view).stream()
                .anyMatch(subject -> subject.kind() == kind && subject.view().number() == view);
    }

    /** The views that are not final and that the replica neither nullified nor finalized. */
    private List<Long> undecided() {
        Round finalized = explorerReplica.replica().snapshot().finalizedRound();
        return LongStream.rangeClosed(1, last)
                .filter(view -> new Round(round.epoch(), new View(view)).isAfter(finalized))
                .filter(view -> !isSigned(view, VoteKind.NULLIFY) && !isSigned(view, VoteKind.FINALIZE))
                .boxed()
                .toList();
    }

    /** The replica's votes within the bounds in this epoch, from a view on. */
    private Set<VoteSubject> signed(long from) {
        Set<VoteSubject> signed = new TreeSet<>();
        for (VoteSubject subject : explorerReplica.journal.durable().votes()) {
            if (isOfEpoch(subject) && subject.view().number() >= from && explorerBounds.admits(subject.round())) {
                signed.add(subject);
            }
        }
        return signed;
    }

    private boolean isOfEpoch(VoteSubject subject) {
        return subject.round().epoch().equals(round.epoch());
    }

    /**
     * Whether it matters which single votes arrived. Conflicting votes are written to the journal, which is a disk
     * call before which the replica could crash. And a replica that may not sign yet reacts to them later.
     */
    private boolean mattersWhoWasHeard() {
        return explorerBounds.isVoteByVote()
                || explorerBounds.losesDisk()
                || explorerBounds.crash() == ExplorerBounds.Crash.AT_ANY_CALL;
    }

    /**
     * The proven offences. The replica writes each only once, so they change the number of disk calls before which it
     * could crash.
     */
    private List<Offence> accused() {
        return explorerBounds.crash() != ExplorerBounds.Crash.AT_ANY_CALL
                ? List.of()
                : explorerReplica.journal.entries().stream()
                        .filter(SigningJournal.Entry.PooledEvidence.class::isInstance)
                        .flatMap(entry -> Offence.of(((SigningJournal.Entry.PooledEvidence) entry).evidence()).stream())
                        .toList();
    }

    /** The blocks above the last final one. Not all of them are in the journal. */
    private Set<BlockId> blocks() {
        Set<BlockId> blocks = new TreeSet<>(statements.blocks());
        blocks.removeIf(block -> !explorerReplica.replica().holds(block));
        return blocks;
    }

    private List<VoteSubject> held() {
        return explorerReplica.journal.durable().certificates().stream()
                .filter(this::isOfEpoch)
                .toList();
    }

    /**
     * The certificates of earlier epochs, as long as the replica may still crash. If its store then loses unsynced
     * data, the journal must lead it from the first epoch back to the current one.
     */
    private List<VoteSubject> before(ReplicaState.Shown shown) {
        return explorerBounds.crashes() && !shown.died()
                ? explorerReplica.journal.durable().certificates().stream()
                        .filter(subject -> subject.round().epoch().isBefore(round.epoch()))
                        .toList()
                : List.of();
    }

    private List<VoteSubject> notarizations() {
        List<Long> undecided = undecided();
        return held().stream()
                .filter(subject -> subject.kind() == VoteKind.NOTARIZE
                        && undecided.contains(subject.view().number()))
                .toList();
    }
}
