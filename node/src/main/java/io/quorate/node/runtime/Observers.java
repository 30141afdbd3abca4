package io.quorate.node.runtime;

import io.quorate.protocol.ingress.MessageFootprint;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.NullifyReason;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SigningChange;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Forwards events to several observers, in order. Events carry data signed by Byzantine validators, so an exception
 * from a reporting observer loses only that event and does not stop the node. Used by the replica's thread only.
 */
final class Observers implements Observer {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.node");

    private final ReportQueue queue;
    private final List<Observer> reporting;
    private final List<Observer> essential;

    /** The kinds of observers that have failed. Only the first failure of each is an error in the log. */
    private final Set<String> failed = new HashSet<>();

    /**
     * Forwards to the reporting observers through {@code queue}, and to the essential ones at once.
     *
     * @param essential observers required for correctness; their exceptions stop the node
     */
    Observers(ReportQueue queue, List<Observer> reporting, List<Observer> essential) {
        this.queue = queue;
        this.reporting = List.copyOf(reporting);
        this.essential = List.copyOf(essential);
    }

    private void forEach(Consumer<Observer> event) {
        forEach(0, event);
    }

    /** Forwards an event whose data takes this many bytes. */
    private void forEach(long bytes, Consumer<Observer> event) {
        queue.add(bytes, () -> report(event));
        essential.forEach(event);
    }

    private static long bytes(Block block) {
        return block.transactions().stream().mapToLong(Transaction::footprint).sum();
    }

    private static long bytes(Evidence evidence) {
        return MessageFootprint.of(new Message.EvidenceMessage(evidence));
    }

    private void report(Consumer<Observer> event) {
        for (Observer observer : reporting) {
            try {
                event.accept(observer);
            } catch (RuntimeException e) {
                String name = observer.getClass().getSimpleName();
                LOG.atLevel(failed.add(name) ? Level.ERROR : Level.DEBUG)
                        .setCause(e)
                        .log("{} missed an event, which is a bug: please report it. The node keeps running", name);
            }
        }
    }

    @Override
    public void entered(Round round, ValidatorIndex leader, Optional<Certificate> by) {
        forEach(observer -> observer.entered(round, leader, by));
    }

    @Override
    public void proposed(Round round, ValidatorIndex leader, Block block) {
        forEach(bytes(block), observer -> observer.proposed(round, leader, block));
    }

    @Override
    public void cast(Vote vote) {
        forEach(vote.signature().length(), observer -> observer.cast(vote));
    }

    @Override
    public void counted(Vote vote) {
        forEach(vote.signature().length(), observer -> observer.counted(vote));
    }

    @Override
    public void heard(Vote vote) {
        forEach(vote.signature().length(), observer -> observer.heard(vote));
    }

    @Override
    public void certified(Certificate certificate) {
        forEach(certificate.signatureBytes(), observer -> observer.certified(certificate));
    }

    @Override
    public void nullified(Round round, ValidatorIndex leader, NullifyReason reason) {
        forEach(observer -> observer.nullified(round, leader, reason));
    }

    @Override
    public void signingChanged(SigningChange change) {
        forEach(observer -> observer.signingChanged(change));
    }

    @Override
    public void refused(VoteSubject subject, Rejection rejection) {
        forEach(observer -> observer.refused(subject, rejection));
    }

    @Override
    public void invalid(Round round, ValidatorIndex leader, Block block, Rejection rejection) {
        forEach(bytes(block), observer -> observer.invalid(round, leader, block, rejection));
    }

    @Override
    public void unproposable(Round round, Optional<TransactionId> culprit, String reason) {
        forEach(observer -> observer.unproposable(round, culprit, reason));
    }

    @Override
    public void evidenceFound(Evidence evidence) {
        forEach(bytes(evidence), observer -> observer.evidenceFound(evidence));
    }

    @Override
    public void known(Evidence evidence) {
        forEach(bytes(evidence), observer -> observer.known(evidence));
    }

    @Override
    public void finalized(
            Round round,
            Block block,
            List<TransactionResult> results,
            List<Application.Event> events,
            Optional<Certificate> certificate) {
        long bytes = bytes(block)
                + results.stream().mapToLong(TransactionResult::footprint).sum()
                + events.stream().mapToLong(Application.Event::footprint).sum();
        forEach(bytes, observer -> observer.finalized(round, block, results, events, certificate));
    }

    @Override
    public void silenced(String proof) {
        forEach(observer -> observer.silenced(proof));
    }

    @Override
    public void halted(Height height) {
        forEach(observer -> observer.halted(height));
    }

    @Override
    public void submitted(TransactionId id, Optional<Rejection> rejection) {
        forEach(observer -> observer.submitted(id, rejection));
    }

    @Override
    public void pooled(Transaction transaction) {
        forEach(transaction.footprint(), observer -> observer.pooled(transaction));
    }
}
