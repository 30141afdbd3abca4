package io.quorate.simulator.explore;

import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.SigningJournal.Entry;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The way of one explored replica through the loss of its disk: consensus.md, Before the first vote of a process. */
final class DiskLoss {
    /** More ticks than a replica waits for a late answer. */
    private static final int TICKS = 9;

    enum Stage {
        NO_COPY,
        COPIED,
        ASKING,
        ANSWERED,
        SIGNING
    }

    private final Statements statements;
    private final ExplorerReplica replica;
    private Stage stage = Stage.NO_COPY;
    private List<Entry> journal = List.of();
    private List<Commit> blocks = List.of();
    private Optional<HistoryQuery> question = Optional.empty();
    private int votesAtStart;
    private String text = "";

    DiskLoss(Statements statements, ExplorerReplica replica) {
        this.statements = statements;
        this.replica = replica;
    }

    Stage stage() {
        return stage;
    }

    /** All of the loss that can still make a difference ({@link StateFingerprint}). */
    String text() {
        return statements.explorerBounds.losesDisk() ? stage + (stage == Stage.NO_COPY ? disk() : text) : "";
    }

    void copy() {
        stage = Stage.COPIED;
        journal = replica.journal.entries();
        blocks = replica.store.copy();
        text = disk();
    }

    /**
     * What a copy holds. Of the signers only the Byzantine one matters, since its vote may show that it equivocates.
     */
    private String disk() {
        ValidatorIndex byzantine = new ValidatorIndex(statements.byzantine);
        List<String> certificates = replica.journal.entries().stream()
                .filter(Entry.Held.class::isInstance)
                .map(entry -> ((Entry.Held) entry).certificate())
                .map(held -> held.subject()
                        + (held.kind() == VoteKind.NOTARIZE && held.signers().contains(byzantine) ? " by it" : ""))
                .sorted()
                .toList();
        return " " + new TreeSet<>(replica.journal.durable().votes())
                + new TreeSet<>(replica.journal.durable().blocks()) + certificates;
    }

    /** Puts the copy in place, before the restart. */
    void lose() {
        stage = Stage.ASKING;
        replica.replaceDisk(journal, blocks);
        votesAtStart = replica.journal.durable().votes().size();
        text = " " + votesAtStart + replica.journal.durable().certificates();
    }

    void asked(HistoryQuery query) {
        question = Optional.of(query);
    }

    /**
     * The Byzantine validator and an honest one answer; {@code sent} are the subjects of all votes that the replica
     * sent.
     */
    void answer(int finalizedView, Set<Integer> sent) {
        stage = Stage.ANSWERED;
        text += " " + finalizedView;
        Round finalized = Round.of(1, finalizedView);
        boolean tells = statements.explorerBounds.crash() == ExplorerBounds.Crash.DISK_LOST;
        List<Vote> held = sent.stream()
                .map(subject -> statements.vote(replica.validator, subject))
                .filter(vote -> tells && vote.subject().round().isAfter(finalized))
                .sorted(Comparator.comparing(Vote::subject))
                .toList();
        int honest = IntStream.range(0, ExplorerChain.VALIDATORS)
                .filter(one -> one != replica.validator && one != statements.byzantine)
                .findFirst()
                .orElseThrow();
        answer(statements.byzantine, Round.GENESIS, List.of());
        answer(honest, finalized, held);
    }

    private void answer(int responder, Round finalized, List<Vote> votes) {
        Signer signer = statements.explorerChain.signer(responder);
        HistoryAnswer answer = new HistoryAnswer(question.orElseThrow(), signer.publicKey(), finalized, true, votes);
        Message response = new Message.HistoryResponse(
                answer, signer.sign(SigningBytes.of(statements.explorerChain.genesis.chain(), answer)));
        if (!replica.receive(ExplorerReplica.peer(responder), response)) {
            throw new IllegalStateException("an answer was refused");
        }
    }

    /** Called after each event. Lets time pass, so that a replica that has its answers signs as soon as it may. */
    void afterEvent() {
        for (int tick = 0; stage == Stage.ANSWERED && tick < TICKS; tick++) {
            Round round = replica.round();
            boolean learned = replica.votesOlderThanDisk() > votesAtStart;
            replica.fire(Timer.Tick.class);
            if (replica.replica().snapshot().signing() == SigningState.SIGNING) {
                stage = Stage.SIGNING;
                text += " from " + round + learned;
            }
        }
    }
}
